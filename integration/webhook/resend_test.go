package webhook_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/integration/webhook"
)

func idsByConversation(all []request) map[string][]string {
	ids := map[string][]string{}
	for _, q := range all {
		ids[q.Data.Conv] = append(ids[q.Data.Conv], q.ID)
	}
	return ids
}

func TestTheStreamHasTheBodiesOfWebhooks(t *testing.T) {
	inRig(t, webhook.Options{}, func(r *rig) {
		r.after(time.Second)
		r.subscribe("*")
		cursor := done[protocol.EventsOK](r, "events", protocol.ReadEvents{After: "now"}).Cursor
		c, _ := r.begin(1, "Hello")
		r.after(time.Second)
		cursor = done[protocol.EventsOK](r, "events", protocol.ReadEvents{After: cursor}).Cursor
		r.Write(c, "Anybody?")
		sent := r.expect("Anybody?")
		if read := done[struct{ Events []json.RawMessage }](r, "events", protocol.ReadEvents{After: cursor}).Events; len(read) != 1 || string(read[0]) != string(sent[0].body) {
			r.t.Errorf("the stream has %s, and the webhook got %s", read, sent[0].body)
		}
	})
}

func TestResendSendsEachEventAgainInOrder(t *testing.T) {
	inRig(t, webhook.Options{}, func(r *rig) {
		hook := r.subscribe("message.created")
		r.after(time.Second)
		r.begin(100, "too early")
		r.after(time.Second)
		since := time.Now()
		for n := range 20 { // more events than a step takes
			c, _ := r.begin(n, "0")
			for i := range 15 {
				r.Write(c, fmt.Sprint(i+1))
			}
		}
		first := r.after(time.Minute)

		var requests atomic.Int32
		var accepted []request
		r.answers(func(w http.ResponseWriter, _ *http.Request, got *request) {
			if requests.Add(1)%3 == 0 {
				w.WriteHeader(http.StatusServiceUnavailable)
				return
			}
			r.mu.Lock()
			defer r.mu.Unlock()
			accepted = append(accepted, *got)
		})
		done[protocol.Empty](r, "resend_webhook", protocol.ResendWebhook{ID: hook.ID, Since: since.UnixMilli()})
		r.after(time.Minute)
		if got, want := idsByConversation(accepted), idsByConversation(first); len(first) != 320 || !maps.EqualFunc(got, want, slices.Equal) {
			r.t.Errorf("%d of %d events are sent again, or not in order", len(accepted), len(first))
		}
		if s := r.webhook().Resend; s.Status != "done" || s.Sent != 320 || s.Error != "" {
			r.t.Errorf("%+v", s)
		}
	})
}

func TestResendGivesUpOnlyWhatAWorkingReceiverRefuses(t *testing.T) {
	inRig(t, webhook.Options{}, func(r *rig) {
		hook := r.subscribe("message.created", "conversation.deleted")
		r.after(time.Second)
		since := time.Now().UnixMilli()
		var c id.ID
		for n := range 20 { // more events than a step takes, before the first one that is accepted
			c, _ = r.begin(n, "refused")
			for range 12 {
				r.Write(c, "refused")
			}
		}
		r.after(time.Second)
		_, deleted := r.begin(20, "refused")
		done[protocol.Empty](r, "delete", protocol.OfConv{Conv: deleted})
		r.after(time.Second)
		r.Write(c, "refused") // nothing is accepted after it
		r.after(time.Second)

		r.fails(http.StatusBadRequest)
		done[protocol.Empty](r, "resend_webhook", protocol.ResendWebhook{ID: hook.ID, Since: since})
		r.after(40 * time.Second)
		if s := r.webhook().Resend; s.Status != "running" || s.GivenUp != 0 {
			r.t.Errorf("while everything is refused: %+v", s)
		}
		r.answers(func(w http.ResponseWriter, _ *http.Request, got *request) {
			if got.Type == "message.created" {
				w.WriteHeader(http.StatusBadRequest)
			}
		})
		if r.after(90 * time.Second); r.webhook().Resend.GivenUp != 0 {
			r.t.Error("a short refusal has lost an event")
		}
		r.after(time.Hour)
		if s := r.webhook().Resend; s.Status != "done" || s.GivenUp != 262 || s.Sent != 1 {
			r.t.Errorf("while one type is refused: %+v", s)
		}
	})
}

