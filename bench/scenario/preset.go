// Package scenario has the benchmarks of parley bench. Each is a preset of the generator in package loadgen, with its
// own measurements and report.
package scenario

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"parley/bench/fixture"
	"parley/bench/loadgen"
	"parley/bench/measure"
	"parley/bench/people"
	"parley/bench/reporting"
	"parley/client"
	"parley/gateway/protocol"
)

// object is the body of a command.
type object = map[string]any

// Preset is what all benchmarks have.
type Preset struct {
	loadgen.Target
	People   people.Options // as in loadgen.Load
	Commit   string
	Settings reporting.Settings // for the report
	Progress measure.Progress
}

// generate is loadgen.Generate for a benchmark, which has no figures if a disk is full.
func (p Preset) generate(
	ctx context.Context, load loadgen.Load, play func(context.Context, *loadgen.Generator) error,
) error {
	ctx, abort := context.WithCancelCause(ctx)
	defer abort(nil)
	load.People = p.People
	load.People.Counters = cmp.Or(p.People.Counters, &measure.Counters{})
	load.People.Counters.Abort = abort
	return explain(ctx, loadgen.Generate(ctx, p.Target, load, p.Progress, func(g *loadgen.Generator) error {
		return cmp.Or(play(ctx, g), ctx.Err())
	}))
}

// withoutAgents is a load whose customers wait in one queue.
var withoutAgents = loadgen.Load{Shape: func(int) (fixture.Shape, error) { return fixture.EvenShape(0, 1), nil }}

// instead returns the cause of err in its place. An err that says how to clean up is kept.
func instead(cause, err error) error {
	if errors.Is(err, fixture.ErrNotRemoved) {
		return errors.Join(cause, err)
	}
	return cause
}

// explain returns why a run has ended with err.
func explain(ctx context.Context, err error) error {
	var refusal *client.Error
	if errors.Is(context.Cause(ctx), measure.ErrDiskFull) || errors.As(err, &refusal) && refusal.Code == protocol.DiskFull {
		return instead(measure.ErrDiskFull, err)
	}
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil {
		return fmt.Errorf("the server does not answer in time, so there are no figures. "+
			"Check that it is not suspended, or use fewer conversations: %w", err)
	}
	return err
}
