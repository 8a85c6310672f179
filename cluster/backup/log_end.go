package backup

import (
	"context"
	"errors"
	"io/fs"
	"time"

	"parley/cluster/journal"
)

// LogEnd returns how far the continuous backup of a store's cluster reaches: a position for each shard, and their time.
// There are no positions if the destination has no log of that cluster. It needs no key.
func LogEnd(ctx context.Context, d Destination, s *journal.Store) ([]journal.Position, time.Time, error) {
	log, err := lastLog(ctx, d, logSource(s.ClusterID(), s.ClusterKey()))
	if log == "" {
		return nil, time.Time{}, err
	}
	last, head, err := lastSegment(ctx, d, log)
	if errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	return head.end, last.at, err
}
