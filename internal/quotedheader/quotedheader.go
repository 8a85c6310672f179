// Package quotedheader recognises the headers that mail programs write above a forwarded or an earlier
// message, in the text of an e-mail.
package quotedheader

import (
	"regexp"
	"slices"
	"strings"
)

var (
	// Sender matches the beginning of the header that names the sender. Most programs write it first.
	Sender = regexp.MustCompile(`^[\s*_]*(From|Von|De|Od|Da|Van|Från|Fra|Lähettäjä|Feladó|Kimden|Odosielateľ|` +
		`Odesílatel|Nadawca|Expéditeur|Remitente|От|Від|Από|مِ?ن|מאת|发件人|寄件者|差出人|` +
		`보낸 사람)[*_]*[\s\x{a0}]*[:：][*_]*`)

	// Subject matches the beginning of the header with the subject.
	Subject = regexp.MustCompile(`^[\s*_]*(Subject|Betreff|Objet|Sujet|Asunto|Assunto|Oggetto|Onderwerp|Temat|` +
		`Ämne|Emne|Aihe|Tárgy|Konu|Předmět|Predmet|Тема|Θέμα|الموضوع|נושא|主题|主旨|件名|` +
		`제목)[*_]*[\s\x{a0}]*[:：][*_]*`)

	// Any matches the beginning of any line that has the form of a header.
	Any = regexp.MustCompile(`^[\s*_]*[^\s:：*_][^:：]{0,24}[:：][*_]*(\s|$)`)
)

// maxLines is how far the other headers may be from that of the sender. Long headers are wrapped.
const maxLines = 8

// Index returns where the first block of headers begins, or -1. A trip has "From", "To" and "Date" too, but
// neither a subject nor an e-mail address.
func Index(lines []string) int {
	for at, line := range lines {
		if !Sender.MatchString(line) {
			continue
		}
		first := at // Thunderbird begins with the subject. A sentence that ends with a colon is no header.
		for first > max(0, at-maxLines) && hasValue(lines[first-1]) {
			first--
		}
		block := slices.Clone(lines[first:min(len(lines), at+maxLines)])
		block = slices.DeleteFunc(block, func(l string) bool { return !Any.MatchString(l) })
		if len(block) >= 3 && (strings.Contains(line, "@") || slices.ContainsFunc(block, Subject.MatchString)) {
			return first
		}
	}
	return -1
}

func hasValue(line string) bool {
	name := Any.FindString(line)
	return name != "" && strings.TrimSpace(line[len(name):]) != ""
}
