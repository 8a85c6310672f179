package main

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/bench"
	"parley/cluster/journal"
	"parley/config"
	"parley/demo"
	"parley/engine/event"
	"parley/engine/id"
	"parley/node"
	"parley/node/datadir"
	"parley/node/listen"
	"parley/ops/probe"
)

type benchHistoryCmd struct {
	Conversations int    `default:"100000" help:"Number of conversations to write."`
	Queries       int    `default:"500" help:"Queries of each kind."`
	Data          string `help:"New data folder for the conversations, which is kept and can be served. Default: a temporary one." placeholder:"DIR"`
	Again         bool   `help:"Measure the folder of an earlier run, given with --data and the same --conversations, and write no conversations."`
	Corpus        string `help:"Dialogues that contain the messages, as NDJSON, optionally gzipped. Default: twelve built-in ones." placeholder:"FILE"`
	reportFlags
}

// pastSpan is the age of the simulated centre.
const pastSpan = 365 * 24 * time.Hour

func (c *benchHistoryCmd) Run(ctx context.Context, s streams) (err error) {
	if c.Conversations < 1 || c.Queries < 1 {
		return usageError{errors.New("bench history: --conversations and --queries must be greater than 0")}
	}
	if c.Quick {
		c.Conversations, c.Queries = min(c.Conversations, 2000), min(c.Queries, 20)
	}
	if err := c.prepare(false); err != nil {
		return err
	}
	corpus, err := bench.Corpus(c.Corpus)
	if err != nil {
		return err
	}
	dir, remove, err := c.folder()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, remove()) }()
	if err := c.checkSpace(dir); err != nil {
		return err
	}
	run := bench.History{Conversations: c.Conversations, Corpus: corpus, Until: wallClock(), Span: pastSpan, Queries: c.Queries, Commit: benchCommit(),
		Settings: bench.Settings{Corpus: c.Corpus, Profile: c.Profile}, Progress: bench.ProgressOn(s.Err)}
	var report historyReport
	if _, err := serveHistory(ctx, s, dir, !c.Again, run, func(n *node.Node, run bench.History) (err error) {
		report, err = c.measure(ctx, n, run)
		return err
	}); err != nil {
		return err
	}
	if report.StartFilled, err = serveHistory(ctx, s, dir, false, run, func(_ *node.Node, served bench.History) error {
		run.Token = served.Token
		return served.AwaitList(ctx)
	}); err != nil {
		return err
	}
	if report.StartKilled, err = killedStart(ctx, s, dir, run); err != nil {
		return err
	}
	if report.StartEmpty, err = emptyStart(ctx, s); err != nil {
		return err
	}
	if err := c.write(s, report); err != nil {
		return err
	}
	if !report.OK() {
		return fmt.Errorf("bench history: the 99th percentile of a page is %.0f ms or more, or that of a report %.0f ms", bench.HistoryTarget, bench.ReportTarget)
	}
	return nil
}

// historyReport adds the profile to the report.
type historyReport struct {
	*bench.HistoryReport
	bench.Profile
}

func (r historyReport) Write(w io.Writer) {
	r.HistoryReport.Write(w)
	r.Profile.Write(w)
}

// measure writes the conversations and asks for them.
func (c *benchHistoryCmd) measure(ctx context.Context, n *node.Node, run bench.History) (report historyReport, err error) {
	past := &bench.Past{Config: n.Core().Actors.Config(), Corpus: run.Corpus, Until: run.Until, Span: run.Span, Count: c.Conversations}
	began := time.Now()
	if !c.Again {
		if err := remember(ctx, n, past, run.Progress); err != nil {
			return report, err
		}
	}
	filled := time.Since(began)
	ask := func() (err error) {
		report.HistoryReport, err = run.Run(ctx)
		return err
	}
	if c.Profile == "" {
		err = ask()
	} else {
		report.Profile, err = bench.ProfileSelf(c.Profile, ask)
	}
	if err != nil {
		return report, err
	}
	report.FillSeconds, report.TextBytes, report.SearchBytes = filled.Seconds(), past.Text, int64(n.Core().Search.Status().Bytes)
	return report, nil
}

// folder returns the data folder, and what removes it if it is a temporary one.
func (c *benchHistoryCmd) folder() (dir string, remove func() error, err error) {
	if c.Data == "" && !c.Again {
		return datadir.Temporary()
	}
	if dir, err = filepath.Abs(c.Data); err != nil {
		return "", nil, err
	}
	var fits bool
	if c.Again {
		if fits, err = journal.Exists(vfs.Default, dir); err == nil && (!fits || c.Data == "") {
			err = usageError{errors.New("bench history: --again needs --data with the folder of an earlier run")}
		}
	} else if fits, err = datadir.Empty(dir); err == nil && !fits {
		err = usageError{fmt.Errorf("bench history: %s is not empty. Give a new folder, or --again", dir)}
	}
	return dir, func() error { return nil }, err
}

