package journal

import (
	"encoding/binary"
	"sync"
	"time"

	"parley/engine/id"
)

// wakeMark is a lower bound for the earliest wake-up of a shard. Reads start there, because deleted rows before it have to be
// skipped until they are compacted.
type wakeMark struct {
	mu struct {
		sync.Mutex
		low   int64  // ms; 0 until the rows were read
		moved uint64 // number of calls of lower
	}
}

// lower is called after a new wake-up has become visible to readers.
func (w *wakeMark) lower(due int64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.mu.low = min(w.mu.low, due)
	w.mu.moved++
}

func (w *wakeMark) get() (low int64, moved uint64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.mu.low, w.mu.moved
}

// raise records the first row that a reader has found, unless a wake-up was added after the reader has started.
func (w *wakeMark) raise(first int64, moved uint64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.mu.moved == moved {
		w.mu.low = max(w.mu.low, first)
	}
}

// farFuture is the bound for a shard without wake-ups.
const farFuture = int64(1) << 62

// DueWakes returns the wake-ups that are due at now or earlier, oldest first. It starts after the given one (the zero DueWake:
// with the oldest) and returns at most limit; 0 = all. A wake-up exists until the next batch of its entity changes it.
func (s *Store) DueWakes(shard uint16, now time.Time, after DueWake, limit int) ([]DueWake, error) {
	if int(shard) >= len(s.groups) {
		return nil, ErrNotHeld
	}
	low, moved := s.groups[shard].wakes.get()
	if low > now.UnixMilli() {
		return nil, nil
	}
	from := low
	if !after.Due.IsZero() {
		from = max(low, millis(after.Due))
	}
	var out []DueWake
	first := farFuture
	err := s.walkWakes(shard, from, func(w DueWake) bool {
		first = min(first, millis(w.Due))
		if w.Due.After(now) {
			return false
		}
		if w.Due.After(after.Due) || refAfter(w.Entity, after.Entity) {
			out = append(out, w)
		}
		return limit <= 0 || len(out) < limit
	})
	if err == nil && from == low {
		s.groups[shard].wakes.raise(first, moved)
	}
	return out, err
}

// refAfter reports whether a follows b in key order.
func refAfter(a, b id.Ref) bool {
	if a.Kind != b.Kind {
		return a.Kind > b.Kind
	}
	return string(a.ID[:]) > string(b.ID[:])
}

// NextWake returns the time of the shard's earliest wake-up, or false if there is none.
func (s *Store) NextWake(shard uint16) (time.Time, bool) {
	if int(shard) >= len(s.groups) {
		return time.Time{}, false
	}
	low, moved := s.groups[shard].wakes.get()
	if low == farFuture {
		return time.Time{}, false
	}
	first := farFuture
	err := s.walkWakes(shard, low, func(w DueWake) bool {
		first = millis(w.Due)
		return false
	})
	if err != nil {
		return time.Time{}, false
	}
	s.groups[shard].wakes.raise(first, moved)
	return timeOf(first), first != farFuture
}

func (s *Store) walkWakes(shard uint16, from int64, fn func(DueWake) bool) error {
	prefix := subKey(shard, subWakes)
	c, err := s.scan(shard, prefix)
	if err != nil {
		return err
	}
	first := binary.BigEndian.AppendUint64(subKey(shard, subWakes), uint64(from))
	return c.close(c.each(prefix, first, func(rest, _ []byte) (bool, error) {
		return fn(DueWake{Entity: refOf(rest[8:]), Due: timeOf(int64(binary.BigEndian.Uint64(rest)))}), nil
	}))
}

// reset makes the next reader start at the first row, because the rows were replaced.
func (w *wakeMark) reset() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.mu.low = 0
	w.mu.moved++
}
