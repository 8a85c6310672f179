package receive

import (
	"bufio"
	"bytes"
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
}

// classify finds out who has written the message.
func classify(root *enmime.Part, m *Mail) (Kind, Report) {
	h := root.Header
	if status := find(root, "message/delivery-status", "message/global-delivery-status"); status != nil {
		return bounce(root, status)
	}
	if feedback := find(root, "message/feedback-report"); feedback != nil {
		fields := blocks(feedback.Content)
		r := Report{Original: originals(root)}
		if len(fields) > 0 {
			r.Reason = oneLine(fields[0].Get("Feedback-Type"))
			r.Recipient = recipient(fields[0].Get("Original-Rcpt-To"))
		}
		return Complaint, r
	}
	local, _, _ := strings.Cut(m.From.Address, "@")
	server := local == "mailer-daemon" || local == "postmaster" || m.From.Address == ""
	if failed := h.Get("X-Failed-Recipients"); failed != "" || server && undelivered.MatchString(m.Subject) {
		text := string(bytes.TrimSpace(textOf(root)))
		return Bounce, Report{Recipient: recipient(failed), Status: status.FindString(text), Reason: reason(text), Original: originals(root)}
	}
	submitted, _, _ := strings.Cut(strings.ToLower(strings.TrimSpace(h.Get("Auto-Submitted"))), ";")
	precedence := strings.ToLower(strings.TrimSpace(h.Get("Precedence")))
	switch {
	case strings.HasPrefix(submitted, "auto-replied"), precedence == "auto_reply", h.Get("X-Autoreply") != "", h.Get("X-Autorespond") != "",
		strings.EqualFold(h.Get("X-Auto-Response-Suppress"), "All") && submitted != "" && len(m.References) > 0, find(root, "message/disposition-notification") != nil:
		return AutoReply, Report{}
	case precedence == "bulk", precedence == "junk", server, h.Get("Return-Path") == "<>":
		return Bulk, Report{}
	case precedence == "list", h.Get("List-Id") != "", h.Get("X-Loop") != "":
		if list := ids(h["List-Id"]); len(list) > 0 {
			m.List = strings.ToLower(list[0])
		}
		return Bulk, Report{}
	case submitted != "" && submitted != "no":
		return Program, Report{}
	}
	return Person, Report{}
}

var (
	// undelivered is the subject of bounces that no program can read.
	undelivered = regexp.MustCompile(`(?i)undeliver|delivery|returned mail|failure notice|unzustellbar|non remis|no se puede entregar|niedostarcz|не доставлен`)
	status      = regexp.MustCompile(`\b[45]\.\d{1,3}\.\d{1,3}\b`)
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

func bounce(root, part *enmime.Part) (Kind, Report) {
	r := Report{Original: originals(root)}
	for _, fields := range blocks(part.Content) {
		action := strings.ToLower(strings.TrimSpace(fields.Get("Action")))
		if action != "failed" && action != "delayed" {
			continue
		}
		to := fields.Get("Original-Recipient")
		if to == "" {
			to = fields.Get("Final-Recipient")
		}
		r.Recipient, r.Status, r.Delayed = recipient(to), status.FindString(fields.Get("Status")), action == "delayed"
		_, reason, _ := strings.Cut(fields.Get("Diagnostic-Code"), ";")
		r.Reason = Limit(oneLine(reason), 500)
		return Bounce, r
	}
	return Bulk, Report{} // a receipt: the message was delivered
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
	for len(all) < 50 {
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
		return []byte(clean(string(p.Content)))
	}
	return nil
}
