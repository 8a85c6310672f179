// Package document renders the text of an article.
package document

import (
	"strings"

	"parley/engine/markup"
)

// Options says how a document is rendered.
type Options struct {
	// Picture returns the URL of a stored picture.
	Picture func(name string) (url string)
}

// HTML returns a document as HTML.
func HTML(text string, _ Options) string { return markup.HTML(text) }

// Text returns the words of a document.
func Text(text string) string { return markup.Words(text) }

// Excerpt returns at most length code points of a document's words.
func Excerpt(text, _ string, length int) string {
	words := []rune(strings.Join(strings.Fields(Text(text)), " "))
	return string(words[:min(len(words), length)])
}
