package contactmask_test

import (
	"cmp"
	"strings"
	"testing"

	"parley/internal/contactmask"
)

func TestJSON(t *testing.T) {
	for _, tt := range []struct{ name, in, want string }{ // without want nothing changes
		{"fields", `{"alias":"anna_b","email":"","page":"https://a.example","site_id":"7"}`, `{"alias":"•••","email":"","site_id":"•••"}`},
		{"an unknown field", `{"bcc":["a@b.example","\"a b\"@ü.example"]}`, `{"bcc":["•••","•••"]}`},
		{"a name", `{"name":"Anna, +49 (171) 123-4567, a@b.example"}`, `{"name":"Anna, •••, •••"}`},
		{"a phone number in another script", `{"name":"٠١٧١\u00a0١٢٣\u2011٤٥٦٧"}`, `{"name":"•••"}`},
		{"escapes", `{"\u0065mail":"a","name":"\"A\\\" a\u0040b.example\n","text":"\\"}`, `{"\u0065mail":"•••","name":"\"A\\\" •••\n","text":"\\"}`},
		{"nested and empty values", ` {"a": [[], {}, [null, true, -1.5e3, "]"]], "pages": [{}]} `, `{"a":[[],{},[null,true,-1.5e3,"]"]],"pages":[]}`},
		{"a quotation", `{"quoted":"ä@b.de wrote"}`, `{"quoted":"•••••• wrote"}`},
		{"an inbox", `{"id":"inb_1","name":"help@shop.example"}`, ""},
		{"an agent", `{"id":"agt_1","alias":"Mia"}`, ""},
		{"a bounce", `{"detail":"550 a@b.example: unknown"}`, `{"detail":"550 •••: unknown"}`},
		{"a refused reply", `{"message_seq":7,"reason":"Anna_B (@anna.b, 77) is gone.","external_id":"77","alias":"@anna_b"}`,
			`{"message_seq":7,"reason":"••• (•••, •••) is gone.","external_id":"•••","alias":"•••"}`},
		{"attributes of a customer", `{"contact":{"attributes":{"mobile":1}},"form":[{"value":1}]}`, `{"contact":{},"form":[{"value":"•••"}]}`},
		{"attributes of a conversation", `{"attributes":{"page":"12"}}`, ""},
		{"a message", `{"files":[{"name":"logo@2x.png"}],"text":"Write to help@shop.example"}`, ""},
		{"the page of a wall", `{"page":["agt_1"]}`, ""},
		{"no object", `null`, ""},
		{"a large number", `{"re":18446744073709551615}`, ""},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if got, err := contactmask.AppendJSON(nil, []byte(tt.in)); err != nil || string(got) != cmp.Or(tt.want, tt.in) {
				t.Errorf("got %s, %v", got, err)
			}
		})
	}
	for _, broken := range []string{``, `{"email":"a@b.example"`, `a@b.example`, `{} "a@b.example"`, `{"files":{a@b.example}}`} {
		if got, err := contactmask.AppendJSON(nil, []byte(broken)); err == nil || got != nil {
			t.Errorf("%s passes: %s", broken, got)
		}
	}
}

// BenchmarkMaskedFrame measures what a masked session pays for one frame.
func BenchmarkMaskedFrame(b *testing.B) {
	const (
		conv  = `"conv":"cnv_0123456789abcdef0123456789abcdef"`
		named = `{"id":"agt_0123456789abcdef0123456789abcdef","name":"Marta Kowalczyk"}`
		last  = `{"text":"Hello, my order 4711-0815 has not arrived. Can you help?","at":1790000000000,"by":` + named + `}`
		row   = `{` + conv + `,"number":4711,"name":"Anna Berg","email":"anna@example.org","status":"open","style":"live","seq":12,` +
			`"started_at":1790000000000,"page":"https://shop.example/boots","queue":` + named + `,"owner":` + named + `,"last":` + last + `}`
	)
	for _, c := range []struct{ name, frame string }{
		{"message", `{"ev":"message",` + conv + `,"seq":12,"body":` + last + `,"row":{"seq":12,"last":` + last + `}}`},
		{"50 rows", `{"re":7,"ok":{"rows":[` + strings.Repeat(row+",", 49) + row + `]}}`},
	} {
		b.Run(c.name, func(b *testing.B) {
			data, out := []byte(c.frame), make([]byte, 0, len(c.frame))
			b.SetBytes(int64(len(data)))
			for b.Loop() {
				if _, err := contactmask.AppendJSON(out, data); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
