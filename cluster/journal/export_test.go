package journal

import (
	"context"

	"github.com/cockroachdb/pebble/v2"
)

// PebbleFormatSince has databases begin with an older format of Pebble, and use the present one from a cluster version on, until
// the returned function is called.
func PebbleFormatSince(version int) func() {
	was := pebbleFormats
	newest := was[len(was)-1].format
	pebbleFormats = []pebbleFormat{{0, newest - 1}, {version, newest}}
	return func() { pebbleFormats = was }
}

// Flush writes the pending changes of all shards.
func Flush(s *Store) error { return s.flushAll() }

// Sync makes everything durable that was passed to Pebble. It does not write pending changes.
func Sync(s *Store) error { return s.db.LogData(nil, pebble.Sync) }

// Keys returns the number of keys that Write and Apply have passed to Pebble.
func Keys(s *Store) uint64 { return s.keys.Load() }

// PendingBytes returns the memory that the pending changes of a shard hold.
func PendingBytes(s *Store, shard uint16) int {
	p := &s.groups[shard].pending
	p.Lock()
	defer p.Unlock()
	return cap(p.data) + 24*cap(p.ops) + 4*cap(p.slots) + 8*cap(p.merged)
}

// FillCache makes the store drop the rows that Apply has cached, as if other shards had reached the limit.
func FillCache(s *Store) { s.metas.Add(maxMetas) }

// PebbleFormat returns the present format of the database's files.
func PebbleFormat(s *Store) pebble.FormatMajorVersion { return s.db.FormatMajorVersion() }

// VirtualTables returns the number of tables that are a part of a file.
func VirtualTables(s *Store) (n int, err error) {
	levels, err := s.db.SSTables()
	for _, tables := range levels {
		for i := range tables {
			if tables[i].Virtual {
				n++
			}
		}
	}
	return n, err
}

// RewriteVirtual is the part of Purge that rewrites these tables.
func RewriteVirtual(ctx context.Context, s *Store) error {
	return s.purger.Purge(ctx, s.db.DB, nil)
}

const EntityPage = entityPage
