package lint_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// texts reads all files that people wrote, by path from the top of the repository.
func texts(t *testing.T) map[string]string {
	t.Helper()
	const top = "../.."
	skip := regexp.MustCompile(`^(node_modules|dist|gen|bin|\.git|data)$`)
	written := regexp.MustCompile(`(\.(go|md|sh|ts|tsx|mjs|css|html|txtar|proto|yaml|json)|/Makefile|/run)$`)
	all := map[string]string{}
	err := filepath.WalkDir(top, func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && skip.MatchString(d.Name()):
			return filepath.SkipDir
		case d.IsDir() || !written.MatchString(filepath.ToSlash(name)) || strings.HasSuffix(name, ".pb.go") || strings.Contains(name, ".tmp.") || d.Name() == "package-lock.json":
			return nil
		}
		b, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		rel, err := filepath.Rel(top, name)
		all[filepath.ToSlash(rel)] = string(b)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if all["README.md"] == "" || all["Makefile"] == "" || all[".ci/run"] == "" {
		t.Fatal("the walk has missed README, Makefile or .ci/run")
	}
	return all
}

// The repository is complete: no file refers to a place outside of it or contains a reminder of unfinished work.
func TestNothingPointsOutside(t *testing.T) {
	top, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	here := regexp.QuoteMeta(filepath.ToSlash(top) + "/") // a path of the machine on which somebody works
	refused := regexp.MustCompile(here + `|\.\./shared|\bui\.md\b|\bmock pages?\b|\b(TO` + `DO|FIX` + `ME|HA` + `CK)\b`)
	allowed := map[string]bool{
		"tools/vuln.sh":              true, // explains that the check is skipped where there is no database
		"internal/lint/text_test.go": true,
	}
	for name, text := range texts(t) {
		if allowed[name] {
			continue
		}
		for i, line := range strings.Split(text, "\n") {
			if found := refused.FindString(line); found != "" {
				t.Errorf("%s:%d: %s", name, i+1, found)
			}
		}
	}
}

// Links between the pages of this repository are valid.
func TestLinksLeadSomewhere(t *testing.T) {
	link := regexp.MustCompile(`\]\(([^)#:\s]+)(#[^)]*)?\)`)
	all := texts(t)
	for name, text := range all {
		if !strings.HasSuffix(name, ".md") {
			continue
		}
		for _, m := range link.FindAllStringSubmatch(text, -1) {
			target := filepath.Join("../..", filepath.Dir(name), m[1])
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s: %s is not there", name, m[1])
			}
		}
	}
}

// A test that sleeps in real time is slow and sometimes fails, but in a synctest bubble sleeping takes no time. The listed
// functions run a test in such a bubble.
func TestNoTestSleepsForReal(t *testing.T) {
	bubbles := []string{
		`"testing/synctest"`, "centreBubble(t,", "aheadBubble(t,", "bubble(t,", "nodetest.Bubble(t,",
		"threenodes.Run(t,", "inCentre(t,", "inRig(t,", "withShippers(t,", "withDesks(t,", "inBubble(t,", "withHRAt(t,",
		"in(t, func(t *testing.T, r *rig)", "with(t, gatewaytest.Options{", "withGateways(t,", "withLists(t,",
	}
	for name, text := range texts(t) {
		if strings.HasSuffix(name, "_test.go") && !strings.HasPrefix(name, "internal/lint/") &&
			strings.Contains(text, "time.Sleep(") && !slices.ContainsFunc(bubbles, func(b string) bool { return strings.Contains(text, b) }) {
			t.Errorf("%s: time.Sleep outside a synctest bubble", name)
		}
	}
}

// The flags of the simulation are passed to all test packages under cluster/ at once, so each must know them.
func TestEveryTestOfTheClusterKnowsTheFlags(t *testing.T) {
	knows := map[string]bool{}
	for name, text := range texts(t) {
		if strings.HasPrefix(name, "cluster/") && strings.HasSuffix(name, "_test.go") {
			dir := filepath.Dir(name)
			knows[dir] = knows[dir] || dir == "cluster/internal/sim" || strings.Contains(text, `"parley/cluster/internal/sim"`)
		}
	}
	for dir, does := range knows {
		if !does {
			t.Errorf("%s: no test imports parley/cluster/internal/sim", dir)
		}
	}
}

// The README is short.
func TestReadmeIsShort(t *testing.T) {
	if n := strings.Count(texts(t)["README.md"], "\n"); n >= 100 {
		t.Errorf("README.md has %d lines, 99 are allowed", n)
	}
}

// The README names every target of the Makefile, in its order.
func TestReadmeNamesEveryTarget(t *testing.T) {
	all := texts(t)
	made := regexp.MustCompile(`(?m)^\.PHONY: (.*)$`).FindStringSubmatch(all["Makefile"])
	told := regexp.MustCompile("Targets of the Makefile: `([^`]*)`").FindStringSubmatch(all["README.md"])
	if made == nil || told == nil {
		t.Fatal("one of the two lists is gone")
	}
	if made[1] != told[1] {
		t.Errorf("README.md names %q, there are %q", told[1], made[1])
	}
}
