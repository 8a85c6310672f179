package send

import (
	"context"

	"parley/actors"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// isBulk reports whether an e-mail has a bulk reply, and no answer depends on it. An answer that was written after the
// e-mail was requested counts too, because a conversation sends one e-mail at a time.
// Requests for ratings are bulk e-mail as well.
func (s *Sender) isBulk(ctx context.Context, source id.Ref, e entity.Send) bool {
	m := e.Body.(*conv.Mail)
	if m.Kind != conv.MailKind_UNREAD {
		return m.Kind == conv.MailKind_RATING && s.ratingCanWait(ctx, source, m)
	}
	events, err := s.Backend.History(ctx, actors.History{Target: source, Public: true, After: m.After, Limit: page})
	if err != nil { // the attempt meets the error again
		return false
	}
	bulk := false
	for _, x := range events {
		body, _ := x.Body.(*conv.Event)
		switch posted := body.GetPosted(); {
		case posted == nil:
		case len(posted.SentBy) > 0:
			bulk = true
		case x.By.IsStaff() && !x.By.IsRule():
			return false
		}
	}
	return bulk
}
