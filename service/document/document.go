// Package document renders the Markdown of articles as HTML, as a message and as plain text.
package document

import (
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// markdown parses the dialect that DESIGN.md describes. It has no parser for HTML.
var markdown = parser.NewParser(
	parser.WithBlockParsers(
		util.Prioritized(parser.NewThematicBreakParser(), 1),
		util.Prioritized(guarded{parser.NewListParser(), opensList}, 2),
		util.Prioritized(itemParser{parser.NewListItemParser()}, 3),
		util.Prioritized(guarded{parser.NewATXHeadingParser(), opensHeading}, 4),
		util.Prioritized(guarded{parser.NewFencedCodeBlockParser(), opensCode}, 5),
		util.Prioritized(guarded{parser.NewBlockquoteParser(), opensQuote}, 6),
		util.Prioritized(paragraphs, 7),
	),
	parser.WithInlineParsers(
		util.Prioritized(backslashParser{}, 1),
		util.Prioritized(codeParser{parser.NewCodeSpanParser()}, 2),
		util.Prioritized(linkParser{parser.NewLinkParser()}, 3),
		util.Prioritized(emphasisParser{}, 4),
		util.Prioritized(cellBreakParser{}, 5),
	),
	parser.WithParagraphTransformers(util.Prioritized(tableFinder{}, 1)),
	parser.WithASTTransformers(util.Prioritized(extension.NewTableASTTransformer(), 1)),
)

// parse returns the tree of an article, and the source that its code refers to. All text outside
// of code is in ast.String nodes, with its line breaks.
func parse(article string) (root ast.Node, source []byte) {
	source = []byte(strings.ReplaceAll(article, "\r\n", "\n"))
	root = markdown.Parse(text.NewReader(source))
	mergeText(root, source)
	return root, source
}

// mergeText replaces each run of text nodes below a node by one ast.String.
func mergeText(parent ast.Node, source []byte) {
	var run *ast.String
	for _, n := range children(parent) {
		value, isText := textOf(n, source)
		switch {
		case !isText:
			run = nil
			if n.Kind() != ast.KindCodeSpan {
				mergeText(n, source)
			}
		case run == nil:
			run = literal(value)
			parent.ReplaceChild(parent, n, run)
		default:
			run.Value = append(run.Value, value...)
			parent.RemoveChild(parent, n)
		}
	}
}

// textOf returns the content of a text node, and false for any other node.
func textOf(n ast.Node, source []byte) (string, bool) {
	switch n := n.(type) {
	case *ast.String:
		return string(n.Value), true
	case *ast.Text:
		value := string(n.Value(source))
		if n.HardLineBreak() && source[n.Segment.Stop] == '\\' {
			value += `\` // goldmark has taken it for the mark of a line break
		}
		if n.HardLineBreak() || n.SoftLineBreak() {
			value += "\n"
		}
		return value, true
	}
	return "", false
}

// literal returns a node that shows s as it is.
func literal(s string) *ast.String { return ast.NewString([]byte(s)) }

// children returns the children of a node in a slice, so that the caller can move them.
func children(parent ast.Node) []ast.Node {
	var all []ast.Node
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		all = append(all, n)
	}
	return all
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
