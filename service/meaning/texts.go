package meaning

import (
	"strings"
	"unicode/utf8"

	"parley/engine/articles"
	"parley/engine/msg/art"
	"parley/service/document"
)

const (
	// maxText limits each text that is embedded, in bytes. Small models take 512 tokens, some
	// servers refuse more, and a token has at least one byte.
	maxText = 500
	// maxHeading limits the title that precedes each passage, in bytes.
	maxHeading = 150
)

// textsOf returns the texts that stand for an article: its title, its example questions, and
// each passage under the title.
func textsOf(a *art.Article) []string {
	texts := []string{truncate(a.Title, maxText)}
	for _, question := range a.Questions {
		question = strings.TrimSpace(articles.WithoutLongNumbers(question))
		if question != "" {
			texts = append(texts, truncate(question, maxText))
		}
	}
	heading := truncate(a.Title, maxHeading) + "\n"
	rest := strings.TrimSpace(document.Text(a.Text))
	for rest != "" {
		passage := truncate(rest, maxText-len(heading))
		texts = append(texts, heading+strings.TrimSpace(passage))
		rest = strings.TrimSpace(rest[len(passage):])
	}
	return texts
}

// truncate returns at most limit bytes of a text, if possible up to the end of a paragraph, a
// sentence or a word.
func truncate(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	for _, mark := range [...]string{"\n\n", "\n", ". ", "。", " "} {
		end := strings.LastIndex(text[:limit], mark)
		if end > limit/2 {
			return text[:end+len(mark)]
		}
	}
	end := limit
	for end > limit-utf8.UTFMax && !utf8.RuneStart(text[end]) {
		end--
	}
	return text[:end]
}
