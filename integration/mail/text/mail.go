package text

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"fmt"
	"html"
	"io"
	"mime"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/emersion/go-message"
	"github.com/emersion/go-message/mail"
	"golang.org/x/net/idna"
	"golang.org/x/text/unicode/bidi"

	"parley/engine/locale"
	"parley/engine/markup"
	"parley/engine/msg/conv"
	"parley/engine/template"
)

// Kind is what an e-mail is for.
type Kind int

// The kinds.
const (
	Unread     Kind = iota // replies that a customer who has left has not read
	Reply                  // replies to a ticket
	Side                   // a message to a third party
	Transcript             // a whole conversation
	Rating                 // asks the customer to rate a ticket
	Code                   // has a verification code
	Test                   // shows an administrator that the account works
	Invitation             // has the link with which an agent signs in
	Reset                  // has the link with which an agent sets a new password
)

// The texts of an inbox that has none of its own. The parts in braces follow the language of the
// customer. A reply to a ticket is a letter, in which the agent writes the greeting.
const (
	defaultTemplate = "{hello}\n\n{intro}\n\n{messages}\n\n{link}\n\n{answer}\n\n{signature}"
	letterTemplate  = "{messages}\n\n{signature}\n\n{link}"
)

// NoSubject is the subject of a ticket whose e-mail has neither subject nor text.
const NoSubject = "…"

// Mail is an e-mail before it is written.
type Mail struct {
	Kind      Kind
	Language  string // of the recipient
	Fallback  string // the language if there are no texts in that one; empty = English
	Template  string // empty = the built-in one
	Signature string
	Inbox     string // its name for customers
	Queue     string // of the conversation
	Name      string // of the customer, or of the agent who is invited
	Login     string // of that agent
	Number    uint64 // of the conversation
	Subject   string // of a ticket
	First     bool   // it has the first message of a ticket that an agent has created, so it is no reply
	Zone      *time.Location
	Messages  []Message
	Side      SideContent
	Link      string // to the chat or the rating page; empty = none
	Code      string // six digits
	Answers   bool   // an answer to the e-mail reaches the conversation
	Colour    string // #rrggbb
	Logo      string // a data: address

	From, Sender string // address and name
	ReplyTo, To  string
	Cc           []string
	Bcc          []string // in no header
	ID, Thread   string   // Message-IDs of this e-mail, and of the conversation
	Answered     string   // Message-ID of the customer's e-mail that this one answers; empty = none
	Date         time.Time
	Files        []File
	Links        map[*conv.Attachment]string // the addresses of the files that are not attached
}

// File is an attachment.
type File struct {
	Name, Type string
	Data       []byte
}

// Content returns subject, plain text and HTML. They have the same content. The HTML refers to the logo as cid:logo.
func (m *Mail) Content() (subject, plain, page string) {
	language, w := m.words()
	subject = w.unreadSubject
	switch m.Kind {
	case Reply, Rating:
		switch subject = "Re: {subject}"; {
		case m.Subject == "" || m.Subject == NoSubject:
			subject = w.transcriptSubject
		case m.First, strings.HasPrefix(strings.ToLower(m.Subject), "re:"):
			subject = "{subject}"
		}
	case Side:
		subject = "{subject}"
	case Transcript:
		subject = w.transcriptSubject
	case Code:
		subject = codeLanguages[language].subject
	case Test:
		subject = w.testSubject
	case Invitation:
		subject, w.link = w.invitationSubject, w.signIn
	case Reset:
		subject, w.link = w.resetSubject, w.setPassword
	}
	subject = line(m.values(markup.Renderer{}, subject))
	plain = strings.Join(m.paragraphs(markup.Renderer{Mail: true}, w), "\n\n") + "\n"
	direction := locale.Direction(language)
	logo := ""
	if m.Logo != "" {
		logo = `<p><img src="cid:logo" alt="" height="48"></p>` + "\n"
	}
	// Web mail drops the element html, so the direction is repeated inside.
	page = fmt.Sprintf("<!doctype html>\n<html lang=\"%s\" dir=\"%s\">\n<head><meta charset=\"utf-8\"><title>%s</title></head>\n"+
		"<body style=\"font:16px/1.5 sans-serif;max-width:640px\">\n<div dir=\"%s\">\n%s%s\n</div>\n</body>\n</html>\n",
		language, direction, html.EscapeString(subject), direction, logo, strings.Join(m.paragraphs(markup.Renderer{HTML: true}, w), "\n"))
	return subject, plain, page
}

