package report

import (
	"cmp"
	"encoding/binary"
	"errors"
	"math"
	"math/bits"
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
	columns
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
	return cmp.Or(cmp.Compare(a.values[colOrdinal], b.values[colOrdinal]), cmp.Compare(a.values[colSeq], b.values[colSeq]))
}

// Block has facts of one kind as columns, in the order of CompareFacts. It is read in place.
//
// The format is the number of rows, the lowest value and the width of each column, the columns, and the lists.
// A column has the distance of each value from the lowest one, in as few whole bytes as the largest needs.
type Block struct {
	rows    int
	columns [columns]column
	lists   []byte
}

type column struct {
	data  []byte // continues for at least padding bytes behind the last value
	base  int64
	width int
	mask  uint64
}

// padding lets each value be read as eight bytes.
const padding = 8

func (c *column) at(row int) int64 {
	return c.base + int64(binary.LittleEndian.Uint64(c.data[row*c.width:])&c.mask)
}

// ErrBlock is returned for data that AppendBlock has not written.
var ErrBlock = errors.New("report: malformed block")

// AppendBlock appends the block of facts, which must be sorted.
func AppendBlock(data []byte, facts []Fact) []byte {
	lists, listAt := []byte{0}, make([]int64, len(facts))
	for n := range facts {
		if facts[n].list != "" {
			listAt[n] = int64(len(lists))
			lists = append(binary.AppendUvarint(lists, uint64(len(facts[n].list))), facts[n].list...)
		}
	}
	value := func(row, col int) int64 {
		if col == colList {
			return listAt[row]
		}
		return facts[row].values[col]
	}
	data = binary.AppendUvarint(data, uint64(len(facts)))
	var layout [columns]column
	for col := range layout {
		low, high := int64(math.MaxInt64), int64(math.MinInt64)
		for row := range facts {
			v := value(row, col)
			low, high = min(low, v), max(high, v)
		}
		if len(facts) > 0 {
			layout[col] = column{base: low, width: (bits.Len64(uint64(high-low)) + 7) / 8}
		}
		data = append(binary.AppendUvarint(data, uint64(layout[col].base)), byte(layout[col].width))
	}
	for col, c := range layout {
		for row := 0; row < len(facts) && c.width > 0; row++ {
			end := len(data) + c.width
			data = binary.LittleEndian.AppendUint64(data, uint64(value(row, col)-c.base))[:end]
		}
	}
	return append(append(data, lists...), make([]byte, padding)...)
}

// Read makes b a view of data. Errors: ErrBlock.
func (b *Block) Read(data []byte) error {
	rest := varints(data)
	b.rows = int(int32(rest.next()))
	for col := range b.columns {
		c := &b.columns[col]
		c.base = int64(rest.next())
		c.width = int(uint8(rest.next()))
		c.mask = 1<<(8*c.width) - 1
	}
	for col := range b.columns {
		c := &b.columns[col]
		if b.rows < 0 || b.rows*c.width+padding > len(rest) {
			return ErrBlock
		}
		c.data = rest
		rest = rest[b.rows*c.width:]
	}
	b.lists = rest
	return nil
}

// Len returns the number of facts.
func (b *Block) Len() int { return b.rows }

// Facts returns a copy of all facts.
func (b *Block) Facts() []Fact {
	facts := make([]Fact, b.rows)
	for row := range facts {
		facts[row] = b.fact(row)
	}
	return facts
}

// Find returns the row of the fact that f would replace.
func (b *Block) Find(f Fact) (row int, found bool) {
	for row = b.search(f.At()); row < b.rows; row++ {
		order := CompareFacts(b.fact(row), f)
		if order >= 0 {
			return row, order == 0
		}
	}
	return row, false
}

func (b *Block) fact(row int) (f Fact) {
	for col := range f.values {
		f.values[col] = b.columns[col].at(row)
	}
	f.list = string(b.list(row))
	return f
}

// list returns the codes in the list of a row.
func (b *Block) list(row int) varints {
	rest := varints(b.lists[b.columns[colList].at(row):])
	return rest.nextBytes()
}

// search returns the first row that is not before a time.
func (b *Block) search(at int64) int {
	times := &b.columns[colAt]
	switch {
	case b.rows == 0 || at <= times.base:
		return 0
	case at > times.at(b.rows-1):
		return b.rows
	}
	return sort.Search(b.rows, func(row int) bool { return times.at(row) >= at })
}
