package main

import (
	"context"

	"parley/bench"
)

type benchFailoverCmd struct {
	talkFlags
	Rate float64 `default:"250" help:"Messages a second of all conversations together."`
}

func (c *benchFailoverCmd) Run(ctx context.Context, s streams) error {
	run, err := c.scenario("failover", s, bench.Settings{Rate: c.Rate, Lines: 400})
	if err != nil {
		return err
	}
	run.Rate = c.Rate
	return c.run(ctx, s, run, false, c.measure)
}

// measure connects customers to the first node and agents to the second, and kills the third after half of the time.
func (c *benchFailoverCmd) measure(ctx context.Context, s streams, run bench.Chats) (report *bench.Report, err error) {
	err = onCluster(ctx, s, 3, run.Connections(), run.Progress, func(nodes []*child) error {
		run.Others, run.Kill = []string{nodes[1].URL}, nodes[2].Kill
		return nodes[1].During(ctx, func(ctx context.Context) error {
			report, err = c.measureOn(ctx, nodes[0], run)
			return err
		})
	})
	return report, err
}
