package entityactor

import (
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
)

// markWithin is how long a mark may wait for its entity.
const markWithin = 5 * time.Second

// marksTick aligns these writes, so that those of many conversations share a sync.
const marksTick = 250 * time.Millisecond

// marker is a state machine with marks, which record how far each participant has received and read. They are not events.
type marker interface {
	Mark(by event.Author, delivered, seen uint64) bool
}

type mark struct {
	by              event.Author
	delivered, seen uint64
}

// MarkCall returns a call that raises the marks of a participant of a conversation.
func MarkCall(conv id.ID, by event.Author, delivered, seen uint64, now time.Time) *Call {
	return &Call{Class: ClientCall, Target: id.Ref{Kind: id.Conversation, ID: conv}, Deadline: now.Add(markWithin), mark: &mark{by, delivered, seen}}
}

// mark raises marks. Their row is written with the next batch, or separately after actors.MarksDelay.
func (e *entityActor) mark(c *Call) {
	c.Finish(actors.Answer{})
	m, ok := e.machine.(marker)
	if !ok || !e.exists() || !m.Mark(c.mark.by, c.mark.delivered, c.mark.seen) || e.loose {
		return
	}
	e.loose = true
	now := e.lease.host.Now()
	e.runAfter(now.Add(actors.MarksDelay).Truncate(marksTick).Sub(now), (*entityActor).writeMarks)
}

func (e *entityActor) writeMarks() {
	switch {
	case !e.loose || e.phase != open:
		return
	case e.blocked():
		e.runAfter(time.Second, (*entityActor).writeMarks)
		return
	}
	f := e.flight()
	e.rows(f.batch)
	if len(f.batch.Rows) > 0 {
		e.launch(f)
	}
}
