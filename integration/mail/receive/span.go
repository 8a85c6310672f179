package receive

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// span is a piece of a line with one format.
type span struct {
	text string
	format
}

var looksLikeAddress = regexp.MustCompile(`[\p{L}\d]\.\p{L}{2}|//|@|[\[\]]`)

// markdown returns the text with its marks, if they would be taken for marks at this place.
func (s span) markdown(before string, next rune) string {
	inner := strings.TrimSpace(s.text)
	if inner == "" || strings.Contains(inner, "\x01") {
		return s.text
	}
	lead := s.text[:strings.Index(s.text, inner)]
	tail := s.text[len(lead)+len(inner):]
	inner = s.script.write(inner)
	switch {
	case s.href != "" && bare(s.href) == bare(inner):
		inner = strings.TrimPrefix(s.href, "mailto:")
	case s.href != "" && looksLikeAddress.MatchString(inner):
		inner += " (" + s.href + ")"
	case s.href != "":
		inner = "[" + inner + "](" + s.href + ")"
	case s.mark != "" && !s.pre && !s.struck && !strings.ContainsAny(inner, s.mark) && wordy(rune(inner[0])) &&
		(lead != "" || !wordy(lastRune(before))) && (tail != "" || !wordy(next)):
		inner = s.mark + inner + s.mark
	}
	if s.struck {
		// Without its mark the text would say the opposite, so it gets the spaces that the mark needs.
		if lead == "" && !strings.ContainsRune(" (", lastRune(before)) {
			lead = " "
		}
		if tail == "" && !strings.ContainsRune(" .,;:!?)", next) {
			tail = " "
		}
		inner = strike(inner)
	}
	return lead + inner + tail
}

// strikable is a text around which "~~" is taken for a mark.
var strikable = regexp.MustCompile(`^([^\p{Pe}.,;:!?/\\|=~][^~]*)?[\pL\pN][^~]*$`)

// strike returns a text that is struck through: by a mark, or else by a stroke over each character.
func strike(text string) string {
	if strikable.MatchString(text) {
		return "~~" + text + "~~"
	}
	return strings.Join(strings.Split(text, ""), "\u0336") + "\u0336"
}

// script is raised or lowered text.
type script struct {
	forms []rune // of scriptable
	sign  string // before a text that has no such forms
}

const scriptable = "0123456789+-=()"

var (
	raised  = &script{[]rune("⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁼⁽⁾"), "^"}
	lowered = &script{[]rune("₀₁₂₃₄₅₆₇₈₉₊₋₌₍₎"), "_"}
)

// write returns a text so that its digits do not join those before it. Letters, as in "1st", stay as they are. s may be nil.
func (s *script) write(text string) string {
	switch {
	case s == nil || !strings.ContainsAny(text, "0123456789"):
		return text
	case strings.Trim(text, scriptable) != "":
		return s.sign + "(" + text + ")"
	}
	return strings.Map(func(r rune) rune { return s.forms[strings.IndexRune(scriptable, r)] }, text)
}

func wordy(r rune) bool { return r >= utf8.RuneSelf || unicode.IsLetter(r) || unicode.IsDigit(r) }

func lastRune(text string) rune {
	if text == "" {
		return ' '
	}
	r, _ := utf8.DecodeLastRuneInString(text)
	return r
}

// bare returns an address without what people leave out.
func bare(address string) string {
	address = strings.TrimSuffix(strings.ToLower(address), "/")
	for _, prefix := range []string{"https://", "http://", "mailto:", "tel:", "www."} {
		address = strings.TrimPrefix(address, prefix)
	}
	return address
}
