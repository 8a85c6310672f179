package template_test

import (
	"testing"

	"parley/engine/template"
)

func TestVersionForALanguage(t *testing.T) {
	const text = "Hallo\n[de-CH]\nGrüezi\n[fr]\nBonjour\n[zh-Hans]\n欢迎\n[zh-Hant]\n歡迎\n" +
		"[sr]\nЗдраво\n[es-419]\nHola\n[pt-BR]\nOlá\n[no]\nHei"
	for language, want := range map[string]string{
		"fr_FR":   "Bonjour",
		"de_CH":   "Grüezi",
		"de-DE":   "Hallo",
		"zh-TW":   "歡迎",
		"zh-CN":   "欢迎",
		"sr-Latn": "Здраво",
		"es-MX":   "Hola",
		"pt":      "Olá",
		"nb-NO":   "Hei",
		"":        "Hallo",
		"<b>":     "Hallo",
	} {
		got := template.Render(text, template.Values{Language: language})
		if got != want {
			t.Errorf("%q: got %q, want %q", language, got, want)
		}
	}
}
