package text

import (
	"strings"
	"testing"
)

func TestRatingMailInEveryLanguage(t *testing.T) {
	for language := range languages {
		m := Mail{
			Kind: Rating, Language: language, Subject: "Tent", Number: 42, Link: "https://chat.example/rate/t",
			Template: "Our reply:\n\n{messages}", Signature: "Your shop",
		}
		subject, plain, page := m.Content()
		for _, want := range []string{"#42", "t?score=bad", "t?score=fine", "t?score=good", "Your shop"} {
			if !strings.Contains(plain, want) || !strings.Contains(page, want) {
				t.Errorf("%s lacks %q", language, want)
			}
		}
		if subject != "Re: Tent" || strings.Contains(plain, "Our reply") {
			t.Errorf("%s\n%s", subject, plain)
		}
	}
}
