package receive

import (
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

const (
	maxColumns   = 50
	maxCellLines = 3 // a table with longer cells arranges a page, unless it has headings or borders
)

// table writes a table of values with one line for each row, and reports whether it is one. The formatting of messages has no tables, so
// a bar separates the cells, and a dash stands for an empty one.
func (w *writer) table(n *html.Node, f format) bool {
	rows, ok := rowsOf(n, f)
	if !ok {
		return false
	}
	var used []int // columns; empty ones only keep a distance
	for column := range maxColumns {
		if slices.ContainsFunc(rows, func(r row) bool { return r.cell(column) != "" }) {
			used = append(used, column)
		}
	}
	if len(used) < 2 {
		return false
	}
	w.end()
	for _, r := range rows {
		var cells []string
		for _, column := range used {
			cells = append(cells, r.cell(column))
		}
		filled := slices.DeleteFunc(slices.Clone(cells), func(c string) bool { return c == "" })
		text := strings.Join(filled, " ")
		if labelled := len(cells) == 2 && colon.MatchString(cells[0]); len(filled) > 0 && !labelled {
			for i := range cells {
				if cells[i] == "" {
					cells[i] = "–"
				}
			}
			text = strings.Join(cells, " | ")
		}
		if text += strings.Join(r.images, ""); text != "" {
			w.lines = append(w.lines, line{text, f.kind})
		}
	}
	return true
}

// row is a row of a table.
type row struct {
	cells  []string // by column
	images []string // the marks of its inline images
}

func (r row) cell(column int) string {
	if column < len(r.cells) {
		return r.cells[column]
	}
	return ""
}

// rowsOf returns the rows of a table, or false if the table arranges a page. A cell that spans columns or rows stands in the first of them.
func rowsOf(table *html.Node, f format) ([]row, bool) {
	border := attribute(table, "border")
	certain := border != "" && border != "0"
	var trs []*html.Node
	for n := range table.Descendants() {
		switch n.DataAtom {
		case atom.Table, atom.Blockquote:
			return nil, false
		case atom.Th:
			certain = true
		case atom.Tr, atom.Caption:
			trs = append(trs, n)
		}
	}
	var rows []row
	full := 0                   // how many more rows have several values than one
	var covered [maxColumns]int // by column: the first row that no cell above reaches into
	for _, tr := range trs {
		if hidden(tr) {
			continue
		}
		var r row
		filled := 0
		inRow := f.within(tr)
		cells := slices.Collect(tr.ChildNodes())
		if tr.DataAtom == atom.Caption {
			cells = []*html.Node{tr}
		}
		for _, td := range cells {
			if td.DataAtom != atom.Td && td.DataAtom != atom.Th && td.DataAtom != atom.Caption {
				continue
			}
			for len(r.cells) < maxColumns && covered[len(r.cells)] > len(rows) {
				r.cells = append(r.cells, "")
			}
			cell := &writer{}
			cell.node(td, inRow)
			cell.end()
			var texts []string
			for _, l := range cell.lines {
				r.images = append(r.images, shown.FindAllString(l.text, -1)...)
				if text := strings.TrimSpace(shown.ReplaceAllString(l.text, "")); text != "" && l.kind != f.kind {
					return nil, false
				} else if text != "" {
					texts = append(texts, text)
				}
			}
			filled += min(1, len(texts))
			columns := extent(td, "colspan")
			if len(texts) > maxCellLines && !certain || len(r.cells)+columns > maxColumns {
				return nil, false
			}
			for i := range columns {
				covered[len(r.cells)+i] = len(rows) + extent(td, "rowspan")
			}
			r.cells = append(append(r.cells, strings.Join(texts, " / ")), make([]string, columns-1)...)
		}
		rows = append(rows, r)
		if filled > 1 {
			full++
		} else if filled == 1 {
			full--
		}
	}
	return rows, certain || full > 0
}

// extent returns how many columns or rows a cell spans.
func extent(td *html.Node, name string) int {
	n, _ := strconv.Atoi(attribute(td, name))
	return min(max(n, 1), 1000)
}
