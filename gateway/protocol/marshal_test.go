package protocol_test

import (
	"encoding/json"
	"strings"
	"testing"

	"parley/gateway/protocol"
)

func TestNilListsAndMapsAreEmpty(t *testing.T) {
	type inner struct{ List []int }
	for _, c := range []struct {
		name  string
		value any
		want  string
	}{
		{"nothing", nil, `null`},
		{"a list", []int(nil), `[]`},
		{"a required map beside an optional list", protocol.AttributesSetBody{}, `{"values":{}}`},
		{"a removed attribute", protocol.AttributesSetBody{Values: protocol.Values{"plan": nil}}, `{"values":{"plan":null}}`},
		{"behind pointers", []*inner{{}, nil, {[]int{1}}}, `[{"List":[]},null,{"List":[1]}]`},
		{"in a list", [][]int{{1}, nil}, `[[1],[]]`},
		{"in a map", map[string]any{"a": []int(nil), "b": new([]int)}, `{"a":[],"b":[]}`},
		{"embedded", struct{ inner }{}, `{"List":[]}`},
		{"after the word in a text", []any{"annulled <b>", inner{}}, `["annulled <b>",{"List":[]}]`},
		{"an absent field of a row", protocol.Changes[protocol.Row](`{"labels":null}`), `{"labels":null}`},
		{"in a webhook", protocol.ConvData{Body: protocol.AttributesSetBody{}}, `{"conv":"","seq":0,"values":{}}`},
	} {
		t.Run(c.name, func(t *testing.T) {
			before, _ := json.Marshal(c.value)
			if got, err := protocol.AppendJSON([]byte("> "), c.value); err != nil || string(got) != "> "+c.want {
				t.Errorf("got %s, %v; want %s", got, err, c.want)
			}
			if after, _ := json.Marshal(c.value); string(after) != string(before) {
				t.Errorf("the value has changed from %s to %s", before, after)
			}
		})
	}
}

func TestEmptyEventsHaveNoNull(t *testing.T) {
	check := func(data []byte, err error) {
		t.Helper()
		if err != nil || strings.Contains(string(data), "null") {
			t.Errorf("%s, %v", data, err)
		}
	}
	for _, e := range protocol.Events {
		check(protocol.Event{Body: e.Body}.AppendJSON(nil))
	}
	for _, h := range protocol.Hooks {
		check(protocol.AppendJSON(nil, protocol.Hook{Type: h.Type, Data: h.Data}))
	}
}
