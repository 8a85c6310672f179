package htmlconv

import (
	"regexp"
	"slices"

	"github.com/JohannesKaufmann/dom"
	"golang.org/x/net/html"
)

// maxCopied bounds the bytes that are copied into the parts of all merged cells. It is enough for
// ten articles.
const maxCopied = 200_000

// divideMergedCells repeats each merged cell in all places that it covers, and returns the size of
// the copies. Once they exceed room, further places stay empty. limitSpans has checked the spans.
func divideMergedCells(table *html.Node, room int, lost *losses) (copied int) {
	rows := elements(table, "tr")
	grid := placeCells(rows)
	width := 0
	for _, cells := range grid {
		width = max(width, len(cells))
	}
	seen := map[*html.Node]int{} // how many places of each cell are filled
	for i, cells := range grid {
		for column, cell := range cells {
			part := cell
			switch {
			case cell != nil && seen[cell] == 0:
			case cell == nil, column > 0 && cells[column-1] == cell && isWideText(cell, width):
				part = newElement("td")
			case copied > room:
				part = newElement("td")
				lost.add(LostMerge, cell)
			default:
				part = clone(cell, &copied)
				if seen[cell] == 1 && hasText(cell) {
					lost.add(LostMerge, cell)
				}
			}
			seen[cell]++
			move(part, rows[i])
		}
	}
	for _, cell := range elements(table, "td", "th") {
		setAttribute(cell, "colspan", "1")
		setAttribute(cell, "rowspan", "1")
	}
	return copied
}

// placeCells returns the cell that covers each column of each row, or nil.
func placeCells(rows []*html.Node) [][]*html.Node {
	grid := make([][]*html.Node, len(rows))
	for i, row := range rows {
		column := 0
		for _, cell := range elements(row, "td", "th") {
			for column < len(grid[i]) && grid[i][column] != nil {
				column++
			}
			end := column + numberOr(attribute(cell, "colspan"), 1)
			for below := range numberOr(attribute(cell, "rowspan"), 1) {
				if rows[i+below].Parent != row.Parent { // a cell ends with the head or the body
					break
				}
				cells := grid[i+below]
				cells = append(cells, make([]*html.Node, max(0, end-len(cells)))...)
				for covered := column; covered < end; covered++ {
					cells[covered] = cell
				}
				grid[i+below] = cells
			}
			column = end
		}
	}
	return grid
}

// amount matches a number, also with a currency or a unit.
var amount = regexp.MustCompile(`^\PL*(?:\p{Lu}{3} ?)?\d\PL*\pL{0,4}\.?$`)

// isWideText reports whether a cell is no value of the columns that it covers. It is then a
// heading across the whole table, or a text of Excel that runs over its empty neighbours.
func isWideText(cell *html.Node, width int) bool {
	if numberOr(attribute(cell, "colspan"), 1) == width && !amount.MatchString(plainText(cell)) {
		return true
	}
	return style(cell, "mso-ignore") != ""
}

// clone returns a deep copy of a node, and adds its size to a sum.
func clone(n *html.Node, size *int) *html.Node {
	copied := &html.Node{Type: n.Type, Data: n.Data, DataAtom: n.DataAtom, Attr: slices.Clone(n.Attr)}
	*size += 1 + len(n.Data) + len(n.Attr)
	for _, key := range []string{"href", "src", "alt"} {
		*size += len(dom.GetAttributeOr(n, key, ""))
	}
	for child := range n.ChildNodes() {
		copied.AppendChild(clone(child, size))
	}
	return copied
}
