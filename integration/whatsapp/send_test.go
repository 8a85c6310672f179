package whatsapp_test

import (
	"bytes"
	"io"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/webhook"
	"parley/gateway/protocol"
	meta "parley/integration/whatsapp/whatsapptest"
	"parley/node/nodetest"
)

var tooFast = meta.Error(http.StatusBadRequest, 131056, "Pair rate limit hit")

func TestRepliesAndTheirStatuses(t *testing.T) {
	inRig(t, func(r *rig) {
		conv := r.begin(mia)
		seq := r.reply(protocol.Send{Conv: conv, Text: "**Yes**, *see* [this](https://shop.example/a_b_c)\n> quoted"})
		sent := r.expectSent(`"*Yes*, _see_ this (https://shop.example/a_b_c)\n\u003e quoted"`)
		r.expectState(conv, seq, "sent", "")
		r.post(http.StatusOK, meta.Status(sent[0].Reference, "read"), meta.Status(sent[0].Reference, "delivered"))
		r.expectState(conv, seq, "read", "")

		seq = r.reply(protocol.Send{Conv: conv, Text: "Well?", Choices: []protocol.Choice{{Label: "Yes", Value: "y"}}})
		sent = r.expectSent("Yes", `{"id":"y","title":"Yes"}`)
		r.post(http.StatusOK, meta.Status(sent[1].Reference, "failed", 131026), mia.Message("wamid.2", "interactive", `{"button_reply":{"id":"y","title":"Yes"}}`))
		r.expectState(conv, seq, "failed", "may not use WhatsApp")
		if all := r.events(conv, "message"); all[len(all)-1].Value != "y" {
			t.Errorf("%+v", all[len(all)-1])
		}
		r.refused("send", protocol.Send{Conv: conv, Text: strings.Repeat("a", 4097)}, "text_too_long", "4096")
	})
}

func TestAnArticleIsSentAsTitleAndLink(t *testing.T) {
	inRig(t, func(r *rig) {
		r.App.PublicURL = "https://chat.example"
		put := protocol.Article{Title: "Returns", Text: "Text"}
		article := done[protocol.OfArticle](r, "put_article", put).Article
		r.reply(protocol.Send{Conv: r.begin(mia), Article: article})
		r.expectSent(`"Returns (https://chat.example/articles/` + inbox + "/" + article + `)"`)
	})
}

func TestAStatusBeforeItsMessage(t *testing.T) {
	inRig(t, func(r *rig) {
		conv := r.begin(mia)
		r.meta.Script(func(w http.ResponseWriter, req *http.Request) {
			r.post(http.StatusOK, meta.Status(meta.Reference(req), "delivered"))
			_, _ = io.WriteString(w, `{"messages":[{"id":"wamid.early"}]}`)
		})
		seq := r.reply(protocol.Send{Conv: conv, Text: "Quick"})
		time.Sleep(time.Minute)
		r.expectState(conv, seq, "delivered", "")
	})
}

func TestNothingIsSentTwice(t *testing.T) {
	inRig(t, func(r *rig) {
		conv, reference := r.begin(mia), make(chan string, 1)
		r.meta.Script(func(_ http.ResponseWriter, req *http.Request) {
			reference <- meta.Reference(req)
			<-req.Context().Done()
		})
		seq := r.reply(protocol.Send{Conv: conv, Text: "No answer"})
		time.Sleep(10 * time.Minute)
		r.expectState(conv, seq, "unknown", "")
		r.post(http.StatusOK, meta.Status(<-reference, "delivered"))
		r.expectState(conv, seq, "delivered", "")

		r.meta.Script(nil, tooFast) // the next sender cannot know how many parts have left
		seq = r.reply(protocol.Send{Conv: conv, Text: "Taken over", Files: []protocol.File{r.upload(conv, "a.txt", "a"), r.upload(conv, "b.txt", "b")}})
		r.restart()
		time.Sleep(10 * time.Minute)
		r.expectState(conv, seq, "unknown", "")
		r.expectSent("a.txt")
		done[any](r, "resend", protocol.OfMessage{Conv: conv, Seq: seq})
		r.expectSent("a.txt", "a.txt", "Taken over")
		r.expectState(conv, seq, "sent", "")
	})
}

func TestTheNextLeaderSendsWhatHasNotLeft(t *testing.T) {
	inRig(t, func(r *rig) {
		conv := r.begin(mia)
		r.meta.Script(tooFast)
		seq := r.reply(protocol.Send{Conv: conv, Text: "Taken over"})
		r.restart()
		time.Sleep(time.Minute)
		r.expectSent("Taken over")
		r.expectState(conv, seq, "sent", "")

		c, _ := id.Parse(id.Conversation, conv)
		events, err := r.History(r.t.Context(), actors.History{Target: id.Ref{Kind: id.Conversation, ID: c}, Limit: 100})
		if events = slices.DeleteFunc(events, func(e event.Event) bool { return webhook.TypeOf(&e) != "message.delivery" }); err != nil || len(events) != 1 {
			t.Errorf("webhooks get the claims: %v, %v", events, err)
		}
	})
}

func (r *rig) upload(conv, name, content string) protocol.File {
	r.t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	_ = form.WriteField("conv", conv)
	part, _ := form.CreateFormFile("file", name)
	_, _ = io.WriteString(part, content)
	_ = form.Close()
	req := httptest.NewRequest(http.MethodPost, "/api/v1/files", &body)
	req.Header.Set("Content-Type", form.FormDataContentType())
	return nodetest.Decode[protocol.FileOK](r.t, r.serve(req)).File
}

