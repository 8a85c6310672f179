package threenodes_test

import (
	"context"
	"flag"
	"fmt"
	"slices"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/actors/internal/threenodes"
	"parley/cluster/link"
	"parley/cluster/memnet"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/org"
	"parley/index"
	"parley/internal/testlevel"
)

var nodesFlag = flag.Int("growth.nodes", 5, "nodes that TestGrowth compares with three, at most 26")

// costs is what a cluster does for each of the things that operators and supervisors do.
type costs struct {
	replicas int                              // of the node that has the most
	idle     map[link.Lane]threenodes.Traffic // that a node gets in a second, on average

	listQuestions, listShards int // calls of an index, and the shards that they name
	listTime                  time.Duration

	changeEntries int           // in the log of shard 0
	changeBytes   float64       // of commands and pushes, for each node
	changeTime    time.Duration // until it is in effect on all nodes

	terms, snapshots int           // of a rolling restart: changes of leaders, and replicas that were copied
	drainTime        time.Duration // the longest of a node
	restartTime      time.Duration // the longest of a node, from the drain until the leaders are as before
}

// TestGrowth compares what a large cluster and one of three nodes do. It counts messages and uses the time of the bubble, so the load of the
// machine has no effect. Gossip, gateways and indexes are not part of these nodes.
func TestGrowth(t *testing.T) {
	few, many := measure(t, 3), measure(t, *nodesFlag)
	atMost := func(what string, of3, ofMany, limit float64) {
		t.Logf("%-46s %8.1f with 3 nodes, %8.1f with %d", what, of3, ofMany, *nodesFlag)
		if ofMany > limit {
			t.Errorf("%s: %.1f, want at most %.1f", what, ofMany, limit)
		}
	}
	// same allows for heartbeats that fall into a measurement, and for leaders that move to even out the shares while a node is away.
	same := func(what string, of3, ofMany float64) { atMost(what, of3, ofMany, 1.5*of3) }
	ms := func(d time.Duration) float64 { return d.Seconds() * 1000 }
	peers := float64(*nodesFlag - 1)

	atMost("replicas of a node", float64(few.replicas), float64(many.replicas), float64(few.replicas))
	// Heartbeats go to every other node, so their number grows. What is sent to one node must not become more frequent.
	for _, lane := range []link.Lane{link.Raft, link.Command, link.Push, link.Detour} {
		a, b := few.idle[lane], many.idle[lane]
		atMost(fmt.Sprintf("idle: messages a second to a node, %v", lane), a.Messages, b.Messages, 1.1*a.Messages/2*peers)
		t.Logf("%-46s %8.1f with 3 nodes, %8.1f with %d", "      their bytes", a.Bytes, b.Bytes, *nodesFlag)
	}
	atMost("list: questions", float64(few.listQuestions), float64(many.listQuestions), peers+1)
	atMost("list: shards that are read", float64(few.listShards), float64(many.listShards), float64(few.listShards))
	same("list: ms", ms(few.listTime), ms(many.listTime))
	atMost("settings: log entries", float64(few.changeEntries), float64(many.changeEntries), float64(few.changeEntries))
	same("settings: bytes to each other node", few.changeBytes, many.changeBytes)
	same("settings: ms until all nodes have them", ms(few.changeTime), ms(many.changeTime))
	atMost("rolling restart: replicas that are copied", float64(few.snapshots), float64(many.snapshots), 0)
	same("rolling restart: changes of leaders", float64(few.terms), float64(many.terms))
	same("rolling restart: ms to drain a node", ms(few.drainTime), ms(many.drainTime))
	same("rolling restart: ms for each node", ms(few.restartTime), ms(many.restartTime))
}

func measure(t *testing.T, nodes int) (got costs) {
	questions := make(chan int, id.MaxShards)
	o := threenodes.Options{Nodes: nodes, Shards: uint16(testlevel.RaceSize(16, id.MaxShards)), Seed: 1, Placed: true, Shape: memnet.Shape{Delay: 400 * time.Microsecond},
		Before: func(_ *threenodes.Node, o *actornode.Options) {
			o.Queries = []actors.QueryHandler{index.List.Handler(countingIndex(questions).Query)}
		}}
	threenodes.Run(t, o, func(c *threenodes.Cluster) {
		c.Nodes[0].Seed(3)
		c.Balance()
		got.measureIdle(c)
		got.measureList(c, questions)
		got.measureChange(c)
		got.measureRestart(c)
	})
	return got
}

