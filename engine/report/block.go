package report

import (
	"cmp"
	"encoding/binary"
	"errors"
	"math"
	"math/bits"
	"slices"
	"sort"
)

// The columns of a block.
const (
	colAt      = iota
	colOrdinal // of the conversation in its shard
	colSeq
	colValue
	colExtra // Own, Messages or ImportedAt; no kind has two of them
	colQueue // this column and the next two have codes of a Dictionary
	colAgent
	colClass
	colList // where the list of the row begins in the block's lists; 0 = it has none

	// Columns is their number.
	Columns
)

// Fact is a measurement as a row of a block. An Encoder makes it.
type Fact struct {
	values [colList]int64
	list   string // codes as varints: the earlier queues, or the agents if there are several
}

// At returns the time of the measurement.
func (f *Fact) At() int64 { return f.values[colAt] }

// CompareFacts orders the facts of a kind by time. A fact replaces one that is equal to it.
func CompareFacts(a, b Fact) int {
	if a.At() != b.At() {
		return cmp.Compare(a.At(), b.At())
	}
	return cmp.Or(
		cmp.Compare(a.values[colOrdinal], b.values[colOrdinal]),
		cmp.Compare(a.values[colSeq], b.values[colSeq]),
	)
}

// Block has facts of one kind as columns, in the order of CompareFacts. It is read in place.
//
// Its head has the number of rows, the last time, and the lowest value and the width of each column.
// A column has the distance of each value from the lowest one, in as few whole bytes as the largest needs.
// The lists follow the values of colList.
type Block struct {
	rows    int
	last    int64
	columns [Columns]column
	load    ColumnLoader
	err     error
}

// ColumnLoader returns a column that EncodeBlock has made. It has to stay valid while the block is used.
type ColumnLoader func(col int) ([]byte, error)

type column struct {
	data  []byte // continues for at least padding bytes behind the last value; nil until it is loaded
	base  int64
	width int
	mask  uint64
}

// padding lets each value be read as eight bytes.
const padding = 8

// zeros is the data of a column in which all values are the same.
var zeros [padding]byte

func (c *column) at(row int) int64 {
	return c.base + int64(binary.LittleEndian.Uint64(c.data[row*c.width:])&c.mask)
}

// hasData reports whether the head is not enough to know the column with a number.
func (c *column) hasData(col int) bool { return c.width > 0 || col == colList && c.base > 0 }

// ErrBlock is returned for data that is not from EncodeBlock or AppendBlock.
var ErrBlock = errors.New("report: malformed block")

// EncodeBlock returns the block of sorted facts in parts, so that a query can read only the columns that it needs.
// A column is nil if it will never be loaded.
func EncodeBlock(facts []Fact) (head []byte, columns [Columns][]byte) {
	var buffer [smallBlock]int64
	values := slices.Grow(buffer[:0], len(facts))[:len(facts)]
	head, layouts := appendHead(make([]byte, 0, 64), facts, values)
	for col, c := range layouts {
		if c.hasData(col) {
			columns[col] = append(appendColumn(nil, facts, col, c, values), zeros[:]...)
		}
	}
	return head, columns
}

// smallBlock is the number of facts up to which the encoding needs no memory besides its result.
const smallBlock = 64

// appendHead appends the head of a block, and returns the layout of each column. It overwrites the values.
func appendHead(data []byte, facts []Fact, values []int64) (_ []byte, layouts [Columns]column) {
	data = binary.AppendUvarint(data, uint64(len(facts)))
	if len(facts) == 0 {
		return data, layouts
	}
	data = binary.AppendUvarint(data, uint64(facts[len(facts)-1].At()))
	for col := range layouts {
		takeColumn(values, facts, col)
		layouts[col] = layoutOf(values)
		data = append(binary.AppendUvarint(data, uint64(layouts[col].base)), byte(layouts[col].width))
	}
	return data, layouts
}

// appendColumn appends a column without its padding. It overwrites the values.
func appendColumn(data []byte, facts []Fact, col int, layout column, values []int64) []byte {
	lists := takeColumn(values, facts, col)
	data = slices.Grow(data, len(values)*layout.width+len(lists)+padding)
	for _, value := range values {
		data = binary.LittleEndian.AppendUint64(data, uint64(value-layout.base))[:len(data)+layout.width]
	}
	return append(data, lists...)
}

