package webhook_test

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/integration/webhook"
)

func verifies(secret string, q request) bool {
	verifier, err := standardwebhooks.NewWebhook(secret)
	return err == nil && verifier.Verify(q.body, q.header) == nil
}

func TestAWebhookGetsSignedEvents(t *testing.T) {
	inRig(t, webhook.Options{}, func(r *rig) {
		hook := r.subscribe("conversation.started", "message.created", "conversation.resolved", "agent.presence")
		began := time.Now()
		c, name := r.begin(1, "Where is my parcel?")
		got := r.expect("conversation.started", "Where is my parcel?")
		for _, q := range got {
			at, err := time.Parse(time.RFC3339, q.Timestamp)
			if !verifies(hook.Secret, q) || q.ID != q.header.Get("Webhook-Id") || err != nil || !at.Equal(began) || q.Data.Conv != name || q.Data.Row.Status != "new" {
				t.Errorf("%v %s", q.header, q.body)
			}
		}
		r.Connect(gatewaytest.Ana)
		if got := r.after(time.Second); len(got) == 0 || got[0].Data.Presence != "not_accepting" {
			t.Errorf("an agent has connected: %+v", got)
		}
		r.Assign(c, gatewaytest.Ana)
		r.Note(gatewaytest.Ana, c, "A regular")
		seq := r.Answer(gatewaytest.Ana, c, "On Monday.")
		done[protocol.ResolveOK](r, "resolve", protocol.Resolve{Conv: name})
		if got := r.expect("On Monday.", "conversation.resolved"); got[0].Data.Seq != seq {
			t.Errorf("seq %d, want %d", got[0].Data.Seq, seq)
		}

		again := done[protocol.Credentials](r, "put_webhook", protocol.PutWebhook{ID: hook.ID, URL: "http://crm.test/hook", Events: []string{"message.created"}, Notes: true})
		r.Note(gatewaytest.Ana, c, "Solved")
		if got := r.expect("Solved"); again.ID != hook.ID || again.Secret != hook.Secret || !got[0].Data.Note || !verifies(hook.Secret, got[0]) {
			t.Errorf("after a change: %+v, %s", again, got[0].body)
		}
		done[protocol.Empty](r, "delete_integration", protocol.OfIntegration{ID: hook.ID})
		r.Note(gatewaytest.Ana, c, "Unheard")
		r.expect()
	})
}

func TestAnEventIsRepeatedForThreeDays(t *testing.T) {
	inRig(t, webhook.Options{}, func(r *rig) {
		r.subscribe("message.created")
		r.fails(http.StatusBadGateway)
		began := time.Now()
		c, _ := r.begin(1, "one")
		got := r.after(48 * time.Hour)
		if len(got) < 100 || got[1].at.Sub(began) > 5*time.Second || slices.ContainsFunc(got, func(q request) bool { return q.ID != got[0].ID }) {
			t.Fatalf("%d attempts, the second after %v", len(got), got[1].at.Sub(began))
		}
		if w := r.webhook(); w.Waiting != 1 || w.Last.Status != http.StatusBadGateway || w.Last.NextAt <= time.Now().UnixMilli() {
			t.Errorf("the list shows %+v, %+v", w, w.Last)
		}
		r.Write(c, "two")
		got = r.after(25 * time.Hour)
		next := slices.IndexFunc(got, func(q request) bool { return q.Data.Text == "two" })
		if next < 1 || got[next-1].at.Sub(began) < 72*time.Hour || slices.Contains(summary(got[next:]), "one") || got[next+1].at.Sub(got[next].at) > 5*time.Second {
			t.Fatalf("the next event comes as attempt %d of %d", next, len(got))
		}
		r.answers(nil)
		if got := summary(r.after(time.Hour)); !slices.Equal(got, []string{"two"}) || r.webhook().Waiting != 0 {
			t.Errorf("after the repair: %q", got)
		}
	})
}

func TestAFailureRepeatsNoEarlierEventAndObeysRetryAfter(t *testing.T) {
	inRig(t, webhook.Options{}, func(r *rig) {
		r.subscribe("conversation.started", "message.created")
		r.answers(func(w http.ResponseWriter, _ *http.Request, got *request) {
			if got.Type == "message.created" {
				w.Header().Set("Retry-After", "30")
				w.WriteHeader(http.StatusTooManyRequests)
			}
		})
		c, _ := r.begin(1, "one")
		r.Write(c, "two")
		r.expect("conversation.started", "one")
		r.answers(nil)
		r.begin(2, "other")
		if got := r.after(28500 * time.Millisecond); got != nil {
			t.Fatalf("too early: %q", summary(got))
		}
		if got := summary(r.after(time.Second)); len(got) != 4 || slices.Index(got, "one") > slices.Index(got, "two") {
			t.Errorf("after the pause: %q", got)
		}
	})
}

