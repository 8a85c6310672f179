package calls

import (
	"sync"

	"parley/engine/id"
)

// Leader returns the leader of a shard as known to the local replica, and the term. The ID is zero if the replica knows no leader
// or if there is no local replica. It is implemented by replica.Host.
type Leader func(shard uint16) (id.ID, uint64)

// directory contains the leaders of shards as far as this node knows. It may be out of date; the information with the newest term
// is valid. Its sources are the local replicas, the answers of nodes that do not lead a shard, and the heartbeats of peers.
type directory struct {
	local  Leader
	mu     sync.Mutex
	claims [id.MaxShards]claim
}

type claim struct {
	node id.ID
	term uint64
}

// claim records the leader of a shard in a term, and reports whether it is new.
func (d *directory) claim(shard uint16, term uint64, node id.ID) bool {
	if int(shard) >= id.MaxShards || node.IsZero() {
		return false
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if c := &d.claims[shard]; term > c.term {
		*c = claim{node, term}
		return true
	}
	return false
}

// leader returns the leader of a shard, or the zero ID if none is known, and the newest known term. If a local replica takes part
// in an election for a newer term, the recorded leader is out of date.
func (d *directory) leader(shard uint16) (id.ID, uint64) {
	d.mu.Lock()
	c := d.claims[shard]
	d.mu.Unlock()
	if d.local != nil {
		if node, term := d.local(shard); term > c.term || term == c.term && !node.IsZero() {
			return node, term
		}
	}
	return c.node, c.term
}

// holds reports whether there is a local replica of the shard, which learns of each new leader by itself.
func (d *directory) holds(shard uint16) bool {
	if d.local == nil {
		return false
	}
	_, term := d.local(shard)
	return term > 0
}
