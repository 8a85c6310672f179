package messaging_test

import (
	"bytes"
	"context"
	"io"
	"maps"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	dto "github.com/prometheus/client_model/go"

	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/integration/messaging"
)

func TestPublicMessagesGoToTheConnector(t *testing.T) {
	inRig(t, protocol.Capabilities{MaxButtons: new(uint32(2))}, func(r *rig) {
		done[any](r, "put_rule", protocol.Rule{Name: "Internal name", On: "started", Actions: []protocol.Action{{Do: "reply", Value: "Welcome"}}})
		conv := r.receive(message("Hello"))
		c, _ := id.Parse(id.Conversation, conv)
		r.Connect(gatewaytest.Ana)
		r.Assign(c, gatewaytest.Ana)
		r.Note(gatewaytest.Ana, c, "A note")
		seq := r.Answer(gatewaytest.Ana, c, "I am Ana")
		choices := []protocol.Choice{{Label: "Yes", Value: "y"}, {Label: "No"}, {Label: "Later"}}
		done[any](r, "send", protocol.Send{Conv: conv, Text: "Two?", Choices: choices[:2]})
		done[any](r, "send", protocol.Send{Conv: conv, Text: "Three?", Choices: choices})
		got := r.expect(time.Second, "Welcome", "I am Ana", "Two?", "Three?\n\n• Yes\n• No\n• Later")
		verifier, _ := standardwebhooks.NewWebhook(r.channel.Secret)
		for _, q := range got {
			if err := verifier.Verify(q.body, q.header); err != nil || q.Type != "message.created" || q.Data.To != "42" || q.Data.Conv != conv ||
				q.Data.ID != q.header.Get("webhook-id") || bytes.Contains(q.body, []byte("Internal name")) {
				t.Errorf("%v: %s", err, q.body)
			}
		}
		if got[1].Data.From.Name != "Ana" || len(got[2].Data.Choices) != 2 || got[3].Data.Choices != nil {
			t.Errorf("%s\n%s\n%s", got[1].body, got[2].body, got[3].body)
		}
		r.expectStates(conv, seq, "sent")
		pressed := message("Yes")
		pressed.Value = "y"
		r.receive(pressed)
		if all := r.events(conv, "message"); all[len(all)-1].Body.Value != "y" {
			t.Errorf("%+v", all[len(all)-1])
		}
	})
}

func TestRepliesKeepTheirOrderOverFailures(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		conv := r.receive(message("Hello"))
		r.fails(http.StatusBadGateway, "")
		first, deleted, second := r.reply(conv, "first"), r.reply(conv, "wrong"), r.reply(conv, "second")
		done[any](r, "delete_message", protocol.OfMessage{Conv: conv, Seq: deleted})
		attempts := r.after(time.Minute)
		for _, q := range attempts {
			if q.Data.ID != attempts[0].Data.ID || len(attempts) < 3 {
				t.Fatalf("of %d attempts one is %s", len(attempts), q.body)
			}
		}
		r.refused(r.call(r.admin, "resend", protocol.OfMessage{Conv: conv, Seq: first}), "not_failed") // it would arrive twice
		r.answers(nil)
		r.expect(time.Minute, "first", "second")
		r.expectStates(conv, first, "unknown", "sent")
		r.expectStates(conv, deleted, "unknown", "failed deleted")
		r.expectStates(conv, second, "unknown", "sent")
	})
}

func TestAConnectorThatNeverAnswers(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		conv := r.receive(message("Hello"))
		r.answers(func(_ http.ResponseWriter, req *http.Request, _ *protocol.ChannelReply) { <-req.Context().Done() })
		seq := r.reply(conv, "Hi")
		r.after(25 * time.Hour)
		r.expectStates(conv, seq, "unknown", "failed there was no answer in time")
		r.expect(time.Hour)
	})
}

func TestStatusesInAnyOrder(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		conv := r.receive(message("Hello"))
		r.answers(func(_ http.ResponseWriter, _ *http.Request, got *protocol.ChannelReply) {
			for status := range strings.FieldsSeq(got.Text) { // before the answer
				r.report(got.ID, status)
			}
		})
		for reports, want := range map[string][]string{
			"sent sent delivered read read": {"sent", "delivered", "read"},
			"read delivered failed sent":    {"read"},
			"failed sent":                   {"failed refused"},
			"failed delivered":              {"failed refused", "delivered"},
		} {
			seq := r.reply(conv, reports)
			r.expect(time.Minute, reports)
			r.expectStates(conv, seq, want...)
		}
		other := done[protocol.Credentials](r, "put_channel", protocol.PutChannel{Inbox: id.Format(id.Inbox, gatewaytest.Other), Kind: "api", URL: "http://other.test/"})
		r.refused(r.call(other.Token, "report_delivery", protocol.ReportDelivery{ID: conv + "-4-1-0", Status: "read"}), protocol.NotFound)
		r.refused(r.call(r.channel.Token, "report_delivery", protocol.ReportDelivery{ID: conv + "-999-1-0", Status: "read"}), protocol.NotFound)
		r.refused(r.call(r.channel.Token, "report_delivery", protocol.ReportDelivery{ID: "7", Status: "read"}), protocol.Invalid)
		r.refused(r.call(r.channel.Token, "report_delivery", protocol.ReportDelivery{ID: conv + "-4-1-0", Status: "lost"}), protocol.Invalid)
	})
}

