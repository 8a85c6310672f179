package apitest_test

import (
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
)

// A website's values are converted if their meaning is clear. Otherwise the refusal names the type,
// unless websites may not set the attribute. No caller can store a number that loses digits.
func TestValuesOfWebsitesAreConverted(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		admin := h.agent(3)
		for i, key := range []string{"text", "number", "date", "checkbox", "hidden"} {
			a := protocol.Attribute{
				ID: id.Format(id.Attribute, id.ID{15: byte(i + 1)}), Key: key, Name: key,
				Type: key, Subject: "conversation", Website: true,
			}
			if key == "hidden" {
				a.Type, a.Website = "number", false
			}
			done[protocol.VersionOK](admin, "put_attribute", protocol.PutAttribute{Attribute: a})
		}
		visitor, conv := h.talk()
		set := func(who *wsClient, key string, value any) frame {
			h.pass(time.Second) // the number of commands per second is limited
			return who.call("set_attributes", protocol.SetAttributes{
				Conv: conv, Values: protocol.Values{key: value},
			})
		}
		const refused = "invalid, type "
		for _, tt := range []struct {
			key         string
			value, want any
		}{
			{"text", 4471, "4471"},
			{"text", true, "true"},
			{"text", 340434161094042560, refused + "text"},
			{"number", " 12 ", 12.0},
			{"number", -0.5, -0.5},
			{"number", "1,000", refused + "number"},
			{"number", "NaN", refused + "number"},
			{"number", "00340434161094042557", refused + "number"},
			{"date", "2020-05-06T10:00:00Z", "2020-05-06"},
			{"date", "2020-05-07T00:30:00.000+02:00", "2020-05-07"},
			{"date", "05/06/2020", refused + "date"},
			{"checkbox", "true", true},
			{"checkbox", "no", refused + "checkbox"},
			{"hidden", "twelve", refused + "<nil>"},
			{"unknown", 1, refused + "<nil>"},
		} {
			answer := set(visitor, tt.key, tt.value)
			got := done[protocol.RowOK](admin, "view", protocol.OfConv{Conv: conv}).Row.Attributes[tt.key]
			if answer.Error != nil {
				got = fmt.Sprintf("%s, type %v", answer.Error.Code, answer.Error.Details["type"])
			}
			if got != tt.want {
				t.Errorf("%s = %#v: %#v, want %#v", tt.key, tt.value, got, tt.want)
			}
		}
		for value, want := range map[json.Number]string{"340434161094042557": protocol.Invalid, "4711": ""} {
			if code := codeOf(set(admin, "number", value)); code != want {
				t.Errorf("%s from an agent: %q, want %q", value, code, want)
			}
		}
	})
}
