package reports

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/engine/routing"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/wire"
)

// Bounds of the work for one explanation.
const (
	whyDecisions = 10
	whyRules     = 50
	whyEvents    = 5000 // of the conversation, and of an agent around the time of an offer
	whyPage      = 250
	whySkew      = time.Minute // by which the times of the agent's event and the conversation's may differ
)

// why explains to whom a conversation was offered, and why it still waits.
func why(ctx context.Context, x *service.Exec, _ *protocol.OfConv) (*protocol.WhyOK, *protocol.Error) {
	target, v := x.Target, x.Conv
	ok := &protocol.WhyOK{Decisions: []protocol.Decision{}}
	offers, err := lastOffers(ctx, x, target, v.Seq, ok)
	if err != nil {
		return nil, service.Fault(err)
	}
	config := x.Backend.Config()
	for _, o := range offers {
		record, _ := recordOf(ctx, x, o) // without it the criterion is unknown
		d := wire.Decision(o.at, o.agent, o.outcome, record, config)
		d.Automatic = o.automatic
		ok.Decisions = append(ok.Decisions, d)
	}
	if ok.Inactive, err = parkedAsInactive(ctx, x, target, v); err != nil {
		return nil, service.Fault(err)
	}
	if v.Route == conv.Route_QUEUED {
		explainWait(ctx, x, v, ok)
		ok.Raised, ok.Blocked = v.Rank.GetWait().GetRaised(), overflowBlocked(ctx, x, v)
	}
	ok.Text = wire.WhyText(ok, v, config)
	return ok, nil
}

// offer is an offer of the distributor in the log of a conversation.
type offer struct {
	at        int64
	agent, r  id.ID
	outcome   string
	automatic bool
}

var outcomes = map[conv.OfferEnd]string{conv.OfferEnd_DECLINED: "declined", conv.OfferEnd_LAPSED: "lapsed"}

// lastOffers returns the newest offers among the events up to seq, oldest first. It adds the overflows and the rules of that time to ok.
func lastOffers(ctx context.Context, x *service.Exec, target id.Ref, seq uint64, ok *protocol.WhyOK) (offers []offer, _ error) {
	ends, automatic := map[id.ID]string{}, map[id.ID]bool{}
	end := func(r []byte, outcome string) {
		if ends[id.FromBytes(r)] = outcome; outcome == "" {
			ends[id.FromBytes(r)] = "withdrawn"
		}
	}
	add := func(e *event.Event, agent, r []byte) {
		o := offer{e.At.UnixMilli(), id.FromBytes(agent), id.FromBytes(r), ends[id.FromBytes(r)], automatic[id.FromBytes(r)]}
		o.outcome = cmp.Or(o.outcome, "open")
		offers = append(offers, o)
	}
	for before := seq + 1; before > 1 && seq+1-before < whyEvents && len(offers) < whyDecisions; before -= min(before, whyPage) {
		events, err := x.Backend.History(ctx, actors.History{Target: target, Before: before, Limit: whyPage})
		if err != nil {
			return nil, err
		}
		for i := range slices.Backward(events) {
			body, _ := events[i].Body.(*conv.Event)
			switch b := body.GetBody().(type) {
			case *conv.Event_Assigned:
				end(b.Assigned.R, "accepted")
				automatic[id.FromBytes(b.Assigned.R)] = b.Assigned.Automatic
			case *conv.Event_OfferEnded:
				end(b.OfferEnded.R, outcomes[b.OfferEnded.Why])
			case *conv.Event_InvitationEnded:
				end(b.InvitationEnded.R, outcomes[b.InvitationEnded.Why])
			case *conv.Event_RuleActed:
				if len(ok.Rules) < whyRules {
					ok.Rules = slices.Insert(ok.Rules, 0, protocol.RuleRun{At: events[i].At.UnixMilli(), Rule: wire.Named(events[i].By.ID, x.Backend.Config())})
				}
			case *conv.Event_Offered:
				add(&events[i], b.Offered.Agent, b.Offered.R)
			case *conv.Event_Queued:
				if b.Queued.Overflow != nil && len(ok.Overflows) < whyDecisions {
					ok.Overflows = slices.Insert(ok.Overflows, 0, wire.Overflowed(events[i].At.UnixMilli(), b.Queued, x.Backend.Config()))
				}
			case *conv.Event_Invited:
				if b.Invited.Unattended {
					add(&events[i], b.Invited.Agent, b.Invited.R)
				}
			}
		}
	}
	offers = offers[:min(len(offers), whyDecisions)]
	slices.Reverse(offers)
	return offers, nil
}

