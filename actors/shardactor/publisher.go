package shardactor

import (
	"sync/atomic"
	"time"

	"parley/actors"
	"parley/actors/entityactor"
	"parley/cluster/journal"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

const (
	viewWait      = 5 * time.Second
	viewRetry     = 100 * time.Millisecond // delay after a failed attempt to create a view; it doubles each time
	viewRetryLast = 5 * time.Second
	viewTries     = 8    // attempts to create a view after events; the next event causes a new one
	maxCatchUp    = 4096 // events that are kept for a subscriber who has not received the view yet
)

// publisher sends the changes of the shard's entities to subscribers in the order of the log. Subscriptions belong to the shard,
// so they are not affected when an entity is restarted, quarantined or removed from memory.
type publisher struct {
	s      *shardActor
	topics map[id.Ref]*topic
}

// topic is an entity with subscribers.
type topic struct {
	ref       id.Ref
	subs      map[*Subscription]bool
	marks     []actors.Volatile // last marks of each participant, for later subscribers
	pages     []actors.Volatile // pages that the customer visited last, for later subscribers
	colleague *actors.Volatile  // the last KindColleague, for later subscribers
	seq       uint64            // of the last event that was published
	shown     time.Time         // when the last view was sent
	owed      bool              // a view is scheduled
	stale     bool              // a view has failed, so any event schedules one
	tries     int               // consecutive failed attempts to create a view
}

// Subscription is one subscriber. It first receives the committed view, or the events after its cursor, and then every later
// event once. Events that are applied before that are kept, and events that the view already includes are dropped.
type Subscription struct {
	to      actors.Listener
	after   uint64 // its cursor; 0 = start with the view
	opening bool
	seq     uint64 // last event that was sent or is included in the view
	kept    []actors.EventBatch
	many    int // number of events in kept
	tries   int // consecutive failed attempts to create a view
	gone    atomic.Bool
}

// NewSubscription returns a subscription that continues from a cursor, or starts with the view if the cursor is 0.
func NewSubscription(to actors.Listener, after uint64) *Subscription {
	return &Subscription{to: to, after: after}
}

// NewSinkSubscription returns a subscription that starts with the view.
func NewSinkSubscription(sink actors.Sink) *Subscription {
	s := &Subscription{}
	s.to = &actors.SinkListener{Sink: sink, Fail: s.Lost}
	return s
}

// Stop ends the calls to the listener.
func (sub *Subscription) Stop() { sub.gone.Store(true) }

func (p *publisher) init(s *shardActor) { p.s, p.topics = s, map[id.Ref]*topic{} }

func (p *publisher) subscribe(r id.Ref, sub *Subscription) {
	t := p.topics[r]
	if t == nil {
		t = &topic{ref: r, subs: map[*Subscription]bool{}}
		p.topics[r] = t
	}
	t.subs[sub] = true
	p.s.lease.host.Metrics.subscriptions.Inc()
	p.open(t, sub)
}

// open requests the view with which a subscription starts.
func (p *publisher) open(t *topic, sub *Subscription) {
	sub.opening, sub.kept, sub.many = true, nil, 0
	l := p.s.lease
	c := entityactor.ViewCall(entityactor.InternalCall, t.ref, l.host.Now().Add(viewWait), func(view event.Message, seq uint64, a actors.Answer) {
		l.tell(func(s *shardActor) { s.publisher.opened(t, sub, view, seq, a) })
	})
	// A subscription catches up when it finds the leader. So it needs no ReadIndex if it is as if it had begun with the
	// first batch, or before it.
	isNew := t.ref.Kind == id.Conversation && l.first.has(t.ref.ID)
	c.Read.Unconfirmed = isNew || l.host.Types[t.ref.Kind].Awaited
	p.s.take(c)
}

func (p *publisher) opened(t *topic, sub *Subscription, view event.Message, seq uint64, a actors.Answer) {
	if kind := p.s.lease.host.Types[t.ref.Kind]; a.Refusal == entity.ErrUnknownEntity && kind != nil && kind.Awaited {
		view, a = kind.EmptyView(), actors.Answer{}
	}
	p.s.addStaffing(t.ref, view)
	switch {
	case !t.subs[sub]:
		return
	case a.Refusal != nil:
		p.drop(t, sub)
		sub.Lost(a.Refusal)
		return
	case a.Err != nil && a.Err != actors.ErrQuarantined && a.Err != actors.ErrInternal:
		p.failed(a)
		p.s.after(viewRetryDelay(&sub.tries), func(s *shardActor) {
			if t.subs[sub] {
				s.publisher.open(t, sub)
			}
		})
		return
	case a.Err != nil:
		p.failed(a)
		p.drop(t, sub)
		sub.Lost(a.Err)
		return
	case sub.after > 0 && sub.after <= seq && seq-sub.after <= maxResume && p.sendsEvents(t.ref.Kind):
		p.resume(t, sub, view, seq)
		return
	}
	p.begin(t, sub, seq, func() { sub.to.Opened(p.s.lease.Term, seq, view) })
}

// begin starts a subscription. tell sends the view; then the kept events, the marks of the participants and the visited pages are sent.
func (p *publisher) begin(t *topic, sub *Subscription, seq uint64, tell func()) {
	switch {
	case !t.subs[sub] || sub.gone.Load():
		return
	case sub.many >= maxCatchUp:
		p.open(t, sub)
		return
	}
	sub.opening, sub.seq, sub.tries = false, seq, 0
	tell()
	kept := sub.kept
	sub.kept, sub.many = nil, 0
	for _, k := range kept {
		sub.events(k)
	}
	if seq < t.seq { // the view of the later events may have been sent meanwhile
		p.scheduleView(t)
	}
	if t.colleague != nil {
		sub.to.Volatile(*t.colleague)
	}
	for _, m := range t.marks {
		sub.to.Volatile(m)
	}
	for _, page := range t.pages {
		sub.to.Volatile(page)
	}
}

// events sends those of the events that were not sent yet.
func (sub *Subscription) events(list actors.EventBatch) {
	list = list.After(sub.seq)
	last := list.Last()
	if last == 0 || sub.gone.Load() {
		return
	}
	sub.seq = last
	sub.to.Events(list)
}

func (sub *Subscription) Lost(err error) {
	if !sub.gone.Swap(true) {
		sub.to.Lost(err)
	}
}

// follow sends the events of an applied batch.
func (p *publisher) follow(b *journal.Batch) {
	if len(b.Events) == 0 {
		return
	}
	if b.Entity.Kind == id.Org {
		p.s.lease.host.ShardNode.RefreshConfig()
	}
	list := actors.EventsOf(b, p.s.lease.host.Types[b.Entity.Kind].Event)
	p.s.distribute(b.Entity, list)
	t := p.topics[b.Entity]
	if t == nil {
		return
	}
	how := p.publication(b.Entity.Kind, list)
	t.seq = list.Last()
	for sub := range t.subs {
		switch {
		case sub.opening:
			sub.keep(list, how)
		case how&entity.AsEvent != 0:
			sub.events(list)
		}
		if sub.gone.Load() {
			p.drop(t, sub)
		}
	}
	if err := list.Err(); err != nil {
		p.s.log().Error("events cannot be sent to subscribers", "entity", b.Entity, "err", err)
	}
	if how&entity.InViewNow != 0 {
		p.sendView(t)
	} else if how&entity.InNextView != 0 || t.stale {
		p.scheduleView(t)
	}
}

// publication returns how subscribers learn of the events of a batch.
func (p *publisher) publication(k id.Kind, list actors.EventBatch) (how entity.Publication) {
	host := p.s.lease.host
	of := host.Types[k].Publication
	if of == nil {
		return entity.AsEvent | entity.InNextView
	}
	events, err := list.Decoded()
	if err != nil {
		return of(nil, 0)
	}
	for i := range events {
		how |= of(events[i].Body, host.ShardNode.ClusterVersion())
	}
	return how
}

// sendsEvents reports whether subscribers get the events of a kind of entity.
func (p *publisher) sendsEvents(k id.Kind) bool {
	of := p.s.lease.host.Types[k].Publication
	return of == nil || of(nil, 0)&entity.AsEvent != 0
}

// keep stores the events of a subscription that is opening.
func (sub *Subscription) keep(list actors.EventBatch, how entity.Publication) {
	if how&entity.AsEvent == 0 {
		return
	}
	sub.many += len(list.Raw())
	if sub.many < maxCatchUp {
		sub.kept = append(sub.kept, list)
	}
}

func (p *publisher) cancel(r id.Ref, sub *Subscription) {
	if t := p.topics[r]; t != nil && t.subs[sub] {
		p.drop(t, sub)
	}
}

// has reports whether an entity has subscribers.
func (p *publisher) has(r id.Ref) bool { return p.topics[r] != nil }

func (p *publisher) drop(t *topic, sub *Subscription) {
	delete(t.subs, sub)
	p.s.lease.host.Metrics.subscriptions.Dec()
	if len(t.subs) == 0 && p.topics[t.ref] == t {
		delete(p.topics, t.ref)
		_, inMemory := p.s.children[t.ref] // as each entity with unwritten marks is
		if inMemory && len(t.marks) > 0 {
			p.s.take(entityactor.UnfollowedCall(t.ref.ID, p.s.lease.host.Now()))
		}
	}
}

// close informs all subscribers that this node does not lead the shard any more.
func (p *publisher) close() {
	for _, t := range p.topics {
		t.marks = nil // it is too late to write them
		for sub := range t.subs {
			p.drop(t, sub)
			sub.Lost(actors.ErrNotHere)
		}
	}
}

// subscribe adds a subscription. It is a separate type of message, so that it is answered even if the shard has stopped.
type subscribe struct {
	target id.Ref
	sub    *Subscription
}

// IgnoreDeadLetterLogging prevents protoactor from logging the message.
func (*subscribe) IgnoreDeadLetterLogging() {}

// Undelivered implements mailbox.Awaited.
func (s *subscribe) Undelivered() { s.sub.Lost(actors.ErrNotHere) }

// Interrupted implements mailbox.Awaited.
func (s *subscribe) Interrupted() { s.sub.Lost(actors.ErrNotHere) }
