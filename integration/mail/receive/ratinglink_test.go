package receive_test

import (
	"strings"
	"testing"

	"parley/integration/mail/receive"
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