// directionOf returns the direction of a text's first letter, as dir="auto" does, which many mail programs lack.
func directionOf(text, otherwise string) string {
	for _, r := range text {
		switch p, _ := bidi.LookupRune(r); p.Class() {
		case bidi.L:
			return "ltr"
		case bidi.R, bidi.AL:
			return "rtl"
		}
	}
	return otherwise
}

// paragraphs fills in the template.
func (m *Mail) paragraphs(o markup.Renderer, w words) []string {
	if m.Kind == Side {
		return m.sideParagraphs(o, w)
	}
	if m.Kind == Rating {
		return m.ratingParagraphs(o)
	}
	if m.Kind == Code {
		return m.codeParagraphs(o)
	}
	layout := strings.ReplaceAll(m.Template, "\r\n", "\n")
	if m.Kind == Reply {
		layout = cmp.Or(layout, letterTemplate)
	}
	var all []string
	for p := range strings.SplitSeq(cmp.Or(layout, defaultTemplate), "\n\n") {
		if p = m.paragraph(o, w, strings.Trim(p, "\n")); p != "" {
			all = append(all, p)
		}
	}
	return all
}

func (m *Mail) paragraph(o markup.Renderer, w words, p string) string {
	switch p {
	case "{hello}":
		if p = w.hello; m.name() == "" || m.Kind == Test {
			p = w.helloNobody
		}
	case "{intro}":
		p = map[Kind]string{Unread: w.unread, Transcript: w.transcript, Test: w.tests, Invitation: w.invitation, Reset: w.reset}[m.Kind]
	case "{messages}":
		return m.messages(o, w)
	case "{link}":
		if m.Link == "" || m.byReply() {
			return ""
		}
		if !o.HTML {
			return w.link + ":\n" + m.Link
		}
		return `<p><a href="` + html.EscapeString(m.Link) + `">` + html.EscapeString(w.link) + `</a></p>`
	case "{answer}":
		switch p = w.answer; {
		case !m.Answers:
			return ""
		case m.byReply():
			p = w.reply
		}
	case "{signature}":
		p = m.Signature
	}
	if p = strings.TrimSpace(p); p == "" {
		return ""
	}
	if p = m.values(o, p); o.HTML {
		return "<p>" + p + "</p>"
	}
	return p
}

// byReply reports whether the recipient continues by answering the e-mail. A ticket that began with an e-mail is in no browser, so a link to the chat
// would begin another conversation.
func (m *Mail) byReply() bool { return m.Kind == Reply && m.Answers }

// values formats a text of the template and puts values in its places. What customers have entered is never formatted: in an e-mail to an
// address that is not theirs, a name such as [Click here](https://evil.example) would be a link.
func (m *Mail) values(o markup.Renderer, s string) string {
	values := []string{"{name}", m.name(), "{login}", m.Login, "{inbox}", m.Inbox, "{number}", fmt.Sprintf("#%d", m.Number), "{subject}", m.Subject, "{zone}", cmp.Or(m.Zone, time.UTC).String()}
	var in, back []string
	for i := 0; i < len(values); i += 2 {
		place := string(rune(0xe000 + i)) // private use: no mark, and nothing that people type
		in, back = append(in, values[i], place), append(back, place, o.Text(line(values[i+1])))
	}
	s = template.Fill(s, m.variables(), func(value string) string {
		place := string(rune(0xe000 + len(back)))
		back = append(back, place, o.Text(line(value)))
		return place
	})
	return strings.NewReplacer(back...).Replace(o.Render(strings.NewReplacer(in...).Replace(s)))
}

// variables returns the values of the variables of automatic texts, which people also write into signatures.
func (m *Mail) variables() template.Values {
	v := template.Values{Customer: m.name(), Agent: m.Side.Author, Inbox: m.Inbox, Queue: m.Queue}
	if m.Number != 0 {
		v.Number = strconv.FormatUint(m.Number, 10)
	}
	if m.Kind == Reply || m.Kind == Unread {
		v.Email = m.To
	}
	for _, x := range m.Messages {
		if !x.Customer && m.Kind != Side {
			v.Agent = x.Author
		}
	}
	return v
}

// name returns the customer's name, unless it looks like an address: mail programs would make a link of it.
func (m *Mail) name() string {
	if markup.LooksLikeAddress(m.Name) {
		return ""
	}
	return m.Name
}

// line returns a text as one line without control characters, so that it can stand in a header.
func line(s string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || r == '\u2028' || r == '\u2029' {
			return ' '
		}
		return r
	}, s))
}

// ASCIIDomain returns an address with its domain as the DNS spells it: anna@müller.example becomes anna@xn--mller-kva.example. Many servers
// refuse the other form.
func ASCIIDomain(address string) string {
	at := strings.LastIndexByte(address, '@') + 1
	domain, err := idna.Punycode.ToASCII(strings.ToLower(address[at:]))
	if err != nil {
		return address
	}
	return address[:at] + domain
}

