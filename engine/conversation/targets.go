package conversation

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/rules"
)

// This file has the service level targets (F75). Clocks calculates them from a view, for pages and for the conversation itself. The conversation
// records them only while a policy or a rule needs their results.

// maxPauses is how many times in the status pending a conversation keeps apart.
const maxPauses = 32

// Clock is the time for a target, in Unix milliseconds. Target is unset if there is none.
type Clock struct {
	Target conv.Target
	Since  int64
	Near   int64 // when half the time is over; 0 while the clock is stopped
	Due    int64
}

// Clocks returns the targets for the next reply and for the resolution. zone finds a time zone by its name.
//
// A target of a policy runs from the customer's message or the start, except in the status pending. The reply target of a queue runs only while
// an agent has a live conversation, and that for the first reply not before the assignment (T20). No clock runs while a bot has it, and all begin at
// the handover (T6).
func Clocks(v *conv.View, c *centre.Config, zone func(string) *time.Location) (reply, resolution Clock) {
	if Ended(v) || v.Status == conv.Status_BOT || v.ReopenedForSide {
		return reply, resolution
	}
	q, policy := c.Queue(idOf(v.Queue)), c.ActiveRules().Rule(idOf(v.Targets.GetPolicy())).Stored()
	clock := func(target conv.Target, since, from, ofPolicy int64, ofQueue time.Duration) Clock {
		length, pauses := time.Duration(ofPolicy)*time.Millisecond, v.Targets.GetPauses()
		if ofPolicy == 0 {
			length, pauses = ofQueue, nil
		} else {
			from = since
		}
		if length == 0 {
			return Clock{Since: since}
		}
		if from == 0 {
			return Clock{Target: target, Since: since}
		}
		var hours centre.Hours
		if ofPolicy == 0 || !policy.CalendarHours {
			hours = c.Hours(idOf(v.Queue), zone).OfReplies()
		}
		return Clock{target, since, elapsed(hours, from, length/2, pauses), elapsed(hours, from, length, pauses)}
	}
	if v.UnansweredSince != 0 {
		target, ofPolicy, from, ofQueue := conv.Target_NEXT_REPLY, policy.GetNextReplyMs(), v.UnansweredSince, q.ReplyTarget(!v.Answered)
		since := max(v.UnansweredSince, v.ReopenedAt)
		// The message of a program sets Answered, but the first reply that a policy has promised is still owed.
		recorded := v.Targets.GetReply()
		if !v.Answered || policy.GetFirstReplyMs() != 0 && recorded.GetTarget() == conv.Target_FIRST_REPLY && recorded.Since == since {
			target, ofPolicy, from = conv.Target_FIRST_REPLY, policy.GetFirstReplyMs(), max(from, v.AssignedAt)
		}
		if v.Kind == conv.Kind_KIND_TICKET {
			ofQueue = 0
		}
		if v.Status != conv.Status_OPEN {
			from = 0
		}
		reply = clock(target, since, from, ofPolicy, ofQueue)
	}
	began := max(v.StartedAt, v.ReopenedAt, v.Bot.GetHandedOverAt())
	resolution = clock(conv.Target_RESOLUTION, began, began, policy.GetResolveMs(), q.ResolveTarget())
	for _, s := range v.Merged {
		reply = reply.orEarlier(s.Reply, s.At, v.Targets.GetPauses())
		resolution = resolution.orEarlier(s.Resolution, s.At, v.Targets.GetPauses())
	}
	return reply, resolution
}

// elapsed returns when so much time will have passed since from, within the hours and outside the pauses; 0 = not soon, or not before the
// present pause ends.
func elapsed(hours centre.Hours, from int64, length time.Duration, pauses []int64) int64 {
	for pause := range slices.Chunk(pauses, 2) {
		ran := hours.Between(time.UnixMilli(from), time.UnixMilli(pause[0]))
		if ran >= length {
			break
		}
		if len(pause) == 1 {
			return 0
		}
		from, length = max(from, pause[1]), length-ran
	}
	if t := hours.After(time.UnixMilli(from), length); !t.IsZero() {
		return t.UnixMilli()
	}
	return 0
}

// clocks is Clocks for the state, with the policy and the pauses of the given targets.
func (c *core) clocks(t *conv.Targets, config *centre.Config, zone func(string) *time.Location) (_, _ Clock) {
	return Clocks(&conv.View{
		Queue: c.queue[:], Status: c.status, Kind: c.kind, Answered: c.answered, Targets: t, Bot: c.bot,
		Merged: c.merged, StartedAt: c.startedAt, ReopenedAt: c.reopenedAt, AssignedAt: c.assignedAt,
		UnansweredSince: c.unansweredSince, ReopenedForSide: c.reopenedForSide,
	}, config, zone)
}

