package text

import (
	"cmp"
	"fmt"
	"html"
	"slices"
	"strings"

	"parley/engine/conversation"
	"parley/engine/markup"
)

// ratingMark precedes the domain in the Message-ID of an e-mail that asks for a rating.
const ratingMark = ".rating@"

// RatingID marks a result of MessageID as that of an e-mail that asks for a rating.
func RatingID(messageID string) string { return strings.Replace(messageID, "@", ratingMark, 1) }

// IsRatingID reports whether RatingID has made a Message-ID.
func (d Derive) IsRatingID(messageID string) bool {
	_, own := d.FromMessageIDs(messageID)
	return own && strings.Contains(messageID, ratingMark)
}

// ratingParagraphs returns the text of an e-mail that asks for a rating. It does not use the
// inbox's template, which is written to announce messages.
func (m *Mail) ratingParagraphs(o markup.Renderer) []string {
	language, w := m.words()
	r := ratingLanguages[language]
	rating := conversation.RatingWordsIn(language)
	all := []string{
		m.paragraph(o, w, "{hello}"),
		m.paragraph(o, w, r.resolved+" "+rating.Question),
		m.faces(o, rating),
	}
	if m.Answers {
		all = append(all, m.paragraph(o, w, r.unsolved))
	}
	all = append(all, m.paragraph(o, w, "{signature}"))
	return slices.DeleteFunc(all, func(p string) bool { return p == "" })
}

// Outlook lays out only tables. The faces are characters, because many programs block pictures.
const (
	facesTable = `<table role="presentation" cellspacing="6" style="width:100%%;max-width:420px">` +
		"<tr>\n%s\n</tr></table>"
	faceCell = `<td align="center" width="33%%" style="border:2px solid %s;border-radius:12px">` +
		`<a href="%s" style="display:block;padding:12px 4px;color:inherit;text-decoration:none">` +
		`<span aria-hidden="true" style="font-size:36px">%s</span><br>%s</a></td>`
)

// faces returns the three links, in the order that the chat has.
func (m *Mail) faces(o markup.Renderer, words conversation.RatingWords) string {
	var all []string
	for _, f := range words.Faces() {
		link := m.Link + "?score=" + f.Score
		if o.HTML {
			colour := cmp.Or(m.Colour, "#888888")
			all = append(all, fmt.Sprintf(faceCell, colour, html.EscapeString(link), f.Emoji, f.Label))
		} else {
			all = append(all, f.Emoji+" "+f.Label+"\n"+link)
		}
	}
	if o.HTML {
		return fmt.Sprintf(facesTable, strings.Join(all, "\n"))
	}
	return strings.Join(all, "\n\n")
}

// ratingWords are the texts of that e-mail in one language.
type ratingWords struct{ resolved, unsolved string }

var ratingLanguages = map[string]ratingWords{
	"en": {
		"We have marked your request {number} as resolved.",
		"If you still need help, answer this e-mail.",
	},
	"de": {
		"Wir haben Ihre Anfrage {number} als gelöst markiert.",
		"Wenn Sie noch Hilfe brauchen, antworten Sie auf diese E-Mail.",
	},
	"pl": {
		"Oznaczyliśmy Twoje zgłoszenie {number} jako rozwiązane.",
		"Jeśli nadal potrzebujesz pomocy, odpowiedz na ten e-mail.",
	},
	"fr": {
		"Nous avons marqué votre demande {number} comme résolue.",
		"Si vous avez encore besoin d’aide, répondez à cet e-mail.",
	},
	"es": {
		"Hemos marcado tu solicitud {number} como resuelta.",
		"Si todavía necesitas ayuda, responde a este correo.",
	},
	"ar": {
		"سجّلنا طلبك {number} على أنه محلول.",
		"إذا كنت لا تزال بحاجة إلى المساعدة، فأجب على هذه الرسالة.",
	},
}
