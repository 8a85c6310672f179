package hub

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/que"
	"parley/engine/queue"
	"parley/internal/zone"
)

// queueStates holds the queues in which customers of this node wait or could wait, or which a board shows.
type queueStates struct {
	hub *Hub
	mu  struct {
		sync.Mutex
		of map[id.ID]*queueState
	}
}

// queueState is one queue on this node, with the conversations of this node that wait in it.
type queueState struct {
	feed  *feed
	known context.Context // done when there is a digest, or firstDigest after the subscription
	found func()          // ends known
	mu    struct {
		sync.Mutex
		waiting  map[*topic]bool
		digest   *que.Digest      // the newest digest; nil before the first one
		override *centre.Override // in force when showOverrides was called last; nil: none
		closed   bool             // outside its opening hours at that call
		config   *centre.Queue    // the settings at that call
		watched  bool             // a board shows the queue
		kept     bool             // customers are told the availability of the queue
	}
}

// move moves a topic from one queue to another; the zero id stands for no queue. It returns the newest digest of the new queue,
// which the topic has not received yet, or nil if there is none.
func (ls *queueStates) move(t *topic, from, to id.ID) (known *que.Digest) {
	if !to.IsZero() {
		ls.get(to, func(l *queueState) {
			l.mu.waiting[t] = true
			known = l.mu.digest
		})
	}
	if !from.IsZero() {
		ls.leave(from, func(l *queueState) { delete(l.mu.waiting, t) })
	}
	return known
}

// get returns a queue, subscribes to it if necessary, and changes its state under its lock.
func (ls *queueStates) get(q id.ID, change func(*queueState)) *queueState {
	ls.mu.Lock()
	l := ls.mu.of[q]
	fresh := l == nil
	if fresh {
		l = &queueState{}
		l.known, l.found = context.WithTimeout(ls.hub.ctx, firstDigest)
		l.mu.waiting = map[*topic]bool{}
		l.feed = &feed{hub: ls.hub, ref: id.Ref{Kind: id.Queue, ID: q}, to: l}
		ls.mu.of[q] = l
	}
	l.mu.Lock()
	change(l)
	l.mu.Unlock()
	ls.mu.Unlock()
	if fresh {
		go l.feed.open() // the caller may hold the lock of a topic
	}
	return l
}

// leave changes a queue's state under its lock and ends the subscription if it is not needed any more.
func (ls *queueStates) leave(q id.ID, change func(*queueState)) {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	l := ls.mu.of[q]
	if l == nil {
		return
	}
	l.mu.Lock()
	change(l)
	unused := len(l.mu.waiting) == 0 && !l.mu.watched && !l.mu.kept
	l.mu.Unlock()
	if unused {
		delete(ls.mu.of, q)
		go l.feed.close()
	}
}

// showOverrides tells the customers who wait in a queue when a supervisor or its hours open or close it. It returns the time until
// the next such change, availableLast at most.
func (ls *queueStates) showOverrides() time.Duration {
	c, now := ls.hub.Backend.Config(), ls.hub.Now()
	ls.mu.Lock()
	all := maps.Clone(ls.mu.of)
	ls.mu.Unlock()
	wait := availableLast
	for q, l := range all {
		o := c.Queue(q).GetOverride()
		for _, at := range [...]int64{o.GetSince(), o.GetUntil()} {
			if change := time.UnixMilli(at); change.After(now) {
				wait = min(wait, change.Sub(now))
			}
		}
		if !o.At(now) {
			o = nil
		}
		hours := c.Hours(q, zone.OrUTC)
		if change := hours.NextChange(now); !change.IsZero() {
			wait = min(wait, change.Sub(now))
		}
		closed := !hours.OpenAt(now)
		l.mu.Lock()
		changed := l.mu.override != o || l.mu.closed != closed || l.mu.config != c.Queue(q)
		l.mu.override, l.mu.closed, l.mu.config = o, closed, c.Queue(q)
		idle := l.mu.digest.GetUnstaffed() || o != nil || closed
		l.mu.Unlock()
		if changed || idle && len(c.Queue(q).GetOverflow()) > 0 { // what customers are told depends on the queues of the overflow
			l.showPositions()
		}
	}
	return wait
}

// overflowsSoon reports whether the overflow of a closed or unstaffed queue is going to take those who wait in it.
func (ls *queueStates) overflowsSoon(d *que.Digest, now time.Time) bool {
	c, own := ls.hub.Backend.Config(), id.FromBytes(d.Queue)
	to, _ := queue.Destination(c, own, func(q id.ID) centre.Condition {
		if q == own { // whether it is full depends on the place of each customer
			return queue.Condition(c.Queue(q), c.Hours(q, zone.OrUTC), d, now) &^ centre.Full
		}
		return queue.Condition(c.Queue(q), c.Hours(q, zone.OrUTC), ls.keptDigestOf(q), now)
	})
	return to != own
}

// showPositions tells everybody who waits in the queue what has changed for them.
func (l *queueState) showPositions() {
	l.mu.Lock()
	d, topics := l.mu.digest, slices.Collect(maps.Keys(l.mu.waiting))
	l.mu.Unlock()
	if d == nil {
		return
	}
	now := l.feed.hub.Now()
	for _, t := range topics {
		t.digest(d, now)
	}
}

func (l *queueState) opened(m event.Message)   { l.view(m) }
func (l *queueState) events([]event.Event)     {}
func (l *queueState) skipped()                 {}
func (l *queueState) volatile(actors.Volatile) {}
func (l *queueState) lost(error)               {}

func (l *queueState) view(m event.Message) {
	d, ok := m.(*que.Digest)
	if !ok {
		return
	}
	l.mu.Lock()
	l.mu.digest = d
	kept := l.mu.kept
	l.mu.Unlock()
	l.found()
	l.showPositions()
	if kept {
		l.feed.hub.availability.check()
	}
}
