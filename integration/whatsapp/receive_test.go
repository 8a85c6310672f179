package whatsapp_test

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	meta "parley/integration/whatsapp/whatsapptest"
)

func TestOnlyMetaIsHeard(t *testing.T) {
	inRig(t, func(r *rig) {
		token := done[protocol.ChannelsOK](r, "channels", nil).Channels[0].WhatsApp.VerifyToken
		verify := func(token string) *httptest.ResponseRecorder {
			return r.request(httptest.NewRequest(http.MethodGet, meta.CallbackURL+"?hub.mode=subscribe&hub.challenge=4711&hub.verify_token="+token, nil))
		}
		if right, wrong := verify(token), verify("x"); right.Body.String() != "4711" || wrong.Code != http.StatusForbidden || strings.Contains(wrong.Body.String(), "4711") {
			t.Errorf("%s, %d", right.Body, wrong.Code)
		}
		done[any](r, "put_channel", protocol.PutChannel{Inbox: r.otherInbox(), Kind: "whatsapp", WhatsApp: &protocol.PutWhatsApp{
			AccountID: "1", PhoneNumberID: "2", AccessToken: "other", AppSecret: "of-another-app", GraphURL: new("http://graph.test/"),
		}})
		body := meta.Body(mia.Text("wamid.1", "Hello"))
		for name, tt := range map[string]struct {
			req  *http.Request
			want int
		}{
			"unsigned":     {httptest.NewRequest(http.MethodPost, meta.CallbackURL, bytes.NewReader(body)), http.StatusUnauthorized},
			"wrong secret": {meta.Webhook(meta.CallbackURL, "wrong", body), http.StatusUnauthorized},
			"another app":  {meta.Webhook(meta.CallbackURL, "of-another-app", body), http.StatusUnauthorized},
			"too large":    {meta.Webhook(meta.CallbackURL, meta.AppSecret, append(bytes.Repeat([]byte(" "), 3<<20), body...)), http.StatusRequestEntityTooLarge},
			"no JSON":      {meta.Webhook(meta.CallbackURL, meta.AppSecret, body[:50]), http.StatusBadRequest},
		} {
			if got := r.request(tt.req).Code; got != tt.want {
				t.Errorf("%s: %d", name, got)
			}
		}
		foreign := mia.Text("wamid.2", "To another number")
		foreign["metadata"] = meta.Object{"phone_number_id": "3"}
		r.post(http.StatusServiceUnavailable, foreign) // its channel may be about to be created
		time.Sleep(time.Hour)
		r.post(http.StatusOK, foreign, meta.Status("of another program", "read"))
		if rows := r.rows(); len(rows) > 0 {
			t.Fatalf("%+v", rows)
		}
		if w := r.request(meta.Webhook(meta.CallbackURL, meta.AppSecret, append(bytes.Repeat([]byte(" "), 3<<20-len(body)), body...))); w.Code != http.StatusOK {
			t.Errorf("3 MB: %d", w.Code)
		}
		r.expectMessages(r.only().Conv, "Hello")
	})
}

func TestFormattingIsThatOfThePhone(t *testing.T) {
	inRig(t, func(r *rig) {
		r.post(http.StatusOK, mia.Text("wamid.1", "My *parcel* is 2*3*4"))
		conv := r.only().Conv
		done[any](r, "send_template", protocol.SendTemplate{Conv: conv, Name: "follow_up", Language: "en_US", Parameters: map[string]string{"1": "Mia", "2": "*A-7*"}})
		r.expectSent(`"text":"*A-7*"`)
		r.expectMessages(conv, "My **parcel** is 2*3*4", "Hello Mia, we have news about your order **A-7**.")
	})
}

func TestMessagesCountOnce(t *testing.T) {
	inRig(t, func(r *rig) {
		for range 2 {
			r.post(http.StatusOK, mia.Text("wamid.1", "Hello"), mia.Text("wamid.2", "\u200b"), mia.Message("wamid.3", "unsupported", `{"type":"poll"}`))
		}
		row := r.only()
		if m := row.Messaging; row.Name != "Mia" || row.Channel != "whatsapp" || m.ExternalID != mia.UserID || m.Alias != mia.Phone || !m.Templates {
			t.Errorf("%+v %+v", row, m)
		}
		r.expectMessages(row.Conv, "Hello", "[The customer sent an empty message]", "[The customer sent a message that cannot be shown here: poll]")
	})
}

