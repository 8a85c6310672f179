package articlefolder_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"parley/cmd/parley/internal/articlefolder"
)

// Each archive has a site. Its comment names the folders to import, and its file "want" describes
// the articles.
func TestSites(t *testing.T) {
	names, err := filepath.Glob("testdata/*.txtar")
	must(t, err)
	for _, name := range names {
		archive, err := txtar.ParseFile(name)
		must(t, err)
		for _, saved := range []struct{ start, lineEnd string }{{"", "\n"}, {"\ufeff", "\r\n"}} {
			dir, want := t.TempDir(), ""
			for _, f := range archive.Files {
				text := string(f.Data)
				if f.Name == "want" {
					want = text
				}
				if !strings.HasPrefix(text, "GIF") {
					text = saved.start + strings.ReplaceAll(text, "\n", saved.lineEnd)
				}
				must(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, f.Name)), 0o700))
				must(t, os.WriteFile(filepath.Join(dir, f.Name), []byte(text), 0o600))
			}
			got := ""
			for folder := range strings.FieldsSeq(string(archive.Comment)) {
				got += describe(t, filepath.Join(dir, folder))
			}
			if got != want {
				t.Errorf("%s with %q: got\n%s", name, saved, got)
			}
		}
	}
}

// describe returns a line for each article of a folder, and one for each problem.
func describe(t *testing.T, dir string) (lines string) {
	t.Helper()
	f, err := articlefolder.Open(dir)
	must(t, err)
	defer f.Close()
	addresses := articlefolder.Addresses{
		Picture: func([]byte) (string, error) { return "picture:1", nil },
		Article: func(file string) string { return "https://new.test/" + file },
	}
	for range 2 {
		lines = ""
		for _, file := range f.Articles {
			a, err := f.Convert(file, addresses)
			must(t, err)
			if a.Language != "" {
				lines += "(" + a.Language + ") "
			}
			if a.Category != nil {
				lines += *a.Category + " > "
			}
			lines += strings.TrimSpace(fmt.Sprintf("%s: %q %s", a.Title, a.Text, a.State)) + "\n"
			for _, problem := range a.Problems {
				lines += "  " + problem + "\n"
			}
		}
	}
	return strings.ReplaceAll(lines, "https://new.test/", "")
}

func TestHiddenPagesAreDrafts(t *testing.T) {
	for matter, want := range map[string]bool{
		"---\nhidden: true\n---":                      true,
		"---\nHidden:yes # why\n---":                  true,
		"---\ndraft: 'true'\n---":                     true,
		"---\nunlisted: true\nstate: published\n---":  true,
		"---\n_build: {list: never}\n---":             true,
		"---\npublishDate: 2999-01-01T10:00:00Z\n---": true,
		"---\nexpiryDate: 2001-01-01\n---":            true,
		"---\nif: visitor.staff\n---":                 true,
		"+++\nbookHidden = true\n+++":                 true,
		"+++\n[build]\n  render = 'never'\n+++":       true,
		"+++\nbuild = { list = \"never\" }\n+++":      true,
		"{\n  \"draft\": true\n}":                     true,
		"---\nhidden: false\ndate: 2001-01-01\n---":   false,
		"---\ncover:\n  hidden: true\n---":            false,
		"---\nhide:\n  - toc\n---":                    false,
		"+++\n# hidden = true\n+++":                   false,
	} {
		got := convert(t, t.TempDir(), "a.md", matter+"\nb")
		if !strings.HasPrefix(got, "A|b|") || strings.Contains(got, "|draft|") != want {
			t.Errorf("%q: got %s", matter, got)
		}
	}
}
