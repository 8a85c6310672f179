package pushes

import (
	"sync"

	"parley/engine/id"
)

// claims contains the nodes that claim to lead a shard. The claim with the highest term is valid.
type claims struct {
	sync.Mutex
	of map[uint16]claimed
}

type claimed struct {
	node id.ID
	term uint64
}

// claimed handles the claims of a node. It updates the directory and moves the follows that are attached to a former leader.
func (p *Pushes) claimed(node id.ID, list []claim) {
	fresh := false
	for _, c := range list {
		if int(c.shard) >= id.MaxShards {
			continue
		}
		p.seen.Lock()
		old := p.seen.of[c.shard]
		newer := c.term > old.term
		if newer {
			p.seen.of[c.shard] = claimed{node, c.term}
		}
		p.seen.Unlock()
		p.opts.Directory.Claim(c.shard, c.term, node)
		if !newer {
			continue
		}
		fresh = true
		for _, o := range p.all() {
			if o.node != node {
				o.mu.Lock()
				was := o.attachedTo(c.shard)
				o.mu.Unlock()
				p.attachAgain(was, "leader")
			}
		}
	}
	if fresh {
		p.news.retryNow(false)
	}
}
