package send

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"log/slog"
	"math/big"
	"net"
	"net/mail"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/mbx"
)

var (
	inbox, talk, ana = id.ID{1}, id.ID{2}, id.ID{3}
	now              = time.Date(2026, 5, 4, 9, 0, 0, 0, time.UTC)
)

// post is a mail server. fail returns its answer to a step, nil = accepted.
type post struct {
	mu       sync.Mutex
	fail     func(step, arg string) error
	got      []string
	in       int   // connections
	startTLS bool  // connections begin in the clear
	cut      int64 // if not 0, the first e-mail breaks its connection after so many bytes
}

func (p *post) ask(step, arg string) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.fail == nil {
		return nil
	}
	return p.fail(step, arg)
}

func (p *post) mails() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.got
}

type session struct {
	*post
	conn *smtp.Conn
}

func (s session) Reset()                                      {}
func (s session) Logout() error                               { return nil }
func (s session) Mail(from string, _ *smtp.MailOptions) error { return s.ask("mail", from) }
func (s session) Rcpt(to string, _ *smtp.RcptOptions) error   { return s.ask("rcpt", to) }
func (s session) AuthMechanisms() []string                    { return []string{sasl.Plain} }
func (s session) Auth(string) (sasl.Server, error) {
	return sasl.NewPlainServer(func(_, user, password string) error {
		if user != "help" || password != "right" {
			return smtp.ErrAuthFailed
		}
		return nil
	}), nil
}
func (s session) Data(r io.Reader) error {
	s.mu.Lock()
	cut := s.cut
	s.cut = 0
	s.mu.Unlock()
	if cut > 0 {
		defer s.conn.Conn().Close()
		r = io.LimitReader(r, cut)
	}
	data, err := io.ReadAll(r)
	if err != nil || int64(len(data)) == cut && cut > 0 {
		return err
	}
	s.mu.Lock()
	s.got = append(s.got, string(data))
	s.mu.Unlock()
	return s.ask("data", "")
}

// certificate makes one for 127.0.0.1 that is valid until a time.
func certificate(t *testing.T, until time.Time) (tls.Certificate, *x509.CertPool) {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	c := &x509.Certificate{SerialNumber: big.NewInt(1), NotBefore: until.Add(-48 * time.Hour), NotAfter: until, IPAddresses: []net.IP{{127, 0, 0, 1}}, IsCA: true, BasicConstraintsValid: true}
	der, err := x509.CreateCertificate(rand.Reader, c, c, &key.PublicKey, key)
	if err != nil {
		t.Fatal(err)
	}
	parsed, _ := x509.ParseCertificate(der)
	pool := x509.NewCertPool()
	pool.AddCert(parsed)
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}, pool
}

// serve starts the server with TLS and returns an account on it.
func (p *post) serve(t *testing.T, until time.Time) (*centre.Smtp, *tls.Config) {
	t.Helper()
	cert, pool := certificate(t, until)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := smtp.NewServer(smtp.BackendFunc(func(c *smtp.Conn) (smtp.Session, error) {
		p.mu.Lock()
		p.in++
		p.mu.Unlock()
		return session{p, c}, p.ask("connect", c.Hostname())
	}))
	s.ErrorLog = slog.NewLogLogger(slog.DiscardHandler, 0)
	s.TLSConfig = &tls.Config{Certificates: []tls.Certificate{cert}}
	security := centre.MailStartTLS
	if !p.startTLS {
		l, security = tls.NewListener(l, s.TLSConfig), centre.MailTLS
	}
	go s.Serve(l)
	t.Cleanup(func() { s.Close() })
	return &centre.Smtp{From: "help@shop.example", Server: &centre.MailServer{
		Host: "127.0.0.1", Port: int32(l.Addr().(*net.TCPAddr).Port), Security: security, User: "help", Password: "right",
	}}, &tls.Config{RootCAs: pool}
}

// log is a conversation with two answers, a note and a deleted message.
type log struct {
	config  *centre.Config
	view    *conv.View
	told    []*conv.MailFailed
	trouble *mbx.Trouble // of the account
}

func (l *log) Ask(a actors.Ask) {
	switch c, _ := a.Body.(*mbx.Command); {
	case c == nil:
		l.told = append(l.told, a.Body.(*conv.Command).GetMailFailed())
	case c.GetSendTrouble() != nil:
		l.trouble = c.GetSendTrouble()
		a.Done(actors.Answer{})
	default:
		a.Done(actors.Answer{Err: entity.ErrClusterVersion})
	}
}

