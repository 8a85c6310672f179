package htmlconv

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/JohannesKaufmann/dom"
	"golang.org/x/net/html"
)

var inlineCode = []string{"code", "kbd", "samp", "tt", "var"}

// inlineStyles are the elements of which at most an emphasis remains.
var inlineStyles = strings.Fields(
	"span font u o:p b strong i em s del strike ins mark small big sup sub abbr cite time wbr")

// emphasis is how a text looks, as far as Markdown can say it.
type emphasis struct {
	bold, italic, struck bool
	heading              bool // the text is bold without marks
}

// within returns the emphasis inside an element. A style overrides the element's name: Google Docs
// puts all that is copied into a b element of normal weight.
func (e emphasis) within(n *html.Node) emphasis {
	e.heading = e.heading || is(n, headings...) || is(n, "th")
	e.bold = e.bold || is(n, "b", "strong")
	e.italic = e.italic || is(n, "i", "em")
	e.struck = e.struck || is(n, "s", "del", "strike") ||
		strings.Contains(style(n, "text-decoration")+style(n, "text-decoration-line"), "line-through")
	weight := style(n, "font-weight")
	number, err := strconv.Atoi(weight)
	switch {
	case err == nil:
		e.bold = number >= 600
	case weight == "normal", weight == "bold", weight == "bolder":
		e.bold = weight != "normal"
	}
	switch style(n, "font-style") {
	case "italic", "oblique":
		e.italic = true
	case "normal":
		e.italic = false
	}
	return e
}

// tags returns the elements for an emphasis, the outermost first.
func (e emphasis) tags() (names []string) {
	if e.struck {
		return []string{"del"} // further marks would often be shown as text
	}
	if e.bold && !e.heading {
		names = append(names, "strong")
	}
	if e.italic {
		names = append(names, "em")
	}
	return names
}

// rebuildEmphasis replaces all inline styling with one element around each run of text.
func rebuildEmphasis(root *html.Node) {
	restyle(root, root, emphasis{})
	for _, n := range elements(root, "del", "strong", "em") {
		if is(n, "em") && (insideWord(n) || is(n.Parent, "strong") && insideWord(n.Parent)) {
			dom.UnwrapNode(n) // articles have no italics inside a word
			continue
		}
		if !is(n, "del") { // the sign of a struck price stays struck
			freePunctuation(n)
		}
	}
	for _, n := range slices.Backward(elements(root, "del", "strong", "em")) {
		if !hasText(n) {
			dom.UnwrapNode(n)
		}
	}
	joinTexts(root)
	avoidVisibleMarks(root)
	for _, n := range elements(root, "strong", "em") {
		if is(n.PrevSibling, "strong", "em") { // the converter would give both the style of the first
			n.Parent.InsertBefore(newElement("wbr"), n)
		}
	}
}

// padding matches no-break spaces that indent or fill, and not one between a number and its unit.
var padding = regexp.MustCompile(`[\s\x{a0}]{2,}|^\x{a0}|\x{a0}$`)

// wrapped matches a line feed inside a script that has no spaces.
var wrapped = regexp.MustCompile(`([\p{Han}\x{3001}-\x{30ff}，])\n *([\p{Han}\x{3001}-\x{30ff}])`)

// restyle moves the content of from to the end of to, which may be the same node.
func restyle(from, to *html.Node, e emphasis) {
	children := dom.AllChildNodes(from)
	for _, n := range children {
		from.RemoveChild(n)
	}
	for _, n := range children {
		switch {
		case n.Type == html.TextNode && n.Data != "":
			n.Data = padding.ReplaceAllString(wrapped.ReplaceAllString(n.Data, "$1$2"), " ")
			appendText(to, n, e)
		case n.Type != html.ElementNode:
		case is(n, "pre"), is(n, inlineCode...):
			if e.struck { // code can have no marks
				strikeCharacters(n)
			}
			to.AppendChild(n)
		case is(n, inlineStyles...):
			restyle(n, to, e.within(n))
		default:
			to.AppendChild(n)
			restyle(n, n, e.within(n))
		}
	}
}

func appendText(parent, text *html.Node, e emphasis) {
	for _, name := range e.tags() {
		if !is(parent.LastChild, name) {
			parent.AppendChild(newElement(name))
		}
		parent = parent.LastChild
	}
	parent.AppendChild(text)
}

func isPunctuation(r rune) bool { return unicode.IsPunct(r) || unicode.IsSymbol(r) }

func isWordPart(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) }

func isText(n *html.Node) bool { return n != nil && n.Type == html.TextNode }

// freePunctuation moves punctuation out of an emphasis where a letter touches it from outside.
// Markdown would show the marks of "**Note:**text", which is usual in scripts without spaces.
// The same applies beside a link or code.
func freePunctuation(n *html.Node) {
	if isText(n.LastChild) && (precedesLetter(n) || isLinkOrCode(n.NextSibling)) {
		text := n.LastChild.Data
		n.LastChild.Data = strings.TrimRightFunc(text, isPunctuation)
		insertText(text[len(n.LastChild.Data):], n.NextSibling)
	}
	if isText(n.FirstChild) && (followsLetter(n) || isLinkOrCode(n.PrevSibling)) {
		text := n.FirstChild.Data
		n.FirstChild.Data = strings.TrimLeftFunc(text, isPunctuation)
		insertText(strings.TrimSuffix(text, n.FirstChild.Data), n)
	}
}

func insertText(text string, before *html.Node) {
	if text != "" {
		before.Parent.InsertBefore(newText(text), before)
	}
}

func isLinkOrCode(n *html.Node) bool { return is(n, "a") || is(n, inlineCode...) }

func insideWord(n *html.Node) bool { return followsLetter(n) || precedesLetter(n) }

// followsLetter reports whether the text of an element follows a letter without a space.
func followsLetter(n *html.Node) bool {
	if n.PrevSibling == nil {
		return false
	}
	outside, _ := utf8.DecodeLastRuneInString(dom.CollectText(n.PrevSibling))
	inside, _ := utf8.DecodeRuneInString(dom.CollectText(n))
	return isWordPart(outside) && !unicode.IsSpace(inside)
}

// precedesLetter reports whether a letter follows the text of an element without a space.
func precedesLetter(n *html.Node) bool {
	if n.NextSibling == nil {
		return false
	}
	inside, _ := utf8.DecodeLastRuneInString(dom.CollectText(n))
	outside, _ := utf8.DecodeRuneInString(dom.CollectText(n.NextSibling))
	return isWordPart(outside) && !unicode.IsSpace(inside)
}
