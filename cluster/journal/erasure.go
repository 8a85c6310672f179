package journal

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"parley/engine/id"
)

// Erasure is a log entry that has erased text, with the replicas that have since purged the text from their files. Apply writes
// its row together with the batch, so that a new leader also knows it.
type Erasure struct {
	Index  uint64
	Entity id.Ref               // whose keys are purged; id.Shard: all keys
	Files  []FileRef            // attachments that are not referenced any more, or FileRef.Uploads
	Conf   []byte               // members at that index; nil = only replica 1
	Done   map[uint64]time.Time // replicas that have purged the text, and when
}

// erasedRow is the prefix of the rows of erasures. They belong to the shard's entity. It is followed by the index and, for a
// replica that has purged the text, by the replica.
var erasedRow = []byte("erased")

func erasureRest(index uint64) []byte {
	return binary.BigEndian.AppendUint64(append([]byte(nil), erasedRow...), index)
}

// receipt writes the row of an erasure.
func (a *applier) receipt(t *Batch, index uint64, conf []byte) {
	entity := t.Entity
	if named := t.Erased[0].Data; entity.Kind == id.Shard && len(named) == refLen { // see PurgeBatch
		entity = refOf(named)
	}
	e := encoder{appendRef([]byte{format}, entity)}
	var gone []FileMark
	for _, f := range t.Files {
		if f.Gone {
			gone = append(gone, f)
		}
	}
	e.files(gone)
	e.bytes(conf)
	a.key = rowKey(t.Shard, id.Ref{Kind: id.Shard}, SubRows, erasureRest(index))
	a.value = append(a.value[:0], e.b...)
	a.set()
	a.erased, a.urgent = true, true
}

// ErasedUpTo returns the index of the last applied entry that may have erased text. The result may be too high, but never too
// low.
func (s *Store) ErasedUpTo(shard uint16) uint64 { return s.groups[shard].erased.Load() }

// purgeEntitySince is the cluster version from which a PurgeBatch names its entity.
const purgeEntitySince = 4

// PurgeBatch returns a batch of the shard that erases nothing. It is an erasure nevertheless, after which the replicas purge what was
// deleted or overwritten in an entity. In a cluster of an older version they purge the whole shard.
// With uploads it includes UploadsGone, except in such a cluster.
func PurgeBatch(shard uint16, epoch uint64, entity id.Ref, clusterVersion uint32, uploads bool) *Batch {
	b := &Batch{Shard: shard, Entity: id.Ref{Kind: id.Shard}, Epoch: epoch, Erased: []Event{{Seq: 1}}}
	if clusterVersion < purgeEntitySince {
		return b
	}
	b.Erased[0].Data = appendRef(nil, entity)
	if uploads {
		b.Files = []FileMark{UploadsGone}
	}
	return b
}

// PurgedBatch returns the shard's own batch that records that a replica has purged some erasures.
func PurgedBatch(shard uint16, epoch, replica uint64, now time.Time, indexes ...uint64) *Batch {
	b := &Batch{Shard: shard, Entity: id.Ref{Kind: id.Shard}, Epoch: epoch}
	for _, i := range indexes {
		b.Rows = append(b.Rows, Row{Sub: SubRows, Rest: binary.BigEndian.AppendUint64(erasureRest(i), replica),
			Value: binary.BigEndian.AppendUint64(nil, uint64(millis(now)))})
	}
	return b
}

// Erasures returns the erasures of the shard, oldest first.
func (s *Store) Erasures(shard uint16) ([]Erasure, error) { return s.ErasuresFrom(shard, 0) }

// ErasuresFrom returns the erasures of the shard from a log index on, oldest first.
func (s *Store) ErasuresFrom(shard uint16, index uint64) ([]Erasure, error) {
	prefix := rowKey(shard, id.Ref{Kind: id.Shard}, SubRows, erasedRow)
	c, err := s.scan(shard, prefix)
	if err != nil {
		return nil, err
	}
	var out []Erasure
	return out, c.close(c.each(prefix, rowKey(shard, id.Ref{Kind: id.Shard}, SubRows, erasureRest(index)), func(rest, v []byte) (bool, error) {
		switch {
		case len(rest) == 8:
			e, err := readErasure(v)
			e.Index = binary.BigEndian.Uint64(rest)
			out = append(out, e)
			return true, err
		case len(rest) == 16 && len(out) > 0:
			var at uint64
			err := readWords("an erasure of shard "+fmt.Sprint(shard), v, &at)
			out[len(out)-1].Done[binary.BigEndian.Uint64(rest[8:])] = timeOf(int64(at))
			return true, err
		}
		return false, corrupt("an erasure of shard %d", shard)
	}))
}

func readErasure(v []byte) (Erasure, error) {
	if len(v) < 1+refLen || v[0] != format {
		return Erasure{}, corrupt("an erasure")
	}
	d := decoder{b: v[1:]}
	e := Erasure{Entity: d.ref(), Done: map[uint64]time.Time{}}
	for _, f := range d.files() {
		e.Files = append(e.Files, FileRef{e.Entity.ID, f.Hash})
	}
	if conf := d.bytes(); len(conf) > 0 {
		e.Conf = append([]byte(nil), conf...)
	}
	if d.fail || len(d.b) > 0 {
		return Erasure{}, corrupt("an erasure of %s", e.Entity)
	}
	return e, nil
}

// PurgeLeftShards purges the files of shards that this node does not hold any more. Leave deletes their rows, and this function
// removes the data from the files. Shards that were already purged are skipped. Errors: ErrStopped, and those of ctx.
func (s *Store) PurgeLeftShards(ctx context.Context) error {
	done, err := s.read()
	if err != nil {
		return err
	}
	defer done()
	var left []uint16
	for shard := range s.shards {
		if g := s.Group(shard); g.State == Gone {
			was, err := s.purgedAfterLeaving(shard)
			if err != nil {
				return s.check(err)
			}
			if was < g.Replica {
				left = append(left, shard)
			}
		}
	}
	if len(left) == 0 {
		return nil
	}
	replicas := make([]uint64, len(left))
	for i, shard := range left {
		replicas[i] = s.Group(shard).Replica
	}
	if err := s.purger.Purge(ctx, s.db.DB, shardSpans(left...)); err != nil {
		return s.check(fmt.Errorf("journal: purge shards that were left: %w", err))
	}
	for i, shard := range left {
		if err := s.db.Set(purgedAfterLeavingKey(shard), words(replicas[i]), pebble.Sync); err != nil {
			return fmt.Errorf("journal: note the purge of shard %d: %w", shard, err)
		}
	}
	if s.dead.Load() != nil {
		return ErrStopped
	}
	return nil
}

func purgedAfterLeavingKey(shard uint16) []byte {
	return append(nodeKey("scoured"), byte(shard>>8), byte(shard))
}

// purgedAfterLeaving returns the id of the last replica of a shard whose rows were purged from this node's files after the node
// had left the shard, or 0 if there is none.
func (s *Store) purgedAfterLeaving(shard uint16) (replica uint64, err error) {
	v, closer, err := s.db.Get(purgedAfterLeavingKey(shard))
	if errors.Is(err, pebble.ErrNotFound) {
		return 0, nil
	}
	if err != nil {
		return 0, fmt.Errorf("journal: purge of shard %d: %w", shard, err)
	}
	defer closer.Close()
	return replica, readWords(fmt.Sprintf("purge of shard %d", shard), v, &replica)
}
