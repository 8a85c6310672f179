package send

import (
	"bytes"
	"context"
	"crypto/x509"
	"errors"
	"io"
	"log/slog"
	"net/mail"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-smtp"

	"parley/actors"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// A server may have delivered an e-mail whose answer nobody waits for, and gets it again.
func TestAnAttemptLastsAsLongAsAServerMayTake(t *testing.T) {
	p := &post{}
	a, conf := p.serve(t, time.Now().Add(time.Hour))
	s, _ := newSender(t, a, conf)
	c, err := s.connect(t.Context(), a.Server, "shop.example")
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	if most := s.Handler().Retry.Timeout - 2*waitIn; c.SubmissionTimeout < 10*time.Minute || most <= c.SubmissionTimeout+4*answerIn {
		t.Errorf("%s for the answer to the content, %s for an attempt", c.SubmissionTimeout, most)
	}
}

// Servers repeat the address of the customer in their answers.
func TestTheLogHasNoAddressOfACustomer(t *testing.T) {
	p := &post{fail: func(step, to string) error {
		if step != "rcpt" {
			return nil
		}
		return &smtp.SMTPError{Code: 452, Message: "the mailbox of " + to + " is full"}
	}}
	a, conf := p.serve(t, time.Now().Add(time.Hour))
	s, _ := newSender(t, a, conf)
	var out bytes.Buffer
	s.Logger = slog.New(slog.NewTextHandler(&out, nil))
	_, err := send(s, &conv.Mail{Kind: conv.MailKind_TRANSCRIPT, Upto: 4})
	if err == nil || strings.Contains(err.Error()+out.String(), "anna") || !strings.Contains(out.String(), "recipient: the server answers 452") {
		t.Errorf("%v\n%s", err, out.String())
	}
}

// chat is a conversation that began with a greeting, and whose answer has a file that cannot be opened.
type chat struct {
	*log
	fileErr error
}

func (c chat) Files() actors.Files { return noFiles{err: c.fileErr} }

func (c chat) History(ctx context.Context, h actors.History) ([]event.Event, error) {
	all, err := c.log.History(ctx, h)
	if len(all) > 0 && h.After == 0 {
		all[0].Body = &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Greeting: "How can we help?"}}}
		all[3].Body.(*conv.Event).GetPosted().Attachments = []*conv.Attachment{{Hash: make([]byte, 32), Name: "bill.pdf", Size: 1}}
	}
	return all, err
}

type noFiles struct {
	actors.Files
	err error
}

func (f noFiles) Open(id.ID, [32]byte) (io.ReadSeekCloser, int64, error) {
	return nil, 0, f.err
}

func TestAnswersToAFormerChat(t *testing.T) {
	p := &post{}
	a, conf := p.serve(t, time.Now().Add(time.Hour))
	s, l := newSender(t, a, conf)
	s.Backend = chat{l, journal.ErrNoFile}
	if _, err := send(s, &conv.Mail{Kind: conv.MailKind_UNREAD, Upto: 4}); !errors.Is(err, journal.ErrNoFile) {
		t.Errorf("a file that another node may have: %v", err)
	}
	s.Now = func() time.Time { return now.Add(fileIn) }
	_, err := send(s, &conv.Mail{Kind: conv.MailKind_UNREAD, Upto: 4})
	if refusalCode(err) != conversation.MailNoFile || len(p.mails()) > 0 {
		t.Errorf("a file that is lost: %v, %d e-mails", err, len(p.mails()))
	}
	s.Backend = withFiles{s.Backend}
	if _, err := send(s, &conv.Mail{Kind: conv.MailKind_UNREAD, Upto: 4}); err != nil {
		t.Fatal(err)
	}
	if m := p.mails()[0]; !strings.Contains(m, "[bill.pdf]") || strings.Contains(m, "How can we help") {
		t.Error(m)
	}
}

