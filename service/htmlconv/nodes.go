package htmlconv

import (
	"slices"
	"strings"

	"github.com/JohannesKaufmann/dom"
	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

var headings = []string{"h1", "h2", "h3", "h4", "h5", "h6"}

// is reports whether a node, which may be nil, is an element with one of the names.
func is(n *html.Node, names ...string) bool {
	return n != nil && n.Type == html.ElementNode && slices.Contains(names, n.Data)
}

// elements returns the descendants with one of the names, or all elements if there are no names.
func elements(root *html.Node, names ...string) []*html.Node {
	var all []*html.Node
	for n := range root.Descendants() {
		if n.Type == html.ElementNode && (len(names) == 0 || is(n, names...)) {
			all = append(all, n)
		}
	}
	return all
}

func newElement(name string) *html.Node {
	n := &html.Node{Type: html.ElementNode}
	rename(n, name)
	return n
}

func newText(text string) *html.Node { return &html.Node{Type: html.TextNode, Data: text} }

func rename(n *html.Node, name string) { n.Data, n.DataAtom = name, atom.Lookup([]byte(name)) }

// move makes a node the last child of parent.
func move(n, parent *html.Node) {
	dom.RemoveNode(n)
	parent.AppendChild(n)
}

// joinLines replaces the blocks and line breaks in an element with spaces.
func joinLines(parent *html.Node) {
	for _, n := range elements(parent) {
		if is(n, "br", "tr", "td", "th") || dom.NameIsBlockNode(n.Data) {
			rename(n, "span")
			n.InsertBefore(newText(" "), n.FirstChild)
			n.AppendChild(newText(" "))
		}
	}
}

// joinTexts joins adjacent text nodes, also across what the converter leaves out. The converter
// would copy the whole text for each piece.
func joinTexts(parent *html.Node) {
	var text strings.Builder
	var first *html.Node // of the adjacent text nodes
	for _, n := range dom.AllChildNodes(parent) {
		switch {
		case n.Type == html.CommentNode, is(n, "input", "link", "meta", "textarea"):
			parent.RemoveChild(n)
		case !isText(n):
			first = nil
			joinTexts(n)
		case first == nil:
			first = n
			text.Reset()
			text.WriteString(n.Data)
		default:
			text.WriteString(n.Data)
			first.Data = text.String()
			parent.RemoveChild(n)
		}
	}
}

func attribute(n *html.Node, key string) string {
	return strings.TrimSpace(dom.GetAttributeOr(n, key, ""))
}

func setAttribute(n *html.Node, key, value string) {
	n.Attr = slices.DeleteFunc(n.Attr, func(a html.Attribute) bool { return a.Key == key })
	n.Attr = append(n.Attr, html.Attribute{Key: key, Val: value})
}

// style returns the value of a CSS property of an element in lower case, or "".
func style(n *html.Node, property string) string {
	found := ""
	for declaration := range strings.SplitSeq(attribute(n, "style"), ";") {
		name, value, _ := strings.Cut(declaration, ":")
		if strings.EqualFold(strings.TrimSpace(name), property) {
			found, _, _ = strings.Cut(value, "!")
		}
	}
	return strings.ToLower(strings.TrimSpace(found))
}

func hasClass(n *html.Node, names ...string) bool {
	return slices.ContainsFunc(dom.GetClasses(n), func(class string) bool {
		return slices.Contains(names, class)
	})
}

// hasText reports whether there is more than white space below a node.
func hasText(parent *html.Node) bool {
	for n := range parent.Descendants() {
		if isText(n) && strings.TrimSpace(n.Data) != "" {
			return true
		}
	}
	return false
}
