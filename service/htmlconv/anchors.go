package htmlconv

import (
	"cmp"
	"net/url"
	"regexp"
	"strings"

	"golang.org/x/net/html"

	"parley/service/document"
)

// Anchors has the anchors of an article's headings, by their names in the source.
type Anchors map[string]string

// Find returns the anchor for the part of a link that follows "#", or "" if it names no heading.
func (a Anchors) Find(fragment string) string {
	name, _ := url.PathUnescape(fragment) // a malformed one names nothing
	return cmp.Or(a[name], a[strings.ToLower(name)])
}

// findAnchors collects the names of each heading: the ids on it, in it and directly before it, and
// its own words, by which links in Markdown name it.
func findAnchors(root *html.Node) Anchors {
	found := Anchors{}
	taken := document.Anchors{}
	var names []string // since the last text
	var visit func(n *html.Node)
	visit = func(n *html.Node) {
		if n.Type == html.TextNode && strings.TrimSpace(n.Data) != "" {
			names = nil
		}
		names = append(names, namesOf(n)...)
		if !is(n, headings...) {
			for child := range n.ChildNodes() {
				visit(child)
			}
			return
		}
		for _, inner := range elements(n) {
			names = append(names, namesOf(inner)...)
		}
		tidyHeading(n)
		words := headingWords(n)
		if words == "" {
			return
		}
		anchor := taken.Add(words)
		slug := strings.TrimPrefix(anchor, document.AnchorPrefix)
		found[slug] = cmp.Or(found[slug], anchor)
		found[anchor] = cmp.Or(found[anchor], anchor)
		for _, name := range names {
			found[name] = anchor
		}
		names = nil
	}
	visit(root)
	delete(found, "")
	return found
}

// namesOf returns the names by which a link can lead to a node. They may be empty.
func namesOf(n *html.Node) []string { return []string{attribute(n, "id"), attribute(n, "name")} }

// headingWords returns the plain text that a heading has in the article.
func headingWords(heading *html.Node) string {
	var words strings.Builder
	for n := range heading.Descendants() {
		if n.Type == html.TextNode {
			words.WriteString(n.Data)
		}
		words.WriteString(attribute(n, "alt"))
	}
	return strings.Join(strings.Fields(words.String()), " ")
}

// tidyHeading leaves single spaces between the words, because each space is in the anchor.
func tidyHeading(heading *html.Node) {
	for n := range heading.Descendants() {
		if is(n, "br") {
			rename(n, "span")
			n.AppendChild(newText(" "))
		}
		if n.Type == html.TextNode {
			n.Data = extraSpaces.ReplaceAllString(n.Data, " ")
		}
	}
}

// extraSpaces matches runs of spaces, and a no-break space that does not join two words.
var extraSpaces = regexp.MustCompile(`[\s\x{a0}]{2,}|^\x{a0}|\x{a0}$`)
