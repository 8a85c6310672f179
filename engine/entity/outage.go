package entity

import "time"

// This file contains the arithmetic of docs/internals/rules.md, "Outages".

const (
	reconnectWithin = 30 * time.Second // the longest pause of a client between two attempts to connect
	noticedWithin   = 15 * time.Second // the host has reported the sessions that an interruption has ended
	maxExtension    = 5 * time.Minute  // of one grace period or wait
)

// Outage has the latest times at which people may have been unable to reach parley, in unix milliseconds; 0 = never.
type Outage struct {
	Interrupted int64 // the shard resumed its work, or a node was lost. Sessions may have ended unnoticed
	TurnedAway  int64 // a gateway sent a client away, or could not let it in
}

// HidesOffer reports whether an offer of this time was open during the interruption, or may have been made to a session that it had ended.
func (o Outage) HidesOffer(made int64) bool {
	return made < o.Interrupted+noticedWithin.Milliseconds()
}

// Interrupts reports whether a period was running at the interruption, and ends before everybody can be back.
func (o Outage) Interrupts(until int64, length time.Duration) bool {
	return until-length.Milliseconds() < o.Interrupted && until < o.Interrupted+reconnectWithin.Milliseconds()
}

// WaitAfterOutage returns for how long an interrupted wait of this length goes on.
func WaitAfterOutage(length time.Duration) time.Duration {
	return min(max(length, reconnectWithin), maxExtension)
}

// Grace is the period in which somebody without a session can come back. The times are unix milliseconds.
type Grace struct {
	Until int64
	Limit int64 // up to which outages extend it; 0 = none has
}

// BeginGrace returns the grace of somebody whose last session has ended. goneMs is how long that went unnoticed.
func (e *Env) BeginGrace(length time.Duration, goneMs int64) Grace {
	g := Grace{Until: e.Now.UnixMilli() + max(0, length.Milliseconds()-max(0, goneMs))}
	return g.extend(e.Outage, length, goneMs > 0)
}

// ExtendGrace returns a grace that is due with the time that outages have added to it, and whether it goes on.
func (e *Env) ExtendGrace(g Grace, length time.Duration) (Grace, bool) {
	if g.Until <= e.Outage.Interrupted { // nobody has used the time without service, however long it was
		g = Grace{Until: e.Outage.Interrupted}
	}
	g = g.extend(e.Outage, length, g.Limit != 0 || g.Until-length.Milliseconds() < e.Outage.Interrupted)
	return g, g.Until > e.Now.UnixMilli()
}

// extend lets a grace begin again when all clients have tried to connect after an outage.
func (g Grace) extend(o Outage, length time.Duration, interrupted bool) Grace {
	end := o.TurnedAway
	if interrupted {
		end = max(end, o.Interrupted)
	}
	until := end + (reconnectWithin + length).Milliseconds()
	if end == 0 || until <= g.Until {
		return g
	}
	if g.Limit < g.Until { // a leader of an older release leaves the limit of an earlier grace in the state
		g.Limit = g.Until + maxExtension.Milliseconds()
	}
	return Grace{Until: min(until, g.Limit), Limit: g.Limit}
}
