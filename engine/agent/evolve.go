package agent

import (
	"cmp"
	"slices"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
)

// Evolve applies one event.
func (m *Machine) Evolve(e *event.Event) {
	m.head.Version = e.Seq
	at := e.At.UnixMilli()
	if body, ok := e.Body.(*agt.Event); ok {
		m.apply(body, at)
	}
	m.prune(at)
}

func (m *Machine) apply(body *agt.Event, at int64) {
	switch ev := body.Body.(type) {
	case *agt.Event_Reserved:
		m.reserved(ev.Reserved, at)
	case *agt.Event_Confirmed:
		r := id.FromBytes(ev.Confirmed.R)
		if row := m.reservations[r]; row != nil {
			row.Confirmed = true
			m.touch(rowReservation, r[:])
		}
		m.head.Misses = 0
	case *agt.Event_Released:
		m.released(ev.Released, at)
	case *agt.Event_WrapUpEnded:
		m.wrapUpEnded(ev.WrapUpEnded, at)
	case *agt.Event_Asked:
		r := id.FromBytes(ev.Asked.R)
		if row := m.reservations[r]; row != nil {
			row.Until = ev.Asked.Again
			m.touch(rowReservation, r[:])
		}
	case *agt.Event_ReleasedUnknown:
		m.remember(ev.ReleasedUnknown)
	case *agt.Event_Expected:
		m.expectedAgain(ev.Expected)
	case *agt.Event_CameBack:
		for c := range m.expected {
			m.dropExpected(c)
		}
	case *agt.Event_PresenceSet:
		m.presenceSet(ev.PresenceSet, at)
	case *agt.Event_SessionConnected:
		s := id.FromBytes(ev.SessionConnected.Session)
		m.sessions[s] = &agt.Session{Since: at, TokenHash: ev.SessionConnected.TokenHash}
		m.touch(rowSession, s[:])
		m.head.GraceUntil = 0
	case *agt.Event_SessionDisconnected:
		m.dropSession(id.FromBytes(ev.SessionDisconnected.Session))
		m.head.GraceUntil, m.head.GraceLimit = ev.SessionDisconnected.GraceUntil, ev.SessionDisconnected.GraceLimit
	case *agt.Event_WentOffline:
		m.wentOffline(ev.WentOffline, at)
	case *agt.Event_Mentioned:
		m.mentioned(ev.Mentioned, at)
	case *agt.Event_MentionRead:
		m.mentionRead(ev.MentionRead)
	case *agt.Event_NoticeEnded:
		m.putMention(id.FromBytes(ev.NoticeEnded.Conversation), nil)
	default:
		m.applySignIn(body)
	}
}

// applySignIn applies events about links, tokens and the password.
func (m *Machine) applySignIn(body *agt.Event) {
	switch ev := body.Body.(type) {
	case *agt.Event_LinkIssued:
		k := string(ev.LinkIssued.Hash)
		m.links[k] = &agt.Link{Hash: ev.LinkIssued.Hash, Until: ev.LinkIssued.Until}
		m.touch(rowLink, ev.LinkIssued.Hash)
		if len(m.links) > maxLinks {
			m.dropLink(oldest(m.links, func(l *agt.Link) int64 { return l.Until }))
		}
	case *agt.Event_LinkRedeemed:
		m.dropLink(string(ev.LinkRedeemed.Hash))
	case *agt.Event_TokenOpened:
		k := string(ev.TokenOpened.TokenHash)
		m.tokens[k] = &agt.Token{TokenHash: ev.TokenOpened.TokenHash, Until: ev.TokenOpened.Until, Since: ev.TokenOpened.Since, Name: ev.TokenOpened.Name,
			Address: cmp.Or(ev.TokenOpened.Address, m.tokens[k].GetAddress()), Activation: ev.TokenOpened.Activation}
		m.touch(rowToken, ev.TokenOpened.TokenHash)
		if ev.TokenOpened.SignIn {
			m.head.SignedInAt = ev.TokenOpened.Since
		}
	case *agt.Event_TokenClosed:
		m.dropToken(string(ev.TokenClosed.TokenHash))
	case *agt.Event_PasswordSet:
		m.password = ev.PasswordSet
		m.touch(rowPassword, nil)
	case *agt.Event_SecondFactorSet:
		m.secondFactorChanged(ev.SecondFactorSet)
	case *agt.Event_CodeUsed:
		m.secondFactorChanged(ev.CodeUsed)
	case *agt.Event_PushSubscribed:
		m.pushSubscribed(ev.PushSubscribed.Subscription)
	case *agt.Event_PushUnsubscribed:
		m.dropPush(string(ev.PushUnsubscribed.TokenHash))
	}
}

