package service

import (
	"bytes"
	"context"
	"slices"
	"time"

	"parley/actors"
	"parley/engine/agent"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/routing"
	"parley/gateway/protocol"
	"parley/service/wire"
)

// Bounds of the work for one explanation.
const (
	whyDecisions = 10
	whyRules     = 50
	whyEvents    = 5000 // of the conversation, and of an agent around the time of an offer
	whyPage      = 250
	whyMembers   = 200 // whose state is read
	whyPassed    = 20
	whySkew      = time.Minute // by which the times of the agent's event and the conversation's may differ
)

// why explains to whom a conversation was offered, and why it still waits.
func why(ctx context.Context, x *Exec, b *protocol.OfConv) (*protocol.WhyOK, *protocol.Error) {
	var r reader
	target := r.conv(b.Conv)
	if r.err != nil {
		return nil, r.err
	}
	v, bad := x.view(ctx, target.ID)
	if bad != nil {
		return nil, bad
	}
	ok := &protocol.WhyOK{Decisions: []protocol.Decision{}}
	offers, err := x.lastOffers(ctx, target, v.Seq, ok)
	if err != nil {
		return nil, Fault(err)
	}
	config := x.Backend.Config()
	for _, o := range offers {
		record, _ := x.recordOf(ctx, o) // without it the criterion is unknown
		d := wire.Decision(o.at, o.agent, o.outcome, record, config)
		d.Automatic = o.automatic
		ok.Decisions = append(ok.Decisions, d)
	}
	if ok.Inactive, err = x.parkedAsInactive(ctx, target, v); err != nil {
		return nil, Fault(err)
	}
	if v.Route == conv.Route_QUEUED {
		if err := x.explainWait(ctx, v, ok); err != nil {
			return nil, Fault(err)
		}
		ok.Raised, ok.Blocked = v.Rank.GetWait().GetRaised(), x.overflowBlocked(ctx, v)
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
func (x *Exec) lastOffers(ctx context.Context, target id.Ref, seq uint64, ok *protocol.WhyOK) (offers []offer, _ error) {
	ends, automatic := map[id.ID]string{}, map[id.ID]bool{}
	end := func(r []byte, outcome string) {
		if ends[id.FromBytes(r)] = outcome; outcome == "" {
			ends[id.FromBytes(r)] = "withdrawn"
		}
	}
	add := func(e *event.Event, agent, r []byte) {
		o := offer{e.At.UnixMilli(), id.FromBytes(agent), id.FromBytes(r), ends[id.FromBytes(r)], automatic[id.FromBytes(r)]}
		if o.outcome == "" {
			o.outcome = "open"
		}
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
func (x *Exec) recordOf(ctx context.Context, o offer) (*routing.Record, error) {
	read := 0
	for e, err := range x.agentEvents(ctx, o.agent, o.at-whySkew.Milliseconds()) {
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
func (x *Exec) parkedAsInactive(ctx context.Context, target id.Ref, v *conv.View) (bool, error) {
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

// explainWait sets why a conversation has no offer. It reads the state of some members who have the required skills.
func (x *Exec) explainWait(ctx context.Context, v *conv.View, ok *protocol.WhyOK) error {
	config, queue, now := x.Backend.Config(), id.FromBytes(v.Queue), x.Now().UnixMilli()
	required := slices.DeleteFunc(slices.Clone(v.Rank.GetSkills()), func(r *centre.Requirement) bool { return !r.Applies(now) })
	skilled := slices.DeleteFunc(config.Members(queue), func(a id.ID) bool {
		levels := centre.LevelsOf(config.Agent(a).Skills)
		return slices.ContainsFunc(required, func(r *centre.Requirement) bool { return !levels.Meets(r) })
	})
	switch {
	case v.Rank.GetPullOnly() || config.Queue(queue).GetPullOnly():
		ok.Waits = "pull_only"
		return nil
	case !config.Served(queue):
		ok.Waits = "no_members"
		return nil
	case len(skilled) == 0:
		if missing := slices.DeleteFunc(slices.Clone(required), config.HighestLevels(queue).Meets); len(missing) > 0 {
			required = missing // otherwise nobody has all of them
		}
		ok.Waits, ok.Lacks = "lacks_skills", wire.Requirements(required)
		return nil
	}
	read, accepting, free := skilled[:min(len(skilled), whyMembers)], false, false
	awaited := awaitedAgents{view: v, config: config, now: now}
	if last := slices.Index(skilled, id.FromBytes(v.Rank.GetWait().GetLastAgent())); last >= len(read) {
		read[0] = skilled[last]
	}
	for _, a := range read {
		view, err := x.Backend.View(ctx, id.Ref{Kind: id.Agent, ID: a})
		if err != nil {
			return err
		}
		state, _ := view.(*agt.View)
		accepting = accepting || state.GetPresence() == agt.Presence_ACCEPTING
		candidate := agent.CandidateOf(a, state, config)
		reason := candidate.Obstacle(queue, v.Rank.GetTicket())
		awaited.add(&candidate, reason)
		if free = free || reason == routing.Reason_REASON_UNSET; reason != routing.Reason_REASON_UNSET && len(ok.Passed) < whyPassed {
			ok.Passed = append(ok.Passed, wire.Passed(a, reason, config))
		}
	}
	switch {
	case awaited.explain(ok):
	case free:
		ok.Waits = "its_turn"
	case len(read) < len(skilled): // the reason is unknown
	case accepting:
		ok.Waits = "no_room"
	default:
		ok.Waits, ok.Lacks = "nobody_accepts", wire.Requirements(required)
	}
	return nil
}
