package fetch_test

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2/imapserver"
	"github.com/emersion/go-sasl"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/ctc"
	"parley/gateway/gatewaytest"
	"parley/integration/mail/fetch"
	"parley/integration/mail/intake"
	"parley/node/nodetest"
)

// signingIn is a session of a server that accepts an access token instead of a password.
type signingIn struct {
	imapserver.SessionIMAP4rev2
	token string
}

func (s *signingIn) AuthenticateMechanisms() []string { return []string{"XOAUTH2"} }

func (s *signingIn) Authenticate(string) (sasl.Server, error) { return s, nil }

// Next checks the token. It implements sasl.Server.
func (s *signingIn) Next(response []byte) ([]byte, bool, error) {
	if s.token == "" || string(response) != "user=help\x01auth=Bearer "+s.token+"\x01\x01" {
		return nil, false, errors.New("wrong token")
	}
	return nil, true, s.Login("help", "hidden")
}

func TestOAuthOverTLS(t *testing.T) {
	tokens := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.FormValue("refresh_token") != "refresh" || r.FormValue("client_id") != "parley" {
			http.Error(w, `{"error": "invalid_grant"}`, http.StatusBadRequest)
			return
		}
		fmt.Fprint(w, `{"access_token": "fresh"}`)
	}))
	defer tokens.Close()
	n := gatewaytest.Start(t, gatewaytest.Options{})
	s := newServer(t, func(s *server) { s.secure, s.token = &tls.Config{Certificates: tokens.TLS.Certificates}, "fresh" })
	configure(n, s.address, func(m *centre.MailServer) {
		m.Security, m.Password = centre.MailTLS, ""
		m.Oauth = &centre.MailOAuth{TokenUrl: tokens.URL, Client: "parley", RefreshToken: "refresh"}
	})
	in := &inbox{news: make(chan struct{}, 100)}
	r := read(t, n, in.take, true, func(o *fetch.Options) { o.TLS = trusting(tokens) })
	until(t, "the mailbox is not read", r.begun)
	s.deliver("1")
	in.want(t, "1")
}

func trusting(s *httptest.Server) *tls.Config {
	pool := x509.NewCertPool()
	pool.AddCert(s.Certificate())
	return &tls.Config{RootCAs: pool}
}

// The status says in the server's words what is wrong with an account.
func TestServersThatDoNotWork(t *testing.T) {
	certificate := httptest.NewTLSServer(nil)
	defer certificate.Close()
	secure := func(s *server) { s.secure = &tls.Config{Certificates: certificate.TLS.Certificates} }
	silent, err := net.Listen("tcp", "127.0.0.1:0") // accepts connections and says nothing
	if err != nil {
		t.Fatal(err)
	}
	defer silent.Close()
	for _, c := range []struct {
		name   string
		server string
		change func(*centre.MailServer)
		o      func(*fetch.Options)
		want   string
	}{
		{"wrong password", newServer(t).address, func(m *centre.MailServer) { m.Password = "wrong" }, func(*fetch.Options) {}, "sign in"},
		{"unknown certificate", newServer(t, secure).address, func(m *centre.MailServer) { m.Security = centre.MailTLS }, func(*fetch.Options) {}, "unknown authority"},
		{"expired certificate", newServer(t, secure).address, func(m *centre.MailServer) { m.Security = centre.MailTLS }, func(o *fetch.Options) {
			o.TLS = trusting(certificate)
			o.TLS.Time = func() time.Time { return time.Date(2200, 1, 1, 0, 0, 0, 0, time.UTC) }
		}, "expired"},
		// On a busy machine the time can be over before the connection is made. Both errors name the server.
		{"silent", silent.Addr().String(), func(*centre.MailServer) {},
			func(o *fetch.Options) { o.Patience, o.Dial = 50*time.Millisecond, nil }, "127.0.0.1"},
	} {
		t.Run(c.name, func(t *testing.T) {
			n := gatewaytest.Start(t, gatewaytest.Options{})
			configure(n, c.server, c.change)
			r := read(t, n, nil, true, c.o)
			until(t, "the status says nothing", func() bool { return r.Status() != "" })
			if !strings.Contains(r.Status(), c.want) {
				t.Errorf("status %q, want %q in it", r.Status(), c.want)
			}
		})
	}
}

// Whatever fails meanwhile, each message begins one ticket.
func TestNothingIsLostOrTakenTwice(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		const messages = 120
		n, s := nodetest.Start(t, nodetest.Options{}), newServer(t)
		configure(n.Node, s.address)
		i := intake.New(intake.Options{Service: n.App.Channels,
			Now: time.Now, Logger: slog.New(slog.DiscardHandler), Registerer: n.Registry})
		readers := []*reader{read(t, n.Node, i.Take, true), read(t, n.Node, i.Take, false)}
		until(t, "the mailbox is not read", readers[0].begun)
		random := rand.New(rand.NewPCG(1, 0))
		sender := func(k int) string { return fmt.Sprintf("customer%d@example.org", k) }
		count := func(k int) int {
			contact := n.Derive("contact by e-mail", []byte(sender(k)))
			v, err := n.View(t.Context(), id.Ref{Kind: id.Contact, ID: contact})
			if err != nil {
				return 0
			}
			return len(v.(*ctc.View).Conversations)
		}
		leader := 0
		for k := range messages {
			s.raw(fmt.Sprintf("From: %s\r\nMessage-ID: <%d@example.org>\r\n\r\nHello", sender(k), k))
			switch random.IntN(12) {
			case 0: // a new leader, while the old one still reads and can no longer store its position
				readers[leader].deposed.Store(true)
				leader = 1 - leader
				readers[leader].deposed.Store(false)
				readers[leader].leads.Store(true)
				readers[1-leader].leads.Store(false)
			case 1:
				s.stop()
				s.start()
			case 2:
				until(t, "a message is not taken", func() bool { return count(k) > 0 })
			}
		}
		for k := range messages {
			until(t, "a message is not taken", func() bool { return count(k) > 0 })
		}
		for k := range messages {
			if c := count(k); c != 1 {
				t.Errorf("message %d began %d tickets", k, c)
			}
		}
	})
}