func (l *log) Config() *centre.Config { return l.config }
func (l *log) View(_ context.Context, of id.Ref) (event.Message, error) {
	if of.Kind == id.Mailbox {
		return &mbx.View{SendTrouble: l.trouble}, nil
	}
	return l.view, nil
}
func (l *log) Derive(purpose string, value []byte) id.ID {
	return id.FromBytes(append([]byte(purpose), value...)[:16])
}
func (l *log) Files() actors.Files { return nil }
func (l *log) History(_ context.Context, h actors.History) ([]event.Event, error) {
	var all []event.Event
	for i, x := range []struct {
		pub  uint64
		text string
		by   event.Author
	}{{1, "Hello", event.Customer(id.ID{9})}, {0, "SECRET-NOTE", event.Agent(ana)}, {2, "SECRET-DELETED", event.Agent(ana)}, {3, "On its **way**", event.Agent(ana)}, {4, "And the boots", event.Agent(ana)}} {
		if x.pub > h.After && len(all) < h.Limit {
			all = append(all, event.Event{Seq: uint64(i + 1), Pub: x.pub, At: now, By: x.by, Body: &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: x.text, Note: x.pub == 0, MailId: map[uint64]string{1: "1@example.org"}[x.pub]}}}})
		}
	}
	return all, nil
}

func newSender(t *testing.T, a *centre.Smtp, conf *tls.Config) (*Sender, *log) {
	l := &log{view: &conv.View{Id: talk.Bytes(), Name: "Anna", Number: 129, Deleted: []uint64{3}, Inbox: inbox.Bytes()}, config: &centre.Config{
		Settings: &centre.Settings{}, Agents: map[id.ID]*centre.Agent{ana: {Name: "Marta"}},
		Inboxes: map[id.ID]*centre.Inbox{inbox: {Id: inbox.Bytes(), Name: "Shop"}}, Mailboxes: map[id.ID]*centre.Mailbox{inbox: {Smtp: a, Imap: &centre.Imap{}}},
	}}
	return New(Options{Backend: l, TLS: conf, Now: func() time.Time { return now }, Zone: func(string) *time.Location { return time.UTC }, ChatURL: "https://chat.example", Logger: slog.New(slog.DiscardHandler)}), l
}

func send(s *Sender, m *conv.Mail) (*conv.Mail, error) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	m.To, m.At = "anna@example.org", now.UnixMilli()
	r, err := s.Handler().Do(ctx, id.Ref{Kind: id.Conversation, ID: talk}, 42, entity.Send{Target: id.Ref{Kind: id.Mail, ID: inbox}, Body: m})
	reply, _ := r.(*conv.Mail)
	return reply, err
}

// The same e-mail has the same Message-ID whenever it is sent, so that a repetition after a crash can be dropped.
func TestRepliesArriveAndARepetitionIsKnown(t *testing.T) {
	p := &post{}
	a, conf := p.serve(t, time.Now().Add(time.Hour))
	s, _ := newSender(t, a, conf)
	var ids []string
	for range 2 {
		r, err := send(s, &conv.Mail{Kind: conv.MailKind_UNREAD, After: 1, Upto: 4})
		if err != nil || r.Messages != 2 || r.Upto != 4 || r.State != conv.MailState_MAIL_SENT {
			t.Fatalf("%v %v", r, err)
		}
	}
	for _, raw := range p.mails() {
		m, err := mail.ReadMessage(strings.NewReader(raw))
		if err != nil {
			t.Fatal(err)
		}
		ids = append(ids, m.Header.Get("Message-Id"))
		if strings.Contains(raw, "SECRET") || !strings.Contains(raw, "On its <strong>way</strong>") || strings.Contains(raw, "Hello</") || !strings.Contains(m.Header.Get("Reply-To"), "help+c") {
			t.Errorf("%s", raw)
		}
	}
	if len(ids) != 2 || ids[0] != ids[1] || ids[0] == "" {
		t.Errorf("ids %q", ids)
	}
}

