package document

import (
	"bytes"

	"github.com/yuin/goldmark/v2/ast"
	extast "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"
)

// CellBreak separates the lines of a table's cell, as on GitHub.
const CellBreak = "<br>"

// cellBreakParser reads a CellBreak that touches text on both sides. Any other one is text, because
// the table may be about HTML.
type cellBreakParser struct{}

func (cellBreakParser) Trigger() []byte { return []byte{'<'} }

func (cellBreakParser) Parse(block ast.Node, r text.Reader, _ parser.Context) ast.Node {
	_, segment := r.PeekLine()
	if !isCellBreak(block, r.Source(), segment.Start) {
		return nil
	}
	r.Advance(len(CellBreak))
	return literal("\n")
}

// isCellBreak reports whether a line break of a cell begins at an offset.
func isCellBreak(block ast.Node, source []byte, at int) bool {
	if block.Kind() != extast.KindTableCell {
		return false
	}
	cell := block.(*extast.TableCell).Source()[0]
	end := at + len(CellBreak)
	return cell.Start < at && end < cell.Stop && bytes.HasPrefix(source[at:], []byte(CellBreak)) &&
		source[at-1] > ' ' && source[end] > ' '
}