// RecordsTargets reports whether a policy or a rule needs the results of targets.
func RecordsTargets(c *centre.Config) bool {
	set := c.ActiveRules()
	return set.Has(rules.Trigger_POLICY) || actsOnTargets(set)
}

func actsOnTargets(set *rules.Set) bool {
	return set.Has(rules.Trigger_TARGET_NEAR) || set.Has(rules.Trigger_TARGET_MISSED)
}

// TargetsMoved reports whether the configuration gives a target another time than the conversation has recorded. The
// conversation then needs a wake-up, which records the new time.
func (s *State) TargetsMoved(c *centre.Config, zone func(string) *time.Location, now time.Time) bool {
	if s.ended() || !RecordsTargets(c) {
		return false
	}
	reply, resolution := s.clocks(s.targets, c, zone)
	if s.targets == nil {
		// The conversation is older than the rules, or is imported history. A new rule does not act on the past.
		ahead := max(reply.Due, resolution.Due) > now.UnixMilli()
		return ahead && s.imported == nil && actsOnTargets(c.ActiveRules())
	}
	moved := func(was *conv.Clock, is Clock) bool {
		return was.GetResult() != conv.Result_MISSED && (was.GetDue() != is.Due || was.GetNearAt() != is.Near)
	}
	return moved(s.targets.Reply, reply) || moved(s.targets.Resolution, resolution)
}

// settleTargets chooses the policy, and records the clocks and their results. It reports whether something has changed.
func (d *draft) settleTargets() bool {
	if d.reason == conv.CloseReason_MERGED { // its clocks go on in the target, and here again if the merge is undone
		return false
	}
	set, was := d.env.Config.ActiveRules(), d.targets
	change := &conv.TargetsSet{}
	if RecordsTargets(d.env.Config) {
		if was == nil && d.ended() {
			return false
		}
		now := &conv.Targets{Policy: d.policy(set), Pauses: d.pauses(), Reply: was.GetReply()}
		reply, resolution := d.clocks(now, d.env.Config, d.env.Location)
		now.Reply = d.advance(was.GetReply(), reply, d.servedReply(), change)
		now.Resolution = d.advance(was.GetResolution(), resolution, d.servedResolution(), change)
		change.Targets = now
	}
	if sameTargets(was, change.Targets) {
		return false
	}
	d.emitAs(&conv.Event{Body: &conv.Event_TargetsSet{TargetsSet: change}}, event.System, id.ID{})
	if d.route == conv.Route_QUEUED && d.aheadIn(d.env.Config.Queue(d.queue)) != d.rank.AheadMs {
		d.enqueue(enqueueOptions{again: true})
	}
	return true
}

// servedReply reports whether a reply has ended the customer's wait. A message that leaves with its source has got none.
func (d *draft) servedReply() bool {
	withdrawn := d.losesSource() && d.answerAt != d.now()
	return d.unansweredSince == 0 && !d.lastByCustomer && !d.lastByBot() && !withdrawn
}

// servedResolution reports whether the conversation has ended after somebody has worked on it. A resolution that the
// undoing of a merge restores has counted before.
func (d *draft) servedResolution() bool {
	return d.ended() && (d.answered || d.assignedAt != 0) && d.targetTime() >= d.reopenedAt
}

// targetTime returns the time that is compared with the targets. The clocks stand still from the moment at which an
// agent resolves the conversation, and catch up if that is undone.
func (d *draft) targetTime() int64 {
	if d.ended() {
		return cmp.Or(d.endedAt, d.now())
	}
	return cmp.Or(d.resolveRequestedAt, d.now())
}

func sameTargets(a, b *conv.Targets) bool {
	return (a == nil) == (b == nil) && a.GetReply() == b.GetReply() && a.GetResolution() == b.GetResolution() &&
		bytes.Equal(a.GetPolicy(), b.GetPolicy()) && slices.Equal(a.GetPauses(), b.GetPauses())
}

// policy returns the first policy that matches. A conversation that has ended keeps its own.
func (d *draft) policy(set *rules.Set) []byte {
	if d.ended() {
		return d.targets.GetPolicy()
	}
	facts := d.facts(cause{}, set)
	var budget rules.Budget // not that of the rules, or the policy would depend on the length of a message
	p, _ := set.Next(rules.Trigger_POLICY, &facts, &budget, 0)
	for _, skipped := range budget.Skipped() {
		known := slices.Contains(id.ListFromBytes(d.ruleState.GetSkippedPolicies()), skipped.ID)
		if !known && d.env.ClusterVersion >= RuleSkipsSince {
			d.recordSkip(skipped.ID, nil)
		}
	}
	return p.Stored().GetId()
}

