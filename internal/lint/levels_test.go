package lint_test

import (
	"path"
	"regexp"
	"strings"
	"testing"
)

var (
	flagDefinition = regexp.MustCompile(`(\w+)\s*= flag\.\w+\("([^"]+)", (.*)`)
	skipCondition  = regexp.MustCompile(`if (.*) \{\n\s*\w+\.(?:Skipf?|Elsewhere)\(`)
)

// unreachedFlags lists the flags of one package's tests that decide whether a test is skipped, and that neither follow the level
// of the run nor are passed by the given scripts.
func unreachedFlags(tests, scripts string) []string {
	var conditions string
	for _, m := range skipCondition.FindAllStringSubmatch(tests, -1) {
		conditions += m[1] + "\n"
	}
	var found []string
	for _, m := range flagDefinition.FindAllStringSubmatch(tests, -1) {
		variable, name, value := m[1], m[2], m[3]
		decides := regexp.MustCompile(`\*` + variable + `\b`).MatchString(conditions)
		passed := regexp.MustCompile(` -` + regexp.QuoteMeta(name) + `[ =]`).MatchString(scripts)
		if decides && !passed && !strings.HasPrefix(value, "testlevel.") {
			found = append(found, name)
		}
	}
	return found
}

// Every test runs in .ci/run or in make proofs, which passes no flags of its own. A test behind a flag would be in neither.
// tools/released.sh counts too, because its test records fixtures and checks nothing.
func TestNoTestHidesBehindAFlag(t *testing.T) {
	all := texts(t)
	tests := map[string]string{}
	for name, text := range all {
		if strings.HasSuffix(name, "_test.go") && !strings.HasPrefix(name, "internal/lint/") {
			tests[path.Dir(name)] += text
		}
	}
	for folder, text := range tests {
		for _, name := range unreachedFlags(text, all[".ci/run"]+all["tools/released.sh"]) {
			t.Errorf("%s: no run sets -%s; take its default from internal/testlevel", folder, name)
		}
	}
}

func TestHiddenTestsAreFound(t *testing.T) {
	const test = "\nfunc TestLong(t *testing.T) {\n\tif !*long {\n\t\tt.Skip()\n\t}\n}"
	for _, c := range []struct {
		name, tests, scripts string
		want                 int
	}{
		{"off by default", `var long = flag.Bool("long", false, "")` + test, "", 1},
		{"on in the proofs", `var long = flag.Bool("long", testlevel.Proofs, "")` + test, "", 0},
		{"passed by a script", `var long = flag.Bool("long", false, "")` + test, "go test -long=true", 0},
		{"skips nothing", `var update = flag.Bool("update", false, "")` + test, "", 0},
	} {
		if got := unreachedFlags(c.tests, c.scripts); len(got) != c.want {
			t.Errorf("%s: found %v, want %d", c.name, got, c.want)
		}
	}
}

// With a build tag of its own, a test would run neither in .ci/run nor in make proofs, or never under the race detector.
func TestNoTestHidesBehindABuildTag(t *testing.T) {
	constraint, known := regexp.MustCompile(`(?m)^//go:build (.*)`), regexp.MustCompile(`!?\b(unix|linux)\b|[ &|()]`)
	for name, text := range texts(t) {
		if m := constraint.FindStringSubmatch(text); m != nil && strings.HasSuffix(name, "_test.go") && known.ReplaceAllString(m[1], "") != "" {
			t.Errorf("%s is built only with %s", name, m[1])
		}
	}
}
