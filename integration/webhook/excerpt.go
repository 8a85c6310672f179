package webhook

import (
	"bytes"
	"regexp"
	"strings"
)

// maxExcerpt is how many bytes of an answer are shown.
const maxExcerpt = 200

var (
	words   = regexp.MustCompile(`[\p{Han}\p{Hiragana}\p{Katakana}\p{Thai}]|(?:\\u[0-9a-fA-F]{4}|[^\P{L}\p{Han}\p{Hiragana}\p{Katakana}\p{Thai}]|[\pN\pM])+`) // some scripts have no spaces
	omitted = regexp.MustCompile(`…(?:[^\pL\pN…"]{0,3}…)+`)
)

// excerpt returns the beginning of an answer without the words that it repeats from the request. Error pages often quote what they refuse,
// and an erasure could not reach such a copy.
func excerpt(answer, request []byte) string {
	text := strings.Join(strings.Fields(strings.ToValidUTF8(string(answer[:min(len(answer), maxExcerpt)]), "")), " ")
	if len(answer) > maxExcerpt {
		text += "…"
	}
	if request == nil || text == "" {
		return text
	}
	request = bytes.ToLower(request)
	text = words.ReplaceAllStringFunc(text, func(word string) string {
		if repeats(strings.ToLower(word), request) {
			return "…"
		}
		return word
	})
	return omitted.ReplaceAllString(text, "…")
}

// repeats reports whether a word may come from a value of the request. One or two letters tell nothing, and are part of most requests.
func repeats(word string, request []byte) bool {
	if len(word) <= 2 && !strings.ContainsAny(word, "0123456789") {
		return false
	}
	return strings.Contains(word, `\u`) || bytes.Count(request, []byte(word)) > bytes.Count(request, []byte(`"`+word+`":`))
}
