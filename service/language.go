package service

import (
	"cmp"
	"strings"

	"parley/engine/locale"
)

// maxLanguageTag is the length that RFC 5646, section 4.4.1, asks programs to accept.
const maxLanguageTag = 35

// Language reads a customer's language. A locale such as fr_FR becomes the tag fr-FR.
// Other values stay as they are, because rules and skills may name them.
func (r *Reader) Language(field, tag string) string {
	if len(tag) <= maxLanguageTag && strings.Contains(tag, "_") {
		tag = cmp.Or(locale.Normalize(tag), tag)
	}
	return r.LimitText(field, tag, maxLanguageTag)
}
