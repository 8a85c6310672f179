package service

import (
	"context"
	"errors"
	"runtime/debug"
	"sync"
	"time"

	"parley/gateway/protocol"
)

// simulations are the commands that run engine/simulation.
var simulations = []*Command{
	read[protocol.WhatIf, protocol.WhatIfOK](Command{Name: "what_if", Needs: reportRead, Within: simulateWithin + time.Second,
		Summary: "Replay the chats of a past time with changes of the configuration that are not saved, and compare the result with what happened."}, whatIf),
	read[protocol.Staffing, protocol.StaffingOK](Command{Name: "staffing", Needs: reportRead, Within: simulateWithin + time.Second,
		Summary: "Return the expected chats of a queue for each half hour of next week, and the agents that a service level needs."}, staffing),
}

const (
	simulateWithin = 2 * time.Minute
	simulatorWait  = 5 * time.Second // for another simulation to end

	// A simulation pauses regularly, so that the messages of a node with one free core wait no longer than workSlice.
	workSlice = 2 * time.Millisecond
	workPause = time.Millisecond
)

// simulator lets a node run one simulation at a time.
type simulator struct {
	once sync.Once
	busy chan struct{}
}

// pacer limits the share of a core that a simulation takes.
type pacer struct {
	ctx     context.Context
	now     func() time.Time
	resumed time.Time
}

// pause is called between small pieces of work. It has the signature of simulation.Scenario.Progress. Errors: those of the context.
func (p *pacer) pause(time.Duration) error {
	if p.now().Sub(p.resumed) >= workSlice {
		time.Sleep(workPause)
		p.resumed = p.now()
	}
	return p.ctx.Err()
}

// simulate runs work when no other simulation is running on this node. work returns a *protocol.Error or the error of a backend or
// a simulation. A panic ends only this simulation, as a panic of an entity ends only its command.
func (x *Exec) simulate(ctx context.Context, work func(context.Context, *pacer) error) (failure *protocol.Error) {
	ctx, cancel := context.WithTimeout(ctx, simulateWithin)
	defer cancel()
	s := &x.simulator
	s.once.Do(func() { s.busy = make(chan struct{}, 1) })
	select {
	case s.busy <- struct{}{}:
		defer func() { <-s.busy }()
	case <-time.After(simulatorWait):
		return protocol.NewError(protocol.SimulationRunning).After(simulatorWait)
	case <-ctx.Done():
		return Fault(ctx.Err())
	}
	defer func() {
		if cause := recover(); cause != nil {
			failure = protocol.NewError(protocol.Internal)
			x.logSimulation(cause, "stack", string(debug.Stack()))
		}
	}()
	err := work(ctx, &pacer{ctx, x.Now, x.Now()})
	switch refusal, refused := errors.AsType[*protocol.Error](err); {
	case err == nil:
		return nil
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return protocol.NewError(protocol.PeriodTooLarge)
	case refused:
		return refusal
	}
	if failure = Fault(err); failure.Code == protocol.Internal {
		x.logSimulation(err)
	}
	return failure
}

func (x *Exec) logSimulation(cause any, attributes ...any) {
	if x.Logger != nil {
		x.Logger.Error("a simulation has failed", append([]any{"err", cause}, attributes...)...)
	}
}

// errPartial is the refusal of a simulation whose history is incomplete. Unlike a report, its result would not just be too low.
func errPartial() error {
	return protocol.NewError(protocol.Busy).After(simulatorWait).
		Say("The history could not be read completely, because a node is too slow, does not answer, or is still building its index. Try again in a moment.")
}
