//go:build linux

// Command figures runs scenarios of parley bench, and writes docs/reference/performance.md, its chart, and the figures of README.md
// and docs/operate/sizing.md.
// make figures runs it in the root of the repository. If a scenario fails, the page says so and the command ends with 1.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"strings"
	"syscall"
	"time"
)

func main() {
	program := flag.String("parley", "bin/parley", "The program to measure.")
	commit := flag.String("commit", "unknown", "The commit from which it was built.")
	quick := flag.Bool("quick", false, "Measure tiny sizes, to try this command.")
	flag.Parse()
	if err := run(*program, *commit, *quick); err != nil {
		fmt.Fprintln(os.Stderr, "figures:", err)
		os.Exit(1)
	}
}

func run(program, commit string, quick bool) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if _, err := os.Stat(program); err != nil {
		return err
	}
	for _, file := range markedFiles { // before the long measurements
		if _, _, err := split(file); err != nil {
			return err
		}
	}
	f := &figures{Commit: commit, Date: time.Now().UTC().Format(time.DateOnly), Machine: machine()}
	f.measure(quick, func(args string, report any) error { return runScenario(ctx, program, args, report) })
	if ctx.Err() != nil {
		return errors.New("interrupted, so nothing was written")
	}
	if err := f.write(); err != nil {
		return err
	}
	if len(f.Failures) > 0 {
		return fmt.Errorf("%s is written, but %d of its scenarios failed", pageFile, len(f.Failures))
	}
	return nil
}

func machine() string {
	var kilobytes float64
	_, _ = fmt.Sscan(procField("meminfo", "MemTotal"), &kilobytes)
	cpu := strings.TrimSpace(procField("cpuinfo", "model name") + " " + runtime.GOARCH)
	return fmt.Sprintf("%d cores (%s) and %.0f GB of memory", runtime.NumCPU(), cpu, kilobytes/(1<<20))
}

// procField returns a value of a file in /proc, or "" if it is missing.
func procField(file, name string) string {
	text, _ := os.ReadFile("/proc/" + file)
	for line := range strings.Lines(string(text)) {
		if key, value, _ := strings.Cut(line, ":"); strings.TrimSpace(key) == name {
			return strings.TrimSpace(value)
		}
	}
	return ""
}
