package apitest_test

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

var siteSecret = "marker-" + strings.Repeat("s", 32)

// identity is the token that the site makes for its page number n.
func identity(t *testing.T, inbox, customer string, n int) string {
	t.Helper()
	s, err := jwt.NewWithClaims(jwt.SigningMethodHS256, jwt.MapClaims{
		"aud": inbox, "sub": customer, "name": "Anna Vogel", "iat": time.Now().Unix(), "exp": time.Now().Add(10 * time.Minute).Unix(), "jti": strconv.Itoa(n),
	}).SignedString([]byte(siteSecret))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// hello connects a browser of a customer, and returns the answer.
func (h *testCentre) hello(body protocol.Hello) (*wsClient, frame) {
	h.t.Helper()
	l, _, err := h.dial("")
	h.ok(err)
	body.Role = "customer"
	return l, l.call("hello", body)
}

// A customer begins anonymously, signs in, and goes on in another browser. Agents see who it is.
func TestConversationsFollowASignedInCustomer(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		inbox := id.Format(id.Inbox, demo.OpenInbox)
		admin := "Bearer " + h.token(3)
		must[protocol.VersionOK](t, h.rest("put_identity_key", protocol.PutIdentityKey{Inbox: inbox, Secret: siteSecret}, "", admin))
		config := h.rest("config", protocol.Empty{}, "", admin)
		if strings.Contains(string(config.body), "marker") || must[protocol.ConfigOK](t, config).Identities[inbox] != "secret" {
			t.Fatalf("%s", config.body)
		}
		token := identity(t, inbox, "u-1842", 1)
		if test := must[protocol.TestIdentityOK](t, h.rest("test_identity", protocol.TestIdentity{Inbox: inbox, Token: " " + token}, "", admin)); !test.Accepted || test.ID != "u-1842" {
			t.Fatalf("%+v", test)
		}

		former, phone, laptop := gatewaytest.Secret(200), gatewaytest.Secret(201), gatewaytest.Secret(202)
		visitor, _ := h.hello(protocol.Hello{Inbox: inbox, Secret: former})
		conv := done[protocol.StartOK](visitor, "start", protocol.Start{Text: "Where is my order?"}).Conv
		h.ends = append(h.ends, func() {})

		calm := gatewaytest.Overload(&h.node.App.Env.Admission) // a customer with an open conversation still gets in
		signedIn := protocol.Hello{Inbox: inbox, Secret: phone, Former: former, Identity: token}
		l, _, err := h.dial("")
		h.ok(err)
		signedIn.Role = "customer"
		ok := done[protocol.HelloOK](l, "hello", signedIn)
		if len(ok.Conversations) != 1 || ok.Conversations[0].Conv != conv || ok.Self.Name != "Anna Vogel" {
			t.Fatalf("%+v", ok)
		}
		done[protocol.SendOK](l, "send", protocol.Send{Conv: conv, Text: "It is me"})
		visitor.until(func(f frame) bool { return f.Ev == "bye" }) // its secret has expired

		// The browser comes back without a token, and uses the same token again.
		for what, again := range map[string]protocol.Hello{"signed in": {Inbox: inbox, Secret: ok.Self.ID + "." + phone}, "same token": signedIn} {
			if _, f := h.hello(again); f.Error != nil {
				t.Errorf("%s: %v", what, f.Error)
			}
		}
		forged := protocol.Hello{Inbox: inbox, Secret: laptop, Identity: token + "A"}
		if _, f := h.hello(forged); f.Error == nil || f.Error.Code != protocol.Busy {
			t.Errorf("a forged token shows that its customer has a conversation: %v", f.Error)
		}
		calm()
		for what, other := range map[string]protocol.Hello{
			"identity_joined":  {Inbox: inbox, Secret: former},
			"identity_used":    {Inbox: inbox, Secret: laptop, Identity: token},
			"not_signed_in":    {Inbox: inbox, Secret: ok.Self.ID + "." + laptop},
			"identity_invalid": {Inbox: inbox, Secret: laptop, Identity: identity(t, "inb_x", "u-1842", 2)},
		} {
			if _, f := h.hello(other); f.Error == nil || f.Error.Code != what {
				t.Errorf("%s: %+v", what, f.Error)
			}
		}
		other, _, err := h.dial("")
		h.ok(err)
		there := done[protocol.HelloOK](other, "hello", protocol.Hello{Role: "customer", Inbox: inbox, Secret: laptop, Identity: identity(t, inbox, "u-1842", 3)})
		if there.Self.ID != ok.Self.ID || len(there.Conversations) != 1 {
			t.Fatalf("the other browser: %+v", there)
		}
		done[protocol.SendOK](other, "send", protocol.Send{Conv: conv, Text: "And here"})
		if _, f := h.hello(protocol.Hello{Inbox: inbox, Secret: gatewaytest.Secret(203), Identity: identity(t, inbox, "u-1", 4)}); strings.Contains(string(f.OK), conv) {
			t.Error("another customer sees the conversation")
		}
		sofia := h.agent(2)
		if !done[protocol.RowOK](sofia, "open", protocol.OfConv{Conv: conv}).Row.Verified {
			t.Error("agents do not see that the customer is verified")
		}
		if c := done[protocol.CardOK](sofia, "card", map[string]string{"contact": ok.Self.ID}).Contact; c.SiteID != "u-1842" {
			t.Errorf("the card lacks the site's identifier: %+v", c)
		}
		done[protocol.Empty](other, "end", protocol.OfConv{Conv: conv})
	})
}

// An inbox can refuse everybody whom its site has not signed in, over both transports.
func TestAnInboxForSignedInCustomers(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		inbox := id.Format(id.Inbox, demo.OpenInbox)
		admin := "Bearer " + h.token(3)
		must[protocol.VersionOK](t, h.rest("put_identity_key", protocol.PutIdentityKey{Inbox: inbox, Secret: siteSecret}, "", admin))
		for _, b := range must[protocol.ConfigOK](t, h.rest("config", protocol.Empty{}, "", admin)).Inboxes {
			if b.ID == inbox {
				b.VerifiedOnly = new(true)
				must[protocol.VersionOK](t, h.rest("put_inbox", protocol.PutInbox{InboxConfig: b}, "", admin))
			}
		}
		secret := gatewaytest.Secret(200)
		if _, f := h.hello(protocol.Hello{Inbox: inbox, Secret: secret}); f.Error == nil || f.Error.Code != protocol.IdentityRequired {
			t.Errorf("%+v", f.Error)
		}
		if a := h.rest("start", protocol.Start{Text: "Hello"}, "", "Visitor "+inbox+":"+secret); a.code() != protocol.IdentityRequired {
			t.Errorf("%s", a.body)
		}
		if _, f := h.hello(protocol.Hello{Inbox: inbox, Secret: secret, Identity: identity(t, inbox, "u-1842", 1)}); f.Error != nil {
			t.Errorf("%v", f.Error)
		}
	})
}