func TestASlowCallDelaysOnlyItsOwnConversation(t *testing.T) {
	inRig(t, webhook.Options{}, func(r *rig) {
		r.subscribe("message.created")
		done[protocol.Credentials](r, "put_webhook", protocol.PutWebhook{URL: "http://other.test/other", Events: []string{"message.created"}})
		r.answers(func(_ http.ResponseWriter, req *http.Request, got *request) {
			if got.path == "/hook" && got.Data.Text == "hangs" {
				<-req.Context().Done()
			}
		})
		var stuck id.ID
		for n := range 200 {
			stuck, _ = r.begin(n, "hangs")
		}
		if got := r.after(time.Second); len(got) != 400 {
			t.Fatalf("%d requests", len(got))
		}
		r.Write(stuck, "behind")
		if got := r.expect("behind"); got[0].path != "/other" {
			t.Errorf("an event has overtaken the one before it")
		}
		began := time.Now()
		r.begin(200, "free")
		if got := r.expect("free", "free"); !got[1].at.Equal(began) {
			t.Errorf("another conversation has waited for %v", got[1].at.Sub(began))
		}
		r.answers(nil)
		if got := summary(r.after(20 * time.Second)); len(got) != 201 || !slices.Contains(got, "behind") {
			t.Errorf("%d requests after the timeout", len(got))
		}
	})
}

func TestAWebhookIsDisabled(t *testing.T) {
	for why, status := range map[string]int{"gone": http.StatusGone, "backlog": http.StatusServiceUnavailable} {
		inRig(t, webhook.Options{MaxWaiting: 5}, func(r *rig) {
			hook := r.subscribe("message.created")
			r.fails(status)
			c, _ := r.begin(1, "lost")
			for n := range map[string]int{"gone": 4, "backlog": 5}[why] {
				r.begin(10+n, "lost")
			}
			r.after(5 * time.Second)
			r.Write(c, "unheard")
			if w := r.webhook(); !w.Disabled || w.StoppedWhy != why || w.StoppedAt == 0 || w.Waiting != 0 || r.after(time.Hour) != nil {
				t.Fatalf("%s: %+v", why, w)
			}
			r.answers(nil)
			done[protocol.Credentials](r, "put_webhook", protocol.PutWebhook{ID: hook.ID, URL: "http://crm.test/hook", Events: []string{"message.created"}})
			r.begin(2, "heard")
			if r.expect("heard"); r.webhook().StoppedWhy != "" {
				t.Error("it is still shown as stopped")
			}
		})
	}
}

func TestACorrectedAddressGetsWhatWaitsAtOnce(t *testing.T) {
	inRig(t, webhook.Options{}, func(r *rig) {
		hook := r.subscribe("message.created")
		r.fails(http.StatusNotFound)
		r.begin(1, "one")
		r.after(time.Hour)
		r.answers(nil)
		done[protocol.Credentials](r, "put_webhook", protocol.PutWebhook{ID: hook.ID, URL: "http://crm.test/right", Events: []string{"*"}})
		if got := r.expect("one"); got[0].path != "/right" {
			t.Errorf("it went to %s", got[0].path)
		}
	})
}

func TestErasedAndDeletedTextIsNotSent(t *testing.T) {
	inRig(t, webhook.Options{}, func(r *rig) {
		r.subscribe("*")
		r.fails(http.StatusInternalServerError)
		r.begin(1, "my secret")
		c, name := r.begin(2, "Hello")
		seq := r.Write(c, "a secret by mistake")
		done[protocol.Empty](r, "delete_message", map[string]any{"conv": name, "seq": seq})
		erased := id.Format(id.Contact, customer(1))
		done[any](r, "erase", map[string]any{"contact": erased})
		r.after(time.Minute)
		r.answers(nil)
		got := r.after(time.Hour)
		for _, q := range got {
			if bytes.Contains(q.body, []byte("secret")) || bytes.Contains(q.body, []byte("Customer 1")) {
				t.Errorf("%s", q.body)
			}
		}
		for what, is := range map[string]func(q request) bool{
			"the customer's erasure":     func(q request) bool { return q.Type == "contact.erased" && q.Data.Contact == erased },
			"the conversation's erasure": func(q request) bool { return q.Type == "conversation.erased" && q.Data.Row == nil },
			"the deletion": func(q request) bool {
				return q.Type == "message.deleted" && q.Data.MessageSeq == seq && q.Data.Seq > seq
			},
			"the other customer's name": func(q request) bool { return q.Type == "contact.updated" && q.Data.Card.Name == "Customer 2" },
		} {
			if !slices.ContainsFunc(got, is) {
				t.Errorf("%s is not among %q", what, summary(got))
			}
		}
	})
}

