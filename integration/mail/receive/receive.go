// Package receive turns the bytes of an e-mail into what a conversation needs: the sender, the new text without what it
// quotes, the files, and whether a person has written it.
package receive

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/jhillyerd/enmime/v2"
	"github.com/jhillyerd/enmime/v2/mediatype"

	"parley/internal/htmlguard"
)

const (
	// MaxSize is how many bytes of a message are read: 25 MB of files in Base64. The rest is left out (Mail.Cut).
	MaxSize = 36 << 20

	maxParts      = 10_000 // lines that may begin a part; parsing takes quadratic time
	maxMultiparts = 30     // parts that contain others; each level reads all bytes once more
	maxForwards   = 3      // messages within messages
	maxFiles      = 100
	maxBody       = 2 << 20 // bytes of a text or HTML part
	maxLines      = 100_000 // of all texts
	maxSubject    = 255     // code points
	maxName       = 200     // code points, as of a customer
)

// ErrUnreadable is returned for what is no message. It does not contain the cause, which may quote the message.
var ErrUnreadable = errors.New("the message cannot be read")

// ErrNoSender is returned for a message that does not say who has sent it.
var ErrNoSender = errors.New("the message has no sender")

// Mail is a parsed message. All texts are valid UTF-8.
type Mail struct {
	ID          string    // Message-ID without angle brackets; empty if there is none
	Key         [32]byte  // the same whenever and however this message arrives
	References  []string  // the messages it answers, without angle brackets, the nearest first
	To          []string  // all recipients that the headers name, in lower case
	Addressees  []Address // the header To
	Cc          []Address
	DeliveredTo []string // the addresses through which servers have passed it on to this mailbox
	From        Address
	ReplyTo     Address // zero if there is none
	Subject     string
	Language    string    // of Content-Language, such as de-AT; empty if there is none
	Sent        time.Time // zero if unknown

	Text   string // what the sender has written, in the Markdown subset of messages
	Quoted string // signature and earlier messages; Text and Quoted are the whole body
	Files  []File
	// QuotedFiles are the images that only Quoted shows. Mail programs send them again with every reply, so they are new only in the first
	// message of a conversation.
	QuotedFiles []File
	Cut         bool // the message was longer than the limits, and something is missing

	Kind   Kind
	Reason string        // why Kind is not Person, as a sentence for supervisors
	List   string        // mailing list of a message that is Bulk for no other reason, such as help.shop.example
	Report Report        // of a bounce or complaint
	Trace  []TraceHeader // the newest first
	// Unattended is set for an automatic reply or a receipt that certainly has no text of a person.
	// Kind does not tell, because ticket systems mark the answers of their agents as generated.
	Unattended bool

	attached *Mail  // the message that is attached, if it is the only one
	comment  string // the text beside attached
}

// Address is a mailbox of somebody; the address is in lower case.
type Address struct{ Name, Address string }

// File is an attachment or an inline image.
type File struct {
	Name string // without folders; never empty
	Type string // as the sender named it: not to be trusted
	Data []byte

	id string // Content-ID, by which HTML shows an image
}

// Parse reads a message. Damaged and unusual messages are read as far as possible.
func Parse(raw []byte) (*Mail, error) { return parse(raw, body{room: newRoom()}) }

// parse reads a message into an empty body.
func parse(raw []byte, b body) (*Mail, error) {
	raw, cut := b.room.bound(raw)
	root, err := read(withoutPreface(raw))
	if err != nil {
		return nil, ErrUnreadable
	}
	m := &Mail{Cut: cut, Trace: traceHeaders(raw)}
	decodeHeaders(root)
	m.readHeaders(root)
	lines := b.part(root)
	m.Cut = m.Cut || b.cut
	m.classify(root)
	if len(b.messages) == 1 {
		m.attached = b.messages[0]
		m.comment = tidy(flat(slices.DeleteFunc(slices.Clone(lines), func(l line) bool { return l.kind == attached })))
	}
	m.compose(lines, b.files)
	m.Key = m.ComputeKey()
	if m.From.Address == "" && m.Kind == Person {
		return nil, ErrNoSender
	}
	return m, nil
}

// withoutPreface removes what scripts leave above the headers: a byte order mark, empty lines, and the first line of a mailbox file.
func withoutPreface(raw []byte) []byte {
	raw = bytes.TrimLeft(bytes.TrimPrefix(raw, []byte("\ufeff")), "\r\n")
	if first, rest, _ := bytes.Cut(raw, []byte("\n")); mailboxLine.Match(first) {
		return rest
	}
	return raw
}

var mailboxLine = regexp.MustCompile(`^>?From +[^\s:]`)

// room is what may still be read of a message. The messages that are attached to it share it.
type room struct {
	text  int // bytes of text and HTML
	lines int // of all texts
	parts int // lines that may begin a part
	html  htmlguard.Budget
}

func newRoom() *room { return &room{text: 2 * maxBody, lines: maxLines, parts: maxParts} }

// bound limits the size and the number of parts.
func (r *room) bound(raw []byte) ([]byte, bool) {
	cut := len(raw) > MaxSize
	if cut {
		raw = raw[:MaxSize]
	}
	for at := 0; ; r.parts-- {
		next := bytes.Index(raw[at:], []byte("\n--"))
		if next < 0 {
			return raw, cut
		}
		if r.parts == 0 {
			return raw[:at+next], true
		}
		at += next + 3
	}
}

