package runner

import (
	"context"
	"errors"
	"fmt"
)

// onRelay measures a new reference relay.
func onRelay[R Report](ctx context.Context, r Runner, progress func(stage string, done, of int), measure func(context.Context, *child) (R, error)) (report R, err error) {
	progress("the reference relay:", 0, 0)
	relay, err := r.startChild("the process", nil, []string{"bench", "floor"})
	if err == nil {
		defer relay.stop()
		err = relay.During(ctx, func(ctx context.Context) (err error) {
			if report, err = measure(ctx, relay); err == nil && !report.OK() {
				report.Write(r.Stderr)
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
