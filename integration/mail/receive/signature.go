package receive

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

const maxSignature = 15 // lines

// The advertisement below messages from phones consists of these words only: "Sent from my iPhone", "Von meinem Samsung Galaxy gesendet".
const (
	footerStart  = `sent (from|via|with|using)|get|von mein(em|er)(/meiner)?|gesendet (von|mit)|diese nachricht wurde von|envoyé (de|depuis|à partir)|télécharge[rz]|obten(er|ez|ir)|enviado (desde|do|de)|wysłan[eo] z|pobierz|inviato da|verzonden (vanaf|met)|verstuurd vanaf|skickat från|sendt fra|отправлено (с|из)|(أُ?رسلت?|تم الإرسال) من`
	footerDevice = `iphone'?[aа]?|ipad'?a?|android|galaxy|samsung|outlook|huawei|xiaomi|ios|smartphone|smartfona|mobile|mobiltelefon|yahoo`
	footerFiller = `my|the|for|on|mail|phone|device|tablet|meinem|für|gesendet|gerät|mit|mon|de|d’|pour|appareil|mi|meu|para|mojego|aplikacj[ęi]|programu?|dla|systemu|mijn|min|моего|для|هاتف|جهاز|الـ|الخاص|بي|[a-z]?\d+`
)

var (
	phoneFooter = regexp.MustCompile(`(?i)^((` + footerStart + `)( (` + footerFiller + `))* (` + footerDevice + `)([ -](` + footerDevice + `|` + footerFiller + `))*\.?|发自我的 ?(iphone|ipad|.{0,4}手机)|(iphone|ipad)から送信)$`)
	// linkMarks are the target of a link and the marks around words.
	linkMarks = regexp.MustCompile(`\]\([^)]*\)|<https?:[^>]*>|[\[*_\x{200e}\x{200f}]`)
)

// markSignatures marks signatures and the footers of phones. People type into the element of a signature and divide topics by "--", so a block
// with a sentence is none.
func markSignatures(lines []line) {
	for i := 0; i < len(lines); i++ {
		l := lines[i]
		if l.kind == written && len(l.text) < 200 && phoneFooter.MatchString(strings.TrimSpace(linkMarks.ReplaceAllString(l.text, ""))) {
			lines[i].kind = signature
			continue
		}
		if l.kind != signature && (l.kind != written || l.text != "--") {
			continue
		}
		end := i + 1
		for end < len(lines) && (lines[end].kind == l.kind || lines[end].text == "") && (l.kind == signature || lines[end].text != "--") {
			end++
		}
		kind := signature
		if block := trimmed(lines[i:end]); l.kind == written && len(block) > maxSignature || slices.ContainsFunc(block, line.isSentence) {
			kind = written
		}
		for ; i < end; i++ {
			lines[i].kind = kind
		}
		i--
	}
}

// isSentence reports whether a line reads like a sentence rather than like a name, a title or an address: it asks something, has several words
// without a capital, or has one and ends like a sentence.
func (l line) isSentence() bool {
	text := strings.TrimSpace(linkMarks.ReplaceAllString(l.text, ""))
	if strings.ContainsAny(text, "。？！؟") || strings.Contains(text+" ", "? ") {
		return true
	}
	body := strings.TrimRight(text, ".!")
	small, ends := 0, false
	for word := range strings.FieldsSeq(body) {
		word = strings.TrimSuffix(word, ",")
		first, size := utf8.DecodeRuneInString(word)
		if len(word) > size && !unicode.IsUpper(first) && !strings.ContainsFunc(word, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsMark(r) }) {
			small++
			ends = ends || body != text && len(word) > 2 // not "Head of Sales, Acme Ltd."
		}
	}
	return small >= 3 || ends
}
