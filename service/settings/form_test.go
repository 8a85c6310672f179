package gateway_test

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"
	"time"

	"parley/gateway/gatewaytest"
)

// A customer's start is refused with all fields that are wrong, and the same body corrected begins the conversation (F6, F7, F12).
func TestAFormBeforeTheChat(t *testing.T) {
	atDesk(t, func(d *settingsClient) {
		inbox := d.config.Inboxes[0]
		queue := d.config.Queues[len(d.config.Queues)-1]
		if a := d.put("inbox", map[string]any{"id": inbox.ID, "name": inbox.Name, "style": inbox.Style, "queue": inbox.Queue,
			"form": []string{"order", "email", "plan"}, "form_required": []string{"order", "email"}, "consent": "I agree.", "email_label": "Work address",
			"topics": []map[string]any{{"name": "Returns", "queue": queue.ID, "priority": "high"}}}); a.status != 200 {
			t.Fatalf("%s", a.body)
		}
		visitor := "Visitor " + inbox.ID + ":" + gatewaytest.Secret(77)
		var refusal struct {
			Code    string
			Details map[string]any
		}
		a := d.rest("start", map[string]any{"text": "Hello", "email": "cy", "topic": "Returns", "answers": map[string]any{"plan": 7}}, "", visitor)
		want := map[string]any{"missing": []any{"order", "consent"}, "invalid": []any{"email", "plan"}}
		if err := json.Unmarshal(a.body, &refusal); err != nil || refusal.Code != "email_invalid" || !reflect.DeepEqual(refusal.Details, want) {
			t.Errorf("%s", a.body)
		}
		a = d.rest("start", map[string]any{"text": "Hello", "email": "cy@example.org", "topic": "Returns", "consent": true, "answers": map[string]any{"order": "4711"}}, "", visitor)
		var started struct{ Conv string }
		if err := json.Unmarshal(a.body, &started); err != nil || a.status != 200 {
			t.Fatalf("%s", a.body)
		}
		a = d.rest("view", map[string]any{"conv": started.Conv}, "", d.bearer)
		var view struct {
			Row struct {
				Topic, Priority string
				Queue           struct{ ID string }
				Attributes      map[string]any
			}
		}
		if err := json.Unmarshal(a.body, &view); err != nil || view.Row.Topic != "Returns" || view.Row.Queue.ID != queue.ID || view.Row.Priority != "high" || view.Row.Attributes["order"] != "4711" {
			t.Errorf("%s", a.body)
		}
		d.put("inbox", map[string]any{"id": inbox.ID, "name": inbox.Name, "style": inbox.Style, "queue": inbox.Queue, "email_label": "Private address"})
		a = d.rest("history", map[string]any{"conv": started.Conv}, "", d.bearer)
		if !strings.Contains(string(a.body), `"value":"4711"},{"key":"email","label":"Work address","value":"cy@example.org"}]`) {
			t.Errorf("the answers have lost their labels: %s", a.body)
		}
	})
}

// A chat without a form begins with a text alone, also directly after the end of the previous one.
func TestAChatWithoutAFormBeginsRightAfterAnEnd(t *testing.T) {
	atDesk(t, func(d *settingsClient) {
		inbox := d.config.Inboxes[0]
		if a := d.put("inbox", map[string]any{"id": inbox.ID, "name": inbox.Name, "style": "live", "queue": inbox.Queue,
			"no_form": true, "visitor_starts": 10_000, "address_starts": 10_000}); a.status != 200 {
			t.Fatalf("%s", a.body)
		}
		visitor := "Visitor " + inbox.ID + ":" + gatewaytest.Secret(78)
		for range 100 {
			var started struct{ Conv string }
			if a := d.rest("start", map[string]any{"text": "Hello"}, "", visitor); json.Unmarshal(a.body, &started) != nil || a.status != 200 {
				t.Fatalf("start: %s", a.body)
			}
			d.pass(2 * time.Second) // for the limit on requests
			if a := d.rest("end", map[string]any{"conv": started.Conv}, "", visitor); a.status != 200 {
				t.Fatalf("end: %s", a.body)
			}
		}
	})
}
