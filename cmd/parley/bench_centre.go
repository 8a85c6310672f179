package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"parley/bench/people"
	"parley/bench/reporting"
	"parley/bench/runner"
	"parley/bench/scenario"
)

type benchCentreCmd struct {
	Agents   int           `default:"5000" help:"Agents of the large centre."`
	Queues   int           `default:"200" help:"Queues of the large centre, each with a supervisor."`
	Duration time.Duration `default:"40s" help:"How long each centre is measured, after its warm-up. A gateway is killed after half of it."`
	Speed    float64       `default:"1" help:"How many times faster than real people everybody acts."`

	Conversations int    `help:"Conversations that are open at all times, at most 4 for each agent. Default: up to one for each agent, with pauses between customers." placeholder:"N"`
	Corpus        string `help:"Dialogues to replay, as NDJSON, optionally gzipped. Default: twelve built-in ones." placeholder:"FILE"`
	NoSmall       bool   `help:"Measure only the large centre."`
	NoKill        bool   `help:"Kill no gateway. With --url, none is killed."`
	ShowTabs      bool   `help:"At the end, hide the tabs of all agents, and show them at the same moment."`
	Record        string `hidden:"" help:"Write what the consoles send to this file, for the test that compares them with the real one."`
	clusterFlags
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
	if most := c.scenario().MaxConversations(); c.Conversations < 0 || c.Conversations > most {
		return fmt.Errorf("--conversations must be from 1 to %d, which these agents can hold", most)
	}
	return nil
}

func (c *benchCentreCmd) scenario() scenario.Centre {
	return scenario.Centre{Speed: c.Speed, NoKill: c.NoKill, ShowTabs: c.ShowTabs,
		Agents: c.Agents, Queues: c.Queues, Conversations: c.Conversations, Duration: c.Duration}
}

func (c *benchCentreCmd) Run(ctx context.Context, s streams) error {
	if err := c.check(); err != nil {
		return usageError{fmt.Errorf("bench centre: %w", err)}
	}
	if c.Quick {
		agents := min(c.Agents, quickAgents)
		c.Conversations = c.Conversations * agents / c.Agents
		c.Agents, c.Queues, c.Duration, c.Speed = agents, max(1, c.Queues*agents/c.Agents), min(c.Duration, 2*quickDuration), max(c.Speed, quickSpeed)
	}
	corpus, err := people.Corpus(c.Corpus)
	if err != nil {
		return err
	}
	run := c.scenario()
	run.Corpus, run.Preset = corpus, c.preset(s, reporting.Settings{Speed: c.Speed, Corpus: c.Corpus})
	if c.Record != "" {
		file, err := os.Create(c.Record)
		if err != nil {
			return err
		}
		defer file.Close()
		run.People.Record = file
	}
	r := runner.Runner{Profile: c.Profile, Stderr: s.Err}
	if err := c.choose(ctx, "centre", &r, &run.Preset); err != nil {
		return err
	}
	if err := c.ready(run.Connections(), !run.Borrowed); err != nil {
		return err
	}
	run.NoKill = run.NoKill || run.Borrowed
	tuneHeap()
	report, err := r.Centre(ctx, run, !c.NoSmall)
	if err != nil {
		return err
	}
	return c.tell(s, report)
}