func reservationOf(ev *agt.Reserved, at int64) *agt.Reservation {
	return &agt.Reservation{
		R: ev.R, Conversation: ev.Conversation, N: ev.N, Queue: ev.Queue, Weight: ev.Weight, Since: at, Until: ev.Until,
		Forced: ev.Forced, LeaseMs: ev.LeaseMs, ByName: ev.ByName, Ask: ev.Ask, Ticket: ev.Ticket,
	}
}

func (m *Machine) reserved(ev *agt.Reserved, at int64) {
	r := id.FromBytes(ev.R)
	m.reservations[r] = reservationOf(ev, at)
	m.touch(rowReservation, r[:])
	if ev.Ask == agt.Ask_TAKE_PART {
		return
	}
	m.head.IdleSince = at // the agent who took work last is the last to be offered work
}

func (m *Machine) released(ev *agt.Released, at int64) {
	r := id.FromBytes(ev.R)
	row := m.reservations[r]
	if row == nil {
		return
	}
	delete(m.reservations, r)
	m.touch(rowReservation, r[:])
	if ev.WrapUp != nil {
		m.head.WrapUps = append(slices.Clip(m.head.WrapUps), ev.WrapUp)
	}
	if ev.Why == agt.ReleaseWhy_LAPSED {
		m.head.Misses++
	}
	if !row.Confirmed {
		return
	}
	if row.Ask != agt.Ask_TAKE_PART {
		m.head.IdleSince = at
	}
	if ev.Why == agt.ReleaseWhy_MERGED { // the work goes on in the target
		return
	}
	slot := byte(m.head.Done % maxDone)
	m.done[slot] = &agt.Done{Conversation: row.Conversation, At: at}
	m.head.Done++
	m.touch(rowDone, []byte{slot})
}

func (m *Machine) remember(ev *agt.ReleasedUnknown) {
	r := id.FromBytes(ev.R)
	m.remembered[r] = ev
	m.touch(rowRemembered, r[:])
	if len(m.remembered) > maxRemembered {
		m.forget(oldest(m.remembered, func(u *agt.ReleasedUnknown) int64 { return u.Until }))
	}
}

func (m *Machine) presenceSet(ev *agt.PresenceSet, at int64) {
	if ev.Presence == agt.Presence_ACCEPTING && m.head.Presence != agt.Presence_ACCEPTING {
		m.head.IdleSince = at
	}
	if !Continues(m.head.Presence, m.head.Reason, ev) {
		m.head.Since = at
	}
	m.callSet(ev)
	m.head.Presence, m.head.Reason, m.head.Automatic = ev.Presence, ev.Reason, ev.Automatic
	m.head.By, m.head.Say = ev.By, ev.Say
	m.head.Misses = 0
	m.head.Lost = false
}

func (m *Machine) wentOffline(ev *agt.WentOffline, at int64) {
	m.head.Presence, m.head.Reason, m.head.Automatic, m.head.Since = agt.Presence_OFFLINE, "", !ev.SignedOut, at
	m.head.GraceUntil, m.head.Misses, m.head.Lost = 0, 0, !ev.SignedOut
	m.head.Call, m.head.Unreported = nil, false
	m.head.By, m.head.Say = ev.By, ev.Say
	for s := range m.sessions {
		m.dropSession(s)
	}
}

// prune removes expired entries. It runs with every event and uses the event's time, so that a replay removes the same entries.
func (m *Machine) prune(at int64) {
	for r, u := range m.remembered {
		if u.Until <= at {
			m.forget(r)
		}
	}
	for c, e := range m.expected {
		if e.Until <= at {
			m.dropExpected(c)
		}
	}
	for k, t := range m.tokens {
		if t.Until <= at {
			m.dropToken(k)
		}
	}
	for k, l := range m.links {
		if l.Until <= at {
			m.dropLink(k)
		}
	}
}

func (m *Machine) forget(r id.ID) {
	delete(m.remembered, r)
	m.touch(rowRemembered, r[:])
}

func (m *Machine) dropSession(s id.ID) {
	delete(m.sessions, s)
	m.touch(rowSession, s[:])
}

func (m *Machine) dropToken(k string) {
	delete(m.tokens, k)
	m.touch(rowToken, []byte(k))
	m.dropPush(k)
}

func (m *Machine) dropLink(k string) {
	delete(m.links, k)
	m.touch(rowLink, []byte(k))
}
