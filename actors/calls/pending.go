package calls

import (
	"time"

	"parley/actors"
	"parley/actors/stages"
	"parley/engine/id"
)

// pendingRequest is an unanswered request.
type pendingRequest struct {
	request actors.Request
	due     time.Time
	order   uint64    // requests that wait for the same shard are sent in this order
	attempt uint64    // number of the current attempt
	to      id.ID     // node to which it was sent; zero = it waits
	sent    time.Time // time of the current attempt
	doubt   bool      // an earlier attempt may have been executed
	size    int

	reported stages.Report // the leader's times for the current attempt
}

// enter begins a stage in which the request is at the leader of the route, or at none.
func (a *pendingRequest) enter(s stages.Stage, r stages.Route) {
	r.Entity, r.Shard = a.request.Target, a.request.Shard
	a.request.Timer.Send(s, r)
}

// report takes over the times that the leader has measured so far. The lock must be held.
func (a *pendingRequest) report(r stages.Report) {
	a.request.Timer.Merge(a.reported, r)
	a.reported = r
}

// begin sends a new request, or queues it behind other requests that wait for the same shard. The lock must be held.
func (c *Calls) begin(a *pendingRequest, now time.Time) (then func()) {
	l := &c.queues[a.request.Shard]
	if len(l.asks) == 0 {
		then, sent := c.send(a, now)
		if sent {
			return then
		}
	}
	if c.mu.waiting >= bound(c.opts.InFlight, a.request.Inner) {
		return c.end(a, busy)
	}
	c.enqueue(a, now)
	return nil
}

var busy = actors.Response{Err: actors.ErrBusy, RetryAfter: busyFor}

// bound returns the part of a limit that may be used. Clients must leave a quarter to the cluster itself.
func bound(limit int, inner bool) int {
	if inner {
		return limit
	}
	return limit * 3 / 4
}

// end removes a request and returns the function that answers its caller. The lock must be held.
func (c *Calls) end(a *pendingRequest, r actors.Response) func() {
	c.endAttempt(a)
	c.metrics.ended.WithLabelValues(resultName(&r)).Inc()
	return func() { a.request.Done(r) }
}

// endAttempt ends the current attempt, so that its answer is ignored. The lock must be held.
func (c *Calls) endAttempt(a *pendingRequest) {
	if c.mu.asks[a.attempt] != a {
		return
	}
	delete(c.mu.asks, a.attempt)
	if p := c.mu.peers[a.to]; p != nil {
		p.inFlight--
		p.bytes -= a.size
	}
	a.to = id.ID{}
	c.metrics.waiting.Dec()
}

// retryInDoubt sends a request again although it may have been executed. The lock must be held.
func (c *Calls) retryInDoubt(a *pendingRequest, why string, now time.Time) {
	a.doubt = true
	c.metrics.again.WithLabelValues(why).Inc()
	c.enqueue(a, now)
}

// expired returns the response to a request whose deadline has passed. A request that only reads has certainly changed nothing.
func (a *pendingRequest) expired() actors.Response {
	if (a.doubt || !a.to.IsZero()) && !a.request.Reads() {
		return actors.Response{Err: actors.ErrUnknown}
	}
	return actors.Response{Err: actors.ErrNotHere}
}

func resultName(r *actors.Response) string {
	switch r.Err {
	case nil:
		if r.Code != "" {
			return "refused"
		}
		return "done"
	case actors.ErrBusy:
		return "busy"
	case actors.ErrNotHere:
		return "not_here"
	case actors.ErrUnknown:
		return "unknown"
	}
	return "failed"
}