func TestASecretIsRotatedWithAnOverlap(t *testing.T) {
	inRig(t, webhook.Options{}, func(r *rig) {
		hook := r.subscribe("*")
		next := done[protocol.RotateSecretOK](r, "rotate_secret", protocol.RotateSecret{ID: hook.ID, OverlapMs: new(int64(60_000))}).Secret
		for _, overlaps := range []bool{true, false} {
			result := done[protocol.Attempt](r, "test_webhook", protocol.OfIntegration{ID: hook.ID})
			if q := r.expect("webhook.test")[0]; !result.OK || !verifies(next, q) || verifies(hook.Secret, q) != overlaps {
				t.Errorf("in the overlap: %v, %+v, %v", overlaps, result, q.header)
			}
			r.after(time.Minute)
		}
	})
}

func TestAttemptsHaveAnswersWithoutText(t *testing.T) {
	inRig(t, webhook.Options{}, func(r *rig) {
		hook := r.subscribe("message.created")
		r.answers(func(w http.ResponseWriter, _ *http.Request, got *request) {
			if strings.HasPrefix(got.Data.Text, "My card") {
				w.WriteHeader(http.StatusUnprocessableEntity)
				_, _ = fmt.Fprintf(w, `{"problem": "Forbidden digits", "text": %+q, "de": "错误山田"}`, strings.ToUpper(got.Data.Text))
			}
		})
		_, name := r.begin(1, "My card is 4111 1111,\nGrüße 山田")
		c, _ := r.begin(2, "Hello")
		for range 100 {
			r.Write(c, "Hello")
		}
		r.after(time.Millisecond)
		all := done[protocol.AttemptsOK](r, "attempts", protocol.OfIntegration{ID: hook.ID}).Attempts
		failed := slices.DeleteFunc(slices.Clone(all), func(a protocol.Attempt) bool { return a.OK })
		if want := `{"problem": "Forbidden digits", "text": "MY … IS …", "de": "错误…"}`; len(all) != 51 || len(failed) != 1 || failed[0].Of != name || failed[0].Answer != want {
			t.Errorf("%d attempts, failed: %+v", len(all), failed)
		}
	})
}

func TestInvalidWebhooksAreRefused(t *testing.T) {
	inRig(t, webhook.Options{}, func(r *rig) {
		all := []string{"*"}
		for says, b := range map[string]protocol.PutWebhook{
			"is missing":                  {Events: all},
			"must begin with":             {URL: "ftp://crm.test", Events: all},
			"outgoing.allow":              {URL: "http://127.0.0.1/hook", Events: all},
			"at least one type":           {URL: "http://crm.test"},
			"message.created, message.de": {URL: "http://crm.test", Events: []string{"message_created"}},
			"no such webhook":             {ID: id.Format(id.Webhook, id.ID{1: 1}), URL: "http://crm.test", Events: all},
		} {
			if w := r.Post(r.admin, "put_webhook", b); w.Code/100 != 4 || !strings.Contains(w.Body.String(), says) {
				t.Errorf("%+v: %d %s", b, w.Code, w.Body)
			}
		}
		valid := protocol.PutWebhook{URL: "http://crm.test", Events: all}
		oneQueue := done[protocol.CreateAPIKeyOK](r, "create_api_key", protocol.CreateAPIKey{Name: "Part", Role: "administrator", Queues: []string{id.Format(id.Queue, gatewaytest.Queue)}})
		if w := r.Post("Bearer "+oneQueue.Token, "put_webhook", valid); w.Code != http.StatusForbidden {
			t.Errorf("a key for one queue: %s", w.Body)
		}
		for range 20 {
			r.subscribe("*")
		}
		if w := r.Post(r.admin, "put_webhook", valid); !strings.Contains(w.Body.String(), "too_many_integrations") {
			t.Errorf("one too many: %s", w.Body)
		}
	})
}

