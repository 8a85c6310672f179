package journal

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/maphash"
	"math/bits"
	"slices"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"
)

// Limits of a shard's pending changes. They bound the memory, the duration of one commit, and the number of entries that are applied again
// after a crash.
const (
	maxPendingBytes   = 128 << 10
	maxPendingEntries = 1024
	maxPendingTime    = time.Second
)

// pending contains the changes of a shard's state that are applied but not written to Pebble yet. They are written together with the
// applied index, so Pebble always has the state of some earlier index. Readers see them through state.go.
type pending struct {
	sync.Mutex
	state  applied // position of the state with these changes
	stored uint64  // index of the state in Pebble
	ops    []op    // in the order in which they were applied
	data   []byte  // the key and the value of each op
	floor  uint64  // keys of the feed up to this index are to be deleted; 0: none

	// Buffers of merge.
	slots  []uint32
	merged []uint64
}

// op is a change of one key.
type op struct {
	order            uint64 // see orderOf
	at               uint32 // offset in pending.data
	keyLen, valueLen uint32
	change
}

type change struct {
	inserts bool // the key did not exist before, so a later deletion cancels the change
	deletes bool
}

// orderOf returns the first eight bytes of a key after its shard, padded with zeros. They tell most keys apart.
func orderOf(key []byte) uint64 {
	var b [8]byte
	copy(b[:], key[shardPrefix:])
	return binary.BigEndian.Uint64(b[:])
}

// add records a change. It copies the key and the value.
func (p *pending) add(c change, key, value []byte) {
	p.ops = append(p.ops, op{orderOf(key), uint32(len(p.data)), uint32(len(key)), uint32(len(value)), c})
	p.data = append(append(p.data, key...), value...)
}

func (p *pending) key(o op) []byte   { return p.data[o.at:][:o.keyLen] }
func (p *pending) value(o op) []byte { return p.data[o.at+o.keyLen:][:o.valueLen] }

// deleteFeed deletes the keys of the feed up to an index. Readers do not look for this deletion, so the caller must call flush before it
// releases the lock.
func (p *pending) deleteFeed(shard uint16, upTo uint64) {
	first, end := feedKey(shard, 0), feedKey(shard, upTo+1)
	p.ops = slices.DeleteFunc(p.ops, func(o op) bool {
		return bytes.Compare(p.key(o), first) >= 0 && bytes.Compare(p.key(o), end) < 0
	})
	p.floor = upTo
}

func (p *pending) empty() bool { return p.state.index == p.stored }

func (p *pending) full() bool {
	return len(p.data) >= maxPendingBytes || p.state.index-p.stored >= maxPendingEntries
}

// last returns the latest change of a key.
func (p *pending) last(key []byte) (op, bool) {
	order := orderOf(key)
	for _, o := range slices.Backward(p.ops) {
		if o.order == order && bytes.Equal(p.key(o), key) {
			return o, true
		}
	}
	return op{}, false
}

// affects reports whether a key with the prefix has changed.
func (p *pending) affects(prefix []byte) bool {
	if len(prefix) == shardPrefix || Sub(prefix[shardPrefix]) == subApplied {
		return !p.empty()
	}
	order, padding := orderOf(prefix), 8*max(0, shardPrefix+8-len(prefix))
	for _, o := range p.ops {
		if (o.order^order)>>padding == 0 && bytes.HasPrefix(p.key(o), prefix) {
			return true
		}
	}
	return false
}

// pendingEvent is an event that is not written yet.
type pendingEvent struct {
	seq   uint64
	value []byte
}

// events returns copies of the events whose keys have the prefix, in the order in which they were applied.
func (p *pending) events(prefix []byte) (events []pendingEvent) {
	order := orderOf(prefix)
	for _, o := range p.ops {
		if o.order != order {
			continue
		}
		if seq, ok := bytes.CutPrefix(p.key(o), prefix); ok {
			events = append(events, pendingEvent{binary.BigEndian.Uint64(seq), bytes.Clone(p.value(o))})
		}
	}
	return events
}

