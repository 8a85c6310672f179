package rebalancer_test

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/cluster/member"
	"parley/cluster/memnet"
	"parley/cluster/placement"
	"parley/cluster/rebalancer"
	"parley/cluster/replica"
	"parley/engine/id"
)

// held is the number of shards in the test: enough for every node to lead some, and few enough for the race detector.
const held = 8

// world is hosts with their rebalancers on a network in memory, in a bubble. The test determines which nodes are running.
type world struct {
	t     *testing.T
	net   *memnet.Net
	nodes []*node

	mu       sync.Mutex
	view     member.View
	changed  chan struct{}
	recorded []member.Record
	version  int
}

type node struct {
	w          *world
	name       string
	fs         *vfs.MemFS
	id         id.ID
	host       *replica.Host
	links      *memnet.Node // nil: it is dead
	rebalancer *rebalancer.Rebalancer
	asks       *member.PeerRequests
	cancel     context.CancelFunc
	ended      chan struct{}

	newest int                                   // highest supported cluster version, 0: versions are not used
	beyond func() []rebalancer.UnsupportedEntity // nil: nothing
	older  atomic.Bool                           // it got member.ErrOlder

	detours    map[id.ID]id.ID
	rebuilding atomic.Bool // its indexes are incomplete
	clients    atomic.Int64

	zone    string
	unheard []id.ID // nodes of which its gossip knows nothing while they are gone
}

// ownView is the members as one node sees them.
type ownView struct {
	*world
	self    *node
	unheard []id.ID
}

func (o ownView) View() (member.View, <-chan struct{}) {
	v, changed := o.world.View()
	v.Members = slices.DeleteFunc(slices.Clone(v.Members), func(m member.Member) bool { return !m.Alive && slices.Contains(o.unheard, m.ID) })
	return v, changed
}

// View returns the members as member.Cluster does.
func (w *world) View() (member.View, <-chan struct{}) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.view, w.changed
}

// AddRecorded stores the nodes that are recorded in the log.
func (w *world) AddRecorded(all []member.Record) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.recorded = all
}

// Version and Know work as if gossip took no time.
func (w *world) Version() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.version
}

func (w *world) SetVersion(version int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.version = max(w.version, version)
}

// tell changes or adds a member.
func (w *world) tell(n *node, change func(*member.Member)) {
	w.mu.Lock()
	defer w.mu.Unlock()
	all := slices.Clone(w.view.Members)
	i := slices.IndexFunc(all, func(m member.Member) bool { return m.ID == n.id })
	if i < 0 {
		i = len(all)
		all = append(all, member.Member{ID: n.id, Name: n.name, State: member.Serving, Alive: true, Since: time.Now()})
	}
	change(&all[i])
	slices.SortFunc(all, func(a, b member.Member) int { return cmp.Compare(a.Name, b.Name) })
	w.view = member.View{Version: w.view.Version + 1, Members: all}
	close(w.changed)
	w.changed = make(chan struct{})
}

func inBubble(t *testing.T, test func(*world)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		w := &world{t: t, changed: make(chan struct{})}
		w.net = memnet.Run(memnet.Options{Seed: 1, Now: time.Now, Shape: memnet.Shape{Delay: 200 * time.Microsecond}})
		defer w.net.Close()
		defer func() {
			for _, n := range w.nodes {
				n.stop()
			}
		}()
		test(w)
	})
}

// add starts a node with an empty disk. The first one creates the cluster.
func (w *world) add(name string) *node {
	return w.addNewest(name, 0)
}

func (w *world) addNewest(name string, newest int) *node {
	n := &node{w: w, name: name, fs: vfs.NewMem(), newest: newest}
	w.nodes = append(w.nodes, n)
	n.start()
	return n
}

func (n *node) start() {
	t, w := n.w.t, n.w
	t.Helper()
	first := w.nodes[0]
	o := journaltest.Options(n.fs)
	o.Shards, o.Newest = held, n.newest
	if n != first {
		o.Cluster, o.Key = first.host.ClusterID(), first.host.ClusterKey()
	}
	s, err := journal.OpenStore(o)
	if err != nil {
		t.Fatal(err)
	}
	n.id = s.NodeID()
	transport := &replica.LinkTransport{}
	indexed := func(shard uint16, node id.ID) bool { return !w.member(node).Unindexed.Has(shard) }
	n.host, err = replica.New(replica.Options{Store: s, Transport: transport, Now: time.Now, Indexed: indexed})
	if err != nil {
		t.Fatal(err)
	}
	n.asks = member.NewPeerRequests(slog.New(slog.DiscardHandler))
	n.links = w.net.Join(n.id, memnet.Config{Handler: n.asks.Handle(n.host.Handler())})
	transport.Use(n.links)
	n.asks.Use(n.links)
	for _, other := range w.nodes {
		if other != n && other.links != nil {
			other.links.AddPeer(n.id, n.links.Addr())
			n.links.AddPeer(other.id, other.links.Addr())
		}
	}
	w.tell(n, func(m *member.Member) {
		m.Alive, m.Since, m.Newest, m.Zone, m.Unindexed = true, time.Now(), n.newest, n.zone, member.AllShards()
	})
	if err := n.host.Start(); err != nil {
		t.Fatal(err)
	}
	n.rebalancer, err = rebalancer.New(rebalancer.Options{Host: n.host, Members: ownView{w, n, n.unheard}, Now: time.Now, Newest: n.newest, Unsupported: n.beyond, Older: func(err error) { n.older.Store(errors.Is(err, member.ErrOlder)) },
		Detours: func() map[id.ID]id.ID { return n.detours }, Indexed: n.indexed,
		Load: func() *rebalancer.Load { return &rebalancer.Load{Clients: int(n.clients.Load())} }})
	if err != nil {
		t.Fatal(err)
	}
	n.rebalancer.Answer(n.asks)
	ctx, cancel := context.WithCancel(context.Background())
	n.cancel, n.ended = cancel, make(chan struct{})
	go func() {
		defer close(n.ended)
		n.rebalancer.Run(ctx)
	}()
}

