package receive

import (
	"bufio"
	"bytes"
	"cmp"
	"net/textproto"
	"regexp"
	"slices"
	"strings"

	"github.com/jhillyerd/enmime/v2"
)

// Kind says who has written a message. Only a person gets an answer from a program: two programs would write to each other
// forever.
type Kind uint8

const (
	Person    Kind = iota
	Program        // a notice
	Bulk           // a newsletter, a mailing list, or a notice that nobody may answer
	AutoReply      // out of office, or a read receipt
	Bounce         // a message of ours could not be delivered, or is delayed
	Complaint      // the recipient has marked a message of ours as spam
)

// Report says what happened to a message that was sent.
type Report struct {
	Recipient string
	Status    string   // of RFC 3463, such as 5.1.1; empty if unknown
	Delayed   bool     // the server keeps trying
	Reason    string   // in the words of the server that refused it
	Original  []string // the ids of the message and of those it answered, the nearest first
	Others    []Report // the further recipients that have failed, without Original
}

// maxReported limits the recipients of one report.
const maxReported = 50

// addFailure adds a further recipient, unless the report has it.
func (r *Report) addFailure(other Report) {
	same := func(known Report) bool { return known.Recipient == other.Recipient }
	if other.Recipient != "" && !same(*r) && !slices.ContainsFunc(r.Others, same) {
		r.Others = append(r.Others, other)
	}
}

// classify finds out who has written the message. In doubt it is a person.
func (m *Mail) classify(root *enmime.Part) {
	h := root.Header
	submitted, _, _ := strings.Cut(strings.ToLower(h.Get("Auto-Submitted")), ";")
	submitted = strings.TrimSpace(submitted)
	precedence := strings.ToLower(strings.TrimSpace(h.Get("Precedence")))
	local, _, _ := strings.Cut(m.From.Address, "@")
	daemon, noReturn := local == "mailer-daemon" || m.From.Address == "", h.Get("Return-Path") == "<>"
	generated := submitted != "" && submitted != "no"
	// People attach reports that they have got, and some write from postmaster@.
	if program := daemon || noReturn || generated; (program || local == "postmaster" || root.ContentType == "multipart/report") && m.readReport(root) ||
		m.readPlainBounce(root, daemon || program && local == "postmaster") {
		m.Unattended = true
		return
	}
	is := func(k Kind, reason string) { m.Kind, m.Reason = k, reason }
	bulk := precedence == "bulk" || precedence == "junk"
	suppresses := strings.EqualFold(h.Get("X-Auto-Response-Suppress"), "All")
	replied := strings.HasPrefix(submitted, "auto-replied") || precedence == "auto_reply" ||
		h.Get("X-Autoreply") != "" || h.Get("X-Autorespond") != "" ||
		strings.EqualFold(h.Get("X-Apple-Action"), "vacation")
	away := automaticSubject.MatchString(m.Subject) ||
		(generated || bulk || noReturn || suppresses) && awaySubject.MatchString(m.Subject)
	byExchangeRule := suppresses && generated && h.Get("X-MS-Exchange-Inbox-Rules-Loop") != ""
	m.Unattended = replied || away || byExchangeRule || daemon || noReturn
	switch {
	case replied, suppresses && generated && len(m.References) > 0:
		is(AutoReply, "Its headers mark it as an automatic reply, such as an out-of-office notice.")
	case away:
		is(AutoReply, "Its subject is that of an automatic reply, such as an out-of-office notice.")
	case bulk:
		is(Bulk, "It is marked as bulk e-mail, such as a newsletter (Precedence: "+precedence+").")
	case daemon, noReturn:
		is(Bulk, "It is a notice of a mail server or program that accepts no replies.")
	case precedence == "list", h.Get("List-Id") != "":
		if list := ids(h["List-Id"]); len(list) > 0 {
			m.List = strings.ToLower(list[0])
		}
		is(Bulk, "It comes from a mailing list.")
	case generated:
		is(Program, "It is marked as written by a program.")
	}
}

const undeliveredReason = "It reports that an e-mail could not be delivered."

// readReport reads the part of a report that is for programs, and reports whether there is one.
func (m *Mail) readReport(root *enmime.Part) bool {
	if status := find(root, "message/delivery-status", "message/global-delivery-status"); status != nil {
		switch m.Kind, m.Report = bounce(root, status); {
		case m.Kind != Bounce:
			m.Reason = "It confirms that an e-mail was delivered."
		case m.Report.Delayed:
			m.Reason = "It reports that an e-mail is delayed. The server keeps trying."
		default:
			m.Reason = undeliveredReason
		}
	} else if feedback := find(root, "message/feedback-report"); feedback != nil {
		m.Kind, m.Reason, m.Report = Complaint, "It reports that a recipient has marked an e-mail as spam.", Report{Original: originals(root)}
		if fields := blocks(feedback.Content); len(fields) > 0 {
			m.Report.Reason = oneLine(fields[0].Get("Feedback-Type"))
			m.Report.Recipient = recipient(fields[0].Get("Original-Rcpt-To"))
		}
	} else if find(root, "message/disposition-notification") != nil {
		m.Kind, m.Reason = AutoReply, "It is a read receipt."
	}
	return m.Kind != Person
}

