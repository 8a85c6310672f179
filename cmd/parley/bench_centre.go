package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"parley/bench"
	"parley/bench/runner"
)

type benchCentreCmd struct {
	Agents   int           `default:"5000" help:"Agents of the large centre."`
	Queues   int           `default:"200" help:"Queues of the large centre, each with a supervisor."`
	Duration time.Duration `default:"40s" help:"How long each centre is measured, after its warm-up. A gateway is killed after half of it."`
	Speed    float64       `default:"1" help:"How many times faster than real people everybody acts."`
	nodesFlag
	reportFlags
}

// What --quick measures.
const (
	quickAgents = 500
	quickSpeed  = 4
)

func (c *benchCentreCmd) check() error {
	switch {
	case c.Agents < 10 || c.Agents > 100_000:
		return errors.New("--agents must be from 10 to 100000")
	case c.Queues < 1 || c.Queues > c.Agents:
		return fmt.Errorf("--queues must be from 1 to the number of agents, which is %d", c.Agents)
	case c.Duration <= 0:
		return errors.New("--duration must be greater than 0")
	case !(c.Speed >= 1 && c.Speed <= 100):
		return errors.New("--speed must be from 1 to 100")
	case c.Nodes == 2:
		return errors.New("--nodes must be 1, or 3 or more, because two nodes do not survive the loss of one")
	}
	return nil
}

func (c *benchCentreCmd) Run(ctx context.Context, s streams) error {
	if err := c.check(); err != nil {
		return usageError{fmt.Errorf("bench centre: %w", err)}
	}
	if c.Quick {
		agents := min(c.Agents, quickAgents)
		c.Agents, c.Queues, c.Duration, c.Speed = agents, max(1, c.Queues*agents/c.Agents), min(c.Duration, 2*quickDuration), max(c.Speed, quickSpeed)
	}
	corpus, err := bench.Corpus("")
	if err != nil {
		return err
	}
	run := bench.Centre{Speed: c.Speed, Chats: bench.Chats{
		Agents: c.Agents, Queues: c.Queues, Duration: c.Duration, Corpus: corpus, Commit: benchCommit(),
		Settings: bench.Settings{Speed: c.Speed, Profile: c.Profile}, Progress: bench.ProgressOn(s.Err),
	}}
	r, err := c.cluster(runner.Runner{Profile: c.Profile, Stderr: s.Err}, "centre", &run.Settings)
	if err != nil {
		return err
	}
	if err := bench.EnoughHandles(run.Connections()); err != nil {
		return err
	}
	if err := c.prepare(true); err != nil {
		return err
	}
	keepHeadroom()
	report, err := r.Centre(ctx, run)
	if err != nil {
		return err
	}
	if err := c.tell(s, report); err != nil {
		return err
	}
	if failed := report.Small.Failed + report.Large.Failed; failed > 0 {
		return fmt.Errorf("bench: %d conversations or commands have failed, so the figures do not count: %s", failed, cmp.Or(report.Small.FirstFault, report.Large.FirstFault))
	}
	return nil
}
