package queue

import (
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/que"
)

// Availability is what a customer can expect who begins a conversation in a queue (F16). A higher value is better.
type Availability int

// The values.
const (
	Message Availability = iota // the queue is closed, or it is full or has no agents and then takes only tickets
	Wait                        // the customer waits
	Chat                        // an agent can take the conversation at once
)

// Available returns the availability of a queue. digest is nil if nothing is known about its agents.
func Available(q *centre.Queue, hours centre.Hours, digest *que.Digest, now time.Time) Availability {
	full := Full(q, digest)
	switch {
	case !hours.OpenAt(now), (full || digest.GetUnstaffed()) && q.GetNobody() == centre.Ticket:
		return Message
	case full || !digest.GetFree():
		return Wait
	default:
		return Chat
	}
}

// Condition returns why a queue takes no further live conversation. digest may be nil.
func Condition(q *centre.Queue, hours centre.Hours, digest *que.Digest, now time.Time) (c centre.Condition) {
	if !hours.OpenAt(now) {
		c |= centre.Closed
	}
	if digest.GetUnstaffed() {
		c |= centre.Unstaffed
	}
	if Full(q, digest) {
		c |= centre.Full
	}
	return c
}

// overflowSoon is the longest time until an overflow for which a queue that is closed, full or unstaffed still takes live conversations.
const overflowSoon = 10 * time.Minute

// Destination returns the queue that serves a live conversation which enters a queue now: the queue itself, or, if that is closed, full
// or unstaffed, one of its overflow. later is true if the conversation gets there only after the time of a step.
func Destination(c *centre.Config, queue id.ID, conditionOf func(id.ID) centre.Condition) (to id.ID, later bool) {
	if serving := c.Serving(queue); !serving.IsZero() {
		queue = serving
	}
	if len(c.Queue(queue).GetOverflow()) == 0 || conditionOf(queue) == 0 {
		return queue, false
	}
	for _, waited := range [...]time.Duration{0, overflowSoon} {
		if to, _ := c.Overflow(queue, waited, conditionOf); !to.IsZero() {
			return to, waited > 0
		}
	}
	return queue, false
}

// Full reports whether as many conversations wait in a queue as it allows.
func Full(q *centre.Queue, digest *que.Digest) bool {
	return q.GetMaxWaiting() > 0 && digest.GetWaiting() >= q.GetMaxWaiting()
}
