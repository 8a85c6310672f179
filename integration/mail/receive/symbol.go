package receive

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/net/html"
)

// symbolFont draws other signs than the characters say. Outlook and Word write a smiley as J in Wingdings, and µ as m in Symbol.
type symbolFont struct{ written, drawn []rune }

var symbolFonts = map[string]*symbolFont{
	"wingdings": {[]rune("JKLCDßàçèüûþý¨o§Ø"), []rune("🙂😐🙁👍👎←→←→✓✗☑☒☐☐▪➢")},
	"symbol":    {[]rune("abgdelmpswDSW£³¹»´®"), []rune("αβγδελμπσωΔΣΩ≤≥≠≈×→")},
}

// fontOf returns the symbol font of an element's content, or nil. around is that of its parent.
func fontOf(n *html.Node, around *symbolFont) *symbolFont {
	name, _, _ := strings.Cut(cmp.Or(property(n, "font-family"), strings.ToLower(attribute(n, "face"))), ",")
	if name == "" {
		return around
	}
	return symbolFonts[strings.Trim(name, `"' `)]
}

// draw returns the sign for a text of one character. Longer texts stay as they are, because they are words that got the font by accident.
// f may be nil.
func (f *symbolFont) draw(text string) string {
	if sign := strings.TrimSpace(text); f != nil && utf8.RuneCountInString(sign) == 1 {
		if at := slices.Index(f.written, lastRune(sign)); at >= 0 {
			return strings.Replace(text, sign, string(f.drawn[at]), 1)
		}
	}
	return text
}
