package send

import (
	"crypto"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"errors"
	"net/mail"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/emersion/go-msgauth/dkim"

	"parley/actors"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/integration/mail/mailtest"
)

// A connection that breaks while an e-mail is transferred has it sent again. If the server had all of it by then, it gets it twice with the
// same Message-ID.
func TestAConnectionThatBreaksInAnEMail(t *testing.T) {
	for _, tt := range []struct {
		name string
		read int64 // bytes before the connection breaks
		want int   // e-mails after the second attempt
	}{{"in the middle", 100, 1}, {"before the answer", 1 << 20, 2}} {
		p := &post{cut: tt.read}
		a, conf := p.serve(t, time.Now().Add(time.Hour))
		s, _ := newSender(t, a, conf)
		m := &conv.Mail{Kind: conv.MailKind_TRANSCRIPT, Upto: 4}
		if _, err := send(s, m); err == nil || errors.As(err, new(*entity.Refusal)) {
			t.Errorf("%s: %v, want an error after which it is sent again", tt.name, err)
		}
		s.Now = func() time.Time { return now.Add(time.Minute) } // when it is sent again
		if _, err := send(s, m); err != nil {
			t.Errorf("%s, again: %v", tt.name, err)
		}
		if ids := messageIDs(t, p.mails()); len(ids) != tt.want || ids[0] != ids[len(ids)-1] {
			t.Errorf("%s: e-mails %q, want %d with one id", tt.name, ids, tt.want)
		}
	}
}

// messageIDs returns the Message-ID of each e-mail.
func messageIDs(t *testing.T, mails []string) (ids []string) {
	t.Helper()
	for _, raw := range mails {
		m, err := mail.ReadMessage(strings.NewReader(raw))
		if err != nil {
			t.Fatal(err)
		}
		ids = append(ids, m.Header.Get("Message-Id"))
	}
	return ids
}

// Receivers accept the signature of an e-mail as it arrives, and not that of a changed one.
func TestSignaturesAreValid(t *testing.T) {
	long, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}
	_, short, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	published, err := x509.MarshalPKIXPublicKey(long.Public())
	if err != nil {
		t.Fatal(err)
	}
	for _, tt := range []struct {
		kind   string
		key    crypto.Signer
		public []byte
	}{{"rsa", long, published}, {"ed25519", short, short.Public().(ed25519.PublicKey)}} {
		der, err := x509.MarshalPKCS8PrivateKey(tt.key)
		if err != nil {
			t.Fatal(err)
		}
		p := &post{}
		a, conf := p.serve(t, time.Now().Add(time.Hour))
		a.DkimSelector, a.DkimKey = "s1", string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der}))
		s, _ := newSender(t, a, conf)
		dns := records{"s1._domainkey.shop.example": "v=DKIM1; k=" + tt.kind + "; p=" + base64.StdEncoding.EncodeToString(tt.public)}
		s.Resolver = dns
		if _, err := send(s, &conv.Mail{Kind: conv.MailKind_TRANSCRIPT, Upto: 4}); err != nil {
			t.Fatal(err)
		}
		verify := func(raw string) error {
			found, err := dkim.VerifyWithOptions(strings.NewReader(raw), &dkim.VerifyOptions{LookupTXT: func(name string) ([]string, error) { return dns.LookupTXT(t.Context(), name) }})
			if err != nil || len(found) != 1 || found[0].Domain != "shop.example" {
				t.Fatalf("%s: %v %v", tt.kind, found, err)
			}
			return found[0].Err
		}
		raw := p.mails()[0]
		if err := verify(raw); err != nil {
			t.Errorf("%s: %v", tt.kind, err)
		}
		if verify(strings.Replace(raw, "Subject: ", "Subject: Re: ", 1)) == nil {
			t.Errorf("%s: the subject is not signed", tt.kind)
		}
		if f := s.Test(t.Context(), inbox, "boss@shop.example", "en")[2]; f.Code != "dkim_found" {
			t.Errorf("%s: the test of the account says %v", tt.kind, f)
		}
	}
}

