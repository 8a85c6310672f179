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

// removeHidden removes what is no text for a reader. The attribute hidden does not count, because
// the closed tabs and answers of a page have it.
func removeHidden(root *html.Node) {
	for _, n := range elements(root) {
		switch {
		case is(n, "head", "title", "script", "style", "template", "noscript", "svg", "select", "xml"),
			style(n, "display") == "none" && !isCollapsed(n),
			style(n, "mso-element") == "comment-list", dom.HasClass(n, "MsoCommentReference"):
			dom.RemoveNode(n)
		case isPermalink(n):
			target := newElement("span") // links may name its id
			target.Attr = n.Attr
			dom.ReplaceNode(n, target)
		}
	}
}

// isCollapsed reports whether a hidden element follows what opens it, as an answer in a list
// of questions does. The title of the page opens nothing.
func isCollapsed(n *html.Node) bool {
	opener := dom.PrevSiblingElement(n)
	if opener == nil || is(opener, "h1") {
		return false
	}
	return is(opener, headings...) || is(opener, "button", "dt") || attribute(opener, "aria-expanded") != ""
}

// isPermalink reports whether a node is the sign that sites put beside a heading.
func isPermalink(n *html.Node) bool {
	return is(n, "a") && is(n.Parent, headings...) && len(elements(n, "img")) == 0 &&
		strings.Trim(dom.CollectText(n), "#¶§ \n\u200b\uf0c1") == ""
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
		case is(n, "sup"):
			raise(n)
		case is(n, "input") && attribute(n, "type") == "checkbox":
			box := "☐ "
			if _, checked := dom.GetAttribute(n, "checked"); checked {
				box = "☑ "
			}
			dom.ReplaceNode(n, newText(box))
		case is(n, "span") && style(n, "vertical-align") == "super":
			raise(n)
		}
	}
}

var superscripts = strings.NewReplacer("0", "⁰", "1", "¹", "2", "²", "3", "³", "4", "⁴",
	"5", "⁵", "6", "⁶", "7", "⁷", "8", "⁸", "9", "⁹", "-", "⁻")

// raise keeps raised digits apart, so that a price of 19 with the footnote 1 does not become 191.
func raise(sup *html.Node) {
	if strings.Trim(dom.CollectText(sup), "0123456789-,) ") != "" {
		return
	}
	for n := range sup.Descendants() {
		if n.Type == html.TextNode {
			n.Data = superscripts.Replace(n.Data)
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
