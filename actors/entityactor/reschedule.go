package entityactor

import (
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/internal/zone"
)

// targetMachine is a machine that records deadlines which follow from the configuration.
type targetMachine interface {
	// TargetsMoved reports whether the machine needs a wake-up to record the deadlines of a configuration.
	TargetsMoved(c *centre.Config, zone func(string) *time.Location, now time.Time) bool
}

// wakeIfTargetsMoved wakes an entity whose decision has been overtaken by a change of the configuration. The node looks
// for moved targets after each change, but it finds only what has been committed by then. decidedWith may be nil.
func (e *entityActor) wakeIfTargetsMoved(decidedWith *centre.Config) {
	h := e.lease.host
	config := h.Node.Config()
	if decidedWith == nil || decidedWith == config {
		return
	}
	m, ok := e.machine.(targetMachine)
	// The state of a broken actor has events that are lost. The wake-up then waits until the state is read again.
	if ok && (e.broken || m.TargetsMoved(config, zone.OrUTC, h.Now())) {
		e.take(&Call{Class: InternalCall, Target: e.ref, Input: entity.Input{By: event.System, Wake: true}})
	}
}
