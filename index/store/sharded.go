package store

import (
	"context"
	"encoding/binary"
	"iter"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"parley/cluster/feed"
	"parley/engine/id"
	"parley/internal/cpushare"
)

// Sharded is a Store whose rows belong to shards: a key begins with a byte for the kind of row and the number of the shard. It keeps how far each
// shard is read, in the same batch as the rows that follow from it.
type Sharded struct {
	*Store
	catchUp func(context.Context) []uint16
	known   [id.MaxShards]atomic.Bool // false until the shard is read

	open struct {
		sync.RWMutex // held while a query reads
		closed       bool
	}
}

// kindCursor is the kind of the row with the log index up to which a shard is read. Indexes number theirs from 2 on.
const kindCursor = 1

// catchUpWithin is how long a query waits for the index. Then it reads the index as it is, and does not report the shards that are behind as
// complete.
const catchUpWithin = 500 * time.Millisecond

// Key returns the key of a row.
func Key(kind byte, shard uint16, rest ...byte) []byte {
	return append(binary.BigEndian.AppendUint16([]byte{kind}, shard), rest...)
}

// OpenSharded is Open. catchUp waits until the index has what this node has applied, or until the context ends, and returns the shards that still
// lack something; nil: queries read the index as it is.
func OpenSharded(o Options, catchUp func(context.Context) []uint16) (*Sharded, error) {
	s, err := Open(o)
	if err != nil {
		return nil, err
	}
	if catchUp == nil {
		catchUp = func(context.Context) []uint16 { return nil }
	}
	return &Sharded{Store: s, catchUp: catchUp}, nil
}

// Close waits for queries and closes the store.
func (s *Sharded) Close() error {
	s.open.Lock()
	defer s.open.Unlock()
	s.open.closed = true
	return s.Store.Close()
}

// Cursor returns the log index up to which a shard is read, or feed.Partial; 0 = it is not.
func (s *Sharded) Cursor(shard uint16) (uint64, error) {
	at, err := s.Get(Key(kindCursor, shard))
	if err != nil || len(at) != 8 {
		return 0, err
	}
	cursor := binary.BigEndian.Uint64(at)
	s.known[shard].Store(cursor != feed.Partial)
	return cursor, nil
}

// CommitUpTo commits changes of a shard with the log index that it has reached; 0 = it has not reached one yet. It does not wait for the disk.
func (s *Sharded) CommitUpTo(b *Batch, shard uint16, upTo uint64) error {
	if upTo > 0 {
		b.Set(Key(kindCursor, shard), binary.BigEndian.AppendUint64(nil, upTo))
	} else if !s.known[shard].Load() {
		b.Set(Key(kindCursor, shard), binary.BigEndian.AppendUint64(nil, feed.Partial))
	}
	err := b.CommitSoon()
	if err == nil && upTo > 0 {
		s.known[shard].Store(true)
	}
	return err
}

// Drop removes the rows of a shard of all kinds up to last.
func (s *Sharded) Drop(shard uint16, last byte) error { return s.CommitDrop(s.Batch(), shard, last) }

// CommitDrop is Drop together with the changes of a batch.
func (s *Sharded) CommitDrop(b *Batch, shard uint16, last byte) error {
	s.known[shard].Store(false)
	for kind := byte(kindCursor); kind <= last; kind++ {
		b.DeletePrefix(Key(kind, shard))
	}
	return b.CommitSoon()
}

// Query waits until the index is up to date, and then calls read unless the store is closed.
func (s *Sharded) Query(ctx context.Context, read func(q *Query) error) error {
	waiting, cancel := context.WithTimeout(ctx, catchUpWithin)
	behind := s.catchUp(waiting)
	cancel()
	s.open.RLock()
	defer s.open.RUnlock()
	if s.open.closed {
		return nil
	}
	return read(&Query{s, behind, ctx})
}

// Query knows of which shards the index has everything while it is read.
type Query struct {
	store  *Sharded
	behind []uint16
	ctx    context.Context
}

// checkEvery is the number of rows after which a query lets other work run, and checks whether its caller is gone.
const checkEvery = 256

// Range is Store.Range, and ends with the error of the query's context when that has ended.
func (q *Query) Range(from, before []byte) iter.Seq2[Entry, error] {
	return func(yield func(Entry, error) bool) {
		n := 0
		for e, err := range q.store.Range(from, before) {
			if n%checkEvery == 0 && err == nil {
				err = cpushare.Yield(q.ctx)
			}
			if n++; !yield(e, err) || err != nil {
				return
			}
		}
	}
}

// Prefix is Range for the keys that begin with a prefix.
func (q *Query) Prefix(prefix []byte) iter.Seq2[Entry, error] { return q.Range(prefix, after(prefix)) }

// Has reports whether the index has a shard at all.
func (q *Query) Has(shard uint32) bool { return shard < id.MaxShards && q.store.known[shard].Load() }

// Complete reports whether the index has everything of a shard. It is asked after reading, because the shard may have been dropped meanwhile.
func (q *Query) Complete(shard uint32) bool {
	return q.Has(shard) && !slices.Contains(q.behind, uint16(shard))
}