// The e-mail is never sent without its file. It fails before its effect is parked, so that an agent can send it again.
func TestAnEmailWaitsForTheStoreAsForItsServer(t *testing.T) {
	a, conf := (&post{}).serve(t, time.Now().Add(time.Hour))
	s, l := newSender(t, a, conf)
	s.Backend = chat{l, actors.ErrStoreUnavailable}
	s.Now = func() time.Time { return now.Add(giveUp - time.Hour) }
	_, err := send(s, &conv.Mail{Kind: conv.MailKind_UNREAD, Upto: 4})
	if late, ok := errors.AsType[*notSent](err); !ok || late.detail != actors.ErrStoreUnavailable.Error() {
		t.Errorf("before the last attempt: %#v", err)
	}
	s.Now = func() time.Time { return now.Add(giveUp + time.Hour) }
	_, err = send(s, &conv.Mail{Kind: conv.MailKind_UNREAD, Upto: 4})
	if refusal, ok := errors.AsType[*entity.Refusal](err); !ok || refusal.Code != conversation.MailGivenUp {
		t.Errorf("at the last attempt: %v", err)
	}
}

// leaving has its e-mail accounts only when it is asked for the first time.
type leaving struct {
	*log
	asked bool
}

func (l *leaving) Config() *centre.Config {
	if l.asked {
		return &centre.Config{}
	}
	l.asked = true
	return l.log.Config()
}

func TestAnAccountIsRemovedWhileAnEMailIsWritten(t *testing.T) {
	p := &post{}
	a, conf := p.serve(t, time.Now().Add(time.Hour))
	s, l := newSender(t, a, conf)
	s.Backend = &leaving{log: l}
	if _, err := send(s, &conv.Mail{Kind: conv.MailKind_TRANSCRIPT, Upto: 4}); err != nil || len(p.mails()) != 1 {
		t.Errorf("%v, %d e-mails", err, len(p.mails()))
	}
}

// An e-mail that is late is shown in its conversation, with the time of the next attempt.
func TestTheConversationKnowsOfADelay(t *testing.T) {
	s, l := newSender(t, &centre.Smtp{Server: &centre.MailServer{Host: "127.0.0.1", Port: 1, Security: centre.MailPlain}, From: "help@shop.example"}, nil)
	for _, tt := range []struct {
		name  string
		again bool
		next  time.Duration
		shown bool
	}{{"first attempt", false, time.Minute, false}, {"second", false, 3 * time.Minute, false}, {"third", false, 7 * time.Minute, true}, {"sent by hand", true, time.Minute, true}} {
		l.told = nil
		m, next := &conv.Mail{Kind: conv.MailKind_UNREAD, Upto: 4, Again: tt.again}, now.Add(tt.next)
		_, err := send(s, m)
		if err == nil {
			t.Fatal("it was sent")
		}
		s.Handler().Delayed(id.Ref{Kind: id.Conversation, ID: talk}, entity.Send{Body: m}, err, next)
		if told := len(l.told) > 0; told != tt.shown || told && (l.told[0].Next != next.UnixMilli() || l.told[0].Detail == "") {
			t.Errorf("%s: %v", tt.name, l.told)
		}
	}
}

// The customer may be banned while an e-mail waits for its next attempt.
func TestNoRepliesToABannedCustomer(t *testing.T) {
	p := &post{}
	a, conf := p.serve(t, time.Now().Add(time.Hour))
	s, l := newSender(t, a, conf)
	l.view.CloseReason = conv.CloseReason_BANNED
	if r, err := send(s, &conv.Mail{Kind: conv.MailKind_UNREAD, Upto: 4}); err != nil || r.State != conv.MailState_MAIL_NEEDLESS || len(p.mails()) > 0 {
		t.Errorf("%v, %v, %d e-mails", r, err, len(p.mails()))
	}
}

