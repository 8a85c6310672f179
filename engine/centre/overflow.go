package centre

import (
	"slices"
	"time"

	"parley/engine/id"
)

const (
	maxOverflowSteps = 5 // of one queue
	maxOverflowAfter = 7 * day
)

// Condition is a set of reasons why a queue takes no further live conversation. Zero means that it takes one.
type Condition uint32

// The reasons. Their values are stored in the log.
const (
	Closed Condition = 1 << iota
	Unstaffed
	Full
)

// conditions has the condition of each value of OverflowStep.When.
var conditions = map[string]Condition{"closed": Closed, "unstaffed": Unstaffed, "full": Full}

// Word returns the first reason as a value of OverflowStep.When, or "" if there is none.
func (c Condition) Word() string {
	for word, one := range conditions {
		if one == c&-c {
			return word
		}
	}
	return ""
}

// Needs returns the conditions of which one must hold for the step. It is zero if only the time counts.
func (s *OverflowStep) Needs() Condition {
	if s.When == "" && s.AfterMs == 0 {
		return Closed | Unstaffed | Full
	}
	return conditions[s.When]
}

// OverflowAfter returns how long a conversation waits in the queue before a step applies. This is at most the longest wait, which would
// end the conversation.
func (q *Queue) OverflowAfter(s *OverflowStep) time.Duration {
	if q.MaxWaitMs > 0 {
		return or(min(s.AfterMs, q.MaxWaitMs), 0)
	}
	return or(s.AfterMs, 0)
}

func (q *Queue) applies(s *OverflowStep, waited time.Duration, c Condition) bool {
	return waited >= q.OverflowAfter(s) && (s.Needs() == 0 || s.Needs()&c != 0)
}

// Overflows reports whether a step applies to a conversation that has waited so long while the queue is in a condition.
func (q *Queue) Overflows(waited time.Duration, c Condition) bool {
	return slices.ContainsFunc(q.GetOverflow(), func(s *OverflowStep) bool { return q.applies(s, waited, c) })
}

// OverflowsWhen reports whether a step depends on one of the conditions, at once or after its time.
func (q *Queue) OverflowsWhen(c Condition) bool {
	return slices.ContainsFunc(q.GetOverflow(), func(s *OverflowStep) bool { return s.Needs()&c != 0 })
}

// Overflow returns the queue to which a live conversation moves that has waited so long in a queue, or zero if it stays (F66). because is
// the condition for which the step applies. The first step counts that applies and leads to a queue that takes the conversation,
// directly or by the overflow of that queue.
func (c *Config) Overflow(from id.ID, waited time.Duration, conditionOf func(queue id.ID) Condition) (to id.ID, because Condition) {
	seen := []id.ID{from}
	var follow func(id.ID, time.Duration) (id.ID, Condition)
	follow = func(from id.ID, waited time.Duration) (id.ID, Condition) {
		q, condition := c.Queue(from), conditionOf(from)
		for _, s := range q.GetOverflow() {
			to := c.Serving(id.FromBytes(s.Queue))
			if !q.applies(s, waited, condition) || to.IsZero() || slices.Contains(seen, to) {
				continue
			}
			if seen = append(seen, to); conditionOf(to) != 0 {
				to, _ = follow(to, 0)
			}
			if !to.IsZero() {
				return to, condition & s.Needs()
			}
		}
		return id.ID{}, 0
	}
	return follow(from, waited)
}

// OverflowWithoutMembers returns the queue that replaces a queue while that has no members, before its fallback does, or zero if there is
// none. It is the first one with members among the steps that apply at once to an unstaffed queue.
func (c *Config) OverflowWithoutMembers(queue id.ID) id.ID {
	q := c.Queue(queue)
	for _, s := range q.GetOverflow() {
		if to := id.FromBytes(s.Queue); q.applies(s, 0, Unstaffed) && c.Served(to) {
			return to
		}
	}
	return id.ID{}
}

// ValidOverflow reports whether a queue may have the steps. Their queues are checked by the org entity.
func ValidOverflow(steps []*OverflowStep) bool {
	return !slices.ContainsFunc(steps, func(s *OverflowStep) bool {
		return s.When != "" && conditions[s.When] == 0 || s.AfterMs != 0 && (s.AfterMs < second || s.AfterMs > maxOverflowAfter)
	})
}

// OverflowCycle returns the names of the queues on a way from q back to q, or nil if there is none. The way has at least one step of an
// overflow, and may have fallbacks. q replaces its version in queues.
func OverflowCycle(q *Queue, queues map[id.ID]*Queue) []string {
	type place struct {
		queue      id.ID
		overflowed bool
	}
	seen := map[place]bool{}
	var back func(from *Queue, overflowed bool) []string
	back = func(from *Queue, overflowed bool) []string {
		var next []place
		for _, s := range from.GetOverflow() {
			next = append(next, place{id.FromBytes(s.Queue), true})
		}
		for _, to := range append(next, place{id.FromBytes(from.GetFallback()), overflowed}) {
			own := to.queue == id.FromBytes(q.Id)
			if own && to.overflowed {
				return []string{from.Name, q.Name}
			}
			if own || seen[to] {
				continue
			}
			seen[to] = true
			if rest := back(queues[to.queue], to.overflowed); rest != nil {
				return slices.Insert(rest, 0, from.Name)
			}
		}
		return nil
	}
	return back(q, false)
}
