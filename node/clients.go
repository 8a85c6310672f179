package node

import (
	"context"
	"encoding/json"
	"sync"

	"parley/cluster/member"
	"parley/engine/id"
	"parley/internal/backoff"
	"parley/node/clientshare"
)

// questionClients asks a node for its clientshare.Load.
const questionClients = "clients"

// shareClients shares the limit of customers with the other nodes, and sends clients to them while this one has more
// than its share, until stopSharing is called. The node must serve clients already, because its answers make the others
// send theirs.
func (n *Node) shareClients() {
	if n.peers == nil {
		return
	}
	n.peers.requests.Answer(questionClients, func(id.ID, []byte) ([]byte, error) { return json.Marshal(n.clientLoad()) })
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	n.stopSharing = func() {
		cancel()
		running.Wait()
	}
	running.Go(func() { n.shareCustomerLimit(ctx) })
	if !n.conf.Peers.RebalanceClients {
		return
	}
	planner := clientshare.New(n.clientLoad().Run, n.log)
	running.Go(func() {
		for wait := planner.Interval(); backoff.Sleep(ctx, wait); {
			began := n.opts.Now()
			n.moveClients(ctx, planner)
			wait = min(planner.Interval()-n.opts.Now().Sub(began), planner.Interval())
		}
	})
}

// moveClients makes one plan and executes it.
func (n *Node) moveClients(ctx context.Context, planner *clientshare.Planner) {
	if n.app.Gateway.Connections() < clientshare.MinClients {
		planner.Hold()
		return
	}
	others, complete := n.askClientLoads(ctx)
	if !complete {
		planner.Hold()
		return
	}
	if targets := planner.Plan(n.opts.Now(), n.clientLoad(), others); len(targets) > 0 {
		planner.Moved(n.app.Gateway.Move(ctx, targets))
	}
}

func (n *Node) clientLoad() clientshare.Load {
	self := n.peers.members.Load().Self()
	load := clientshare.Load{
		Run: self.Run, URL: self.Client, Clients: n.app.Gateway.Connections(), Overloaded: n.admission.Overloaded(),
	}
	bypassesProxy := n.conf.Proxies != "" && n.conf.PublicURL == "" // URL is then the node's own address
	if n.conf.Peers.RebalanceClients && !bypassesProxy && !n.peers.leaseLapsed() {
		load.Capacity = n.conf.Limits.Connections
	}
	return load
}

// askClientLoads returns the loads of the other running nodes. They are not complete while a node joins, drains or
// does not answer, as one of 0.5.0 does not. A client that is moved could arrive at that node.
func (n *Node) askClientLoads(ctx context.Context) (loads []clientshare.Load, complete bool) {
	view, _ := n.peers.members.Load().View()
	others := 0
	for _, m := range view.Members {
		if m.Alive && m.State != member.Serving {
			return nil, false
		}
		if m.Alive && m.ID != n.peers.node {
			others++
		}
	}
	for _, answer := range n.askOthers(ctx, questionClients, nil) {
		var load clientshare.Load
		if json.Unmarshal(answer, &load) == nil {
			loads = append(loads, load)
		}
	}
	return loads, len(loads) == others
}
