package htmlconv

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/JohannesKaufmann/dom"
	"golang.org/x/net/html"
)

// script is a way to write raised or lowered text.
type script struct {
	plain, shifted []rune // the characters that Unicode has in this position
	sign           string // precedes the text if Unicode lacks one of its characters
}

var (
	superscript = script{
		plain:   []rune("0123456789+-−–‑=(), abcdefghijklmnoprstuvwxyz"),
		shifted: []rune("⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁻⁻⁼⁽⁾, ᵃᵇᶜᵈᵉᶠᵍʰⁱʲᵏˡᵐⁿᵒᵖʳˢᵗᵘᵛʷˣʸᶻ"),
		sign:    "^",
	}
	subscript = script{
		plain:   []rune("0123456789+-−–‑=(), aehijklmnoprstuvx"),
		shifted: []rune("₀₁₂₃₄₅₆₇₈₉₊₋₋₋₋₌₍₎, ₐₑₕᵢⱼₖₗₘₙₒₚᵣₛₜᵤᵥₓ"),
		sign:    "_",
	}
)

var (
	// term matches an exponent, an index or the numbers of footnotes.
	term = regexp.MustCompile(`^(?:[\dA-Za-z+−–=().,/-]|, ){1,20}$|^[\d+−–‑-].{0,19}$`)
	// word matches what is clear without its position, as the end of "1st" is.
	word = regexp.MustCompile(`^[A-Za-z]{2,}|^[.,]+$`)
)

// isRaised reports whether an element is a superscript. Word can also raise text by a distance.
func isRaised(n *html.Node) bool {
	const minRaise = 3 // points; less only aligns a text
	points, _ := strconv.ParseFloat(strings.TrimSuffix(style(n, "mso-text-raise"), "pt"), 64)
	return is(n, "sup") || hasAlignment(n, "super") ||
		points >= minRaise && style(n, "position") == "relative"
}

func isLowered(n *html.Node) bool { return is(n, "sub") || hasAlignment(n, "sub") }

func hasAlignment(n *html.Node, value string) bool {
	return is(n, "span", "font") && style(n, "vertical-align") == value
}

// apply keeps the text of an element apart from the text before it, so that 10² does not become
// 102, and a price of 19 with the footnote 1 does not become 191.
func (s script) apply(n *html.Node) {
	text := plainText(n)
	if !term.MatchString(text) || word.MatchString(text) {
		return
	}
	pieces := dom.FindAllNodes(n, isText)
	if strings.Trim(text, string(s.plain)) != "" {
		marked := strings.Replace(dom.CollectText(n), text, s.sign+"("+text+")", 1)
		for _, piece := range pieces {
			piece.Data = ""
		}
		pieces[0].Data = marked
		return
	}
	for _, piece := range pieces {
		piece.Data = strings.Map(s.shift, piece.Data)
	}
}

func (s script) shift(r rune) rune {
	for i, plain := range s.plain {
		if plain == r {
			return s.shifted[i]
		}
	}
	return r
}