// stop ends a node like a killed process.
func (n *node) stop() {
	if n.links == nil {
		return
	}
	n.cancel()
	<-n.ended
	_ = n.links.Close()
	n.links = nil
	if err := n.host.Close(); err != nil {
		n.w.t.Error(err)
	}
}

// kill stops a node and informs the others.
func (n *node) kill() {
	n.stop()
	n.w.tell(n, func(m *member.Member) { m.Alive, m.Since = false, time.Now() })
}

func (w *world) until(what string, most time.Duration, ok func() bool) {
	w.t.Helper()
	began := time.Now()
	for !ok() {
		if time.Since(began) > most {
			for _, n := range w.nodes {
				if n.links != nil {
					w.t.Log(n.rebalancer.Report())
				}
			}
			w.t.Fatalf("after %v: not %s", most, what)
		}
		time.Sleep(50 * time.Millisecond)
	}
	w.t.Logf("%s after %v", what, time.Since(began))
}

// settled reports whether the replicas and leaders of all shards are those of the plan.
func (w *world) settled(on ...*node) bool {
	var all []placement.Node
	for _, n := range on {
		all = append(all, placement.Node{ID: n.id, Leads: !n.draining()})
		if w.Version() >= 5 {
			all[len(all)-1].Zone = n.zone
		}
	}
	plan := placement.Make(held, all)
	for shard := range uint16(held) {
		i := slices.IndexFunc(on, func(n *node) bool { return n.id == plan.Leader(shard) })
		leader := on[i]
		if leader.host.Term(shard) == 0 {
			return false
		}
		got, err := leader.host.Members(shard)
		if err != nil || len(got) != len(plan.Holders(shard)) {
			return false
		}
		for _, r := range got {
			if r.Learner || !slices.Contains(plan.Holders(shard), r.Node) {
				return false
			}
		}
	}
	return true
}

// pass lets time pass in the bubble.
func (w *world) pass(d time.Duration) { time.Sleep(d) }

func (n *node) draining() bool {
	v, _ := n.w.View()
	return slices.ContainsFunc(v.Members, func(m member.Member) bool { return m.ID == n.id && m.State != member.Serving })
}

// Names and ids are recorded in the log, so they survive a restart of all nodes that knew them.
func TestNodesAreRecorded(t *testing.T) {
	inBubble(t, func(w *world) {
		a, b, c := w.add("a"), w.add("b"), w.add("c")
		has := func(all ...member.Record) func() bool {
			slices.SortFunc(all, func(a, b member.Record) int { return slices.Compare(a.ID[:], b.ID[:]) })
			return func() bool {
				w.mu.Lock()
				defer w.mu.Unlock()
				return slices.Equal(w.recorded, all)
			}
		}
		one, two, three := member.Record{ID: a.id, Name: "a"}, member.Record{ID: b.id, Name: "b"}, member.Record{ID: c.id, Name: "c"}
		w.until("all three recorded", time.Minute, has(one, two, three))
		w.until("on three nodes", time.Minute, func() bool { return w.settled(a, b, c) })
		b.kill()
		w.tell(b, func(m *member.Member) { m.Replaced = true })
		four := member.Record{ID: w.add("b").id, Name: "b"} // with another disk
		two.Replaced = true
		w.until("the old b replaced", time.Minute, has(one, two, three, four))
		five := member.Record{ID: w.add("d").id, Name: "d"}
		w.until("a new node is recorded before the next comparison", 3*time.Second, has(one, two, three, four, five))
	})
}

// A node whose clock is off leads no shard while another node can. If that one is drained, or if all clocks are off, it leads.
func TestClocksThatAreOff(t *testing.T) {
	inBubble(t, func(w *world) {
		a, b := w.add("a"), w.add("b")
		w.until("on both", time.Minute, func() bool { return w.settled(a, b) })
		w.tell(b, func(m *member.Member) { m.Skewed = true })
		w.until("b leads nothing", time.Minute, func() bool { return a.leads() == held && b.leads() == 0 })
		w.tell(a, func(m *member.Member) { m.State = member.Draining })
		w.until("a is drained", time.Minute, func() bool { return b.leads() == held && a.leads() == 0 })
		w.tell(a, func(m *member.Member) { m.State, m.Skewed = member.Serving, true })
		w.until("both lead their share", time.Minute, func() bool { return w.settled(a, b) })
	})
}

func TestValidate(t *testing.T) {
	if _, err := rebalancer.New(rebalancer.Options{Changes: -1}); err == nil {
		t.Error("nothing is needed")
	}
}
