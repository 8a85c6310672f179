package htmlconv

import (
	"strings"

	"github.com/JohannesKaufmann/dom"
	"golang.org/x/net/html"
)

// removeHidden removes what is no text for a reader, and accepts tracked changes.
func removeHidden(parent *html.Node, lost *losses) {
	for _, n := range dom.AllChildElements(parent) {
		kind, hidden := classifyHidden(n)
		if kind != "" && (kind == LostObject || hasText(n)) {
			lost.add(kind, n)
		}
		switch {
		case hidden:
			parent.RemoveChild(n)
		case isPermalink(n):
			target := newElement("span") // links may name its id
			target.Attr = n.Attr
			dom.ReplaceNode(n, target)
		default:
			removeHidden(n, lost)
		}
	}
}

// classifyHidden reports whether an element is left out, and what its author has to be told, if
// anything.
func classifyHidden(n *html.Node) (kind LossKind, hidden bool) {
	switch {
	case is(n, "head", "title", "script", "style", "template", "noscript", "xml", "annotation"),
		is(n, "svg") && len(elements(n, "text")) == 0, // an icon
		isCommentMark(n):
		return "", true
	case is(n, "svg", "select", "textarea", "canvas", "embed"):
		return LostObject, true
	case is(n, "object"):
		return LostObject, false // its content stands in for it
	case isComment(n):
		return LostComment, true
	case hasClass(n, "msoDel", "TrackChangeTextDeletion"),
		is(n, "del") && strings.HasPrefix(attribute(n, "cite"), "mailto:"):
		return LostChange, true // any other del element is struck text
	case hasClass(n, "msoIns", "TrackChangeTextInsertion"):
		return LostChange, false
	case isInvisible(n):
		return LostHidden, true
	}
	return "", false
}

// isCommentMark reports whether an element refers to a comment, in Word or Google Docs.
func isCommentMark(n *html.Node) bool {
	return hasClass(n, "MsoCommentReference", "msocomanchor", "msocomspan1") ||
		is(n, "a") && strings.HasPrefix(attribute(n, "id"), "cmnt_ref")
}

// isComment reports whether an element is a comment of Word, LibreOffice Calc or Google Docs.
func isComment(n *html.Node) bool {
	if is(n, "div") && is(n.FirstChild, "p") && is(n.FirstChild.FirstChild, "a") {
		return strings.HasPrefix(attribute(n.FirstChild.FirstChild, "href"), "#cmnt_ref")
	}
	return is(n, "comment") || strings.HasPrefix(style(n, "mso-element"), "comment")
}

// isInvisible reports whether the reader of the source cannot see an element. The attribute hidden
// does not count, because the closed tabs and answers of a page have it.
func isInvisible(n *html.Node) bool {
	if style(n, "display") != "none" && style(n, "visibility") != "hidden" {
		return false
	}
	return style(n, "mso-hide") != "" || !isCollapsed(n)
}

// isCollapsed reports whether a hidden element follows what opens it, as an answer in a list
// of questions does. The title of the page opens nothing.
func isCollapsed(n *html.Node) bool {
	opener := dom.PrevSiblingElement(n)
	if opener == nil || is(opener, "h1") {
		return false
	}
	return is(opener, headings...) || is(opener, "button", "dt") ||
		attribute(opener, "aria-expanded") != ""
}

// isPermalink reports whether a node is the sign that sites put beside a heading.
func isPermalink(n *html.Node) bool {
	return is(n, "a") && is(n.Parent, headings...) && len(elements(n, "img")) == 0 &&
		strings.Trim(dom.CollectText(n), "#¶§ \n\u200b\uf0c1") == ""
}
