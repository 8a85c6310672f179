package template_test

import (
	"testing"

	"parley/engine/template"
)

func TestRender(t *testing.T) {
	const versions = "Hello\r\n\r\n[de]\r\nHallo\r\n [de-AT] \r\nServus\r\n[fr]\r\n"
	for _, tt := range []struct{ text, language, customer, want string }{
		{"Hi {{ Customer.First_Name | there }}!", "", "Anna Berg", "Hi Anna!"},
		{"Hi {{customer.first_name}}!", "", "Berg, Dr. Anna", "Hi Anna!"},
		{"Hi {{customer.first_name}}!", "", "Anna, ACME GmbH", "Hi Anna!"},
		{"Hi {{customer.name|there}}!", "", "", "Hi there!"},
		{"Hi {{customer.name|there}}!", "", "p.lund@web.example", "Hi there!"},
		{"Hi {{customer.name}}{{agent.name}}", "", "{{agent.name}}\n[de]\n$1", "Hi {{agent.name}}\n[de]\n$1"},
		{"{{unknown}}[de] [link](https://example.org)", "de", "", "[de] [link](https://example.org)"},
		{"Hi {{customer.nam|there}}!", "", "Anna Berg", "Hi there!"},
		{"Welcome to {{inbox.name}}", "", "", "Welcome to Nordlicht"},
		{versions, "en", "", "Hello"},
		{versions, "de-CH", "", "Hallo"},
		{versions, "de-at", "", "Servus"},
		{versions, "fr", "", ""},
		{"[de]\nHallo\n[fr]\nBonjour", "pl", "", "Hallo"},
	} {
		if got := template.Render(tt.text, template.Values{Language: tt.language, Customer: tt.customer, Inbox: "Nordlicht"}); got != tt.want {
			t.Errorf("%q in %q: %q, want %q", tt.text, tt.language, got, tt.want)
		}
	}
}