// killedStart serves a folder in another process, kills that after a note for every tenth conversation and at most 10,000, and measures the next
// start. run has a token.
func killedStart(ctx context.Context, s streams, dir string, run bench.History) (start bench.HistoryStart, err error) {
	args, env := bench.ServeCommand(1)
	serve := func(use func(context.Context, *child) error) error {
		began := time.Now()
		server, err := startSelf(s, "the server", env, append(args, "--data", dir))
		if err != nil {
			return err
		}
		defer server.stop()
		run.URL, start.Ready, start.CPU = server.URL, time.Since(began).Seconds(), server.CPU().Seconds()
		err = server.During(ctx, func(ctx context.Context) error { return use(ctx, server) })
		start.List = time.Since(began).Seconds()
		return err
	}
	if err := serve(func(ctx context.Context, server *child) error {
		defer server.Kill()
		return run.Annotate(ctx, min(run.Conversations/10, 10_000))
	}); err != nil {
		return start, err
	}
	err = serve(func(ctx context.Context, _ *child) error { return run.AwaitList(ctx) })
	return start, err
}

// emptyStart measures the second start of a node without conversations. The first one creates the shards.
func emptyStart(ctx context.Context, s streams) (start bench.HistoryStart, err error) {
	dir, remove, err := datadir.Temporary()
	if err != nil {
		return start, err
	}
	run := bench.History{Progress: func(string, int, int) {}}
	for _, seed := range []bool{true, false} {
		if err == nil {
			start, err = serveHistory(ctx, s, dir, seed, run, func(_ *node.Node, run bench.History) error { return run.AwaitList(ctx) })
		}
	}
	return start, errors.Join(err, remove())
}

// serveHistory serves a folder, with seed an empty one with the demo's centre, until use returns. use gets run with the node's address and a token.
func serveHistory(ctx context.Context, s streams, dir string, seed bool, run bench.History, use func(*node.Node, bench.History) error) (start bench.HistoryStart, err error) {
	conf := config.Default()
	conf.Log.Level, conf.Data = "error", dir
	o, err := nodeOptions(conf, s.Err)
	if err != nil {
		return start, err
	}
	if o.Clients, o.Ops, err = listen.Both(conf.Bind, 0, conf.OpsBind, 0, false, false); err != nil {
		return start, err
	}
	began, cpu := time.Now(), bench.OwnCPU()
	n, err := node.Start(ctx, o)
	if err != nil {
		return start, err
	}
	defer func() { err = errors.Join(err, n.Stop()) }()
	start.Ready, start.CPU = time.Since(began).Seconds(), (bench.OwnCPU() - cpu).Seconds()
	if seed {
		if err := demo.Seed(ctx, n.Core().Actors); err != nil {
			return start, err
		}
	}
	link, err := n.SignInLink(ctx, demo.People[2].ID) // a supervisor
	if err != nil {
		return start, err
	}
	run.URL = n.Addresses().URL
	if run.Token, err = bench.Administrator(ctx, run.URL, link); err != nil {
		return start, err
	}
	err = use(n, run)
	start.List = time.Since(began).Seconds()
	return start, err
}

// pastBytes is the room that a recorded conversation takes on the disk, with its indexes.
const pastBytes = 3500

// checkSpace returns an error if the conversations do not fit on the disk of dir.
func (c *benchHistoryCmd) checkSpace(dir string) error {
	if c.Again {
		return enoughSpace(probe.FreeBytes, dir, 0)
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("bench history: %w", err)
	}
	return enoughSpace(probe.FreeBytes, dir, uint64(c.Conversations)*pastBytes)
}

// pastInFlight bounds the conversations that are being written.
const pastInFlight = 1024

// remember writes past conversations to the log, one entry each. Actors load them only on request, so those that wait are
// not offered to agents.
func remember(ctx context.Context, n *node.Node, past *bench.Past, progress func(stage string, done, of int)) error {
	results := make(chan journal.Result, pastInFlight)
	wait := func() error {
		select {
		case r := <-results:
			if r.Outcome != journal.Applied {
				return fmt.Errorf("a conversation was not written: outcome %d", r.Outcome)
			}
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	flying := 0
	for done := range past.Count {
		c, err := past.Next()
		if err != nil {
			return err
		}
		b, err := entry(n, c)
		if err != nil {
			return err
		}
		for {
			if flying == pastInFlight {
				if err := wait(); err != nil {
					return err
				}
				flying--
			}
			err = n.Replicas().Propose(journal.Proposal{Batch: b, Done: func(r journal.Result) { results <- r }})
			if !errors.Is(err, journal.ErrBusy) || flying == 0 {
				break
			}
			if err := wait(); err != nil {
				return err
			}
			flying--
		}
		if err != nil {
			return err
		}
		flying++
		if done%1000 == 999 || done == past.Count-1 {
			progress("writing conversations", done+1, past.Count)
		}
	}
	for ; flying > 0; flying-- {
		if err := wait(); err != nil {
			return err
		}
	}
	return nil
}

// entry encodes a conversation as one entry of its shard's log.
func entry(n *node.Node, c bench.Conversation) (*journal.Batch, error) {
	shard := id.ShardOf(id.Conversation, c.ID)
	b := &journal.Batch{Shard: shard, Entity: id.Ref{Kind: id.Conversation, ID: c.ID}, Epoch: n.Replicas().Term(shard),
		Rows: []journal.Row{{Sub: journal.SubNumbers, Rest: binary.BigEndian.AppendUint64(nil, c.Number)}}}
	for i := range c.Events {
		e := &c.Events[i]
		data, err := event.Encode(e)
		if err != nil {
			return nil, err
		}
		b.Events = append(b.Events, journal.Event{Seq: e.Seq, Pub: e.Pub, Data: data})
	}
	return b, nil
}
