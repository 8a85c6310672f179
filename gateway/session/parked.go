package session

import (
	"bytes"
	"slices"
	"time"

	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/agt"
	"parley/gateway/protocol"
	"parley/index"
)

// findParked finds the agent's parked conversations. The agent's entity does not know them, because they take no capacity.
// findParked is called after hello; conversations that are parked later are already followed, except tickets that begin parked (see
// mayBeParked). Agents connect again when a node ends, and just then some conversations may be missing in the list, so it is repeated
// until the list is complete, each time after twice as long.
func (s *Session) findParked(again time.Duration) {
	defer s.endOnPanic()
	missing := false
	ctx, cancel := s.ctx()
	defer cancel()
	self := s.caller.Load().ID.Bytes()
	q := &listing.Query{Viewer: self, Owner: self, Limit: listing.MaxLimit, Readable: true}
	q.SetParked()
	for range parkedPages {
		page, partial := index.List.Ask(ctx, s.server.Env.Backend, q)
		missing = missing || partial
		for _, r := range page.Rows {
			s.mayBeParked(id.FromBytes(r.View.Id))
		}
		if !page.More || len(page.Rows) == 0 {
			break
		}
		q.After = listing.After(page)
	}
	s.wake()
	if missing {
		time.AfterFunc(again, func() {
			if !s.ended.Load() && s.server.ctx.Err() == nil {
				s.findParked(2 * again)
			}
		})
	}
}

// parkedPages bounds the parked conversations that a session follows from its start.
const parkedPages = 3

// parkedRetry is the first delay after which findParked is repeated.
const parkedRetry = 5 * time.Second

// mayBeParked makes the next refresh follow a conversation silently, until its view shows whether it is parked with the agent.
//
// A ticket that is created for an agent is parked from its start, so the agent never has a reservation for it. The session learns of
// it from the mention in its first note, or from an answer to its own client.
func (s *Session) mayBeParked(c id.ID) {
	s.state.Lock()
	defer s.state.Unlock()
	if s.state.self.parked == nil { // most sessions have no parked conversations
		s.state.self.parked = map[id.ID]bool{}
	}
	s.state.self.parked[c] = true
}

// findParkedInMentions checks each unread mention once. Only the goroutine that refreshes the session calls it.
func (s *Session) findParkedInMentions(mentions []*agt.Mention) {
	checked := s.state.self.mentions
	s.state.self.mentions = mentions
	for _, m := range mentions {
		if !m.Read && !slices.ContainsFunc(checked, func(old *agt.Mention) bool { return bytes.Equal(old.Conversation, m.Conversation) }) {
			s.mayBeParked(id.FromBytes(m.Conversation))
		}
	}
}

// findParkedInAnswer checks a ticket that the agent has created, and a row of the agent's own that the session does not follow. The
// latter comes without a mention: a ticket created for oneself in another window, or a parked conversation that a colleague has assigned.
func (s *Session) findParkedInAnswer(ok any) {
	var name string
	switch a := ok.(type) {
	case *protocol.StartOK:
		name = a.Conv
	case *protocol.RowOK:
		if row := &a.Row; row.EndedAt == 0 && row.Owner != nil && row.Owner.ID == id.Format(id.Agent, s.caller.Load().ID) {
			name = row.Conv
		}
	}
	if c, err := id.Parse(id.Conversation, name); err == nil && s.followed(c) == nil {
		s.mayBeParked(c)
		s.wake()
	}
}

// parked returns the conversations that are assigned to the agent and parked: those of the marked follows, and those of mayBeParked whose
// views have not arrived yet.
func (s *Session) parked(marked []id.ID) (out []id.ID) {
	s.state.Lock()
	defer s.state.Unlock()
	for c := range s.state.self.parked {
		if p := s.state.follows[c]; p != nil && p.follow.View() != nil { // the view shows whether it is parked
			delete(s.state.self.parked, c)
			marked = append(slices.Clip(marked), c)
		} else {
			out = append(out, c)
		}
	}
	for _, c := range marked {
		if p := s.state.follows[c]; p != nil && conversation.Parked(p.follow.View()) && p.follow.IsOwnWork() {
			out = append(out, c)
		}
	}
	return out
}
