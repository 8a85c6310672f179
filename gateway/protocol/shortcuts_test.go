package protocol

import (
	"encoding/json"
	"testing"
)

func TestPlainFindsEachByteInEachPlace(t *testing.T) {
	for c := range 256 {
		for at := range 17 {
			text := []byte("A text of 17 byte")
			text[at] = byte(c)
			encoded, _ := AppendJSON(nil, string(text))
			if want := len(encoded) == len(text)+2 && c < 0x80; plain(string(text)) != want {
				t.Fatalf("plain(%q) is not %v", text, want)
			}
		}
	}
}

func TestDecodeTakesOnlyValidRawMessages(t *testing.T) {
	var try func(body string, more int)
	try = func(body string, more int) {
		data := []byte(`{"id":1,"body":` + body + "}")
		if err := Decode(data, new(Request)); (err == nil) != json.Valid(data) {
			t.Fatalf("%s: %v", data, err)
		}
		if more > 0 {
			for _, token := range []string{`{"id":`, "{", "}", "[", "]", ",", `"\u0061"`, `"\n"`, `"\q"`, "1", "x"} {
				try(body+token, more-1)
			}
		}
	}
	try("", 5)
}
