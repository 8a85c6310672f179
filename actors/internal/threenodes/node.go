package threenodes

import (
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"parley/actors/actornode"
	"parley/actors/calls"
	"parley/actors/pushes"
	"parley/cluster/detour"
	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/cluster/link"
	"parley/cluster/member"
	"parley/cluster/memnet"
	"parley/cluster/replica"
	"parley/engine/entities"
	"parley/engine/id"
	"parley/internal/randtest"
)

// Node is one node. Start replaces its components.
type Node struct {
	*Cluster
	Index  int
	ID     id.ID
	FS     *vfs.MemFS
	Host   *replica.Host
	Actors *actornode.Node
	Calls  *calls.Calls
	Pushes *pushes.Pushes
	Links  *memnet.Node // nil while the node is stopped
	Relays *detour.Relays
	Reg    *prometheus.Registry

	// Handle contains the handlers for messages by lane. Up and Closed are called when peers become reachable or unreachable, either
	// directly or through a third node. They are set by Options.Before. The Raft lane is handled by the host.
	Handle map[link.Lane]func(from id.ID, msg []byte)
	Up     []func(peer id.ID)
	Closed []func(peer id.ID)

	addr        string
	wiped       bool // the disk is empty: the node starts as a new node of the existing cluster
	starts      uint64
	members     *members // nil without Options.Placed
	stopSteward func()
	mu          struct {
		sync.Mutex
		open     map[uint16]uint64 // terms by shard
		received map[link.Lane]Traffic
	}
}

// Traffic is an amount of messages.
type Traffic struct{ Messages, Bytes float64 }

// Received returns what the node has got from others since its start or the last call.
func (n *Node) Received() map[link.Lane]Traffic {
	n.mu.Lock()
	defer n.mu.Unlock()
	got := n.mu.received
	n.mu.received = map[link.Lane]Traffic{}
	return got
}

func (n *Node) count(lane link.Lane, msg []byte) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.mu.received[lane] = Traffic{n.mu.received[lane].Messages + 1, n.mu.received[lane].Bytes + float64(len(msg))}
}

// Start starts a node with the contents of its disk.
func (n *Node) Start() {
	n.T.Helper()
	n.starts++
	n.Handle, n.Up, n.Closed = map[link.Lane]func(id.ID, []byte){}, nil, nil
	n.mu.open, n.mu.received = map[uint16]uint64{}, map[link.Lane]Traffic{}
	random := randtest.New(n.opts.Seed<<16 | n.starts<<8 | uint64(n.Index) + 1)
	jo := journaltest.Options(n.FS)
	jo.Now, jo.Rand = time.Now, random
	if n.wiped {
		h := n.runs().Host
		jo.Cluster, jo.Key, n.wiped = h.ClusterID(), h.ClusterKey(), false
	}
	n.Reg = prometheus.NewRegistry()
	jo.Registerer = n.Reg
	store, err := journal.OpenStore(jo)
	if err != nil {
		n.T.Fatal(err)
	}
	n.ID = store.NodeID()
	o := actornode.Options{Types: entities.Types(), Now: time.Now, Rand: random, Registerer: n.Reg, Logger: n.logger(n)}
	co := calls.Options{Node: n.ID, Now: time.Now, Rand: random, Registerer: n.Reg, Logger: n.logger(n)}
	if n.opts.Calls != nil {
		n.opts.Calls(n, &co)
	}
	if n.Calls, err = calls.New(co); err != nil {
		n.T.Fatal(err)
	}
	o.Calls = n.Calls
	n.Handle[link.Command], n.Up, n.Closed = n.Calls.Receive, append(n.Up, n.Calls.Up), append(n.Closed, n.Calls.Down)
	if n.Pushes, err = pushes.New(pushes.Options{Self: n.ID, Now: time.Now, Rand: random, Directory: n.Calls, Registerer: n.Reg, Logger: n.logger(n)}); err != nil {
		n.T.Fatal(err)
	}
	o.Pushes = n.Pushes
	n.Handle[link.Push], n.Up, n.Closed = n.Pushes.Message, append(n.Up, n.Pushes.Up), append(n.Closed, n.Pushes.Down)
	if n.opts.Before != nil {
		n.opts.Before(n, &o)
	}
	if n.Actors, err = actornode.New(o); err != nil {
		n.T.Fatal(err)
	}
	transport := &replica.LinkTransport{}
	w := n.Actors.Watcher()
	lead := w.Lead
	w.Lead = func(l journal.Leadership) {
		lead(l)
		n.leads(l)
	}
	n.Host, err = replica.New(replica.Options{Store: store, Transport: transport, Now: time.Now, Watcher: w, Logger: n.logger(n)})
	if err != nil {
		n.T.Fatal(err)
	}
	n.Actors.Start(n.Host)
	n.Relays, err = detour.New(detour.Options{Node: n.ID, Now: time.Now, Registerer: n.Reg, Logger: n.logger(n),
		Message: func(from id.ID, lane link.Lane, msg []byte) { n.Handle[lane](from, msg) }, Up: n.each(&n.Up), Down: n.each(&n.Closed)})
	if err != nil {
		n.T.Fatal(err)
	}
	n.Handle[link.Detour] = n.Relays.Receive
	n.Links = n.Net.Join(n.ID, memnet.Config{Addr: n.addr, Handler: n.handler(), Lanes: []link.Lane{link.Raft, link.Command, link.Push, link.Detour}})
	transport.Use(n.Links)
	n.Relays.Use(n.Links)
	n.Calls.Use(n.Actors, n.Relays, n.Host.Leader)
	lane := pushes.Links(n.Relays)
	if n.opts.Pushes != nil {
		lane = n.opts.Pushes(n, lane)
	}
	n.Pushes.Start(n.Actors.LocalShards(), lane)
	for _, other := range n.Nodes {
		if other != nil && other != n && other.Links != nil {
			other.Relays.AddPeer(n.ID, n.addr)
			n.Relays.AddPeer(other.ID, other.addr)
		}
	}
	if err := n.Host.Start(); err != nil {
		n.T.Fatal(err)
	}
	if n.opts.Placed {
		n.startSteward()
	}
}

