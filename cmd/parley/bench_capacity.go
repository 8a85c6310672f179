package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"parley/bench/people"
	"parley/bench/reporting"
	"parley/bench/runner"
	"parley/bench/scenario"
)

type benchCapacityCmd struct {
	Conversations int           `default:"2000" help:"Simultaneous conversations at a real pace in the first step."`
	Duration      time.Duration `default:"20s" help:"How long each step is measured, after its warm-up."`
	Steps         int           `default:"10" help:"The most steps. The search ends earlier when it knows the limit within a tenth."`
	Speed         float64       `default:"20" help:"How many times faster than real people everybody acts. Each connection then stands for so many."`
	Corpus        string        `help:"Dialogues to replay, as NDJSON, optionally gzipped. Default: twelve built-in ones." placeholder:"FILE"`
	clusterFlags
	reportFlags
}

// The most that --quick measures.
const (
	quickSteps = 4
	quickStep  = 4 * time.Second
)

func (c *benchCapacityCmd) check() error {
	switch {
	case c.Conversations < 1 || c.Conversations > 100_000_000:
		return errors.New("--conversations must be from 1 to 100000000")
	case c.Duration <= 0 || c.Steps < 1:
		return errors.New("--duration and --steps must be greater than 0")
	case !(c.Speed >= 1 && c.Speed <= 1000):
		return errors.New("--speed must be from 1 to 1000")
	}
	return nil
}

func (c *benchCapacityCmd) Run(ctx context.Context, s streams) error {
	if err := c.check(); err != nil {
		return usageError{fmt.Errorf("bench capacity: %w", err)}
	}
	if c.Quick {
		c.Steps, c.Duration = min(c.Steps, quickSteps), min(c.Duration, quickStep)
	}
	corpus, err := people.Corpus(c.Corpus)
	if err != nil {
		return err
	}
	search := scenario.Capacity{Speed: c.Speed, Steps: c.Steps,
		Preset:        c.preset(s, reporting.Settings{Speed: c.Speed, Corpus: c.Corpus}),
		Conversations: c.Conversations, Duration: c.Duration, Corpus: corpus}
	r := runner.Runner{Profile: c.Profile, Stderr: s.Err}
	if err := c.choose(ctx, "capacity", &r, &search.Preset); err != nil {
		return err
	}
	if err := c.ready(search.FirstConnections(), !search.Borrowed); err != nil {
		return err
	}
	tuneHeap()
	report, err := r.Capacity(ctx, search)
	if err != nil {
		return err
	}
	if err := c.tell(s, report); err != nil || report.Conversations > 0 {
		return err
	}
	return errors.New("bench capacity: no step has passed; the report says what has limited them")
}
