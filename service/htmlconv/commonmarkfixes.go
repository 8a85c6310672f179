package htmlconv

import (
	"github.com/yuin/goldmark/v2/ast"
	extast "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"
)

// textAboveTable replaces the text that touches the top of a table by a copy. That tells goldmark
// that the paragraph has ended. Otherwise "---" below the table would make the text a heading, and
// move it below the table.
type textAboveTable struct{}

func (textAboveTable) Transform(n *ast.Paragraph, _ text.Reader, _ parser.Context) {
	if _, ok := n.NextSibling().(*extast.Table); !ok {
		return
	}
	ended := ast.NewParagraph()
	ended.SetSource(n.Source())
	ended.SetBlankPreviousLines(n.HasBlankPreviousLines())
	n.Parent().ReplaceChild(n, ended)
}

// firstFootnotes keeps the first definition of each footnote, as GitHub does. goldmark would show
// the last one.
type firstFootnotes struct{}

func (firstFootnotes) Transform(root *ast.Document, r text.Reader, _ parser.Context) {
	defined := map[string]bool{}
	var visit func(parent ast.Node)
	visit = func(parent ast.Node) {
		for n := range parent.Children() {
			visit(n)
			footnote, ok := n.(*extast.FootnoteDefinition)
			if !ok {
				continue
			}
			label := footnote.Label.Str(r.Source())
			if defined[label] {
				parent.RemoveChild(n)
			}
			defined[label] = true
		}
	}
	visit(root)
}
