// Package mailtest runs a mail provider for tests: SMTP and IMAP with TLS, and OAuth, at ports of their own on loopback.
package mailtest

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapserver"
	"github.com/emersion/go-imap/v2/imapserver/imapmemserver"
	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"
)

// The account of each server.
const (
	User     = "help@shop.example"
	Password = "right"
	Spammer  = "offers@shop.example" // another address of the account; each e-mail from it is refused for its content
)

// Server has one account. It answers for the DNS as well, so that the test of an account asks nobody outside of this machine.
type Server struct {
	SMTP, IMAP int         // ports
	TLS        *tls.Config // trusts the certificate of the server

	user           *imapmemserver.User
	smtp           *smtp.Server
	imap           *imapserver.Server
	signIn, tokens *httptest.Server
	mu             struct {
		sync.Mutex
		sent    []string
		plus    Plus
		codes   map[string]url.Values // the authorisation request of each
		refresh map[string]bool
	}
}

// Plus is what the server does with e-mails to the account's address with a plus sign.
type Plus int

// The ways.
const (
	PlusDelivered Plus = iota
	PlusRefused
	PlusBounces
)

// SetPlus changes it.
func (s *Server) SetPlus(p Plus) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.plus = p
}

var errToken = errors.New("wrong token")

// Start starts a server. The caller must call Close.
func Start() (*Server, error) {
	s := &Server{user: imapmemserver.NewUser(User, Password)}
	s.mu.codes, s.mu.refresh = map[string]url.Values{}, map[string]bool{}
	s.signIn, s.tokens = httptest.NewServer(http.HandlerFunc(s.authorize)), httptest.NewTLSServer(http.HandlerFunc(s.token))
	certified := s.tokens // has a certificate for 127.0.0.1
	pool := x509.NewCertPool()
	pool.AddCert(certified.Certificate())
	s.TLS = &tls.Config{RootCAs: pool}
	conf := &tls.Config{Certificates: certified.TLS.Certificates}

	quiet := slog.NewLogLogger(slog.DiscardHandler, 0)
	s.smtp = smtp.NewServer(smtp.BackendFunc(func(*smtp.Conn) (smtp.Session, error) { return &session{Server: s}, nil }))
	s.smtp.ErrorLog = quiet
	memory := imapmemserver.New()
	memory.AddUser(s.user)
	s.imap = imapserver.New(&imapserver.Options{InsecureAuth: true, Logger: quiet, Caps: imap.CapSet{imap.CapIMAP4rev1: {}, imap.CapIMAP4rev2: {}},
		NewSession: func(*imapserver.Conn) (imapserver.Session, *imapserver.GreetingData, error) {
			return reader{memory.NewSession().(imapserver.SessionIMAP4rev2)}, nil, nil
		}})
	outgoing, err := tls.Listen("tcp", "127.0.0.1:0", conf)
	if err != nil {
		return nil, err
	}
	incoming, err := tls.Listen("tcp", "127.0.0.1:0", conf)
	if err != nil {
		return nil, errors.Join(err, outgoing.Close())
	}
	s.SMTP, s.IMAP = outgoing.Addr().(*net.TCPAddr).Port, incoming.Addr().(*net.TCPAddr).Port
	go func() { _ = s.smtp.Serve(outgoing) }() // both end with Close
	go func() { _ = s.imap.Serve(incoming) }()
	return s, s.user.Create("INBOX", nil)
}

// Close ends the server.
func (s *Server) Close() error {
	s.signIn.Close()
	s.tokens.Close()
	return errors.Join(s.smtp.Close(), s.imap.Close())
}

// Sent returns the e-mails that were given to the server for other accounts.
func (s *Server) Sent() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append([]string{}, s.mu.sent...)
}

// Deliver puts a message into the mailbox.
func (s *Server) Deliver(message string) error {
	_, err := s.user.Append("INBOX", literal{strings.NewReader(message)}, &imap.AppendOptions{})
	return err
}

type literal struct{ *strings.Reader }

func (l literal) Size() int64 { return l.Reader.Size() }

// LookupTXT implements send.Resolver. The domain of the account has an SPF record and no other one.
func (s *Server) LookupTXT(_ context.Context, name string) ([]string, error) {
	if "help@"+name == User {
		return []string{"v=spf1 mx -all"}, nil
	}
	return nil, &net.DNSError{IsNotFound: true, Name: name}
}

// reader is a connection by IMAP, which also accepts access tokens.
type reader struct{ imapserver.SessionIMAP4rev2 }

func (r reader) AuthenticateMechanisms() []string { return []string{"XOAUTH2"} }

func (r reader) Authenticate(string) (sasl.Server, error) {
	return bearer(func() error { return r.Login(User, Password) }), nil
}

// session is a connection by SMTP. It accepts e-mails once the user has signed in.
type session struct {
	*Server
	known    bool
	from, to string
}

func (s *session) Reset()                   {}
func (s *session) Logout() error            { return nil }
func (s *session) AuthMechanisms() []string { return []string{sasl.Plain, "XOAUTH2"} }

func (s *session) Auth(mechanism string) (sasl.Server, error) {
	if mechanism == "XOAUTH2" {
		return bearer(func() error { s.known = true; return nil }), nil
	}
	return sasl.NewPlainServer(func(_, user, password string) error {
		if user != User || password != Password {
			return smtp.ErrAuthFailed
		}
		s.known = true
		return nil
	}), nil
}

func (s *session) Mail(from string, _ *smtp.MailOptions) error {
	switch s.from = from; {
	case !s.known:
		return smtp.ErrAuthRequired
	case from != User && from != Spammer:
		return &smtp.SMTPError{Code: 553, Message: "this address belongs to somebody else"}
	}
	return nil
}

func (s *session) Rcpt(to string, _ *smtp.RcptOptions) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.to = to; strings.HasPrefix(to, "help+") && s.mu.plus == PlusRefused {
		return &smtp.SMTPError{Code: 550, EnhancedCode: smtp.EnhancedCode{5, 1, 1}, Message: "User unknown"}
	}
	return nil
}

func (s *session) Data(r io.Reader) error {
	data, err := io.ReadAll(r)
	if err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	switch plus := strings.HasPrefix(s.to, "help+"); {
	case s.from == Spammer:
		return &smtp.SMTPError{Code: 554, Message: "the content looks like spam"}
	case plus && s.mu.plus == PlusBounces:
		return s.Deliver("From: mailer-daemon@shop.example\r\nSubject: Undeliverable\r\nX-Failed-Recipients: " + s.to + "\r\n\r\n550 5.1.1 User unknown\r\n")
	case plus || s.to == User:
		return s.Deliver(string(data))
	}
	s.mu.sent = append(s.mu.sent, string(data))
	return nil
}
