// Command peers measures parley, the two reference relays, Centrifugo and NATS JetStream with the same load, and on request LibreDesk. Run it in
// its folder: go run -C bench/peers . The notes on fairness are in docs/benchmarks.md.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"time"

	"parley/bench"
)

type options struct {
	load               bench.Pairs
	rounds             int
	quick              bool
	corpus, json, html string
	parley, libredesk  string
}

func main() {
	o := options{load: bench.Pairs{WarmUp: 2 * time.Second, Patience: time.Minute, Progress: bench.ProgressOn(os.Stderr)}}
	flag.IntVar(&o.load.Conversations, "conversations", 500, "Conversations at the same time.")
	flag.DurationVar(&o.load.Duration, "duration", 8*time.Second, "How long each server is measured in each round.")
	flag.Float64Var(&o.load.Rate, "rate", 0, "Messages a second of all conversations together, by a schedule. Default: each is sent when the last one has arrived.")
	flag.IntVar(&o.rounds, "rounds", 5, "Measure each server so many times, and report the medians.")
	flag.BoolVar(&o.quick, "quick", false, "Measure less, in under a minute once the programs are compiled.")
	flag.StringVar(&o.corpus, "corpus", "", "Take the texts from this `file` of dialogues. Default: twelve built-in ones.")
	flag.StringVar(&o.json, "json", "", "Write the report as JSON to this `file`.")
	flag.StringVar(&o.html, "html", "", "Write the report as a page with charts to this `file`.")
	flag.StringVar(&o.parley, "parley", "", "The `program` to measure. Default: it is compiled from this checkout.")
	flag.StringVar(&o.libredesk, "libredesk", "", "Also measure the program libredesk in this `folder`, a checkout in which it is built. Needs PostgreSQL and Redis.")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, stop)
	if err := o.run(ctx); err != nil {
		fmt.Fprintln(os.Stderr, "peers:", err)
		os.Exit(1)
	}
}

// check completes the options, and finds what would waste a run.
func (o *options) check() (err error) {
	switch {
	case runtime.GOOS != "linux":
		return errors.New("the CPU time of the servers can be measured on Linux only")
	case flag.NArg() > 0:
		return fmt.Errorf("unexpected argument %s; --help lists the flags", flag.Arg(0))
	case o.load.Conversations < 1 || o.load.Duration <= 0 || o.rounds < 1 || o.load.Rate < 0:
		return errors.New("--conversations, --duration, --rounds and --rate must be greater than 0")
	case o.quick:
		o.rounds, o.load.Conversations, o.load.WarmUp, o.load.Duration = 1, min(o.load.Conversations, 100), time.Second, min(o.load.Duration, 3*time.Second)
	}
	for _, file := range []string{o.json, o.html} {
		if _, err := os.Stat(filepath.Dir(file)); err != nil {
			return fmt.Errorf("the report cannot be written to %s: %w", file, err)
		}
	}
	if o.load.Corpus, err = bench.Corpus(o.corpus); err != nil {
		return err
	}
	return bench.EnoughHandles(3 * o.load.Conversations) // a customer of LibreDesk has two connections
}

func (o *options) run(ctx context.Context) error {
	if err := o.check(); err != nil {
		return err
	}
	servers, err := o.servers(ctx)
	if err != nil {
		return err
	}
	var all []bench.Contender
	for _, s := range servers {
		all = append(all, bench.Contender{Name: s.name, Stores: s.stores, Measure: func(ctx context.Context) (*bench.Report, error) { return s.measure(ctx, o.load) }})
	}
	report, err := bench.Compare(ctx, o.rounds, o.load.Progress, all[0], all[1], all[2:]...)
	if err != nil {
		return err
	}
	report.Commit = commitOf(ctx, o.parley)
	report.Write(os.Stdout)
	if err := o.save(report); err != nil {
		return fmt.Errorf("the report above is not saved: %w", err)
	}
	if !report.OK() {
		return errors.New("messages were lost, duplicated, out of order or refused")
	}
	return nil
}

// The peers are compiled with the dependencies that their own modules name, as their releases are.
const (
	centrifugoVersion = "v6.9.1"
	natsVersion       = "v2.15.3"
)

// servers compiles the programs, and returns the engine, the floor and the others.
func (o *options) servers(ctx context.Context) ([]server, error) {
	var more []server
	if o.libredesk != "" {
		desk, err := findLibreDesk(ctx, o.libredesk)
		if err != nil {
			return nil, fmt.Errorf("--libredesk: %w", err)
		}
		more = append(more, server{strings.TrimSpace("LibreDesk " + desk.version), "commit in PostgreSQL", desk.start})
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return nil, err
	}
	bin := filepath.Join(cache, "parley-peers")
	steps := [][]string{
		{"install", "github.com/centrifugal/centrifugo/v6@" + centrifugoVersion},
		{"install", "github.com/nats-io/nats-server/v2@" + natsVersion},
	}
	if o.parley == "" {
		o.parley, steps = filepath.Join(bin, "parley"), append(steps, []string{"install", "-C", "../..", "./cmd/parley"})
	} else if o.parley, err = filepath.Abs(o.parley); err != nil {
		return nil, err
	}
	for _, args := range steps {
		o.load.Progress("compiling "+args[len(args)-1], 0, 0)
		step := exec.CommandContext(ctx, "go", args...)
		step.Env, step.Stderr = append(os.Environ(), "GOBIN="+bin), os.Stderr
		if err := step.Run(); err != nil {
			return nil, fmt.Errorf("go %s: %w", strings.Join(args, " "), err)
		}
	}
	return append([]server{
		{"parley", "fsync", startParley(o.parley, o.load.Conversations)},
		{"durable relay", "fsync", startRelay(o.parley, o.load.Conversations, true)},
		{"relay in memory", "nothing", startRelay(o.parley, o.load.Conversations, false)},
		{"Centrifugo " + centrifugoVersion, "history in memory", startCentrifugo(filepath.Join(bin, "centrifugo"))},
		{"NATS JetStream " + natsVersion, "fsync", startJetStream(filepath.Join(bin, "nats-server"))},
	}, more...), nil
}

func (o *options) save(report *bench.Comparison) error {
	data, err := json.MarshalIndent(report, "", "  ")
	if err == nil && o.json != "" {
		err = os.WriteFile(o.json, append(data, '\n'), 0o644)
	}
	if err != nil || o.html == "" {
		return err
	}
	var page bytes.Buffer
	if err := bench.WriteHTML(&page, report); err != nil {
		return err
	}
	return os.WriteFile(o.html, page.Bytes(), 0o644)
}
