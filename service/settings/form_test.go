package settings_test

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"
	"time"
)

// A customer's start is refused with all fields that are wrong, and the same body corrected begins the conversation (F6, F7, F12).
func TestAFormBeforeTheChat(t *testing.T) {
	atDesk(t, func(d *settingsClient) {
		inbox := d.config.Inboxes[0]
		queue := d.config.Queues[len(d.config.Queues)-1]
		if a := d.put("inbox", map[string]any{"id": inbox.ID, "name": inbox.Name, "style": inbox.Style, "queue": inbox.Queue,
			"form": []string{"order", "email", "plan"}, "form_required": []string{"order", "email"}, "consent": "I agree.", "email_label": "Work address",
			"topics": []map[string]any{{"name": "Returns", "queue": queue.ID, "priority": "high"}}}); a.Error != nil {
			t.Fatalf("%s", a.Body)
		}
		visitor := d.VisitorOf(inbox.ID, 77)
		var refusal struct {
			Code    string
			Details map[string]any
		}
		a := visitor.Call("start", map[string]any{"text": "Hello", "email": "cy", "topic": "Returns", "answers": map[string]any{"plan": 7}})
		want := map[string]any{"missing": []any{"order", "consent"}, "invalid": []any{"email", "plan"}}
		if err := json.Unmarshal(a.Body, &refusal); err != nil || refusal.Code != "email_invalid" || !reflect.DeepEqual(refusal.Details, want) {
			t.Errorf("%s", a.Body)
		}
		a = visitor.Call("start", map[string]any{"text": "Hello", "email": "cy@example.org", "topic": "Returns", "consent": true, "answers": map[string]any{"order": "4711"}})
		var started struct{ Conv string }
		if err := json.Unmarshal(a.Body, &started); err != nil || a.Error != nil {
			t.Fatalf("%s", a.Body)
		}
		a = d.admin.Call("view", map[string]any{"conv": started.Conv})
		var view struct {
			Row struct {
				Topic, Priority string
				Queue           struct{ ID string }
				Attributes      map[string]any
			}
		}
		if err := json.Unmarshal(a.Body, &view); err != nil || view.Row.Topic != "Returns" || view.Row.Queue.ID != queue.ID || view.Row.Priority != "high" || view.Row.Attributes["order"] != "4711" {
			t.Errorf("%s", a.Body)
		}
		d.put("inbox", map[string]any{"id": inbox.ID, "name": inbox.Name, "style": inbox.Style, "queue": inbox.Queue, "email_label": "Private address"})
		a = d.admin.Call("history", map[string]any{"conv": started.Conv})
		if !strings.Contains(string(a.Body), `"value":"4711"},{"key":"email","label":"Work address","value":"cy@example.org"}]`) {
			t.Errorf("the answers have lost their labels: %s", a.Body)
		}
	})
}

// A chat without a form begins with a text alone, also directly after the end of the previous one.
func TestAChatWithoutAFormBeginsRightAfterAnEnd(t *testing.T) {
	atDesk(t, func(d *settingsClient) {
		inbox := d.config.Inboxes[0]
		if a := d.put("inbox", map[string]any{"id": inbox.ID, "name": inbox.Name, "style": "live", "queue": inbox.Queue,
			"no_form": true, "visitor_starts": 10_000, "address_starts": 10_000}); a.Error != nil {
			t.Fatalf("%s", a.Body)
		}
		visitor := d.VisitorOf(inbox.ID, 78)
		for range 100 {
			var started struct{ Conv string }
			if a := visitor.Call("start", map[string]any{"text": "Hello"}); json.Unmarshal(a.Body, &started) != nil || a.Error != nil {
				t.Fatalf("start: %s", a.Body)
			}
			d.Pass(2 * time.Second) // for the limit on requests
			if a := visitor.Call("end", map[string]any{"conv": started.Conv}); a.Error != nil {
				t.Fatalf("end: %s", a.Body)
			}
		}
	})
}
