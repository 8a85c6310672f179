package htmlconv

import (
	"strings"
	"unicode"

	"github.com/JohannesKaufmann/dom"
	"golang.org/x/net/html"

	"parley/service/document"
)

var marks = map[string]string{"del": "~~", "strong": "**", "em": "*"}

// avoidVisibleMarks changes each emphasis whose marks an article would show as text, because of the
// characters beside them. Bold and italic text becomes plain. Struck text has a meaning, so it is
// set apart by spaces, or else struck by Unicode.
func avoidVisibleMarks(root *html.Node) {
	for _, n := range elements(root, "del", "strong", "em") {
		// A change gives the previous emphasis another neighbour.
		for is(n, "del", "strong", "em") && n.Parent != nil && !is(n.Parent, "strong") {
			previous := n.PrevSibling
			if !showsMarks(n) {
				break
			}
			simplifyEmphasis(n)
			n = previous
		}
	}
}

func simplifyEmphasis(n *html.Node) {
	for _, italic := range elements(n, "em") {
		dom.UnwrapNode(italic)
	}
	if is(n, "del") {
		n.Parent.InsertBefore(newText(" "), n)
		n.Parent.InsertBefore(newText(" "), n.NextSibling)
	}
	if !showsMarks(n) {
		return
	}
	if is(n, "del") {
		strikeCharacters(n)
	}
	dom.UnwrapNode(n)
}

// showsMarks renders an emphasis between the characters beside it.
func showsMarks(n *html.Node) bool {
	before := []rune(" " + sample(n.PrevSibling))
	after := []rune(sample(n.NextSibling) + " ")
	beside := strings.NewReplacer("*", "/", "~", "/") // no emphasis may touch another one
	left := beside.Replace(string(before[len(before)-1]))
	right := beside.Replace(string(after[0]))
	return strings.ContainsAny(document.Text("a "+left+sample(n)+right), "*~")
}

// escaped stands for the characters that the converter may escape.
var escaped = strings.NewReplacer(
	"*", `\#`, "~", `\#`, "_", `\#`, "`", `\#`, "[", `\#`, `\`, `\#`, "\n", " ")

// sample returns roughly the Markdown of a node, which may be nil. Only emphasis has marks in it.
func sample(n *html.Node) string {
	switch {
	case n == nil, is(n, "br"), dom.NameIsBlockNode(dom.NodeName(n)):
		return ""
	case isText(n):
		return escaped.Replace(n.Data)
	case marks[n.Data] == "":
		return "#" // a link, a picture or code
	}
	var content strings.Builder
	for child := range n.ChildNodes() {
		content.WriteString(sample(child))
	}
	words := strings.TrimSpace(content.String())
	if words == "" {
		return content.String()
	}
	return strings.Replace(content.String(), words, marks[n.Data]+words+marks[n.Data], 1)
}

// strikeCharacters follows each visible character with a combining stroke.
func strikeCharacters(n *html.Node) {
	for _, piece := range dom.FindAllNodes(n, isText) {
		var struck strings.Builder
		for _, r := range piece.Data {
			struck.WriteRune(r)
			if !unicode.IsSpace(r) {
				struck.WriteRune('\u0336')
			}
		}
		piece.Data = struck.String()
	}
}
