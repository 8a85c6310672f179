package report

import (
	"bytes"
	"encoding/binary"
	"math"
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

	isPlain bool    // all cells are plainCell
	cells   []int32 // see dropped
	values  []int64
	codes   []int64 // of the column that a loop needs beside the values
	hits    []uint8 // 1 if the fact counts, and 0 if it is only compared with
}

// reset makes the batch that of some rows. The content of its slices is undefined, except for the cells.
func (b *batch) reset(block *Block, kind Kind, from, before int) {
	b.block, b.kind, b.first, b.isSparse, b.isPlain = block, kind, from, false, true
	b.resize(before - from)
	clear(b.cells)
}

func (b *batch) resize(n int) {
	b.cells = slices.Grow(b.cells[:0], n)[:n]
	b.values = slices.Grow(b.values[:0], n)[:n]
	b.codes = slices.Grow(b.codes[:0], n)[:n]
	b.hits = slices.Grow(b.hits[:0], n)[:n]
}

// maxSearched is the number of codes up to which searching a column for each is faster than looking up each row.
const maxSearched = 4

// keep removes the facts whose code in a column is dropped by complete verdicts.
// It pays if few remain, as on the dashboard of one queue or one team.
func (b *batch) keep(col int, v *verdicts) {
	c, rows := b.block.column(col), b.rows[:0]
	if v.passing <= maxSearched && c.width == 1 {
		for _, code := range v.firstPassing[:v.passing] {
			rows = b.appendRowsWith(rows, c, code)
		}
		slices.Sort(rows)
		b.keepRows(rows)
		return
	}
	b.read(col, b.codes)
	byCode := v.byCode
	for n, code := range b.codes {
		if byCode[code] != dropped {
			rows = append(rows, int32(b.first+n))
		}
	}
	b.keepRows(rows)
}

// appendRowsWith appends the rows that have a code in a column of single bytes.
func (b *batch) appendRowsWith(rows []int32, c *column, code int64) []int32 {
	if code < c.base || code > c.base+math.MaxUint8 {
		return rows
	}
	data := c.data[:b.first+len(b.cells)]
	for row := b.first; ; row++ {
		skipped := bytes.IndexByte(data[row:], byte(code-c.base))
		if skipped < 0 {
			return rows
		}
		row += skipped
		rows = append(rows, int32(row))
	}
}

// keepWithLists is keep for facts that also pass by a code in their list.
func (b *batch) keepWithLists(col int, v *verdicts) {
	b.read(col, b.codes)
	b.read(colList, b.values)
	rows, byCode := b.rows[:0], v.byCode
	for n, code := range b.codes {
		if byCode[code] != dropped || b.values[n] != 0 && v.passAny(b.list(n)) {
			rows = append(rows, int32(b.first+n))
		}
	}
	b.keepRows(rows)
}

func (b *batch) keepRows(rows []int32) {
	b.rows, b.isSparse = rows, true
	b.resize(len(rows))
}

func (b *batch) row(n int) int {
	if b.isSparse {
		return int(b.rows[n])
	}
	return b.first + n
}

func (b *batch) at(col, n int) int64 { return b.block.column(col).at(b.row(n)) }

func (b *batch) list(n int) varints { return b.block.list(b.row(n)) }

// hasSeveralAgents reports whether a fact of the block may have a list of agents.
func (b *batch) hasSeveralAgents() bool {
	return b.kind != Kind_ENTERED && b.block.columns[colList].hasData(colList)
}

// lowestValue returns that of the whole block, without loading a column.
func (b *batch) lowestValue() int64 { return b.block.columns[colValue].base }

// join adds the verdicts on the codes of a column to the cells.
func (b *batch) join(col int, v *verdicts) {
	if !b.isSparse {
		v.decideAll()
	}
	if v.isPlain() || len(b.cells) == 0 {
		return
	}
	b.isPlain = false
	c, cells, byCode := b.block.column(col), b.cells, v.byCode
	switch {
	case b.isSparse:
		for n, row := range b.rows {
			cells[n] |= v.on(c.at(int(row)))
		}
	case c.width == 1:
		byCode = byCode[c.base:]
		for n, code := range c.data[b.first:][:len(cells)] {
			cells[n] |= byCode[code]
		}
	default:
		b.read(col, b.codes)
		for n, code := range b.codes[:len(cells)] {
			cells[n] |= byCode[code]
		}
	}
}

// refine adds a verdict to the cell of each fact that is not dropped yet.
func (b *batch) refine(decide func(n int) int32) {
	b.isPlain = false
	for n, cell := range b.cells {
		if cell != dropped {
			b.cells[n] = cell | decide(n)
		}
	}
}

// read sets values to those of a column.
func (b *batch) read(col int, values []int64) {
	if len(values) == 0 {
		return
	}
	c := *b.block.column(col)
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
		at := 0
		for n := range values {
			values[n] = c.base + int64(binary.LittleEndian.Uint64(data[at:at+padding:at+padding])&c.mask)
			at += c.width
		}
	}
}

// hitFrom sets the hits to the facts whose value is not below a limit.
func (b *batch) hitFrom(lowest int64) {
	if b.lowestValue() >= lowest {
		fill(b.hits, 1)
		return
	}
	c, hits := b.block.column(colValue), b.hits
	if c.width == 1 && !b.isSparse {
		limit := lowest - c.base
		for n, value := range c.data[b.first:][:len(hits)] {
			hits[n] = oneIf(int64(value) >= limit)
		}
		return
	}
	b.read(colValue, b.values)
	for n, value := range b.values[:len(hits)] {
		hits[n] = oneIf(value >= lowest)
	}
}

// countHits returns their number.
func (b *batch) countHits() (count uint64) {
	hits := b.hits
	for ; len(hits) >= 8; hits = hits[8:] {
		count += binary.LittleEndian.Uint64(hits) * 0x0101010101010101 >> 56 // the sum of eight bytes
	}
	for _, hit := range hits {
		count += uint64(hit)
	}
	return count
}

// oneIf compiles to an instruction without a branch, which the processor could not predict.
func oneIf(condition bool) uint8 {
	if condition {
		return 1
	}
	return 0
}
