package entityactor

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors/mailbox"
	"parley/cluster/journal"
	"parley/engine/id"
)

func TestActivityForgets(t *testing.T) {
	const start = 1_800_000_000_000 // the beginning of a period
	var a Activity
	for at := int64(start); at < start+15_000; at += 100 {
		a.called(at)
	}
	a.waited(start, start+700)
	a.waited(start+12_000, start+12_030)
	for _, c := range []struct {
		after int64 // in milliseconds
		rate  float64
		wait  time.Duration
	}{
		{15_000, 10, 700 * time.Millisecond},
		{20_000, 5, 30 * time.Millisecond},
		{30_000, 0, 0},
		{-3_600_000, 0, 0}, // the clock was set back
	} {
		rate, wait := a.Rate(start+c.after), a.LongestWait(start+c.after)
		if rate != c.rate || wait != c.wait {
			t.Errorf("after %d ms: got %v and %v, want %v and %v", c.after, rate, wait, c.rate, c.wait)
		}
	}
}

// BenchmarkActivity does all that one command costs for parley entity top and for the metrics of shards and
// mailboxes. Compare it with the CPU time of a message in docs/reference/performance.md.
func BenchmarkActivity(b *testing.B) {
	l := NewLease(NewHost(nil), nil, journal.Leadership{})
	e := &entityActor{lease: l, ref: id.Ref{Kind: id.Conversation}, box: mailbox.New(nil, 1)}
	var inMailboxes atomic.Int32 // stands for the counter of a mailbox.Group
	commands := prometheus.NewCounter(prometheus.CounterOpts{Name: "commands_total"})
	c, now := &Call{}, time.UnixMilli(1_800_000_000_000)
	b.ReportAllocs()
	for b.Loop() {
		c.Arrived = now.UnixMilli()
		commands.Inc()
		now = now.Add(time.Millisecond)
		l.CountCall(c, &e.usage.Activity, now.UnixMilli())
		now = now.Add(time.Millisecond)
		e.endWait(c, now)
		for range 2 { // the entity receives the call, and the end of its batch
			inMailboxes.Add(1)
			inMailboxes.Add(-1)
			e.countQueued()
		}
	}
}