// handler passes messages to the host and to the handlers of the test.
func (n *Node) handler() link.Handler {
	h := n.Host.Handler()
	return link.Handler{
		Message: func(from id.ID, lane link.Lane, msg []byte) {
			n.count(lane, msg)
			if f := n.Handle[lane]; f != nil {
				f(from, msg)
				return
			}
			h.Message(from, lane, msg)
		},
		Stream: h.Stream,
		Up:     n.Relays.LinkUp,
		Down: func(peer id.ID) {
			h.Down(peer)
			n.Relays.LinkDown(peer)
		},
	}
}

// each returns a function that calls all functions that are in the list at that time.
func (n *Node) each(list *[]func(id.ID)) func(peer id.ID) {
	return func(peer id.ID) {
		for _, f := range *list {
			f(peer)
		}
	}
}

// Down reports whether the node is stopped.
func (n *Node) Down() bool { return n.Links == nil }

// Stop stops a node like a killed process: its connections are closed first. Everything that it has written remains.
func (n *Node) Stop() {
	if n.Down() {
		return
	}
	_ = n.Links.Close() // nothing else closes it
	n.Links = nil
	if n.opts.Placed {
		n.stopSteward()
		n.announce(member.Serving)
	}
	n.Relays.Close()
	n.Calls.Close()
	n.Pushes.Close()
	n.Actors.Stop()
	if err := n.Host.Close(); err != nil {
		n.T.Error(err)
	}
}

// Kill stops a node like a power failure: only synced data remains.
func (n *Node) Kill() {
	fs := n.FS.CrashClone(vfs.CrashCloneCfg{})
	n.Stop()
	n.FS = fs
}

// Wipe is like Kill with an empty disk. After the next Start it is a new node, to which the other nodes have to move replicas
// (Want).
func (n *Node) Wipe() {
	n.Stop()
	n.FS, n.wiped = vfs.NewCrashableMem(), true
}

// Metric returns the value of a gauge or counter without labels.
func (n *Node) Metric(name string) (sum float64) {
	all, err := n.Reg.Gather()
	if err != nil {
		n.T.Fatal(err)
	}
	for _, f := range all {
		if f.GetName() == name {
			sum += f.GetMetric()[0].GetGauge().GetValue() + f.GetMetric()[0].GetCounter().GetValue()
		}
	}
	return sum
}

// runs returns any running node.
func (c *Cluster) runs() *Node {
	for _, n := range c.Nodes {
		if n != nil && !n.Down() {
			return n
		}
	}
	c.T.Fatal("no node runs")
	return nil
}
