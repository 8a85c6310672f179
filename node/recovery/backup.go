package recovery

import (
	"context"
	"errors"
	"fmt"

	"parley/cluster/backup"
	"parley/cluster/journal"
)

// compareWithBackup refuses a folder that lacks entries of the continuous backup, because a recovery would make the
// older state the latest one of the backup. compared is false if the destination has no log of this cluster.
func compareWithBackup(ctx context.Context, opts Options) (compared bool, err error) {
	location := opts.Config.Backup.Destination()
	end, until, err := backup.LogEnd(ctx, opts.Backup, opts.Store)
	if err != nil {
		return false, fmt.Errorf("the continuous backup in %s may have later changes, but cannot be read: %w. "+
			"To continue without it, set backup.to to a new place", location, err)
	}
	for shard, last := range end {
		lacking, err := lacksEntry(opts.Store, uint16(shard), last)
		if err != nil {
			return false, fmt.Errorf("shard %d: %w", shard, err)
		}
		if lacking {
			return false, fmt.Errorf("the continuous backup in %s has changes until %s that %s lacks, "+
				"such as entry %d of term %d in shard %d. "+
				"To get these changes, recover a newer folder, or run parley restore with --until latest into an empty one. "+
				"To continue without them, set backup.to to a new place",
				location, backup.TimeText(until), opts.Config.Data, last.Index, last.Term, shard)
		}
	}
	return len(end) > 0, nil
}

// lacksEntry reports whether the log of a shard ends before a position, or has another entry there.
func lacksEntry(store *journal.Store, shard uint16, at journal.Position) (bool, error) {
	term, err := store.Term(shard, at.Index)
	switch {
	case errors.Is(err, journal.ErrUnavailable):
		return true, nil
	case errors.Is(err, journal.ErrCompacted):
		return false, nil
	}
	return term != at.Term, err
}
