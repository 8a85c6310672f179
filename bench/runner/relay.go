package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"

	"parley/bench/floor"
	"parley/node"
)

// benchFloorCmd runs the reference relay in its own process, so that its CPU time can be measured.
type benchFloorCmd struct {
	Data string `help:"Folder of the messages. Default: they are not stored."`
}

func (c *benchFloorCmd) Run(ctx context.Context, s streams) error {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	if err := json.NewEncoder(s.Out).Encode(node.Addresses{URL: "http://" + l.Addr().String(), Data: c.Data}); err != nil {
		return err
	}
	return floor.Serve(ctx, c.Data, l)
}

// onRelay measures a new reference relay.
func onRelay[R benchReport](ctx context.Context, s streams, progress func(stage string, done, of int), measure func(context.Context, *child) (R, error)) (report R, err error) {
	progress("the reference relay:", 0, 0)
	relay, err := startChild(s, "the process", nil, []string{"bench", "floor"})
	if err == nil {
		defer relay.stop()
		err = relay.During(ctx, func(ctx context.Context) (err error) {
			if report, err = measure(ctx, relay); err == nil && !report.OK() {
				report.Write(s.Err)
				err = errors.New("messages were lost, duplicated or out of order")
			}
			return err
		})
	}
	if err != nil {
		err = fmt.Errorf("the reference relay: %w", err)
	}
	return report, err
}