// recordOf returns the distributor's record of an offer, or nil if it is not found. The record is in the agent's log, which is searched by time,
// so that routing does not have to store its position.
func recordOf(ctx context.Context, x *service.Exec, o offer) (*routing.Record, error) {
	read := 0
	for e, err := range agentEvents(ctx, x, o.agent, o.at-whySkew.Milliseconds()) {
		if read++; err != nil || read > whyEvents || e.At.Add(-whySkew).UnixMilli() > o.at {
			return nil, err
		}
		if body, _ := e.Body.(*agt.Event); bytes.Equal(body.GetReserved().GetR(), o.r[:]) {
			record := &routing.Record{}
			return record, record.UnmarshalVT(body.GetReserved().Record)
		}
	}
	return nil, nil
}

// parkedAsInactive reports whether a conversation is pending because its customer was silent (T23).
func parkedAsInactive(ctx context.Context, x *service.Exec, target id.Ref, v *conv.View) (bool, error) {
	if v.Status != conv.Status_PENDING {
		return false, nil
	}
	events, err := x.Backend.History(ctx, actors.History{Target: target, Before: v.Seq + 1, Limit: whyPage})
	for _, e := range slices.Backward(events) {
		if body, _ := e.Body.(*conv.Event); body.GetStatusSet() != nil {
			return body.GetStatusSet().Inactive, nil
		}
	}
	return false, err
}

// explainWait sets why a conversation has no offer. It sets nothing if the distributor has to be asked and does not answer.
func explainWait(ctx context.Context, x *service.Exec, v *conv.View, ok *protocol.WhyOK) {
	config, queue, now := x.Backend.Config(), id.FromBytes(v.Queue), x.Now().UnixMilli()
	required := slices.DeleteFunc(slices.Clone(v.Rank.GetSkills()), func(r *centre.Requirement) bool { return !r.Applies(now) })
	switch unmet := config.Unmet(queue, required); {
	case v.Rank.GetPullOnly() || config.Queue(queue).GetPullOnly():
		ok.Waits = "pull_only"
		return
	case !config.Served(queue):
		ok.Waits = "no_members"
		return
	case len(unmet) > 0:
		ok.Waits, ok.Lacks = "lacks_skills", wire.Requirements(unmet)
		return
	}
	e, err := x.Backend.Explain(ctx, routing.NewWaiting(queue, &que.Entry{Conversation: v.Id, Rank: v.Rank}))
	if err != nil {
		return
	}
	ok.Waits, ok.Until = protocol.Word(e.Cause.String()), e.Until
	for _, member := range e.Excluded {
		ok.Passed = append(ok.Passed, wire.Passed(id.FromBytes(member.Agent), member.Reason, config))
	}
	if len(e.Awaited) > 0 {
		ok.WaitsFor = new(wire.Named(id.FromBytes(e.Awaited), config))
	}
	if e.Cause == routing.Explanation_NOBODY_ACCEPTS {
		ok.Lacks = wire.Requirements(required)
	}
}

// overflowBlocked reports whether a step of the overflow applies to a waiting conversation and no queue takes it.
func overflowBlocked(ctx context.Context, x *service.Exec, v *conv.View) bool {
	config, own, wait := x.Backend.Config(), id.FromBytes(v.Queue), v.Rank.GetWait()
	if wait == nil || v.Rank.Ticket || len(config.Queue(own).GetOverflow()) == 0 {
		return false
	}
	conditionOf, waited := x.Conditions(ctx, config), max(0, x.Now().Sub(time.UnixMilli(wait.EnteredAt)))
	to, _ := config.Overflow(own, waited, conditionOf)
	return to.IsZero() && config.Queue(own).Overflows(waited, conditionOf(own)&^centre.Full) // it may be full only for later ones
}
