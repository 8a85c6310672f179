package entityactor

import (
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
)

// marksSoon is how long marks wait for another batch if they may not wait for actors.MarksDelay.
const marksSoon = 5 * time.Second

// markCallWithin is how long a mark may wait for its conversation.
const markCallWithin = 5 * time.Second

// repeatsMarksSince is the cluster version from which all followers repeat marks to a new leader.
const repeatsMarksSince = 7

// marksTick aligns these writes, so that those of many conversations share a sync.
const marksTick = 250 * time.Millisecond

// marker is a state machine with marks, which record how far each participant has received and read. They are not events.
type marker interface {
	Mark(by event.Author, delivered, seen uint64) bool
}

type mark struct {
	by              event.Author
	delivered, seen uint64
	followed        bool // a follower would repeat it to the next leader
}

// MarkCall returns a call that raises the marks of a participant of a conversation.
func MarkCall(conv id.ID, by event.Author, delivered, seen uint64, now time.Time) *Call {
	return &Call{
		Class: ClientCall, Target: id.Ref{Kind: id.Conversation, ID: conv}, Deadline: now.Add(markCallWithin),
		mark: &mark{by: by, delivered: delivered, seen: seen},
	}
}

// UnfollowedCall returns a call that has the waiting marks of a conversation written soon.
func UnfollowedCall(conv id.ID, now time.Time) *Call {
	return MarkCall(conv, event.Author{}, 0, 0, now)
}

// SetFollowed tells the call of a mark whether its conversation has subscribers. Other calls ignore it.
func (c *Call) SetFollowed(isFollowed func(id.Ref) bool) {
	if c.mark != nil {
		c.mark.followed = isFollowed(c.Target)
	}
}

// mark raises marks. Their row is written with the next batch, or separately after a delay.
func (e *entityActor) mark(c *Call) {
	c.Finish(actors.Answer{})
	m, ok := e.machine.(marker)
	if !ok || !e.exists() {
		return
	}
	raised := c.mark.by != event.Author{} && m.Mark(c.mark.by, c.mark.delivered, c.mark.seen)
	if !raised && !e.loose {
		return
	}
	now := e.lease.host.Now()
	due := now.Add(e.marksDelay(c.mark, now))
	if !e.loose || tickOf(due)-e.marksDue < 0 {
		e.writeMarksAt(due, now)
	}
}

func (e *entityActor) writeMarksAt(due, now time.Time) {
	tick := tickOf(due)
	e.loose, e.marksDue = true, tick
	e.runAfter(due.Truncate(marksTick).Sub(now), func(e *entityActor) { e.writeMarks(tick) })
}

// tickOf returns the number of a marksTick. It wraps around, and serves only to compare times within
// actors.MarksDelay.
func tickOf(t time.Time) int8 { return int8(t.UnixMilli() / marksTick.Milliseconds()) }

// This does not compile if actors.MarksDelay is too long for that.
const _ = int8(actors.MarksDelay/marksTick + 1)

// marksDelay is short before a deadline, which may depend on marks and would not wait for them at a new leader.
func (e *entityActor) marksDelay(m *mark, now time.Time) time.Duration {
	wake := e.machine.Wake()
	wakesSoon := !wake.IsZero() && wake.Sub(now) <= actors.MarksDelay+marksSoon
	if !m.followed || wakesSoon || e.lease.host.Node.ClusterVersion() < repeatsMarksSince {
		return marksSoon
	}
	return actors.MarksDelay
}

// writeMarks is called by the timer for a tick. Those of marks that a batch has written meanwhile do nothing.
func (e *entityActor) writeMarks(due int8) {
	switch {
	case !e.loose || due != e.marksDue || e.phase != open:
		return
	case e.blocked():
		now := e.lease.host.Now()
		e.writeMarksAt(now.Add(time.Second), now)
		return
	}
	f := e.flight()
	e.rows(f.batch)
	if len(f.batch.Rows) > 0 {
		e.launch(f)
	}
}
