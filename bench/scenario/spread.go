package scenario

import (
	"context"
	"fmt"
	"time"

	"parley/bench/measure"
	"parley/bench/people"
	"parley/bench/reporting"
)

// Spread is the scenario of customers who are connected to the gateways of a cluster and have no conversation.
type Spread struct {
	Ops         []string // addresses of the operations ports of all nodes
	PIDs        []int
	Connections int
	Connect     func() error  // connects them, in other processes: one may not open enough files
	Rest        time.Duration // for which the CPU time is measured, before they connect and after
	Commit      string
	Settings    reporting.Settings // for the report
	Progress    func(stage string, done, of int)
	Profiles    *measure.Profiles // of the last rest; may be nil
}

// calmAfter is how long the nodes of a new cluster stay busy after the last shard has moved.
const calmAfter = 15 * time.Second

// Run runs the scenario. The CPU time in the report is the mean of the nodes.
func (s Spread) Run(ctx context.Context) (rep *CrowdReport, err error) {
	rep = &CrowdReport{Scenario: "idle", Connections: s.Connections, Commit: s.Commit, Settings: s.Settings}
	measure.Rest(ctx, min(s.Rest, calmAfter), "calming down", s.Progress)
	if s.Connections > 0 {
		rep.EmptyCPU = measure.IdleCPU(ctx, s.PIDs, s.Rest, "resting without clients", s.Progress)
		if rep.Connected, err = measure.MemoryOfEach(ctx, s.Ops, s.Connections, s.Connect); err != nil {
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
	group := people.NewGroup(people.Options{Gateways: []string{url}, Counters: &measure.Counters{}, Answer: time.Minute, Silence: 10 * time.Minute})
	return measure.ForAll("", count, measure.Quiet, func(int) error { return group.NewCustomer(people.Habits{Inbox: inbox}).Connect(ctx) })
}
