package journal

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"github.com/cockroachdb/pebble/v2"
)

// Snapshot is the state of a shard at one index. It is pinned until Close, and must be used by only one goroutine.
//
// It uses an iterator and not a Pebble snapshot. If the replica receives a new state in the meantime, the old one is excised,
// which also removes the data from Pebble snapshots, but not from iterators.
type Snapshot struct {
	Shard       uint16
	Index, Term uint64
	Hash        uint64 // see Group
	Conf        []byte // see Group

	s    *Store
	it   *pebble.Iterator
	done func()
}

// Snapshot pins the current state of the shard. The caller must close the result, because Close of the store waits for this.
//
// Errors: ErrNotHeld (also for a replica that waits for a snapshot itself), ErrStopped, ErrCorrupt.
func (s *Store) Snapshot(shard uint16) (*Snapshot, error) {
	g, err := s.held(shard)
	if err != nil {
		return nil, err
	}
	g.mu.Lock()
	st := g.mu.replica.state
	g.mu.Unlock()
	if st != Held {
		return nil, fmt.Errorf("shard %d: %w", shard, ErrNotHeld)
	}
	c, err := s.scan(shard)
	if err != nil {
		return nil, err
	}
	p := &Snapshot{Shard: shard, s: s, it: c.it, done: c.done}
	if err := p.read(); err != nil {
		return nil, s.check(errors.Join(err, p.Close()))
	}
	return p, nil
}

func (p *Snapshot) read() error {
	v, err := p.s.mustGet(p.it, "applied index", p.Shard, subKey(p.Shard, subApplied))
	if err != nil {
		return err
	}
	if err := readWords("applied index", v, &p.Index, &p.Term, &p.Hash); err != nil {
		return err
	}
	p.Conf, err = p.s.readConf(p.it, p.Shard)
	return err
}

// Close releases the pinned state.
func (p *Snapshot) Close() error {
	err := p.it.Close()
	p.done()
	return err
}

// WriteTo writes the rows of the shard in key order, in frames that each have a checksum, and a checksum over all rows at the
// end. The stream starts with a format number; see frames.go. Errors: ErrCorrupt (which also ends the process), and those of w.
func (p *Snapshot) WriteTo(w io.Writer) (int64, error) {
	f := newFrameWriter(w)
	err := f.head(p)
	skip := func(key []byte) bool {
		return p.s.opts.Faults.SnapshotWithoutKeys && (key[3] == byte(subKeys) || key[3] == byte(subReceived))
	}
	for valid := p.it.First(); err == nil && valid; valid = p.it.Next() {
		var v []byte
		if v, err = p.it.ValueAndErr(); err == nil && !skip(p.it.Key()) {
			err = f.row(p.it.Key()[shardPrefix:], v)
		}
	}
	if err == nil {
		err = p.it.Error()
	}
	if err == nil {
		err = f.end()
	}
	if err != nil {
		err = fmt.Errorf("journal: snapshot of shard %d: %w", p.Shard, err)
	}
	return f.written, p.s.check(err)
}

// Incoming is a snapshot that was received and checked but is not installed yet.
type Incoming struct {
	Shard       uint16
	Index, Term uint64
	Hash        uint64
	Conf        []byte

	path string // path of the table
}

// Receive reads the output of WriteTo, verifies its checksums, and stores it as a table next to the database. The state of the
// shard does not change. The caller passes the result to Put or to Discard. A restart also discards it.
//
// Errors: ErrBadSnapshot (incomplete, damaged, of another shard or of a newer format), ErrDiskFull, ErrStopped, and those of
// r.
func (s *Store) Receive(shard uint16, r io.Reader) (*Incoming, error) {
	return s.receiveFrom(shard, r, func([]byte) bool { return false })
}

// receiveFrom is like Receive, but omits some rows. without receives the key of a row after the shard's prefix, and returns true
// if the row is to be omitted.
func (s *Store) receiveFrom(shard uint16, r io.Reader, without func(rest []byte) bool) (*Incoming, error) {
	done, err := s.read()
	if err != nil {
		return nil, err
	}
	defer done()
	if int(shard) >= len(s.groups) {
		return nil, fmt.Errorf("shard %d: %w", shard, ErrNotHeld)
	}
	if s.disk.full() {
		return nil, ErrDiskFull
	}
	dir := s.fs.PathJoin(s.opts.Dir, inName)
	if err := makeDir(s.fs, dir); err != nil {
		return nil, fmt.Errorf("journal: snapshot of shard %d: %w", shard, err)
	}
	path, err := s.tempName(dir)
	if err != nil {
		return nil, err
	}
	in, err := s.receiveTable(shard, path, r, without)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("journal: snapshot of shard %d: %w", shard, err), removeIfThere(s.fs, path))
	}
	return in, nil
}

func (s *Store) receiveTable(shard uint16, path string, r io.Reader, without func(rest []byte) bool) (*Incoming, error) {
	t, err := s.newTable(path)
	if err != nil {
		return nil, err
	}
	in := &Incoming{Shard: shard, path: path}
	f := newFrameReader(r)
	if err := f.head(in); err != nil {
		return nil, errors.Join(err, t.Close())
	}
	prefix := shardKey(rangeState, shard)
	key := append([]byte(nil), prefix...)
	last := key
	err = f.rows(func(rest, value []byte) error {
		key = append(append(make([]byte, 0, len(prefix)+len(rest)), prefix...), rest...)
		if bytes.Compare(key, last) <= 0 {
			return fmt.Errorf("%w: rows out of order", ErrBadSnapshot)
		}
		last = key
		if without(rest) {
			return nil
		}
		return t.Set(key, value)
	})
	if err != nil {
		return nil, errors.Join(err, t.Close())
	}
	return in, t.Close()
}

// Discard removes a received snapshot that will not be installed.
func (s *Store) Discard(in *Incoming) error { return removeIfThere(s.fs, in.path) }
