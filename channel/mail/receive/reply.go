package receive

import (
	"regexp"
	"slices"
	"strings"
)

// There are libraries that cut replies, but they return the text only, drop lines in the middle of it, and match with
// expressions that take seconds for some texts. What a customer writes must not get lost, so this code sorts each line into
// one of two texts, and knows the form of a repetition rather than the words of each language.

var (
	// forwarded is how subjects of forwarded messages begin. Their text is what the sender wants to show.
	forwarded = regexp.MustCompile(`(?i)^\s*(fwd?|wg|tr|rv|pd|i|vs|vl|vb|ilt|doorst|przek|пересл|转发|轉寄|إعادة توجيه)\s*[:：]`)

	// sender is the first line of the headers that Outlook, Exchange and phones put above the earlier message.
	sender = regexp.MustCompile(`^[*_]*(From|Von|De|Od|Da|Van|Från|Fra|Lähettäjä|Feladó|Kimden|Odosielateľ|Odesílatel|Nadawca|Expéditeur|Remitente|От|Від|Από|مِ?ن|מאת|发件人|寄件者|差出人|보낸 사람)[*_]*\s*[:：]`)
	header = regexp.MustCompile(`^[*_]*[^\s:：*_][^:：]{0,24}[:：][*_]*(\s|$)`)
	ruler  = regexp.MustCompile(`^(_{5,}|[-=]{2,}.{0,60}[-=]{2,})$`)

	// The line above a quotation, in any language: "On 20 Dec 2026 at 17:00, Anna <anna@example.com> wrote:"
	when  = regexp.MustCompile(`\d{1,2}[:.h]\d{2}|\d{4}`)
	colon = regexp.MustCompile(`[:：][*_]*\s*$`)

	// phone is the advertisement below messages from phones: "Sent from my iPhone", "Von meinem Samsung Galaxy gesendet".
	phone = regexp.MustCompile(`(?i)^(sent|get|von|gesendet|diese nachricht|envoyé|télécharge[rz]|obtene[rz]|enviado|wysłan[eo]|pobierz|inviato|verzonden|skickat|sendt|отправлено|أُ?رسل|تم الإرسال|发自|iPhoneから).{0,40}(iphone|ipad|android|galaxy|samsung|outlook|huawei|xiaomi|mobil|smartphone|手机|送信)`)
)

// split separates what the sender has written from signature and earlier messages. Answers between quoted lines stay
// together with these lines.
func split(lines []line, forward bool) (newer, older []line) {
	if forward {
		return lines, nil
	}
	mark(lines)
	end := len(lines)
	for i, l := range lines {
		if l.kind == history {
			end = i
			break
		}
	}
	first, last, regions := quotations(lines[:end])
	below := regions == 1 && !slices.ContainsFunc(lines[:first], line.isNew)
	hidden := func(i int) bool {
		switch {
		case i >= end || lines[i].kind == signature:
			return true
		case lines[i].kind != quotation:
			return false
		}
		// The quotation at the end, and the only one if the answer is below it.
		return i >= last || below
	}
	for i, l := range lines {
		if hidden(i) {
			older = append(older, l)
		} else {
			newer = append(newer, l)
		}
	}
	return newer, older
}

// quotations returns where the first quotation begins, where one begins after which nothing else is written (len(lines) if
// there is none), and how many there are.
func quotations(lines []line) (first, last, regions int) {
	first, last = len(lines), len(lines)
	inside := false
	for i, l := range lines {
		switch {
		case l.kind == quotation && !inside:
			inside, last = true, i
			first = min(first, i)
			regions++
		case l.isNew():
			inside, last = false, len(lines)
		}
	}
	return first, last, regions
}

// isNew reports whether the line has a text that the sender has written or attached.
func (l line) isNew() bool { return l.text != "" && (l.kind == written || l.kind == attached) }

// mark finds out which lines are repeated.
func mark(lines []line) {
	for i := range lines {
		if strings.HasPrefix(lines[i].text, ">") && lines[i].kind == written {
			lines[i].kind = quotation
		}
		if lines[i].kind == quotation {
			introduction(lines[:i])
		}
		if lines[i].kind == written && headersAt(lines[i:]) {
			for ; i >= 0 && (lines[i].kind != history) && (lines[i].text == "" || sender.MatchString(lines[i].text) || ruler.MatchString(lines[i].text)); i-- {
				lines[i].kind = history
			}
			break
		}
	}
	for i, l := range lines {
		switch {
		case l.kind == written && l.text == "--":
			closing(lines[i:])
		case l.kind == written && len(l.text) < 120 && phone.MatchString(l.text):
			lines[i].kind = signature
		}
	}
}

// introduction marks the lines directly above a quotation that say who wrote what follows, and when. Mail programs break
// long ones.
func introduction(above []line) {
	end := len(above)
	for end > 0 && above[end-1].text == "" {
		end--
	}
	text := ""
	for from := end - 1; from >= max(0, end-4) && above[from].text != "" && above[from].kind == written; from-- {
		text = above[from].text + " " + text
		if colon.MatchString(text) && when.MatchString(text) {
			for ; from < end; from++ {
				above[from].kind = quotation
			}
			return
		}
	}
	if end > 0 && above[end-1].kind == written && colon.MatchString(above[end-1].text) && strings.Contains(above[end-1].text, "@") {
		above[end-1].kind = quotation
	}
}

// closing marks a signature, which begins with a line "--". With many lines below it, that is a separator.
func closing(lines []line) {
	end := 0
	for end < len(lines) && lines[end].kind == written {
		if end++; end > 15 {
			return
		}
	}
	for i := range end {
		lines[i].kind = signature
	}
}

// headersAt reports whether the headers of an earlier message begin here.
func headersAt(lines []line) bool {
	if !sender.MatchString(lines[0].text) {
		return false
	}
	found := 0
	for _, l := range lines[1:min(len(lines), 8)] {
		if header.MatchString(l.text) {
			found++
		}
	}
	return found >= 2
}
