package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"

	"github.com/alecthomas/kong"

	"parley/bench/fixture"
	"parley/bench/floor"
	"parley/bench/measure"
	"parley/bench/reporting"
	"parley/bench/runner"
	"parley/bench/scenario"
	"parley/node"
	"parley/node/config"
	"parley/node/ops/probe"
)

// benchCmd is `parley bench`.
type benchCmd struct {
	Init   benchInitCmd   `cmd:"" help:"Print a scenario for a load test."`
	Play   benchRunCmd    `cmd:"" name:"run" help:"Run a load test against your cluster or a temporary one. The exit code is 3 if it fails, and 5 if a part is undecided."`
	Report benchReportCmd `cmd:"" help:"Merge the results of a load test's generators, or compare them with an earlier run."`
	Clean  benchCleanCmd  `cmd:"" help:"Remove what load tests have left in a centre after a crash. A test that is running loses its agents, and fails."`

	Chats    benchChatsCmd    `cmd:"" help:"Measure conversations without pauses, or at a fixed rate."`
	Routing  benchRoutingCmd  `cmd:"" help:"Measure conversations with one message each: how many are routed, and how soon."`
	Fanout   benchFanoutCmd   `cmd:"" help:"Measure conversations that supervisors and invited agents follow."`
	Failover benchFailoverCmd `cmd:"" help:"Measure conversations on three nodes, one of which is killed."`
	Mixed    benchMixedCmd    `cmd:"" set:"duration=3m" help:"Measure an hour of a contact centre in minutes."`
	Capacity benchCapacityCmd `cmd:"" help:"Find how many simultaneous conversations at a real pace a cluster carries."`
	Scale    benchScaleCmd    `cmd:"" help:"Find how the capacity grows from 1 to 3 and 6 nodes on this machine, in about eight minutes."`
	Centre   benchCentreCmd   `cmd:"" help:"Compare CPU time and bytes for each agent in a large centre and in one of a tenth of its size."`
	Idle     benchIdleCmd     `cmd:"" help:"Measure memory and CPU time for customers who are connected and write nothing."`
	Storm    benchStormCmd    `cmd:"" help:"Measure customers who all reconnect and resume at once."`
	Surge    benchSurgeCmd    `cmd:"" help:"Measure running conversations while more new customers arrive than the server can take."`
	History  benchHistoryCmd  `cmd:"" help:"Measure lists, searches and reports after many conversations of a large centre."`
	Restore  benchRestoreCmd  `cmd:"" help:"Measure how soon many conversations are served again from a continuous backup."`
	Articles benchArticlesCmd `cmd:"" help:"Measure how often questions find their article: in the widget, for the assistant, and on the article page."`

	Assistant benchAssistantCmd `cmd:"" help:"Measure a centre's assistant with its model: answers, handovers, calls of tools, time and tokens."`

	Floor benchFloorCmd `cmd:"" hidden:"" help:"Run the reference relay."`
	Hold  benchHoldCmd  `cmd:"" hidden:"" help:"Keep customers connected, for the scenario idle."`

	ended <-chan struct{} // closed by a signal; nil for other commands
}

// AfterApply has all scenarios end in order when their terminal is closed, and keeps their HTTP connections open.
func (c *benchCmd) AfterApply(ctx context.Context, parsed *kong.Context) error {
	http.DefaultTransport.(*http.Transport).MaxIdleConnsPerHost = measure.AtOnce
	ctx = measure.UntilHangUp(ctx)
	c.ended = ctx.Done()
	parsed.BindTo(ctx, (*context.Context)(nil))
	return nil
}

// explain replaces the error of a scenario that a signal has ended, because it names only the step that was under way.
func (c *benchCmd) explain(err error) error {
	select {
	case <-c.ended:
		if err != nil && !errors.Is(err, fixture.ErrNotRemoved) && !errors.Is(err, errPartialReport) && !errors.Is(err, errDiffers) {
			return errors.New("bench: interrupted, so there are no figures")
		}
	default:
	}
	return err
}

// benchCommit returns the commit of a report.
func benchCommit() string {
	b := thisBuild()
	return reporting.Commit(b.Commit, b.Modified)
}

// fileFlags are the flags of all scenarios.
type fileFlags struct {
	JSON string `name:"json" help:"Write the report as JSON to this file; - for standard output." placeholder:"FILE"`
	HTML string `name:"html" help:"Write the report as a page with charts to this file." placeholder:"FILE"`
}

func (c *fileFlags) files() reporting.Files { return reporting.Files{JSON: c.JSON, HTML: c.HTML} }

