package tables

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"iter"
	"maps"
	"os"
	"slices"

	"github.com/golang/snappy"
)

const (
	spoolBytes = 16 << 20 // how much a spool keeps in memory while rows are added
	blockBytes = 64 << 10 // how much of each sorted run it keeps in memory while rows are read
)

// spool sorts rows by day and key. They arrive in any order, and the first run gets the whole history, so this is an
// external merge sort: most of them wait in a file.
type spool struct {
	dir      string
	buffers  map[string][]entry // by day
	buffered int                // bytes
	limit    int                // of buffered
	file     *os.File           // nil until the buffers were full
	size     int64
	sorted   map[string][][]block // by day: the blocks of each flush, the oldest flush first
}

// entry is a row as JSON, with its key.
type entry struct {
	key  string
	data []byte
}

// entries yields rows in the order of their keys. An error ends the sequence.
type entries = iter.Seq2[entry, error]

// block is a compressed part of the file. It has a line for each entry, with the key, a tab and the JSON.
type block struct {
	offset int64
	length int
}

func newSpool(dir string) *spool {
	return &spool{dir: dir, limit: spoolBytes, buffers: map[string][]entry{}, sorted: map[string][][]block{}}
}

// add adds a row. It replaces an earlier one with the same day and key.
func (s *spool) add(day, key string, row any) error {
	data, err := json.Marshal(row)
	if err != nil {
		return err
	}
	s.buffers[day] = append(s.buffers[day], entry{key, data})
	s.buffered += len(key) + len(data)
	if s.buffered < s.limit {
		return nil
	}
	return s.flush()
}

// sortedBuffer returns the entries of a day that are in memory. Those with the same key stay in their order.
func (s *spool) sortedBuffer(day string) []entry {
	slices.SortStableFunc(s.buffers[day], func(a, b entry) int { return cmp.Compare(a.key, b.key) })
	return s.buffers[day]
}

func (s *spool) flush() (err error) {
	if s.file == nil {
		if s.file, err = os.CreateTemp(s.dir, "parley-tables-*"); err != nil {
			return err
		}
		// A killed run must leave no personal data. Windows refuses this, and close tries again.
		_ = os.Remove(s.file.Name())
	}
	for day := range s.buffers {
		blocks, err := s.writeBlocks(s.sortedBuffer(day))
		if err != nil {
			return err
		}
		s.sorted[day] = append(s.sorted[day], blocks)
	}
	clear(s.buffers)
	s.buffered = 0
	return nil
}

func (s *spool) writeBlocks(all []entry) (blocks []block, _ error) {
	var lines []byte
	for n, e := range all {
		lines = append(append(lines, e.key...), '\t')
		lines = append(append(lines, e.data...), '\n')
		if len(lines) < blockBytes && n < len(all)-1 {
			continue
		}
		length, err := s.file.Write(snappy.Encode(nil, lines))
		if err != nil {
			return nil, err
		}
		blocks = append(blocks, block{s.size, length})
		s.size += int64(length)
		lines = lines[:0]
	}
	return blocks, nil
}

func (s *spool) readBlock(b block) (all []entry, _ error) {
	compressed := make([]byte, b.length)
	if _, err := s.file.ReadAt(compressed, b.offset); err != nil {
		return nil, err
	}
	lines, err := snappy.Decode(nil, compressed)
	for line := range bytes.Lines(lines) {
		key, data, _ := bytes.Cut(line[:len(line)-1], []byte{'\t'})
		all = append(all, entry{string(key), data})
	}
	return all, err
}

// days returns the days that have rows, in any order and maybe twice.
func (s *spool) days() []string {
	return slices.AppendSeq(slices.Collect(maps.Keys(s.buffers)), maps.Keys(s.sorted))
}

// cursor is what is left to read of one flush.
type cursor struct {
	flush   int // counts up
	entries []entry
	blocks  []block // follow the entries
}

func compareCursors(a, b *cursor) int {
	return cmp.Or(cmp.Compare(a.entries[0].key, b.entries[0].key), cmp.Compare(a.flush, b.flush))
}

// enqueue inserts a cursor into a sorted list, unless it is at its end.
func (s *spool) enqueue(queue []*cursor, c *cursor) (_ []*cursor, err error) {
	if len(c.entries) == 0 && len(c.blocks) > 0 {
		c.entries, err = s.readBlock(c.blocks[0])
		c.blocks = c.blocks[1:]
	}
	if err != nil || len(c.entries) == 0 {
		return queue, err
	}
	at, _ := slices.BinarySearchFunc(queue, c, compareCursors)
	return slices.Insert(queue, at, c), nil
}

// rows yields the newest entry of each key of a day.
func (s *spool) rows(day string) entries {
	return func(yield func(entry, error) bool) {
		flushes := s.sorted[day]
		queue, err := s.enqueue(nil, &cursor{flush: len(flushes), entries: s.sortedBuffer(day)})
		for n := 0; n < len(flushes) && err == nil; n++ {
			queue, err = s.enqueue(queue, &cursor{flush: n, blocks: flushes[n]})
		}
		for len(queue) > 0 && err == nil {
			c := queue[0]
			first := c.entries[0]
			c.entries = c.entries[1:]
			queue, err = s.enqueue(slices.Delete(queue, 0, 1), c)
			replaced := len(queue) > 0 && queue[0].entries[0].key == first.key
			if !replaced && !yield(first, nil) {
				return
			}
		}
		if err != nil {
			yield(entry{}, err)
		}
	}
}

func (s *spool) close() error {
	if s.file == nil {
		return nil
	}
	err := s.file.Close()
	if removed := os.Remove(s.file.Name()); !errors.Is(removed, os.ErrNotExist) {
		err = errors.Join(err, removed)
	}
	return err
}
