package send

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-smtp"

	"parley/actors"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/integration/mail/receive"
)

// postedLog is a log with given messages. The first is the customer's, and the third is deleted.
type postedLog struct {
	*log
	messages []*conv.Posted
	accepted []string // recipients
	server   post
}

func (l *postedLog) History(_ context.Context, h actors.History) (all []event.Event, _ error) {
	for i, p := range l.messages {
		seq, body := uint64(i+1), &conv.Event{Body: &conv.Event_Posted{Posted: p}}
		all = append(all, event.Event{Seq: seq, Pub: seq, At: now, By: event.Agent(ana), Body: body})
	}
	all[0].By = event.Customer(id.ID{9})
	return all[h.After:], nil
}

// senderOf returns a sender whose server refuses the addresses that begin with "gone".
func senderOf(t *testing.T, messages ...*conv.Posted) (*Sender, *postedLog) {
	l := &postedLog{messages: messages}
	l.server.fail = func(step, arg string) error {
		if strings.HasPrefix(arg, "gone") {
			return &smtp.SMTPError{Code: 550, EnhancedCode: smtp.EnhancedCode{5, 1, 1}, Message: "unknown"}
		}
		if step == "rcpt" {
			l.accepted = append(l.accepted, arg)
		}
		return nil
	}
	a, conf := l.server.serve(t, time.Now().Add(time.Hour))
	s, inner := newSender(t, a, conf)
	inner.view.Email, inner.view.Kind = "anna@example.org", conv.Kind_KIND_TICKET
	l.log, s.Backend = inner, l
	return s, l
}

func question(to ...string) *conv.Posted {
	return &conv.Posted{
		Note: true, Text: "Where is it?", People: &conv.MailPeople{To: to},
		Side: &conv.Side{Id: 1, Subject: "Parcel *7*", Messages: []uint64{1, 3, 4}},
	}
}

func sideRequest(seq uint64) *conv.Mail {
	return &conv.Mail{Kind: conv.MailKind_SIDE, Side: 1, Seq: seq}
}

func TestASideMailHasOnlyWhatWasChosen(t *testing.T) {
	first := question("a@carrier.example", "b@carrier.example")
	first.People.Bcc = []string{"secret@audit.example"}
	s, l := senderOf(t,
		&conv.Posted{Text: "It is late.", Quoted: "secret signature", MailId: "secret@example.org"},
		&conv.Posted{Text: "secret note", Note: true},
		&conv.Posted{Text: "secret and deleted"},
		&conv.Posted{Text: "Ask @" + id.Format(id.Agent, ana), Note: true},
		first,
		&conv.Posted{Note: true, MailId: "7@carrier.example", Side: &conv.Side{Id: 1, Incoming: true}},
		question("a@carrier.example"),
	)
	l.config.Inboxes[inbox].MailSignature = "Yours, {inbox} {name}"
	sent := func(seq uint64) *receive.Mail {
		if _, err := send(s, sideRequest(seq)); err != nil {
			t.Fatal(err)
		}
		raw := l.server.mails()[len(l.server.mails())-1]
		for _, not := range []string{"secret", "Anna", "anna@", "chat.example", "Auto-Submitted", s.derive().Token(talk)} {
			if strings.Contains(strings.ReplaceAll(raw, "=\r\n", ""), not) {
				t.Errorf("%q is in %s", not, raw)
			}
		}
		m, err := receive.Parse([]byte(raw))
		if err != nil {
			t.Fatal(err)
		}
		return m
	}
	m := sent(5)
	for _, want := range []string{"Where is it?", "It is late.", "Ask @Marta", "Marta\n\nYours, Shop", "ref:s"} {
		if !strings.Contains(m.Text+m.Quoted, want) {
			t.Errorf("no %q in %+v", want, m)
		}
	}
	if m.Subject != "Parcel *7*" || len(m.Addressees) != 2 || len(l.accepted) != 3 ||
		!strings.HasPrefix(m.ReplyTo.Address, "help+s") {
		t.Errorf("to %v: %+v", l.accepted, m)
	}
	l.config.Mailboxes[inbox].Smtp.PlainReply = true
	m = sent(7)
	if m.Subject != "Re: Parcel *7*" || m.ReplyTo.Address != "" || m.References[0] != "7@carrier.example" {
		t.Errorf("%+v", m)
	}
}

func TestRefusedRecipientsOfASideMail(t *testing.T) {
	s, l := senderOf(t,
		question("gone@carrier.example", "b@carrier.example"),
		question("gone@carrier.example", "gone2@carrier.example"),
		question("deleted@carrier.example"),
	)
	_, err := send(s, sideRequest(1))
	if err != nil || len(l.told) != 1 || l.told[0].To != "gone@carrier.example" || l.told[0].Side != 1 {
		t.Errorf("one is refused: %v, %v", err, l.told)
	}
	_, err = send(s, sideRequest(2))
	refusal, refused := errors.AsType[*entity.Refusal](err)
	if !refused || refusal.Code != conversation.MailRefused {
		t.Errorf("all are refused: %v", err)
	}
	r, err := send(s, sideRequest(3))
	if r.GetState() != conv.MailState_MAIL_NEEDLESS || !slices.Equal(l.accepted, []string{"b@carrier.example"}) {
		t.Errorf("a deleted message: %v, %v, sent to %v", r, err, l.accepted)
	}
}

