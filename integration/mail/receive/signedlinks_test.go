package receive_test

import (
	"strings"
	"testing"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/integration/mail/receive"
	"parley/service/filelink"
	"parley/service/ratinglink"
)

func TestRatingLinksAreOverwritten(t *testing.T) {
	signature := ratinglink.Alphabet[len(ratinglink.Alphabet)-ratinglink.SignatureLength:]
	for name, encode := range transferEncodings {
		for _, wrapping := range []string{"", "<wbr>", "\r\n", "\r\n> > ", " \r\n>> "} {
			for cut := range len(ratinglink.Prefix + signature) {
				for shift := 30; shift < 70; shift += 13 { // so that the encoding breaks the line too
					message := func(signature string) string {
						token := ratinglink.Prefix + signature + "conversation"
						link := "%2Frate%2F" + token[:cut] + wrapping + token[cut:]
						return "From: cy@example.org\r\n\r\n" + encode(strings.Repeat("a", shift)+link)
					}
					got := receive.WithoutSecretLinks([]byte(message(signature)))
					if string(got) != message(strings.Repeat("x", len(signature))) {
						t.Fatalf("%s:\n%s", name, got)
					}
				}
			}
		}
	}
	for _, other := range []string{"c", "csat1=", "csat1abc<wb", "csat1 is the name of a column in our table"} {
		got := receive.WithoutSecretLinks([]byte(other))
		if string(got) != other {
			t.Errorf("%q became %q", other, got)
		}
	}
}

func TestFileLinksAreOverwritten(t *testing.T) {
	key := centre.SecretKey{Derive: func(string, []byte) id.ID { return id.ID{1, 2, 3} }}
	other := centre.SecretKey{Derive: func(string, []byte) id.ID { return id.ID{4, 5, 6} }}
	token := filelink.To(id.ID{1: 7}, 3, &conv.Attachment{Hash: []byte("a hash")}).Token(key)
	rest := token[len(filelink.Prefix)+filelink.SignatureLength:]
	hidden := filelink.Prefix + strings.Repeat("x", filelink.SignatureLength) + rest
	if _, opens := filelink.Parse(hidden, []centre.SecretKey{key}); opens {
		t.Error("the overwritten token opens the file")
	}
	for name, encode := range transferEncodings {
		message := func(token string) string {
			link := "https://chat.example" + filelink.Path + token[:20] + "\r\n> " + token[20:]
			return "From: cy@example.org\r\n\r\n" + encode("> Download large.mp4:\r\n> "+link)
		}
		if got := receive.WithoutSecretLinks([]byte(message(token)), other, key); string(got) != message(hidden) {
			t.Errorf("%s:\n%s", name, got)
		}
		if got := receive.WithoutSecretLinks([]byte(message(token)), other); string(got) != message(token) {
			t.Errorf("%s, in another centre:\n%s", name, got)
		}
	}
}
