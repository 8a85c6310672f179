package main

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"parley/bench"
	"parley/cluster/journal"
	"parley/config"
	"parley/demo"
	"parley/engine/event"
	"parley/engine/id"
)

type benchHistoryCmd struct {
	Conversations int    `default:"100000" help:"Number of conversations to write."`
	Queries       int    `default:"500" help:"Queries of each kind."`
	Data          string `help:"New data folder for the conversations, which is kept and can be served. Default: a temporary one." placeholder:"DIR"`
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
	corpus, err := bench.Corpus(c.Corpus)
	if err != nil {
		return err
	}
	n, remove, err := c.start(ctx, s)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, n.stop(), remove()) }()
	progress := progressOn(s.Err)
	if progress == nil {
		progress = func(string, int, int) {}
	}
	past := &bench.Past{Config: n.actors.Config(), Corpus: corpus, Until: wallClock(), Span: pastSpan, Count: c.Conversations}
	began := time.Now()
	if err := n.remember(ctx, past, progress); err != nil {
		return err
	}
	filled := time.Since(began)
	run := bench.History{URL: n.url(), Conversations: c.Conversations, Corpus: corpus, Queries: c.Queries, Commit: thisBuild().Commit, Progress: progress}
	secret, err := n.gateway.IssueLink(ctx, demo.People[0].ID, linkLife)
	if err != nil {
		return err
	}
	if run.Token, err = bench.Redeem(ctx, run.URL, secret); err != nil {
		return fmt.Errorf("sign in to the server: %w", err)
	}
	report, err := run.Run(ctx)
	if err != nil {
		return err
	}
	report.FillSeconds, report.TextBytes, report.SearchBytes = filled.Seconds(), past.Text, int64(n.texts.Status().Bytes)
	if err := c.write(s, report); err != nil {
		return err
	}
	if !report.OK() {
		return fmt.Errorf("bench history: the 99th percentile of a query is %.0f ms or more", bench.HistoryTarget)
	}
	return nil
}

// start serves an empty folder with the demo's centre.
func (c *benchHistoryCmd) start(ctx context.Context, s streams) (*node, func() error, error) {
	conf, remove := config.Default(), func() error { return nil }
	conf.Log.Level = "error"
	var err error
	if c.Data == "" {
		conf.Data, remove, err = temporaryFolder()
	} else if conf.Data, err = filepath.Abs(c.Data); err == nil {
		var empty bool
		if empty, err = emptyFolder(conf.Data); err == nil && !empty {
			err = usageError{fmt.Errorf("bench history: %s is not empty. Give a new folder", conf.Data)}
		}
	}
	if err != nil {
		return nil, nil, err
	}
	clients, opsListener, err := listenBoth(conf.Bind, 0, conf.OpsBind, 0, false, false)
	if err != nil {
		return nil, nil, errors.Join(err, remove())
	}
	n, err := startNode(ctx, conf, clients, opsListener, nil, s.Err)
	if err != nil {
		return nil, nil, errors.Join(err, clients.Close(), opsListener.Close(), remove())
	}
	if err := demo.Seed(ctx, n.actors); err != nil {
		return nil, nil, errors.Join(err, n.stop(), remove())
	}
	return n, remove, nil
}

// pastInFlight bounds the conversations that are being written.
const pastInFlight = 1024

// remember writes past conversations to the log, one entry each. Actors load them only on request, so those that wait are
// not offered to agents.
func (n *node) remember(ctx context.Context, past *bench.Past, progress func(stage string, done, of int)) error {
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
		b, err := n.entry(c)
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
			err = n.replicas.Propose(journal.Proposal{Batch: b, Done: func(r journal.Result) { results <- r }})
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
func (n *node) entry(c bench.Conversation) (*journal.Batch, error) {
	shard := id.ShardOf(id.Conversation, c.ID)
	b := &journal.Batch{Shard: shard, Entity: id.Ref{Kind: id.Conversation, ID: c.ID}, Epoch: n.replicas.Term(shard),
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
