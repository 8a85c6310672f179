package session

import (
	"context"
	"slices"

	"parley/actors"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/reports"
)

// maxOpened is the maximum number of conversations that an agent's session may open in addition to the agent's own work.
const maxOpened = 50

// openOrClose executes the commands that change which conversations a session follows.
func (s *Session) openOrClose(ctx context.Context, x *service.Exec, c *service.Command, b *protocol.OfConv, done service.Done) {
	switch conversation, err := id.Parse(id.Conversation, b.Conv); {
	case err != nil:
		done(nil, protocol.NewError(protocol.Invalid).With("field", "conv"))
	case c.Name == "open":
		s.open(ctx, x, conversation, done)
	default:
		s.closed(conversation)
		done(protocol.Empty{}, nil)
	}
}

// open answers with the conversation's row, and follows the conversation from there.
func (s *Session) open(ctx context.Context, x *service.Exec, c id.ID, done service.Done) {
	if s.opened() >= maxOpened {
		done(nil, protocol.NewError(protocol.RateLimited).Say("Close a conversation first: %d are open.", maxOpened))
		return
	}
	v, err := x.View(ctx, c)
	if err != nil {
		done(nil, err)
		return
	}
	row := x.RowOf(ctx, v)
	s.noteObserved(c, row)
	s.introduce(c, row.Seq, true, func() { done(&protocol.RowOK{Row: row}, nil) })
	s.wake() // dropHidden has missed this follow if permissions changed after the row was read
}

// noteObserved notes in the audit log that a supervisor opens the conversation of another agent. It is noted once for as long as the
// session follows it. A cluster of an older version refuses the note.
func (s *Session) noteObserved(c id.ID, row protocol.Row) {
	caller := s.caller.Load()
	self := id.Format(id.Agent, caller.ID)
	takesPart := slices.ContainsFunc(row.Participants, func(a protocol.Named) bool { return a.ID == self })
	if caller.Role < service.Supervisor || row.Owner == nil || row.Owner.ID == self || takesPart || s.followed(c) != nil {
		return
	}
	owner, _ := id.Parse(id.Agent, row.Owner.ID)
	observed := &agt.AuditAction_Conversation{Id: c.Bytes(), Number: row.Number, Owner: owner.Bytes()}
	s.server.Env.Backend.Ask(actors.Ask{Target: caller.Own(), By: caller.Author(), Done: func(actors.Answer) {},
		Body: &agt.Command{Body: &agt.Command_NoteDeed{NoteDeed: &agt.AuditAction{Body: &agt.AuditAction_Observed{Observed: observed}}}}})
}

func (s *Session) opened() (n int) {
	s.state.Lock()
	defer s.state.Unlock()
	for _, p := range s.state.follows {
		if p.opened && !p.cursor {
			n++
		}
	}
	return n
}

// closed ends the follow of an opened conversation after leaveAfter, unless it is the agent's own work.
func (s *Session) closed(c id.ID) {
	s.state.Lock()
	if p := s.state.follows[c]; p != nil && p.opened {
		p.opened, p.cursor = false, false
		p.follow.LimitToOwnWork()
		s.mark(c)
	}
	s.state.Unlock()
	s.wake()
}

// watchInOrder executes watch or unwatch after the session's earlier ones, because the last one decides what is sent.
func (s *Session) watchInOrder(c *service.Command, b *protocol.Watch, done service.Done) {
	previous, applied := s.lastWatch, make(chan struct{})
	run := func(context.Context) {
		defer close(applied)
		if previous != nil {
			<-previous
		}
		s.watch(c.Name == "watch", b, done)
	}
	if s.runBlocking(c, run, done) {
		s.lastWatch = applied
	}
}

func (s *Session) watch(on bool, b *protocol.Watch, done service.Done) {
	board := s.server.Hub.Board()
	var r service.Reader
	only := r.AgentIDs("agents", b.Agents)
	err := r.Err
	if err == nil && b.Wall != nil {
		err = reports.CheckWall(b.Wall, s.Author().ID, s.server.Env.Backend.Config())
	}
	if b.View != "queues" && b.View != "agents" {
		err = protocol.NewError(protocol.Invalid).With("field", "view")
	}
	if err != nil {
		done(nil, err)
		return
	}
	done(protocol.Empty{}, nil)
	switch {
	case b.View == "queues" && on:
		board.WatchQueues(s, hub.QueuesForm{Short: s.short.Load(), WaitingOnly: b.WaitingOnly})
	case b.View == "queues":
		board.UnwatchQueues(s)
	case on:
		board.WatchAgents(s, s.short.Load(), only, b.Wall)
	default:
		board.UnwatchAgents(s)
	}
	if s.ended.Load() { // the session has ended in the meantime
		s.unwatch()
	}
}

// unwatch ends the watching of queues and of agents.
func (s *Session) unwatch() {
	board := s.server.Hub.Board()
	board.UnwatchQueues(s)
	board.UnwatchAgents(s)
}
