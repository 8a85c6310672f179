package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"parley/bench/reporting"
	"parley/bench/runner"
	"parley/bench/scenario"
)

type benchSurgeCmd struct {
	Conversations int                   `default:"50" help:"Conversations that run before, during and after the rush."`
	Load          float64               `default:"3" help:"How many times more customers arrive than the server can take."`
	Capacity      float64               `help:"New customers a second that the server can take. Default: it is measured first, without --url on another server." placeholder:"N"`
	Duration      time.Duration         `default:"20s" help:"How long the rush lasts."`
	Customers     scenario.CustomerKind `default:"announced" enum:"announced,unannounced,signed-in,former" help:"Who arrives: ${enum}."`
	Server        string                `hidden:"" help:"Measure the server of another build."`
	clusterFlags
	reportFlags
}

func (c *benchSurgeCmd) check() error {
	switch {
	case c.Conversations < 1 || c.Conversations > 1000:
		return errors.New("--conversations must be from 1 to 1000")
	case !(c.Load >= 0.1 && c.Load <= 100):
		return errors.New("--load must be from 0.1 to 100")
	case c.Capacity != 0 && !(c.Capacity >= 1 && c.Capacity <= 100_000):
		return errors.New("--capacity must be from 1 to 100000")
	case c.Duration < time.Second || c.Duration > 10*time.Minute:
		return errors.New("--duration must be from 1s to 10m")
	}
	return nil
}

func (c *benchSurgeCmd) Run(ctx context.Context, s streams) error {
	if err := c.check(); err != nil {
		return usageError{fmt.Errorf("bench surge: %w", err)}
	}
	if c.Quick {
		c.Duration = min(c.Duration, quickDuration)
	}
	run := scenario.Surge{Load: c.Load, Capacity: c.Capacity,
		Preset: c.preset(s, reporting.Settings{}), Conversations: c.Conversations, Duration: c.Duration}
	run.People.Patience = time.Minute
	if c.Customers != scenario.Announced {
		run.Settings.Customers = string(c.Customers)
	}
	r := runner.Runner{Server: c.Server, Profile: c.Profile, Stderr: s.Err}
	if err := c.choose(ctx, "surge", &r, &run.Preset); err != nil {
		return err
	}
	if err := c.ready(2*c.Conversations, !run.Borrowed); err != nil {
		return err
	}
	tuneHeap()
	report, err := r.Surge(ctx, run)
	if err != nil {
		return err
	}
	return c.tell(s, report)
}
