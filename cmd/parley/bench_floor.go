package main

import (
	"context"
	"encoding/json"
	"net"

	"parley/bench"
	"parley/bench/floor"
)

// benchFloorCmd runs the reference relay in its own process, so that its CPU time can be measured.
type benchFloorCmd struct {
	Data string `required:""`
}

func (c *benchFloorCmd) Run(ctx context.Context, s streams) error {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	if err := json.NewEncoder(s.Out).Encode(serveOutput{URL: "http://" + l.Addr().String(), Data: c.Data}); err != nil {
		return err
	}
	return floor.Serve(ctx, c.Data, l)
}

// measureFloor measures the reference relay for half of the duration with the same clients.
func measureFloor(ctx context.Context, run bench.Chats, s streams) (*bench.Report, error) {
	relay, err := startRelay(ctx, s)
	if err != nil {
		return nil, err
	}
	defer relay.stop()
	run.URL, run.PID, run.Duration, run.Fixture = relay.URL, relay.pid(), run.Duration/2, bench.NewFixture(run.Conversations)
	return run.Run(ctx)
}
