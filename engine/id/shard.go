package id

import "hash/fnv"

// The number of shards is chosen when a cluster is created, and never changes. It includes shard 0, which holds org alone.
const (
	MinShards = 2
	// DefaultShards gives each of nine nodes one shard of entities to lead. Fewer shards cost less CPU, because more entries share
	// a Raft append.
	DefaultShards = 10
	// MaxShards is also the number of every cluster that was created with a cluster version below 4.
	MaxShards = 128
)

// ShardOf places an entity in a cluster with this many shards: 0 for org, else 1 + FNV-1a-64(kind name, "/", 16 raw bytes) mod (shards - 1).
// Frozen with test vectors. A queue is placed by its pool: ShardOf(Pool, pool, shards). Set-aside e-mail is placed like a conversation, because
// files are stored in the shard of the conversation with their owner's id.
func ShardOf(k Kind, i ID, shards uint16) uint16 {
	switch k {
	case Org:
		return 0
	case SetAside:
		k = Conversation
	}
	h := fnv.New64a()
	h.Write([]byte(k.String()))
	h.Write([]byte("/"))
	h.Write(i[:])
	return uint16(1 + h.Sum64()%uint64(shards-1))
}
