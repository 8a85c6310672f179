package htmlconv

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"github.com/JohannesKaufmann/dom"
	"golang.org/x/net/html"
)

// LossKind says what an article cannot keep. The values are part of the protocol.
type LossKind string

// The kinds of loss. Pictures are not among them, because Options.Picture decides about those.
const (
	LostSymbol    LossKind = "symbol"         // a character of a special font has no equivalent
	LostChange    LossKind = "tracked_change" // a tracked change is accepted
	LostComment   LossKind = "comment"        // a reviewer's comment is left out
	LostHidden    LossKind = "hidden_text"    // hidden text is left out
	LostMerge     LossKind = "merged_cell"    // a merged cell is divided
	LostTable     LossKind = "table"          // a table becomes paragraphs
	LostNumbering LossKind = "numbering"      // a list gets decimal numbers in place of its own
	LostFormula   LossKind = "formula"        // a formula loses its layout
	LostObject    LossKind = "object"         // a drawing, a player or a field is left out
	LostLink      LossKind = "link"           // a link becomes text
	LostColour    LossKind = "colour"         // a colour or a highlight is removed
)

// Loss counts the places at which the text differs from its source in one way.
type Loss struct {
	Kind    LossKind
	Count   int
	Example string // the words at the first place; may be empty
}

// maxExample is the length of Loss.Example in code points.
const maxExample = 60

// losses has one entry for each kind that has occurred.
type losses []Loss

// add counts a loss at a node.
func (l *losses) add(kind LossKind, n *html.Node) {
	for i := range *l {
		if (*l)[i].Kind == kind {
			(*l)[i].Count++
			return
		}
	}
	words := clone(n, new(int))
	joinLines(words)
	example := []rune(plainText(words))
	if len(example) > maxExample {
		example = append(example[:maxExample-1], '…')
	}
	*l = append(*l, Loss{Kind: kind, Count: 1, Example: string(example)})
}

// findLosses counts what the later steps drop or cannot show. marked says that an ancestor's colour
// is counted already, or is only that of the page's design.
func findLosses(n *html.Node, marked bool, lost *losses) {
	switch {
	case isText(n) && strings.ContainsFunc(n.Data, isUnknownSymbol):
		lost.add(LostSymbol, blockOf(n))
	case is(n, "math"):
		lost.add(LostFormula, n)
	case is(n, "a", "pre", "th", "thead"), is(n, headings...), is(n, inlineCode...):
		marked = true
	case !marked && isColoured(n):
		lost.add(LostColour, n)
		marked = true
	}
	for child := range n.ChildNodes() {
		findLosses(child, marked, lost)
	}
}

func isUnknownSymbol(r rune) bool { return r == unknownSymbol || unicode.Is(unicode.Co, r) }

// blockOf returns the paragraph or the cell around a node.
func blockOf(n *html.Node) *html.Node {
	for n.Parent != nil && !is(n, "td", "th") && !dom.NameIsBlockNode(dom.NodeName(n)) {
		n = n.Parent
	}
	return n
}

// isColoured reports whether a text or a cell stands out by a colour, which may have a meaning.
func isColoured(n *html.Node) bool {
	if !is(n, "span", "font", "p", "td", "tr", "b", "strong", "i", "em") {
		return is(n, "mark")
	}
	background := style(n, "background") + style(n, "background-color") + attribute(n, "bgcolor")
	coloured := isVivid(background) || isVivid(style(n, "color")+attribute(n, "color"))
	return coloured && (is(n, "td") || hasText(n))
}

var (
	vividName = regexp.MustCompile(`^(red|green|lime|blue|yellow|orange|fuchsia|aqua|purple)\b`)
	hexColour = regexp.MustCompile(`^#(\w\w)(\w\w)(\w\w)`)
	rgbColour = regexp.MustCompile(`^rgba?\((\d+), *(\d+), *(\d+)`)
)

// isVivid reports whether a colour of CSS is far from any grey.
func isVivid(colour string) bool {
	const minSpread = 100 // between the strongest and the weakest channel, of 255
	channels, base := hexColour.FindStringSubmatch(colour), 16
	if channels == nil {
		channels, base = rgbColour.FindStringSubmatch(colour), 10
	}
	if channels == nil {
		return vividName.MatchString(colour)
	}
	var lowest, highest int64 = 255, 0
	for _, channel := range channels[1:] {
		value, _ := strconv.ParseInt(channel, base, 0) // a malformed one counts as 0
		lowest, highest = min(lowest, value), max(highest, value)
	}
	return highest-lowest >= minSpread
}

// warnings has the losses that can change the meaning of an imported page.
var warnings = map[LossKind]string{
	LostSymbol:    "a symbol is not known",
	LostChange:    "a tracked change is accepted",
	LostTable:     "a table becomes paragraphs",
	LostNumbering: "a list gets other numbers",
	LostFormula:   "a formula loses its layout",
	LostObject:    "a drawing, a player or a field is left out",
}

// Warnings describes the losses that an import names.
func (r Result) Warnings() (all []string) {
	for _, loss := range r.Losses {
		text := warnings[loss.Kind]
		if text == "" {
			continue
		}
		if loss.Example != "" {
			text += ", first at " + strconv.Quote(loss.Example)
		}
		all = append(all, text)
	}
	return all
}
