package intake

import (
	"strings"
	"unicode/utf8"

	"parley/engine/markup"
	"parley/engine/spelling"
	"parley/integration/mail/receive"
	"parley/integration/mail/text"
)

const (
	maxExcerpt  = 80 // code points of a text that stand for a missing subject
	maxGreeting = 4  // words of a line that only greets
)

// subjectOf returns the subject of the ticket that a message begins. Without one it is the first line below the greeting, or the name of a file.
func subjectOf(m *receive.Mail) string {
	if m.HasSubject() {
		return receive.Limit(m.Subject, maxTitle)
	}
	for line := range strings.SplitSeq(markup.Plain(receive.Limit(m.Text, sample)), "\n") {
		words := strings.Fields(line)
		line = strings.Join(words, " ")
		switch greeting := len(words) <= maxGreeting && (strings.HasSuffix(line, ",") || strings.HasSuffix(line, "،")); {
		case spelling.Blank(line) || greeting:
		case utf8.RuneCountInString(line) <= maxExcerpt:
			return line
		default:
			line = receive.Limit(line, maxExcerpt)
			if end := strings.LastIndexByte(line, ' '); end > len(line)/2 {
				line = line[:end]
			}
			return line + "…"
		}
	}
	if len(m.Files) > 0 {
		return receive.Limit(m.Files[0].Name, maxTitle)
	}
	return text.NoSubject
}
