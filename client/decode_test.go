package client

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestDecodeFrameEqualsUnmarshal(t *testing.T) {
	names := rapid.SampledFrom([]string{"re", "ok", "error", "ev", "conv", "seq", "at", "by", "body", "set", "Seq", `s\u0065q`, "other"})
	values := rapid.SampledFrom([]string{`0`, `17`, `-3`, `-0`, `1.5`, `1e3`, `18446744073709551616`, `null`, `true`, `""`, `"message"`, `"a\"\u00e9"`, "\"\xff\"",
		`[1]`, `{}`, `{"code":"busy"}`, `{"kind":"agent","id":"agt_1"}`, `{"name":"Zoë \u003c"}`, `{"id":null}`, `{"program":{"id":"key_1"}}`, `{"a":}`, `tru`})
	member := rapid.Custom(func(t *rapid.T) string { return `"` + names.Draw(t, "name") + `":` + values.Draw(t, "value") })
	rapid.Check(t, func(t *rapid.T) {
		for range 20 {
			data := []byte("{" + strings.Join(rapid.SliceOfN(member, 0, 3).Draw(t, "members"), ",") + "}")
			var want Frame
			wantErr := json.Unmarshal(data, &want)
			if got, err := decodeFrame(data); (err == nil) != (wantErr == nil) || !reflect.DeepEqual(got, want) {
				t.Fatalf("%s: got %+v, %v; want %+v, %v", data, got, err, want, wantErr)
			}
		}
	})
}

func TestAllocationsOfAMessage(t *testing.T) {
	data := []byte(`{"ev":"message","conv":"cnv_1","seq":7,"at":1798319000000,"by":{"kind":"agent","id":"agt_1","name":"Ana"},` +
		`"body":{"from":{"kind":"agent","id":"agt_1","name":"Ana"},"text":"Hello","key":"k"},"set":{"unread":0}}`)
	if n := testing.AllocsPerRun(10, func() { _, _ = decodeFrame(data) }); n > 8 {
		t.Errorf("%v allocations, want at most 8", n)
	}
}
