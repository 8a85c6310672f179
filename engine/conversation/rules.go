package conversation

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/msg/conv"
	"parley/engine/rules"
)

// automate runs the rules on the events of the decision so far, and updates the targets. Each of the two can give the other more to do.
func (d *draft) automate() {
	if d.env.Config.ActiveRules() == nil && d.targets == nil || d.env.ClusterVersion < 4 {
		return
	}
	for d.runRules(); d.settleTargets(); {
		d.runRules()
	}
}

// runRules runs the rules on the events that they have not seen, including those of their own actions.
func (d *draft) runRules() {
	set := d.env.Config.ActiveRules()
	if set == nil || d.env.ClusterVersion < 4 {
		return
	}
	react := func(why cause) { d.react(set, why) }
	for d.deletedAt == 0 && !d.muted && d.reason != conv.CloseReason_BANNED && !d.isMerged() {
		switch {
		case d.examined < len(d.out.Events):
			e := d.out.Events[d.examined]
			d.examined++
			if body := e.Body.(*conv.Event); body.GetStarted() != nil {
				react(cause{on: rules.Trigger_STARTED, message: d.firstMessage()})
			} else {
				d.causesOf(body, cmp.Or(e.By, d.sender), react)
			}
		case d.examinedStatus != d.status:
			d.examinedStatus = d.status
			react(cause{on: rules.Trigger_STATUS})
		default:
			return
		}
	}
}

// firstMessage returns the message with which this decision starts the conversation. It is nil in
// the ticket for a side conversation.
func (d *draft) firstMessage() *conv.Posted {
	if len(d.out.Events) < 2 {
		return nil
	}
	return d.out.Events[1].Body.(*conv.Event).GetPosted()
}

// react runs the rules of one trigger in their order. Each sees what those before it have done.
func (d *draft) react(set *rules.Set, why cause) {
	if !set.Has(why.on) {
		return
	}
	for from := 0; ; {
		facts := d.facts(why, set)
		known := len(d.budget.Skipped())
		var r *rules.Compiled
		r, from = set.Next(why.on, &facts, &d.budget, from)
		d.recordSkipped(known)
		switch {
		case r == nil:
			return
		case d.hasActed(r.ID), !r.Concerns(why.of, why.changed):
		case d.inbox.OfLoadTest(): // a rule could hand a simulated customer to a real agent
		case r.AfterMs == 0:
			d.act(r)
		case d.status != conv.Status_CLOSED:
			d.schedule(&conv.RuleTimer{Rule: r.Id, At: d.now() + r.AfterMs, AnyByCause: r.AnyByCause(&facts)})
		}
	}
}

// RuleSkipsSince is the cluster version from which skipped rules are recorded.
const RuleSkipsSince = 7

// recordSkipped refuses the first action of each rule that the budget has skipped, after the known ones.
func (d *draft) recordSkipped(known int) {
	if d.env.ClusterVersion < RuleSkipsSince {
		return
	}
	for _, r := range d.budget.Skipped()[known:] {
		d.recordSkip(r.ID, r.Actions[0])
	}
}

func (d *draft) recordSkip(rule id.ID, first *act.Action) {
	refused := &conv.ActionRefused{Action: first, Code: rules.SkippedCode}
	d.emitAs(&conv.Event{Body: &conv.Event_ActionRefused{ActionRefused: refused}}, event.Rule(rule), id.ID{})
}

func (c *core) hasActed(rule id.ID) bool {
	return slices.ContainsFunc(c.ruleState.GetActed(), func(b []byte) bool { return idOf(b) == rule })
}

// act runs the actions of a rule as if it had sent their commands. A refused action is recorded, and the others run.
func (d *draft) act(r *rules.Compiled) {
	by, actor := d.in.By, d.actor
	d.in.By, d.actor = event.Rule(r.ID), event.Rule(r.ID)
	d.emit(&conv.Event{Body: &conv.Event_RuleActed{RuleActed: &conv.RuleActed{Rule: r.Id}}})
	for _, a := range inOrder(r.Actions) {
		if refusal := d.runAction(nil, a, 0); refusal != nil {
			d.actionRefused(a, refusal.Code)
		}
	}
	d.in.By, d.actor = by, actor
}

func (d *draft) schedule(t *conv.RuleTimer) {
	d.emitAs(&conv.Event{Body: &conv.Event_RuleScheduled{RuleScheduled: t}}, event.Rule(idOf(t.Rule)), id.ID{})
}

// ruleDeadline is when the next rule with a delay acts.
func (c *core) ruleDeadline() int64 {
	if timers := c.ruleState.GetTimers(); len(timers) > 0 {
		return timers[0].At
	}
	return 0
}