// applyActionRefused remembers a skipped policy, which has no action. Each decision tests the
// policies again, and the skip is recorded once.
func (c *core) applyActionRefused(b *conv.ActionRefused, e *event.Event) {
	if b.Action == nil && b.Code == rules.SkippedCode {
		c.changeRuleState(func(s *conv.RuleState) {
			s.SkippedPolicies = append(slices.Clip(s.SkippedPolicies), e.By.ID.Bytes())
		})
	}
}

// pauses returns the times in the status pending, with the present one begun or ended.
func (d *draft) pauses() []int64 {
	pauses := d.targets.GetPauses()
	switch paused := len(pauses)%2 == 1; {
	case d.ended():
		return nil
	case paused == (d.status == conv.Status_PENDING):
		return pauses
	case len(pauses) == 2*maxPauses: // the oldest is moved to the second, which keeps their calendar time
		return append([]int64{pauses[2] - (pauses[1] - pauses[0])}, append(slices.Clip(pauses[3:]), d.now())...)
	}
	return append(slices.Clip(pauses), d.now())
}

// advance returns a clock with its result, or was if nothing has changed. fulfilled is whether a clock that stops now was served. It adds
// new results to the change. A missed target stays missed, also if another policy gives more time.
func (d *draft) advance(was *conv.Clock, c Clock, fulfilled bool, change *conv.TargetsSet) *conv.Clock {
	if c.Target == conv.Target_TARGET_UNSET {
		// A clock keeps its result without a target. Otherwise a rule that changes the policy back and forth would miss it again and again.
		if c.Target = was.GetTarget(); was.GetResult() == conv.Result_RUNNING || was.Since != c.Since {
			c = Clock{}
		}
	}
	at := d.targetTime()
	if was != nil && was.Since != c.Since {
		if late := was.Due != 0 && at > was.Due; was.Result != conv.Result_MISSED && (late || fulfilled) {
			over := &conv.Clock{Target: was.Target, Since: was.Since, Due: was.Due, Result: conv.Result_MET}
			if late { // the wake-up has not come yet
				over.Result = conv.Result_MISSED
			}
			change.Results = append(change.Results, over)
		}
		was = nil
	}
	if c.Since == 0 {
		return nil
	}
	now := &conv.Clock{Target: c.Target, Since: c.Since, NearAt: c.Near, Due: c.Due, Result: was.GetResult()}
	if was != nil && was.Due != c.Due && d.losesSource() { // the result was that of the source
		now.Result = conv.Result_RUNNING
	}
	switch {
	case c.Due != 0 && c.Due <= at:
		now.Result = conv.Result_MISSED
	case c.Near != 0 && c.Near <= at:
		now.Result = cmp.Or(now.Result, conv.Result_NEAR)
	}
	switch {
	case now.Result < was.GetResult():
	case now.Result != was.GetResult():
		if now.Result != conv.Result_MISSED || !d.missedElsewhere(c) {
			change.Results = append(change.Results, now)
		}
	case was != nil && was.Target == now.Target && was.NearAt == now.NearAt && was.Due == now.Due:
		return was
	}
	return now
}

// targetDeadline is when the next target is near or missed.
func (c *core) targetDeadline() (first int64) {
	if c.reason == conv.CloseReason_MERGED || c.resolveRequestedAt != 0 {
		return 0
	}
	for _, clock := range [...]*conv.Clock{c.targets.GetReply(), c.targets.GetResolution()} {
		at := clock.GetNearAt()
		if clock.GetResult() == conv.Result_NEAR {
			at = clock.Due
		}
		if at != 0 && clock.Result != conv.Result_MISSED && (first == 0 || at < first) {
			first = at
		}
	}
	return first
}

// aheadIn returns Rank.AheadMs for a queue. In one that serves by the time left, a conversation is as old as one without a policy that is due
// at the same time. So the distributor needs no second order, and queues of both kinds can share agents.
func (d *draft) aheadIn(q *centre.Queue) int64 {
	if due := d.targets.GetReply().GetDue(); due != 0 && q.GetOrder() == centre.ByDue {
		return d.rank.SinceMs + q.ReplyLimit().Milliseconds() - due
	}
	return max(d.rank.AheadMs, 0) // it stays ahead in another queue or without its policy, but not behind
}
