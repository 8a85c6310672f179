package send

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"slices"

	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/integration/mail/text"
)

// continueMergedThread makes the unread replies of a chat an answer to the ticket that was last
// merged into it. Only a ticket of the same inbox and recipient counts, so that nobody learns the
// subject of somebody else. Its people in copy get nothing: the replies were not written for them.
//
// Errors: those of the backend.
func (s *Sender) continueMergedThread(ctx context.Context, out *text.Mail, chat *conv.View) error {
	for _, merged := range slices.Backward(chat.Merged) {
		source := id.FromBytes(merged.Conversation)
		found, err := s.Backend.View(ctx, id.Ref{Kind: id.Conversation, ID: source})
		if err != nil && !errors.Is(err, entity.ErrUnknownEntity) {
			return err
		}
		v, _ := found.(*conv.View)
		if !hasThreadWith(v, out.To) || !bytes.Equal(v.Inbox, chat.Inbox) {
			continue
		}
		answered, err := s.answered(ctx, source, nil, v.Pub)
		if err != nil {
			return err
		}
		out.Kind, out.Subject = text.Reply, v.Subject
		out.Thread = s.derive().MessageID(out.From, source, 0)
		out.Answered = cmp.Or(out.Answered, answered) // a later e-mail is stored in the chat
		return nil
	}
	return nil
}

// hasThreadWith reports whether an address knows a ticket.
func hasThreadWith(v *conv.View, address string) bool {
	ticket := v.GetKind() == conv.Kind_KIND_TICKET && !conversation.Internal(v)
	return ticket && v.DeletedAt == 0 && v.Email == address
}
