package replica

import (
	"sync"

	"parley/engine/id"
)

// budget counts the proposals that have not ended.
type budget struct {
	shardBatches, shardBytes, nodeBytes int // the limits, see Options

	mu struct {
		sync.Mutex
		bytes  int
		count  int
		shards [id.MaxShards]struct{ batches, bytes int }
	}
}

// acquire adds a proposal of n bytes to the budget. If a limit would be exceeded, it returns false and changes nothing.
func (b *budget) acquire(shard uint16, n int) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	s := &b.mu.shards[shard]
	if s.batches >= b.shardBatches || s.bytes+n > b.shardBytes || b.mu.bytes+n > b.nodeBytes {
		return false
	}
	s.batches++
	s.bytes += n
	b.mu.bytes += n
	b.mu.count++
	return true
}

// release removes proposals that have ended from the budget, before their proposers are informed.
func (b *budget) release(props ...*proposal) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, p := range props {
		if p == nil {
			continue
		}
		s := &b.mu.shards[p.batch.Shard]
		s.batches--
		s.bytes -= len(p.entry.Data)
		b.mu.bytes -= len(p.entry.Data)
		b.mu.count--
	}
}

// load returns the number and the total size of the proposals in flight on this node.
func (b *budget) load() (count, bytes int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.mu.count, b.mu.bytes
}
