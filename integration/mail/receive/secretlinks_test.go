package receive_test

import (
	"bytes"
	"encoding/base64"
	"mime/quotedprintable"
	"regexp"
	"strings"
	"testing"

	"parley/integration/mail/receive"
)

var transferEncodings = map[string]func(string) string{
	"8bit": func(s string) string { return s },
	"quoted-printable": func(s string) string {
		var b strings.Builder
		w := quotedprintable.NewWriter(&b)
		_, _ = w.Write([]byte(s))
		_ = w.Close()
		return b.String()
	},
	"base64": func(s string) string {
		return regexp.MustCompile(".{76}").ReplaceAllString(base64.StdEncoding.EncodeToString([]byte(s)), "$0\r\n")
	},
}

func TestSignInLinksAreOverwritten(t *testing.T) {
	const link, secret = "link_01930c5e7a107c3e8a540123456789b2", "Zm9v-YmFy_0123456789abcdefghijklmnopqrstuvw"
	for name, encode := range transferEncodings {
		for shift := range 76 { // so that the line breaks at each place
			message := func(secret string) string {
				return "From: ana@shop.example\r\nContent-Transfer-Encoding: " + name + "\r\n\r\n" +
					encode("Thanks!\r\n> "+strings.Repeat("ü", shift%2)+strings.Repeat("a", shift)+"#link="+link+secret+"\r\n> Bye") + "\r\n"
			}
			bounce := func(original string) string {
				return "From: daemon@shop.example\r\n\r\n" + transferEncodings["base64"](original)
			}
			raw, want := []byte(message(secret)), message(strings.Repeat("x", len(secret)))
			if got := receive.WithoutSecretLinks(raw); string(got) != want || string(raw) != message(secret) {
				t.Fatalf("%s:\n%s", name, got)
			}
			if got := receive.WithoutSecretLinks([]byte(bounce(string(raw)))); string(got) != bounce(want) {
				t.Fatalf("%s in a bounce:\n%s", name, got)
			}
			if other := []byte(encode("The link_to the " + secret + secret)); !bytes.Equal(receive.WithoutSecretLinks(other), other) {
				t.Fatalf("%s: another text is changed", name)
			}
		}
	}
}
