package agent

import (
	"unicode/utf8"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

// Reasons for a presence that the agent has not chosen.
const (
	ReasonMissedOffers   = "missed_offers"   // a break after several consecutive offers have lapsed
	ReasonConnectionLost = "connection_lost" // reconnected after the grace period: not accepting until the agent chooses (T21)
)

// MaxSay is the maximum length of a supervisor's message, in characters.
const MaxSay = 500

const supervisedSince = 3 // cluster version

// setBy returns the supervisor who changes the presence, or nil if the agent does. Errors: entity.ErrInvalid for a message that is too
// long or of the agent, entity.ErrClusterVersion.
func setBy(by event.Author, say string, env *entity.Env) ([]byte, error) {
	switch {
	case !by.IsStaff() || by.ID == env.Self.ID:
		if say != "" {
			return nil, entity.ErrInvalid
		}
		return nil, nil
	case utf8.RuneCountInString(say) > MaxSay || !utf8.ValidString(say):
		return nil, entity.ErrInvalid
	case env.ClusterVersion < supervisedSince:
		return nil, entity.ErrClusterVersion
	}
	return by.ID.Bytes(), nil
}

// setPresence handles the choice of the agent or of a supervisor. A break, "not accepting" and a call immediately withdraw the open offers. The
// conversations keep their waiting time in the queue, and the offers count neither as missed nor as declined (docs/internals/rules.md 2.3).
func (m *Machine) setPresence(c *agt.SetPresence, by event.Author, env *entity.Env) (entity.Outcome, error) {
	if c.Presence == agt.Presence_CALL && (env.ClusterVersion >= callsSince || c.Ended || c.Call != "") {
		return m.setCall(c, env)
	}
	supervisor, err := setBy(by, c.Say, env)
	if err != nil {
		return entity.Outcome{}, err
	}
	o := m.begin(env)
	switch c.Presence {
	case agt.Presence_ACCEPTING, agt.Presence_NOT_ACCEPTING, agt.Presence_CALL:
		if c.Reason != "" {
			return entity.Outcome{}, entity.ErrInvalid
		}
	case agt.Presence_BREAK:
		if utf8.RuneCountInString(c.Reason) > 100 || !utf8.ValidString(c.Reason) {
			return entity.Outcome{}, entity.ErrInvalid
		}
		if !env.Config.BreakReason(c.Reason) {
			return entity.Outcome{}, ErrUnknownReason
		}
	default: // the agent becomes offline by signing out
		return entity.Outcome{}, entity.ErrInvalid
	}
	switch {
	case m.deactivated(env):
		return entity.Outcome{}, ErrDeactivated
	case m.head.Presence == agt.Presence_OFFLINE:
		return entity.Outcome{}, ErrOffline
	case c.Presence == agt.Presence_ACCEPTING && !env.Config.MayReply(env.Self.ID):
		return entity.Outcome{}, ErrCannotReply
	case m.head.Presence == c.Presence && m.head.Reason == c.Reason && !m.head.Unreported:
		return o.answer(false), nil
	}
	o.presence(&agt.PresenceSet{Presence: c.Presence, Reason: c.Reason, By: supervisor, Say: c.Say})
	if c.Presence != agt.Presence_ACCEPTING {
		m.withdraw(o, id.ID{})
	}
	if takesReturns(c.Presence) && m.present() {
		m.notifyExpecting(o, maxExpected, id.ID{})
	}
	return o.answer(false), nil
}

// connected adds a session. An agent who was offline is not accepting until the agent chooses another presence.
func (m *Machine) connected(c *agt.Connected, env *entity.Env) (entity.Outcome, error) {
	s := id.FromBytes(c.Session)
	switch {
	case s.IsZero():
		return entity.Outcome{}, entity.ErrInvalid
	case m.deactivated(env):
		return entity.Outcome{}, ErrDeactivated
	}
	o := m.begin(env)
	if m.sessions[s] != nil {
		return o.answer(false), nil
	}
	if len(m.sessions) >= maxSessions {
		return entity.Outcome{}, ErrTooManySessions
	}
	o.event(&agt.Event{Body: &agt.Event_SessionConnected{SessionConnected: &agt.SessionConnected{Session: c.Session, TokenHash: c.TokenHash}}})
	reply := m.reply(0)
	if m.head.Presence == agt.Presence_OFFLINE {
		set := &agt.PresenceSet{Presence: agt.Presence_NOT_ACCEPTING, Automatic: true}
		if m.head.Lost {
			set.Reason = ReasonConnectionLost
		}
		o.event(&agt.Event{Body: &agt.Event_PresenceSet{PresenceSet: set}})
		reply.Presence, reply.Reason = set.Presence, set.Reason
	}
	if takesReturns(reply.Presence) {
		m.notifyExpecting(o, maxExpected, id.ID{})
	}
	reply.Version += uint64(len(o.Events))
	o.Reply = reply
	return o.Outcome, nil
}

// disconnected removes a session. When the last session is removed, the grace period begins, reduced by the time that the gateway
// has already waited.
func (m *Machine) disconnected(c *agt.Disconnected, env *entity.Env) (entity.Outcome, error) {
	s := id.FromBytes(c.Session)
	o := m.begin(env)
	if m.sessions[s] == nil {
		return o.Outcome, nil
	}
	ev := &agt.SessionDisconnected{Session: c.Session}
	if len(m.sessions) == 1 && m.head.Presence != agt.Presence_OFFLINE {
		g := env.BeginGrace(env.Config.AgentGrace(), c.GoneMs)
		ev.GraceUntil, ev.GraceLimit = g.Until, g.Limit
	}
	o.event(&agt.Event{Body: &agt.Event_SessionDisconnected{SessionDisconnected: ev}})
	return o.Outcome, nil
}

// extendGrace continues a grace period that is due if an outage has kept the agent away, and reports whether it did.
func (m *Machine) extendGrace(o *outcome) bool {
	g, goesOn := o.env.ExtendGrace(entity.Grace{Until: m.head.GraceUntil, Limit: m.head.GraceLimit}, o.env.Config.AgentGrace())
	if goesOn {
		o.event(&agt.Event{Body: &agt.Event_SessionDisconnected{SessionDisconnected: &agt.SessionDisconnected{GraceUntil: g.Until, GraceLimit: g.Limit}}})
	}
	return goesOn
}

// couldAnswer reports whether the agent has a session that no outage has kept from answering an offer.
func (m *Machine) couldAnswer(offer *agt.Reservation, o entity.Outage) bool {
	for _, s := range m.sessions {
		interrupted := min(s.Since, offer.Since) < o.Interrupted && o.HidesOffer(offer.Since)
		cameLate := s.Since > offer.Since && (o.HidesOffer(offer.Since) || offer.Since <= o.TurnedAway)
		if !interrupted && !cameLate {
			return true
		}
	}
	return false
}

// offline ends the agent's presence and informs every conversation that is assigned or offered to the agent. The conversations
// decide what happens and release their reservations (T21).
func (m *Machine) offline(o *outcome, ev *agt.WentOffline) {
	o.event(&agt.Event{Body: &agt.Event_WentOffline{WentOffline: ev}})
	for _, r := range sortedKeys(m.reservations) {
		o.gone(m.reservations[r], &conv.AgentGone{SignedOut: ev.SignedOut})
	}
}

// gone informs the conversation of a reservation that the agent is gone.
func (o *outcome) gone(row *agt.Reservation, g *conv.AgentGone) {
	g.Agent, g.R = o.env.Self.ID.Bytes(), row.R
	o.send(row, &conv.Command{Body: &conv.Command_AgentGone{AgentGone: g}})
}

// deactivate signs the agent out permanently. Conversations that the agent still has are informed again at every wake-up, because
// even a queue that keeps the conversations of disconnected agents releases those of a deactivated agent.
func (m *Machine) deactivate(o *outcome) {
	if m.head.Presence != agt.Presence_OFFLINE {
		o.event(&agt.Event{Body: &agt.Event_WentOffline{WentOffline: &agt.WentOffline{SignedOut: true}}})
	}
	m.closeTokens(o, nil)
	m.voidLinks(o, nil)
	for _, r := range sortedKeys(m.reservations) {
		o.gone(m.reservations[r], &conv.AgentGone{SignedOut: true, ForGood: true})
	}
}

// leaveQueues asks to release conversations of queues that the agent does not serve any more, and all of them if the agent may not reply.
// It writes no event, because the conversation decides and repeated messages have no effect.
func (m *Machine) leaveQueues(o *outcome) {
	replies := o.env.Config.MayReply(o.env.Self.ID)
	for _, r := range sortedKeys(m.reservations) {
		row := m.reservations[r]
		queue := id.FromBytes(row.Queue)
		if _, serves := o.env.Config.Serves(o.env.Self.ID, queue); !replies || !serves && o.env.Config.Queue(queue) != nil {
			o.gone(row, &conv.AgentGone{ForGood: true})
		}
	}
}
