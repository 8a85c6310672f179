package threenodes

import (
	"context"
	"slices"
	"sync"
	"time"

	"parley/cluster/member"
	"parley/cluster/placement"
	"parley/cluster/rebalancer"
	"parley/engine/id"
)

// members is what one process knows of the nodes. It stands for gossip that takes no time, and implements rebalancer.Members.
type members struct {
	mu struct {
		sync.Mutex
		view    member.View
		changed chan struct{}
	}
}

// View implements rebalancer.Members.
func (m *members) View() (member.View, <-chan struct{}) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.mu.view, m.mu.changed
}

// AddRecorded implements rebalancer.Members.
func (*members) AddRecorded([]member.Record) {}

// SetUnindexed does nothing, so all nodes count as indexed.
func (*members) SetUnindexed(member.ShardSet) {}

// Version implements rebalancer.Members.
func (*members) Version() int { return 0 }

// SetVersion implements rebalancer.Members.
func (*members) SetVersion(int) {}

// hear notes the state of a node. As in package member, Since is when this process has seen it come or go.
func (m *members) hear(n *Node, state member.State) {
	m.mu.Lock()
	defer m.mu.Unlock()
	now := member.Member{ID: n.ID, Name: n.addr, State: state, Alive: !n.Down(), Since: time.Now()}
	all := slices.Clone(m.mu.view.Members)
	if i := slices.IndexFunc(all, func(old member.Member) bool { return old.ID == n.ID }); i < 0 {
		all = append(all, now)
	} else {
		if all[i].Alive == now.Alive {
			now.Since = all[i].Since
		}
		all[i] = now
	}
	if m.mu.changed != nil {
		close(m.mu.changed)
	}
	m.mu.view, m.mu.changed = member.View{Version: m.mu.view.Version + 1, Members: all}, make(chan struct{})
}

// announce tells the rebalancers of all running nodes about this one.
func (n *Node) announce(state member.State) {
	for _, other := range n.Nodes {
		if other != nil && other.members != nil && !other.Down() {
			other.members.hear(n, state)
		}
	}
}

// Drain has the node's rebalancer hand over the leadership of its shards. It needs Options.Placed.
func (n *Node) Drain() { n.announce(member.Draining) }

// startRebalancer runs a rebalancer until stopRebalancer is called.
func (n *Node) startRebalancer() {
	n.members = &members{}
	for _, other := range n.Nodes {
		if other != nil && !other.Down() {
			n.members.hear(other, member.Serving)
		}
	}
	n.announce(member.Serving)
	s, err := rebalancer.New(rebalancer.Options{Host: n.Host, Members: n.members, Now: time.Now, Logger: n.logger(n)})
	if err != nil {
		n.T.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { s.Run(ctx) })
	n.stopRebalancer = func() {
		cancel()
		running.Wait()
	}
}

// planOf returns the plan for nodes that all can lead.
func planOf(shards uint16, nodes []id.ID) *placement.Plan {
	var all []placement.Node
	for _, n := range nodes {
		all = append(all, placement.Node{ID: n, Leads: true})
	}
	return new(placement.Make(shards, all))
}

// Balance waits until the rebalancers have given each shard the leader of the plan. It needs Options.Placed, and all nodes must run.
func (c *Cluster) Balance() {
	c.T.Helper()
	var ids []id.ID
	for _, n := range c.Nodes {
		ids = append(ids, n.ID)
	}
	plan := planOf(c.Shards(), ids)
	c.Eventually("every shard has the leader of the plan", 2*time.Minute, func() bool {
		for s := range c.Shards() {
			if c.Nodes[slices.Index(ids, plan.Leader(s))].opened(s) == 0 {
				return false
			}
		}
		return true
	})
}
