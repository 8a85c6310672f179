package node

import (
	"sync"

	"parley/cluster/health"
	"parley/cluster/member"
)

// drainState has the reasons for which a node hands over its shards and clients.
type drainState struct {
	sync.Mutex
	ordered bool // by an operator
	leaving bool // it is being decommissioned
	health  health.State

	unconfirmed bool // its lease on the configuration has lapsed
}

// refusal returns why the node with this name serves no clients, or the empty string if it does.
func (d *drainState) refusal(name string) string {
	switch {
	case d.unconfirmed:
		return "the node cannot confirm its configuration with the leader of shard 0; see parley cluster status"
	case d.leaving:
		return "the node is being decommissioned; parley cluster drain --undo " + name + " ends this"
	case d.ordered:
		return "the node is drained; parley cluster drain --undo " + name + " ends this"
	case d.health.Eviction == health.LeadershipAndClients:
		return "the node is degraded: " + d.health.Describe()
	}
	return ""
}

// drain makes this node hand over its shards and clients, or take part again. That also ends the calm period after a fault.
func (n *Node) drain(on bool) error {
	if !on {
		n.log.Info("an operator ends the drain of this node")
		n.peers.health.Reset()
	}
	return n.changeDrain(func(d *drainState) {
		if on && !d.ordered { // a decommission repeats its request
			n.log.Info("an operator drains this node")
		}
		d.ordered, d.leaving = on, d.leaving && on
	})
}

// leave makes this node hand over its replicas too.
func (n *Node) leave() error {
	n.log.Info("an operator decommissions this node")
	return n.changeDrain(func(d *drainState) { d.leaving = true })
}

// DrainOrder is what operators have ordered a node to hand over. The zero value is nothing.
type DrainOrder struct{ ordered, leaving bool }

// state returns what a healthy node with this order tells the others.
func (o DrainOrder) state() member.State {
	switch {
	case o.leaving:
		return member.Leaving
	case o.ordered:
		return member.Draining
	}
	return member.Serving
}

// DrainOrder returns the order that is in effect, or that was when the node stopped.
func (n *Node) DrainOrder() DrainOrder {
	if n.peers == nil {
		return DrainOrder{}
	}
	d := &n.peers.drain
	d.Lock()
	defer d.Unlock()
	return DrainOrder{ordered: d.ordered, leaving: d.leaving}
}

// continueDrain applies Options.Drain while the node starts.
func (n *Node) continueDrain() {
	order := n.opts.Drain
	if n.peers == nil || order == (DrainOrder{}) {
		return
	}
	n.log.Info("this node stays drained, as an operator has ordered")
	if err := n.changeDrain(func(d *drainState) { d.ordered, d.leaving = order.ordered, order.leaving }); err != nil {
		n.log.Warn("the other nodes may learn late that this node is drained", "err", err)
	}
}

// changeDrain applies a change to readiness, the gateway and the gossip. After an error the other nodes learn of it later.
func (n *Node) changeDrain(change func(*drainState)) error {
	d := &n.peers.drain
	d.Lock()
	defer d.Unlock()
	n.changeRefusal(change)
	state := DrainOrder{ordered: d.ordered || d.health.Eviction != health.None, leaving: d.leaving}.state()
	return n.peers.members.Load().Set(func(i *member.Info) { i.State, i.Health = state, d.health.Health })
}

// changeRefusal applies a change to readiness and the gateway. The lock of the drainState must be held.
func (n *Node) changeRefusal(change func(*drainState)) {
	d, name := &n.peers.drain, n.peers.keys.Identity.Name()
	before := d.refusal(name)
	change(d)
	refusal := d.refusal(name)
	n.checks.Drain(refusal)
	if refusal == "" {
		n.app.Gateway.Resume()
	} else if before == "" {
		n.app.Gateway.Drain()
	}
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
