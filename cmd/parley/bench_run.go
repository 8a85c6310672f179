package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"strings"
	"time"

	"parley/bench/fixture"
	"parley/bench/loadgen"
	"parley/bench/measure"
	"parley/bench/runner"
	"parley/bench/scenario"
	"parley/node/ops/probe"
)

// benchInitCmd is `parley bench init`.
type benchInitCmd struct{}

func (benchInitCmd) Run(s streams) error {
	_, err := io.WriteString(s.Out, loadgen.Example)
	return err
}

// verdictFlags are the flags of the commands that judge a load test.
type verdictFlags struct {
	fileFlags
	Baseline []string `help:"Compare with the JSON of an earlier run, or of its parts, separated by commas." placeholder:"FILE"`

	baseline *loadgen.Result
}

// prepare finds what would waste a run, and reads the baseline.
func (f *verdictFlags) prepare() (err error) {
	if len(f.Baseline) > 0 {
		f.baseline, err = loadgen.Merge(f.Baseline)
	}
	return cmp.Or(err, f.files().Check())
}

// errUndecided ends a part of a load test that has neither passed nor failed with exit code 5, and prints nothing.
var errUndecided = errors.New("undecided")

// tell writes the report. Errors: errUndecided, and errDiffers if the test has failed.
func (f *verdictFlags) tell(s streams, result *loadgen.Result) error {
	result.Baseline = f.baseline
	result.Conclude()
	if err := f.files().Write(s.Out, s.Err, result); err != nil {
		return err
	}
	switch {
	case result.Verdict.Passed:
		return nil
	case result.Verdict.Undecided:
		return errUndecided
	}
	return errDiffers
}

// benchRunCmd is `parley bench run`.
type benchRunCmd struct {
	File string `arg:"" help:"Scenario, in YAML. parley bench init prints one."`
	clusterFlags
	Ops     []string      `help:"Operations addresses of that cluster, for the CPU and memory of its nodes. One is enough while it lives. PARLEY_OPS_TOKEN has their token." placeholder:"HOST:PORT"`
	Part    loadgen.Part  `default:"1/1" help:"Play one of several equal parts of the scenario, such as 2/4. parley bench report merges them."`
	Wait    time.Duration `default:"2m" help:"How long to wait until the other parts are ready. With 0, a part begins at once."`
	Metrics string        `help:"Serve the figures of the run to Prometheus at this address." placeholder:"HOST:PORT"`
	verdictFlags
}

func (c *benchRunCmd) Run(ctx context.Context, s streams) error {
	if len(c.URL) == 0 && (c.Part.Of > 1 || len(c.Ops) > 0) {
		return usageError{errors.New("bench run: --part and --ops need --url")}
	}
	test, err := loadgen.Read(c.File)
	if err = cmp.Or(err, c.prepare()); err != nil {
		return err
	}
	r, p := runner.Runner{Stderr: s.Err}, scenario.Preset{}
	if err := c.choose(ctx, "run", &r, &p); err != nil {
		return err
	}
	o := loadgen.Options{
		Target: p.Target, Part: c.Part, WaitForParts: c.Wait, Commit: benchCommit(),
		Progress: measure.ProgressOn(s.Err), Lines: s.Err,
	}
	if c.Metrics != "" {
		o.Metrics = loadgen.NewMetrics()
		stop, err := serveMetrics(c.Metrics, o.Metrics)
		if err != nil {
			return err
		}
		defer stop()
	}
	tuneHeap()
	result, err := c.play(ctx, r, test, o)
	if result == nil {
		return fmt.Errorf("bench run: %w", err)
	}
	return cmp.Or(err, c.tell(s, result))
}

func (c *benchRunCmd) play(
	ctx context.Context, r runner.Runner, s *loadgen.Scenario, o loadgen.Options,
) (*loadgen.Result, error) {
	if !o.Borrowed {
		if err := enoughSpace(probe.FreeBytes, os.TempDir(), 0); err != nil {
			return nil, err
		}
		return r.LoadTest(ctx, s, o)
	}
	if len(c.Ops) > 0 {
		o.Status = runner.StatusFrom(c.Ops, strings.TrimSpace(environ()["PARLEY_OPS_TOKEN"]))
		if _, err := o.Status(ctx); err != nil {
			return nil, fmt.Errorf("--ops: %w", err)
		}
	}
	return loadgen.Run(ctx, s, o)
}

func serveMetrics(address string, metrics http.Handler) (stop func(), err error) {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return nil, fmt.Errorf("bench run: --metrics: %w", err)
	}
	server := &http.Server{Handler: metrics, ReadHeaderTimeout: time.Minute}
	go func() { _ = server.Serve(listener) }() // it ends with ErrServerClosed
	return func() { _ = server.Close() }, nil
}

// benchReportCmd is `parley bench report`.
type benchReportCmd struct {
	Files []string `arg:"" help:"What parley bench run --json has written, for each part."`
	verdictFlags
}

func (c *benchReportCmd) Run(s streams) error {
	result, err := loadgen.Merge(c.Files)
	if err = cmp.Or(err, c.prepare()); err != nil {
		return fmt.Errorf("bench report: %w", err)
	}
	return c.tell(s, result)
}

// benchCleanCmd is `parley bench clean`.
type benchCleanCmd struct {
	URL   []string `required:"" help:"Gateways of the cluster, or its load balancer, separated by commas." placeholder:"URL"`
	Token string   `help:"API key or session token of an administrator of that cluster." env:"PARLEY_TOKEN"`
	networkFlags
}

func (c *benchCleanCmd) Run(ctx context.Context, s streams) error {
	target, err := remoteFlags{c.URL, c.Token, c.networkFlags}.connect(ctx, "clean", runner.Runner{})
	if err != nil {
		return err
	}
	changed, err := fixture.Clean(ctx, target.API(), measure.ProgressOn(s.Err))
	switch {
	case err != nil:
		return fmt.Errorf("bench clean: %w", err)
	case changed == 0:
		fmt.Fprintln(s.Out, "No load test has left anything open.")
	default:
		fmt.Fprintf(
			s.Out, "Closed or archived %d conversations, inboxes, agents, queues and other objects of load tests.\n",
			changed,
		)
	}
	return nil
}
