package receive

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/jhillyerd/enmime/v2"
	"github.com/jhillyerd/enmime/v2/mediatype"
)

// line is one line of a body, in the Markdown subset.
type line struct {
	text string
	kind lineKind
}

type lineKind uint8

const (
	written   lineKind = iota
	quotation          // begins with ">"
	cited              // a quotation of an earlier message, or the line that introduces it
	signature
	history  // from here on, the body repeats an earlier message
	attached // a message that the sender has attached or forwarded; part of what is written
)

// body collects text and files from the parts of a message.
type body struct {
	forwards   int // messages around this one
	signatures int // signed parts that were opened
	room       *room
	files      []File
	messages   []*Mail // attached ones
	cut        bool
}

// inner returns the empty body of an attached message.
func (b *body) inner() body { return body{forwards: b.forwards + 1, room: b.room} }

// part returns the text that the part shows, and collects its files.
func (b *body) part(p *enmime.Part) []line {
	p.FileName = nameOf(p)
	kind := p.ContentType
	isText := kind == "text/plain" || kind == "text/html" || kind == "" && p.FileName == "" ||
		strings.HasPrefix(kind, "multipart/") // without a boundary
	switch {
	case p.FirstChild != nil && kind == "multipart/alternative":
		return b.alternative(p)
	case p.FirstChild != nil || strings.HasPrefix(kind, "multipart/") && len(p.Content) == 0:
		var all []line
		for child := p.FirstChild; child != nil; child = child.NextSibling {
			all = join(all, b.part(child))
		}
		return all
	case ignored[kind], signatures[kind] && p.Parent != nil && p.Parent.ContentType == "multipart/signed",
		reports[kind] && (p.Parent == nil || p.Parent.ContentType == "multipart/report"):
		return nil
	case kind == "application/pkcs7-mime" || kind == "application/x-pkcs7-mime":
		return b.signed(p)
	case isText && p.Disposition != "attachment" && (p.FileName == "" || p.Parent == nil || p.Parent.FirstChild == p):
		return b.text(p)
	case kind == "application/ms-tnef" || strings.EqualFold(p.FileName, "winmail.dat"):
		return b.winmail(p)
	case kind == "message/rfc822" || strings.HasSuffix(strings.ToLower(p.FileName), ".eml"):
		return b.message(p)
	}
	b.add(File{Name: fileName(p.FileName, kind), Type: kind, Data: p.Content, id: p.ContentID})
	return nil
}

// ignored parts are for programs: other forms of the text, and what macOS adds to a file.
var ignored = map[string]bool{"application/applefile": true, "text/x-amp-html": true, "text/watch-html": true}

// signatures are for programs if they sign the message. They are files if a person has attached them.
var signatures = map[string]bool{"application/pgp-signature": true, "application/pkcs7-signature": true, "application/x-pkcs7-signature": true}

// reports are the parts of a report that are for programs. They are files if a person has attached them.
var reports = map[string]bool{
	"message/delivery-status": true, "message/global-delivery-status": true, "message/feedback-report": true, "message/disposition-notification": true,
	"text/rfc822-headers": true,
}

func (b *body) add(f File) {
	if len(f.Data) == 0 {
		return
	}
	if len(b.files) == maxFiles {
		b.cut = true
		return
	}
	b.files = append(b.files, f)
}

// alternative returns the richest form that has a text: the last one that is not plain. The files of all forms are kept, each once.
func (b *body) alternative(p *enmime.Part) []line {
	var forms []*enmime.Part
	for child := p.FirstChild; child != nil; child = child.NextSibling {
		if child.ContentType == "" && child.FileName == "" {
			child.ContentType = "text/plain"
		}
		if child.FirstChild != nil || child.ContentType == "text/plain" || child.ContentType == "text/html" {
			forms = append(forms, child)
		} else {
			b.part(child)
		}
	}
	slices.Reverse(forms)
	slices.SortStableFunc(forms, func(a, b *enmime.Part) int {
		return cmp.Compare(strings.Count(a.ContentType, "plain"), strings.Count(b.ContentType, "plain"))
	})
	var best []line
	found := false
	for _, form := range forms {
		if found && form.FirstChild == nil {
			continue
		}
		known := b.files
		lines := b.part(form)
		added := slices.DeleteFunc(b.files[len(known):], func(f File) bool {
			return slices.ContainsFunc(known, func(k File) bool { return k.Name == f.Name && bytes.Equal(k.Data, f.Data) })
		})
		b.files = b.files[:len(known)+len(added)]
		if !found {
			if found = slices.ContainsFunc(lines, line.hasWords); found || blank(best) {
				best = lines
			}
		}
	}
	return best
}

// picture is the place of an image in a text, or what stands for it in the plain form: "[cid:image001.png]", "<photo.jpg>".
var picture = regexp.MustCompile(shown.String() + `|\[[^\]]*\]|<[^>]*>`)

// hasWords reports whether a line has more than pictures and signs.
func (l line) hasWords() bool {
	return strings.ContainsFunc(picture.ReplaceAllString(l.text, ""), func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) })
}

// message shows an attached message as a quotation, as mail programs do.
func (b *body) message(p *enmime.Part) []line {
	if b.forwards < maxForwards {
		if m, err := parse(p.Content, b.inner()); err == nil {
			return b.quote(m)
		}
	}
	b.add(File{Name: fileName(p.FileName, "message/rfc822"), Type: "message/rfc822", Data: p.Content})
	return nil
}

