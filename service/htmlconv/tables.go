package htmlconv

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/JohannesKaufmann/dom"
	"golang.org/x/net/html"
)

// maxCells bounds the cells of all tables, including the empty ones that spans and short rows add.
// Further tables become paragraphs.
const maxCells = 100_000

// maxColumns bounds the width of a table. The converter's time grows with its square.
const maxColumns = 200

// simplifyTables turns tables for layout into paragraphs, and leaves only lines in the cells of
// the others, as Markdown requires.
func simplifyTables(root *html.Node, lost *losses) {
	room, copied := maxCells, 0
	for _, table := range elements(root, "table") {
		cells := elements(table, "td", "th")
		layout := len(cells) < 2 || len(elements(table, "table", "pre")) > 0 ||
			attribute(table, "role") == "presentation" && !isGrid(table) ||
			plainText(table) == "" && len(elements(table, "img")) == 0
		if !layout {
			rows, columns := limitSpans(table)
			room -= rows * columns
			layout = columns > maxColumns
		}
		if layout || room < 0 {
			if hasColumns(table) && attribute(table, "role") != "presentation" {
				lost.add(LostTable, table)
			}
			dissolve(table)
			continue
		}
		setAttribute(table, "role", "table")
		for _, cell := range cells {
			if is(cell, "th") && cell.Parent != cells[0].Parent { // its row would move to the top
				rename(cell, "td")
				setAttribute(cell, "style", "font-weight:bold")
			}
			flatten(cell)
		}
		copied += divideMergedCells(table, maxCopied-copied, lost)
	}
}

// isGrid reports whether a table has several rows, each with several cells. Such a table has data
// whatever its role: Intercom marks all tables as presentation.
func isGrid(table *html.Node) bool {
	rows := elements(table, "tr")
	for _, row := range rows {
		if len(elements(row, "td", "th")) < 2 {
			return false
		}
	}
	return len(rows) > 1
}

// hasColumns reports whether several rows of a table itself have text in several cells.
func hasColumns(table *html.Node) bool {
	rows := 0
	for section := range table.ChildNodes() {
		for row := range section.ChildNodes() {
			cells := slices.DeleteFunc(dom.AllChildElements(row), isEmpty)
			if is(row, "tr") && len(cells) > 1 {
				rows++
			}
		}
	}
	return rows > 1
}

func isEmpty(n *html.Node) bool { return !hasText(n) }

// limitSpans keeps merged cells within their table, and returns how large the table is at most.
func limitSpans(table *html.Node) (height, widest int) {
	const maxColumnSpan = 50
	rows := elements(table, "tr")
	ending := make([]int, len(rows)) // columns of the cells that end in each row
	width := 0
	for i, row := range rows {
		for _, cell := range elements(row, "td", "th") {
			columns := limitSpan(cell, "colspan", maxColumnSpan)
			width += columns
			ending[i+limitSpan(cell, "rowspan", len(rows)-i)-1] += columns
		}
		widest = max(widest, width)
		width -= ending[i]
	}
	return len(rows), widest
}

func limitSpan(cell *html.Node, key string, limit int) int {
	span := numberOr(attribute(cell, key), 1)
	if span == 0 && key == "rowspan" { // all remaining rows
		span = limit
	}
	span = min(max(span, 1), limit)
	setAttribute(cell, key, strconv.Itoa(span))
	return span
}

func dissolve(n *html.Node) {
	rename(n, "div")
	for child := range n.ChildNodes() {
		if is(child, "caption", "thead", "tbody", "tfoot", "tr", "td", "th") {
			dissolve(child)
		}
	}
}

func flatten(cell *html.Node) {
	setAttribute(cell, "align", cmp.Or(attribute(cell, "align"), style(cell, "text-align")))
	for _, list := range elements(cell, "ul", "ol") {
		start := numberOr(attribute(list, "start"), 1)
		for i, item := range itemsOf(list) {
			if is(list, "ol") {
				prependLabel(item, strconv.Itoa(start+i)+".")
			} else if !hasLabel(item) {
				prependLabel(item, "•")
			}
		}
	}
	for _, code := range elements(cell, inlineCode...) {
		joinLines(code)
	}
	for _, n := range elements(cell) {
		if dom.NameIsBlockNode(n.Data) {
			rename(n, "span")
			n.InsertBefore(newElement("br"), n.FirstChild)
			n.AppendChild(newElement("br"))
		}
	}
	for _, n := range elements(cell) {
		switch {
		case is(n, inlineCode...): // the converter escapes a bar only in plain text
			code := newElement("code")
			code.AppendChild(newText(strings.ReplaceAll(dom.CollectText(n), "|", `\|`)))
			dom.ReplaceNode(n, code)
		case is(n, "img"):
			setAttribute(n, "alt", strings.ReplaceAll(attribute(n, "alt"), "|", `\|`))
		}
	}
}
