package bot_test

import (
	"fmt"
	"slices"
	"strconv"
	"testing"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

func TestABotLearnsWhatTheSiteHasSigned(t *testing.T) {
	for _, tt := range []struct {
		name   string
		signIn *ctc.SignIn
		want   string // verified, site_id, email and email_verified
	}{
		{"a visitor", nil, "false  typed@example.org false"},
		{"without a signed address", &ctc.SignIn{SiteId: "u-1"}, "true u-1 typed@example.org false"},
		{"with one", &ctc.SignIn{SiteId: "u-1", Email: "signed@example.org"}, "true u-1 signed@example.org true"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			inRig(t, func(r *rig) {
				contact, key := id.Ref{Kind: id.Contact, ID: id.ID{1: 9}}, id.ID{1: 7}.Bytes()
				if s := tt.signIn; s != nil {
					s.Browser, s.Token, s.TokenUntil, s.ValidMs = key, key, time.Now().Add(time.Minute).UnixMilli(), 60_000
					r.Do(event.Customer(contact.ID), contact, &ctc.Command{Body: &ctc.Command_SignIn{SignIn: s}})
				}
				r.Do(event.Customer(contact.ID), contact, &ctc.Command{Body: &ctc.Command_Start{Start: &ctc.Start{
					Key: key, Inbox: gatewaytest.Inbox.Bytes(), Email: "typed@example.org", Message: &conv.Post{Text: "Hello"},
				}}})
				for _, q := range r.expect("conversation.started", "Hello", "conversation.bot_assigned") {
					c := q.Data.Customer
					if got := fmt.Sprintf("%v %s %s %v", c.Verified, c.SiteID, c.Email, c.EmailVerified); got != tt.want || c.ID != contact.String() {
						t.Errorf("%s: %+v", q.Type, c)
					}
				}
			})
		})
	}
}

// An import gives a card both a user id and an id in a channel, but only a sign-in proves the user id.
func TestAnImportedAddressIsNoSignIn(t *testing.T) {
	inRig(t, func(r *rig) {
		connector := "Bearer " + done[protocol.Credentials](r, r.admin, "put_channel", protocol.PutChannel{Inbox: inbox, Kind: "api", Name: "Pigeon", URL: "http://connector.test/"}).Token
		done[any](r, r.admin, "import_customers", map[string]any{"customers": []protocol.ArchivedCustomer{{
			ID: "1", Name: "Mia", SiteID: "u-1", SiteInboxes: []string{"Shop"}, Verified: true, Addresses: []protocol.ArchivedAddress{{Channel: "api", Inbox: "Shop", ID: "42"}},
		}}})
		chat := done[protocol.ReceiveOK](r, connector, "receive", map[string]any{"inbox": inbox, "id": "1", "from": map[string]string{"id": "42"}, "text": "Hello"}).Conv
		for _, q := range r.expect("conversation.started", "Hello", "conversation.bot_assigned") {
			if c := q.Data.Customer; c.Name != "Mia" || c.Verified || c.SiteID != "" {
				t.Errorf("%s: %+v", q.Type, c)
			}
		}
		row := func() protocol.Row { return done[protocol.RowOK](r, r.admin, "view", protocol.OfConv{Conv: chat}).Row }
		first := row()
		done[any](r, r.admin, "edit_contact", map[string]any{"contact": first.Contact, "name": "Mia Berg"})
		r.after(time.Second)
		if renamed := row(); first.Verified || renamed.Verified || renamed.Name != "Mia Berg" {
			t.Errorf("the row is %+v, and then %+v", first, renamed)
		}
	})
}

func TestABotLearnsWhetherAValueWasOffered(t *testing.T) {
	inRig(t, func(r *rig) {
		choices := []protocol.Choice{{Label: "Refund", Value: "refund-7"}}
		chat := r.begin(1)
		done[any](r, r.robin, "send", protocol.Send{Conv: chat, Text: "Which?", Choices: choices})
		done[any](r, r.customer, "send", protocol.Send{Conv: chat, Choice: &protocol.Chosen{Seq: 4, Value: "refund-7"}})
		requests := r.after(time.Second)

		connector := "Bearer " + done[protocol.Credentials](r, r.admin, "put_channel", protocol.PutChannel{Inbox: inbox, Kind: "api", Name: "Pigeon", URL: "http://connector.test/"}).Token
		for n, value := range []string{"refund-7", "refund-8", "refund-7", ""} {
			m := map[string]any{"inbox": inbox, "id": strconv.Itoa(n), "from": map[string]string{"id": "42"}, "text": "Refund", "value": value}
			c := done[protocol.ReceiveOK](r, connector, "receive", m).Conv
			done[any](r, r.robin, "send", protocol.Send{Conv: c, Text: "Which?", Choices: choices})
		}
		var got []string
		for _, q := range append(requests, r.after(time.Second)...) {
			if q.Data.Offered != nil {
				got = append(got, fmt.Sprint(q.Data.Value, " ", *q.Data.Offered))
			}
		}
		if want := []string{"refund-7 true", "refund-7 false", "refund-8 false", "refund-7 true"}; !slices.Equal(got, want) {
			t.Errorf("the bot got %q, want %q", got, want)
		}
	})
}