// The public name of an inbox is its own, or else the name of the centre, as in the chat.
func TestAnEmailHasOnlyPublicNames(t *testing.T) {
	for centreName, publicName := range map[string]string{"MARKER": "Nordlicht", "Nordlicht": ""} {
		p := &post{}
		a, conf := p.serve(t, time.Now().Add(time.Hour))
		s, l := newSender(t, a, conf)
		s.Backend = chat{log: l} // its greeting has the inbox as its author
		l.config.Settings.Name = centreName
		l.config.Agents[ana] = &centre.Agent{Name: "MARKER", Alias: "Mia"}
		l.config.Inboxes[inbox] = &centre.Inbox{
			Id: inbox.Bytes(), Name: "MARKER", PublicName: publicName, MailSignature: "Your {inbox} team",
		}
		if _, err := send(s, &conv.Mail{Kind: conv.MailKind_TRANSCRIPT, Upto: 4}); err != nil {
			t.Fatal(err)
		}
		raw := p.mails()[0]
		for _, want := range []string{`From: "Nordlicht"`, "Subject: Conversation #129 with Nordlicht", "Mia, ", "Your Nordlicht team"} {
			if !strings.Contains(raw, want) || strings.Contains(raw, "MARKER") {
				t.Fatalf("want %q and no marker in %s", want, raw)
			}
		}
	}
}

func TestNothingIsSentThatWasRead(t *testing.T) {
	p := &post{}
	a, conf := p.serve(t, time.Now().Add(time.Hour))
	s, l := newSender(t, a, conf)
	l.view.Marks = &conv.Marks{Of: map[string]*conv.Mark{"c": {Seen: 4}}}
	r, err := send(s, &conv.Mail{Kind: conv.MailKind_UNREAD, After: 1, Upto: 4})
	if err != nil || r.State != conv.MailState_MAIL_NEEDLESS || len(p.mails()) > 0 {
		t.Errorf("%v %v, %d e-mails", r, err, len(p.mails()))
	}
	l.config.Inboxes[inbox].MailMessages = 1
	l.view.Marks = nil
	if r, err = send(s, &conv.Mail{Kind: conv.MailKind_UNREAD, After: 1, Upto: 4}); err != nil || r.Upto != 3 || r.Messages != 1 {
		t.Errorf("one message in an e-mail: %v %v", r, err)
	}
	l.view.DeletedAt = now.UnixMilli()
	for _, kind := range [...]conv.MailKind{conv.MailKind_UNREAD, conv.MailKind_TRANSCRIPT} {
		if r, err = send(s, &conv.Mail{Kind: kind, Upto: 4}); err != nil || r.State != conv.MailState_MAIL_NEEDLESS || len(p.mails()) != 1 {
			t.Errorf("%v of a deleted conversation: %v %v, %d e-mails", kind, r, err, len(p.mails()))
		}
	}
}

func TestTheAnswerToAnEmailIsSentAlthoughAnOpenTabHasShownIt(t *testing.T) {
	p := &post{}
	a, conf := p.serve(t, time.Now().Add(time.Hour))
	s, l := newSender(t, a, conf)
	l.view.Marks = &conv.Marks{Of: map[string]*conv.Mark{"c": {Seen: 4}}}
	r, err := send(s, &conv.Mail{Kind: conv.MailKind_UNREAD, After: 1, Upto: 4, AnswersEmail: true})
	if err != nil || r.State != conv.MailState_MAIL_SENT || len(p.mails()) != 1 {
		t.Errorf("%v %v, %d e-mails", r, err, len(p.mails()))
	}
}

// What ends an e-mail, and what is tried again.
func TestHowServersRefuse(t *testing.T) {
	say := func(code int) error { return &smtp.SMTPError{Code: code, Message: "no"} }
	for _, tt := range []struct {
		name string
		step string
		code int
		want string // refusal; empty = tried again
		test string // what an administrator is told
	}{
		{"unknown recipient", "rcpt", 550, conversation.MailRefused, "recipient_refused"},
		{"full mailbox", "rcpt", 452, "", "recipient_refused"},
		{"foreign sender", "mail", 553, "", "sender_refused"},
		{"spam", "data", 554, conversation.MailRejected, "content_refused"},
		{"busy", "data", 451, "", "content_refused"},
		{"no service", "connect", 554, "", "unreachable"},
	} {
		p := &post{fail: func(step, _ string) error {
			if step == tt.step {
				return say(tt.code)
			}
			return nil
		}}
		a, conf := p.serve(t, time.Now().Add(time.Hour))
		s, _ := newSender(t, a, conf)
		s.Resolver = records{}
		_, err := send(s, &conv.Mail{Kind: conv.MailKind_TRANSCRIPT, Upto: 4})
		var r *entity.Refusal
		if got := errors.As(err, &r); err == nil || got != (tt.want != "") || got && string(r.Code) != tt.want {
			t.Errorf("%s: %v", tt.name, err)
		}
		if f := s.Test(t.Context(), inbox, "boss@shop.example", "en")[0]; f.Code != tt.test {
			t.Errorf("%s is explained as %v", tt.name, f)
		}
		if tt.want == "" {
			s.Now = func() time.Time { return now.Add(6 * 24 * time.Hour) }
			if _, err := send(s, &conv.Mail{Kind: conv.MailKind_TRANSCRIPT, Upto: 4}); !errors.As(err, &r) || r.Code != conversation.MailGivenUp {
				t.Errorf("%s, six days later: %v", tt.name, err)
			}
		}
	}
}

