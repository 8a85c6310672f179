package entityactor

import "time"

// ClockSlack is the maximum difference between the clocks of healthy nodes. Within this difference, the times in an entity's log
// are kept in ascending order.
const ClockSlack = 10 * time.Second

// moment returns the time of a decision: the clock of this node, but not a time before the last event of the entity. If that
// event is further in the future than clocks may differ, it was written while a clock was wrong. In this case the decision uses
// the current clock, because otherwise no deadline would be reached until the clock has caught up with the event. The shard also
// rechecks all deadlines, and state machines renew those that are too far in the future.
func (e *entityActor) moment(now time.Time) time.Time {
	last := time.UnixMilli(e.log.at).UTC()
	switch ahead := last.Sub(now); {
	case ahead <= 0:
		return now
	case ahead <= ClockSlack:
		return last
	}
	if !e.lease.Rechecked.Load() {
		e.lease.host.Log.Warn("the clock was ahead when events were written; deadlines are checked", "entity", e.ref, "ahead", last.Sub(now))
		e.lease.host.Node.RecheckDeadlines()
		e.lease.Rechecked.Store(true) // it may have ended
	}
	return now
}