// The shard of a conversation gets a new leader after the server has the e-mail, and before the conversation has recorded it.
func TestAChangeOfTheLeaderLosesNoEMail(t *testing.T) {
	p := &post{}
	a, conf := p.serve(t, time.Now().Add(time.Hour))
	s, _ := newSender(t, a, conf)
	s.Now = time.Now
	var terms [id.MaxShards]atomic.Pointer[journal.Leadership]
	n := gatewaytest.Start(t, gatewaytest.Options{Handlers: []actors.Handler{s.Handler()}, Watch: func(w journal.Watcher) journal.Watcher {
		lead := w.Lead
		w.Lead = func(l journal.Leadership) {
			terms[l.Shard].Store(&l)
			lead(l)
		}
		return w
	}})
	s.Backend = n
	n.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, &cfg.Command{Body: &cfg.Command_PutMailbox{PutMailbox: &centre.Mailbox{Id: gatewaytest.Inbox.Bytes(), Smtp: a}}})
	c := n.Begin(id.ID{1: 9}, "Anna", "Where is my tent?")
	shard := id.ShardOf(id.Conversation, c, id.DefaultShards)
	var changed atomic.Bool
	p.fail = func(step, _ string) error {
		if step == "data" && !changed.Swap(true) {
			n.Watcher().Lead(*terms[shard].Load()) // the actors of the old leader end, and new ones load the log
		}
		return nil
	}
	n.Converse(event.Agent(gatewaytest.Sofia), c, &conv.Command{Body: &conv.Command_Transcript{Transcript: &conv.Transcript{To: "anna@example.org"}}})

	states := func() (all []conv.MailState) {
		events, err := n.History(t.Context(), actors.History{Target: id.Ref{Kind: id.Conversation, ID: c}, Limit: 100})
		if err != nil && !errors.Is(err, actors.ErrNotHere) { // between the two leaders
			t.Fatal(err)
		}
		for _, e := range events {
			if m := e.Body.(*conv.Event).GetMail(); m != nil {
				all = append(all, m.State)
			}
		}
		return all
	}
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	late := time.After(30 * time.Second)
	for len(states()) < 2 {
		select {
		case <-tick.C:
		case <-late:
			t.Fatalf("the conversation has recorded %v, the server has %d e-mails", states(), len(p.mails()))
		}
	}
	if got := states(); len(got) != 2 || got[1] != conv.MailState_MAIL_SENT {
		t.Errorf("recorded: %v", got)
	}
	if ids := messageIDs(t, p.mails()); len(ids) != 2 || ids[0] != ids[1] {
		t.Errorf("e-mails %q, want the same one twice", ids)
	}
}

func TestWhatIsWrongWithAMailbox(t *testing.T) {
	server, err := mailtest.Start()
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	s, l := newSender(t, nil, server.TLS)
	for _, tt := range []struct {
		name, password, folder string
		port                   int
		want                   string
	}{
		{"ready", mailtest.Password, "", server.IMAP, "mailbox_ready"},
		{"wrong password", "wrong", "", server.IMAP, "sign_in_wrong"},
		{"no such folder", mailtest.Password, "Orders", server.IMAP, "folder_unknown"},
		{"port of SMTP", mailtest.Password, "", server.SMTP, "unreachable"},
	} {
		l.config.Mailboxes[inbox].Imap = &centre.Imap{Folder: tt.folder, Server: &centre.MailServer{
			Host: "127.0.0.1", Port: int32(tt.port), Security: centre.MailTLS, User: mailtest.User, Password: tt.password,
		}}
		found := s.Test(t.Context(), inbox, "", "en")
		if len(found) != 1 || found[0].Check != "imap" || found[0].Code != tt.want || found[0].OK != (tt.want == "mailbox_ready") {
			t.Errorf("%s: %v, want %s", tt.name, found, tt.want)
		}
	}
}
