package rules

import (
	"cmp"
	"net/url"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/net/idna"
	"golang.org/x/text/language"
	"golang.org/x/text/language/display"

	"parley/engine/spelling"
)

// fold returns a text as it is compared. It is used for the value of a field and for that of a condition.
func (f Field) fold(text string) string {
	switch f {
	case Page:
		return strings.ReplaceAll(spelling.Phrase(shownAddress(text)), " ", "%20")
	case Language:
		tag := strings.ReplaceAll(spelling.Phrase(text), "_", "-")
		return cmp.Or(languageCodes[tag], tag)
	}
	return spelling.Phrase(text)
}

// encoded matches the parts of an address that stand for characters outside ASCII.
var encoded = regexp.MustCompile(`(?i)(?:%[89a-f][0-9a-f])+|\bxn--[a-z0-9-]+`)

// shownAddress returns the address of a page as the address bar of a browser shows it.
func shownAddress(address string) string {
	return encoded.ReplaceAllStringFunc(address, func(part string) string {
		decode := url.PathUnescape
		if part[0] != '%' {
			decode = idna.Lookup.ToUnicode
		}
		if shown, err := decode(part); err == nil && utf8.ValidString(shown) {
			return shown
		}
		return part
	})
}

// languageCodes has the codes of languages by their folded names: in the language itself, and in those of the console.
var languageCodes = func() map[string]string {
	namers := []display.Namer{
		display.Self, display.Arabic.Languages(), display.Polish.Languages(), display.Spanish.Languages(), display.French.Languages(),
		display.German.Languages(), display.English.Languages(),
	}
	codes := map[string]string{}
	for first := 'a'; first <= 'z'; first++ {
		for second := 'a'; second <= 'z'; second++ {
			code := string(first) + string(second)
			tag, err := language.All.Parse(code)
			if err != nil || tag.String() != code { // it is unknown, or replaced by another one
				continue
			}
			for _, namer := range namers {
				if name := spelling.Phrase(namer.Name(tag)); len(name) > len(code) {
					codes[name] = code
				}
			}
		}
	}
	return codes
}()

// isLanguage reports whether a folded value is a tag that browsers and mail programs send.
func isLanguage(tag string) bool {
	code, _, _ := strings.Cut(tag, "-")
	parsed, err := language.Raw.Parse(tag)
	base, _ := parsed.Base()
	return err == nil && base.String() == code
}
