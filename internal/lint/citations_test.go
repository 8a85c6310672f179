package lint_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// citation is a feature or a transition as comments name it: F22, T14.
var citation = regexp.MustCompile(`\b[FT][1-9][0-9]?\b`)

// Whoever reads "(T14)" in the code finds it in docs/internals/rules.md.
func TestCitedRulesAreWritten(t *testing.T) {
	written := rules(t)
	for _, s := range sources(t) {
		for _, group := range s.file.Comments {
			for _, comment := range group.List {
				for _, rule := range citation.FindAllString(comment.Text, -1) {
					if !written[rule] {
						t.Errorf("%s: %s stands nowhere in docs/internals/rules.md", s.at(comment.Pos()), rule)
					}
				}
			}
		}
	}
}

// Whoever reads "(I3)" in a test or a DESIGN file finds it in docs/internals/architecture.md.
func TestCitedInvariantsAreWritten(t *testing.T) {
	all := texts(t)
	invariant := regexp.MustCompile(`\bI[1-9][0-9]?\b`)
	for name, text := range all {
		if !strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, ".md") {
			continue
		}
		for _, cited := range invariant.FindAllString(text, -1) {
			if !strings.Contains(all["docs/internals/architecture.md"], "\n| "+cited+" |") {
				t.Errorf("%s: %s is not in docs/internals/architecture.md", name, cited)
			}
		}
	}
}

// Every transition has a test that is named after it: TestT14ReturnToTheSameAgent.
func TestTransitionsHaveTests(t *testing.T) {
	tested := map[string]bool{}
	name := regexp.MustCompile(`(?m)^func Test(T[0-9]+)[A-Z]`)
	for _, dir := range []string{"../../engine", "../../service/wire"} {
		err := filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, "_test.go") {
				return err
			}
			text, err := os.ReadFile(path)
			for _, test := range name.FindAllStringSubmatch(string(text), -1) {
				tested[test[1]] = true
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	for rule := range rules(t) {
		if rule[0] == 'T' && !tested[rule] {
			t.Errorf("no test of the rules has a name that begins with Test%s", rule)
		}
	}
}

// rules returns the features and transitions that docs/internals/rules.md explains.
func rules(t *testing.T) map[string]bool {
	t.Helper()
	page, err := os.ReadFile("../../docs/internals/rules.md")
	if err != nil {
		t.Fatal(err)
	}
	written := map[string]bool{}
	for _, row := range regexp.MustCompile(`(?m)^\| ([FT][0-9]+) \|`).FindAllStringSubmatch(string(page), -1) {
		if written[row[1]] {
			t.Errorf("docs/internals/rules.md has two rows for %s", row[1])
		}
		written[row[1]] = true
	}
	if len(written) < 20 {
		t.Fatalf("found %d rules only in docs/internals/rules.md", len(written))
	}
	return written
}
