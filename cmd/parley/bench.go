package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/cheggaaa/pb/v3"

	"parley/bench"
	"parley/ops"
)

// benchCmd is `parley bench`.
type benchCmd struct {
	Chats    benchChatsCmd    `cmd:"" help:"Measure conversations without pauses, or at a fixed rate."`
	Routing  benchRoutingCmd  `cmd:"" help:"Measure conversations with one message each: how many are routed, and how soon."`
	Fanout   benchFanoutCmd   `cmd:"" help:"Measure conversations that several other agents watch."`
	Failover benchFailoverCmd `cmd:"" help:"Measure conversations on three nodes, one of which is killed."`
	Idle     benchIdleCmd     `cmd:"" help:"Measure memory and CPU time for customers who are connected and write nothing."`
	Storm    benchStormCmd    `cmd:"" help:"Measure customers who all reconnect and resume at once."`
	History  benchHistoryCmd  `cmd:"" help:"Measure queries of the list of all conversations after many conversations."`

	Floor benchFloorCmd `cmd:"" hidden:"" help:"Run the reference relay of bench chats --floor."`
}

// reportFlags are the flags of all scenarios.
type reportFlags struct {
	JSON  string `name:"json" help:"Write the report as JSON to this file; - for standard output." placeholder:"FILE"`
	HTML  string `name:"html" help:"Write the report as a page with charts to this file." placeholder:"FILE"`
	Quick bool   `help:"Measure less, in under a minute."`
}

// benchReport is the result of a scenario.
type benchReport interface {
	Write(io.Writer)
	OK() bool
}

// tell writes a report, and fails if messages did not arrive as they should.
func (c *reportFlags) tell(s streams, report benchReport) error {
	if err := c.write(s, report); err != nil {
		return err
	}
	if !report.OK() {
		return errors.New("bench: messages were lost, duplicated or out of order")
	}
	if r, talked := report.(*bench.Report); talked && r.Failed > 0 {
		return fmt.Errorf("bench: %d conversations or commands have failed, so the figures do not count: %s", r.Failed, r.FirstFault)
	}
	return nil
}

// write prints a report for people, and writes the files that are named.
func (c *reportFlags) write(s streams, report benchReport) error {
	out := s.Out
	if c.JSON == "-" {
		out = s.Err
	}
	report.Write(out)
	if c.HTML != "" {
		var page bytes.Buffer
		if err := bench.WriteHTML(&page, report); err != nil {
			return err
		}
		if err := os.WriteFile(c.HTML, page.Bytes(), 0o644); err != nil {
			return err
		}
	}
	if c.JSON == "" {
		return nil
	}
	data, err := json.MarshalIndent(report, "", "  ")
	if err != nil {
		return err
	}
	if c.JSON == "-" {
		_, err = fmt.Fprintf(s.Out, "%s\n", data)
		return err
	}
	return os.WriteFile(c.JSON, append(data, '\n'), 0o644)
}

// talkFlags are the flags of the scenarios in which customers and agents talk.
type talkFlags struct {
	Conversations int           `default:"100" help:"Conversations at the same time."`
	Duration      time.Duration `default:"20s" help:"How long to send messages."`
	Corpus        string        `help:"Dialogues to replay, as NDJSON, optionally gzipped. Default: twelve built-in ones." placeholder:"FILE"`
	reportFlags
}

// The most that --quick measures.
const (
	quickConversations = 100
	quickDuration      = 5 * time.Second
)

// scenario checks the flags and returns a scenario without its server. lines is the number of messages of each dialogue, 0 for its own.
func (c *talkFlags) scenario(name string, s streams, lines int) (run bench.Chats, err error) {
	if c.Conversations < 1 || c.Duration <= 0 {
		return run, usageError{fmt.Errorf("bench %s: --conversations and --duration must be greater than 0", name)}
	}
	run = bench.Chats{Scenario: name, Conversations: c.Conversations, Duration: c.Duration, Dir: os.TempDir(), Commit: thisBuild().Commit, Progress: progressOn(s.Err)}
	if c.Quick {
		run.Conversations, run.Duration = min(run.Conversations, quickConversations), min(run.Duration, quickDuration)
	}
	if run.Corpus, err = bench.Corpus(c.Corpus); err != nil {
		return run, err
	}
	if lines > 0 {
		run.Corpus = bench.Lengthen(run.Corpus, lines)
	}
	return run, enoughHandles(run.Conversations + run.Conversations/10)
}

// serveFor starts the server of a scenario.
func serveFor(ctx context.Context, s streams, run *bench.Chats) (*child, error) {
	server, err := startServer(ctx, s, nil, "--join", "")
	if err != nil {
		return nil, err
	}
	run.URL, run.PID = server.URL, server.pid()
	if run.Token, err = server.administrator(ctx); err != nil {
		server.stop()
		return nil, err
	}
	return server, nil
}

