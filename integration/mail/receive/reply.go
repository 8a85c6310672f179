package receive

import (
	"regexp"
	"slices"
	"strings"

	"parley/internal/quotedheader"
)

// There are libraries that cut replies, but they return the text only, drop lines in the middle of it, and match with expressions that take
// seconds for some texts. What a customer writes must not get lost, so this code sorts each line into one of two texts. It takes for a
// repetition only what certainly is one: an earlier message that is shown costs the reader a moment, and a hidden question is never answered.

// subjectTags is what servers put before a subject: "[EXTERNAL]", "***SPAM***", "EXT:".
const subjectTags = `(?i)^\s*((\[[^\]]*\]|\([^)]*\)|\*+[^*]+\*+|ext(ern(al|e)?)?\s*:)[\s:-]*)*`

var (
	// forwardPrefix is how subjects of forwarded messages begin. Their text is what the sender wants to show.
	forwardPrefix = regexp.MustCompile(subjectTags + `\[?(fwd?|wg|tr|rv|pd|i|vs|vl|vb|enc|[iİ]lt|doorst|przek|továbbítás|πρθ|пересл|转发|轉寄|転送|전달|הועבר|إعادة توجيه)\.?\s*[:：]\s*`)
	replyPrefix   = regexp.MustCompile(subjectTags + `(re|aw|antw|odp|sv|r|rif|res|ynt|vá|απ|σχετ|ответ|отв|відп|回复|回覆|答复|返信|회신|השב|رد)\.?(\[\d+\])?\s*[:：]`)

	// forwardLine stands above a forwarded message, whatever the subject is.
	forwardLine = regexp.MustCompile(`(?i)^[>\s*_-]*(forwarded message|begin forwarded message|weitergeleitete nachricht|anfang der weitergeleiteten nachricht|message transféré|début du message (transféré|réexpédié)|mensaje reenviado|inicio del mensaje reenviado|mensagem encaminhada|messaggio inoltrato|doorgestuurd bericht|wiadomość przekazana dalej|przekazana wiadomość|пересылаемое сообщение|пересланное сообщение)[\s:*_-]*$`)

	sender, subjectLine, header = quotedheader.Sender, quotedheader.Subject, quotedheader.Any

	ruler = regexp.MustCompile(`^\s*(_{5,}|[-=]{2,}.{0,60}[-=]{2,})$`)

	// The line above a quotation: "On 20 Dec 2026 at 17:00, Anna <anna@example.com> wrote:"
	when    = regexp.MustCompile(`\b\d{1,2}[:.h]\d{2}\b|\b(19|20)\d\d\b`)
	wrote   = regexp.MustCompile(`(?i)wrote|writes|schrieb|écrit|escribió|escreveu|scritto|schreef|napisa[łl]|pisze|napsal|skrev|kirjoitti|írta|yazdı|scris|έγραψε|писал|пишет|пише|كتب|כתב|写道|寫道|작성|のメール`)
	mailbox = regexp.MustCompile(`<\s*[^\s<>]+@[^<>]+>`)
	colon   = regexp.MustCompile(`[:：][*_]*\s*$`)
)

// purpose is what subject and headers say about the earlier messages in a body.
type purpose uint8

const (
	beginning  purpose = iota // the reader has seen none of them
	replying                  // the reader has them already
	forwarding                // the sender wants to show them
)

func (m *Mail) purpose() purpose {
	switch {
	case forwardPrefix.MatchString(m.Subject):
		return forwarding
	case len(m.References) > 0 || replyPrefix.MatchString(m.Subject):
		return replying
	}
	return beginning
}

// split separates what the sender has written from signature and earlier messages. Answers between quoted lines stay together with these lines.
func split(lines []line, p purpose) (newer, older []line) {
	if p == forwarding {
		return lines, nil
	}
	end := markEarlier(lines, p == replying)
	markSignatures(lines[:end])
	from, to := collapsible(lines[:end], p == replying)
	for i, l := range lines {
		if i >= end || l.kind == signature || i >= from && i < to {
			older = append(older, l)
		} else {
			newer = append(newer, l)
		}
	}
	return newer, older
}

