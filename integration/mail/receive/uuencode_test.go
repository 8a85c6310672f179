package receive_test

import (
	"strings"
	"testing"
)

func TestUuencodedFilesAreDecoded(t *testing.T) {
	const (
		readings = "day,kwh\n1,12\n"
		encoded  = "-9&%Y+&MW: HQ+#$R\"@  \n"
		file     = "begin 666 meter.csv\n" + encoded + "`\nend\n"
	)
	part := func(encoding, content string) string {
		return "Content-Type: multipart/mixed; boundary=b\n\n--b\n\nHello\n--b\n" +
			"Content-Type: application/octet-stream\nContent-Transfer-Encoding: " + encoding +
			"\n\n" + content + "\n--b--\n"
	}
	m := parseCase(t, "uuencode")
	if listed(m.Files) != "meter.csv 13" || string(m.Files[0].Data) != readings {
		t.Errorf("got %q", m.Files)
	}
	for _, tt := range []struct{ name, message, text, file, data string }{
		{"named by its first line", part("X-UUEncode", file), "Hello", "meter.csv", readings},
		{"CRLF", strings.ReplaceAll(part("x-uue", file), "\n", "\r\n"), "Hello", "meter.csv", readings},
		{"grave accents", part("uuencode", "begin 644 a\n#````\n`\nend\n"), "Hello", "a", "\x00\x00\x00"},
		{"spaces removed", part("uuencode", "begin 644 a\n#80\n\nend\n"), "Hello", "a", "a\x00\x00"},
		{"no first and last line", part("uuencode", encoded), "Hello", "file", readings},
		{"Base64", part("uuencode", "begin-base64 644 a\nSGk=\n====\n"), "Hello", "a", "Hi"},
		{"not encoded", part("uuencode", "plain words"), "Hello", "file", "plain words"},
		{"in the text", "\nHello\n\n" + file + "\nBen", "Hello\n\nBen", "meter.csv", readings},
	} {
		m := parse(t, head+tt.message)
		if m.Text != tt.text || len(m.Files) != 1 || m.Files[0].Name != tt.file || string(m.Files[0].Data) != tt.data {
			t.Errorf("%s: text %q, files %q", tt.name, m.Text, m.Files)
		}
	}
	const prose = "We\nbegin 100 days later\nand\nend"
	if m := parse(t, head+"\n"+prose); m.Text != prose || len(m.Files) > 0 {
		t.Errorf("a text that only looks encoded: %q, files %q", m.Text, m.Files)
	}
}
