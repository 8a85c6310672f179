package tables

import (
	"bytes"
	"encoding/json"
	"errors"
	"maps"
	"os"
	"slices"

	"github.com/golang/snappy"
)

// spoolBytes is how much a spool keeps in memory while rows are added.
const spoolBytes = 16 << 20

// spool sorts rows by day. They arrive in any order, and the first run gets the whole history, so most of them wait in a file.
type spool struct {
	dir      string
	buffers  map[string][]byte // by day: a line for each row, with its key, a tab and its JSON
	buffered int
	limit    int      // of buffered
	file     *os.File // nil until the buffers were full
	size     int64
	blocks   map[string][]block // by day, oldest first
}

// block is a compressed buffer in the file.
type block struct {
	offset int64
	length int
}

func newSpool(dir string) *spool {
	return &spool{dir: dir, limit: spoolBytes, buffers: map[string][]byte{}, blocks: map[string][]block{}}
}

// add adds a row. It replaces an earlier one with the same day and key.
func (s *spool) add(day, key string, row any) error {
	data, err := json.Marshal(row)
	if err != nil {
		return err
	}
	line := slices.Concat([]byte(key), []byte{'\t'}, data, []byte{'\n'})
	s.buffers[day] = append(s.buffers[day], line...)
	s.buffered += len(line)
	if s.buffered < s.limit {
		return nil
	}
	return s.flush()
}

func (s *spool) flush() (err error) {
	if s.file == nil {
		if s.file, err = os.CreateTemp(s.dir, "parley-tables-*"); err != nil {
			return err
		}
		_ = os.Remove(s.file.Name()) // so that a killed run leaves no personal data. Windows refuses it, and close tries again
	}
	for day, buffer := range s.buffers {
		n, err := s.file.Write(snappy.Encode(nil, buffer))
		if err != nil {
			return err
		}
		s.blocks[day] = append(s.blocks[day], block{s.size, n})
		s.size += int64(n)
	}
	clear(s.buffers)
	s.buffered = 0
	return nil
}

// days returns the days that have rows, in any order and maybe twice.
func (s *spool) days() []string {
	return slices.AppendSeq(slices.Collect(maps.Keys(s.buffers)), maps.Keys(s.blocks))
}

// rows returns the JSON of a day's rows, by key.
func (s *spool) rows(day string) (map[string][]byte, error) {
	rows := map[string][]byte{}
	read := func(buffer []byte) {
		for line := range bytes.Lines(buffer) {
			key, data, _ := bytes.Cut(line, []byte{'\t'})
			rows[string(key)] = data
		}
	}
	for _, b := range s.blocks[day] {
		compressed := make([]byte, b.length)
		if _, err := s.file.ReadAt(compressed, b.offset); err != nil {
			return nil, err
		}
		buffer, err := snappy.Decode(nil, compressed)
		if err != nil {
			return nil, err
		}
		read(buffer)
	}
	read(s.buffers[day])
	return rows, nil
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
