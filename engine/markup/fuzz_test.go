package markup_test

import (
	"regexp"
	"strings"
	"testing"

	"parley/engine/markup"
	"parley/internal/fuzztest"
)

var safeTag = regexp.MustCompile(`</?(p|br|strong|em|del|code|pre|blockquote|ul|ol|li|a)>|` +
	`<ol start="\d+">|<a href="(?i:https?://|mailto:|tel:)[^"<>]*">`)

func FuzzMarkup(f *testing.F) {
	seeds := []string{
		"**a _b_ ~~c~~** `d` *e* [f](https://a.example/(g)) <script>",
		"# a\n\n- b\n- c\n\n2. d\n3. e\n> f\n```go\ng\n```",
		"www.a.example, a@b.example (https://a.example/?b=\"c\"). [a](javascript:b)",
	}
	limit := fuzztest.Limit{Fixed: 1 << 20, PerByte: 4000}
	fuzztest.Run(f, limit, seeds, func(t *testing.T, text string) {
		page := messageHTML(text)
		if strings.Contains(safeTag.ReplaceAllString(page, ""), "<") {
			t.Errorf("unsafe HTML: %q", page)
		}
		markup.Words(text)
		markup.WhatsApp(text)
		markup.FromWhatsApp(text)
	})
}
