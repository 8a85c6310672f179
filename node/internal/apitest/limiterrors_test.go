package apitest_test

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"

	"parley/gateway/protocol"
)

// The limits are checked in the service, by the lists of settings, and by single entities.
func TestAnErrorAboutALimitNamesIt(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		type body = map[string]any
		admin, long := "Bearer "+h.token(3), strings.Repeat("x", 20_001)
		_, conv := h.talk()
		contact := h.agent(3).row(conv).Contact
		must[protocol.VersionOK](t, h.rest("put_attribute", body{"key": "remark", "name": "Remark", "subject": "contact", "type": "text"}, "", admin))
		var labels []string
		for n := range 51 {
			labels = append(labels, strconv.Itoa(n))
			must[protocol.VersionOK](t, h.rest("put_label", body{"name": labels[n]}, "", admin))
		}
		for _, tc := range []struct {
			command      string
			body         body
			field, limit string
		}{
			{"list", body{"limit": 201}, "limit", "200"},
			{"list", body{"text": long}, "text", "200"},
			{"list", body{"labels": slices.Repeat([]string{"x"}, 101)}, "labels", "100"},
			{"contacts", body{"limit": 1000}, "limit", "200"},
			{"events", body{"wait_ms": 60_001}, "wait_ms", "60000"},
			{"ticket", body{"email": "cy@example.org", "subject": long}, "subject", "200"},
			{"put_label", body{"name": long}, "name", "100"},
			{"put_queue", body{"name": "Orders", "priority": 1_000_000}, "priority", "1 to"},
			{"put_answer", body{"scope": "own", "short": long, "text": "Hello"}, "short", "50"},
			{"put_article", body{"title": "Returns", "text": long}, "text", "20,000"},
			{"put_view", body{"name": long}, "name", "100"},
			{"put_rule", body{"name": long, "on": "started", "actions": []body{{"do": "set_priority", "value": "high"}}}, "name", "100"},
			{"create_api_key", body{"name": long, "role": "agent"}, "name", "100"},
			{"ban", body{"contact": contact, "reason": long}, "reason", "500"},
			{"set_attributes", body{"contact": contact, "values": body{"remark": long}}, "remark", "1,000"},
			{"label", body{"contact": contact, "add": labels}, "labels", "50"},
			{"put_contact", body{"inbox": h.agent(3).row(conv).Inbox, "site_id": "7", "add_labels": labels}, "labels", "50"},
		} {
			var problem struct {
				Title   string
				Details struct{ Field string }
			}
			a := h.rest(tc.command, tc.body, "", admin)
			if json.Unmarshal(a.body, &problem) != nil || problem.Details.Field != tc.field || !strings.Contains(problem.Title, tc.limit) {
				t.Errorf("%s with too much in %s: %s, want the limit %s", tc.command, tc.field, a.body, tc.limit)
			}
		}
	})
}
