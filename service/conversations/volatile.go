package conversations

import (
	"cmp"
	"context"

	"parley/actors"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/backend"
)

// ping only answers. Clients use it as a heartbeat, because pages cannot see WebSocket pings.
func ping(context.Context, *service.Exec, *protocol.Empty) *protocol.Error { return nil }

// followedConversation returns a conversation that the caller follows. Customers follow only their own.
func followedConversation(x *service.Exec, s string) (id.ID, service.FollowedConversation, *protocol.Error) {
	var r service.Reader
	c := r.Conv(s).ID
	if r.Err != nil {
		return c, nil, r.Err
	}
	t := x.Followed(c)
	if t == nil {
		return c, nil, protocol.NewError(protocol.NotFound)
	}
	return c, t, nil
}

// marks sends the caller's marks to the other participants, in both numberings.
func marks(ctx context.Context, x *service.Exec, b *protocol.Marks) *protocol.Error {
	c, t, err := followedConversation(x, b.Conv)
	if err != nil {
		return err
	}
	delivered, seen, known := translateMarks(x, t, b)
	if !known {
		if delivered, seen, err = translateMarksFromLog(ctx, x, c, b); err != nil {
			return err
		}
	}
	v := actors.Volatile{By: x.Caller.Author(), Kind: "marks", Delivered: b.Delivered, Seen: b.Seen, DeliveredPub: delivered, SeenPub: seen}
	if x.Caller.Role == service.Customer {
		v.Delivered, v.DeliveredPub, v.Seen, v.SeenPub = v.DeliveredPub, v.Delivered, v.SeenPub, v.Seen
	}
	x.Backend.Mark(c, v)
	return nil
}

// translateMarks translates marks to the numbering of the other audience, from the events of the followed conversation that are kept in
// memory.
func translateMarks(x *service.Exec, t service.FollowedConversation, b *protocol.Marks) (delivered, seen uint64, known bool) {
	to := t.Pub
	if x.Caller.Role == service.Customer {
		to = t.Seq
	}
	delivered, one := to(b.Delivered)
	seen, other := to(b.Seen)
	return delivered, seen, one && other
}

// translateMarksFromLog does the same by reading the log.
// Errors: busy if the log does not answer, and those of reading the conversation.
func translateMarksFromLog(ctx context.Context, x *service.Exec, c id.ID, b *protocol.Marks) (delivered, seen uint64, err *protocol.Error) {
	v, err := x.View(ctx, c)
	if err != nil {
		return 0, 0, err
	}
	n := backend.Numbers{Backend: x.Backend, View: v}
	to := n.Pub
	if x.Caller.Role == service.Customer {
		to = n.Seq
	}
	if b.Delivered > 0 {
		delivered = to(ctx, b.Delivered)
	}
	if b.Seen > 0 {
		seen = to(ctx, b.Seen)
	}
	if b.Delivered > 0 && delivered == 0 || b.Seen > 0 && seen == 0 { // the first event is public: no position is before it
		return 0, 0, protocol.NewError(protocol.Busy).After(service.RetryAfter)
	}
	return delivered, seen, nil
}

// readsLog marks a command that blocks when it has to read the log, for positions older than the events kept in memory.
func readsLog(c *service.Command) *service.Command {
	c.BlocksIf = func(x *service.Exec, body any) bool {
		b := body.(*protocol.Marks)
		_, t, err := followedConversation(x, b.Conv)
		if err != nil {
			return false
		}
		_, _, known := translateMarks(x, t, b)
		return !known
	}
	return c
}

func typing(_ context.Context, x *service.Exec, b *protocol.Typing) *protocol.Error {
	c, _, err := followedConversation(x, b.Conv)
	if err != nil {
		return err
	}
	x.Backend.Volatile(c, actors.Volatile{By: x.Caller.Author(), Kind: "typing", On: b.On, Note: b.Note && x.Caller.Role != service.Customer})
	return nil
}

func viewing(_ context.Context, x *service.Exec, b *protocol.Viewing) *protocol.Error {
	_, t, err := followedConversation(x, b.Conv)
	if err != nil {
		return err
	}
	t.Viewing(b.On, x.Caller.Session)
	return nil
}

func peek(_ context.Context, x *service.Exec, b *protocol.Peek) *protocol.Error {
	c, t, err := followedConversation(x, b.Conv)
	if err != nil {
		return err
	}
	if !t.Peek() {
		return protocol.NewError(protocol.Forbidden)
	}
	var r service.Reader
	r.LimitText("text", b.Text, x.TextLimit)
	if r.Err != nil {
		return r.Err
	}
	text := x.Backend.Config().Masker(cmp.Or(t.Inbox(), x.Caller.Inbox)).MaskDraft(b.Text)
	x.Backend.Volatile(c, actors.Volatile{By: x.Caller.Author(), Kind: "peek", Text: text})
	return nil
}
