package live

import "time"

const (
	holdFor = 250 * time.Millisecond // after a call of HoldRenewals
	maxHold = 10 * time.Second       // of one renewal
	// renewWithin is how long after its first subscription a client counts as reconnecting. A later renewal is that of a tab
	// which was hidden, and whose values may be hours old.
	renewWithin = 5 * time.Second
)

// heldRenewals has the first reads for pages that still show a value from their last connection.
// The lock of the registry guards it.
type heldRenewals struct {
	queries []*query
	since   time.Time // when the first of them became due
}

// HoldRenewals delays the first reads of subscriptions with a version for a moment. The gateway calls it while clients
// queue to return, so that all have their conversations before anybody's side lists are read. It does not block.
func (r *Registry) HoldRenewals() {
	r.holdUntil.Store(r.env.Now().Add(holdFor).UnixNano())
}

func (r *Registry) isHolding() bool { return r.env.Now().UnixNano() < r.holdUntil.Load() }

// hold keeps a query until release. The lock must be held.
func (r *Registry) hold(q *query) {
	held := &r.mu.held
	if len(held.queries) == 0 {
		held.since = r.env.Now()
		time.AfterFunc(holdFor, r.release)
	}
	held.queries = append(held.queries, q)
	q.queue.gauge.Inc()
}

// release queues the held reads, or is called again later.
func (r *Registry) release() {
	r.mu.Lock()
	defer r.mu.Unlock()
	held := &r.mu.held
	if r.ctx.Err() == nil && r.isHolding() && r.env.Now().Sub(held.since) < maxHold {
		time.AfterFunc(holdFor, r.release)
		return
	}
	for _, q := range held.queries {
		q.queue.gauge.Dec()
		if q.reads == 0 { // otherwise a new page has needed it
			q.queue.add(q)
		}
	}
	held.queries = nil
}
