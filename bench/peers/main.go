//go:build linux

// Command peers measures parley, the two reference relays, Centrifugo and NATS JetStream with the same load, and on
// request LibreDesk. parley and JetStream also run as three nodes. Run it in a checkout: go run ./bench/peers. The
// notes on fairness are in docs/internals/benchmarks.md.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"parley/bench/measure"
	"parley/bench/people"
	"parley/bench/reporting"
	"parley/bench/scenario"
)

type options struct {
	load              scenario.Pairs
	rounds            int
	quick             bool
	corpus            string
	files             reporting.Files
	parley, libredesk string
}

func main() {
	o := options{load: scenario.Pairs{WarmUp: 2 * time.Second, MaxWarmUp: 12 * time.Second, MaxDuration: 15 * time.Second,
		Patience: time.Minute, Progress: measure.ProgressOn(os.Stderr)}}
	flag.IntVar(&o.load.Conversations, "conversations", 500, "Conversations at the same time.")
	flag.DurationVar(&o.load.Duration, "duration", 8*time.Second, "How long each server is measured in each round. A slow one is measured for up to 15 s.")
	flag.Float64Var(&o.load.Rate, "rate", 0, "Messages a second of all conversations together, by a schedule. Default: each is sent when the last one has arrived.")
	flag.IntVar(&o.rounds, "rounds", 5, "Measure each server so many times, and report the medians.")
	flag.BoolVar(&o.quick, "quick", false, "Measure less, in under a minute once the programs are compiled.")
	flag.StringVar(&o.corpus, "corpus", "", "Take the texts from this `file` of dialogues. Default: twelve built-in ones.")
	flag.StringVar(&o.files.JSON, "json", "", "Write the report as JSON to this `file`; - for standard output.")
	flag.StringVar(&o.files.HTML, "html", "", "Write the report as a page with charts to this `file`.")
	flag.StringVar(&o.parley, "parley", "", "The `program` to measure. Default: it is compiled from this checkout.")
	flag.StringVar(&o.libredesk, "libredesk", "", "Also measure the program libredesk in this `folder`, a checkout in which it is built. Needs PostgreSQL and Redis.")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, stop)
	if err := o.run(measure.UntilHangUp(ctx)); err != nil {
		fmt.Fprintln(os.Stderr, "peers:", err)
		os.Exit(1)
	}
}

// check completes the options, and finds what would waste a run.
func (o *options) check() (err error) {
	switch {
	case flag.NArg() > 0:
		return fmt.Errorf("unexpected argument %s; --help lists the flags", flag.Arg(0))
	case o.load.Conversations < 1 || o.load.Duration <= 0 || o.rounds < 1:
		return errors.New("--conversations, --duration and --rounds must be greater than 0")
	case o.quick:
		o.rounds, o.load.Conversations, o.load.WarmUp, o.load.Duration = 1, min(o.load.Conversations, 100), time.Second, min(o.load.Duration, 3*time.Second)
		o.load.MaxWarmUp, o.load.MaxDuration = 3*time.Second, 4*time.Second
	}
	if o.load.Rate != 0 {
		if err := reporting.CheckRate("--rate", o.load.Rate); err != nil {
			return err
		}
	}
	if err := o.files.Check(); err != nil {
		return err
	}
	if o.load.Corpus, err = people.Corpus(o.corpus); err != nil {
		return err
	}
	return measure.EnoughHandles(3 * o.load.Conversations) // a customer of LibreDesk has two connections
}

func (o *options) run(ctx context.Context) error {
	if err := o.check(); err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "parley-peers-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	commit, err := o.findParley(ctx, dir)
	if err != nil {
		return err
	}
	servers, err := o.servers(ctx)
	if err != nil {
		return err
	}
	var all []scenario.Contender
	for _, s := range servers {
		measure := func(ctx context.Context) (*scenario.Report, error) { return s.measure(ctx, o.load) }
		all = append(all, scenario.Contender{Name: s.name, Stores: s.stores, Nodes: s.nodes, Measure: measure})
	}
	report, err := scenario.Compare(ctx, o.rounds, o.load.Progress, all[0], all[1], all[2:]...)
	if err != nil {
		return err
	}
	report.Commit, report.Settings = commit, reporting.Settings{Rate: o.load.Rate, Corpus: o.corpus}
	if err := o.files.Write(os.Stdout, os.Stderr, report); err != nil {
		return err
	}
	if !report.OK() {
		return errors.New("messages were lost, duplicated, out of order or refused")
	}
	return nil
}

// findParley compiles the engine into an empty folder unless --parley names it, and returns its commit.
func (o *options) findParley(ctx context.Context, empty string) (commit string, err error) {
	if o.parley != "" {
		if o.parley, err = filepath.Abs(o.parley); err != nil {
			return "", err
		}
		return commitOf(ctx, o.parley, empty)
	}
	o.parley = filepath.Join(empty, "parley")
	if err := o.install(ctx, "parley/cmd/parley", empty); err != nil {
		return "", err
	}
	module, err := exec.CommandContext(ctx, "go", "env", "GOMOD").Output()
	if err != nil {
		return "", fmt.Errorf("go env: %w", err)
	}
	return commitOf(ctx, o.parley, filepath.Dir(string(module)))
}

// install compiles a package into a folder.
func (o *options) install(ctx context.Context, pkg, dir string) error {
	o.load.Progress("compiling "+pkg, 0, 0)
	cmd := exec.CommandContext(ctx, "go", "install", pkg)
	cmd.Env, cmd.Stderr = append(os.Environ(), "GOBIN="+dir), os.Stderr
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("go install %s: %w", pkg, err)
	}
	return nil
}

// The peers are compiled with the dependencies that their own modules name, as their releases are.
const (
	centrifugoVersion = "v6.9.1"
	natsVersion       = "v2.15.3"
)

// servers compiles the peers, and returns the engine, the floor and the others.
func (o *options) servers(ctx context.Context) ([]server, error) {
	var more []server
	if o.libredesk != "" {
		desk, err := findLibreDesk(ctx, o.libredesk)
		if err != nil {
			return nil, fmt.Errorf("--libredesk: %w", err)
		}
		more = append(more, server{strings.TrimSpace("LibreDesk " + desk.version), "commit in PostgreSQL", 1, desk.start})
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return nil, err
	}
	bin := filepath.Join(cache, "parley-peers")
	for _, pkg := range []string{"github.com/centrifugal/centrifugo/v6@" + centrifugoVersion, "github.com/nats-io/nats-server/v2@" + natsVersion} {
		if err := o.install(ctx, pkg, bin); err != nil {
			return nil, err
		}
	}
	nats, conversations := filepath.Join(bin, "nats-server"), o.load.Conversations
	return append([]server{
		{"parley", "fsync", 1, startParley(o.parley, 1, conversations)},
		{"durable relay", "fsync", 1, startRelay(o.parley, conversations, true)},
		{"relay in memory", "nothing", 1, startRelay(o.parley, conversations, false)},
		{"Centrifugo " + centrifugoVersion, "history in memory", 1, startCentrifugo(filepath.Join(bin, "centrifugo"))},
		{"NATS JetStream " + natsVersion, "fsync", 1, startJetStream(nats, 1)},
		{"parley, 3 nodes", "fsync on a majority", 3, startParley(o.parley, 3, conversations)},
		{"NATS JetStream " + natsVersion + ", 3 replicas", "fsync on a majority", 3, startJetStream(nats, 3)},
	}, more...), nil
}
