package agent

import (
	"time"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

// Decide handles one input. Errors: the refusals in errors.go and those that all entities share.
func (m *Machine) Decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	switch {
	case in.Answered != nil:
		return m.answered(in.Answered, env), nil
	case in.Wake:
		return m.wake(env), nil
	}
	cmd, ok := in.Body.(*agt.Command)
	if !ok {
		return entity.Outcome{}, entity.ErrUnknownCommand
	}
	notesOnly := env.Config.APIKeys[env.Self.ID] != nil || env.Self.ID == Unknown
	if notesOnly && cmd.GetNoteDeed() == nil || !notesOnly && m.head.Version == 0 && env.Config.Principal(env.Self.ID) == nil {
		return entity.Outcome{}, entity.ErrUnknownEntity
	}
	if err := m.authorize(in.By, cmd, env); err != nil {
		return entity.Outcome{}, err
	}
	switch c := cmd.Body.(type) {
	case *agt.Command_Reserve:
		return m.reserve(c.Reserve, in.By, env)
	case *agt.Command_Confirm:
		return m.confirm(c.Confirm)
	case *agt.Command_Release:
		return m.release(c.Release, env)
	case *agt.Command_EndWrapUp:
		return m.endWrapUp(c.EndWrapUp, env), nil
	case *agt.Command_SetPresence:
		return m.setPresence(c.SetPresence, in.By, env)
	case *agt.Command_Connected:
		return m.connected(c.Connected, env)
	case *agt.Command_Disconnected:
		return m.disconnected(c.Disconnected, env)
	case *agt.Command_SignOut:
		return m.signOut(c.SignOut, in.By, env)
	case *agt.Command_IssueLink:
		return m.issueLink(c.IssueLink, env)
	case *agt.Command_RedeemLink:
		return m.redeemLink(c.RedeemLink, env)
	case *agt.Command_OpenToken:
		return m.openToken(c.OpenToken, env)
	case *agt.Command_RenewToken:
		return m.renewToken(c.RenewToken, env)
	case *agt.Command_CloseToken:
		return m.closeToken(c.CloseToken)
	case *agt.Command_SetPassword:
		return m.setPassword(c.SetPassword, env)
	case *agt.Command_SetSecondFactor:
		return m.setSecondFactor(c.SetSecondFactor, in.By, env)
	case *agt.Command_UseCode:
		return m.useCode(c.UseCode, env)
	case *agt.Command_Expect:
		return m.expect(c.Expect, env)
	case *agt.Command_Mention:
		return m.mention(c.Mention, env)
	case *agt.Command_ReadMention:
		return m.readMention(c.ReadMention)
	case *agt.Command_EndNotice:
		return m.endNotice(c.EndNotice), nil
	case *agt.Command_NoteDeed:
		return m.noteAuditAction(c.NoteDeed, in.By, env)
	case *agt.Command_SubscribePush:
		return m.subscribePush(c.SubscribePush, env)
	case *agt.Command_UnsubscribePush:
		return m.unsubscribePush(c.UnsubscribePush)
	default:
		return entity.Outcome{}, entity.ErrUnknownCommand
	}
}

// authorize prevents customers from sending commands to agents, and agents from changing the presence of other agents and making
// reservations, which only entities and the distributor do. Supervisors can set the presence of their agents, and sign them out. The other
// permissions are checked by the service.
func (m *Machine) authorize(by event.Author, cmd *agt.Command, env *entity.Env) error {
	switch by.Kind {
	case event.Actor_CUSTOMER, event.Actor_BOT:
		return entity.ErrForbidden
	case event.Actor_AGENT, event.Actor_PROGRAM:
	default:
		return nil
	}
	if env.Config.IsAdministrator(by.ID) {
		return nil
	}
	switch cmd.Body.(type) {
	case *agt.Command_SetPresence, *agt.Command_SignOut:
		if env.Config.Supervises(by.ID, env.Self.ID) {
			return nil
		}
	case *agt.Command_Reserve, *agt.Command_Confirm, *agt.Command_Release, *agt.Command_Expect,
		*agt.Command_Mention, *agt.Command_EndNotice, *agt.Command_IssueLink:
		return entity.ErrForbidden
	}
	if by.ID != env.Self.ID {
		return entity.ErrForbidden
	}
	return nil
}