func (c *talkFlags) run(ctx context.Context, s streams, run bench.Chats) error {
	report, err := run.Run(ctx)
	if err != nil {
		return err
	}
	return c.tell(s, report)
}

type benchChatsCmd struct {
	talkFlags
	Lines   int     `help:"Messages of each dialogue. Default: as many as it has." placeholder:"N"`
	Rate    float64 `help:"Messages a second of all conversations together, by a schedule. Default: each is sent when the last one has arrived." placeholder:"N"`
	Floor   bool    `help:"Also measure a relay that only writes messages to the disk and passes them on, before and after the server, and compare."`
	Profile string  `help:"Save profiles of the server's CPU, memory, locks and waiting in this folder, and show what used the CPU." placeholder:"DIR"`
	URL     string  `help:"Server to measure. Default: start one with a temporary data folder." placeholder:"URL"`
	Token   string  `help:"Session token of an administrator of that server." env:"PARLEY_TOKEN"`
}

func (c *benchChatsCmd) check() error {
	switch {
	case c.URL != "" && c.Token == "":
		return errors.New("bench chats: --url also needs --token, the session token of an administrator of that server")
	case c.Lines < 0 || c.Lines == 1:
		return errors.New("bench chats: --lines must be 2 or more")
	case c.Rate < 0:
		return errors.New("bench chats: --rate must be greater than 0")
	case c.URL != "" && c.Profile != "":
		return errors.New("bench chats: --profile needs a server of its own, without --url")
	}
	return nil
}

func (c *benchChatsCmd) Run(ctx context.Context, s streams) error {
	if err := c.check(); err != nil {
		return usageError{err}
	}
	run, err := c.scenario("chats", s, c.Lines)
	if err != nil {
		return err
	}
	run.URL, run.Token, run.Rate = strings.TrimSuffix(c.URL, "/"), c.Token, c.Rate
	var before *bench.Report
	if c.Floor {
		if before, err = measureFloor(ctx, run, s); err != nil {
			return err
		}
	}
	report, err := c.measure(ctx, s, run)
	if err != nil {
		return err
	}
	if c.Floor {
		after, err := measureFloor(ctx, run, s)
		if err != nil {
			return err
		}
		report.Compare(before, after)
	}
	return c.tell(s, report)
}

func (c *benchChatsCmd) measure(ctx context.Context, s streams, run bench.Chats) (*bench.Report, error) {
	if c.URL != "" {
		return run.Run(ctx)
	}
	server, err := serveFor(ctx, s, &run)
	if err != nil {
		return nil, err
	}
	defer server.stop()
	if c.Profile == "" {
		return run.Run(ctx)
	}
	if err := os.MkdirAll(c.Profile, 0o755); err != nil {
		return nil, err
	}
	profiles := &bench.Profiles{Ops: server.OpsURL, Dir: c.Profile}
	run.Begun = func() { profiles.Start(ctx, run.Duration) }
	report, err := run.Run(ctx)
	if err == nil {
		report.Shares, err = profiles.Finish(ctx)
	}
	return report, err
}

type benchRoutingCmd struct {
	talkFlags
	Agents int `help:"Agents, each with room for one conversation. With fewer than conversations, customers wait. Default: one for each conversation." placeholder:"N"`
}

func (c *benchRoutingCmd) Run(ctx context.Context, s streams) error {
	if c.Agents < 0 {
		return usageError{errors.New("bench routing: --agents must be greater than 0")}
	}
	run, err := c.scenario("routing", s, 1)
	if err != nil {
		return err
	}
	if run.Agents = c.Agents; c.Agents == 0 {
		run.Agents = run.Conversations
	}
	return c.serveAndRun(ctx, s, run)
}

type benchFanoutCmd struct {
	talkFlags
	Watchers int `default:"5" help:"Other agents who watch each conversation."`
}

func (c *benchFanoutCmd) Run(ctx context.Context, s streams) error {
	if c.Watchers < 1 {
		return usageError{errors.New("bench fanout: --watchers must be greater than 0")}
	}
	run, err := c.scenario("fanout", s, 400)
	if err != nil {
		return err
	}
	run.Watchers = c.Watchers
	return c.serveAndRun(ctx, s, run)
}

func (c *talkFlags) serveAndRun(ctx context.Context, s streams, run bench.Chats) error {
	server, err := serveFor(ctx, s, &run)
	if err != nil {
		return err
	}
	defer server.stop()
	return c.run(ctx, s, run)
}

// progressOn returns a function that shows a progress bar for each stage on a terminal, and nothing elsewhere.
func progressOn(w io.Writer) func(stage string, done, of int) {
	if !ops.IsTerminal(w) {
		return nil
	}
	var bar *pb.ProgressBar
	current := ""
	return func(stage string, done, of int) {
		if stage != current {
			if bar != nil {
				bar.Finish()
			}
			current, bar = stage, pb.New(of).SetWriter(w).Set("prefix", stage+" ").Start()
		}
		bar.SetCurrent(int64(done))
		if done >= of {
			bar.Finish()
		}
	}
}
