package lint_test

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	codeSpan = regexp.MustCompile("`([^`]+)`")
	// pathInText is a path, or the name of a file of source code.
	pathInText = regexp.MustCompile("(?:^|[\\s`(])(?:\\./)?((?:[\\w.*-]+/)+[\\w.*-]*|[\\w.*-]+\\.(?:go|tsx?|mjs|proto|sh|txtar)\\b)")
	sourceFile = regexp.MustCompile(`\.(go|tsx?|mjs|proto|sh|txtar|md)$`)
	// nameInCode is a name that can only be an identifier: it has a capital letter inside, or follows a package or type.
	nameInCode = regexp.MustCompile(`\b[A-Za-z][a-z0-9]+[A-Z]\w*|\.[A-Z][a-z]\w*`)
	command    = regexp.MustCompile(`^(make|go|npm|node|git|cd|curl|parley|tools/\S+|[A-Z_]+=\S*) `)
)

// notOurs are names of other software, and placeholders. So is everything that contains NAME.
var notOurs = []string{"PyJWT", "getTargets", "setOffline", "Name.tsx", "useName", "useName.ts"}

// repository is what pages may refer to.
type repository struct {
	paths map[string]bool // of files and folders, from the top and from each folder below it
	top   map[string]bool // folders
	words map[string]bool // of the source code
	code  string          // all source code without white space
}

func newRepository(paths []string, texts map[string]string) *repository {
	r := &repository{paths: map[string]bool{}, top: map[string]bool{}, words: map[string]bool{}}
	for _, p := range paths {
		if top, _, below := strings.Cut(p, "/"); below {
			r.top[top] = true
		}
		for more := true; more; _, p, more = strings.Cut(p, "/") {
			r.paths[p] = true
		}
	}
	var code strings.Builder
	for name, text := range texts {
		if strings.HasSuffix(name, ".md") || strings.Contains(name, "/testdata/released/") || name == "internal/lint/docs_test.go" {
			continue
		}
		for w := range strings.FieldsFuncSeq(text, func(c rune) bool { return !isWordByte(c) }) {
			r.words[w] = true
		}
		code.WriteString(squeeze(text))
	}
	r.code = code.String()
	return r
}

func isWordByte(c rune) bool {
	return c == '_' || '0' <= c && c <= '9' || 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z'
}

func squeeze(text string) string { return strings.Join(strings.Fields(text), "") }

// hasPath reports whether a path exists. It may be a pattern, or end in a name of its package: engine/routing.Match.
func (r *repository) hasPath(p string) bool {
	if r.paths[p] || r.paths[strings.TrimSuffix(p, path.Ext(p))] && !sourceFile.MatchString(p) {
		return true
	}
	if strings.Contains(p, "*") {
		for known := range r.paths {
			if ok, _ := path.Match(p, known); ok {
				return true
			}
		}
	}
	return false
}

// stale lists the paths, identifiers and quotations of a page that the repository does not have. If quotes is set, indented lines
// and code spans with statements are quotations of source code, unless they are commands. "…" stands for code that is left out.
func (r *repository) stale(page string, quotes bool) (found []string) {
	for line := range strings.Lines(page) {
		for _, m := range pathInText.FindAllStringSubmatch(line, -1) {
			p := strings.TrimLeft(strings.TrimRight(m[1], "./"), "./")
			top, _, below := strings.Cut(p, "/")
			if (below && r.top[top] || sourceFile.MatchString(p)) && !r.hasPath(p) && !r.hasPath("."+p) {
				found = append(found, p)
			}
		}
		var quoted []string
		for _, m := range codeSpan.FindAllStringSubmatch(line, -1) {
			for _, name := range nameInCode.FindAllString(m[1], -1) {
				if name = strings.TrimPrefix(name, "."); !r.words[name] {
					found = append(found, name)
				}
			}
			if strings.Contains(m[1], " ") && strings.ContainsAny(m[1], "=(;") {
				quoted = append(quoted, m[1])
			}
		}
		if strings.HasPrefix(line, "    ") {
			quoted = []string{strings.TrimSpace(line)}
		}
		for _, q := range quoted {
			missing := func(part string) bool { return !strings.Contains(r.code, squeeze(part)) }
			if quotes && !command.MatchString(q) && slices.ContainsFunc(strings.Split(q, "…"), missing) {
				found = append(found, q)
			}
		}
	}
	return slices.DeleteFunc(found, func(s string) bool { return strings.Contains(s, "NAME") || slices.Contains(notOurs, s) })
}

// The paths and identifiers in the documentation exist, and so does the code that docs/internals/development.md quotes.
func TestPagesNameWhatExists(t *testing.T) {
	var paths []string
	err := fs.WalkDir(os.DirFS(filepath.Join("..", "..")), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && slices.Contains([]string{"bin", "data", "release", "shots"}, name) { // git ignores them, so they exist in some clones only
			return fs.SkipDir
		}
		paths = append(paths, name)
		if d.IsDir() && (d.Name() == "node_modules" || d.Name() == ".git") {
			return fs.SkipDir
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	all := texts(t)
	r := newRepository(paths, all)
	for name, text := range all {
		if !strings.HasSuffix(name, ".md") || name == "CHANGELOG.md" {
			continue
		}
		for _, s := range r.stale(text, name == "docs/internals/development.md") {
			t.Errorf("%s: the repository has no %s", name, s)
		}
	}
}

func TestStaleNamesAreFound(t *testing.T) {
	r := newRepository([]string{"engine", "engine/queue", "engine/queue/rows.go"}, map[string]string{
		"engine/queue/rows.go": "func (s *State) LoadHead() {\n\ts.count = 1\n}",
	})
	for page, want := range map[string]string{
		"`engine/queue`, `queue/rows.go`, `engine/*/rows.go` and/or engine/queue.": "",
		"`engine/queue.State`, `State.LoadHead` and `s.count = 1`":                 "",
		"    func (s *State) …() {":                                                "",
		"    go test ./engine/queue/...":                                           "",
		"see engine/line.":                                                         "engine/line",
		"`head.go`":                                                                "head.go",
		"`engine/queue.go`":                                                        "engine/queue.go",
		"`ReadHead`, `queue.Line`":                                                 "ReadHead Line",
		"`s.count = 2`":                                                            "s.count = 2",
		"    s.count++":                                                            "s.count++",
	} {
		if got := strings.Join(r.stale(page, true), " "); got != want {
			t.Errorf("%s: found %q, want %q", page, got, want)
		}
	}
}
