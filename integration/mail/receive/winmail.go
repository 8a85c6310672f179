package receive

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"strings"

	"github.com/jhillyerd/enmime/v2"
)

// winmail unpacks what Outlook sends to recipients of whom it believes that they use Outlook.
// In most messages the text is there a second time, beside the part.
func (b *body) winmail(p *enmime.Part) []line {
	m, err := unpackTNEF(p.Content)
	quoted := b.winmailAttachments(m)
	if err != nil {
		b.add(File{Name: fileName(p.FileName, ""), Type: p.ContentType, Data: p.Content})
	}
	if p.Parent != nil && p.Parent.DepthMatchFirst(hasText) != nil {
		return quoted
	}
	return join(b.winmailText(m), quoted)
}

func hasText(p *enmime.Part) bool {
	isText := p.ContentType == "" || strings.HasPrefix(p.ContentType, "text/")
	return isText && p.Disposition != "attachment" && len(bytes.TrimSpace(p.Content)) > 0
}

// winmailText returns the text of a message, from the first of its forms that is there.
func (b *body) winmailText(m *tnefMessage) []line {
	text := cmp.Or(m.props[propBody].text(m.codepage), m.text)
	isHTML := false
	switch {
	case text != "":
	case len(m.props[propHTML].value) > 0:
		return b.text(m.html())
	default:
		text, isHTML = textOfRTF(inflateRTF(m.props[propRTF].value))
	}
	p := &enmime.Part{ContentType: "text/plain", Charset: "utf-8", Content: []byte(text)}
	if isHTML {
		p.ContentType = "text/html"
	}
	return b.text(p)
}

// html returns the HTML of a message as a part. It has a character set of its own, which a
// property or a meta tag names.
func (m *tnefMessage) html() *enmime.Part {
	html := m.props[propHTML]
	p := &enmime.Part{ContentType: "text/html", Content: html.value}
	switch page := m.props[propHTMLCodepage]; {
	case html.kind == typeWide:
		p.Content, p.Charset = []byte(wide(html.value)), "utf-8"
	case page.kind == typeInteger:
		p.Charset = codepageName(int(binary.LittleEndian.Uint32(page.value)))
	default:
		p.Charset = cmp.Or(charsetOf(p), m.codepage)
	}
	return p
}

// winmailAttachments collects the files of a message, and returns the messages among them
// as quotations.
func (b *body) winmailAttachments(m *tnefMessage) (quoted []line) {
	for _, a := range m.attachments {
		text := func(id uint16) string { return a.props[id].text(m.codepage) }
		name := cmp.Or(text(propLongName), a.title, text(propDisplayName))
		f := File{Type: text(propMediaType), Data: a.data, id: text(propContentID)}
		f.Name = fileName(name, f.Type)
		content := a.props[propData]
		isObject := content.kind == typeObject && len(content.value) > interfaceIDBytes
		if isObject { // the attribute has at most a placeholder for older programs
			f.Data = content.value[interfaceIDBytes:]
		} else if f.Data == nil {
			f.Data = content.value
		}
		switch {
		case f.Data == nil: // such as a link to a file on the sender's network
			b.cut = true
		case isObject:
			quoted = join(quoted, b.winmailObject(f, cmp.Or(text(propDisplayName), name)))
		case f.Type == "message/rfc822" || strings.HasSuffix(strings.ToLower(name), ".eml"):
			quoted = join(quoted, b.message(&enmime.Part{FileName: name, Content: f.Data}))
		default:
			b.add(f)
		}
	}
	return quoted
}

// winmailObject returns an embedded message as a quotation. Any other object is a file, and so is
// a message that is damaged or nested too deeply.
func (b *body) winmailObject(f File, title string) []line {
	embedded, err := unpackTNEF(f.Data)
	if err != nil || b.forwards >= maxForwards {
		b.add(f)
		return nil
	}
	text := func(id uint16) string { return embedded.props[id].text(embedded.codepage) }
	m := &Mail{Subject: Limit(oneLine(cmp.Or(text(propSubject), embedded.subject, title)), maxSubject)}
	m.From.Address = plainAddress(bareAddress.FindString(cmp.Or(text(propSenderSMTP), text(propSenderAddress))))
	m.From.Name = displayName(text(propSenderName), m.From.Address)
	inner := b.inner()
	lines := join(inner.winmailText(embedded), inner.winmailAttachments(embedded))
	m.Cut = inner.cut
	m.compose(lines, inner.files)
	return b.quote(m)
}
