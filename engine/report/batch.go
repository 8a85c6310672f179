package report

import (
	"encoding/binary"
	"slices"
)

// batch is some facts of a block, with what a Scanner has found out about each.
// Its loops are short and have few branches, because a report spends most of its time in them.
type batch struct {
	block *Block
	kind  Kind
	first int // row of the block

	isSparse bool
	rows     []int32 // of the facts, if it is sparse; otherwise they follow the first

	cells  []int32 // see dropped
	values []int64
	hits   []uint8 // 1 if the fact counts, and 0 if it is only compared with
}

// reset makes the batch that of some rows. The content of its slices is undefined.
func (b *batch) reset(block *Block, kind Kind, from, before int) {
	b.block, b.kind, b.first, b.isSparse = block, kind, from, false
	b.resize(before - from)
}

func (b *batch) resize(n int) {
	b.cells = slices.Grow(b.cells[:0], n)[:n]
	b.values = slices.Grow(b.values[:0], n)[:n]
	b.hits = slices.Grow(b.hits[:0], n)[:n]
}

// keep removes the facts whose code in a column is dropped, unless their list may have other codes.
// It pays if few remain, as on the dashboard of one queue or one team.
func (b *batch) keep(col int, v verdicts, withLists bool) {
	c, lists, rows := b.block.columns[col], b.block.columns[colList], b.rows[:0]
	v = v[c.base:]
	if c.width == 1 && !withLists {
		for n, code := range c.data[b.first:][:len(b.cells)] {
			if v[code] != dropped {
				rows = append(rows, int32(b.first+n))
			}
		}
	} else {
		for row := b.first; row < b.first+len(b.cells); row++ {
			if v[c.at(row)-c.base] != dropped || withLists && lists.at(row) != 0 {
				rows = append(rows, int32(row))
			}
		}
	}
	b.rows, b.isSparse = rows, true
	b.resize(len(rows))
}

func (b *batch) row(n int) int {
	if b.isSparse {
		return int(b.rows[n])
	}
	return b.first + n
}

func (b *batch) at(col, n int) int64 { return b.block.columns[col].at(b.row(n)) }

func (b *batch) list(n int) varints { return b.block.list(b.row(n)) }

func (b *batch) hasLists() bool {
	lists := &b.block.columns[colList]
	return lists.base > 0 || lists.width > 0
}

// join adds the verdicts on the codes of a column to the cells.
func (b *batch) join(col int, v verdicts) {
	if v == nil {
		return
	}
	if b.isSparse {
		b.refine(func(n int) int32 { return v[b.at(col, n)] })
		return
	}
	c, cells := b.block.columns[col], b.cells
	data, v := c.data[b.first*c.width:], v[c.base:]
	if c.width == 1 {
		for n, code := range data[:len(cells)] {
			cells[n] |= v[code]
		}
		return
	}
	for n := range cells {
		at := n * c.width
		cells[n] |= v[binary.LittleEndian.Uint64(data[at:at+8])&c.mask]
	}
}

// refine adds a verdict to the cell of each fact that is not dropped yet.
func (b *batch) refine(decide func(n int) int32) {
	for n, cell := range b.cells {
		if cell != dropped {
			b.cells[n] = cell | decide(n)
		}
	}
}

// read sets the values to those of a column.
func (b *batch) read(col int) {
	c, values := b.block.columns[col], b.values
	data := c.data[b.first*c.width:]
	switch {
	case b.isSparse:
		for n, row := range b.rows {
			values[n] = c.at(int(row))
		}
	case c.width == 1:
		for n, value := range data[:len(values)] {
			values[n] = c.base + int64(value)
		}
	default:
		for n := range values {
			at := n * c.width
			values[n] = c.base + int64(binary.LittleEndian.Uint64(data[at:at+8])&c.mask)
		}
	}
}

// hitFrom sets the hits to the values that are not below a limit.
func (b *batch) hitFrom(lowest int64) {
	hits := b.hits[:len(b.values)]
	for n, value := range b.values {
		hits[n] = oneIf(value >= lowest)
	}
}

// oneIf compiles to an instruction without a branch, which the processor could not predict.
func oneIf(condition bool) uint8 {
	if condition {
		return 1
	}
	return 0
}
