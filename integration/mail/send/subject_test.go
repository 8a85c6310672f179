package send

import (
	"context"
	"testing"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/msg/conv"
	"parley/integration/mail/receive"
)

// createdByAgent is a ticket whose first event is not a message of the customer.
type createdByAgent struct{ *postedLog }

func (l createdByAgent) History(ctx context.Context, h actors.History) ([]event.Event, error) {
	all, err := l.postedLog.History(ctx, h)
	if h.After == 0 {
		all[0].By, all[0].Body = event.Agent(ana), &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{}}}
	}
	return all[:min(len(all), h.Limit)], err
}

func TestOnlyAnEmailThatFollowsAMessageIsAReply(t *testing.T) {
	for _, tt := range []struct {
		name    string
		byAgent bool
		after   uint64
		deleted []uint64
		want    string
	}{
		{"the answer to a form", false, 1, nil, "Re: Boots"},
		{"the first of an agent's ticket", true, 1, nil, "Boots"},
		{"the second of an agent's ticket", true, 2, nil, "Re: Boots"},
		{"the first after a deleted one", true, 2, []uint64{2}, "Boots"},
	} {
		s, l := senderOf(t, &conv.Posted{Text: "One"}, &conv.Posted{Text: "Two"}, &conv.Posted{Text: "Three"})
		l.view.Subject, l.view.Deleted = "Boots", tt.deleted
		if tt.byAgent {
			s.Backend = createdByAgent{l}
		}
		if _, err := send(s, &conv.Mail{Kind: conv.MailKind_UNREAD, After: tt.after, Upto: 3}); err != nil {
			t.Fatal(err)
		}
		m, err := receive.Parse([]byte(l.server.mails()[0]))
		if err != nil {
			t.Fatal(err)
		}
		if m.Subject != tt.want {
			t.Errorf("%s has the subject %q", tt.name, m.Subject)
		}
	}
}
