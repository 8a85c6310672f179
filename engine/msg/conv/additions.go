package conv

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// Words returns the text of a message without what its channel has added. Formatting stays.
func (x *Post) Words() string { return Words(x.GetText(), x.GetAdditions()) }

// Words returns the text of a message without what its channel has added. Formatting stays.
func (x *Posted) Words() string { return Words(x.GetText(), x.GetAdditions()) }

// Words returns what the author of a text has written. The answers in a form and an edited text count without their labels, and other
// additions do not count. The text may be shortened. Without additions it is returned as it is.
func Words(text string, additions []*Addition) string {
	if len(additions) == 0 {
		return text
	}
	var words []string
	all, at := []rune(text), uint32(0)
	for _, a := range additions {
		words = append(words, between(all, at, a.Start))
		if at = a.End; a.Kind == Addition_FORM || a.Kind == Addition_EDIT {
			words = append(words, between(all, a.Content, a.End))
		}
	}
	words = append(words, between(all, at, uint32(len(all))))
	return strings.Join(slices.DeleteFunc(words, func(s string) bool { return s == "" }), "\n")
}

// In returns the label and the content of an addition in the text of its message, which may be shortened.
func (x *Addition) In(text []rune) (label, content string) {
	return between(text, x.Start, x.Content), between(text, x.Content, x.End)
}

// between returns the part of a range that is within a text, without white space around it.
func between(text []rune, start, end uint32) string {
	end = min(end, uint32(len(text)))
	return strings.TrimSpace(string(text[min(start, end):end]))
}

// Name returns the word for a kind in the protocol.
func (x Addition_Kind) Name() string { return strings.ToLower(x.String()) }

// ValidAdditions reports whether additions are of known kinds, and follow each other within a text.
func ValidAdditions(text string, additions []*Addition) bool {
	var at uint32
	for _, a := range additions {
		if a.GetKind() == Addition_NONE || Addition_Kind_name[int32(a.Kind)] == "" || a.Start < at || a.Content < a.Start || a.End < a.Content {
			return false
		}
		at = a.End
	}
	return at == 0 || int(at) <= utf8.RuneCountInString(text)
}

// Append adds a line to the text: an addition, or with Addition_NONE words of the customer. It leaves out what is beyond limit code points.
func (x *Post) Append(kind Addition_Kind, label, content string, limit int) {
	line, start := []rune(label+content), utf8.RuneCountInString(x.Text)
	if len(line) == 0 || start+1 >= limit {
		return
	}
	if start > 0 {
		x.Text, start = x.Text+"\n", start+1
	}
	line = line[:min(len(line), limit-start)]
	x.Text += string(line)
	if end := start + len(line); kind != Addition_NONE {
		x.Additions = append(x.Additions, &Addition{Kind: kind, Start: uint32(start), Content: uint32(min(start+utf8.RuneCountInString(label), end)), End: uint32(end)})
	}
}
