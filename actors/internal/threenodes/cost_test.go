package threenodes_test

import (
	"context"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/internal/threenodes"
	"parley/cluster/link"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/hub"
	"parley/internal/testlevel"
)

// TestCost counts the messages between three nodes, each of which shows the state of all queues and agents. The bounds
// are about a tenth above the counts. Its namesake in package node counts the work of a single node.
func TestCost(t *testing.T) {
	testlevel.CI(t)
	withGateways(t, func(g *gateways) {
		for _, h := range g.hubs {
			h.Board().WatchQueues(&screen{who: g.agent}, hub.QueuesForm{})
		}
		time.Sleep(5 * time.Second)
		g.checkCost("a routed conversation", laneCounts{commands: 18, pushes: 13.5, raft: 51}, func() {
			c := g.route()
			g.Nodes[1].Must(c.Ref, g.agent, &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}})
			c.ofCustomer.Close()
			c.ofAgent.Close()
		})

		c := g.route()
		g.Lead(id.ShardOf(c.Kind, c.ID, g.Shards()), g.Nodes[0])
		post := &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "It will arrive tomorrow."}}}
		g.checkCost("a message and its answer", laneCounts{commands: 2.2, pushes: 2.2, raft: 9.5}, func() {
			g.Nodes[0].Must(c.Ref, c.customer, post)
			c.ofAgent.Viewing(true, threenodes.AgentSession(0))
			g.Nodes[1].Must(c.Ref, g.agent, post)
			c.ofAgent.Viewing(false, threenodes.AgentSession(0))
		})
		g.checkCost("a view for a subscription", laneCounts{commands: 2.2, pushes: 0.2, raft: 0.2}, func() {
			ctx := actors.WithViewRead(context.Background(), &actors.ViewRead{Unconfirmed: true})
			if _, err := g.Nodes[1].Actors.View(ctx, c.Ref); err != nil {
				g.T.Fatal(err)
			}
		})
	})
}

// laneCounts has the messages of each lane. One of Raft may carry several of its own.
type laneCounts struct{ commands, pushes, raft float64 }

// trafficOf returns what all nodes receive while f runs.
func (g *gateways) trafficOf(f func()) (t laneCounts) {
	for _, n := range g.Nodes {
		n.Received()
	}
	f()
	for _, n := range g.Nodes {
		got := n.Received()
		t.commands += got[link.Command].Messages
		t.pushes += got[link.Push].Messages
		t.raft += got[link.Raft].Messages
	}
	return t
}

// checkCost calls f often, and checks the mean traffic beyond that of an idle cluster.
func (g *gateways) checkCost(name string, most laneCounts, f func()) {
	g.T.Helper()
	const times, settled = 100, 3 * time.Second
	time.Sleep(settled)
	began := time.Now()
	busy := g.trafficOf(func() {
		for range times {
			f()
			time.Sleep(10 * time.Millisecond)
		}
		time.Sleep(settled)
	})
	idle := g.trafficOf(func() { time.Sleep(time.Since(began)) })
	got := laneCounts{
		(busy.commands - idle.commands) / times, (busy.pushes - idle.pushes) / times, (busy.raft - idle.raft) / times,
	}
	g.T.Logf("%s: %+v", name, got)
	if got.commands > most.commands || got.pushes > most.pushes || got.raft > most.raft {
		g.T.Errorf("%s costs more than %+v", name, most)
	}
}