func TestTheAuditLogHasChangesAndNoSecrets(t *testing.T) {
	inRig(t, webhook.Options{}, func(r *rig) {
		hook := r.subscribe("*")
		done[protocol.Credentials](r, "put_webhook", protocol.PutWebhook{ID: hook.ID, URL: "http://crm.test/token123", Events: []string{"contact.erased"}})
		done[protocol.RotateSecretOK](r, "rotate_secret", protocol.RotateSecret{ID: hook.ID})
		done[protocol.Empty](r, "delete_integration", protocol.OfIntegration{ID: hook.ID})
		r.after(time.Minute) // the index follows the log
		var got []string
		for _, e := range done[protocol.AuditOK](r, "audit", protocol.Audit{}).Entries {
			if e.Object != nil && *e.Object == (protocol.AuditObject{Kind: "webhook", ID: hook.ID, Name: "crm.test"}) {
				for _, c := range e.Changes {
					got = append(got, fmt.Sprint(c.Field, " ", c.To))
				}
			}
		}
		slices.Sort(got)
		if want := "deleted true; events *; events contact.erased; name crm.test; secret <nil>; url <nil>; url <nil>; url <nil>"; strings.Join(got, "; ") != want {
			t.Errorf("the audit log has %q", got)
		}
	})
}

func TestUnreadRepliesAreReported(t *testing.T) {
	inRig(t, webhook.Options{}, func(r *rig) {
		r.subscribe("conversation.unread")
		c, _ := r.begin(1, "Hello")
		r.Connect(gatewaytest.Ana)
		r.Assign(c, gatewaytest.Ana)
		r.Note(gatewaytest.Ana, c, "A note is for nobody's phone")
		r.expect()
		r.Answer(gatewaytest.Ana, c, "Are you there?")
		if got := r.expect("conversation.unread"); got[0].Data.Row.Last.Text != "Are you there?" {
			t.Errorf("%s", got[0].body)
		}

		session := actors.SessionPair{Entity: id.Ref{Kind: id.Conversation, ID: c}, Session: id.ID{1: 7}}
		r.Converse(event.Customer(customer(1)), c, &conv.Command{Body: &conv.Command_Connected{Connected: &conv.Connected{Session: session.Session.Bytes()}}})
		connected := func(seconds int) (got []request) {
			for range seconds {
				r.Beat([]actors.SessionPair{session})
				got = append(got, r.after(time.Second)...)
			}
			return got
		}
		r.Answer(gatewaytest.Ana, c, "Seen")
		r.Mark(c, actors.Volatile{By: event.Customer(customer(1)), Kind: "marks", Seen: r.Conversation(c).Seq, SeenPub: r.Conversation(c).Pub})
		if got := connected(22); got != nil {
			t.Errorf("a reply that was seen: %s", got[0].body)
		}
		began := time.Now()
		r.Answer(gatewaytest.Ana, c, "Not seen")
		connected(10)
		r.Answer(gatewaytest.Ana, c, "Nor this")
		if got := connected(30); len(got) != 1 || got[0].at.Sub(began) != 20*time.Second {
			t.Errorf("two replies in the background: %+v", got)
		}
	})
}

func TestWhatPilesUpIsMergedAndFollowsChanges(t *testing.T) {
	inRig(t, webhook.Options{}, func(r *rig) {
		put := protocol.PutWebhook{URL: "http://crm.test/hook", Events: []string{"message.created"}, Notes: true}
		put.ID = done[protocol.Credentials](r, "put_webhook", put).ID
		r.fails(http.StatusBadGateway)
		c, _ := r.begin(1, "0")
		want := []string{"0"}
		for n := 1; n < 100; n++ {
			want = append(want, fmt.Sprint(n))
			r.Write(c, want[n])
			r.Note(gatewaytest.Sofia, c, "for the first receiver")
		}
		if r.after(time.Second); r.webhook().Waiting != 2 {
			t.Errorf("%d deliveries wait", r.webhook().Waiting)
		}
		r.answers(nil)
		put.URL, put.Notes = "http://other.test/hook", false
		done[protocol.Credentials](r, "put_webhook", put)
		r.expect(want...)
		stored, err := r.Stored(id.Ref{Kind: id.Conversation, ID: c})
		if err != nil {
			t.Fatal(err)
		}
		if state, err := stored.Load(); err != nil || len(state.Effects) > 0 {
			t.Errorf("%d effects are left in the log: %v", len(state.Effects), err)
		}
	})
}
