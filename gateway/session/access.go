package session

import (
	"context"
	"time"

	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
)

// readable returns the conversations that an agent may read. Errors: only those that may disappear when the client tries again.
func (s *Session) readable(ctx context.Context, who *service.Caller, all []*conv.View) ([]*conv.View, *protocol.Error) {
	faults := make([]*protocol.Error, len(all))
	inParallel(len(all), func(i int) { faults[i] = s.server.Env.MayRead(ctx, who, all[i]) })
	var out []*conv.View
	for i, v := range all {
		switch bad := faults[i]; {
		case bad == nil:
			out = append(out, v)
		case bad.Row().Do == protocol.Retry:
			return nil, bad
		}
	}
	return out, nil
}

// dropHidden ends those of the marked follows that the person may not read any more: the conversation was deleted, or moved to another
// queue, or the agent has left the queue or does not serve the customer any more. It is called whenever one of these may have changed.
func (s *Session) dropHidden(marked []id.ID) {
	config, who := s.server.Env.Backend.Config(), s.caller.Load()
	var doubtful []*followed
	s.state.Lock()
	for _, c := range marked {
		p := s.state.follows[c]
		if p == nil {
			continue
		}
		if v := p.follow.View(); v != nil && !p.silent && (v.DeletedAt != 0 || who.Role != service.Customer && !conversation.SeenBy(v, config, who.ID)) {
			doubtful = append(doubtful, p)
			s.mark(c) // the answer depends on other conversations, whose changes do not mark this one
		}
	}
	s.state.Unlock()
	if len(doubtful) == 0 {
		return
	}
	ctx, cancel := s.ctx()
	defer cancel()
	again := false
	for _, p := range doubtful {
		switch err := s.server.Env.MayRead(ctx, who, p.follow.View()); {
		case err == nil:
		case err.Row().Do == protocol.Retry:
			again = true
		default:
			hidden := protocol.HiddenPush{Erased: s.erased(ctx, p.follow.View())}
			s.unfollow(p.follow.Conv)
			s.push(protocol.Push{Ev: "hidden", Conv: id.Format(id.Conversation, p.follow.Conv), Body: hidden})
		}
	}
	if again {
		time.AfterFunc(meEvery, s.wake)
	}
}

// erased reports whether a hidden conversation is erased. An erasure deletes it first, and the follow may have seen only that event.
func (s *Session) erased(ctx context.Context, v *conv.View) bool {
	if v.GetDeletedAt() != 0 && v.ErasedAt == 0 {
		v, _ = s.server.Env.LoadConversation(ctx, id.FromBytes(v.Id)) // after an error it counts as deleted
	}
	return v.GetErasedAt() != 0
}
