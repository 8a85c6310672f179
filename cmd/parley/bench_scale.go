package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"time"

	"parley/bench/people"
	"parley/bench/reporting"
	"parley/bench/runner"
	"parley/bench/scenario"
)

type benchScaleCmd struct {
	Nodes         []int         `default:"1,3,6" help:"Sizes of the clusters, each from 1 to 20. Default: 1,3,6." placeholder:"N"`
	Conversations int           `help:"Conversations at the same time, for each node. Default: 50 for each of its cores." placeholder:"N"`
	Lines         int           `default:"18" help:"Messages of each conversation."`
	Duration      time.Duration `default:"20s" help:"How long each cluster is measured, after a warm-up of half as long."`
	Rounds        int           `default:"3" help:"Measure each size so many times, and report the medians."`
	Corpus        string        `help:"Dialogues to replay, as NDJSON, optionally gzipped. Default: twelve built-in ones." placeholder:"FILE"`
	Quick         bool          `help:"Measure less and only once, in one or two minutes."`
	fileFlags
}

// conversationsOfCore keep a core busy. Four times as many overload a cluster, which then refuses new ones.
const conversationsOfCore = 50

// Limits of the flags.
const (
	maxScaleConversations = 100_000
	maxScaleLines         = 10_000
)

func (c *benchScaleCmd) check() error {
	switch {
	case len(c.Nodes) == 0 || slices.Min(c.Nodes) < 1 || slices.Max(c.Nodes) > maxNodes:
		return fmt.Errorf("--nodes must be numbers from 1 to %d, such as 1,3,6", maxNodes)
	case c.Conversations < 0 || c.Conversations > maxScaleConversations:
		return fmt.Errorf("--conversations must be from 1 to %d", maxScaleConversations)
	case c.Lines < 2 || c.Lines > maxScaleLines:
		return fmt.Errorf("--lines must be from 2 to %d", maxScaleLines)
	case c.Duration < time.Second:
		return errors.New("--duration must be 1s or more")
	case c.Rounds < 1:
		return errors.New("--rounds must be greater than 0")
	case runtime.GOOS != "linux":
		return errors.New("the CPU time of the nodes is measured only on Linux")
	}
	return nil
}

func (c *benchScaleCmd) Run(ctx context.Context, s streams) error {
	if err := c.check(); err != nil {
		return usageError{fmt.Errorf("bench scale: %w", err)}
	}
	if c.Quick {
		c.Rounds, c.Duration = 1, min(c.Duration, quickStep)
	}
	corpus, err := people.Corpus(c.Corpus)
	if err != nil {
		return err
	}
	out := reportFlags{fileFlags: c.fileFlags}
	scale := scenario.Scale{Sizes: slices.Compact(slices.Sorted(slices.Values(c.Nodes))),
		Preset:   out.preset(s, reporting.Settings{Lines: c.Lines, Corpus: c.Corpus}),
		Duration: c.Duration, Corpus: people.Lengthen(corpus, c.Lines)}
	scale.Conversations = cmp.Or(c.Conversations, conversationsOfCore*max(1, runner.CoresOfNode(scale)))
	if err := out.ready(scale.Of(slices.Max(c.Nodes)).Connections(), true); err != nil {
		return err
	}
	tuneHeap()
	report, err := runner.Runner{Rounds: c.Rounds, Stderr: s.Err}.Scale(ctx, scale)
	if report == nil {
		return err
	}
	if ctx.Err() != nil {
		err = errPartialReport
	}
	return errors.Join(out.tell(s, report), err)
}
