package conversation

import (
	"strings"
	"unicode/utf8"

	"parley/engine/msg/conv"
	"parley/engine/spelling"
)

// MaxText is how many code points the text of a message can have (F41).
const MaxText = 10_000

// MaxAttachments is how many files a message can have.
const MaxAttachments = 10

// Other bounds of a message.
const (
	maxName    = 255
	maxPage    = 2_000
	maxComment = 2_000
	shortened  = 200 // code points of a text that lists show
)

// CheckPost checks a message: valid UTF-8 of 1 to 10,000 code points some of which can be seen, or at least one
// attachment; at most 10 attachments.
//
// Errors: ErrTextEmpty, ErrTextTooLong, ErrTextInvalid, ErrTooManyAttachments, ErrAttachment.
func CheckPost(p *conv.Post) error {
	text, files := p.GetText(), p.GetAttachments()
	switch {
	case !utf8.ValidString(text):
		return ErrTextInvalid
	case len(text) > MaxText && utf8.RuneCountInString(text) > MaxText:
		return ErrTextTooLong
	case !short(p.GetQuoted(), MaxText) || !short(p.GetVia(), maxName) || !short(p.GetDoubt(), maxName) || !short(p.GetMailId(), MaxText),
		!validPeople(p.GetPeople()) || !short(p.GetForward().GetText(), MaxText) || !short(p.GetOriginalText(), MaxText) || !short(p.GetValue(), MaxChoiceValue),
		!conv.ValidAdditions(text, p.GetAdditions()):
		return ErrTextInvalid
	case len(files) > MaxAttachments:
		return ErrTooManyAttachments
	case len(files) == 0 && spelling.Blank(text):
		return ErrTextEmpty
	}
	for _, a := range files {
		if len(a.GetHash()) != 32 || a.GetSize() <= 0 || !short(a.GetName(), maxName) || !short(a.GetType(), maxName) {
			return ErrAttachment
		}
	}
	return nil
}

// short reports whether s is valid text of at most n code points.
func short(s string, n int) bool {
	return utf8.ValidString(s) && utf8.RuneCountInString(s) <= n
}

// Shorten returns as much of a text as lists show.
func Shorten(s string) string { return clip(s, shortened) }

// clip shortens text to at most n code points, without splitting a character. The result does not keep the long text alive.
func clip(s string, n int) string {
	if len(s) <= n {
		return s
	}
	for i := range s {
		if n == 0 {
			return strings.Clone(s[:spelling.CharacterStart(s, i)])
		}
		n--
	}
	return s
}
