package replica_test

import (
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/cluster/memnet"
	"parley/cluster/replica"
	"parley/engine/id"
)

// cluster is hosts with their goroutines on a network in memory, in a synctest bubble. The seed of the network determines its
// delays; the order of goroutines is up to the scheduler.
type cluster struct {
	t     *testing.T
	net   *memnet.Net
	nodes []*member

	cluster id.ID
	key     [32]byte
	shards  []uint16                                                // that exist; tune may change them before the first node starts
	tune    func(m *member, j *journal.Options, o *replica.Options) // called before a node starts; nil: no change
}

type member struct {
	c     *cluster
	n     int
	ended atomic.Pointer[error] // the error that Fatal got
	fs    *vfs.MemFS
	id    id.ID
	host  *replica.Host
	links *memnet.Node
	reg   *prometheus.Registry
	mu    sync.Mutex
	open  map[uint16]uint64 // terms of the shards that are open on this node
}

// liveShards are enough to distinguish groups, and few enough for the race detector.
var liveShards = []uint16{1, 2, 3, 4}

func newCluster(t *testing.T, nodes int, tune func(*member, *journal.Options, *replica.Options)) *cluster {
	c := &cluster{t: t, net: memnet.Run(memnet.Options{Seed: 1, Now: time.Now, Shape: memnet.Shape{Delay: 200 * time.Microsecond, Jitter: 300 * time.Microsecond}})}
	c.shards, c.tune = liveShards, tune
	t.Cleanup(c.net.Close)
	for n := range nodes {
		m := &member{c: c, n: n, fs: vfs.NewMem()}
		c.nodes = append(c.nodes, m)
		m.start()
	}
	return c
}

// start starts a node on its disk. The first one creates the cluster with only the shards of the test.
func (m *member) start() {
	t, c := m.c.t, m.c
	t.Helper()
	o := journaltest.Options(m.fs)
	first := c.nodes[0]
	o.Cluster, o.Key = c.cluster, c.key // zero: this node creates it
	transport := &replica.LinkTransport{}
	m.ended.Store(nil)
	fatal := func(err error) { m.ended.CompareAndSwap(nil, &err) }
	r := replica.Options{Transport: transport, Now: time.Now, Watcher: journal.Watcher{Lead: m.lead}}
	if c.tune != nil {
		o.Fatal, r.Fatal = fatal, fatal
		c.tune(m, &o, &r)
	}
	s, err := journal.OpenStore(o)
	if err != nil {
		t.Fatal(err)
	}
	for shard := range uint16(id.DefaultShards) {
		if m == first && m.id.IsZero() && !slices.Contains(c.shards, shard) {
			if err := s.Leave(shard); err != nil {
				t.Fatal(err)
			}
		}
	}
	m.id, m.open, m.reg = s.NodeID(), map[uint16]uint64{}, prometheus.NewRegistry()
	c.cluster, c.key = s.ClusterID(), s.ClusterKey()
	r.Store, r.Registerer = s, m.reg
	m.host, err = replica.New(r)
	if err != nil {
		t.Fatal(err)
	}
	m.links = c.net.Join(m.id, memnet.Config{Handler: m.host.Handler()})
	transport.Use(m.links)
	for _, other := range c.nodes {
		if other != m && other.links != nil {
			other.links.AddPeer(m.id, m.links.Addr())
			m.links.AddPeer(other.id, other.links.Addr())
		}
	}
	if err := m.host.Start(); err != nil {
		t.Fatal(err)
	}
}

// stop ends a node like a killed process: its connections close first.
func (m *member) stop() {
	_ = m.links.Close()
	if err := m.host.Close(); err != nil && m.ended.Load() == nil {
		m.c.t.Error(err)
	}
	m.links = nil
}

func (c *cluster) stop() {
	for _, m := range c.nodes {
		if m.links != nil {
			m.stop()
		}
	}
}

