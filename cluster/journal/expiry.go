package journal

import (
	"sync"
	"time"
)

// expiryBudget is the maximum number of rows that one call of Expired reads.
const expiryBudget = 20000

// expiryMark limits the cost of searching for old keys. An index by time would require an additional row per command. Instead, a
// search continues where the last one has stopped, and after a complete search without a result, the next search starts only when
// the oldest row may have expired.
type expiryMark struct {
	mu struct {
		sync.Mutex
		low    int64  // ms: no row is older; 0 if unknown
		next   []byte // position at which the search continues; nil = at the beginning
		oldest int64  // time of the oldest row that the search has not returned so far
	}
}

func (x *expiryMark) lower(at int64) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.mu.low = min(x.mu.low, at)
	x.mu.oldest = min(x.mu.oldest, at)
}

// Expired returns client keys and received effects from before the given time, at most limit (0 = no limit). One call reads a
// limited number of rows, so an empty result does not mean that nothing has expired, and the caller should ask again later. The
// caller proposes their deletion in a batch of the shard.
func (s *Store) Expired(shard uint16, before time.Time, limit int) ([]ExpiredKey, error) {
	if int(shard) >= len(s.groups) {
		return nil, ErrNotHeld
	}
	x := &s.groups[shard].expiry
	x.mu.Lock()
	low, next := x.mu.low, x.mu.next
	if next == nil {
		x.mu.oldest = farFuture
	}
	x.mu.Unlock()
	if low >= before.UnixMilli() {
		return nil, nil
	}
	w := expiryWalk{before: before.UnixMilli(), limit: limit, oldest: farFuture}
	c, err := s.scan(shard, subKey(shard, subKeys), subKey(shard, subReceived))
	if err != nil {
		return nil, err
	}
	if err := c.close(w.run(c, next)); err != nil {
		return nil, err
	}
	x.addFound(&w)
	return w.out, nil
}

// ExpiryUnfinished reports whether the last call of Expired has stopped before the end of the shard's rows.
func (s *Store) ExpiryUnfinished(shard uint16) bool {
	x := &s.groups[shard].expiry
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.mu.next != nil
}

func (x *expiryMark) addFound(w *expiryWalk) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.mu.oldest = min(x.mu.oldest, w.oldest)
	x.mu.next = w.next
	if w.next == nil { // after a complete search; the rows that it has found exist until the caller's batch is applied
		x.mu.low = x.mu.oldest
	}
}

// expiryWalk is the part of a search that one call performs. It searches client keys first, then received effects.
type expiryWalk struct {
	before int64
	limit  int
	reads  int
	out    []ExpiredKey
	oldest int64
	next   []byte
}

func (w *expiryWalk) run(c *scan, from []byte) error {
	keys, marks := subKey(c.shard, subKeys), subKey(c.shard, subReceived)
	if from == nil || from[3] == byte(subKeys) {
		first := keys
		if from != nil {
			first = from
		}
		if err := c.each(keys, first, func(rest, v []byte) (bool, error) {
			e := refOf(rest)
			k, err := readClientKey(e, rest[refLen:], v)
			return w.row(c, millis(k.At), ExpiredKey{Entity: e, Sender: k.Sender, Key: k.Key}), err
		}); err != nil || w.next != nil {
			return err
		}
		from = marks
	}
	return c.each(marks, from, func(rest, v []byte) (bool, error) {
		e := refOf(rest)
		r, err := readReceived(e, rest[refLen:], v)
		return w.row(c, millis(r.At), ExpiredKey{Entity: e, Received: true, Source: r.Source, Seq: r.Seq}), err
	})
}

func (w *expiryWalk) row(c *scan, at int64, x ExpiredKey) bool {
	if w.reads++; w.reads > expiryBudget || w.limit > 0 && len(w.out) == w.limit {
		w.next = append([]byte(nil), c.it.Key()...)
		return false
	}
	w.oldest = min(w.oldest, at)
	if at < w.before {
		w.out = append(w.out, x)
	}
	return true
}

// reset starts a new search, because the rows were replaced. A search that is still running may record a time that is too early,
// which is harmless.
func (x *expiryMark) reset() {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.mu.low, x.mu.next, x.mu.oldest = 0, nil, 0
}
