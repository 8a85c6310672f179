package reports

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/routing"
	"parley/gateway/protocol"
	"parley/service"
)

// Bounds of the work for the offers of one agent.
const (
	offersListed     = 200
	offersEvents     = 100_000         // of the agent, and of all colleagues together
	offersColleagues = 200             // whose logs are read
	offersOpenFor    = 7 * time.Minute // after the period, in which an offer gets its outcome
)

// offersOfAgent returns the offers that an agent got in a period, and how often the agent was passed over. It reads the logs of agents.
// An index would have to be written for each offer, with a row for each member who was passed over.
func offersOfAgent(ctx context.Context, x *service.Exec, b *protocol.Offers) (*protocol.OffersOK, *protocol.Error) {
	agent := x.Target.ID
	switch {
	case b.Since < 0:
		return nil, service.Invalid("since").Say("The value of since is not allowed.")
	case b.Until <= b.Since:
		return nil, service.Invalid("until").Say("The time of a report has to end after it begins.")
	case b.Until-b.Since > maxStateMS:
		return nil, service.Invalid("since").Say("The offers to an agent are shown for at most 31 days.")
	}
	offers, bad := pastOffers(ctx, x, agent, b)
	if bad != nil {
		return nil, bad
	}
	ok := &protocol.OffersOK{Offers: []protocol.PastOffer{}}
	counts := map[string]int{}
	for _, o := range slices.Backward(offers) {
		if counts[o.Outcome]++; len(ok.Offers) < offersListed {
			ok.Offers = append(ok.Offers, o)
		}
	}
	ok.Accepted, ok.Declined, ok.Lapsed, ok.Withdrawn = counts["accepted"], counts["declined"], counts["lapsed"], counts["withdrawn"]
	var err error
	if ok.Exclusions, ok.Partial, err = exclusions(ctx, x, agent, b); err != nil {
		return nil, service.Fault(err)
	}
	return ok, nil
}

// releaseOutcomes has no outcome for a reservation that the conversation has refused, because the agent never saw an offer.
var releaseOutcomes = map[agt.ReleaseWhy]string{agt.ReleaseWhy_DECLINED: "declined", agt.ReleaseWhy_LAPSED: "lapsed", agt.ReleaseWhy_VOID: ""}

// pastOffers returns the distributor's offers to an agent in the period, oldest first.
func pastOffers(ctx context.Context, x *service.Exec, agent id.ID, period *protocol.Offers) (offers []protocol.PastOffer, _ *protocol.Error) {
	config, open, read := x.Backend.Config(), map[id.ID]int{}, 0
	for e, err := range agentEvents(ctx, x, agent, period.Since) {
		if err != nil {
			return nil, service.Fault(err)
		}
		at := e.At.UnixMilli()
		if at >= period.Until && (len(open) == 0 || at-period.Until > offersOpenFor.Milliseconds()) {
			break
		}
		if read++; read > offersEvents {
			return nil, service.Invalid("since").Say("The agent had too many conversations in this time. Choose a shorter time.")
		}
		end := func(r []byte, outcome string) {
			if i, ok := open[id.FromBytes(r)]; ok {
				offers[i].Outcome, offers[i].OpenMS = outcome, at-offers[i].At
				delete(open, id.FromBytes(r))
			}
		}
		body, _ := e.Body.(*agt.Event)
		switch b := body.GetBody().(type) {
		case *agt.Event_Reserved:
			if r := b.Reserved; !r.ByName && at < period.Until && config.Sees(x.Caller.ID, id.FromBytes(r.Queue)) {
				open[id.FromBytes(r.R)] = len(offers)
				queue := id.FromBytes(r.Queue)
				offers = append(offers, protocol.PastOffer{
					At: at, Conv: id.Format(id.Conversation, id.FromBytes(r.Conversation)), Outcome: "open",
					Queue: protocol.Named{ID: id.Format(id.Queue, queue), Name: config.Queue(queue).GetName()},
				})
			}
		case *agt.Event_Confirmed:
			end(b.Confirmed.R, "accepted")
		case *agt.Event_Released:
			outcome, known := releaseOutcomes[b.Released.Why]
			if !known {
				outcome = "withdrawn"
			}
			end(b.Released.R, outcome)
		}
	}
	return slices.DeleteFunc(offers, func(o protocol.PastOffer) bool { return o.Outcome == "" }), nil
}

// exclusions counts why an agent was passed over in the period. Each decision is recorded in the log of the agent who got the offer.
func exclusions(ctx context.Context, x *service.Exec, agent id.ID, period *protocol.Offers) (all []protocol.Exclusion, partial bool, _ error) {
	config, counts, read := x.Backend.Config(), map[routing.Reason]int{}, 0
	queues, colleagues := map[id.ID]bool{}, []id.ID{}
	for _, m := range config.Agent(agent).GetQueues() {
		queues[id.FromBytes(m.Queue)] = config.Sees(x.Caller.ID, id.FromBytes(m.Queue))
	}
	for other, a := range config.Agents {
		if other != agent && slices.ContainsFunc(a.Queues, func(m *centre.Member) bool { return queues[id.FromBytes(m.Queue)] }) {
			colleagues = append(colleagues, other)
		}
	}
	slices.SortFunc(colleagues, func(a, b id.ID) int { return bytes.Compare(a[:], b[:]) })
	for i, other := range colleagues {
		if i == offersColleagues || read > offersEvents {
			partial = true
			break
		}
		for e, err := range agentEvents(ctx, x, other, period.Since) {
			if err != nil {
				return nil, false, err
			}
			if read++; e.At.UnixMilli() >= period.Until || read > offersEvents {
				break
			}
			body, _ := e.Body.(*agt.Event)
			if !config.Sees(x.Caller.ID, id.FromBytes(body.GetReserved().GetQueue())) {
				continue
			}
			var record routing.Record
			if err := record.UnmarshalVT(body.GetReserved().GetRecord()); err != nil {
				return nil, false, err
			}
			if i := slices.IndexFunc(record.Excluded, func(e *routing.Excluded) bool { return id.FromBytes(e.Agent) == agent }); i >= 0 {
				counts[record.Excluded[i].Reason]++
			} else if queues[id.FromBytes(body.GetReserved().GetQueue())] && int(record.Candidates)+len(record.Excluded) < int(record.Members) {
				partial = true // the record names only some of those who were passed over
			}
		}
	}
	all = []protocol.Exclusion{}
	for reason, n := range counts {
		all = append(all, protocol.Exclusion{Reason: protocol.Word(reason.String()), Count: n})
	}
	slices.SortFunc(all, func(a, b protocol.Exclusion) int {
		return cmp.Or(cmp.Compare(b.Count, a.Count), cmp.Compare(a.Reason, b.Reason))
	})
	return all, partial || read > offersEvents, nil
}
