//go:build linux

// Command figures runs scenarios of parley bench and keeps their figures in results.json. From that file it writes
// docs/reference/performance.md, its chart, and the figures of README.md and docs/operate/sizing.md.
//
// make figures runs it in the root of the repository. If a scenario fails, the page says so and the command ends
// with 1.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"

	"parley/bench/measure"
)

const (
	defaultSteps = "500,1000,2000,3000,4000,5000,7500,10000,15000,20000"
	quickSteps   = "25,50"
)

// options say what is measured.
type options struct {
	origin
	parts  string // all, capacity, details, peers or none
	agents string // the steps of the search; empty means the default
	quick  bool
}

func main() {
	o := options{Date: time.Now().UTC().Format(time.DateOnly), Machine: machine()}
	program := flag.String("parley", "bin/parley", "The program to measure.")
	flag.StringVar(&o.Commit, "commit", "unknown", "The commit from which it was built.")
	flag.StringVar(&o.parts, "measure", "all", "What to measure: all, capacity, details, peers, or none to only write the pages.")
	flag.StringVar(&o.agents, "agents", "", "The steps of the search for the capacity. Default: "+defaultSteps+".")
	flag.BoolVar(&o.quick, "quick", false, "Measure tiny sizes, to try this command.")
	flag.Parse()
	if err := run(*program, o); err != nil {
		fmt.Fprintln(os.Stderr, "figures:", err)
		os.Exit(1)
	}
}

func run(program string, o options) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	ctx = measure.UntilHangUp(ctx)
	if _, err := os.Stat(program); err != nil && o.parts != "none" {
		return err
	}
	return publish(ctx, o, func(args string, report any) error {
		if o.quick {
			args += " --quick"
		}
		return runScenario(ctx, program, args, report)
	})
}

// publish measures what o asks for, and writes it together with the stored figures of the other parts.
func publish(ctx context.Context, o options, run runFunc) error {
	if !slices.Contains([]string{"all", "capacity", "details", "peers", "none"}, o.parts) {
		return errors.New("--measure must be all, capacity, details, peers or none")
	}
	steps := defaultSteps
	if o.quick {
		steps = quickSteps
	}
	agents, err := parseSteps(cmp.Or(o.agents, steps))
	if err != nil {
		return err
	}
	r, err := readResults()
	if err != nil {
		return err
	}
	if _, err := r.render(); err != nil { // before the long measurements
		return err
	}
	var faults []error
	if o.parts == "all" || o.parts == "capacity" {
		s := search{o.origin, confirm(ctx, raise(ctx, agents, run), run)}
		if len(s.Steps) > 0 {
			r.Search = s
		}
		if last := s.Failed(); last != nil && last.Error != "" {
			faults = append(faults, fmt.Errorf("%d agents: %s", last.Agents, last.Error))
		} else if s.Largest() == nil {
			faults = append(faults, errors.New("no step has passed"))
		}
	}
	if (o.parts == "all" || o.parts == "details") && ctx.Err() == nil {
		d := measureDetails(o.origin, o.quick, run)
		if ctx.Err() == nil {
			r.Details = d
			for _, f := range d.Failures {
				faults = append(faults, fmt.Errorf("%s: %s", f.Command, f.Reason))
			}
		}
	}
	if (o.parts == "all" || o.parts == "peers") && ctx.Err() == nil {
		peers, err := comparePeers(o.origin, run)
		if err != nil {
			faults = append(faults, fmt.Errorf("%s, whose earlier figures stay: %w", peersScenario, err))
		}
		r.Peers = cmp.Or(peers, r.Peers)
	}
	if ctx.Err() != nil {
		faults = append(faults, errors.New("interrupted, so only the finished steps of the search are new"))
	}
	if err := r.write(); err != nil {
		return err
	}
	if len(faults) > 0 {
		return fmt.Errorf("%s is written, but:\n%w", pageFile, errors.Join(faults...))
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