// readPlainBounce reads a bounce that has no part for programs, and reports whether the message is one. server is set if a mail server has
// certainly sent it.
func (m *Mail) readPlainBounce(root *enmime.Part, server bool) bool {
	failed := root.Header.Get("X-Failed-Recipients")
	if failed == "" && !undelivered.MatchString(m.Subject) {
		return false
	}
	text := string(bytes.TrimSpace(textOf(root)))
	r := Report{Recipient: recipient(failed), Status: status.FindString(text), Reason: reason(text), Original: originals(root)}
	if failed == "" && !server && (!strings.HasPrefix(m.From.Address, "postmaster@") || r.Status == "" && len(r.Original) == 0) {
		return false
	}
	all := addresses(failed)
	for _, a := range all[:min(len(all), maxReported)] {
		r.addFailure(Report{Recipient: a.Address, Status: r.Status, Reason: r.Reason})
	}
	m.Kind, m.Reason, m.Report = Bounce, undeliveredReason, r
	return true
}

var (
	// undelivered is the subject of bounces that no program can read.
	undelivered = regexp.MustCompile(`(?i)undeliver|delivery|returned mail|failure notice|unzustellbar|non remis|no se puede entregar|niedostarcz|не доставлен`)
	status      = regexp.MustCompile(`\b[45]\.\d{1,3}\.\d{1,3}\b`)

	// automaticSubject is how only programs begin a subject. People may write awaySubject too, so it counts only together with a header.
	automaticSubject = regexp.MustCompile(`(?i)^(auto(matic|mated)?[ -]?(reply|response)|out of office autoreply|automatische antwort|réponse automatique|respuesta automática|resposta automática|risposta automatica|automatisch antwoord|odpowiedź automatyczna|automatyczna odpowiedź|autosvar|automatiskt? svar|автоматический ответ|автоответ|رد تلقائي|自动回复|自動応答)\s*[:：]`)
	awaySubject      = regexp.MustCompile(`(?i)out of (the )?office|auto(matic)?[ -]?(reply|response)|\bon (vacation|holiday|leave)\b|abwesen|nicht im (büro|haus)|\babsen(t|te|ce)\b|fuera de la oficina|fuori (sede|ufficio)|afwezig|nieobecn|poza biurem`)
)

// reason returns the line of a text that quotes the answer of a server.
func reason(text string) string {
	for l := range strings.SplitSeq(text, "\n") {
		if refusal.MatchString(l) {
			return Limit(oneLine(l), 500)
		}
	}
	return ""
}

var refusal = regexp.MustCompile(`\b[45]\d\d[ -]`)

// bounce reads all recipients of a report (RFC 3464, 2.1). A delay counts only if none has failed.
func bounce(root, part *enmime.Part) (Kind, Report) {
	var r *Report
	for _, fields := range blocks(part.Content) {
		action := strings.ToLower(strings.TrimSpace(fields.Get("Action")))
		_, reason, _ := strings.Cut(fields.Get("Diagnostic-Code"), ";")
		one := Report{
			Recipient: recipient(cmp.Or(fields.Get("Original-Recipient"), fields.Get("Final-Recipient"))),
			Status:    status.FindString(fields.Get("Status")),
			Delayed:   action == "delayed",
			Reason:    Limit(oneLine(reason), 500),
		}
		switch {
		case action == "failed" && r != nil && !r.Delayed:
			r.addFailure(one)
		case action == "failed", one.Delayed && r == nil:
			r = &one
		}
	}
	if r == nil {
		return Bulk, Report{} // a receipt: the message was delivered
	}
	r.Original = originals(root)
	return Bounce, *r
}

// recipient reads "rfc822; anna@example.com" and "anna@example.com".
func recipient(value string) string {
	if _, address, typed := strings.Cut(value, ";"); typed {
		value = address
	}
	return first(addresses(value)).Address
}

// originals returns the ids in the headers of the message that a report is about.
func originals(root *enmime.Part) []string {
	original := find(root, "message/rfc822", "text/rfc822-headers", "message/global", "message/global-headers")
	if original == nil {
		return ids(messageIDLine.FindAllString(string(textOf(root)), 10))
	}
	fields := blocks(original.Content)
	if len(fields) == 0 {
		return nil
	}
	return ids(append(fields[0]["Message-Id"], append(fields[0]["In-Reply-To"], fields[0]["References"]...)...))
}

var messageIDLine = regexp.MustCompile(`(?i)Message-ID:\s*<[^>\s]+>`)

// blocks reads groups of headers that empty lines separate; it stops at a line that is none.
func blocks(content []byte) []textproto.MIMEHeader {
	var all []textproto.MIMEHeader
	r := textproto.NewReader(bufio.NewReader(bytes.NewReader(append(bytes.TrimLeft(content, "\r\n"), "\r\n\r\n"...))))
	for len(all) <= maxReported { // the first block is about the message
		fields, err := r.ReadMIMEHeader()
		if len(fields) > 0 {
			all = append(all, fields)
		}
		if err != nil {
			break
		}
	}
	return all
}

func find(root *enmime.Part, kinds ...string) *enmime.Part {
	return root.DepthMatchFirst(func(p *enmime.Part) bool { return slices.Contains(kinds, p.ContentType) })
}

func textOf(root *enmime.Part) []byte {
	if p := find(root, "text/plain", ""); p != nil {
		return []byte(clean(decode(p.Content[:min(len(p.Content), maxBody)], p.Charset)))
	}
	return nil
}
