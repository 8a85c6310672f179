package search

import (
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/engine/id"
	"parley/engine/listing"
)

// Status is the state of an index for operators.
type Status struct {
	Conversations int       `json:"conversations"`      // in the index
	Bytes         uint64    `json:"bytes"`              // of its files
	Missing       int       `json:"missing,omitempty"`  // conversations with changes that wait for more than 20 s
	Since         time.Time `json:"since,omitzero"`     // the oldest of these changes
	Building      bool      `json:"building,omitempty"` // the index is emptied, or its scopes or a part of the log are not read yet
	Erasing       bool      `json:"erasing,omitempty"`  // the files may still contain erased words
}

// Status returns the state of the index. It reads the folder, so it is not for frequent calls.
func (x *Index) Status() (s Status) {
	loading := x.loading()
	x.open.RLock()
	if x.open.store != nil {
		for _, seg := range x.open.store.view.segments {
			_ = guarded(func() error { // the next search finds the damage too
				s.Conversations += int(newMatcher(seg).findable().GetCardinality())
				return nil
			})
		}
		s.Bytes = folderBytes(x.opts.Dir)
	}
	x.open.RUnlock()
	found, all := listing.Found{}, make([]uint32, id.MaxShards)
	for n := range all {
		all[n] = uint32(n)
	}
	x.progress(all, &found)
	x.changes.Lock()
	broken := x.changes.broken != nil
	x.changes.Unlock()
	s.Building, s.Missing = loading || broken || len(found.Shards) < len(all), int(found.Missing)
	s.Erasing = x.Erasing()
	if found.Behind > 0 {
		s.Since = time.UnixMilli(found.Behind).UTC()
	}
	return s
}

// folderBytes returns the size of the files that can be read. bleve's StatsMap has it too, but races with a counter of ForceMerge.
func folderBytes(dir string) (sum uint64) {
	names, _ := vfs.Default.List(dir)
	for _, name := range names {
		if info, err := vfs.Default.Stat(vfs.Default.PathJoin(dir, name)); err == nil && !info.IsDir() {
			sum += uint64(info.Size())
		}
	}
	return sum
}
