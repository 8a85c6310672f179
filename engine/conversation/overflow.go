package conversation

import (
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

// This file contains overflow (F66). Only a queue knows whether it is full or unstaffed. So an attempt in which a step may apply asks its own
// queue with the Enqueue, and then the queues of the steps, one after the other, until centre.Config.Overflow has all that it needs.

// A conversation that no queue of its overflow has taken asks again after half the time that it has waited, between overflowAgainLeast and
// overflowAgainUsual. Each attempt is written to the log, and many conversations may wait over a weekend. So after an hour it asks again
// after a twelfth of its wait, up to overflowAgainMost.
const (
	overflowAgainLeast = 5 * time.Second
	overflowAgainUsual = 5 * time.Minute
	overflowAgainMost  = time.Hour
)

// planOverflow adds to a wait the times at which a step may begin to apply, and returns the question to the queue if one may apply now.
func (d *draft) planOverflow(wait *conv.Wait, w enqueueOptions) *que.Check {
	q, waited := d.env.Config.Queue(w.queue), d.waited(wait)
	if len(q.Overflow) == 0 {
		return nil
	}
	for _, s := range q.Overflow {
		d.review(wait, wait.EnteredAt+q.OverflowAfter(s).Milliseconds())
	}
	if q.OverflowsWhen(centre.Closed) {
		d.review(wait, d.env.Hours(w.queue).NextClosed(d.env.Now).UnixMilli())
	}
	known := d.knownCondition(w.queue)
	if !q.Overflows(waited, known|centre.Full|centre.Unstaffed) {
		return nil
	}
	if w.stays || w.renewed {
		d.planOverflowAgain(wait, q)
		d.review(wait, wait.EnteredAt+q.MaxWaitMs) // the last chance
		return nil
	}
	// Agents of a closed queue may still accept conversations, and their offers would be faster than the replies. The longest wait would be too.
	if wait.Overflowing = q.Overflows(waited, known) || q.MaxWait() > 0 && waited >= q.MaxWait(); wait.Overflowing {
		d.review(wait, d.after(overflowAgainLeast))
	}
	return &que.Check{N: d.n + 1, WaitedMs: waited.Milliseconds()}
}

// planOverflowAgain adds the time of the next attempt to a wait. There is one when the queue of a step opens, and they are frequent in the
// hour after that, in which its agents arrive.
func (d *draft) planOverflowAgain(wait *conv.Wait, q *centre.Queue) {
	waited, now := d.waited(wait), d.env.Now
	d.review(wait, d.after(min(max(waited/2, overflowAgainLeast), max(waited/12, overflowAgainUsual), overflowAgainMost)))
	for _, s := range q.Overflow {
		switch hours := d.env.Hours(d.env.Config.Serving(idOf(s.Queue))); {
		case !hours.OpenAt(now):
			d.review(wait, hours.NextOpen(now).UnixMilli())
		case hours.Between(now.Add(-overflowAgainMost), now) < overflowAgainMost:
			d.review(wait, d.after(overflowAgainUsual))
		}
	}
}

// overflowVerdict handles a queue's reply to a check: the conversation moves, asks the next queue, or stays. A reply is ignored if the
// conversation has an offer or another attempt by now.
func (d *draft) overflowVerdict(a *entity.Answered, check *que.Check) {
	if d.route != conv.Route_QUEUED || d.queuedN != check.N {
		return
	}
	var reply que.Reply
	if a.Code != "" || reply.UnmarshalVT(a.Reply) != nil {
		reply.Condition = uint32(centre.Unstaffed)
	}
	checked := append(slices.Clip(check.Checked), &que.Checked{Queue: a.Effect.Target.ID.Bytes(), Condition: reply.Condition})
	var unknown id.ID
	conditionOf := func(queue id.ID) centre.Condition {
		known := d.knownCondition(queue)
		if i := slices.IndexFunc(checked, func(c *que.Checked) bool { return idOf(c.Queue) == queue }); i >= 0 {
			return known | centre.Condition(checked[i].Condition)
		}
		if unknown.IsZero() && (known == 0 || len(d.env.Config.Queue(queue).GetOverflow()) > 0) {
			unknown = queue
		}
		return known
	}
	waited := time.Duration(check.WaitedMs) * time.Millisecond
	switch to, because := d.env.Config.Overflow(d.queue, waited, conditionOf); {
	case !unknown.IsZero():
		d.send(id.Queue, unknown, &que.Command{Body: &que.Command_Check{Check: &que.Check{N: check.N, WaitedMs: check.WaitedMs, Checked: checked}}})
	case !to.IsZero() && d.search.r.IsZero(): // an agent who is being asked may not serve the other queue
		d.enqueue(enqueueOptions{again: true, queue: to, overflow: &conv.Overflow{From: d.queue.Bytes(), When: because.Word()}})
	case d.rank.Wait.GetOverflowing() || d.env.Config.Queue(d.queue).Overflows(waited, conditionOf(d.queue)):
		d.enqueue(enqueueOptions{again: true, stays: true})
	}
}

// overflowHome returns the overflow by which the conversation goes to its home, or nil if that has another reason.
func (d *draft) overflowHome(home id.ID) *conv.Overflow {
	if home == d.queue || d.env.Config.Served(d.queue) || home != d.env.Config.OverflowWithoutMembers(d.queue) {
		return nil
	}
	return &conv.Overflow{From: d.queue.Bytes(), When: centre.Unstaffed.Word()}
}

// mayOverflow reports whether a step of the queue's overflow depends on one of the conditions and concerns this conversation.
func (d *draft) mayOverflow(c centre.Condition) bool {
	return !d.ticket() && d.env.Config.Queue(d.queue).OverflowsWhen(c)
}
