package entityactor

import (
	"encoding/binary"
	"sync"
	"time"

	"parley/engine/id"
)

// newID returns an id for a decision. That of a new conversation is in a shard that the caller's node leads, if
// possible: the customer's commands and events then stay on that node.
func (e *entityActor) newID(c *Call, now time.Time) id.ID {
	h := e.lease.host
	i := h.IDs.next(now)
	if !e.kind().NamesConversations {
		return i
	}
	near := func(shard uint16) bool { return h.Node.Leads(c.From, shard) }
	return inShard(i, h.placement.choose(h.Shards, e.lease.Shard, near), h.Shards)
}

// inShard changes the last random bits of a conversation's id until it belongs to a shard.
func inShard(i id.ID, shard, shards uint16) id.ID {
	for tail := i[12:]; id.ShardOf(id.Conversation, i, shards) != shard; {
		binary.BigEndian.PutUint32(tail, binary.BigEndian.Uint32(tail)+1)
	}
	return i
}

const (
	// maxSharePercent bounds the new conversations of a shard, in percent of the mean.
	maxSharePercent = 125
	// rememberedStarts is the mean for each shard at which the counts are halved, so that they follow a new leader.
	rememberedStarts = 128
)

// placement keeps the shards even. A node sees a random part of all starts, because contacts are placed by a hash. So
// the bound holds for the cluster if each node keeps it for itself.
type placement struct {
	mu struct {
		sync.Mutex
		starts [id.MaxShards]int
		all    int
	}
}

// choose returns the shard of a new conversation. Among those below the bound it prefers the near ones, then that of
// the contact, and then the one with the fewest starts.
func (p *placement) choose(shards, ofContact uint16, near func(shard uint16) bool) uint16 {
	p.mu.Lock()
	defer p.mu.Unlock()
	starts, count := &p.mu.starts, int(shards-1) // shard 0 has no conversations
	if p.mu.all >= rememberedStarts*count {
		p.mu.all = 0
		for shard := range shards {
			starts[shard] /= 2
			p.mu.all += starts[shard]
		}
	}
	hasRoom := func(shard uint16) bool { return 100*starts[shard]*count <= maxSharePercent*p.mu.all }
	emptiest, nearest := ofContact, uint16(0)
	for shard := uint16(1); shard < shards; shard++ {
		if starts[shard] < starts[emptiest] {
			emptiest = shard
		}
		if hasRoom(shard) && (nearest == 0 || starts[shard] < starts[nearest]) && near(shard) {
			nearest = shard
		}
	}
	chosen := emptiest
	if nearest != 0 {
		chosen = nearest
	} else if hasRoom(ofContact) {
		chosen = ofContact
	}
	starts[chosen]++
	p.mu.all++
	return chosen
}
