package agent

import (
	"bytes"
	"cmp"
	"slices"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/agt"
)

// appliesWorkSince is the cluster version from which all gateways have ApplyTo.
const appliesWorkSince = 7

// publication implements entity.Type.Publication. No view follows the events of routine work, because ApplyTo
// computes all that they change.
func publication(body event.Message, clusterVersion uint32) entity.Publication {
	m, _ := body.(*agt.Event)
	isWork := m.GetReserved() != nil || m.GetConfirmed() != nil || m.GetReleased() != nil
	if isWork && clusterVersion >= appliesWorkSince {
		return entity.AsEvent
	}
	return entity.AsEvent | entity.InNextView
}

// ApplyTo returns the view after an event, and does not change v. It returns v if that is nil or has the event already.
// After events of reservations the result is the agent's own view, except that it may keep older ended conversations
// and expired tokens. After other events the agent publishes a view.
func ApplyTo(v *agt.View, e *event.Event) *agt.View {
	m, _ := e.Body.(*agt.Event)
	if v == nil || e.Seq <= v.Version {
		return v
	}
	n := shallowCopy(v)
	n.Version = e.Seq
	switch b := m.GetBody().(type) {
	case *agt.Event_Reserved:
		applyReserved(n, b.Reserved, e.At.UnixMilli())
	case *agt.Event_Confirmed:
		applyConfirmed(n, b.Confirmed)
	case *agt.Event_Released:
		applyReleased(n, b.Released, e.At.UnixMilli())
	case *agt.Event_WrapUpEnded:
		ended := func(w *agt.WrapUp) bool { return bytes.Equal(w.Conversation, b.WrapUpEnded.Conversation) }
		if i := slices.IndexFunc(n.WrapUps, ended); i >= 0 {
			n.Workload -= n.WrapUps[i].Weight
			n.WrapUps = slices.Delete(slices.Clone(n.WrapUps), i, i+1)
		}
	case *agt.Event_PresenceSet:
		p := b.PresenceSet
		if !Continues(n.Presence, n.Reason, p) {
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
		t := b.TokenOpened
		token := &agt.Token{TokenHash: t.TokenHash, Until: t.Until, Since: t.Since, Name: t.Name}
		n.Tokens = append(withoutToken(n.Tokens, t.TokenHash), token)
		if t.SignIn {
			n.SignedInAt = t.Since
		}
	case *agt.Event_SecondFactorSet:
		n.SecondFactor = b.SecondFactorSet
		if len(n.SecondFactor.Salt) == 0 {
			n.SecondFactor = nil
		}
	case *agt.Event_TokenClosed:
		n.Tokens = withoutToken(n.Tokens, b.TokenClosed.TokenHash)
	}
	return n
}

func applyReserved(v *agt.View, ev *agt.Reserved, at int64) {
	v.Reservations = append(slices.Clip(v.Reservations), reservationOf(ev, at))
	slices.SortFunc(v.Reservations, func(a, b *agt.Reservation) int {
		return cmp.Or(cmp.Compare(a.Since, b.Since), bytes.Compare(a.R, b.R))
	})
	*held(v, ev.Ticket) += ev.Weight
	if ev.Ask != agt.Ask_TAKE_PART {
		v.IdleSince = at
	}
}

func applyConfirmed(v *agt.View, ev *agt.Confirmed) {
	v.Misses = 0
	if i := indexOfReservation(v, ev.R); i >= 0 {
		v.Reservations = slices.Clone(v.Reservations)
		v.Reservations[i] = event.Clone(v.Reservations[i])
		v.Reservations[i].Confirmed = true
	}
}

func applyReleased(v *agt.View, ev *agt.Released, at int64) {
	i := indexOfReservation(v, ev.R)
	if i < 0 {
		return
	}
	r := v.Reservations[i]
	v.Reservations = slices.Concat(v.Reservations[:i], v.Reservations[i+1:])
	*held(v, r.Ticket) -= r.Weight
	if ev.WrapUp != nil {
		v.WrapUps = append(slices.Clip(v.WrapUps), ev.WrapUp)
		v.Workload += ev.WrapUp.Weight
	}
	if ev.Why == agt.ReleaseWhy_LAPSED {
		v.Misses++
	}
	if r.Confirmed && r.Ask != agt.Ask_TAKE_PART {
		v.IdleSince = at
	}
	if r.Confirmed && ev.Why != agt.ReleaseWhy_MERGED {
		done := slices.Concat(v.Done, []*agt.Done{{Conversation: r.Conversation, At: at}})
		same := func(d *agt.Done) bool { return bytes.Equal(d.Conversation, r.Conversation) }
		if earlier := slices.IndexFunc(v.Done, same); earlier >= 0 {
			done = slices.Delete(done, earlier, earlier+1)
		}
		v.Done = done[max(0, len(done)-maxDone):]
	}
}

func indexOfReservation(v *agt.View, r []byte) int {
	return slices.IndexFunc(v.Reservations, func(x *agt.Reservation) bool { return bytes.Equal(x.R, r) })
}

// shallowCopy returns a copy of a view that shares its lists. A deep copy of the ended conversations would cost more
// than the rest of an event.
func shallowCopy(v *agt.View) *agt.View {
	return &agt.View{
		Id: v.Id, Presence: v.Presence, Reason: v.Reason, PresenceSince: v.PresenceSince, Connected: v.Connected,
		Automatic: v.Automatic, Workload: v.Workload, Limit: v.Limit, Tickets: v.Tickets, TicketLimit: v.TicketLimit,
		Reservations: v.Reservations, Done: v.Done, IdleSince: v.IdleSince, Version: v.Version, Misses: v.Misses,
		Password: v.Password, SecondFactor: v.SecondFactor, Tokens: v.Tokens, PushSubscriptions: v.PushSubscriptions,
		Mentions: v.Mentions, Unreported: v.Unreported, By: v.By, Say: v.Say, WrapUps: v.WrapUps,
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

func withoutToken(tokens []*agt.Token, hash []byte) []*agt.Token {
	return slices.DeleteFunc(slices.Clone(tokens), func(t *agt.Token) bool { return bytes.Equal(t.TokenHash, hash) })
}