// collapsible returns the lines of the quotation that repeats an earlier message without being answered piece by piece: the last one if nothing
// is written below it, or the only one.
func collapsible(lines []line, reply bool) (from, to int) {
	regions, inside := 0, false
	for i, l := range lines {
		switch {
		case l.isQuoted() && !inside:
			from, to, inside = i, i+1, true
			regions++
		case l.isQuoted():
			to = i + 1
		case l.isNew():
			inside = false
		}
	}
	certain := slices.ContainsFunc(lines[from:to], func(l line) bool { return l.kind == cited })
	above := trimmed(lines[:from])
	announced := len(above) > 0 && colon.MatchString(above[len(above)-1].text) // "The page said:"
	if certain && (inside || regions == 1) || inside && reply && !announced {
		return from, to
	}
	return 0, 0
}

// isNew reports whether the line has a text that the sender has written or attached.
func (l line) isNew() bool { return l.text != "" && (l.kind == written || l.kind == attached) }

func (l line) isQuoted() bool { return l.kind == quotation || l.kind == cited }

// markEarlier marks quotations and forwarded text. It returns where an earlier message begins that has no marks and takes the rest of the
// body, or len(lines).
func markEarlier(lines []line, reply bool) int {
	quoting := false
	for i := range lines {
		l := &lines[i]
		if !reply && (l.kind == history || l.kind == cited) {
			l.kind = written
		}
		if strings.HasPrefix(l.text, ">") && l.kind == written {
			l.kind = quotation
		}
		switch {
		case !quoting && len(l.text) < 100 && forwardLine.MatchString(l.text):
			for ; i < len(lines); i++ {
				lines[i].kind = attached
			}
			return len(lines)
		case l.kind == history:
			return i
		case l.isQuoted():
			if i == 0 || !lines[i-1].isQuoted() {
				for above := attribution(lines[:i]); above < i; above++ {
					lines[above].kind = cited
				}
				if isAttribution(l.text) {
					l.kind = cited
				}
			}
			quoting = true
		case !reply || l.kind != written:
		case headersAt(lines[i:]):
			for i > 0 && (lines[i-1].text == "" || ruler.MatchString(lines[i-1].text)) {
				i--
			}
			return i
		case mailbox.MatchString(l.text) && when.MatchString(l.text) && wrote.MatchString(l.text) && isAttribution(l.text) &&
			!slices.ContainsFunc(lines[i:min(len(lines), i+5)], func(l line) bool { return strings.HasPrefix(l.text, ">") }):
			return i
		}
	}
	return len(lines)
}

// attribution returns where the lines at the end begin that say who wrote what follows, or len(above). Mail programs break long ones.
func attribution(above []line) int {
	end := len(above)
	for end > 0 && above[end-1].text == "" {
		end--
	}
	text := ""
	for from := end - 1; from >= max(0, end-3) && above[from].text != "" && above[from].kind == written; from-- {
		if from < end-1 && strings.ContainsRune(".!?", lastRune(above[from].text)) {
			break
		}
		if text = above[from].text + " " + text; isAttribution(text) && when.MatchString(text) && strings.Count(text, "<") >= strings.Count(text, ">") {
			return from
		}
	}
	if end > 0 && above[end-1].kind == written && isAttribution(above[end-1].text) {
		return end - 1
	}
	return len(above)
}

// isAttribution reports whether a text ends with a colon and has two of these: a time, an address, and a word for "wrote".
func isAttribution(text string) bool {
	if len(text) > 500 || !colon.MatchString(text) {
		return false
	}
	dated, named, verb := when.MatchString(text), mailbox.MatchString(text), wrote.MatchString(text)
	return dated && (named || verb) || named && verb
}

// headersAt reports whether the headers of an earlier message begin here. A trip has "From", "To" and "Date" too, but neither a subject nor
// an e-mail address.
func headersAt(lines []line) bool {
	if !sender.MatchString(lines[0].text) {
		return false
	}
	found, subject, dated := 0, false, false
	for _, l := range lines[1:min(len(lines), 8)] {
		if header.MatchString(l.text) {
			found++
			subject, dated = subject || subjectLine.MatchString(l.text), dated || when.MatchString(l.text)
		}
	}
	return found >= 2 && (subject || dated && strings.Contains(lines[0].text, "@"))
}