// outcome collects the events and effects of a decision in order.
type outcome struct {
	m   *Machine
	env *entity.Env
	set *agt.PresenceSet // the last one of the decision
	entity.Outcome

	wrappedUp []*agt.WrapUp // that end in the decision
}

func (m *Machine) begin(env *entity.Env) *outcome { return &outcome{m: m, env: env} }

func (o *outcome) event(body *agt.Event) { o.Events = append(o.Events, entity.New{Body: body}) }

func (o *outcome) presence(set *agt.PresenceSet) {
	o.set = set
	o.event(&agt.Event{Body: &agt.Event_PresenceSet{PresenceSet: set}})
}

// send adds an effect for the conversation of a reservation. The reservation is the subject of the effect, so that messages about
// one reservation keep their order and do not wait for messages about another.
func (o *outcome) send(row *agt.Reservation, body *conv.Command) {
	o.Effects = append(o.Effects, entity.Send{
		Target:  id.Ref{Kind: id.Conversation, ID: id.FromBytes(row.Conversation)},
		Subject: id.FromBytes(row.R),
		Body:    body,
	})
}

// answer ends the decision. The reply contains the agent's state after the events of the decision.
func (o *outcome) answer(granted bool) entity.Outcome {
	r := o.m.reply(len(o.Events))
	r.Granted = granted
	if o.set != nil {
		r.Presence, r.Reason = o.set.Presence, o.set.Reason
	}
	o.Reply = r
	return o.Outcome
}

func (m *Machine) reply(events int) *agt.Reply {
	return &agt.Reply{Version: m.head.Version + uint64(events), Presence: m.head.Presence, Reason: m.head.Reason}
}

// wake handles deadlines that have passed and changes of the configuration.
func (m *Machine) wake(env *entity.Env) entity.Outcome {
	o := m.begin(env)
	now := env.Now.UnixMilli()
	a := env.Config.Agent(env.Self.ID)
	m.wrapUpsDue(o)
	revoked := !a.GetDeactivated() && m.closeRevoked(o)
	switch {
	case a.GetDeactivated(): // the agent must be in the configuration, so that an empty copy of it signs nobody out
		m.deactivate(o)
		if len(o.Events) > 0 {
			return o.Outcome
		}
	case revoked && m.head.Presence != agt.Presence_OFFLINE && !m.signedInElsewhere(nil, env):
		m.offline(o, &agt.WentOffline{SignedOut: true})
		return o.Outcome
	case m.head.GraceUntil > 0 && m.head.GraceUntil <= now && !m.extendGrace(o):
		m.offline(o, &agt.WentOffline{})
		return o.Outcome
	case a != nil:
		m.leaveQueues(o)
		if m.head.Presence == agt.Presence_ACCEPTING && !env.Config.MayReply(env.Self.ID) {
			o.presence(&agt.PresenceSet{Presence: agt.Presence_NOT_ACCEPTING, Automatic: true})
		}
	}
	if !m.callDue(o) && a != nil && m.present() && takesReturns(m.head.Presence) {
		m.notifyExpecting(o, maxExpected, id.ID{}) // the limits may be higher
	}
	if env.TooFar(m.head.GraceUntil, env.Config.AgentGrace()) { // the deadline was set while the clock was ahead
		o.event(&agt.Event{Body: &agt.Event_SessionDisconnected{SessionDisconnected: &agt.SessionDisconnected{GraceUntil: env.Now.Add(env.Config.AgentGrace()).UnixMilli()}}})
	}
	for _, r := range sortedKeys(m.reservations) {
		row := m.reservations[r]
		if row.Confirmed || row.Until > now && !env.TooFar(row.Until, longestLease+questionAfter) {
			continue
		}
		o.event(&agt.Event{Body: &agt.Event_Asked{Asked: &agt.Asked{R: row.R, Again: now + askAgain.Milliseconds()}}})
		o.send(row, &conv.Command{Body: &conv.Command_Holds{Holds: &conv.Holds{R: row.R, Agent: env.Self.ID.Bytes()}}})
	}
	return o.Outcome
}

// askAgain is the time after which an unanswered question is repeated. By then its effect has been parked.
const askAgain = 75 * time.Second

func (m *Machine) deactivated(env *entity.Env) bool {
	a := env.Config.Agent(env.Self.ID)
	return a == nil || a.Deactivated
}
