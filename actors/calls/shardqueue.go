package calls

import (
	"slices"
	"time"

	"parley/actors"
	"parley/actors/stages"
	"parley/internal/backoff"
)

// shardQueue contains the requests that wait until a shard has a leader, in order. It is guarded by the lock of Calls.
type shardQueue struct {
	asks  []*pendingRequest
	next  time.Time // time of the next attempt
	tries uint      // failed attempts since the last successful one
}

// enqueue adds a request at its position in the order. The lock must be held.
func (c *Calls) enqueue(a *pendingRequest, now time.Time) {
	c.endAttempt(a)
	a.enter(stages.Election, stages.Route{})
	shard := a.request.Shard
	l := &c.queues[shard]
	if len(l.asks) == 0 {
		l.backOff(c, now)
	}
	at, _ := slices.BinarySearchFunc(l.asks, a.order, func(b *pendingRequest, order uint64) int { return int(int64(b.order - order)) })
	l.asks = slices.Insert(l.asks, at, a)
	c.mu.waiting++
	c.waits[shard].Add(1)
	c.scheduleCheck()
}

// backOff schedules the next attempt, with a growing delay.
func (l *shardQueue) backOff(c *Calls, now time.Time) {
	d := backoff.Delay(waitFirst, waitLast, l.tries)
	l.tries++
	l.next = now.Add(backoff.Jitter(d, c.mu.dice.Int64N))
}

// takeAll empties the queue of a shard. The lock must be held.
func (c *Calls) takeAll(shard uint16) []*pendingRequest {
	l := &c.queues[shard]
	asks := l.asks
	l.asks = nil
	c.mu.waiting -= len(asks)
	c.waits[shard].Add(int32(-len(asks)))
	return asks
}

// sendQueued sends the requests that wait for a shard in order, until one of them cannot be sent. The lock must be held.
func (c *Calls) sendQueued(shard uint16, now time.Time) (then []func()) {
	l := &c.queues[shard]
	asks := c.takeAll(shard)
	stuck := now.Before(l.next)
	for _, a := range asks {
		if !now.Before(a.due) {
			then = append(then, c.end(a, a.expired()))
			continue
		}
		if !stuck {
			f, sent := c.send(a, now)
			if sent {
				if f != nil {
					then = append(then, f)
				}
				continue
			}
			stuck = true
			l.backOff(c, now)
		}
		l.asks = append(l.asks, a)
	}
	c.mu.waiting += len(l.asks)
	c.waits[shard].Add(int32(len(l.asks)))
	return then
}

// scheduleCheck schedules checkPending while there are unanswered requests. The lock must be held.
func (c *Calls) scheduleCheck() {
	if c.mu.armed || c.mu.closed || len(c.mu.asks) == 0 && c.mu.waiting == 0 {
		return
	}
	c.mu.armed = true
	d := lookSeldom
	if c.mu.waiting > 0 || c.mu.doubts {
		d = lookOften
	}
	if c.mu.timer == nil {
		c.mu.timer = time.AfterFunc(d, func() {
			c.mu.Lock()
			c.mu.armed = false
			c.mu.Unlock()
			c.checkPending()
		})
		return
	}
	c.mu.timer.Reset(d)
}

// checkPending ends the requests whose deadline has passed, and repeats those that can be repeated.
func (c *Calls) checkPending() {
	now := c.opts.Now()
	c.mu.Lock()
	var then []func()
	if !c.mu.closed {
		then = c.checkUnanswered(now)
		for s := range c.queues {
			if len(c.queues[s].asks) > 0 {
				then = append(then, c.sendQueued(uint16(s), now)...)
			}
		}
		c.scheduleCheck()
	}
	c.mu.Unlock()
	for _, f := range then {
		f()
	}
}

// checkUnanswered checks the requests to peers that may not answer. The lock must be held.
func (c *Calls) checkUnanswered(now time.Time) (then []func()) {
	c.mu.doubts = false
	c.ping(now)
	for _, a := range c.mu.asks {
		if !now.Before(a.due) {
			then = append(then, c.end(a, a.expired()))
			continue
		}
		p := c.mu.peers[a.to]
		if p == nil {
			continue // sent to this node itself
		}
		leader, _ := c.directory.leader(a.request.Shard)
		since, is := p.unresponsiveSince(a, now, leader)
		if !is {
			continue
		}
		switch other := c.mu.peers[leader]; {
		case a.request.Repeatable() && (leader == c.opts.Node || other != nil && other.up && (leader != a.to || p.lost.After(a.sent))):
			c.retryInDoubt(a, "doubt", now)
			c.queues[a.request.Shard].next = now
		case now.Sub(since) >= unknownAfter && a.request.Reads():
			c.metrics.again.WithLabelValues("doubt").Inc()
			c.enqueue(a, now) // it only reads, so it is repeated until its deadline
		case now.Sub(since) >= unknownAfter:
			then = append(then, c.end(a, actors.Response{Err: actors.ErrUnknown}))
		default:
			c.mu.doubts = true
		}
	}
	return then
}
