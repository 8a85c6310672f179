package conversation

import (
	"time"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/rules"
)

// Try returns when a rule would first have acted on a conversation with these events, or the zero time. customer has the present attributes and
// labels of the customer. env has a configuration in which the rule is on, and the present time. Other rules are not run again.
// The patterns have one budget for all events, so the result is unknown if that has skipped the rule.
func Try(rule id.ID, events []event.Event, customer *conv.CustomerAttributes, env entity.Env, budget *rules.Budget) time.Time {
	end, set := env.Now, env.Config.ActiveRules()
	r := set.Rule(rule)
	d := New().draft(entity.Input{}, &env)
	var timer *conv.RuleTimer
	var acted time.Time
	facts := func(why cause, at time.Time) rules.Facts {
		env.Now, d.ruleState = at, &conv.RuleState{CustomerAttributes: customer.GetValues(), CustomerLabels: customer.GetLabels()}
		return d.facts(why, set)
	}
	expire := func(until time.Time) {
		if at := time.UnixMilli(timer.GetAt()); timer != nil && !at.After(until) && acted.IsZero() {
			if f := facts(cause{}, at); d.status != conv.Status_CLOSED && r.StillMatches(&f, budget, timer.AnyByCause) {
				acted = at
			}
			timer = nil
		}
	}
	var causes []cause
	for i := range events {
		e := &events[i]
		if expire(e.At); !acted.IsZero() {
			return acted
		}
		d.apply(e)
		body, _ := e.Body.(*conv.Event)
		if p := body.GetPosted(); e.Seq == 2 && p != nil {
			causes = append(causes, cause{on: rules.Trigger_STARTED, message: p})
		}
		if body.GetBotAssigned().GetFrom() == 2 { // the first status is no change
			d.examinedStatus = d.status
		}
		d.causesOf(body, e.By, func(why cause) { causes = append(causes, why) })
		// Rules run at the end of a decision, and before a resolved conversation is closed.
		if i+1 < len(events) && events[i+1].At.Equal(e.At) && body.GetResolved() == nil && !beginsDecision(&events[i+1]) {
			continue
		}
		if d.examinedStatus != d.status {
			d.examinedStatus, causes = d.status, append(causes, cause{on: rules.Trigger_STATUS})
		}
		for _, why := range causes {
			switch f := facts(why, e.At); {
			case why.on != r.On || !r.Concerns(why.of, why.changed) || !r.Matches(&f, budget):
			case r.AfterMs == 0:
				return e.At
			default:
				timer = &conv.RuleTimer{At: e.At.UnixMilli() + r.AfterMs, AnyByCause: r.AnyByCause(&f)}
			}
		}
		causes = causes[:0]
	}
	expire(end)
	return acted
}

// beginsDecision reports whether an event cannot be part of the decision before it, or follows the point at which rules have run.
func beginsDecision(e *event.Event) bool {
	body, _ := e.Body.(*conv.Event)
	return body.GetRuleActed() != nil || body.GetOffered() != nil || body.GetPosted() != nil && e.Seq > 2
}