func TestAReplyInSeveralParts(t *testing.T) {
	inRig(t, func(r *rig) {
		conv := r.begin(mia)
		reply := protocol.Send{Conv: conv, Text: "Both", Files: []protocol.File{r.upload(conv, "a.txt", "first"), r.upload(conv, "b.txt", "second")}}
		r.meta.Script(nil, tooFast, tooFast)
		seq := r.reply(reply)
		time.Sleep(time.Minute)
		sent := r.expectSent(`{"filename":"a.txt"`, `{"caption":"Both","filename":"b.txt"`)
		if sent[0].File.Data != "first" || sent[1].File.Data != "second" {
			t.Errorf("%+v", sent)
		}
		r.post(http.StatusOK, meta.Status(sent[0].Reference, "read"))
		r.expectState(conv, seq, "sent", "")
		r.post(http.StatusOK, meta.Status(sent[1].Reference, "delivered"), meta.Status(sent[0].Reference, "failed", 131053), meta.Status(sent[1].Reference, "read"))
		r.expectState(conv, seq, "failed", "A part of it did not arrive.")

		r.meta.Script(tooFast)
		done[any](r, "resend", protocol.OfMessage{Conv: conv, Seq: seq})
		r.post(http.StatusOK, meta.Status(sent[1].Reference, "read")) // of the incomplete attempt
		time.Sleep(time.Minute)
		r.expectSent("a.txt", "b.txt", "a.txt", "b.txt")
		r.expectState(conv, seq, "sent", "")

		r.meta.Script(nil, meta.Error(http.StatusUnauthorized, 190, "Expired"))
		r.expectState(conv, r.reply(reply), "failed", "Only 1 of its 2 parts were sent. The access token is wrong")
	})
}

func TestOutsideTheWindowOnlyTemplatesPass(t *testing.T) {
	inRig(t, func(r *rig) {
		r.post(http.StatusOK, mia.MessageAt(time.Now().Add(-24*time.Hour+time.Minute), "wamid.1", "text", `{"body":"Hello"}`))
		conv := r.only().Conv
		r.reply(protocol.Send{Conv: conv, Text: "In time"})
		time.Sleep(time.Minute)
		r.refused("send", protocol.Send{Conv: conv, Text: "Too late"}, "reply_window_closed", "")

		r.down.Store(true)
		r.refused("templates", protocol.OfConv{Conv: conv}, "channel_failed", "temporarily unavailable")
		r.down.Store(false)
		if all := done[protocol.TemplatesOK](r, "templates", protocol.OfConv{Conv: conv}).Templates; len(all) != 4 || all[0].Language != "de" || len(all[0].Parameters) != 2 {
			t.Fatalf("%+v", all)
		}
		r.refused("send_template", protocol.SendTemplate{Conv: conv, Name: "follow_up_paused", Language: "en_US"}, "invalid", "no approved template")
		b := protocol.SendTemplate{Conv: conv, Name: "follow_up", Language: "en_US", Parameters: map[string]string{"1": "Mia"}}
		r.refused("send_template", b, "invalid", "The parameter 2 needs a value.")
		b.Parameters["2"] = "A-7"
		r.meta.Script(meta.Error(http.StatusBadRequest, 131042, "Payment issue"))
		seq := done[protocol.SendOK](r, "send_template", b).Seq
		r.expectState(conv, seq, "failed", "payment method")
		done[any](r, "resend", protocol.OfMessage{Conv: conv, Seq: seq})
		r.expectSent("In time", `"parameters":[{"text":"Mia","type":"text"},{"text":"A-7","type":"text"}]`)
		r.expectMessages(conv, "Hello", "In time", "Hello Mia, we have news about your order A-7.")

		r.refused("send", protocol.Send{Conv: conv, Text: "Still too late"}, "reply_window_closed", "")
		r.post(http.StatusOK, mia.Text("wamid.2", "Tell me"))
		r.expectState(conv, r.reply(protocol.Send{Conv: conv, Text: "Open again"}), "sent", "")
	})
}

func TestTheParametersOfATemplateAreMasked(t *testing.T) {
	inRig(t, func(r *rig) {
		for _, i := range done[protocol.ConfigOK](r, "config", protocol.Empty{}).Inboxes {
			i.Redact = &[]string{"card"}
			done[any](r, "put_inbox", i)
		}
		const card, masked = "4000 0566 5566 5556", "▇▇▇▇ ▇▇▇▇ ▇▇▇▇ 5556"
		r.post(http.StatusOK, mia.Text("wamid.1", card))
		conv := r.only().Conv
		b := protocol.SendTemplate{Conv: conv, Name: "follow_up", Language: "en_US", Parameters: map[string]string{"1": "Mia", "2": card}}
		r.expectState(conv, done[protocol.SendOK](r, "send_template", b).Seq, "sent", "")
		r.expectSent(`{"text":"` + masked + `","type":"text"}`)
		r.expectMessages(conv, masked, "Hello Mia, we have news about your order "+masked+".")
	})
}

func TestAFileThatMetaWouldRefuseIsRefusedAtOnce(t *testing.T) {
	inRig(t, func(r *rig) {
		conv := r.begin(mia)
		files := []protocol.File{r.upload(conv, "a.zip", "PK\x03\x04")}
		r.refused("send", protocol.Send{Conv: conv, Files: files}, "file_refused", "")
		if types := r.only().Messaging.FileTypes; !slices.Contains(types, ".pdf") {
			t.Errorf("the composer is told of %q", types)
		}
	})
}
