package conversation

import (
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

// planWait returns what depends on time in the next attempt, or nil if the queue has no such setting. since is the beginning of the
// conversation's age. check is not nil if the conversation may overflow now.
func (d *draft) planWait(w enqueueOptions, since int64) (wait *conv.Wait, check *que.Check) {
	q := d.env.Config.Queue(w.queue)
	if len(q.GetOverflow()) == 0 && q.GetLastAgentMs() == 0 && q.GetRankWaitMs() == 0 && q.GetRaiseAfterMs() == 0 {
		return nil, nil
	}
	wait, last := &conv.Wait{EnteredAt: d.now()}, w.lastAgent
	if old := d.rank.Wait; old != nil && w.again && w.queue == d.queue && !d.env.TooFar(old.EnteredAt, 0) {
		wait.EnteredAt, last = old.EnteredAt, idOf(old.LastAgent)
	}
	if q.RaiseAfterMs > 0 {
		if d.had { // its age includes the time with an agent
			since = wait.EnteredAt
		}
		wait.Raised = d.now() >= since+q.RaiseAfterMs
		d.review(wait, since+q.RaiseAfterMs)
	}
	if d.ticket() { // nobody waits for an answer at once
		return wait, nil
	}
	if _, serves := d.env.Config.Serves(last, w.queue); serves && last != w.exclude && d.now() < wait.EnteredAt+q.LastAgentMs {
		wait.LastAgent, wait.LastAgentUntil = last.Bytes(), wait.EnteredAt+q.LastAgentMs
	}
	if d.now() < wait.EnteredAt+q.RankWaitMs {
		wait.RankUntil = wait.EnteredAt + q.RankWaitMs
	}
	return wait, d.planOverflow(wait, w)
}

// lastAgentForNext returns the agent whom the conversation that follows this one asks first (F64), or nil if no queue has that setting.
func (d *draft) lastAgentForNext() []byte {
	if !d.env.Config.AsksLastAgent() {
		return nil
	}
	return d.lastAgent.Bytes()
}

// review has the conversation begin another attempt at a time, unless that has passed or an earlier one is planned.
func (d *draft) review(wait *conv.Wait, at int64) {
	if at > d.now() && (wait.ReviewAt == 0 || at < wait.ReviewAt) {
		wait.ReviewAt = at
	}
}

// reviewDeadline is the time of the next attempt. An open offer is not interrupted, because its end begins an attempt anyway.
func (c *core) reviewDeadline() int64 {
	if c.route != conv.Route_QUEUED {
		return 0
	}
	return c.rank.GetWait().GetReviewAt()
}

// waited returns how long the conversation has been in its queue.
func (d *draft) waited(wait *conv.Wait) time.Duration {
	return time.Duration(max(0, d.now()-wait.EnteredAt)) * time.Millisecond
}

// knownCondition returns the part of a queue's condition that follows from the configuration.
func (d *draft) knownCondition(queue id.ID) (c centre.Condition) {
	if !d.env.Hours(queue).OpenAt(d.env.Now) {
		c |= centre.Closed
	}
	if !d.env.Config.Served(queue) {
		c |= centre.Unstaffed
	}
	return c
}
