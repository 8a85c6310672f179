package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"parley/bench/history"
	"parley/bench/measure"
	"parley/bench/people"
	"parley/bench/runner"
	"parley/demo"
	"parley/node"
	"parley/node/config"
	"parley/node/datadir"
	"parley/node/ops/probe"
)

type benchRestoreCmd struct {
	Conversations int    `default:"100000" help:"Number of conversations to write."`
	Corpus        string `help:"Dialogues that contain the messages, as NDJSON, optionally gzipped. Default: twelve built-in ones." placeholder:"FILE"`
	reportFlags
}

// pastSpan is the age of the simulated centre.
const pastSpan = 365 * 24 * time.Hour

func (c *benchRestoreCmd) Run(ctx context.Context, s streams) (err error) {
	if c.Conversations < 1 {
		return usageError{errors.New("bench restore: --conversations must be greater than 0")}
	}
	if c.Quick {
		c.Conversations = min(c.Conversations, 2000)
	}
	if err := c.prepare(false); err != nil {
		return err
	}
	corpus, err := people.Corpus(c.Corpus)
	if err != nil {
		return err
	}
	dir, remove, err := datadir.Temporary()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, remove()) }()
	if err := enoughSpace(probe.FreeBytes, dir, 2*uint64(c.Conversations)*pastBytes); err != nil { // a data folder and the backup
		return err
	}
	run := history.Scenario{Conversations: c.Conversations, Corpus: corpus, Until: wallClock(), Span: pastSpan, Commit: benchCommit(), Progress: measure.ProgressOn(s.Err)}
	report, err := runner.Runner{Profile: c.Profile, Stderr: s.Err}.Restore(ctx, run, runner.HistoryOptions{
		Dir: dir, Supervisor: demo.People[2].ID,
		Seed:        func(ctx context.Context, n *node.Node) error { return demo.Seed(ctx, n.Core().Actors) },
		NodeOptions: func(conf config.Config) (node.Options, error) { return nodeOptions(conf, s.Err) },
	})
	if err == nil {
		err = c.write(s, report)
	}
	if err == nil && !report.OK() {
		err = fmt.Errorf("bench restore: the list had all conversations only after more than %.0f minutes", runner.RestoreTarget.Minutes())
	}
	return err
}
