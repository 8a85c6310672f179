package receive

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
)

// Comment is what the sender of a forward has added to the original.
type Comment struct {
	Text  string
	Files []File // only beside an attached original; those of a forward in the text cannot be told apart
}

// Forwarded returns the message that this one forwards, in its text or as an attachment, and what the sender has added. It returns
// nil if this is no forward, or if it does not say who has sent the original.
func (m *Mail) Forwarded() (*Mail, Comment) {
	lines := plainLines(m.Text)
	if m.purpose() != forwarding && !slices.ContainsFunc(lines, func(l line) bool { return forwardLine.MatchString(l.text) }) {
		return nil, Comment{}
	}
	if m.attached != nil && m.attached.From.Address != "" {
		o := *m.attached
		o.Files, o.QuotedFiles = slices.Concat(o.Files, o.QuotedFiles), nil
		own := slices.DeleteFunc(slices.Clone(m.Files), func(f File) bool {
			return slices.ContainsFunc(o.Files, func(of File) bool { return bytes.Equal(of.Data, f.Data) })
		})
		return &o, Comment{m.comment, own}
	}
	at := slices.IndexFunc(lines, func(l line) bool { return sender.MatchString(strings.TrimPrefix(l.text, ">")) })
	if at < 0 {
		return nil, Comment{}
	}
	var below []line
	if strings.HasPrefix(lines[at].text, ">") { // Apple Mail quotes what it forwards, so the lines without a mark are the sender's
		quoted := func(l line) bool { return strings.HasPrefix(l.text, ">") }
		below = slices.DeleteFunc(slices.Clone(lines[at:]), quoted)
		lines = slices.Concat(lines[:at], slices.DeleteFunc(lines[at:], func(l line) bool { return l.text != "" && !quoted(l) }))
		for i := range lines {
			lines[i].text = strings.TrimPrefix(strings.TrimPrefix(lines[i].text, ">"), " ")
		}
	}
	// Thunderbird begins with other headers than the sender. A sentence that ends with a colon is none.
	from, to := at, at
	for from > 0 && header.MatchString(lines[from-1].text) && !colon.MatchString(lines[from-1].text) {
		from--
	}
	o := &Mail{From: mailboxIn(sender.ReplaceAllString(lines[at].text, ""))}
	for to < len(lines) && header.MatchString(lines[to].text) {
		to++
	}
	for _, l := range lines[from:to] {
		if subjectLine.MatchString(l.text) {
			o.Subject = Limit(strings.Trim(subjectLine.ReplaceAllString(l.text, ""), " *"), maxSubject)
		} else if replyToLine.MatchString(l.text) {
			o.ReplyTo = mailboxIn(replyToLine.ReplaceAllString(l.text, ""))
		}
	}
	if o.From.Address == "" || to-from < 2 {
		return nil, Comment{}
	}
	for from > 0 && (lines[from-1].text == "" || ruler.MatchString(lines[from-1].text) || forwardLine.MatchString(lines[from-1].text)) {
		from--
	}
	o.compose(lines[to:], m.Files)
	return o, Comment{Text: tidy(flat(lines[:from]) + "\n" + flat(below))}
}

var (
	replyToLine   = regexp.MustCompile(`(?i)^[\s*_]*(Reply-To|Antwort an|Répondre à|Responder a)[*_\s]*:[*_]*`)
	addressInText = regexp.MustCompile(`[\pL\d][\pL\d.%+'_-]*@[\pL\d.-]+\pL`)
)

// AddressesIn returns the first n e-mail addresses of a text.
func AddressesIn(text string, n int) (all []Address) {
	for _, address := range addressInText.FindAllString(text, n) {
		all = append(all, Address{Address: address})
	}
	return all
}

// mailboxIn reads a sender as mail programs write it into a text: "Ann <ann@example.org>", "**Ann** [mailto:ann@example.org]".
func mailboxIn(text string) Address {
	all := addressInText.FindAllString(text, 10)
	if len(all) == 0 {
		return Address{}
	}
	name := ""
	if end := strings.IndexAny(text, "<["); end >= 0 {
		name = strings.Trim(text[:end], ` *_"'`)
	}
	return Address{displayName(name, all[len(all)-1]), strings.ToLower(all[len(all)-1])} // the name may look like an address too
}
