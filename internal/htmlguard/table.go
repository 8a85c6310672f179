package htmlguard

import (
	"cmp"

	"golang.org/x/net/html/atom"
)

// table is an open table.
type table struct {
	section atom.Atom  // the open tbody, thead or tfoot, or 0
	cell    atom.Atom  // the open td, th or caption, or 0
	active  activeList // of the open cell
	outer   *activeList
	depth   int // of the open elements, with the table as the last

	// fostered is the length of the text node before the table. The parser appends all text to it
	// that is between the cells.
	fostered int
}

// table returns the innermost open table, or nil.
func (c *counter) table() *table {
	if len(c.tables) == 0 {
		return nil
	}
	return c.tables[len(c.tables)-1]
}

// betweenCells reports whether the next token is in a table, but not in one of its cells.
func (c *counter) betweenCells() bool {
	t := c.table()
	return t != nil && t.cell == 0
}

// startTableElement follows the start tag of a table or of one of its parts.
func (c *counter) startTableElement(name atom.Atom) {
	t := c.table()
	switch {
	case name == atom.Table:
		if c.betweenCells() {
			c.endTableElement(atom.Table)
		}
		c.open.push("table", barrier)
		c.tables = append(c.tables, &table{outer: c.active, depth: len(c.open.stack), fostered: c.text})
	case t == nil:
		return // the parser ignores the tag
	case name == atom.Th && t.cell == atom.Caption:
		c.loseTrack() // x/net/html ignores the tag, and browsers do not
		return
	case name == atom.Td, name == atom.Th:
		t.section = cmp.Or(t.section, atom.Tbody)
		c.openCell(t, name)
	case name == atom.Caption:
		t.section = 0
		c.openCell(t, name)
	case name == atom.Tr:
		t.section = cmp.Or(t.section, atom.Tbody)
		c.closeCell(t)
	case name == atom.Col, name == atom.Colgroup:
		t.section = 0
		c.closeCell(t)
	default:
		t.section = name
		c.closeCell(t)
	}
	c.text = 0
}

// endTableElement follows the end tag of a table or of one of its parts.
func (c *counter) endTableElement(name atom.Atom) {
	t := c.table()
	switch {
	case t == nil:
	case name == atom.Table:
		c.closeCell(t)
		number := c.open.stack[t.depth-1].number
		c.open.truncate(t.depth - 1)
		// The parser opens copies of the elements that were left open between the cells.
		c.open.stack = append(c.open.stack, c.active.newerThan(number)...)
		c.tables = c.tables[:len(c.tables)-1]
	case name == t.section:
		t.section = 0
		c.closeCell(t)
	case name == t.cell, name == atom.Tr && t.cell != atom.Caption:
		c.closeCell(t)
	}
}

func (c *counter) openCell(t *table, name atom.Atom) {
	c.open.truncate(t.depth)
	t.cell = name
	t.active = activeList{}
	c.active = &t.active
}

func (c *counter) closeCell(t *table) {
	if t.cell != 0 {
		c.open.truncate(t.depth)
	}
	t.cell = 0
	c.active = t.outer
}
