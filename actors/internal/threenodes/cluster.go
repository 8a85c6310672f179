// Package threenodes runs three or more complete nodes in one synctest bubble, for tests. The nodes have actors with the engine's
// real entities on replicated logs. Each has a disk that can crash, and they are connected by an in-memory network whose links
// can be cut. Every shard has a voter on each node, unless Options.Placed is set.
package threenodes

import (
	"cmp"
	"context"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/actors/actornode"
	"parley/actors/calls"
	"parley/actors/pushes"
	"parley/cluster/journal"
	"parley/cluster/memnet"
	"parley/cluster/replica"
	"parley/engine/id"
	"parley/internal/testlevel"
)

// Options configures the nodes. The zero value stands for three nodes on a fast network.
type Options struct {
	Nodes  int          // number of nodes; 0: the constant Nodes
	Shards uint16       // number of shards; 0: id.DefaultShards
	Seed   uint64       // seed for the network's delays and the nodes' ids
	Shape  memnet.Shape // of every connection; zero: 0.2 to 0.5 ms
	// Placed gives each shard the three voters of cluster/placement, and each node a rebalancer, which moves leaders and replicas.
	Placed bool
	// Indexes gives each node the feed and the indexes, which are rebuilt at each start.
	Indexes bool
	// RetainBytes is that of journal.Options.
	RetainBytes int64
	// Pushes may wrap the links that a node's pushes use; nil: they use the network directly.
	Pushes func(n *Node, l pushes.Links) pushes.Links
	// Before may change a node's options before the node starts. It is called at each start, in the order of the nodes.
	Before func(n *Node, o *actornode.Options)
	// Calls may change how a node reaches the shards of other nodes. Pushes and relays use the same clock. It is called before Before.
	Calls func(n *Node, o *calls.Options)
}

// Cluster contains the nodes.
type Cluster struct {
	T     *testing.T
	Net   *memnet.Net
	Nodes []*Node
	opts  Options
	keys  atomic.Uint64 // number of client keys that were created
}

// beatApart is the delay between the starts of the nodes, so that their clocks tick at different times, as on separate machines.
const beatApart = replica.TickEvery / 3

// Run runs a test in a bubble with nodes whose shards all have a leader, and stops the nodes afterwards.
func Run(t *testing.T, o Options, play func(t *Cluster)) {
	t.Helper()
	testlevel.Slow(t)
	o.Nodes = cmp.Or(o.Nodes, Nodes)
	o.Shards = cmp.Or(o.Shards, id.DefaultShards)
	fs := disks(t, layout{o.Nodes, o.Shards, o.Placed})
	synctest.Test(t, func(t *testing.T) { run(t, o, fs, play) })
}

// Beside is like Run for a second cluster in the same bubble. It has one node, with the given disk.
func (c *Cluster) Beside(fs *vfs.MemFS, play func(*Cluster)) {
	c.T.Helper()
	run(c.T, Options{Nodes: 1, Shards: c.opts.Shards, Seed: ^c.opts.Seed}, []*vfs.MemFS{fs}, play)
}

func run(t *testing.T, o Options, fs []*vfs.MemFS, play func(*Cluster)) {
	t.Helper()
	if o.Shape == (memnet.Shape{}) {
		o.Shape = memnet.Shape{Delay: 200 * time.Microsecond, Jitter: 300 * time.Microsecond}
	}
	c := &Cluster{T: t, opts: o, Net: memnet.Run(memnet.Options{Seed: o.Seed, Now: time.Now, Shape: o.Shape})}
	c.Nodes = make([]*Node, o.Nodes)
	for i := range c.Nodes {
		c.Nodes[i] = &Node{Cluster: c, Index: i, FS: fs[i], addr: "node" + string(rune('a'+i))}
		c.Nodes[i].Start()
		time.Sleep(beatApart) // nodes that tick at the same time would repeatedly start elections at the same time
	}
	defer func() {
		for _, n := range c.Nodes {
			n.Stop()
		}
		c.Net.Close()
	}()
	c.Settle()
	play(c)
}

// Shards returns the number of shards.
func (c *Cluster) Shards() uint16 { return c.opts.Shards }

// Settle waits until each running node is ready.
func (c *Cluster) Settle() {
	c.T.Helper()
	c.Eventually("every shard is led", 30*time.Second, func() bool {
		for s := range c.Shards() {
			if c.Leader(s) == nil {
				return false
			}
		}
		return true
	})
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	for _, n := range c.Nodes {
		if !n.Down() {
			if err := n.Actors.Ready(ctx); err != nil {
				c.T.Fatalf("node %d is not ready: %v", n.Index, err)
			}
		}
	}
}

// AtRest waits until every effect on every node was answered.
func (c *Cluster) AtRest() {
	c.T.Helper()
	c.Eventually("every effect has its verdict", time.Minute, func() bool {
		for _, n := range c.Nodes {
			if n.Metric("parley_effects") > 0 {
				return false
			}
		}
		return true
	})
}

// Leader returns the running node that has started a shard, in the newest term; nil for none.
func (c *Cluster) Leader(shard uint16) *Node {
	var best *Node
	var term uint64
	for _, n := range c.Nodes {
		if t := n.opened(shard); !n.Down() && t > term {
			best, term = n, t
		}
	}
	return best
}

// LeaderOf returns the leader of an entity's shard. The first node's configuration determines the shard of a queue.
func (c *Cluster) LeaderOf(r id.Ref) *Node {
	for _, n := range c.Nodes {
		if shard, ok := n.Actors.Config().Shard(r, c.Shards()); ok {
			return c.Leader(shard)
		}
	}
	return nil
}

// Lead makes a node the leader of a shard, and waits until it is the leader.
func (c *Cluster) Lead(shard uint16, to *Node) {
	c.T.Helper()
	c.Eventually("leadership handed over", 20*time.Second, func() bool {
		from := c.Leader(shard)
		if from == to {
			return true
		}
		if from != nil {
			_ = from.Host.Transfer(shard, to.ID) // if the leader has changed, the next attempt uses the new one
			time.Sleep(100 * time.Millisecond)
		}
		return false
	})
}

// Eventually waits until a condition is true, in the time of the bubble.
func (c *Cluster) Eventually(what string, within time.Duration, is func() bool) {
	c.T.Helper()
	for end := time.Now().Add(within); time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
		if is() {
			return
		}
	}
	c.T.Fatalf("not within %v: %s", within, what)
}

// testLog writes the errors of a node to the test's log.
type testLog struct{ t *testing.T }

// Write implements io.Writer.
func (l testLog) Write(b []byte) (int, error) {
	line, _, _ := strings.Cut(string(b), `\n`)
	l.t.Log(strings.TrimSpace(line))
	return len(b), nil
}

func (c *Cluster) logger(n *Node) *slog.Logger {
	return slog.New(slog.NewTextHandler(testLog{c.T}, &slog.HandlerOptions{Level: slog.LevelError})).With("node", n.Index)
}

// leads records the shards that a node has started.
func (n *Node) leads(l journal.Leadership) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if l.Open {
		n.mu.open[l.Shard] = l.Term
	} else if n.mu.open[l.Shard] <= l.Term {
		n.mu.open[l.Shard] = 0
	}
}

func (n *Node) opened(shard uint16) uint64 {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.mu.open[shard]
}
