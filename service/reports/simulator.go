package reports

import (
	"context"
	"errors"
	"time"

	"parley/gateway/protocol"
	"parley/internal/cpushare"
	"parley/service"
)

const (
	simulateWithin = 2 * time.Minute
	simulatorWait  = 5 * time.Second // for another simulation to end
)

// simulator lets a node run one simulation at a time. It holds a value while one runs.
type simulator chan struct{}

// acquire reports whether the simulator has become free within simulatorWait.
func (s simulator) acquire(ctx context.Context) (free bool) {
	cpushare.Wait(ctx, func() {
		select {
		case s <- struct{}{}:
			free = true
		case <-time.After(simulatorWait):
		case <-ctx.Done():
		}
	})
	return free
}

// yielding returns a simulation.Scenario.Progress that lets other work run. Its errors are those of the context.
func yielding(ctx context.Context) func(time.Duration) error {
	return func(time.Duration) error { return cpushare.Yield(ctx) }
}

// simulate runs work when no other simulation is running on this node. work returns a *protocol.Error or the error of a backend or
// a simulation.
func (svc *Service) simulate(ctx context.Context, x *service.Exec, work func(context.Context) error) *protocol.Error {
	ctx, cancel := context.WithTimeout(ctx, simulateWithin)
	defer cancel()
	if !svc.simulator.acquire(ctx) {
		if err := ctx.Err(); err != nil {
			return service.Fault(err)
		}
		return protocol.NewError(protocol.SimulationRunning).After(simulatorWait)
	}
	defer func() { <-svc.simulator }()
	err := work(ctx)
	switch refusal, refused := errors.AsType[*protocol.Error](err); {
	case err == nil:
		return nil
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return protocol.NewError(protocol.PeriodTooLarge)
	case refused:
		return refusal
	}
	failure := service.Fault(err)
	if failure.Code == protocol.Internal {
		x.Logger.Error("a simulation has failed", "err", err)
	}
	return failure
}

// errPartial is the refusal of a simulation whose history is incomplete. Unlike a report, its result would not just be too low.
func errPartial() error {
	return protocol.NewError(protocol.Busy).After(simulatorWait).
		Say("The history could not be read completely, because a node is too slow, does not answer, or is still building its index. Try again in a moment.")
}
