package mail_test

import (
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/integration/mail"
	"parley/integration/mail/fetch"
	"parley/integration/mail/intake"
	"parley/integration/mail/mailstate"
	"parley/integration/mail/mailtest"
	"parley/integration/mail/oauth"
	"parley/integration/mail/send"
	"parley/node/nodetest"
	"parley/service"
)

var admin = id.ID{1: 7}

// rig is a centre and a provider.
type rig struct {
	*testing.T
	node   *nodetest.Rig
	server *mailtest.Server
	service.Mail
	sender *send.Sender
	ahead  time.Duration // of the sender's clock
}

func newRig(t *testing.T) *rig {
	server, err := mailtest.Start()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Close() })
	r := &rig{T: t, node: nodetest.Start(t, nodetest.Options{}), server: server}
	r.restart()
	return r
}

// restart forgets what is only in memory, as another node or a new process does.
func (r *rig) restart() {
	r.sender = send.New(send.Options{
		Backend: r.node, TLS: r.server.TLS, Resolver: r.server, Providers: r.server.Providers(), Logger: slog.New(slog.DiscardHandler),
		Now: func() time.Time { return time.Now().Add(r.ahead) }, Zone: func(string) *time.Location { return time.UTC },
	})
	r.Mail = mail.Accounts(r.sender, rand.Reader)
}

// signIn begins a flow, and follows its address as a browser does.
func (r *rig) signIn(provider, secret string) *protocol.ConnectMail {
	r.Helper()
	begun, refusal := r.Authorize(admin, gatewaytest.Inbox, &protocol.AuthorizeMail{
		Provider: provider, Address: mailtest.User, Client: mailtest.Client, ClientSecret: secret, RedirectURI: "http://127.0.0.1/back",
	})
	if refusal != nil {
		r.Fatal(refusal)
	}
	if strings.Contains(begun.URL+begun.Flow, mailtest.ClientSecret) {
		r.Errorf("the secret is in %+v", begun)
	}
	browser := http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	res, err := browser.Get(begun.URL)
	if err != nil {
		r.Fatal(err)
	}
	defer res.Body.Close()
	back, _ := url.Parse(res.Header.Get("Location"))
	return &protocol.ConnectMail{Flow: begun.Flow, State: back.Query().Get("state"), Code: back.Query().Get("code")}
}

func (r *rig) put(m *centre.Mailbox) {
	r.node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, &cfg.Command{Body: &cfg.Command_PutMailbox{PutMailbox: m}})
}

func (r *rig) connect(provider, secret string) *centre.Mailbox {
	r.Helper()
	m, refusal := r.Connect(r.Context(), admin, r.signIn(provider, secret))
	if refusal != nil {
		r.Fatal(refusal)
	}
	r.put(m)
	return m
}

// receive reads the mailbox from now on. It fails the test if a message is taken for anything but a reply test.
func (r *rig) receive() {
	quiet := slog.New(slog.DiscardHandler)
	registry := prometheus.NewRegistry()
	in := intake.New(intake.Options{Service: r.node.App.Channels, Now: time.Now, Logger: quiet, Registerer: registry})
	stop := mail.Run(fetch.New(fetch.Options{
		Backend: r.node, Leads: func(id.ID) bool { return true }, Take: in.Take, TLS: r.server.TLS, OAuth: r.sender.OAuth, Now: time.Now, Logger: quiet,
		Refused: func(error) bool { return true }, Held: func(error) bool { return false }, Registerer: prometheus.NewRegistry(),
	}))
	r.Cleanup(func() {
		stop()
		families, _ := registry.Gather()
		for _, f := range families {
			for _, m := range f.Metric {
				if result := m.Label[0].GetValue(); result != "test" {
					r.Errorf("a message was taken as %s", result)
				}
			}
		}
	})
}

// finding returns the code and the detail of one check of the account's test.
func (r *rig) finding(to, check string) string {
	for _, f := range r.Test(r.Context(), gatewaytest.Inbox, to, "en") {
		if f.Check == check {
			return strings.TrimSpace(f.Code + " " + f.Detail)
		}
	}
	return ""
}

// The provider accepts each refresh token once, so every node has to use the newest one.
func TestAConnectedAccountKeepsWorking(t *testing.T) {
	for _, provider := range []string{"microsoft", "google"} {
		r := newRig(t)
		r.connect(provider, mailtest.ClientSecret)
		version := r.node.Config().Version
		for round := range 3 {
			if got := r.finding("", "imap"); got != "mailbox_ready" {
				t.Fatalf("%s, round %d: %s", provider, round, got)
			}
			r.restart()
		}
		if r.node.Config().Version != version {
			t.Error("a new token has changed the configuration")
		}
		r.connect(provider, "") // with the stored secret; the tokens of the first sign-in do not count any more
		r.receive()
		if got := r.finding("boss@shop.example", "reply"); got != "reply_arrived" {
			t.Errorf("%s: %s", provider, got)
		}
	}
}

func TestTheTokenOfAnAccountThatSendsNothingIsRenewed(t *testing.T) {
	r := newRig(t)
	m := r.connect("microsoft", mailtest.ClientSecret)
	m.Imap = &centre.Imap{}
	r.put(m)
	r.receive()
	for tick, late := time.Tick(10*time.Millisecond), time.After(30*time.Second); ; {
		if v, _ := mailstate.Read(t.Context(), r.node, gatewaytest.Inbox); len(v.GetRefreshTokens()) == 1 {
			return
		}
		select {
		case <-tick:
		case <-late:
			t.Fatal("no new refresh token is stored")
		}
	}
}

