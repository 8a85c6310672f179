package locale_test

import (
	"strings"
	"testing"

	"parley/engine/locale"
)

func TestTags(t *testing.T) {
	for _, c := range []struct{ tag, normal, written, direction string }{
		{"fr_FR", "fr-FR", "fr", "ltr"},
		{"DE_at.UTF-8", "de-AT", "de", "ltr"},
		{"zh-TW", "zh-TW", "zh-Hant", "ltr"},
		{"zh", "zh", "zh-Hans", "ltr"},
		{"sr-Latn-RS", "sr-Latn-RS", "sr-Latn", "ltr"},
		{"iw", "he", "he", "rtl"},
		{"ur", "ur", "ur", "rtl"},
		{"arn", "arn", "arn", "ltr"},
		{"", "", "", "auto"},
		{"<b>", "", "", "auto"},
	} {
		got := [3]string{locale.Normalize(c.tag), locale.Written(c.tag), locale.Direction(c.tag)}
		if want := [3]string{c.normal, c.written, c.direction}; got != want {
			t.Errorf("%q: %q, want %q", c.tag, got, want)
		}
	}
}

func TestMatch(t *testing.T) {
	for _, c := range []struct{ name, available, wanted, want string }{
		{"an underscore", "en fr", "fr_FR", "fr"},
		{"the region", "pt pt-PT pt-BR", "pt-BR", "pt-BR"},
		{"the nearest region", "es-ES es-MX", "es-AR", "es-MX"},
		{"the script of a region", "zh-CN zh-TW", "zh-HK", "zh-TW"},
		{"another script", "zh-CN", "zh-TW", ""},
		{"Norwegian", "en no", "nb-NO", "no"},
		{"a related language", "no de", "da,de;q=0.5", "de"},
		{"weights", "en de", "en;q=0.3,de;q=0.8", "de"},
		{"an invalid entry", "en de", "???,de;q=0.8", "de"},
		{"the second wish", "en de", "nl de en", "de"},
		{"no language", "en", "* und", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			got, ok := locale.Match(strings.Fields(c.available), strings.Fields(c.wanted)...)
			if got != c.want || ok != (c.want != "") {
				t.Errorf("%q, %v, want %q", got, ok, c.want)
			}
		})
	}
}