// read parses the parts. Their content has the bytes that were sent.
func read(raw []byte) (*enmime.Part, error) {
	multiparts := 0
	root, err := enmime.NewParser(
		enmime.RawContent(true),
		enmime.SkipMalformedParts(true),
		enmime.MultipartWOBoundaryAsSinglePart(true),
		enmime.MaxStoredPartErrors(1),
		enmime.SetReadPartErrorPolicy(func(*enmime.Part, error) bool { return true }),
		enmime.SetCustomParseMediaType(func(value string) (string, map[string]string, []string, error) {
			kind, params, invalid, err := mediatype.Parse(value)
			switch {
			case err != nil: // the parser would drop the part
				return "", nil, nil, nil
			case kind == "text":
				kind = "text/plain"
				fallthrough
			case strings.HasPrefix(kind, "text/"):
				delete(params, "boundary")
			case params["boundary"] != "":
				if multiparts++; multiparts > maxMultiparts {
					return "application/octet-stream", nil, nil, nil
				}
				if !bytes.Contains(raw, []byte("--"+params["boundary"])) { // the parser would drop the whole body
					delete(params, "boundary")
				}
			}
			return kind, params, invalid, nil
		}),
	).ReadParts(bytes.NewReader(raw))
	if err != nil {
		return nil, err
	}
	root.DepthMatchFirst(func(p *enmime.Part) bool {
		p.Content = transferDecoded(p)
		if p.Header.Get("Content-Type") == "" { // the parser has then read no other header
			if disposition, params, _, err := mediatype.Parse(p.Header.Get("Content-Disposition")); err == nil {
				p.Disposition, p.FileName = disposition, cmp.Or(decoded(params["filename"]), p.FileName)
			}
			p.ContentID = strings.Trim(p.Header.Get("Content-Id"), "<> ")
			p.Charset = ""
		}
		return false
	})
	return root, nil
}

var (
	messageID = regexp.MustCompile(`<([^<>\s]{1,998})>`)
	bareID    = regexp.MustCompile(`([^\s,]+@[^\s,]+)`)
)

// ids returns the message ids of a header. Some programs leave out the angle brackets.
func ids(values []string) []string {
	value, form := strings.Join(values, " "), messageID
	if !strings.Contains(value, "<") {
		form = bareID
	}
	var found []string
	for _, m := range form.FindAllStringSubmatch(value, 100) {
		found = append(found, m[1])
	}
	return found
}

// recipients are the headers that name to whom a message went. Servers add those below Cc when they deliver it.
var recipients = []string{"To", "Cc", "Delivered-To", "X-Original-To", "Envelope-To", "X-Envelope-To", "X-Forwarded-To"}

func (m *Mail) readHeaders(root *enmime.Part) {
	header := root.Header
	if own := ids(header["Message-Id"]); len(own) > 0 {
		m.ID = own[0]
	}
	m.References = ids(header["In-Reply-To"])
	earlier := ids(header["References"])
	for i := range earlier {
		m.References = append(m.References, earlier[len(earlier)-1-i])
	}
	for _, name := range recipients {
		for _, value := range header[name] {
			for _, a := range addresses(value) {
				m.To = append(m.To, a.Address)
				switch name {
				case "To":
					m.Addressees = append(m.Addressees, a)
				case "Cc":
					m.Cc = append(m.Cc, a)
				default:
					m.DeliveredTo = append(m.DeliveredTo, a.Address)
				}
			}
		}
	}
	m.ReplyTo = mailboxOf(header.Get("Reply-To"))
	m.From = cmp.Or(mailboxOf(header.Get("From")), mailboxOf(header.Get("Sender")), m.ReplyTo)
	if header.Get("List-Id") != "" && (m.ReplyTo.Address == "" || m.ReplyTo.Address == m.From.Address) {
		m.ReplyTo = cmp.Or(mailboxOf(header.Get("X-Original-From")), m.ReplyTo) // a group that has put its own address in both
	}
	m.Subject = Limit(oneLine(decoded(header.Get("Subject"))), maxSubject)
	m.Sent = sent(header.Get("Date"))
	m.Language = languageTag(header.Get("Content-Language"))
}

// HasSubject reports whether the subject has more than a prefix such as "Re:".
func (m *Mail) HasSubject() bool {
	return strings.TrimSpace(forwardPrefix.ReplaceAllString(replyPrefix.ReplaceAllString(m.Subject, ""), "")) != ""
}

// KeyOf returns the Key of the same sender's message with an id.
func (m *Mail) KeyOf(id string) [32]byte { return sha256.Sum256([]byte(id + "\n" + m.From.Address)) }

// ComputeKey identifies the message by its id, or by its content if it has none: servers add headers on the way.
func (m *Mail) ComputeKey() [32]byte {
	if m.ID != "" {
		return m.KeyOf(m.ID)
	}
	h := sha256.New()
	fmt.Fprintf(h, "%s\n%d\n%s\n%s\n%s", m.From.Address, m.Sent.Unix(), m.Subject, m.Text, m.Quoted)
	for _, f := range m.Files {
		h.Write(f.Data)
	}
	return [32]byte(h.Sum(nil))
}
