package assistant

import (
	"regexp"
	"strings"
	"unicode/utf8"
)

var (
	labelledLink = regexp.MustCompile(`\[([^\[\]]+)\]\(((?:[^\s()]|\([^\s()]*\))+)\)`)
	// address leaves out the punctuation after an address.
	address = regexp.MustCompile(`(?i)\b(?:https?://|www\.)[^\s<>()\[\]]*[^\s<>()\[\].,:;!?'"*_]`)
	// sourceLink matches a line that withLinks has added.
	sourceLink = regexp.MustCompile(`(?m)^\[[^\]]*\]\(\S*/articles/\S+\)$`)
)

// addresses are those that the company has written. A model may have invented any other one, or a customer may have dictated it.
type addresses map[string]bool

func addressesIn(text string) addresses {
	known := addresses{}
	for _, a := range address.FindAllString(text, -1) {
		known[a] = true
	}
	for _, link := range labelledLink.FindAllStringSubmatch(text, -1) {
		known[link[2]] = true
	}
	return known
}

// only removes all other addresses from a text. The label of a link stays.
func (known addresses) only(text string) string {
	text = labelledLink.ReplaceAllStringFunc(text, func(link string) string {
		if parts := labelledLink.FindStringSubmatch(link); !known[parts[2]] {
			return parts[1]
		}
		return link
	})
	return address.ReplaceAllStringFunc(text, func(a string) string {
		if known[a] {
			return a
		}
		return "…"
	})
}

var plainTitle = strings.NewReplacer("[", "(", "]", ")", "\n", " ")

// withLinks adds a line for each source that fits into a message, and returns those sources. The lines have no heading, which would have to be
// in the customer's language.
func (a *Assistant) withLinks(text string, sources []Article) (string, []Article) {
	gap := "\n\n"
	for i, s := range sources {
		longer := text + gap + "[" + plainTitle.Replace(s.Title) + "](" + s.URL + ")"
		if utf8.RuneCountInString(longer) > a.MaxLength {
			return text, sources[:i]
		}
		text, gap = longer, "\n"
	}
	return text, sources
}
