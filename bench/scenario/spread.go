package scenario

import (
	"context"
	"fmt"
	"time"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/bench/people"
)

// Spread is the scenario of customers who are connected to the gateways of a cluster and have no conversation.
type Spread struct {
	Crowd
	Connect func(inbox string) error // connects them, in other processes: one may not open enough files
}

// calmAfter is how long the nodes of a new cluster stay busy after the last shard has moved.
const calmAfter = 15 * time.Second

// Run runs the scenario. The CPU time in the report is the mean of the nodes.
func (s Spread) Run(ctx context.Context) (rep *CrowdReport, err error) {
	rep = &CrowdReport{Scenario: "idle", Connections: s.Connections, Commit: s.Commit, Settings: s.Settings}
	stage, err := fixture.Prepare(ctx, s.Gateways[0], s.Token, 0, 1)
	if err != nil {
		return nil, err
	}
	measure.Rest(ctx, min(s.Rest, calmAfter), "calming down", s.Progress)
	if s.Connections > 0 {
		rep.EmptyCPU = measure.IdleCPU(ctx, s.PIDs, s.Rest, "resting without clients", s.Progress)
		connect := func() error { return s.Connect(stage.Inbox) }
		if rep.Connected, err = measure.MemoryOfEach(ctx, s.Ops, s.Connections, connect); err != nil {
			return nil, err
		}
	}
	s.Profiles.Start(ctx, s.Rest)
	rep.IdleCPU, rep.LoadAverage = measure.IdleCPU(ctx, s.PIDs, s.Rest, "resting", s.Progress), measure.LoadAverage()
	if rep.Profile, err = s.Profiles.Finish(ctx); err != nil {
		return nil, err
	}
	m, err := measure.ReadMetrics(ctx, s.Ops)
	if left := int(m["parley_sessions"]); err == nil && left != s.Connections {
		err = fmt.Errorf("%d of %d customers are connected at the end, so there are no figures", left, s.Connections)
	}
	return rep, err
}

// Hold connects so many customers to a gateway. They stay connected until ctx ends.
func Hold(ctx context.Context, url, inbox string, count int) error {
	o := idlePeople
	o.Gateways = []string{url}
	group := people.NewGroup(o)
	return measure.ForAll("", count, measure.Quiet, func(int) error {
		return group.NewCustomer(people.Habits{Inbox: inbox}).Connect(ctx)
	})
}