func TestACustomerIsKnownByEitherID(t *testing.T) {
	inRig(t, func(r *rig) {
		conv := r.begin(meta.Customer{Phone: mia.Phone})
		r.reply(protocol.Send{Conv: conv, Text: "To the number"})
		r.post(http.StatusOK, mia.Text("wamid.2", "Both"), meta.Customer{UserID: mia.UserID}.Text("wamid.3", "No number"))
		r.reply(protocol.Send{Conv: conv, Text: "To the id"})
		window := r.only().Messaging.WindowUntil
		r.post(http.StatusOK, mia.Message("wamid.4", "system", `{"type":"user_changed_user_id","body":"Mia has a new number","wa_id":"4915155502","user_id":"DE.1002"}`))
		if r.only().Messaging.WindowUntil != window {
			t.Error("a notice has moved the window")
		}
		r.reply(protocol.Send{Conv: conv, Text: "To the new id"})
		r.post(http.StatusOK, meta.Customer{Phone: "4915155502", UserID: "DE.1002"}.Text("wamid.5", "Moved"))
		r.expectMessages(r.only().Conv, "Hello", "To the number", "Both", "No number", "To the id", "[WhatsApp] Mia has a new number", "To the new id", "Moved")
		if sent := r.meta.Sent(); sent[0].To != "+"+mia.Phone || sent[1].To != mia.UserID || sent[2].To != "DE.1002" {
			t.Errorf("%+v", sent)
		}
		r.post(http.StatusOK, meta.Customer{Phone: "4917"}.Message("wamid.6", "system", `{"type":"user_changed_number","body":"Bo has a new number","wa_id":"4918"}`))
		r.only() // a notice begins no conversation
	})
}

func TestACustomerWithoutANumberGetsANewUserID(t *testing.T) {
	const change = `{"type":"user_changed_user_id","body":"New id","user_id":"DE.2","previous_user_id":"DE.1"}`
	before, after := meta.Customer{UserID: "DE.1"}, meta.Customer{UserID: "DE.2"}
	for name, sender := range map[string]meta.Customer{"no sender": {}, "old id": before, "new id": after} {
		t.Run(name, func(t *testing.T) {
			inRig(t, func(r *rig) {
				conv := r.begin(before)
				file := r.meta.Store(meta.File{Type: "text/plain", Data: "content"})
				all := []meta.Object{
					before.Message("wamid.2", "document", fmt.Sprintf(`{"id":%q,"filename":"a.txt","caption":"File"}`, file)),
					sender.Message("wamid.3", "system", change),
					after.Text("wamid.4", "Still me"),
				}
				r.down.Store(true) // the file holds up the change, and so what follows it
				r.post(http.StatusServiceUnavailable, all...)
				r.down.Store(false)
				r.post(http.StatusOK, all...)
				r.reply(protocol.Send{Conv: conv, Text: "Welcome"})
				r.expectMessages(r.only().Conv, "Hello", "File", "[WhatsApp] New id", "Still me", "Welcome")
				if to := r.expectSent("Welcome")[0].To; to != after.UserID {
					t.Errorf("the reply went to %s", to)
				}
			})
		})
	}
}

func TestIncomingFiles(t *testing.T) {
	inRig(t, func(r *rig) {
		document := func(id, mediaID string) meta.Object {
			return mia.Message(id, "document", fmt.Sprintf(`{"id":%q,"mime_type":"text/plain","filename":"a.txt","caption":%q}`, mediaID, id))
		}
		small, large := r.meta.Store(meta.File{Type: "text/plain", Data: "content"}), r.meta.Store(meta.File{Data: strings.Repeat("a", fileBytes+1)})
		first := []meta.Object{document("small", small), mia.Text("after", "after")}
		r.down.Store(true)
		r.post(http.StatusServiceUnavailable, first...)
		r.down.Store(false)
		r.paused.Store(true)
		r.post(http.StatusServiceUnavailable, first...)
		r.paused.Store(false)
		r.post(http.StatusOK, first...)
		r.post(http.StatusOK, document("large", large), document("empty", r.meta.Store(meta.File{Type: "text/plain"})))
		// The header of a GIF of 8,000 by 6,000 pixels.
		r.post(http.StatusOK, document("pixels", r.meta.Store(meta.File{Type: "image/gif", Data: "GIF89a\x40\x1f\x70\x17\x00\x00\x00;"})))

		late := document("late", small)
		done[any](r, "put_channel", settings(protocol.PutWhatsApp{AccessToken: "expired"}))
		time.Sleep(5 * time.Hour)
		r.post(http.StatusServiceUnavailable, late)
		time.Sleep(time.Hour)
		r.down.Store(true)
		r.post(http.StatusOK, late)

		const missing = "\n[The customer sent the file a.txt, which is missing. "
		const unfit = "It is empty, too large or not allowed.]"
		conv := r.only().Conv
		files := r.expectMessages(conv, "small", "after", "large"+missing+"The file is larger than the limit for attachments.]",
			"empty"+missing+unfit, "pixels"+missing+unfit, "late"+missing+"WhatsApp is temporarily unavailable (error 131016).]")[0].Files
		if w := r.serve(httptest.NewRequest(http.MethodGet, "/api/v1/files/"+conv+"/"+files[0].Hash, nil)); files[0].Name != "a.txt" || w.Body.String() != "content" {
			t.Errorf("%+v: %s", files, w.Body)
		}
	})
}

