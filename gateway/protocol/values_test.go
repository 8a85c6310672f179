package protocol_test

import (
	"encoding/json"
	"testing"

	"parley/gateway/protocol"
)

func TestNumbersOfAttributesKeepTheirDigits(t *testing.T) {
	for text, want := range map[string]any{
		`4711`:                  4711.0,
		`-12.5`:                 -12.5,
		`0.10000000000000001`:   0.1,
		`9007199254740992`:      9007199254740992.0,
		`100000000000000000000`: 1e20,
		`1e21`:                  1e21,
		`340434161094042560`:    340434161094042560.0, // as earlier releases have stored it
		`9007199254740993`:      json.Number("9007199254740993"),
		`-340434161094042557`:   json.Number("-340434161094042557"),
		`340434161094042557.0`:  json.Number("340434161094042557.0"),
		`1e999`:                 json.Number("1e999"),
		`"0034"`:                "0034",
		`null`:                  nil,
	} {
		var body protocol.SetAttributes
		err := protocol.Decode([]byte(`{"values":{"parcel":`+text+`}}`), &body)
		if got := body.Values["parcel"]; err != nil || got != want {
			t.Errorf("%s: %#v, %v; want %#v", text, got, err, want)
		}
	}
}
