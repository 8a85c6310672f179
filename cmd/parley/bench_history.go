package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/cockroachdb/pebble/v2/vfs"
	"golang.org/x/sync/errgroup"

	"parley/actors/entityactor"
	"parley/bench/history"
	"parley/bench/measure"
	"parley/bench/people"
	"parley/bench/reporting"
	"parley/bench/runner"
	"parley/cluster/journal"
	"parley/demo"
	"parley/node"
	"parley/node/config"
	"parley/node/datadir"
	"parley/node/ops/probe"
)

type benchHistoryCmd struct {
	Conversations int    `default:"100000" help:"Number of conversations to write."`
	Queries       int    `default:"500" help:"Queries of each kind."`
	Data          string `help:"New data folder for the conversations, which is kept and can be served. Default: a temporary one." placeholder:"DIR"`
	Again         bool   `help:"Measure the folder of an earlier run, given with --data and the same --conversations, and write no conversations."`
	WriteOnly     bool   `help:"Write the conversations to --data, and measure nothing."`
	Corpus        string `help:"Dialogues that contain the messages, as NDJSON, optionally gzipped. Default: twelve built-in ones." placeholder:"FILE"`
	DuckDB        string `name:"duckdb" help:"The program DuckDB, which is measured on the tables of the same conversations, or none. Default: duckdb, if it is on the PATH." placeholder:"PROGRAM"`
	reportFlags
}

func (c *benchHistoryCmd) Run(ctx context.Context, s streams) (err error) {
	if c.Conversations < 1 || c.Queries < 1 {
		return usageError{errors.New("bench history: --conversations and --queries must be greater than 0")}
	}
	if c.WriteOnly && (c.Data == "" || c.Again) {
		return usageError{errors.New("bench history: --write-only needs --data with a new folder, and excludes --again")}
	}
	if c.Quick {
		c.Conversations, c.Queries = min(c.Conversations, 2000), min(c.Queries, 20)
	}
	if err := c.prepare(false); err != nil {
		return err
	}
	corpus, err := people.Corpus(c.Corpus)
	if err != nil {
		return err
	}
	duckDB, err := c.findDuckDB()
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
	large := history.LargeCentreFor(c.Conversations)
	run := history.Scenario{
		Conversations: c.Conversations, Corpus: corpus, Queries: c.Queries, Commit: benchCommit(),
		Until: wallClock().Add(-history.PastMargin), Span: large.Span(c.Conversations),
		Settings: reporting.Settings{Corpus: c.Corpus, Profile: c.Profile}, Progress: measure.ProgressOn(s.Err),
	}
	options := runner.HistoryOptions{
		Dir: dir, Again: c.Again, Supervisor: demo.People[2].ID, DuckDB: duckDB, Batches: entityactor.Batches,
		Seed: func(ctx context.Context, n *node.Node) error {
			run.Progress("creating the centre", 0, 0)
			return seedLarge(ctx, n.Core().Actors, large)
		},
		NodeOptions: func(conf config.Config) (node.Options, error) { return nodeOptions(conf, s.Err) },
	}
	if c.WriteOnly {
		_, err := options.Fill(ctx, dir, run)
		return err
	}
	report, err := runner.Runner{Profile: c.Profile, Stderr: s.Err}.History(ctx, run, options)
	if err != nil {
		return err
	}
	if err := c.write(s, report); err != nil {
		return err
	}
	if !report.OK() {
		return fmt.Errorf("bench history: a target was missed. That of a page is %.0f ms at the 99th percentile, and that of a report %.0f ms; the others stand beside their figures", history.Target, history.ReportTarget)
	}
	return nil
}

// seedLarge creates the demo's centre, so that parley demo can open the folder, and adds the large one to it.
func seedLarge(ctx context.Context, to demo.Asker, large history.LargeCentre) error {
	if err := demo.Seed(ctx, to); err != nil {
		return err
	}
	for _, stage := range large.Commands() {
		group, ctx := errgroup.WithContext(ctx)
		group.SetLimit(measure.AtOnce)
		for _, command := range stage {
			group.Go(func() error { return demo.Configure(ctx, to, command) })
		}
		if err := group.Wait(); err != nil {
			return fmt.Errorf("create the large centre: %w", err)
		}
	}
	return nil
}

// findDuckDB returns the absolute path of the program, or an empty text if it is not to be measured.
func (c *benchHistoryCmd) findDuckDB() (string, error) {
	path, err := exec.LookPath(cmp.Or(c.DuckDB, "duckdb"))
	switch {
	case c.DuckDB == "none", c.DuckDB == "" && err != nil:
		return "", nil
	case err != nil:
		return "", usageError{fmt.Errorf("bench history: --duckdb: %w", err)}
	}
	return filepath.Abs(path)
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

// The room that a recorded conversation takes on the disk with its indexes, in the demo's centre and in the large one.
const (
	pastBytes      = 3500
	largePastBytes = 6000
)

// checkSpace returns an error if the conversations do not fit on the disk of dir.
func (c *benchHistoryCmd) checkSpace(dir string) error {
	if c.Again {
		return enoughSpace(probe.FreeBytes, dir, 0)
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("bench history: %w", err)
	}
	return enoughSpace(probe.FreeBytes, dir, uint64(c.Conversations)*largePastBytes)
}
