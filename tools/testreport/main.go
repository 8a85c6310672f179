// Testreport reads the output of `go test -json`. It prints a line for each package, the output of failed and skipped tests,
// and the slowest tests. It says nothing about tests that internal/testlevel leaves to another level.
package main

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
)

// otherLevel begins the message of testlevel.Elsewhere.
const otherLevel = "runs at another level: "

// event is a line of input; see `go doc test2json`.
type event struct {
	Action, Package, Test, Output string
	Elapsed                       float64 // seconds
}

type report struct {
	out             io.Writer
	running         map[string]map[string][]byte // output by package and test; the test "" is the package itself
	passed          []event                      // without subtests
	failed, skipped []string
}

func main() {
	noSkips := flag.Bool("no-skips", false, "fail if a test is skipped, unless it belongs to another level")
	flag.Parse()
	if err := run(os.Stdin, os.Stdout, *noSkips); err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
}

func run(in io.Reader, out io.Writer, noSkips bool) error {
	r := report{out: out, running: map[string]map[string][]byte{}}
	lines := bufio.NewScanner(in)
	lines.Buffer(nil, 64<<20)
	for lines.Scan() {
		var e event
		if json.Unmarshal(lines.Bytes(), &e) != nil {
			fmt.Fprintln(out, lines.Text())
			continue
		}
		r.add(e)
	}
	slices.SortFunc(r.passed, func(a, b event) int { return cmp.Compare(b.Elapsed, a.Elapsed) })
	fmt.Fprintf(out, "%d tests passed, %d skipped; the slowest:\n", len(r.passed), len(r.skipped))
	for _, e := range r.passed[:min(10, len(r.passed))] {
		fmt.Fprintf(out, "%7.1f s  %s %s\n", e.Elapsed, e.Package, e.Test)
	}
	switch {
	case len(r.failed) > 0:
		return fmt.Errorf("failed:\n  %s", strings.Join(r.failed, "\n  "))
	case noSkips && len(r.skipped) > 0:
		return fmt.Errorf("skipped, which counts as a failure:\n  %s", strings.Join(r.skipped, "\n  "))
	case len(r.passed) == 0:
		return errors.New("no test has run")
	}
	return lines.Err()
}

func (r *report) add(e event) {
	if r.running[e.Package] == nil {
		r.running[e.Package] = map[string][]byte{}
	}
	tests, name := r.running[e.Package], strings.TrimSpace(e.Package+" "+e.Test)
	switch e.Action {
	case "build-output":
		fmt.Fprint(r.out, e.Output)
	case "output":
		if e.Test == "" && strings.HasPrefix(e.Output, "ok  ") {
			fmt.Fprint(r.out, e.Output)
		} else if !strings.HasPrefix(e.Output, "=== ") {
			tests[e.Test] = append(tests[e.Test], e.Output...)
		}
		return
	case "pass":
		if e.Test != "" && !strings.Contains(e.Test, "/") {
			r.passed = append(r.passed, e)
		}
	case "skip":
		if output := string(tests[e.Test]); e.Test != "" && !strings.Contains(output, otherLevel) {
			r.skipped = append(r.skipped, name)
			fmt.Fprint(r.out, output)
		}
	case "fail":
		r.failed = append(r.failed, name)
		for _, test := range slices.Backward(slices.Sorted(maps.Keys(tests))) {
			if e.Test == "" || e.Test == test { // a crash or a timeout leaves tests without a result
				fmt.Fprintf(r.out, "%s", tests[test])
			}
		}
	default:
		return
	}
	delete(tests, e.Test)
}
