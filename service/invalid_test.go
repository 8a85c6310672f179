package service_test

import (
	"slices"
	"strings"
	"testing"

	"parley/gateway/protocol"
	"parley/service/internal/servicetest"
)

// The limits are checked in the service, by the lists of settings, and by single entities.
func TestAnErrorAboutALimitNamesIt(t *testing.T) {
	servicetest.RunDemo(t, func(t *testing.T, h *servicetest.Centre) {
		type body = map[string]any
		admin, long := h.Agent(3), strings.Repeat("x", 20_001)
		_, conv := h.Talk()
		contact := admin.Row(conv).Contact
		servicetest.Do[protocol.VersionOK](admin, "put_attribute", body{"key": "remark", "name": "Remark", "subject": "contact", "type": "text"})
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
		} {
			a := admin.Call(tc.command, tc.body)
			if a.Code() != protocol.Invalid || a.Detail("field") != tc.field || !strings.Contains(a.Error.Message, tc.limit) {
				t.Errorf("%s with too much in %s: %+v, want the limit %s", tc.command, tc.field, a.Error, tc.limit)
			}
		}
	})
}
