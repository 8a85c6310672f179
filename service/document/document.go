// Package document renders the Markdown of articles as HTML, as a message and as plain text.
package document

import (
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"
	"github.com/yuin/goldmark/v2/util"
)

// markdown parses the dialect that DESIGN.md describes. It has no parser for HTML.
var markdown = parser.New(
	parser.WithDefaultParsers(false),
	parser.WithBlockParsers(inOrder[parser.BlockParser](
		parser.NewThematicBreakParser(),
		guarded{parser.NewListParser(), opensList},
		itemParser{parser.NewListItemParser()},
		guarded{parser.NewATXHeadingParser(), opensHeading},
		guarded{parser.NewFencedCodeBlockParser(), opensCode},
		guarded{parser.NewBlockquoteParser(), opensQuote},
		paragraphParser{},
	)...),
	parser.WithInlineParsers(inOrder[parser.InlineParser](
		backslashParser{},
		codeParser{parser.NewCodeSpanParser()},
		linkParser{parser.NewLinkParser()},
		emphasisParser{},
		cellBreakParser{},
	)...),
)

// inOrder gives parsers the priorities with which goldmark asks them in the given order.
func inOrder[T any](parsers ...T) []util.PrioritizedValue[T] {
	var all []util.PrioritizedValue[T]
	for i, p := range parsers {
		all = append(all, util.Prioritized(p, i))
	}
	return all
}

// parse returns the tree of an article, and the source that its code refers to. All text outside
// of code is in textNodes, with its line breaks.
func parse(article string) (root ast.Node, source []byte) {
	source = []byte(strings.ReplaceAll(article, "\r\n", "\n"))
	root = markdown.Parse(source)
	mergeText(root, source)
	return root, source
}

// mergeText replaces each run of text nodes below a node by one textNode.
func mergeText(parent ast.Node, source []byte) {
	var run *textNode
	for n := range parent.Children() {
		value, isText := textOf(n, source)
		switch {
		case !isText:
			run = nil
			mergeText(n, source)
		case run == nil:
			run = literal(value)
			parent.ReplaceChild(n, run)
		default:
			run.value = append(run.value, value...)
			parent.RemoveChild(n)
		}
	}
}

// textOf returns the content of a text node, and false for any other node.
func textOf(n ast.Node, source []byte) (string, bool) {
	switch n := n.(type) {
	case *textNode:
		return string(n.value), true
	case *ast.Text:
		value := n.Value.Str(source) // as typed: entities are not decoded
		if n.HardLineBreak() && source[n.Value.Index().Stop] == '\\' {
			value += `\` // goldmark has taken it for the mark of a line break
		}
		if n.HardLineBreak() || n.SoftLineBreak() {
			value += "\n"
		}
		return value, true
	}
	return "", false
}

var kindText = ast.NewNodeKind("LiteralText")

// textNode is text that is shown as it is. Unlike ast.Text, it may have several lines.
type textNode struct {
	ast.BaseInline
	value []byte
}

func (*textNode) Kind() ast.NodeKind { return kindText }

func (n *textNode) Dump([]byte) *ast.NodeDump { return ast.NewNodeDump(n, nil) }

// literal returns a node that shows s as it is.
func literal(s string) *textNode {
	n := &textNode{value: []byte(s)}
	n.Init(n)
	return n
}

func setAttribute(n ast.Node, name, value string) {
	n.SetAttribute(name, text.NewMultiLineValueFromString(value, text.IdentityDecoder))
}

// descendants returns the nodes of a type below a node, in the order of the text.
func descendants[T ast.Node](parent ast.Node) []T {
	var all []T
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		if match, ok := n.(T); ok {
			all = append(all, match)
		}
		all = append(all, descendants[T](n)...)
	}
	return all
}
