package conversation

import (
	"slices"
	"strings"
	"unicode/utf8"

	"parley/engine/channel"
	"parley/engine/event"
	"parley/engine/markup"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
)

// The ticket of an e-mail without a subject has a part of that e-mail as its subject. The subject is removed with that part.

// subjectRemovalSince is the cluster version that has MessageRef.WithSubject.
const subjectRemovalSince = 5

const (
	maxExcerpt    = 80   // code points of a text that stand for a missing subject
	excerptWithin = 2000 // code points that are read for it
	maxGreeting   = 4    // words of a line that only greets
)

// SubjectFrom returns the subject for a text that has none: the beginning of its first line below the greeting. It is empty if there is no such line.
func SubjectFrom(text string) string {
	for line := range strings.SplitSeq(markup.Plain(clip(text, excerptWithin)), "\n") {
		words := strings.Fields(line)
		line = strings.Join(words, " ")
		switch greeting := len(words) <= maxGreeting && (strings.HasSuffix(line, ",") || strings.HasSuffix(line, "،")); {
		case spelling.Blank(line) || greeting:
		case utf8.RuneCountInString(line) <= maxExcerpt:
			return line
		default:
			line = clip(line, maxExcerpt)
			if end := strings.LastIndexByte(line, ' '); end > len(line)/2 {
				line = line[:end]
			}
			return line + "…"
		}
	}
	return ""
}

// RemovesSubject returns MessageRef.WithSubject for the redaction of a message, or for its deletion if r is nil. It stays true once the subject
// is gone, so that the repetition of a command is the same command.
func RemovesSubject(message *event.Event, v *conv.View, r *conv.Redaction, clusterVersion uint32) bool {
	body, _ := message.Body.(*conv.Event)
	p := body.GetPosted()
	isSource := func(text string) bool { return text == v.Subject || SubjectFrom(text) == v.Subject }
	switch {
	case clusterVersion < subjectRemovalSince || channel.Of(p.GetVia()) != channel.Email || p.Kind() == conv.SideMessage:
		return false
	case v.Subject == "", r == nil && slices.ContainsFunc(p.Attachments, func(a *conv.Attachment) bool { return a.Name == v.Subject }):
		return true
	case message.Seq != 2 || !isSource(p.Text): // the first message is always the second event
		return false
	}
	return r == nil || !isSource(maskRanges(p.Text, conv.TextRange_TEXT, r))
}
