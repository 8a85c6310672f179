package document_test

import (
	"testing"

	"parley/internal/fuzztest"
	"parley/service/document"
)

func FuzzArticle(f *testing.F) {
	seeds := []string{
		"# a\n\n**b** _c_ ~~d~~ `e` \\* [f](https://a.example) ![g](picture:a.png) [h](#a) <script>",
		"- a\n  1. b\n\n> c\n\n---\n```go\nd\n```\nwww.a.example a@b.example",
		"|a|b|\n|-|:-:|\n|`\\|`|[c](javascript:d)|",
	}
	limit := fuzztest.Limit{Fixed: 1 << 20, PerByte: 10_000}
	fuzztest.Run(f, limit, seeds, func(t *testing.T, text string) {
		for _, tag := range anyTag.FindAllString(render(text), -1) {
			if !safeTag.MatchString(tag) {
				t.Fatalf("unsafe tag %s", tag)
			}
		}
		document.Message(text)
		document.Prompt(text)
		document.Excerpt(text, "a", 100)
	})
}