func TestAnAccessTokenIsUsedUntilItExpiresOrFails(t *testing.T) {
	r := newRig(t)
	o := r.connect("google", mailtest.ClientSecret).Smtp.Server.Oauth
	token := func(result error) (got string) {
		if err := r.sender.OAuth.SignIn(t.Context(), r.node, gatewaytest.Inbox, o, func(token string) error { got = token; return result }); !errors.Is(err, result) {
			t.Fatal(err)
		}
		return got
	}
	first, again, afterFailure := token(nil), token(errors.New("refused")), token(nil)
	r.ahead = time.Hour
	if later := token(nil); first != again || afterFailure == first || later == afterFailure {
		t.Error(first, again, afterFailure, later)
	}
}

func TestSignInsThatAreRefused(t *testing.T) {
	r := newRig(t)
	if _, refusal := r.Authorize(admin, gatewaytest.Inbox, &protocol.AuthorizeMail{Provider: "google", Client: mailtest.Client}); refusal == nil {
		t.Error("a client without a secret")
	}
	for _, tt := range []struct {
		name, secret string
		by           id.ID
		change       func(*protocol.ConnectMail)
		want         string
	}{
		{"wrong secret", "mistyped", admin, func(*protocol.ConnectMail) {}, "invalid_client: The secret … is not valid. Trace ID: 7"},
		{"another caller", mailtest.ClientSecret, id.ID{1: 8}, func(*protocol.ConnectMail) {}, "field:flow"},
		{"another state", mailtest.ClientSecret, admin, func(c *protocol.ConnectMail) { c.State = "" }, "field:flow"},
		{"damaged flow", mailtest.ClientSecret, admin, func(c *protocol.ConnectMail) { c.Flow = "x" }, "field:flow"},
		{"code of another flow", mailtest.ClientSecret, admin, func(c *protocol.ConnectMail) { c.Code = r.signIn("google", mailtest.ClientSecret).Code }, "invalid_grant"},
		{"too late", mailtest.ClientSecret, admin, func(*protocol.ConnectMail) { r.ahead = time.Hour }, "field:flow"},
	} {
		c := r.signIn("google", tt.secret)
		tt.change(c)
		if _, refusal := r.Connect(t.Context(), tt.by, c); refusal == nil || !strings.Contains(fmt.Sprint(refusal.Details), tt.want) {
			t.Errorf("%s: %#v", tt.name, refusal)
		}
	}
	m := r.connect("google", mailtest.ClientSecret)
	m.Smtp.Server.Oauth.RefreshToken = "revoked"
	r.put(m)
	const why = "the token server refuses: invalid_grant: The grant has expired."
	if got := r.finding("boss@shop.example", "smtp"); got != "token_refused "+why {
		t.Error(got)
	}
	if v, err := mailstate.Read(t.Context(), r.node, gatewaytest.Inbox); err != nil || v.SendTrouble.GetWhy() != why {
		t.Errorf("administrators are told %q, %v", v.GetSendTrouble().GetWhy(), err)
	}
}

func TestWhatProvidersAreAsked(t *testing.T) {
	r := newRig(t)
	c := &oauth.Connector{Client: r.sender.OAuth, Providers: oauth.Providers(), Rand: rand.Reader, Config: r.node.Config, Derive: r.node.Derive}
	for provider, want := range map[string][]string{
		"microsoft": {"https://login.microsoftonline.com/shop.example/oauth2/v2.0/authorize?", "offline_access", "SMTP.Send", "code_challenge_method=S256"},
		"google":    {"https://accounts.google.com/o/oauth2/v2/auth?", "access_type=offline", "prompt=consent", "code_challenge_method=S256"},
	} {
		address, _, err := c.Begin(oauth.Request{Provider: provider, Tenant: "shop.example", Client: "c", ClientSecret: "s"})
		for _, part := range want {
			if err != nil || !strings.Contains(address, part) {
				t.Errorf("no %s in %s: %v", part, address, err)
			}
		}
	}
}

func TestTheReplyAddressIsTested(t *testing.T) {
	for _, tt := range []struct {
		name  string
		plus  mailtest.Plus
		plain bool
		want  string
	}{
		{"refused", mailtest.PlusRefused, false, "reply_refused SMTP error 550"},
		{"bounces", mailtest.PlusBounces, false, "reply_refused 550 5.1.1 User unknown"},
		{"not used", mailtest.PlusBounces, true, "reply_arrived"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			r.server.SetPlus(tt.plus)
			m := r.connect("google", mailtest.ClientSecret)
			m.Smtp.PlainReply = tt.plain
			r.put(m)
			r.receive()
			if got := r.finding("boss@shop.example", "reply"); !strings.HasPrefix(got, tt.want) {
				t.Error(got)
			}
			if sent := r.server.Sent(); len(sent) != 1 || strings.Contains(sent[0], "Reply-To: <help+c") == tt.plain {
				t.Errorf("%q", sent)
			}
		})
	}
}

func TestAFlowEndsWithItsKey(t *testing.T) {
	r := newRig(t)
	configure := func(c *cfg.Command) { r.node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, c) }
	early, late := r.signIn("google", mailtest.ClientSecret), r.signIn("google", mailtest.ClientSecret)
	configure(&cfg.Command{Body: &cfg.Command_RotateSecretKey{RotateSecretKey: &cfg.RotateSecretKey{Version: 2, Key: gatewaytest.KeyCanary, OverlapMs: 3_600_000}}})
	if _, refusal := r.Connect(t.Context(), admin, early); refusal != nil {
		t.Errorf("in the overlap: %v", refusal)
	}
	configure(&cfg.Command{Body: &cfg.Command_EndOverlap{EndOverlap: 2}})
	if _, refusal := r.Connect(t.Context(), admin, late); refusal == nil {
		t.Error("a flow is accepted after the overlap")
	}
	r.connect("google", mailtest.ClientSecret)
}