// Postfix defers an address with an unknown domain for ever (unknown_address_reject_code).
func TestADeferredFirstRecipientHoldsUpASideMailOnlyBriefly(t *testing.T) {
	s, l := senderOf(t,
		question("a@typo.example", "b@carrier.example"),
		question("a@typo.example", "gone@carrier.example"),
	)
	refuse := l.server.fail
	l.server.fail = func(step, arg string) error {
		if arg == "a@typo.example" {
			const text = "Recipient address rejected: Domain not found"
			return &smtp.SMTPError{Code: 450, EnhancedCode: smtp.EnhancedCode{4, 1, 2}, Message: text}
		}
		return refuse(step, arg)
	}
	if _, err := send(s, sideRequest(1)); !errors.As(err, new(*notSent)) || len(l.server.mails()) > 0 {
		t.Fatalf("the first attempt: %v, sent to %v", err, l.accepted)
	}
	s.Now = func() time.Time { return now.Add(waitForCopy) }
	if _, err := send(s, sideRequest(1)); err != nil || len(l.server.mails()) != 1 {
		t.Fatalf("after the wait: %v, sent to %v", err, l.accepted)
	}
	if _, err := send(s, sideRequest(2)); !errors.As(err, new(*notSent)) {
		t.Errorf("an e-mail that nobody has got is not tried again: %v", err)
	}
	failed := slices.DeleteFunc(l.told, func(f *conv.MailFailed) bool { return f.Next > 0 })
	if len(failed) != 1 || failed[0].To != "a@typo.example" {
		t.Errorf("the conversation is told %v", failed)
	}
}

func TestABlindCopyHasOnlyItsReply(t *testing.T) {
	s, l := senderOf(t, &conv.Posted{Text: "Hello"},
		&conv.Posted{Text: "Sorry.", People: &conv.MailPeople{Bcc: []string{"secret@audit.example"}}},
		&conv.Posted{}, &conv.Posted{Text: "The code is secret."})
	r, err := send(s, &conv.Mail{Kind: conv.MailKind_UNREAD, After: 1, Upto: 4})
	if err != nil || r.Upto != 2 || len(l.accepted) != 2 || strings.Contains(l.server.mails()[0], "secret") {
		t.Errorf("%v, %v, to %v: %s", r, err, l.accepted, l.server.mails())
	}
}

// linkedLogs is the log of a conversation, and that of another one to which it refers.
type linkedLogs struct {
	*postedLog
	other  *conv.View
	events []*conv.Event // of the other one
	origin *conv.Link    // not nil: the first event is a start with this origin
}

var otherConversation = id.ID{7, 7}

func (l *linkedLogs) View(ctx context.Context, of id.Ref) (event.Message, error) {
	if of.ID == otherConversation {
		return l.other, nil
	}
	return l.postedLog.View(ctx, of)
}

func (l *linkedLogs) History(ctx context.Context, h actors.History) (all []event.Event, _ error) {
	if h.Target.ID != otherConversation {
		all, err := l.postedLog.History(ctx, h)
		if l.origin != nil && h.After == 0 {
			all[0].Body = &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Origin: l.origin}}}
		}
		return all, err
	}
	for i, body := range l.events {
		all = append(all, event.Event{Seq: uint64(i + 1), Pub: uint64(i + 1), At: now.Add(-time.Hour), Body: body})
	}
	return all[h.After:], nil
}

func linkTo(s *Sender, l *postedLog, messages ...*conv.Posted) *linkedLogs {
	linked := &linkedLogs{postedLog: l, other: &conv.View{Inbox: inbox.Bytes(), Pub: uint64(len(messages))}}
	for _, p := range messages {
		linked.events = append(linked.events, &conv.Event{Body: &conv.Event_Posted{Posted: p}})
	}
	s.Backend = linked
	return linked
}

func (l *postedLog) lastMail(t *testing.T) *receive.Mail {
	t.Helper()
	all := l.server.mails()
	m, err := receive.Parse([]byte(all[len(all)-1]))
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func TestASideMailQuotesMergedConversations(t *testing.T) {
	asked := question("a@carrier.example")
	for _, seq := range []uint64{1, 3} {
		link := &conv.MessageCopy{Conversation: otherConversation.Bytes(), Seq: seq}
		asked.Side.MergedMessages = append(asked.Side.MergedMessages, link)
	}
	s, l := senderOf(t, &conv.Posted{Text: "It is late."}, asked)
	source := linkTo(s, l, &conv.Posted{Text: "I have ordered."}, &conv.Posted{Text: "secret"},
		&conv.Posted{Text: "secret and deleted"}).other
	source.Deleted = []uint64{3}
	sent := func() string {
		if _, err := send(s, sideRequest(2)); err != nil {
			t.Fatal(err)
		}
		m := l.lastMail(t)
		return m.Text + m.Quoted
	}
	got := sent()
	_, rest, _ := strings.Cut(got, "I have ordered.")
	if !strings.Contains(rest, "It is late.") || strings.Contains(got, "secret") {
		t.Error(got)
	}
	source.ErasedAt = 1
	if got := sent(); strings.Contains(got, "ordered") {
		t.Errorf("after an erasure: %s", got)
	}
}

func TestATicketForALateAnswerContinuesTheThread(t *testing.T) {
	for after, mailID := range []string{"1@example.org", ""} {
		s, l := senderOf(t, &conv.Posted{}, &conv.Posted{Text: "It is found."})
		linked := linkTo(s, l, &conv.Posted{Text: "It is late.", MailId: mailID}, &conv.Posted{Text: "Sorry."})
		linked.origin = &conv.Link{Conversation: otherConversation.Bytes(), ForSide: true}
		if _, err := send(s, &conv.Mail{Kind: conv.MailKind_UNREAD, After: uint64(after), Upto: 2}); err != nil {
			t.Fatal(err)
		}
		want := cmp.Or(mailID, s.derive().MessageID(l.config.Mailboxes[inbox].Smtp.From, otherConversation, 0))
		if got := l.lastMail(t).References; got[0] != want {
			t.Errorf("it refers to %v, want %s", got, want)
		}
	}
}
