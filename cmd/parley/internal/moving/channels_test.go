package moving_test

import (
	"crypto/rand"
	"fmt"
	"log/slog"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/prometheus/client_golang/prometheus"

	"parley/engine/id"
	"parley/gateway/auth"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/integration/mail/intake"
	"parley/service/channels"
)

// This file has the ways in which customers reach the centre of a rig.

func (r *rig) inboxID(name string) id.ID {
	r.t.Helper()
	for i, inbox := range r.node.Config().Inboxes {
		if inbox.Name == name {
			return i
		}
	}
	r.t.Fatalf("there is no inbox %q", name)
	return id.ID{}
}

// signsIn returns the customer as whom a user of the site of an inbox is signed in.
func (r *rig) signsIn(inbox, user string) string {
	r.t.Helper()
	const secret = "the secret of the site, which is long enough"
	audience := id.Format(id.Inbox, r.inboxID(inbox))
	ask[any](r, "put_identity_key", protocol.PutIdentityKey{Inbox: audience, Secret: secret})
	defer ask[any](r, "put_identity_key", protocol.PutIdentityKey{Inbox: audience}) // the import of an export would need the secret
	token, err := jwt.NewWithClaims(jwt.SigningMethodHS256, jwt.MapClaims{
		"aud": audience, "sub": user, "iat": time.Now().Unix(), "exp": time.Now().Add(time.Minute).Unix(),
	}).SignedString([]byte(secret))
	must(r.t, err)
	a := auth.New(auth.Options{Backend: r.node, Now: time.Now, Rand: rand.Reader, Passwords: 1, Registerer: prometheus.NewRegistry()})
	who, refused := a.Browser(audience, gatewaytest.Secret(1))
	if refused == nil {
		who, refused = a.SignIn(r.t.Context(), who, id.ID{}, token)
	}
	if refused != nil {
		r.t.Fatal(refused)
	}
	return id.Format(id.Contact, who.ID)
}

// mails returns the conversation that has the e-mail as its last message, or an empty row.
func (r *rig) mails(inbox, from, text string) protocol.ListRow {
	r.t.Helper()
	in := intake.New(intake.Options{Service: r.node.App.Channels, Now: time.Now,
		Logger: slog.New(slog.DiscardHandler), Registerer: prometheus.NewRegistry()})
	raw := fmt.Sprintf("From: %s\r\nTo: help@shop.example\r\nSubject: Tent\r\nMessage-ID: <%s@example.org>\r\n\r\n%s\r\n", from, rand.Text(), text)
	must(r.t, in.Take(r.t.Context(), r.inboxID(inbox), []byte(raw), ""))
	return r.rowWith(text)
}

// rowWith returns the conversation with a last message, or an empty row.
func (r *rig) rowWith(text string) protocol.ListRow {
	r.t.Helper()
	for _, row := range r.rows() {
		if row.Last != nil && row.Last.Text == text {
			return row
		}
	}
	return protocol.ListRow{}
}

// writesByWhatsApp connects the channel if the inbox has none, and returns as mails does. user or phone may be empty.
func (r *rig) writesByWhatsApp(inbox, user, phone, text string) protocol.ListRow {
	r.t.Helper()
	i := r.inboxID(inbox)
	if r.node.Config().ChannelOf(i) == nil {
		account := &protocol.PutWhatsApp{AccountID: "1", PhoneNumberID: fmt.Sprint(r.node.Config().Version), AccessToken: "token", AppSecret: "secret"}
		ask[any](r, "put_channel", protocol.PutChannel{Inbox: id.Format(id.Inbox, i), Kind: "whatsapp", WhatsApp: account})
	}
	m := &channels.Incoming{ID: rand.Text(), From: user, Alias: phone, AliasMayPass: true, Text: text}
	if user == "" {
		m.From, m.Alias = phone, ""
	}
	_, err := r.node.App.Channels.Receive(r.t.Context(), r.node.Config().ChannelOf(i), m)
	if err != nil && err.Code != protocol.Banned {
		r.t.Fatal(err)
	}
	return r.rowWith(text)
}