// reportFlags are the flags of the scenarios that measure a server.
type reportFlags struct {
	fileFlags
	Profile string `help:"Save profiles of the server's CPU, memory, locks and waiting in this folder, and show what used the CPU." placeholder:"DIR"`
	Quick   bool   `help:"Measure less, in under a minute."`
}

// prepare finds what would waste a run: files that cannot be written, and a disk without room for a temporary server.
func (c *reportFlags) prepare(temporary bool) error {
	if err := c.files().Check(); err != nil {
		return fmt.Errorf("bench: %w", err)
	}
	if c.Profile != "" {
		if err := os.MkdirAll(c.Profile, 0o755); err != nil {
			return fmt.Errorf("bench: folder of the profiles: %w", err)
		}
	}
	if !temporary {
		return nil
	}
	return enoughSpace(probe.FreeBytes, os.TempDir(), 0)
}

// preset returns what all benchmarks have. settings has the flags of the benchmark itself.
func (c *reportFlags) preset(s streams, settings reporting.Settings) scenario.Preset {
	settings.Profile = c.Profile
	return scenario.Preset{Commit: benchCommit(), Settings: settings, Progress: measure.ProgressOn(s.Err)}
}

// ready checks that this machine can hold the connections, the reports and a temporary server.
func (c *reportFlags) ready(connections int, temporary bool) error {
	if err := measure.EnoughHandles(connections); err != nil {
		return err
	}
	return c.prepare(temporary)
}

// roundFlags are the flags of the scenarios that can be repeated.
type roundFlags struct {
	Rounds int    `default:"1" help:"Measure so many times, each with a new server, and report the medians."`
	Server string `hidden:"" help:"Measure the server of another build, for bench/compare."`
	Turns  bool   `hidden:"" help:"Before and after the measurement, print an empty line and wait for one, for bench/compare."`
	reportFlags
}

func (c *roundFlags) runner(s streams) runner.Runner {
	r := runner.Runner{Rounds: c.Rounds, Server: c.Server, Profile: c.Profile, Stderr: s.Err}
	if c.Turns {
		r.Wait = func() {
			fmt.Fprintln(s.Out)
			_, _ = os.Stdin.Read(make([]byte, 1)) // the end of the input ends the wait too
		}
	}
	return r
}

func (c *roundFlags) Validate() error {
	if c.Rounds < 1 {
		return errors.New("--rounds must be greater than 0")
	}
	if c.Turns && c.Rounds > 1 { // bench/compare lets one measurement proceed, and the next would wait for ever
		return errors.New("--rounds cannot be compared; use --pairs before the names of the programs")
	}
	if c.Quick {
		c.Rounds = 1
	}
	return nil
}

// tell writes a report, and fails if messages did not arrive as they should.
func (c *reportFlags) tell(s streams, report runner.Report) error {
	if err := c.write(s, report); err != nil {
		return err
	}
	if err := report.Err(); err != nil {
		return fmt.Errorf("bench: %w", err)
	}
	return nil
}

// write prints a report for people, and writes the files that are named.
func (c *reportFlags) write(s streams, report interface{ Write(io.Writer) }) error {
	if err := c.files().Write(s.Out, s.Err, report); err != nil {
		return fmt.Errorf("bench: %w", err)
	}
	return nil
}

// spareSpace is what a short run writes at most.
const spareSpace = 256 * config.MiB

// enoughSpace returns an error if a server in dir would refuse commands soon after it has written so many bytes, because its disk is full.
func enoughSpace(freeBytes func(dir string) (uint64, error), dir string, written uint64) error {
	loaded, err := loadConfig("", config.Flags{})
	if err != nil {
		return err
	}
	free, err := freeBytes(dir)
	if need := uint64(loaded.Config.Limits.DiskReserve+spareSpace) + written; err == nil && free < need {
		return fmt.Errorf("bench: the disk of %s is full: %d MiB are free, and the server needs %d MiB. Free some space, or name a folder on another disk (TMPDIR, if it is temporary)",
			dir, free>>20, need>>20)
	}
	return nil
}

// benchFloorCmd runs the reference relay in its own process, so that its CPU time can be measured.
type benchFloorCmd struct {
	Data string `help:"Folder of the messages. Default: they are not stored."`
}

func (c *benchFloorCmd) Run(ctx context.Context, s streams) error {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	if err := json.NewEncoder(s.Out).Encode(node.Addresses{URL: "http://" + l.Addr().String(), Data: c.Data}); err != nil {
		return err
	}
	return floor.Serve(ctx, c.Data, l)
}
