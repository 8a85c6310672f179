package text

import (
	"slices"

	"parley/engine/markup"
)

// codeParagraphs returns the text of an e-mail with a verification code. It repeats nothing that a
// customer has written, because anybody can have it sent to any address.
func (m *Mail) codeParagraphs(o markup.Renderer) []string {
	language, w := m.words()
	c := codeLanguages[language]
	code := m.Code
	if o.HTML {
		code = `<p dir="ltr" style="font-size:32px;font-weight:bold;letter-spacing:4px">` + code + "</p>"
	}
	all := []string{
		m.paragraph(o, w, c.enter), code, m.paragraph(o, w, c.warning), m.paragraph(o, w, "{signature}"),
	}
	return slices.DeleteFunc(all, func(p string) bool { return p == "" })
}

// codeWords are the texts of that e-mail in one language.
type codeWords struct{ subject, enter, warning string }

var codeLanguages = map[string]codeWords{
	"en": {
		"Your code for {inbox}",
		"Enter this code in your chat with {inbox}. It works for 10 minutes.",
		"Do not give it to anybody else. If you have not asked for it, ignore this e-mail.",
	},
	"de": {
		"Ihr Code für {inbox}",
		"Geben Sie diesen Code in Ihrem Chat mit {inbox} ein. Er gilt 10 Minuten.",
		"Geben Sie ihn nicht weiter. Wenn Sie ihn nicht angefordert haben, ignorieren Sie diese E-Mail.",
	},
	"pl": {
		"Twój kod do {inbox}",
		"Wpisz ten kod na czacie z {inbox}. Jest ważny przez 10 minut.",
		"Nie podawaj go nikomu innemu. Jeśli to nie Twoja prośba, zignoruj ten e-mail.",
	},
	"fr": {
		"Votre code pour {inbox}",
		"Saisissez ce code dans votre discussion avec {inbox}. Il est valable 10 minutes.",
		"Ne le donnez à personne d’autre. Si vous ne l’avez pas demandé, ignorez cet e-mail.",
	},
	"es": {
		"Tu código para {inbox}",
		"Escribe este código en tu chat con {inbox}. Es válido durante 10 minutos.",
		"No se lo des a nadie más. Si no lo has pedido, ignora este correo.",
	},
	"ar": {
		"رمزك لدى {inbox}",
		"أدخل هذا الرمز في محادثتك مع {inbox}. وهو صالح لمدة 10 دقائق.",
		"لا تعطه لأي شخص آخر. إذا لم تطلبه، فتجاهل هذه الرسالة.",
	},
}