func (m *member) lead(l journal.Leadership) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if l.Open {
		m.open[l.Shard] = l.Term
	} else {
		delete(m.open, l.Shard)
	}
}

func (m *member) opened(shard uint16) uint64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.open[shard]
}

// until waits for a condition, for at most this time in the bubble, and returns how long it took.
func (c *cluster) until(what string, most time.Duration, ok func() bool) time.Duration {
	c.t.Helper()
	return c.looking(time.Millisecond, what, most, ok)
}

// looking is until with another interval, for conditions that are expensive to check.
func (c *cluster) looking(every time.Duration, what string, most time.Duration, ok func() bool) time.Duration {
	c.t.Helper()
	began := time.Now()
	for !ok() {
		if time.Since(began) > most {
			c.t.Fatalf("after %v: not %s", most, what)
		}
		c.pass(every)
	}
	return time.Since(began)
}

// pass lets time pass: that of the bubble, or real time outside of one.
func (c *cluster) pass(d time.Duration) { <-time.After(d) }

// leader returns the node that has a shard open, or nil.
func (c *cluster) leader(shard uint16) *member {
	for _, m := range c.nodes {
		if m.links != nil && m.opened(shard) != 0 {
			return m
		}
	}
	return nil
}

// want requests that the replicas of all shards are on these nodes, and waits until they are.
func (c *cluster) want(on ...*member) {
	c.t.Helper()
	nodes := ids(on)
	for _, m := range c.nodes {
		for _, s := range c.shards {
			if m.links != nil {
				m.host.Want(s, nodes)
			}
		}
	}
	c.until("the wanted members", 20*time.Second, func() bool {
		for _, s := range c.shards {
			for _, m := range on {
				got, err := m.host.Members(s)
				if err != nil || len(got) != len(on) || slices.ContainsFunc(got, func(r replica.Member) bool { return r.Learner || !slices.Contains(nodes, r.Node) }) {
					return false
				}
			}
		}
		return true
	})
	// Members shows the new voters while the configuration is still joint. Until a replica has applied the entry that ends it, raft
	// does not let that replica campaign.
	c.pass(20 * time.Millisecond)
}

// write appends the entity's next event at the node that leads its shard, and repeats this until it is applied.
func (c *cluster) write(shard uint16, version uint64) {
	c.t.Helper()
	c.propose(shard, func(b *journal.Batch) {
		b.Version, b.Events[0] = version, journal.Event{Seq: version + 1, Pub: version + 1, Data: fmt.Appendf(nil, "event %d", version+1)}
	})
}

func ids(members []*member) (out []id.ID) {
	for _, m := range members {
		out = append(out, m.id)
	}
	return out
}

// propose proposes a batch with the entity's next event at the node that leads its shard, until it is applied.
func (c *cluster) propose(shard uint16, fill func(*journal.Batch)) {
	c.t.Helper()
	c.until("written", 10*time.Second, func() bool {
		m := c.leader(shard)
		if m == nil {
			return false
		}
		b := event(m.host, conv(1), 0)
		fill(b)
		b.Shard, b.Epoch = shard, m.opened(shard)
		got := make(chan journal.Outcome, 1)
		if err := m.host.Propose(journal.Proposal{Batch: b, Done: func(r journal.Result) { got <- r.Outcome }}); err != nil {
			return false
		}
		if out := <-got; out == journal.Applied {
			return true
		}
		l, err := m.host.Load(shard, b.Entity, none)
		return err == nil && l.Version == b.Version+1 // the outcome was Unknown, and it was applied
	})
}

func live(t *testing.T, nodes int, test func(*testing.T, *cluster)) {
	t.Helper()
	liveTuned(t, nodes, nil, test)
}

// liveTuned is live with other options.
func liveTuned(t *testing.T, nodes int, tune func(*member, *journal.Options, *replica.Options), test func(*testing.T, *cluster)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, nodes, tune)
		defer c.stop()
		test(t, c)
	})
}
