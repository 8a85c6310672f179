package node

import (
	"context"
	"time"

	"parley/cluster/member"
)

// How often a node that stops checks whether it still leads a shard, and after how many checks it tries again to transfer
// them.
const (
	handOverLook  = 50 * time.Millisecond
	handOverAgain = 20
)

// handOver transfers the leadership of this node's shards before it stops, so that no election is needed. Without other
// nodes, or when it takes too long, it gives up.
func (n *Node) handOver(ctx context.Context) {
	if len(n.otherGateways()()) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, stopWithin/2)
	defer cancel()
	if err := n.peers.members.Load().Set(func(i *member.Info) { i.State = max(i.State, member.Draining) }); err != nil {
		n.log.Warn("the other nodes were not informed that this node stops", "err", err)
	}
	tick := time.NewTicker(handOverLook)
	defer tick.Stop()
	for look := 0; n.leadsAny(); look++ {
		if look%handOverAgain == 0 {
			n.replicas.TransferAll()
		}
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

func (n *Node) leadsAny() bool {
	for s := range n.replicas.Shards() {
		if n.replicas.Term(s) != 0 {
			return true
		}
	}
	return false
}