// An e-mail that somebody wants to be sent now reaches a server that has failed a moment ago.
func TestAHurriedEmailEndsThePause(t *testing.T) {
	p := &post{}
	a, conf := p.serve(t, time.Now().Add(time.Hour))
	s, _ := newSender(t, a, conf)
	s.server(inbox, a).pause(s.Now(), &failure{stepConnect, errBusy}, "")
	m := &conv.Mail{Kind: conv.MailKind_TRANSCRIPT, Upto: 4}
	if _, err := send(s, m); err == nil {
		t.Fatal("sent during the pause")
	}
	s.Handler().Hurried(entity.Send{Target: id.Ref{Kind: id.Mail, ID: inbox}, Body: m})
	for _, m := range []*conv.Mail{m, {Kind: conv.MailKind_HURRY}} {
		if _, err := send(s, m); err != nil || len(p.mails()) != 1 {
			t.Errorf("%v: %v, %d e-mails", m, err, len(p.mails()))
		}
	}
	s.server(inbox, a).pause(s.Now(), &failure{stepConnect, errBusy}, "")
	if _, err := send(s, &conv.Mail{Kind: conv.MailKind_UNREAD, Upto: 4, Again: true}); err != nil {
		t.Errorf("replies that are sent again: %v", err)
	}
}

// A strict server wants a domain as the name of the client, also before STARTTLS, and addresses in ASCII.
func TestAStrictServer(t *testing.T) {
	for _, startTLS := range []bool{false, true} {
		p := &post{startTLS: startTLS, fail: func(step, arg string) error {
			if want, checked := map[string]string{"connect": "xn--bcher-kva.example", "mail": "help@xn--bcher-kva.example", "rcpt": "anna@xn--mller-kva.example"}[step]; checked && arg != want {
				return &smtp.SMTPError{Code: 504, Message: "not " + want}
			}
			return nil
		}}
		a, conf := p.serve(t, time.Now().Add(time.Hour))
		a.From = "help@bücher.example"
		s, _ := newSender(t, a, conf)
		m := &conv.Mail{Kind: conv.MailKind_TRANSCRIPT, Upto: 4, To: "anna@müller.example", At: now.UnixMilli()}
		if _, err := s.do(t.Context(), id.Ref{Kind: id.Conversation, ID: talk}, 1, entity.Send{Target: id.Ref{Kind: id.Mail, ID: inbox}, Body: m}); err != nil {
			t.Fatalf("STARTTLS %v: %v", startTLS, err)
		}
		if header, _, _ := strings.Cut(p.mails()[0], "\r\n\r\n"); strings.Contains(header, "ü") {
			t.Error(header)
		}
	}
}

func TestSTARTTLSChecksTheCertificate(t *testing.T) {
	a, conf := (&post{startTLS: true}).serve(t, time.Now().Add(-time.Hour))
	s, _ := newSender(t, a, conf)
	if _, err := s.connect(t.Context(), a.Server, "shop.example"); !errors.As(err, new(x509.CertificateInvalidError)) {
		t.Errorf("an expired certificate: %v", err)
	}
}

// Mail programs show a reply below the e-mail of the customer, and the answer to it still finds the conversation.
func TestRepliesReferToTheCustomersEmail(t *testing.T) {
	p := &post{}
	a, conf := p.serve(t, time.Now().Add(time.Hour))
	s, _ := newSender(t, a, conf)
	for i, after := range []uint64{0, 3} { // the second e-mail has only a further reply
		if _, err := send(s, &conv.Mail{Kind: conv.MailKind_UNREAD, After: after, Upto: 4}); err != nil {
			t.Fatal(err)
		}
		m, err := mail.ReadMessage(strings.NewReader(p.mails()[i]))
		if err != nil {
			t.Fatal(err)
		}
		if want := "<" + s.derive().MessageID(a.From, talk, 0) + "> <1@example.org>"; m.Header.Get("In-Reply-To") != "<1@example.org>" || m.Header.Get("References") != want {
			t.Errorf("%v", m.Header)
		}
	}
}
