package htmlconv

import (
	"strconv"
	"strings"

	"github.com/JohannesKaufmann/dom"
	"golang.org/x/net/html"
)

// mainContent returns a page without what its site puts around every page.
func mainContent(root *html.Node) *html.Node {
	for _, n := range elements(root) {
		if is(n, "nav") || attribute(n, "role") == "navigation" {
			dom.RemoveNode(n)
		}
	}
	for _, n := range elements(root) {
		if is(n, "main") || attribute(n, "role") == "main" {
			return n
		}
	}
	if found := elements(root, "article"); len(found) == 1 {
		return found[0]
	}
	for _, n := range elements(root, "header", "footer") {
		if is(n.Parent, "body") && len(elements(n, "h1")) == 0 {
			dom.RemoveNode(n)
		}
	}
	return root
}

// rewriteBlocks gives blocks the elements that the converter knows.
func rewriteBlocks(root *html.Node) {
	for _, n := range elements(root) {
		level, _ := strconv.Atoi(attribute(n, "aria-level"))
		switch {
		case is(n, "p") && dom.HasClass(n, "MsoTitle"):
			rename(n, "h1")
		case attribute(n, "role") == "heading" && level >= 1 && level <= len(headings):
			rename(n, headings[level-1])
		case is(n, "dt", "summary"):
			rename(n, "p")
			setAttribute(n, "style", "font-weight:bold")
		case is(n, "v:imagedata"): // Word may write a picture only as a shape
			picture := newElement("img")
			setAttribute(picture, "src", attribute(n, "src"))
			n.Parent.InsertBefore(picture, n)
		case isRaised(n):
			superscript.apply(n)
		case isLowered(n):
			subscript.apply(n)
		case is(n, "input") && attribute(n, "type") == "checkbox":
			_, checked := dom.GetAttribute(n, "checked")
			dom.ReplaceNode(n, newText(checkbox(checked)+" "))
		}
	}
}

// titleHeading returns the heading that names the whole text, or nil.
func titleHeading(root *html.Node) *html.Node {
	all := elements(root, headings...)
	if len(all) == 0 {
		return nil
	}
	first := all[0]
	leads := strings.HasPrefix(plainText(root), plainText(first))
	alone := len(elements(root, first.Data)) == 1
	if leads && alone || is(first, "h1") && (leads || alone) {
		return first
	}
	return nil
}

func plainText(n *html.Node) string {
	return strings.Join(strings.Fields(dom.CollectText(n)), " ")
}