// runDelayedRules runs the rules whose delay is over, as they are configured by now.
func (d *draft) runDelayedRules() {
	set := d.env.Config.ActiveRules()
	for due := d.ruleDeadline(); due != 0 && due <= d.now(); due = d.ruleDeadline() {
		t := d.ruleState.Timers[0]
		r, facts := set.Rule(idOf(t.Rule)), d.facts(cause{}, set)
		known := len(d.budget.Skipped())
		if r != nil && r.AfterMs > 0 && !d.muted && r.StillMatches(&facts, &d.budget, t.AnyByCause) {
			d.act(r)
			d.runRules()
		} else {
			d.recordSkipped(known)
			d.schedule(&conv.RuleTimer{Rule: t.Rule})
		}
	}
}

// renewRuleTimers shortens the timers that end later than the delay of their rule allows.
func (d *draft) renewRuleTimers() {
	for _, t := range d.ruleState.GetTimers() {
		if ms := d.env.Config.Rules[idOf(t.Rule)].GetAfterMs(); ms > 0 && d.env.TooFar(t.At, time.Duration(ms)*time.Millisecond) {
			d.schedule(&conv.RuleTimer{Rule: t.Rule, At: d.now() + ms, AnyByCause: t.AnyByCause})
		}
	}
}

// changeRuleState replaces the state of the rules by a changed copy, which shares its slices.
func (c *core) changeRuleState(change func(*conv.RuleState)) {
	old := c.ruleState
	s := &conv.RuleState{
		Timers: old.GetTimers(), Acted: old.GetActed(), Replies: old.GetReplies(),
		CustomerAttributes: old.GetCustomerAttributes(), CustomerLabels: old.GetCustomerLabels(),
		SkippedPolicies: old.GetSkippedPolicies(),
	}
	change(s)
	if c.ruleState = s; s.SizeVT() == 0 {
		c.ruleState = nil
	}
}

func (c *core) applyCustomerAttributesSet(b *conv.CustomerAttributes) {
	c.changeRuleState(func(s *conv.RuleState) {
		s.CustomerAttributes, s.CustomerLabels = b.Values, b.Labels
	})
}

func (c *core) applyRuleActed(b *conv.RuleActed) {
	c.changeRuleState(func(s *conv.RuleState) {
		s.Timers, s.Acted = withoutTimer(s.Timers, b.Rule), append(slices.Clip(s.Acted), b.Rule)
	})
}

func (c *core) applyRuleScheduled(b *conv.RuleTimer) {
	c.changeRuleState(func(s *conv.RuleState) {
		s.Timers = withoutTimer(s.Timers, b.Rule)
		if b.At != 0 {
			s.Timers = append(s.Timers, b)
			slices.SortStableFunc(s.Timers, func(x, y *conv.RuleTimer) int {
				return cmp.Compare(x.At, y.At)
			})
		}
	})
}

func withoutTimer(all []*conv.RuleTimer, rule []byte) []*conv.RuleTimer {
	ofRule := func(t *conv.RuleTimer) bool { return bytes.Equal(t.Rule, rule) }
	return slices.DeleteFunc(slices.Clone(all), ofRule)
}

// noteCause lets the rules that have acted act again after a new cause: what a person or a program does, a change of the customer's
// attributes or labels, the end of a snooze, or a target that is near or missed. All else may follow from a rule, also by way of a timer or another
// entity, so rules cannot keep each other going.
func (c *core) noteCause(body *conv.Event, by event.Author) {
	isNew := false
	switch b := body.GetBody().(type) {
	case *conv.Event_Posted, *conv.Event_Assigned, *conv.Event_Labelled, *conv.Event_AttributesSet, *conv.Event_Rated, *conv.Event_StatusSet,
		*conv.Event_Resolved, *conv.Event_Unassigned, *conv.Event_Transferred, *conv.Event_Seeking:
		isNew = by.IsAgent() || by.IsProgram() || by.IsCustomer() && !body.GetPosted().GetNotice()
	case *conv.Event_CustomerAttributesSet, *conv.Event_Reopened:
		isNew = true
	case *conv.Event_TargetsSet:
		isNew = slices.ContainsFunc(b.TargetsSet.Results, func(clock *conv.Clock) bool { return clock.Result != conv.Result_MET })
	}
	replied := by.IsAgent() && body.GetPosted() != nil && !body.GetPosted().Note
	if isNew && len(c.ruleState.Acted) > 0 || replied && c.ruleState.Replies > 0 {
		c.changeRuleState(func(s *conv.RuleState) {
			if s.Acted = nil; replied {
				s.Replies = 0
			}
		})
	}
}
