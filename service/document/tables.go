package document

import (
	"bytes"
	"regexp"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

var delimiterRow = regexp.MustCompile(`^ {0,3}(?:\|\s*)?:?-+:?\s*(?:\|\s*:?-+:?\s*)*\|?\s*$`)

// tableFinder passes only the lines of tables to goldmark, which would take the text below a table
// for rows, and drop the cells for which the header has no column.
type tableFinder struct{}

func (tableFinder) Transform(n *ast.Paragraph, r text.Reader, pc parser.Context) {
	parent := n.Parent()
	insert := func(lines []text.Segment) *ast.Paragraph {
		p := ast.NewParagraph()
		p.Lines().AppendAll(lines)
		p.SetBlankPreviousLines(n.HasBlankPreviousLines())
		parent.InsertBefore(parent, n, p)
		paragraphs.Close(p, r, pc) // removes an empty one
		return p
	}
	lines := n.Lines().Sliced(0, n.Lines().Len())
	done := 0
	for i := 0; i < len(lines); {
		length := tableLength(lines[i:], r.Source())
		if length > 0 {
			insert(lines[done:i])
			done = i + length
			extension.NewTableParagraphTransformer().Transform(insert(lines[i:done]), r, pc)
		}
		i += max(1, length)
	}
	n.Lines().SetSliced(done, len(lines))
}

// tableLength returns how many of the first lines are a table.
func tableLength(lines []text.Segment, source []byte) int {
	if len(lines) < 2 || !delimiterRow.Match(lines[1].Value(source)) {
		return 0
	}
	columns := countCells(lines[1].Value(source))
	for i, line := range lines {
		cells := countCells(line.Value(source))
		// Short rows are filled with empty cells, so their number has to be bounded.
		if cells == 0 || cells > columns || columns > 4*line.Len() {
			return i
		}
	}
	return len(lines)
}

// countCells returns 0 for a line without a bar.
func countCells(line []byte) int {
	line = bytes.ReplaceAll(line, []byte(`\|`), []byte("x"))
	if !bytes.ContainsRune(line, '|') {
		return 0
	}
	return 1 + bytes.Count(trimRow(line), []byte("|"))
}

// trimRow removes the bars at both ends of a row.
func trimRow(line []byte) []byte {
	line = bytes.TrimPrefix(bytes.Trim(line, " \t\n"), []byte("|"))
	return bytes.TrimSuffix(line, []byte("|"))
}
