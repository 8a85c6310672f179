package intake

import (
	"context"
	"errors"
	"slices"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/service"
	"parley/service/backend"
)

// maxSearched is how many conversations of a customer are read to find the e-mail that another one answers.
const maxSearched = 5

// continuedLater returns the one among a customer's newest conversations in the inbox that has an e-mail to which this one refers, or nil. Some
// mail programs name only the e-mail that they answer, and not the first of the thread.
func (t *taken) continuedLater(ctx context.Context, lines []*ctc.Line) (*conv.View, error) {
	lines = slices.DeleteFunc(slices.Clone(lines), func(l *ctc.Line) bool { return id.FromBytes(l.Inbox) != t.inbox })
	for _, l := range slices.Backward(lines[max(0, len(lines)-maxSearched):]) {
		v, err := t.viewIfReferenced(ctx, id.FromBytes(l.Conversation))
		if held := (*Held)(nil); errors.As(err, &held) { // a conversation in quarantine must not hold up e-mails that may belong elsewhere
			continue
		}
		if v != nil || err != nil {
			return v, err
		}
	}
	return nil, nil
}

// viewIfReferenced returns a conversation if it has an e-mail to which this one refers, and otherwise nil.
func (t *taken) viewIfReferenced(ctx context.Context, c id.ID) (*conv.View, error) {
	v, err := t.view(ctx, c)
	if v == nil || v.ErasedAt != 0 || v.DeletedAt != 0 {
		return nil, err
	}
	found := false
	err = backend.EachEvent(ctx, t.Service.Backend, c, false, func(e *event.Event) bool {
		body, _ := e.Body.(*conv.Event)
		earlier := body.GetPosted().GetMailId()
		found = earlier != t.mail.ID && slices.Contains(t.mail.References, earlier)
		return !found
	})
	if err != nil {
		return nil, failure(service.Fault(err))
	}
	if !found {
		return nil, nil
	}
	return v, nil
}
