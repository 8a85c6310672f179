package entityactor

import (
	"cmp"
	"sync/atomic"
	"time"

	"parley/engine/id"
)

// activityPeriod is the length of the periods of a meter, in milliseconds.
const activityPeriod = 10_000

// Activity measures the recent calls of one actor, for parley entity top. Each meter has one writer, and anyone may
// read them. All times are Unix milliseconds from readings of the clock that the actors need anyway.
type Activity struct {
	calls meter // number of calls
	wait  meter // longest wait of a call, in milliseconds
}

// meter has a value for the present period and one for the period before it. It needs no timer. Every idle entity
// has two, so it is a single word: 24 bits of the period's number, the previous value, and the present one.
type meter struct{ word atomic.Uint64 }

const (
	valueBits = 20
	maxValue  = 1<<valueBits - 1
)

// periodOf returns the number of a period, at its place in a meter's word.
func periodOf(now int64) uint64 { return uint64(now/activityPeriod) << (2 * valueBits) }

// read returns the values of the period of now and of the one before.
func (m *meter) read(now int64) (present, previous uint64) {
	word := m.word.Load()
	switch word >> (2 * valueBits) << (2 * valueBits) {
	case periodOf(now), periodOf(now + activityPeriod): // the writer may have read the clock later than the reader
		return word & maxValue, word >> valueBits & maxValue
	case periodOf(now - activityPeriod):
		return 0, word & maxValue
	}
	return 0, 0
}

func (m *meter) write(now int64, present, previous uint64) {
	m.word.Store(periodOf(now) | previous<<valueBits | min(present, maxValue))
}

// called counts a call.
func (a *Activity) called(now int64) {
	present, previous := a.calls.read(now)
	a.calls.write(now, present+1, previous)
}

// waited records that the wait of a call has ended, and returns its length.
func (a *Activity) waited(since, now int64) time.Duration {
	if now <= since {
		return 0
	}
	present, previous := a.wait.read(now)
	a.wait.write(now, max(present, uint64(now-since)), previous)
	return time.Duration(now-since) * time.Millisecond
}

// Rate returns the calls per second in the last 10 to 20 s.
func (a *Activity) Rate(now int64) float64 {
	present, previous := a.calls.read(now)
	return float64(present+previous) * 1000 / float64(activityPeriod+now%activityPeriod)
}

// LongestWait returns the longest wait that has ended in the last 10 to 20 s.
func (a *Activity) LongestWait(now int64) time.Duration {
	present, previous := a.wait.read(now)
	return time.Duration(max(present, previous)) * time.Millisecond
}

// WaitingSince implements mailbox.Dated.
func (c *Call) WaitingSince() int64 { return cmp.Or(c.Forwarded, c.Arrived) }

// CountCall records that the shard's actor passes a call to an entity. It ignores a call that is still waiting.
func (l *Lease) CountCall(c *Call, to *Activity, now int64) {
	if c.Forwarded != 0 {
		return
	}
	c.Forwarded = now
	to.called(now)
	l.Activity.called(now)
	if c.Arrived != 0 {
		l.host.Metrics.mailboxWait(id.Shard).Observe(l.Activity.waited(c.Arrived, now).Seconds())
		c.Arrived = 0
	}
}

// endWait records how long a call has waited for its first decision, its read or its deadline.
func (e *entityActor) endWait(c *Call, now time.Time) {
	if c.Forwarded == 0 {
		return
	}
	wait := e.usage.waited(c.Forwarded, now.UnixMilli())
	e.lease.host.Metrics.mailboxWait(e.ref.Kind).Observe(wait.Seconds())
	c.Forwarded = 0
}

// countQueued publishes the undecided calls. An actor never blocks, so this is where its backlog grows.
func (e *entityActor) countQueued() {
	var since int64
	if len(e.queue) > 0 {
		since = e.queue[0].Forwarded
	}
	e.box.SetDeferred(len(e.queue), since)
}