// traffic returns what all nodes together get while f runs, divided by a number.
func traffic(c *threenodes.Cluster, by float64, f func()) map[link.Lane]threenodes.Traffic {
	for _, n := range c.Nodes {
		n.Received()
	}
	f()
	sum := map[link.Lane]threenodes.Traffic{}
	for _, n := range c.Nodes {
		for lane, got := range n.Received() {
			sum[lane] = threenodes.Traffic{Messages: sum[lane].Messages + got.Messages/by, Bytes: sum[lane].Bytes + got.Bytes/by}
		}
	}
	return sum
}

func (k *costs) measureIdle(c *threenodes.Cluster) {
	const rest = 10 * time.Second
	time.Sleep(rest)
	k.idle = traffic(c, rest.Seconds()*float64(len(c.Nodes)), func() { time.Sleep(rest) })
	for _, n := range c.Nodes {
		held := 0
		for s := range c.Shards() {
			if _, err := n.Host.Members(s); err == nil {
				held++
			}
		}
		k.replicas = max(k.replicas, held)
	}
}

// countingIndex has one conversation in each shard, and sends the number of shards of each query.
type countingIndex chan<- int

func (asked countingIndex) Query(_ context.Context, q *listing.Query) (*listing.Page, error) {
	asked <- len(q.Shards)
	p := &listing.Page{Shards: q.Shards, Total: uint64(len(q.Shards))}
	for _, shard := range q.Shards[:min(len(q.Shards), int(q.Limit))] {
		p.Rows = append(p.Rows, &listing.Row{View: &conv.View{Id: []byte{byte(shard)}}, Rank: int64(shard)})
	}
	return p, nil
}

func (k *costs) measureList(c *threenodes.Cluster, questions chan int) {
	began := time.Now()
	if p, partial := index.List.Ask(context.Background(), c.Nodes[0].Actors, &listing.Query{Limit: 50}); partial || len(p.Rows) != min(50, int(c.Shards())-1) {
		c.T.Fatalf("a list has %d rows, partial %v", len(p.Rows), partial)
	}
	k.listTime, k.listQuestions = time.Since(began), len(questions)
	for range k.listQuestions {
		k.listShards += <-questions
	}
}

func (k *costs) measureChange(c *threenodes.Cluster) {
	const changes = 50
	leader := c.Leader(0)
	before, began := leader.Metric("parley_journal_applied_total"), time.Now()
	got := traffic(c, changes*float64(len(c.Nodes)-1), func() {
		for i := range changes {
			name := fmt.Sprint("shop ", i)
			leader.Must(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_PutSettings{PutSettings: &centre.Settings{Name: name}}})
			c.Eventually("all nodes have the settings", time.Second, func() bool {
				time.Sleep(time.Millisecond)
				return !slices.ContainsFunc(c.Nodes, func(n *threenodes.Node) bool { return n.Actors.Config().Settings.Name != name })
			})
		}
	})
	k.changeTime, k.changeBytes = time.Since(began)/changes, got[link.Command].Bytes+got[link.Push].Bytes
	k.changeEntries = int(leader.Metric("parley_journal_applied_total")-before) / changes
}

// measureRestart drains, stops and starts each node in turn, as for an upgrade.
func (k *costs) measureRestart(c *threenodes.Cluster) {
	terms := func() (sum int) {
		for s := range c.Shards() {
			sum += int(c.Leader(s).Host.Term(s))
		}
		return sum
	}
	before, streams := terms(), c.Net.Counts()["stream"]
	for _, n := range c.Nodes {
		began := time.Now()
		n.Drain()
		c.Eventually("a drained node leads nothing", time.Minute, func() bool {
			for s := range c.Shards() {
				if n.Host.Term(s) != 0 {
					return false
				}
			}
			return true
		})
		k.drainTime = max(k.drainTime, time.Since(began))
		n.Stop()
		time.Sleep(time.Second)
		n.Start()
		c.Balance()
		k.restartTime = max(k.restartTime, time.Since(began))
	}
	c.Settle()
	k.terms, k.snapshots = terms()-before, c.Net.Counts()["stream"]-streams
}
