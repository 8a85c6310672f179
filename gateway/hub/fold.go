package hub

import (
	"bytes"
	"slices"

	"parley/engine/agent"
	"parley/engine/event"
	"parley/engine/msg/agt"
)

// applyAgentEvent applies an event to an agent's view, so that an offer is shown immediately. The result is replaced by the next
// view of the agent.
func applyAgentEvent(v *agt.View, e *event.Event, m *agt.Event) *agt.View {
	if v == nil || e.Seq <= v.Version {
		return v
	}
	n := shallowCopy(v)
	n.Reservations = slices.Clone(v.Reservations)
	n.Version = e.Seq
	at := func(r []byte) int {
		return slices.IndexFunc(n.Reservations, func(x *agt.Reservation) bool { return bytes.Equal(x.R, r) })
	}
	switch b := m.Body.(type) {
	case *agt.Event_Reserved:
		r := b.Reserved
		n.Reservations = append(n.Reservations, &agt.Reservation{
			R: r.R, Conversation: r.Conversation, N: r.N, Queue: r.Queue, Weight: r.Weight, Since: e.At.UnixMilli(), Until: r.Until, Ask: r.Ask, Ticket: r.Ticket,
		})
		*held(n, r.Ticket) += r.Weight
	case *agt.Event_Confirmed:
		if i := at(b.Confirmed.R); i >= 0 {
			n.Reservations[i] = event.Clone(n.Reservations[i])
			n.Reservations[i].Confirmed, n.Reservations[i].Since = true, e.At.UnixMilli()
		}
	case *agt.Event_Released:
		if i := at(b.Released.R); i >= 0 {
			*held(n, n.Reservations[i].Ticket) -= n.Reservations[i].Weight
			n.Reservations = slices.Delete(n.Reservations, i, i+1)
		}
		if w := b.Released.WrapUp; w != nil {
			n.WrapUps, n.Workload = append(slices.Clip(n.WrapUps), w), n.Workload+w.Weight
		}
	case *agt.Event_WrapUpEnded:
		if i := slices.IndexFunc(n.WrapUps, func(w *agt.WrapUp) bool { return bytes.Equal(w.Conversation, b.WrapUpEnded.Conversation) }); i >= 0 {
			n.Workload -= n.WrapUps[i].Weight
			n.WrapUps = slices.Delete(slices.Clone(n.WrapUps), i, i+1)
		}
	case *agt.Event_PresenceSet:
		p := b.PresenceSet
		if !agent.Continues(n.Presence, n.Reason, p) {
			n.PresenceSince = e.At.UnixMilli()
		}
		n.Presence, n.Reason, n.Automatic, n.Unreported = p.Presence, p.Reason, p.Automatic, p.Unreported
		n.By, n.Say = p.By, p.Say
	case *agt.Event_WentOffline:
		n.Presence, n.Reason, n.PresenceSince, n.Unreported = agt.Presence_OFFLINE, "", e.At.UnixMilli(), false
		n.By, n.Say = b.WentOffline.By, b.WentOffline.Say
	case *agt.Event_SessionConnected:
		n.Connected = true
	case *agt.Event_SessionDisconnected:
		n.Connected = b.SessionDisconnected.GraceUntil == 0
	case *agt.Event_TokenOpened: // or renewed
		n.Tokens = append(without(n.Tokens, b.TokenOpened.TokenHash), &agt.Token{TokenHash: b.TokenOpened.TokenHash, Until: b.TokenOpened.Until, Since: b.TokenOpened.Since, Name: b.TokenOpened.Name})
		if b.TokenOpened.SignIn {
			n.SignedInAt = b.TokenOpened.Since
		}
	case *agt.Event_SecondFactorSet:
		if n.SecondFactor = b.SecondFactorSet; len(n.SecondFactor.Salt) == 0 {
			n.SecondFactor = nil
		}
	case *agt.Event_TokenClosed:
		n.Tokens = without(n.Tokens, b.TokenClosed.TokenHash)
	}
	return n
}

// shallowCopy returns a copy of a view that shares its lists. A deep copy of the ended conversations would cost more than the rest of an event.
func shallowCopy(v *agt.View) *agt.View {
	return &agt.View{
		Id: v.Id, Presence: v.Presence, Reason: v.Reason, PresenceSince: v.PresenceSince, Connected: v.Connected, Automatic: v.Automatic,
		Workload: v.Workload, Limit: v.Limit, Tickets: v.Tickets, TicketLimit: v.TicketLimit, Reservations: v.Reservations, Done: v.Done,
		IdleSince: v.IdleSince, Version: v.Version, Misses: v.Misses, Password: v.Password, SecondFactor: v.SecondFactor, Tokens: v.Tokens,
		PushSubscriptions: v.PushSubscriptions, Mentions: v.Mentions, Unreported: v.Unreported, By: v.By, Say: v.Say, WrapUps: v.WrapUps,
		SignedInAt: v.SignedInAt,
	}
}

// held returns the number of tickets or of live conversations that the agent holds.
func held(v *agt.View, ticket bool) *int32 {
	if ticket {
		return &v.Tickets
	}
	return &v.Workload
}

func without(tokens []*agt.Token, hash []byte) []*agt.Token {
	return slices.DeleteFunc(slices.Clone(tokens), func(t *agt.Token) bool { return bytes.Equal(t.TokenHash, hash) })
}
