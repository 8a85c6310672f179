package session

import (
	"errors"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/service"
)

// follow starts to follow a conversation from a cursor, unless the session already follows it.
func (s *Session) follow(c id.ID, from hub.Cursor) { s.keep(c, from, false, false) }

// resume follows a conversation from a cursor of an agent's hello, which does not state whether the conversation was opened or is
// the agent's own work.
func (s *Session) resume(c id.ID, from hub.Cursor) { s.keep(c, hub.Resumed(from), true, true) }

// introduce follows a conversation that the client does not know yet and then calls tell, which sends it to the client. The
// follow exists before the client can reply with a command, and no event is sent before the message that introduces the
// conversation.
func (s *Session) introduce(c id.ID, last uint64, opened bool, tell func()) {
	f := s.keep(c, hub.Cursor{Last: last, Held: true}, opened, false)
	tell()
	if f != nil && s.free(f) {
		f.Show()
	}
}

// keep returns the new follow, or nil if there already is one or the session has ended. An opened conversation is followed
// completely, so a follow that has skipped events is replaced.
func (s *Session) keep(c id.ID, from hub.Cursor, opened, cursor bool) *hub.Follow {
	s.state.Lock()
	defer s.state.Unlock()
	if s.state.ended {
		return nil
	}
	s.mark(c)
	p := s.state.follows[c]
	if p != nil && (!opened || !p.silent && p.follow.FollowEverything()) {
		if opened {
			p.opened, p.cursor = true, cursor
		}
		p.leave = time.Time{}
		return nil
	}
	agent := s.caller.Load().Role != service.Customer
	f := s.server.Hub.Follow(c, agent, from, s)
	s.state.follows[c] = &followed{follow: f, opened: opened, cursor: cursor}
	if p != nil {
		p.follow.Close()
	}
	return f
}

// resendPushes sends the current state of everything whose pushes may have been discarded: views, queue positions, marks and
// presence. Typing is left out because it ends by itself.
func (s *Session) resendPushes() {
	s.state.Lock()
	follows := make([]*hub.Follow, 0, len(s.state.follows))
	for _, p := range s.state.follows {
		follows = append(follows, p.follow)
	}
	s.state.Unlock()
	ctx, cancel := s.ctx()
	defer cancel()
	for _, f := range follows {
		f.Resend(ctx)
		f.Show()
	}
	if c := s.caller.Load(); c.Role == service.Customer {
		s.server.Hub.ShowAvailability(c.Inbox, s)
		return
	}
	s.server.Hub.Board().Show(s)
	if client := s.subscriptions.Load(); client != nil {
		client.Resend()
	}
}

// followAvailability sends the changes of the inbox and of its availability to a customer, until leave is called.
func (s *Session) followAvailability(inbox id.ID, hello *protocol.HelloOK) {
	s.state.Lock()
	defer s.state.Unlock()
	if !s.state.ended {
		s.server.Hub.FollowAvailability(inbox, s, hello)
	}
}

func (s *Session) unfollow(c id.ID) {
	s.state.Lock()
	p := s.state.follows[c]
	delete(s.state.follows, c)
	s.state.Unlock()
	if p != nil {
		p.follow.Close()
	}
}

// followed implements service.Exec.Followed.
func (s *Session) followed(c id.ID) service.FollowedConversation {
	s.state.Lock()
	defer s.state.Unlock()
	if p := s.state.follows[c]; p != nil && !p.silent {
		return p.follow
	}
	return nil // not a nil *hub.Follow in an interface
}

// connect informs an entity that this session is connected.
func (s *Session) connect(ref id.Ref) {
	s.state.Lock()
	known := s.state.notified[ref] || s.state.ended
	if !known {
		s.state.notified[ref] = true
		s.updateVisitors()
	}
	s.state.Unlock()
	if !known {
		s.notify(ref, false, notifyTries)
	}
}

// markNotified records that an entity already knows of the session, because the session's first message to it contained the
// session's identifier.
func (s *Session) markNotified(ref id.Ref) {
	s.state.Lock()
	defer s.state.Unlock()
	if !s.state.ended {
		s.state.notified[ref] = true
		s.updateVisitors()
	}
}

// A failed notification of an entity is repeated a few times. After that, the list of connected sessions corrects the entity's
// state.
const (
	notifyTries = 4
	notifyRetry = 500 * time.Millisecond
)

func (s *Session) notify(ref id.Ref, gone bool, tries int) {
	caller := s.caller.Load()
	s.server.Env.Backend.Ask(actors.Ask{Target: ref, By: caller.Author(), Body: s.presence(ref, gone), Done: func(a actors.Answer) {
		if a.Err == nil || tries == 0 || errors.Is(a.Err, actors.ErrStopped) || s.server.ctx.Err() != nil {
			return
		}
		time.AfterFunc(notifyRetry, func() {
			if !gone {
				s.server.turnedAway()
			}
			if gone || !s.ended.Load() {
				s.notify(ref, gone, tries-1)
			}
		})
	}})
}

// presence returns the command that reports that the session has connected or ended.
func (s *Session) presence(ref id.Ref, gone bool) event.Message {
	session := s.id.Bytes()
	switch {
	case ref.Kind == id.Agent && gone:
		return &agt.Command{Body: &agt.Command_Disconnected{Disconnected: &agt.Disconnected{Session: session}}}
	case ref.Kind == id.Agent:
		return &agt.Command{Body: &agt.Command_Connected{Connected: &agt.Connected{Session: session, TokenHash: s.caller.Load().TokenHash}}}
	case gone:
		return &conv.Command{Body: &conv.Command_Disconnected{Disconnected: &conv.Disconnected{Session: session}}}
	default:
		return &conv.Command{Body: &conv.Command_Connected{Connected: &conv.Connected{Session: session}}}
	}
}

// leave ends all follows and informs the entities that know of the session.
func (s *Session) leave() {
	s.state.Lock()
	s.state.ended = true
	follows, live, listener := s.state.follows, s.state.notified, s.state.listener
	s.state.follows, s.state.notified, s.state.listener = nil, nil, nil
	s.server.visitors.set(s, false)
	s.state.Unlock()
	if listener != nil {
		listener.Close()
	}
	s.unwatch()
	if client := s.subscriptions.Load(); client != nil {
		client.Close()
	}
	if c := s.caller.Load(); c != nil && c.Role == service.Customer {
		s.server.Hub.UnfollowAvailability(c.Inbox, s)
	}
	for c, p := range follows {
		if p.follow.View().GetStatus() == conv.Status_CLOSED { // it has no sessions
			delete(live, id.Ref{Kind: id.Conversation, ID: c})
		}
		p.follow.Close()
	}
	draining, outage := s.server.draining()
	if draining && len(live) > 0 {
		s.server.turnedAway()
	}
	if outage {
		return // a grace period that began here would end before anybody can come back; the shards notice sessions that stay away
	}
	report := func() {
		for ref := range live {
			s.notify(ref, true, notifyTries)
		}
	}
	if s.moved.Load() {
		time.AfterFunc(moveOverlap, report)
		return
	}
	report()
}

// pairs appends the entities that must know that this session is connected. It forgets closed conversations, which have no sessions.
func (s *Session) pairs(into []actors.SessionPair) []actors.SessionPair {
	s.state.Lock()
	defer s.state.Unlock()
	for ref := range s.state.notified {
		if p := s.state.follows[ref.ID]; p != nil && p.follow.View().GetStatus() == conv.Status_CLOSED {
			delete(s.state.notified, ref)
			s.updateVisitors()
			continue
		}
		into = append(into, actors.SessionPair{Entity: ref, Session: s.id})
	}
	return into
}
