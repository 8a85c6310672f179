package main

import (
	"fmt"
	"strings"
	"testing"
)

func TestReport(t *testing.T) {
	test := func(name, output, result string) string {
		const line = `{"Package":"p","Test":%q,"Action":%q,"Output":%q}` + "\n"
		return fmt.Sprintf(line+line, name, "output", output, name, result, "")
	}
	passed := test("TestA", "hidden", "pass")
	for _, c := range []struct {
		name, input string
		noSkips     bool
		shows       string
		fails       bool
	}{
		{"passed", passed + test("", "ok  \tp", "pass"), true, "ok  \tp", false},
		{"failed", passed + test("TestB", "got 2", "fail"), false, "got 2", true},
		{"skipped", passed + test("TestB", "needs root", "skip"), false, "needs root", false},
		{"subtest skipped in the proofs", passed + test("TestB/x", "needs root", "skip"), true, "needs root", true},
		{"another level", passed + test("TestB", otherLevel+"hidden", "skip"), true, "0 skipped", false},
		{"package without tests", passed + test("", "hidden", "skip"), true, "0 skipped", false},
		{"crash", passed + test("TestB", "panic", "pause") + test("", "FAIL", "fail"), false, "panic", true},
		{"does not compile", `{"Action":"build-output","Output":"undefined: x"}` + "\n" + test("", "FAIL", "fail"), false, "undefined: x", true},
		{"nothing ran", "no JSON\n", false, "no JSON", true},
	} {
		t.Run(c.name, func(t *testing.T) {
			var out strings.Builder
			err := run(strings.NewReader(c.input), &out, c.noSkips)
			if (err != nil) != c.fails || !strings.Contains(out.String(), c.shows) || strings.Contains(out.String(), "hidden") {
				t.Errorf("error %v, output:\n%s", err, &out)
			}
		})
	}
}
