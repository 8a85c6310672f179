package entityactor

import (
	"sync"
	"sync/atomic"
	"time"

	"parley/actors/mailbox"
	"parley/cluster/journal"
	"parley/engine/id"
)

// Parent is the part of the shard's actor that the actors of entities use. No method blocks.
type Parent interface {
	// After calls f on the shard's goroutine after d, unless the shard's actor has ended.
	After(d time.Duration, f func())
	// StaysAwake is called by an entity that was asked to end but has something in flight. It continues to accept calls.
	StaysAwake(r id.Ref)
	// AwaitNumber repeats a call when new numbers are available.
	AwaitNumber(c *Call)
	// ReserveNumbers reserves the next block of numbers.
	ReserveNumbers()
	// ForgetKey deletes a client's key from the log.
	ForgetKey(x journal.ExpiredKey)
}

// Lease is the term in which this node leads a shard. The actors of the shard share it. It survives a restart of the shard's
// actor.
type Lease struct {
	host   *Host
	parent Parent
	Shard  uint16
	Term   uint64

	numbers   numbers
	finished  finished
	Rechecked atomic.Bool // its deadlines were already rechecked because a clock was ahead
	Ended     atomic.Bool // the node does not lead the shard any more, although its actors may still be running

	Interrupted, TurnedAway atomic.Int64 // as in entity.Outage
	BacklogSince            atomic.Int64 // since when the shard has too many unfinished effects, in Unix milliseconds; 0 = it has not

	Activity  Activity                   // of the shard's actor
	Mailboxes map[id.Kind]*mailbox.Group // of the entities; never changed

	mu struct {
		sync.Mutex
		flying  map[id.Ref]int    // number of proposed batches that have not ended
		waiting map[id.Ref]func() // loads that wait until these batches have ended
	}
}

func NewLease(h *Host, p Parent, l journal.Leadership) *Lease {
	s := &Lease{host: h, parent: p, Shard: l.Shard, Term: l.Term}
	s.mu.flying, s.mu.waiting = map[id.Ref]int{}, map[id.Ref]func(){}
	s.Mailboxes = make(map[id.Kind]*mailbox.Group, len(h.Types))
	for kind := range h.Types {
		s.Mailboxes[kind] = mailbox.NewGroup(h.Dispatcher, h.EntityCap)
	}
	s.numbers.shard, s.numbers.shards = uint64(l.Shard), uint64(h.Shards)
	return s
}

// Propose proposes a batch. landed is called by the applier of the shard, unless Propose returns an error.
func (l *Lease) Propose(b *journal.Batch, landed func(journal.Result)) error {
	l.beginFlight(b.Entity)
	l.host.Flights.Add(1)
	err := l.host.Journal.Propose(journal.Proposal{Batch: b, Done: func(r journal.Result) {
		l.endFlight(b.Entity)
		l.host.Flights.Add(-1)
		l.host.Metrics.batches(r.Outcome).Inc()
		landed(r)
	}})
	if err != nil {
		l.endFlight(b.Entity)
		l.host.Flights.Add(-1)
	}
	return err
}

func (l *Lease) beginFlight(r id.Ref) {
	l.mu.Lock()
	l.mu.flying[r]++
	l.mu.Unlock()
}

func (l *Lease) endFlight(r id.Ref) {
	l.mu.Lock()
	var run func()
	if l.mu.flying[r]--; l.mu.flying[r] == 0 {
		delete(l.mu.flying, r)
		run = l.mu.waiting[r]
		delete(l.mu.waiting, r)
	}
	l.mu.Unlock()
	if run != nil {
		run()
	}
}

// Settled calls f when all batches that were proposed for the entity in this term have ended, because rows that are read earlier
// would be out of date.
func (l *Lease) Settled(r id.Ref, f func()) {
	l.mu.Lock()
	if l.mu.flying[r] > 0 {
		l.mu.waiting[r] = f
		l.mu.Unlock()
		return
	}
	l.mu.Unlock()
	f()
}