// flush writes the pending changes of a shard to Pebble in one commit without a sync. The caller holds their lock. After an error the store
// answers nothing any more, and the caller must call fatal, unless the error is ErrStopped.
func (s *Store) flush(shard uint16) error {
	p := &s.groups[shard].pending
	if s.dead.Load() != nil {
		return ErrStopped
	}
	if p.empty() {
		return nil
	}
	b := s.db.NewBatchWithSize(len(p.data) + 8*len(p.ops) + 128)
	defer b.Close()
	err := p.fill(b, shard)
	if err == nil {
		err = s.db.Apply(b, pebble.NoSync)
	}
	if err != nil {
		return s.stop(fmt.Errorf("journal: write the state of shard %d: %w", shard, err))
	}
	s.unsynced.Store(true)
	s.keys.Add(uint64(b.Count()))
	p.stored, p.ops, p.data, p.floor = p.state.index, p.ops[:0], p.data[:0], 0
	if cap(p.data) > 2*maxPendingBytes {
		p.ops, p.data, p.slots, p.merged = nil, nil, nil, nil
	}
	return nil
}

// fill adds the last change of each key to the batch.
func (p *pending) fill(b *pebble.Batch, shard uint16) error {
	err := b.Set(subKey(shard, subApplied), p.state.value(), nil)
	if err == nil && p.floor > 0 {
		err = b.DeleteRange(feedKey(shard, 0), feedKey(shard, p.floor+1), nil)
	}
	for _, m := range p.merge() {
		switch o := p.ops[m&opMask]; {
		case err != nil:
		case !o.deletes:
			err = b.Set(p.key(o), p.value(o), nil)
		case !o.inserts:
			err = b.Delete(p.key(o), nil)
		}
	}
	return err
}

// opMask selects the position of an op in a result of merge. The limits of pending changes and of a batch allow fewer than 100,000 ops.
const opMask = 1<<20 - 1

var keySeed = maphash.MakeSeed()

// merge combines all changes of a key in its first op, and returns these ops.
//
// The memtable inserts a key faster if it is near the previous one, so they are grouped by sub-range and entity. The events of an entity
// and the keys of the feed are already in order. Sorting the keys completely would cost more than it saves.
func (p *pending) merge() []uint64 {
	size := 1 << bits.Len(uint(2*len(p.ops)))
	p.slots, p.merged = resize(p.slots, size), p.merged[:0] // slots is a hash table of the first ops' positions, plus 1
	clear(p.slots)
	for n, o := range p.ops {
		key := p.key(o)
		i := int(maphash.Bytes(keySeed, key) & uint64(size-1))
		for p.slots[i] != 0 && !bytes.Equal(p.key(p.ops[p.slots[i]-1]), key) {
			i = (i + 1) & (size - 1)
		}
		if p.slots[i] != 0 {
			first := &p.ops[p.slots[i]-1]
			first.at, first.valueLen, first.deletes = o.at, o.valueLen, o.deletes
			continue
		}
		p.slots[i] = uint32(n + 1)
		subAndKind, entity := o.order>>48, o.order&(1<<28-1) // in most ids, the low bits of the time of their creation
		p.merged = append(p.merged, subAndKind<<48|entity<<20|uint64(n))
	}
	slices.Sort(p.merged)
	return p.merged
}

// flushIf writes the pending changes of a shard if needed returns true for them. Errors: ErrStopped. Any other error has ended the store.
func (s *Store) flushIf(shard uint16, needed func(*pending) bool) (err error) {
	p := &s.groups[shard].pending
	p.Lock()
	if needed(p) {
		err = s.flush(shard)
	}
	p.Unlock()
	return s.failed(err)
}

// flushShard writes the pending changes of a shard. Errors: those of flushIf.
func (s *Store) flushShard(shard uint16) error {
	return s.flushIf(shard, func(*pending) bool { return true })
}

// flushAll writes the pending changes of all shards. Errors: those of flushIf.
func (s *Store) flushAll() error {
	for shard := range s.groups {
		if err := s.flushShard(uint16(shard)); err != nil {
			return err
		}
	}
	return nil
}

// flushLater makes sure that flushDue is called within maxPendingTime.
func (s *Store) flushLater() {
	if !s.opts.NoCompactions && !s.flushing.Load() && s.flushing.CompareAndSwap(false, true) {
		time.AfterFunc(maxPendingTime, s.flushDue)
	}
}

// flushDue writes all pending changes. If there are none, the store has become idle, and no later Write may sync what was written before.
// So flushDue syncs it, and is not called again until the next Apply.
func (s *Store) flushDue() {
	done, err := s.read()
	if err != nil {
		return
	}
	defer done()
	s.flushing.Store(false)
	idle := true
	for shard := range s.groups {
		if s.flushIf(uint16(shard), func(p *pending) bool { idle = idle && p.empty(); return true }) != nil {
			return
		}
	}
	if !idle {
		s.flushLater()
	} else if err := s.db.LogData(nil, pebble.Sync); err != nil {
		s.fatal(fmt.Errorf("journal: sync the state: %w", err))
	}
}