// takeColumn sets the values to those of a column. For colList it returns the lists.
func takeColumn(values []int64, facts []Fact, col int) (lists []byte) {
	if col != colList {
		for row := range facts {
			values[row] = facts[row].values[col]
		}
		return nil
	}
	clear(values)
	lists = []byte{0}
	for row := range facts {
		list := facts[row].list
		if list != "" {
			values[row] = int64(len(lists))
			lists = append(binary.AppendUvarint(lists, uint64(len(list))), list...)
		}
	}
	return lists
}

func layoutOf(values []int64) column {
	low, high := int64(math.MaxInt64), int64(math.MinInt64)
	for _, value := range values {
		low, high = min(low, value), max(high, value)
	}
	return column{base: low, width: (bits.Len64(uint64(high-low)) + 7) / 8}
}

// AppendBlock appends the block of sorted facts in one piece: the head, and then the columns.
func AppendBlock(data []byte, facts []Fact) []byte {
	var buffer [smallBlock]int64
	values := slices.Grow(buffer[:0], len(facts))[:len(facts)]
	data, layouts := appendHead(data, facts, values)
	for col, c := range layouts {
		if c.hasData(col) {
			data = appendColumn(data, facts, col, c, values)
		}
	}
	return append(data, zeros[:]...)
}

// Read makes b a view of the result of AppendBlock. Errors: ErrBlock.
func (b *Block) Read(data []byte) error {
	rest := b.readHead(data)
	for col := range b.columns {
		c := &b.columns[col]
		size := b.rows * c.width
		if size+padding > len(rest) {
			return ErrBlock
		}
		c.data, rest = rest, rest[size:]
	}
	return nil
}

// ReadHead makes b a view of a head of EncodeBlock. Each column is loaded when it is first needed; see Err.
func (b *Block) ReadHead(head []byte, load ColumnLoader) {
	b.readHead(head)
	b.load = load
}

func (b *Block) readHead(data varints) (rest []byte) {
	*b = Block{rows: int(uint16(data.next()))}
	if b.rows == 0 {
		return data
	}
	b.last = int64(data.next())
	for col := range b.columns {
		c := &b.columns[col]
		c.base = int64(data.next())
		c.width = int(uint8(data.next()))
		c.mask = 1<<(8*c.width) - 1
	}
	return data
}

// Err returns the first error in loading a column: ErrBlock, or that of the loader.
// What was read from the block is wrong then.
func (b *Block) Err() error { return b.err }

func (b *Block) column(col int) *column {
	c := &b.columns[col]
	if c.data == nil {
		b.loadColumn(col)
	}
	return c
}

func (b *Block) loadColumn(col int) {
	c := &b.columns[col]
	if !c.hasData(col) {
		c.data = zeros[:]
		return
	}
	data, err := b.load(col)
	if err == nil && len(data) < b.rows*c.width+padding {
		err = ErrBlock
	}
	c.data = data
	if err != nil {
		*c, b.err = column{data: zeros[:]}, cmp.Or(b.err, err)
	}
}

// Len returns the number of facts.
func (b *Block) Len() int { return b.rows }

// AppendFacts appends a copy of all facts.
func (b *Block) AppendFacts(facts []Fact) []Fact {
	facts = slices.Grow(facts, b.rows)
	for row := range b.rows {
		facts = append(facts, b.fact(row))
	}
	return facts
}

// Find returns the row of the fact that f would replace.
func (b *Block) Find(f Fact) (row int, found bool) {
	for row = b.search(f.At()); row < b.rows && b.time(row) == f.At(); row++ {
		if b.column(colOrdinal).at(row) == f.values[colOrdinal] && b.column(colSeq).at(row) == f.values[colSeq] {
			return row, true
		}
	}
	return row, false
}

func (b *Block) fact(row int) (f Fact) {
	for col := range f.values {
		f.values[col] = b.column(col).at(row)
	}
	f.list = string(b.list(row))
	return f
}

// list returns the codes in the list of a row.
func (b *Block) list(row int) varints {
	c := b.column(colList)
	start := c.at(row)
	if start == 0 {
		return nil
	}
	rest := varints(c.data[b.rows*c.width:][start:])
	return rest.nextBytes()
}

// time returns that of a row. The first one is in the head.
func (b *Block) time(row int) int64 {
	if row == 0 {
		return b.columns[colAt].base
	}
	return b.column(colAt).at(row)
}

// search returns the first row that is not before a time.
func (b *Block) search(at int64) int {
	switch {
	case b.rows == 0 || at <= b.time(0):
		return 0
	case at > b.last:
		return b.rows
	}
	times := b.column(colAt)
	return sort.Search(b.rows, func(row int) bool { return times.at(row) >= at })
}