func TestALaterReplySettlesAFailedOne(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		conv := r.receive(message("Hello"))
		r.fails(http.StatusUnprocessableEntity, `{"reason": "The text is refused."}`)
		r.reply(conv, "Hi")
		r.expect(time.Second, "Hi")
		r.answers(nil)
		for _, want := range []int{1, 0} { // the author of the first one may not have seen the failure
			r.reply(conv, "Again")
			if r.expect(time.Minute, "Again"); r.row(conv).Messaging.Undelivered != want {
				t.Errorf("%d replies are undelivered, want %d", r.row(conv).Messaging.Undelivered, want)
			}
		}
	})
}

func TestAFailedReplyIsSentAgain(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		conv := r.receive(message("Hello"))
		r.fails(http.StatusUnprocessableEntity, `{"reason": "The customer has blocked us."}`)
		of := protocol.OfMessage{Conv: conv, Seq: r.reply(conv, "Hi")}
		first := r.expect(time.Hour, "Hi")[0].Data.ID
		if n := r.row(conv).Messaging.Undelivered; n != 1 {
			t.Errorf("%d replies are undelivered", n)
		}
		unsent := func() []protocol.ListRow {
			r.after(time.Minute)
			return done[struct{ Rows []protocol.ListRow }](r, "list", protocol.List{Unsent: true}).Rows
		}
		if rows := unsent(); len(rows) != 1 || rows[0].Undelivered != 1 {
			t.Errorf("the unsent conversations are %+v", rows)
		}
		r.answers(nil)
		done[any](r, "resend", of)
		if second := r.expect(time.Second, "Hi")[0].Data.ID; second == first {
			t.Error("the connector would drop the second attempt as a repetition")
		}
		r.report(first, "failed")
		r.refused(r.call(r.admin, "resend", of), "not_failed")
		r.expectStates(conv, of.Seq, "failed The customer has blocked us.", "pending", "sent")
		if rows := unsent(); len(rows) != 0 {
			t.Errorf("the unsent conversations are still %+v", rows)
		}
		families, err := r.Registry.Gather()
		if err != nil {
			t.Fatal(err)
		}
		got := map[string]float64{}
		replies := slices.IndexFunc(families, func(f *dto.MetricFamily) bool {
			return f.GetName() == "parley_channel_replies_total"
		})
		for _, m := range families[replies].Metric {
			got[m.Label[1].GetValue()] += m.Counter.GetValue()
		}
		if !maps.Equal(got, map[string]float64{"sent": 1, "failed": 1, "unknown": 0, "deferred": 0}) {
			t.Errorf("the attempts are counted as %v", got)
		}
	})
}

// A restored backup uses the seqs again that the original had used after it.
func TestAnIDNamesTheTimeOfItsMessage(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		conv := r.receive(message("Hello"))
		seq := r.reply(conv, "Hi")
		c, original := conversation.ParseReplyID(r.expect(time.Second, "Hi")[0].Data.ID)
		if want := time.Now().Add(-time.Second).UnixMilli(); original.PostedAt != want {
			t.Errorf("the id has the time %d, want %d", original.PostedAt, want)
		}
		original.PostedAt--
		r.report(conversation.ReplyID(c, original), "read")
		r.expectStates(conv, seq, "sent")
	})
}

func TestWhenRepetitionsEnd(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		conv := r.receive(message("Hello"))
		wait := func(w http.ResponseWriter, _ *http.Request, _ *protocol.ChannelReply) {
			w.Header().Set("Retry-After", "20")
			w.WriteHeader(http.StatusTooManyRequests)
		}
		r.answers(wait)
		of := protocol.OfMessage{Conv: conv, Seq: r.reply(conv, "first")}
		first := r.expect(time.Second, "first")[0].Data.ID
		r.answers(nil)
		r.reply(conv, "second")
		r.report(first, "failed")
		done[any](r, "resend", of)
		r.expect(15 * time.Second)
		if again := r.expect(time.Minute, "second", "first")[1].Data.ID; again == first {
			t.Error("the attempt that has failed is repeated")
		}

		r.answers(wait)
		seq := r.reply(conv, "third")
		r.expect(time.Second, "third")
		done[any](r, "ban", protocol.PutBan{Contact: r.row(conv).Contact, Reason: "spam"})
		r.expect(time.Hour)
		r.expectStates(conv, seq, "failed banned")
	})
}

