package receive

import (
	"encoding/hex"
	"strings"
	"testing"
)

// The examples of Microsoft's specification (MS-OXRTFCP 4.1 and 4.2).
func TestCompressedRTF(t *testing.T) {
	for _, c := range []struct{ data, want string }{
		{"2d0000002b0000004c5a4675f1c5c7a703000a007263706731323542320af32068656c090020627705b06c647d0a800fa0", "{\\rtf1\\ansi\\ansicpg1252\\pard hello world}\r\n"},
		{"1a0000001c0000004c5a4675e2d44b51410004205758595a0d6e7d010eb0", "{\\rtf1 WXYZWXYZWXYZWXYZWXYZ}"},
		{"10000000040000004d454c41000000007b7d7b7d", "{}{}"},
	} {
		data, err := hex.DecodeString(c.data)
		if err != nil {
			t.Fatal(err)
		}
		if got := string(inflateRTF(data)); got != c.want {
			t.Errorf("%q, want %q", got, c.want)
		}
		for n := range data {
			if got := string(inflateRTF(data[:n])); !strings.HasPrefix(c.want, got) {
				t.Errorf("the first %d bytes: %q", n, got)
			}
		}
	}
}

func TestTextOfRTF(t *testing.T) {
	for _, c := range []struct {
		name, rtf, want string
		html            bool
	}{
		{"text", `{\rtf1\ansi\ansicpg1252{\fonttbl{\f0\fswiss Arial;}{\f1\fcharset204 Arial;}}{\*\generator Riched20;}\pard\f0 Gr\'fc\'dfe,\par {\b bold} \{x\}\par\f1 \'cf\'f0\'e8\'e2\'e5\'f2 \u8364? \u-10179?\u-8704?\par}`,
			"Grüße,\nbold {x}\nПривет € 😀\n", false},
		{"Japanese", `{\rtf1\ansi\ansicpg932{\fonttbl{\f0\fcharset128 Gothic;}}\f0\'82\'b1\'82\'f1}`, "こん", false},
		{"HTML", `{\rtf1\ansi\ansicpg1252\fromhtml1 \deff0{\fonttbl{\f0 Arial;}}{\*\htmltag64 <p>}\htmlrtf {\htmlrtf0 Hello {\*\htmltag84 <b>}\htmlrtf {\b\htmlrtf0 you{\*\htmltag92 </b>}\htmlrtf }\htmlrtf0 {\*\mhtmltag84 <i>}{\*\htmltag84 &nbsp;}\htmlrtf \'a0\htmlrtf0 \htmlrtf\par}\htmlrtf0{\*\htmltag72 </p>}}`,
			"<p>Hello <b>you</b>&nbsp;</p>", true},
		{"damaged", `{\rtf1 a{\b b\'`, "ab", false},
	} {
		if got, html := textOfRTF([]byte(c.rtf)); got != c.want || html != c.html {
			t.Errorf("%s: %q %v, want %q", c.name, got, html, c.want)
		}
	}
}
