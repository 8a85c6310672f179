package journal

import (
	"encoding/binary"
	"fmt"
	"time"

	"parley/engine/id"
)

// feedKeptRow is the row of the shard's entity with the time until which a reader outside the cluster may come back to the feed.
var feedKeptRow = []byte("feed kept")

// KeepFeedBatch returns the shard's own batch that sets the time which FeedKeptUntil returns.
func KeepFeedBatch(shard uint16, epoch uint64, until time.Time) *Batch {
	return &Batch{Shard: shard, Entity: id.Ref{Kind: id.Shard}, Epoch: epoch,
		Rows: []Row{{Sub: SubRows, Rest: feedKeptRow, Value: binary.BigEndian.AppendUint64(nil, uint64(millis(until)))}}}
}

// FeedKeptUntil returns the time of the last KeepFeedBatch, or zero if there was none.
func (s *Store) FeedKeptUntil(shard uint16) (time.Time, error) {
	v, err := s.getState(shard, rowKey(shard, id.Ref{Kind: id.Shard}, SubRows, feedKeptRow))
	if v == nil {
		return time.Time{}, err
	}
	var until uint64
	err = readWords(fmt.Sprintf("readers of the feed of shard %d", shard), v, &until)
	return timeOf(int64(until)), s.check(err)
}