// quote returns the lines of an attached message, and collects its files.
func (b *body) quote(m *Mail) []line {
	for _, f := range append(m.Files, m.QuotedFiles...) {
		f.id = "" // it means nothing in the outer message
		b.add(f)
	}
	b.cut, b.messages = b.cut || m.Cut, append(b.messages, m)
	all := []string{m.Subject}
	if m.From.Address != "" {
		all = append(all, strings.TrimSpace(m.From.Name+" <"+m.From.Address+">"))
	} else if m.From.Name != "" {
		all = append(all, m.From.Name)
	}
	all = append(all, "", m.Text)
	if m.Quoted != "" {
		all = append(all, "", m.Quoted)
	}
	var lines []line
	for l := range strings.SplitSeq(strings.Join(all, "\n"), "\n") {
		lines = append(lines, line{strings.TrimRight("> "+l, " "), attached})
	}
	return lines
}

// signed returns the text of a message that S/MIME has signed in one piece. One that is encrypted is a file.
func (b *body) signed(p *enmime.Part) []line {
	if content := signedContent(p.Content); content != nil && b.signatures < maxForwards {
		b.signatures++
		content, cut := b.room.bound(content)
		if root, err := read(content); err == nil {
			b.cut = b.cut || cut
			return b.part(root)
		}
	}
	b.add(File{Name: fileName(p.FileName, ""), Type: p.ContentType, Data: p.Content})
	return nil
}

// text returns the lines of a text part.
func (b *body) text(p *enmime.Part) []line {
	data := p.Content
	if p.ContentType == "text/html" {
		data = b.withoutImages(data)
	} else {
		data = b.withoutUUFiles(data)
	}
	limit := min(maxBody, b.room.text)
	if len(data) > limit {
		end := limit
		for end > max(0, limit-utf8.UTFMax) && !utf8.RuneStart(data[end]) {
			end--
		}
		data, b.cut = data[:end], true
	}
	b.room.text -= len(data)
	lines := b.lines(p, clean(decode(data, charsetOf(p))))
	if len(lines) > b.room.lines {
		lines, b.cut = lines[:b.room.lines], true
	}
	b.room.lines -= len(lines)
	return lines
}

// lines converts the decoded content of a text part.
func (b *body) lines(p *enmime.Part, content string) []line {
	if p.ContentType == "text/html" {
		return htmlLines(content, &b.room.html)
	}
	if _, params, _, err := mediatype.Parse(p.Header.Get("Content-Type")); err == nil && strings.EqualFold(params["format"], "flowed") {
		content = unflow(content, strings.EqualFold(params["delsp"], "yes"))
	}
	return plainLines(content)
}

// unflow joins the lines that a mail program has broken (RFC 3676): those that end with a space.
func unflow(text string, deleteSpace bool) string {
	var out strings.Builder
	open := -1 // depth of the quotation whose last line goes on
	for l := range strings.SplitSeq(text, "\n") {
		content := strings.TrimLeft(l, ">")
		depth := len(l) - len(content)
		content = strings.TrimPrefix(content, " ")
		flows := strings.HasSuffix(content, " ") && content != "-- "
		if flows && deleteSpace {
			content = content[:len(content)-1]
		}
		if open != depth || content == "-- " {
			if out.Len() > 0 {
				out.WriteByte('\n')
			}
			out.WriteString(strings.Repeat(">", depth))
			if depth > 0 {
				out.WriteByte(' ')
			}
		}
		out.WriteString(content)
		open = -1
		if flows {
			open = depth
		}
	}
	return out.String()
}

func plainLines(text string) []line {
	all := make([]line, 0, 1+strings.Count(text, "\n"))
	for l := range strings.SplitSeq(text, "\n") {
		all = append(all, line{text: strings.TrimRight(l, " \t\r")})
	}
	return all
}

func join(a, b []line) []line {
	if len(a) == 0 || len(b) == 0 {
		return append(a, b...)
	}
	return append(append(a, line{}), b...)
}

func blank(lines []line) bool {
	for _, l := range lines {
		if l.text != "" {
			return false
		}
	}
	return true
}

// shown marks the place of an inline image in a text: its Content-ID between two control characters.
var shown = regexp.MustCompile("\x01([^\x01]*)\x01")

// compose separates new text and repetitions, and the images of each.
func (m *Mail) compose(lines []line, files []File) {
	newer, older := split(lines, m.purpose())
	text, quoted := flat(newer), flat(older)
	again := map[string]bool{}
	for _, image := range shown.FindAllStringSubmatch(quoted, -1) {
		again[image[1]] = true
	}
	for _, image := range shown.FindAllStringSubmatch(text, -1) {
		delete(again, image[1])
	}
	for _, f := range files {
		if f.id == "" || !again[f.id] {
			m.Files = append(m.Files, f)
		} else {
			m.QuotedFiles = append(m.QuotedFiles, f)
		}
	}
	m.Text, m.Quoted = tidy(text), tidy(quoted)
	if m.Text == "" && len(m.Files) == 0 { // nothing but a signature or an earlier message
		m.Text, m.Quoted, m.Files, m.QuotedFiles = m.Quoted, "", files, nil
	}
}

func flat(lines []line) string {
	var out strings.Builder
	for _, l := range lines {
		out.WriteString(l.text)
		out.WriteByte('\n')
	}
	return out.String()
}

var manyBreaks = regexp.MustCompile(`\n{3,}`)

func tidy(text string) string {
	return strings.Trim(manyBreaks.ReplaceAllString(shown.ReplaceAllString(text, ""), "\n\n"), "\n")
}
