package send

import (
	"context"
	"net/mail"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

var mergedTicket = id.ID{7}

// withMergedTicket is a chat into which a ticket is merged. Only the ticket has an e-mail.
type withMergedTicket struct {
	*log
	ticket *conv.View
}

func (l withMergedTicket) View(ctx context.Context, of id.Ref) (event.Message, error) {
	if of.ID == mergedTicket {
		return l.ticket, nil
	}
	return l.log.View(ctx, of)
}

func (l withMergedTicket) History(ctx context.Context, h actors.History) ([]event.Event, error) {
	all, err := l.log.History(ctx, h)
	for _, e := range all {
		if h.Target.ID != mergedTicket {
			e.Body.(*conv.Event).GetPosted().MailId = ""
		}
	}
	return all, err
}

func TestRepliesOfAChatContinueTheThreadOfAMergedTicket(t *testing.T) {
	for _, c := range []struct {
		name      string
		change    func(*conv.View)
		continues bool
	}{
		{"of the recipient", func(*conv.View) {}, true},
		{"of another address", func(v *conv.View) { v.Email = "bo@example.org" }, false},
		{"of another inbox", func(v *conv.View) { v.Inbox = id.ID{8}.Bytes() }, false},
		{"internal", func(v *conv.View) { v.Messages = 0 }, false},
		{"deleted", func(v *conv.View) { v.DeletedAt = 1 }, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := &post{}
			account, conf := p.serve(t, time.Now().Add(time.Hour))
			s, l := newSender(t, account, conf)
			ticket := &conv.View{
				Kind: conv.Kind_KIND_TICKET, Inbox: inbox.Bytes(), Email: "anna@example.org",
				Subject: "Torn tent", Messages: 1, Pub: 1, Copies: []string{"per@example.org"},
			}
			c.change(ticket)
			l.view.Merged = []*conv.MergeSource{{Conversation: mergedTicket.Bytes()}}
			s.Backend = withMergedTicket{l, ticket}
			if _, err := send(s, &conv.Mail{Kind: conv.MailKind_UNREAD, After: 1, Upto: 4}); err != nil {
				t.Fatal(err)
			}
			raw := p.mails()[0]
			m, err := mail.ReadMessage(strings.NewReader(raw))
			if err != nil {
				t.Fatal(err)
			}
			subject := m.Header.Get("Subject") == "Re: Torn tent"
			thread := m.Header.Get("In-Reply-To") == "<1@example.org>"
			if subject != c.continues || thread != c.continues || strings.Contains(raw, "per@") {
				t.Error(raw)
			}
		})
	}
}