func addressList(addresses []string) (all []*mail.Address) {
	for _, a := range addresses {
		all = append(all, &mail.Address{Address: ASCIIDomain(a)})
	}
	return all
}

// byPerson reports whether a person has written the e-mail.
func (m *Mail) byPerson() bool {
	written := slices.ContainsFunc(m.Messages, func(x Message) bool { return !x.Automatic })
	return m.Kind == Side || m.Kind == Reply && written
}

// Bytes returns the e-mail as it is sent.
func (m *Mail) Bytes() ([]byte, error) {
	subject, plain, page := m.Content()
	var h mail.Header
	h.SetDate(m.Date)
	h.SetAddressList("From", []*mail.Address{{Name: line(cmp.Or(m.Sender, m.Inbox)), Address: ASCIIDomain(m.From)}})
	to := []string{m.To}
	if m.Kind == Side {
		to = m.Side.To
	}
	h.SetAddressList("To", addressList(to))
	h.SetAddressList("Cc", addressList(m.Cc))
	if m.ReplyTo != "" && m.ReplyTo != m.From {
		h.SetAddressList("Reply-To", []*mail.Address{{Address: ASCIIDomain(m.ReplyTo)}})
	}
	h.SetSubject(subject)
	h.SetMessageID(m.ID)
	if language, ok := locale.Match(languageTags, m.Language); ok {
		h.Set("Content-Language", language)
	}
	if m.Thread != "" {
		before := []string{m.Thread}
		if m.Answered != "" {
			before = append(before, m.Answered)
		}
		h.SetMsgIDList("References", before)
		h.SetMsgIDList("In-Reply-To", before[len(before)-1:])
	}
	if !m.byPerson() { // so that no absent person or other rule answers
		h.Set("Auto-Submitted", "auto-generated")
		h.Set("X-Auto-Response-Suppress", "All")
	}
	h.Set("MIME-Version", "1.0")
	h.SetContentType("multipart/mixed", nil)
	var b bytes.Buffer
	w, err := message.CreateWriter(&b, h.Header)
	if err != nil {
		return nil, err
	}
	err = part(w, "multipart/alternative", func(w *message.Writer) error {
		if err := leaf(w, "text/plain", "quoted-printable", nil, []byte(plain)); err != nil {
			return err
		}
		kind, logo := m.logo()
		if logo == nil {
			return leaf(w, "text/html", "quoted-printable", nil, []byte(page))
		}
		return part(w, "multipart/related", func(w *message.Writer) error {
			if err := leaf(w, "text/html", "quoted-printable", nil, []byte(page)); err != nil {
				return err
			}
			return leaf(w, kind, "base64", func(h *message.Header) {
				h.Set("Content-Id", "<logo>")
				h.SetContentDisposition("inline", nil)
			}, logo)
		})
	})
	for _, f := range m.Files {
		if err == nil {
			err = leaf(w, "application/octet-stream", "base64", func(h *message.Header) {
				if kind, params, err := mime.ParseMediaType(f.Type); err == nil { // it may have a character set
					h.SetContentType(kind, params)
				}
				h.SetContentDisposition("attachment", map[string]string{"filename": line(f.Name)})
			}, f.Data)
		}
	}
	if err == nil {
		err = w.Close()
	}
	return b.Bytes(), err
}

func (m *Mail) logo() (kind string, data []byte) {
	head, encoded, _ := strings.Cut(m.Logo, ";base64,")
	data, err := base64.StdEncoding.DecodeString(encoded)
	if err != nil || len(data) == 0 {
		return "", nil
	}
	return strings.TrimPrefix(head, "data:"), data
}

func part(w *message.Writer, kind string, content func(*message.Writer) error) error {
	var h message.Header
	h.SetContentType(kind, nil)
	p, err := w.CreatePart(h)
	if err != nil {
		return err
	}
	if err := content(p); err != nil {
		return err
	}
	return p.Close()
}

func leaf(w *message.Writer, kind, encoding string, more func(*message.Header), data []byte) error {
	var h message.Header
	var params map[string]string
	if strings.HasPrefix(kind, "text/") && encoding != "base64" {
		params = map[string]string{"charset": "utf-8"}
	}
	h.SetContentType(kind, params)
	h.Set("Content-Transfer-Encoding", encoding)
	if more != nil {
		more(&h)
	}
	p, err := w.CreatePart(h)
	if err != nil {
		return err
	}
	if _, err := io.Copy(p, bytes.NewReader(data)); err != nil {
		return err
	}
	return p.Close()
}