func TestAReplyWaitsForANodeThatDoesNotKnowItsChannel(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		h := (&messaging.Sender{Backend: r.Node}).Handler()
		if verdict, err := h.Do(r.t.Context(), id.Ref{}, 1, entity.Send{Target: id.Ref{Kind: id.Channel, ID: id.ID{1}}, Body: h.Command()}); err == nil {
			t.Errorf("the verdict is %v", verdict)
		}
	})
}

// uncertain is a kind of channel that cannot tell whether a reply has left.
type uncertain struct{}

func (uncertain) Send(context.Context, *messaging.Reply) error { return messaging.ErrUnknown }

func TestAnUnknownReplyWaitsForAnAgent(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		r.Senders.Replies.Kinds["api"] = uncertain{}
		conv := r.receive(message("Hello"))
		of := protocol.OfMessage{Conv: conv, Seq: r.reply(conv, "Hi")}
		r.after(time.Hour)
		done[any](r, "resend", of)
		r.after(time.Hour)
		r.expectStates(conv, of.Seq, "unknown", "pending", "unknown")
	})
}

func (r *rig) upload(conv, content string) []protocol.File {
	r.t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	_ = form.WriteField("conv", conv)
	part, _ := form.CreateFormFile("file", "a.txt")
	_, _ = io.WriteString(part, content)
	_ = form.Close()
	req := httptest.NewRequestWithContext(r.t.Context(), http.MethodPost, "/api/v1/files", &body)
	req.Header.Set("Content-Type", form.FormDataContentType())
	return []protocol.File{must[protocol.FileOK](r, r.serve(r.admin, req)).File}
}

func TestAConnectorDownloadsOnlyPublicFiles(t *testing.T) {
	inRig(t, unlimited, func(r *rig) {
		conv := r.receive(message("Hello"))
		internal := r.upload(conv, "internal")
		done[any](r, "note", protocol.Send{Conv: conv, Files: internal})
		done[any](r, "send", protocol.Send{Conv: conv, Files: r.upload(conv, "invoice")})
		path := r.expect(time.Second, "")[0].Data.Files[0].Path
		if w := r.get(r.channel.Token, path); w.Body.String() != "invoice" {
			t.Errorf("%d %s", w.Code, w.Body)
		}
		r.refused(r.get(r.channel.Token, "/api/v1/files/"+conv+"/"+internal[0].Hash), protocol.NotFound)
		other := done[protocol.Credentials](r, "put_channel", protocol.PutChannel{Inbox: id.Format(id.Inbox, gatewaytest.Other), Kind: "api", URL: "http://other.test/"})
		r.refused(r.get(other.Token, path), protocol.NotFound)
	})
}

func TestRepliesFollowTheCapabilities(t *testing.T) {
	inRig(t, protocol.Capabilities{MaxLength: new(uint32(5)), MaxFileBytes: new(int64(3)), WindowMS: time.Hour.Milliseconds()}, func(r *rig) {
		m := message("Hello")
		m.At = time.Now().Add(-50 * time.Minute).UnixMilli()
		conv := r.receive(m)
		if p := r.refused(r.call(r.admin, "send", protocol.Send{Conv: conv, Text: "Grüßen"}), protocol.TextTooLong); p.Details["limit"] != 5.0 {
			t.Errorf("%+v", p)
		}
		if p := r.refused(r.call(r.admin, "send", protocol.Send{Conv: conv, Files: r.upload(conv, "four")}), protocol.TooLarge); p.Details["limit"] != 3.0 {
			t.Errorf("%+v", p)
		}
		done[any](r, "send", protocol.Send{Conv: conv, Text: "Grüße", Files: r.upload(conv, "one")})
		r.expect(10*time.Minute, "Grüße")
		if until := r.row(conv).Messaging.WindowUntil; until != m.At+time.Hour.Milliseconds() {
			t.Errorf("the window ends at %d", until)
		}
		r.refused(r.call(r.admin, "send", protocol.Send{Conv: conv, Text: "Hi"}), "reply_window_closed")
		done[any](r, "note", protocol.Send{Conv: conv, Text: "A note has no such limits"})

		done[any](r, "put_rule", protocol.Rule{Name: "Goodbye", On: "status", Actions: []protocol.Action{{Do: "reply", Value: "Bye"}}})
		done[any](r, "resolve", protocol.OfConv{Conv: conv})
		r.expect(time.Minute)
		if all := r.events(conv, "delivery"); all[len(all)-1].Body.Code != "reply_window_closed" {
			t.Errorf("the reply of a rule outside of the window is %+v", all[len(all)-1].Body.DeliveryBody)
		}
		r.receive(message("Back"))
		r.reply(conv, "Hi")
		r.expect(time.Second, "Bye", "Hi")
	})
}
