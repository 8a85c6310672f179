package member

import "parley/engine/id"

// ShardSet is a set of shards. The zero value is empty.
type ShardSet [id.MaxShards / 8]byte

// AllShards returns the set of every possible shard.
func AllShards() (all ShardSet) {
	for i := range all {
		all[i] = 0xff
	}
	return all
}

// Add adds a shard.
func (s *ShardSet) Add(shard uint16) { s[shard/8] |= 1 << (shard % 8) }

// Has reports whether a shard is in the set.
func (s ShardSet) Has(shard uint16) bool { return s[shard/8]&(1<<(shard%8)) != 0 }