func TestResendWaitsForItsReceiverAndCanBeEnded(t *testing.T) {
	inRig(t, webhook.Options{}, func(r *rig) {
		hook := r.subscribe("message.created")
		r.after(time.Second)
		again := protocol.ResendWebhook{ID: hook.ID, Since: time.Now().UnixMilli()}
		_, conv := r.begin(1, "Hello")
		r.expect("Hello")
		if r.webhook().Resend != nil {
			r.t.Error("there is a resending before the first one")
		}
		for name, end := range map[string]func(){
			"cancel": func() { done[protocol.Empty](r, "cancel_webhook_resend", protocol.OfIntegration{ID: hook.ID}) },
			"410":    func() { r.fails(http.StatusGone) },
		} {
			done[protocol.Credentials](r, "put_webhook", protocol.PutWebhook{ID: hook.ID, URL: "http://crm.test/hook", Events: []string{"message.created"}})
			r.fails(http.StatusBadGateway)
			done[protocol.Empty](r, "resend_webhook", again)
			if tried, s := len(r.after(10*time.Second)), r.webhook().Resend; tried != 4 || s.Status != "running" || !strings.Contains(s.Error, "502") || s.NextAt == 0 {
				r.t.Errorf("after %d requests: %+v", tried, s)
			}
			end()
			if r.after(time.Minute); len(r.after(10*time.Minute)) > 0 || r.webhook().Resend.Status != "cancelled" {
				r.t.Errorf("after %s: %+v", name, r.webhook().Resend)
			}
		}

		done[protocol.Credentials](r, "put_webhook", protocol.PutWebhook{ID: hook.ID, URL: "http://crm.test/hook", Events: []string{"message.created", "conversation.erased"}})
		r.answers(nil)
		done[struct{}](r, "erase", protocol.OfConv{Conv: conv})
		r.after(time.Minute)
		done[protocol.Empty](r, "resend_webhook", again)
		r.expect("conversation.erased")

		for _, since := range []int64{0, time.Now().Add(time.Hour).UnixMilli()} {
			w := r.Post(r.admin, "resend_webhook", protocol.ResendWebhook{ID: hook.ID, Since: since})
			if w.Code != http.StatusUnprocessableEntity {
				r.t.Errorf("since %d: %s", since, w.Body)
			}
		}
	})
}

func TestEventsAreKeptOnlyForThoseWhoNeedThem(t *testing.T) {
	inRig(t, webhook.Options{}, func(r *rig) {
		fill := func(entries int) { // of one shard, and waits until the feed is trimmed
			for range entries {
				r.Agent(gatewaytest.Ana, &agt.Command{Body: &agt.Command_NoteDeed{NoteDeed: &agt.AuditAction{Body: &agt.AuditAction_KeyUsed{KeyUsed: true}}}})
			}
			r.after(11 * time.Minute)
		}
		again := protocol.ResendWebhook{Since: time.Now().UnixMilli()}
		r.after(time.Second)
		kept := time.Now().UnixMilli()
		fill(11_100)
		again.ID = r.subscribe("message.created").ID
		fill(10_100)
		var refusal protocol.Error
		w := r.Post(r.admin, "resend_webhook", again)
		if err := json.Unmarshal(w.Body.Bytes(), &refusal); err != nil || refusal.Code != protocol.Invalid || refusal.Details["oldest"] != float64(kept) {
			r.t.Fatalf("want the oldest time %d: %s", kept, w.Body)
		}
		again.Since = kept
		done[protocol.Empty](r, "resend_webhook", again)
	})
}
