package document

import (
	"bytes"
	"regexp"
	"slices"

	"github.com/yuin/goldmark/v2/ast"
	extast "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/text"
)

var delimiterRow = regexp.MustCompile(`^ {0,3}(?:\|\s*)?:?-+:?\s*(?:\|\s*:?-+:?\s*)*\|?\s*$`)

// newTable returns the table for lines that tableLength has accepted. goldmark's extension cannot
// be limited to these lines: it would take the text below a table for rows, and drop the cells for
// which the header has no column.
func newTable(lines []text.Segment, source []byte) *extast.Table {
	var columns []extast.Alignment
	for _, cell := range splitRow(lines[1], source) {
		columns = append(columns, alignmentOf(cell.Bytes(source)))
	}
	fill := func(row ast.Node, line text.Segment) ast.Node {
		contents := splitRow(line, source)
		for i, alignment := range columns {
			cell := extast.NewTableCell(extast.AlignNone)
			if i < len(contents) {
				cell.Alignment = alignment
				cell.AppendSource(contents[i])
			}
			row.AppendChild(cell)
		}
		return row
	}
	table, body := extast.NewTable(), extast.NewTableBody()
	table.AppendChild(fill(extast.NewTableHeader(), lines[0]))
	for _, line := range lines[2:] {
		body.AppendChild(fill(extast.NewTableRow(), line))
	}
	if body.HasChildren() {
		table.AppendChild(body)
	}
	return table
}

// splitRow returns the contents of the cells of a row, without the spaces around them.
func splitRow(line text.Segment, source []byte) []text.Segment {
	line = line.TrimLeftSpace(source).TrimRightSpace(source)
	row := source[line.Start:line.Stop]
	if bytes.HasSuffix(row, []byte("|")) && !bytes.HasSuffix(row, []byte(`\|`)) {
		line.Stop--
	}
	if source[line.Start] == '|' {
		line.Start++
	}
	var cells []text.Segment
	for start := line.Start; start < line.Stop; {
		stop := start
		for stop < line.Stop && (source[stop] != '|' || source[stop-1] == '\\') {
			stop++
		}
		cells = append(cells, text.NewSegment(start, stop).TrimLeftSpace(source).TrimRightSpace(source))
		start = stop + 1
	}
	return cells
}

// alignmentOf reads a cell of the delimiter row.
func alignmentOf(cell []byte) extast.Alignment {
	left, right := bytes.HasPrefix(cell, []byte(":")), bytes.HasSuffix(cell, []byte(":"))
	switch {
	case left && right:
		return extast.AlignCenter
	case left:
		return extast.AlignLeft
	case right:
		return extast.AlignRight
	}
	return extast.AlignNone
}

// rowsOf returns the header and the rows of a table.
func rowsOf(table *extast.Table) []ast.Node {
	rows := []ast.Node{table.FirstChild()}
	if body := table.FirstChild().NextSibling(); body != nil {
		rows = slices.AppendSeq(rows, body.Children())
	}
	return rows
}

// tableLength returns how many of the first lines are a table.
func tableLength(lines []text.Segment, source []byte) int {
	if len(lines) < 2 || !delimiterRow.Match(lines[1].Bytes(source)) {
		return 0
	}
	columns := countCells(lines[1].Bytes(source))
	for i, line := range lines {
		cells := countCells(line.Bytes(source))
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
	line = bytes.TrimPrefix(bytes.Trim(line, " \t\r\n"), []byte("|"))
	return bytes.TrimSuffix(line, []byte("|"))
}
