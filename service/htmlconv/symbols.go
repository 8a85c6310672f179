package htmlconv

import (
	"cmp"
	"regexp"
	"strings"
	"unicode"

	"golang.org/x/net/html"
	"golang.org/x/text/encoding/charmap"
)

// unknownSymbol replaces a character of a symbol font that has no known equivalent. The letter
// that stands for it would look right and be wrong.
const unknownSymbol = '\uFFFD'

// symbolFont has the characters that a font shows for the codes 0 to 255.
type symbolFont map[byte]rune

// newSymbolFont makes a font of runs of characters, by the code of the first one.
func newSymbolFont(runs map[byte]string) symbolFont {
	font := symbolFont{}
	for code, run := range runs {
		for _, r := range run {
			font[code] = r
			code++
		}
	}
	return font
}

// symbolFonts has the fonts that show signs for letters, by their names in lower case. Where the
// exact sign is missing on many devices, as Wingdings' arrows are, a common one stands for it.
var symbolFonts = map[string]symbolFont{
	"symbol": newSymbolFont(map[byte]string{
		0x21: "!∀#∃%&∋()∗+,−./0123456789:;<=>?",
		0x40: "≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_",
		0x60: "‾αβχδεφγηιϕκλµνοπθρστυϖωξψζ{|}∼",
		0xA0: "€ϒ′≤⁄∞ƒ♣♦♥♠↔←↑→↓°±″≥×∝∂•÷≠≡≈…⏐⎯↵",
		0xC0: "ℵℑℜ℘⊗⊕∅∩∪⊃⊇⊄⊂⊆∈∉∠∇®©™∏√⋅¬∧∨⇔⇐⇑⇒⇓",
		0xE0: "◊⟨®©™∑",
		0xF1: "⟩∫",
	}),
	"wingdings": newSymbolFont(map[byte]string{
		0x21: "✏✂✁👓🔔📖🕯☎✆✉✉📪📫📬📭📁📂📄📄📄🗄⌛⌨🖱",
		0x3A: "💻🖴💾💾✇✍✍✌👌👍👎☜☞☝☟✋☺😐☹💣☠⚐🚩✈☼💧❄",
		0x6C: "●❍■□□❑❒⬧⧫◆❖⬥⌧⍓⌘❀✿❝❞",
		0x80: "⓪①②③④⑤⑥⑦⑧⑨⑩⓿❶❷❸❹❺❻❼❽❾❿",
		0x9E: "·•▪○○○◉◎○▪◻",
		0xAA: "✦★✶✴✹✵",
		0xD5: "⌫⌦◄➢▲▼",
		0xDF: "←→↑↓↖↗↙↘←→↑↓↖↗↙↘⇦⇨⇧⇩⇔⇳",
		0xFB: "✗✓☒☑",
	}),
	"wingdings 2":  newSymbolFont(map[byte]string{0x4F: "✗✓☒☑☒☒", 0xA3: "☐"}),
	"wingdings 3":  newSymbolFont(map[byte]string{0x21: "←→↑↓", 0x70: "▲▼△▽◀▶◁▷"}),
	"webdings":     newSymbolFont(map[byte]string{0x33: "◀▶▲▼", 0x61: "✓", 0x72: "✗"}),
	"zapfdingbats": newSymbolFont(map[byte]string{0x33: "✓✔✕✖✗✘"}),

	"zapf dingbats": {}, "monotype sorts": {}, "marlett": {}, "mt extra": {},
}

// decode returns what a font shows for a character. Programs write a code as the character of
// Windows-1252, or add U+F000 to it.
func (f symbolFont) decode(r rune) rune {
	code, encoded := charmap.Windows1252.EncodeRune(r)
	switch {
	case unicode.IsSpace(r):
		return r
	case r == 0xF020:
		return ' '
	case r < 0x100, r>>8 == 0xF0:
		code = byte(r)
	case !encoded:
		return r // the program has translated it already
	}
	return cmp.Or(f[code], unknownSymbol)
}

// beforeFamily matches the value of the property font up to the end of the size.
var beforeFamily = regexp.MustCompile(`^.*\d(?:pt|px|r?em|%)\S*\s+`)

// decodeSymbols replaces the text in symbol fonts with the characters that a reader sees.
// font is that of the parent, or nil for an ordinary one.
func decodeSymbols(n *html.Node, font symbolFont) {
	shorthand := beforeFamily.ReplaceAllString(style(n, "font"), "")
	families := cmp.Or(style(n, "font-family"), shorthand, strings.ToLower(attribute(n, "face")))
	if families != "" && families != "inherit" {
		first, _, _ := strings.Cut(families, ",")
		font = symbolFonts[strings.Trim(first, `"' `)]
	}
	if isText(n) && font != nil {
		n.Data = strings.Map(font.decode, n.Data)
	}
	for child := range n.ChildNodes() {
		decodeSymbols(child, font)
	}
}
