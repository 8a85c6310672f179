package text

import (
	"strings"
	"testing"
)

func TestCodeMailHasNoTextOfTheCustomer(t *testing.T) {
	for language := range languages {
		m := Mail{
			Kind: Code, Language: language, Code: "012345", Inbox: "Shop", Signature: "Your team",
			Name: "Spam", Subject: "Spam", Link: "https://spam.example", Template: "Spam\n\n{hello}",
		}
		subject, plain, page := m.Content()
		for _, body := range []string{plain, page} {
			complete := strings.Contains(body, "012345") && strings.Contains(body, "Your team")
			if !complete || !strings.Contains(subject, "Shop") || strings.Contains(body, "pam") {
				t.Errorf("%s: %s\n%s", language, subject, body)
			}
		}
	}
}