// An unreachable server is not asked again for each e-mail.
func TestABadServerIsLeftAloneForAWhile(t *testing.T) {
	for _, tt := range []struct {
		name, code string
		change     func(a *centre.Smtp)
		until      time.Duration
	}{
		{"expired certificate", "cert_expired", func(*centre.Smtp) {}, -time.Hour},
		{"wrong password", "sign_in_wrong", func(a *centre.Smtp) { a.Server.Password = "wrong" }, time.Hour},
		{"other name", "cert_name", func(a *centre.Smtp) { a.Server.Host = "localhost" }, time.Hour},
	} {
		p := &post{}
		a, conf := p.serve(t, time.Now().Add(tt.until))
		tt.change(a)
		s, _ := newSender(t, a, conf)
		s.Resolver = records{}
		for range 3 {
			if _, err := send(s, &conv.Mail{Kind: conv.MailKind_TRANSCRIPT, Upto: 4}); err == nil || errors.As(err, new(*entity.Refusal)) {
				t.Errorf("%s: %v", tt.name, err)
			}
		}
		if p.in > 1 || len(p.mails()) > 0 {
			t.Errorf("%s: %d connections, %d e-mails", tt.name, p.in, len(p.mails()))
		}
		if f := s.Test(t.Context(), inbox, "boss@shop.example", "en")[0]; f.Code != tt.code {
			t.Errorf("%s is explained as %v", tt.name, f)
		}
		now := now.Add(time.Minute)
		s.Now = func() time.Time { return now }
		a.Server.Password, a.Server.Host = "right", "127.0.0.1"
		if _, err := send(s, &conv.Mail{Kind: conv.MailKind_TRANSCRIPT, Upto: 4}); tt.until > 0 && err != nil {
			t.Errorf("%s, mended: %v", tt.name, err)
		}
	}
}

// A server that accepts the connection and says nothing ends with the attempt.
func TestASilentServerIsGivenUp(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	s, _ := newSender(t, nil, nil)
	for _, security := range []string{centre.MailTLS, centre.MailStartTLS, centre.MailPlain} {
		ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
		_, err := s.connect(ctx, &centre.MailServer{Host: "127.0.0.1", Port: int32(l.Addr().(*net.TCPAddr).Port), Security: security}, "shop.example")
		cancel()
		if err == nil {
			t.Errorf("%s: connected", security)
		}
	}
}

// records is the DNS: TXT records by name.
type records map[string]string

func (r records) LookupTXT(_ context.Context, name string) ([]string, error) {
	if r[name] == "" {
		return nil, &net.DNSError{IsNotFound: true, Name: name}
	}
	return strings.Split(r[name], "\n"), nil
}

func TestWhatTheDomainLacks(t *testing.T) {
	p := &post{}
	a, conf := p.serve(t, time.Now().Add(time.Hour))
	for _, tt := range []struct {
		dns  records
		want string
	}{
		{records{}, "sent spf_missing dkim_off dmarc_missing"},
		{records{"shop.example": "v=spf1 -all\nv=spf1 mx -all", "_dmarc.shop.example": "v=DMARC1; p=none"}, "sent spf_several dkim_off dmarc_found"},
		{records{"shop.example": "other=1\nv=spf1 mx -all"}, "sent spf_found dkim_off dmarc_missing"},
	} {
		s, _ := newSender(t, a, conf)
		s.Resolver = tt.dns
		var got []string
		for _, f := range s.Test(t.Context(), inbox, "boss@shop.example", "en") {
			got = append(got, f.Code)
		}
		if strings.Join(got, " ") != tt.want {
			t.Errorf("%v: %v", tt.dns, got)
		}
	}
}
