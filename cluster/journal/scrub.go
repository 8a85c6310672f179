package journal

import (
	"encoding/binary"
	"errors"
	"fmt"
	"time"

	"parley/engine/id"
)

// scrubRow is the row of the shard's entity that contains the time at which its replicas were last compared. The replicas are
// compared at the entry that writes this row.
var scrubRow = []byte("scrub")

// ScrubBatch returns the shard's own batch at which all replicas compare their states.
func ScrubBatch(shard uint16, epoch uint64, now time.Time) *Batch {
	return &Batch{Shard: shard, Entity: id.Ref{Kind: id.Shard}, Epoch: epoch,
		Rows: []Row{{Sub: SubRows, Rest: scrubRow, Value: binary.BigEndian.AppendUint64(nil, uint64(millis(now)))}}}
}

// Scrubs reports whether the replicas compare their states at this entry. It decodes only batches of the shard itself, which are
// rare.
func (i *Committed) Scrubs() bool {
	if i.Entry.Type != Normal || len(i.Entry.Payload) == 0 || id.Kind(i.Entry.Payload[0]) != id.Shard {
		return false
	}
	b, err := i.batch(new(Batch))
	if err != nil {
		return false // Apply reports the error
	}
	i.Batch = b
	for _, r := range b.Rows {
		if r.Sub == SubRows && string(r.Rest) == string(scrubRow) {
			return true
		}
	}
	return false
}

// ScrubbedAt returns the time of the last comparison of the shard's replicas, or zero if there was none.
func (s *Store) ScrubbedAt(shard uint16) (time.Time, error) {
	v, err := s.getState(shard, rowKey(shard, id.Ref{Kind: id.Shard}, SubRows, scrubRow))
	if v == nil {
		return time.Time{}, err
	}
	var at uint64
	err = readWords(fmt.Sprintf("last scrub of shard %d", shard), v, &at)
	return timeOf(int64(at)), s.check(err)
}

// Scrub reads all rows of a shard as of one index, and returns a SHA-256 hash of them. Replicas that run Scrub at the same index
// get the same hash, even if their files differ. Reading the rows verifies the checksums of all blocks that contain them.
//
// Errors: those of Snapshot.
func (s *Store) Scrub(shard uint16) (index uint64, hash [32]byte, err error) {
	p, err := s.Snapshot(shard)
	if err != nil {
		return 0, hash, err
	}
	hash, err = p.Sum()
	return p.Index, hash, errors.Join(err, p.Close())
}

// Sum returns the same hash as Scrub for the pinned state.
func (p *Snapshot) Sum() (hash [32]byte, err error) {
	sum := newRangeSum()
	for valid := p.it.First(); err == nil && valid; valid = p.it.Next() {
		var v []byte
		if v, err = p.it.ValueAndErr(); err == nil {
			sum.row(p.it.Key()[shardPrefix:], v)
		}
	}
	if err == nil {
		err = p.it.Error()
	}
	sum.Sum(hash[:0])
	return hash, p.s.check(err)
}
