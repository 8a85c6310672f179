package conversations

import (
	"cmp"
	"context"
	"encoding/json"
	"strings"

	"parley/actors"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/backend"
)

// ping only answers. Clients use it as a heartbeat, because pages cannot see WebSocket pings.
func ping(context.Context, *service.Exec, *protocol.Empty) *protocol.Error { return nil }

// marks sends the caller's marks to the other participants, in both numberings.
func marks(ctx context.Context, x *service.Exec, b *protocol.Marks) (err *protocol.Error) {
	delivered, seen, known := translateMarks(x, x.Follow, b)
	if !known {
		if delivered, seen, err = translateMarksFromLog(ctx, x, b); err != nil {
			return err
		}
	}
	v := actors.Volatile{
		By: x.Caller.Author(), Kind: actors.KindMarks,
		Delivered: b.Delivered, Seen: b.Seen, DeliveredPub: delivered, SeenPub: seen,
	}
	if x.Caller.Role == service.Customer {
		v.Delivered, v.DeliveredPub, v.Seen, v.SeenPub = v.DeliveredPub, v.Delivered, v.SeenPub, v.Seen
	}
	x.Backend.Mark(x.Target.ID, v)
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
func translateMarksFromLog(ctx context.Context, x *service.Exec, b *protocol.Marks) (delivered, seen uint64, err *protocol.Error) {
	v, err := x.View(ctx, x.Target.ID)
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

// readsLog reports whether marks has to read the log, for positions older than the events kept in memory.
func readsLog(x *service.Exec, body any) bool {
	b := body.(*protocol.Marks)
	c, _ := id.Parse(id.Conversation, b.Conv)
	t := x.Followed(c)
	if t == nil { // the scope refuses the command
		return false
	}
	_, _, known := translateMarks(x, t, b)
	return !known
}

func typing(_ context.Context, x *service.Exec, b *protocol.Typing) *protocol.Error {
	if b.On && x.Admission.Overloaded() {
		return nil
	}
	x.Backend.Volatile(x.Target.ID, actors.Volatile{By: x.Caller.Author(), Kind: "typing", On: b.On, Note: b.Note && x.Caller.Role != service.Customer})
	return nil
}

func viewing(_ context.Context, x *service.Exec, b *protocol.Viewing) *protocol.Error {
	x.Follow.Viewing(b.On, x.Caller.Session)
	return nil
}

func peek(_ context.Context, x *service.Exec, b *protocol.Peek) *protocol.Error {
	if !x.Follow.Peek() {
		return protocol.NewError(protocol.Forbidden)
	}
	var r service.Reader
	r.LimitText("text", b.Text, x.TextLimit)
	if r.Err != nil || b.Text != "" && x.Admission.Overloaded() {
		return r.Err
	}
	text := x.Backend.Config().Masker(cmp.Or(x.Follow.Inbox(), x.Caller.Inbox)).MaskDraft(b.Text)
	x.Backend.Volatile(x.Target.ID, actors.Volatile{By: x.Caller.Author(), Kind: "peek", Text: text})
	return nil
}

func visit(_ context.Context, x *service.Exec, b *protocol.Visit) *protocol.Error {
	var r service.Reader
	page := service.WithoutAnchor(r.Page(b.Page))
	seen := protocol.VisitedPage{Page: page, Title: r.LimitText("title", b.Title, 200), At: x.Now().UnixMilli()}
	if !strings.HasPrefix(page, "http") {
		r.Fail("page")
	}
	if r.Err != nil {
		return r.Err
	}
	masker := x.Backend.Config().Masker(x.Caller.Inbox)
	seen.Page, seen.Title = masker.Mask(seen.Page), masker.Mask(seen.Title)
	text, _ := json.Marshal(seen)
	x.Backend.Volatile(x.Target.ID, actors.Volatile{By: x.Caller.Author(), Kind: actors.KindVisit, Text: string(text)})
	return nil
}