func TestARecycledNumberIsAnotherCustomer(t *testing.T) {
	inRig(t, func(r *rig) {
		conv, bo := r.begin(mia), meta.Customer{Phone: mia.Phone, UserID: "DE.9", Name: "Bo"}
		r.post(http.StatusOK, mia.Message("wamid.2", "system", `{"body":"New number","wa_id":"4915155502","user_id":"DE.1002"}`))
		r.post(http.StatusOK, bo.Text("wamid.3", "I am Bo"))
		r.reply(protocol.Send{Conv: conv, Text: "To Mia"})
		r.expectMessages(conv, "Hello", "[WhatsApp] New number", "To Mia")
		if to := r.expectSent("To Mia")[0].To; to != "DE.1002" {
			t.Errorf("the reply went to %s", to)
		}
		r.post(http.StatusOK, bo.Text("wamid.4", "Still Bo"))
		for _, row := range r.rows() {
			if row.Conv != conv {
				r.expectMessages(row.Conv, "I am Bo", "Still Bo")
				return
			}
		}
		t.Error("Bo has no conversation")
	})
}

func TestNoticesAskForNoAnswer(t *testing.T) {
	inRig(t, func(r *rig) {
		thumb := func(id string) meta.Object { return mia.Message(id, "reaction", `{"emoji":"👍"}`) }
		r.post(http.StatusOK, thumb("before any conversation"))
		conv := r.begin(mia)
		r.post(http.StatusOK, thumb("an answer"))
		done[any](r, "resolve", protocol.OfConv{Conv: conv})
		done[any](r, "put_rule", protocol.Rule{Name: "Thank", On: "customer_message", Actions: []protocol.Action{{Do: "reply", Value: "Thanks"}}})
		before := r.only()
		r.post(http.StatusOK, thumb("a farewell"), mia.Message("removed", "reaction", `{}`), mia.Message("moved", "system", `{"body":"New number","user_id":"DE.1002"}`))
		all := r.expectMessages(conv, "Hello", "[Reaction] 👍", "[Reaction] 👍", "[The customer removed a reaction]", "[WhatsApp] New number")
		if all[1].Notice || !all[2].Notice {
			t.Errorf("%+v", all)
		}
		if row := r.only(); row.Status != "resolved" || row.UnansweredSince != before.UnansweredSince || row.Messaging.WindowUntil != before.Messaging.WindowUntil {
			t.Errorf("%+v", row)
		}
		time.Sleep(5 * 24 * time.Hour)
		r.post(http.StatusOK, thumb("after the close"))
		if row := r.only(); row.Status != "closed" {
			t.Errorf("%+v", row)
		}
	})
}

func TestALateQuote(t *testing.T) {
	inRig(t, func(r *rig) {
		at := time.Now().Add(-time.Hour).Truncate(time.Second)
		m := mia.MessageAt(at, "wamid.1", "text", `{"body":"This one"}`)
		m["messages"].([]meta.Object)[0]["context"] = meta.Object{"id": "wamid.out1"}
		r.post(http.StatusOK, m)
		if got := r.expectMessages(r.only().Conv, "[In reply to an earlier message]\nThis one")[0].SentAt; got != at.UnixMilli() {
			t.Errorf("it was sent at %d", got)
		}
	})
}

func TestACustomerIsFoundByPhoneNumber(t *testing.T) {
	inRig(t, func(r *rig) {
		r.begin(mia)
		for text, want := range map[string]int{mia.Phone: 1, mia.UserID: 1, "4915155509": 0} {
			if got := done[struct{ Rows []protocol.Row }](r, "list", protocol.List{Text: text}).Rows; len(got) != want {
				t.Errorf("%s lists %d", text, len(got))
			}
			if got := done[protocol.SearchOK](r, "search", protocol.Search{Query: text}).Hits; len(got) != want {
				t.Errorf("%s finds %d", text, len(got))
			}
		}
	})
}

func TestNoProgramActsForWhatsApp(t *testing.T) {
	inRig(t, func(r *rig) {
		channel := done[protocol.Credentials](r, "put_channel", protocol.PutChannel{Inbox: r.otherInbox(), Kind: "whatsapp", WhatsApp: &protocol.PutWhatsApp{
			AccountID: "1", PhoneNumberID: "2", AccessToken: "other", AppSecret: "other", GraphURL: new("http://graph.test/"),
		}})
		if channel.Token != "" {
			t.Error("the channel has a token")
		}
		r.refused("rotate_token", protocol.OfIntegration{ID: channel.ID}, "invalid", "no token")
		r.reply(protocol.Send{Conv: r.begin(mia), Text: "Hi"})
		r.refused("report_delivery", protocol.ReportDelivery{ID: r.expectSent("Hi")[0].Reference, Status: "read"}, "not_found", "kind api")
	})
}

func TestAMessageIsTakenOnceAfterARush(t *testing.T) {
	inRig(t, func(r *rig) {
		calm := gatewaytest.Overload(&r.App.Env.Admission)
		both := []meta.Object{mia.Text("wamid.1", "one"), mia.Text("wamid.2", "two")}
		r.post(http.StatusServiceUnavailable, both...)
		calm()
		r.post(http.StatusOK, both...)
		r.expectMessages(r.only().Conv, "one", "two")
	})
}
