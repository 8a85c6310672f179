package whatsapp_test

import (
	"fmt"
	"strings"
	"testing"

	"parley/gateway/protocol"
	meta "parley/integration/whatsapp/whatsapptest"
	"parley/node/nodetest"
)

func TestSettingsAreChecked(t *testing.T) {
	inRig(t, func(r *rig) {
		for field, w := range map[string]protocol.PutWhatsApp{
			"account_id":      {AccountID: "../me"},
			"phone_number_id": {PhoneNumberID: "+49 30 5550100"},
			"app_secret":      {AppSecret: "a b"},
			"access_token":    {GraphURL: new("http://other.test/")},
			"graph_url":       {GraphURL: new("ftp://graph.test/"), AccessToken: "x"},
		} {
			r.refused("put_channel", settings(w), "invalid", `"`+field+`"`)
		}
		other := protocol.PutChannel{Inbox: r.otherInbox(), Kind: "whatsapp"}
		r.refused("put_channel", other, "invalid", "phone_number_id")
		other.WhatsApp = &protocol.PutWhatsApp{AccountID: "1", PhoneNumberID: meta.PhoneNumberID, AccessToken: "x", AppSecret: "y"}
		r.refused("put_channel", other, "invalid", "has this phone number already")
		r.refused("test_channel", protocol.TestChannel{Inbox: other.Inbox}, "not_found", "")
		r.refused("receive", protocol.Receive{Inbox: inbox, ID: "1", From: protocol.ExternalSender{ID: "491"}, Text: "Hello"}, "not_found", "")
	})
}

func TestSecretsAreNeverRead(t *testing.T) {
	inRig(t, func(r *rig) {
		done[any](r, "put_channel", settings(protocol.PutWhatsApp{AccessToken: "EAAnew", AppSecret: "new-secret"}))
		r.rows()
		for _, cmd := range []string{"channels", "config", "audit"} {
			w := r.call(cmd, struct{}{})
			nodetest.Decode[any](r.t, w)
			for _, secret := range []string{meta.AccessToken, meta.AppSecret, "EAAnew", "new-secret"} {
				if strings.Contains(w.Body.String(), secret) {
					t.Errorf("%s has %s", cmd, secret)
				}
			}
		}
	})
}

func TestTheTestSaysWhatIsWrong(t *testing.T) {
	inRig(t, func(r *rig) {
		for _, tt := range []struct {
			change protocol.PutWhatsApp
			want   string
		}{
			{protocol.PutWhatsApp{}, "[{phone_number true Example Shop +49 30 5550100} {app_secret true } {templates true 4} {subscription true } {callback true " + meta.CallbackURL + "}]"},
			{protocol.PutWhatsApp{AppSecret: "wrong"}, "{app_secret false WhatsApp reports: Invalid appsecret_proof"},
			{protocol.PutWhatsApp{AccountID: "7"}, "{templates false WhatsApp reports: Unsupported request."},
			{protocol.PutWhatsApp{PhoneNumberID: "7"}, "[{phone_number false WhatsApp reports: Unsupported request."},
			{protocol.PutWhatsApp{AccessToken: "wrong"}, "[{phone_number false The access token is wrong or has expired (error 190).}]"},
		} {
			done[any](r, "put_channel", settings(tt.change))
			if got := fmt.Sprint(done[protocol.TestChannelOK](r, "test_channel", protocol.TestChannel{Inbox: inbox}).Findings); !strings.Contains(got, tt.want) {
				t.Errorf("%+v: %s", tt.change, got)
			}
		}
		r.expectSent()
	})
}
