package report

import (
	"encoding/binary"
	"slices"
)

// batch is consecutive facts of a block, with what a Scanner has found out about each.
// Its loops are short and have few branches, because a report spends most of its time in them.
type batch struct {
	block *Block
	kind  Kind
	first int // row of the block

	cells  []int32 // see dropped
	values []int64
	hits   []uint8 // 1 if the fact counts, and 0 if it is only compared with
}

// reset makes the batch that of some rows. The content of its slices is undefined.
func (b *batch) reset(block *Block, kind Kind, from, before int) {
	b.block, b.kind, b.first = block, kind, from
	n := before - from
	b.cells = slices.Grow(b.cells[:0], n)[:n]
	b.values = slices.Grow(b.values[:0], n)[:n]
	b.hits = slices.Grow(b.hits[:0], n)[:n]
}

func (b *batch) at(col, n int) int64 { return b.block.columns[col].at(b.first + n) }

func (b *batch) list(n int) varints { return b.block.list(b.first + n) }

func (b *batch) hasLists() bool {
	lists := &b.block.columns[colList]
	return lists.base > 0 || lists.width > 0
}

// join adds the verdicts on the codes of a column to the cells.
func (b *batch) join(col int, v verdicts) {
	if v == nil {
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
	for n := range values {
		at := n * c.width
		values[n] = c.base + int64(binary.LittleEndian.Uint64(data[at:at+8])&c.mask)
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
