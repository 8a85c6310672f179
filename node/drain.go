package node

import "parley/cluster/member"

// drain makes this node hand over its shards and clients, or take part again.
func (n *Node) drain(on bool) error {
	state := member.Serving
	if on {
		state = member.Draining
	}
	if err := n.peers.members.Load().Set(func(i *member.Info) { i.State = state }); err != nil {
		return err
	}
	if !on {
		n.checks.Drain("")
		n.gateway.Resume()
		return nil
	}
	n.checks.Drain("the node is drained; parley cluster drain --undo " + n.peers.keys.Identity.Name() + " ends this")
	n.gateway.Drain()
	return nil
}

// otherGateways returns the public URLs of the other nodes that clients may connect to; nil for a node that is alone.
func (n *Node) otherGateways() func() []string {
	if n.peers == nil {
		return nil
	}
	return func() (all []string) {
		view, _ := n.peers.members.Load().View()
		for _, m := range view.Members {
			if m.ID != n.peers.node && m.Alive && !m.Replaced && m.State == member.Serving && m.Client != "" {
				all = append(all, m.Client)
			}
		}
		return all
	}
}

// clusterGateways returns the public URLs of all nodes that the cluster has or had, because their pages may still be open. nil
// for a node that is alone.
func (n *Node) clusterGateways() func() []string {
	if n.peers == nil {
		return nil
	}
	return func() (all []string) {
		view, _ := n.peers.members.Load().View()
		for _, m := range view.Members {
			if m.Client != "" {
				all = append(all, m.Client)
			}
		}
		return all
	}
}
