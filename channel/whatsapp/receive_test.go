package whatsapp_test

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	meta "parley/channel/whatsapp/whatsapptest"
	"parley/gateway/protocol"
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
		if sent := r.meta.Sent(); sent[0].To != mia.Phone || sent[1].To != mia.UserID || sent[2].To != "DE.1002" {
			t.Errorf("%+v", sent)
		}
		r.post(http.StatusOK, meta.Customer{Phone: "4917"}.Message("wamid.6", "system", `{"type":"user_changed_number","body":"Bo has a new number","wa_id":"4918"}`))
		r.only() // a notice begins no conversation
	})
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
		late := document("late", small)
		time.Sleep(15 * time.Minute)
		r.down.Store(true)
		r.post(http.StatusOK, late)

		const missing = "\n[The customer sent the file a.txt, which is missing. "
		conv := r.only().Conv
		files := r.expectMessages(conv, "small", "after", "large"+missing+"The file is larger than the limit for attachments.]",
			"empty"+missing+"It is empty, or cannot be stored.]", "late"+missing+"WhatsApp is temporarily unavailable (error 131016).]")[0].Files
		if w := r.serve(httptest.NewRequest(http.MethodGet, "/api/v1/files/"+conv+"/"+files[0].Hash, nil)); files[0].Name != "a.txt" || w.Body.String() != "content" {
			t.Errorf("%+v: %s", files, w.Body)
		}
	})
}
