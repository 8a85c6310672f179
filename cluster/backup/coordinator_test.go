package backup_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/cluster/member"
	"parley/cluster/memnet"
	"parley/cluster/replica"
	"parley/engine/id"
)

// testCluster is nodes with their coordinators on a network in memory, in a bubble.
type testCluster struct {
	t     *testing.T
	net   *memnet.Net
	nodes []*testNode
	dead  map[*testNode]bool
}

type testNode struct {
	host        *replica.Host
	links       *memnet.Node
	asks        *member.PeerRequests
	coordinator *backup.Coordinator
}

// Shards that are not only on the first node.
const (
	second = 5 // only on the second node
	third  = 6 // only on the third node
	all    = 9 // on all three
)

func withDesks(t *testing.T, test func(t *testing.T, d *testCluster)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		d := &testCluster{t: t, net: memnet.Run(memnet.Options{Seed: 1, Now: time.Now, Shape: memnet.Shape{Delay: 200 * time.Microsecond}}), dead: map[*testNode]bool{}}
		defer d.net.Close()
		for range 3 {
			d.start()
		}
		defer func() {
			for _, n := range d.nodes {
				d.kill(n)
			}
		}()
		d.want(second, 1)
		d.want(third, 2)
		d.want(all, 0, 1, 2)
		test(t, d)
	})
}

func (d *testCluster) start() {
	o := journaltest.Options(vfs.NewMem())
	o.RetainBytes = testRetainBytes
	if len(d.nodes) > 0 {
		first := d.nodes[0].host
		o.Cluster, o.Key = first.ClusterID(), first.ClusterKey()
	}
	s, err := journal.OpenStore(o)
	must(d.t, err)
	transport := &replica.LinkTransport{}
	n := &testNode{}
	if n.host, err = replica.New(replica.Options{Store: s, Transport: transport, Now: time.Now, ScrubEvery: -1, Holders: d.holders}); err != nil {
		d.t.Fatal(err)
	}
	asks := member.NewPeerRequests(slog.New(slog.DiscardHandler))
	n.asks = asks
	n.links = d.net.Join(s.NodeID(), memnet.Config{Handler: asks.Handle(n.host.Handler())})
	transport.Use(n.links)
	asks.Use(n.links)
	for _, other := range d.nodes {
		other.links.AddPeer(s.NodeID(), n.links.Addr())
		n.links.AddPeer(other.host.NodeID(), other.links.Addr())
	}
	n.coordinator = backup.New(backup.Options{Host: n.host, Requests: asks, Now: time.Now, Others: func() (ids []id.ID) {
		for _, m := range d.nodes {
			if m != n && !d.dead[m] {
				ids = append(ids, m.host.NodeID())
			}
		}
		return ids
	}})
	d.nodes = append(d.nodes, n)
	must(d.t, n.host.Start())
}

// holders returns the nodes that hold a shard.
func (d *testCluster) holders(shard uint16) (ids []id.ID) {
	for _, n := range d.nodes {
		if n.host.Group(shard).State == journal.Held {
			ids = append(ids, n.host.NodeID())
		}
	}
	return ids
}

func (d *testCluster) kill(n *testNode) {
	if d.dead[n] {
		return
	}
	d.dead[n] = true
	n.coordinator.Close()
	_ = n.links.Close()
	if err := n.host.Close(); err != nil {
		d.t.Error(err)
	}
}

// want moves a shard and waits until the move is complete and the shard has a leader.
func (d *testCluster) want(shard uint16, nodes ...int) {
	d.t.Helper()
	var ids []id.ID
	for _, n := range nodes {
		ids = append(ids, d.nodes[n].host.NodeID())
	}
	for _, n := range d.nodes {
		n.host.Want(shard, ids)
	}
	for range 10_000 {
		led := slices.ContainsFunc(nodes, func(n int) bool { return d.nodes[n].host.Term(shard) != 0 })
		held := 0
		for _, n := range d.nodes {
			if n.host.Group(shard).State == journal.Held {
				held++
			}
		}
		if led && held == len(nodes) {
			return
		}
		<-time.After(5 * time.Millisecond)
	}
	d.t.Fatalf("shard %d is not on %v", shard, nodes)
}

// write appends the next event of a conversation at the leader of its shard.
func (d *testCluster) write(shard uint16, version uint64) {
	d.t.Helper()
	d.writeText(shard, version, fmt.Appendf(nil, "message %d", version))
}

func (d *testCluster) writeText(shard uint16, version uint64, text []byte) {
	d.t.Helper()
	inDoubt := false // an election has ended an attempt, which may have been applied
	for range 1000 {
		for _, n := range d.nodes {
			term := n.host.Term(shard)
			if term == 0 || d.dead[n] {
				continue
			}
			b := &journal.Batch{Shard: shard, Entity: conv, Epoch: term, Version: version,
				Events: []journal.Event{{Seq: version + 1, Pub: version + 1, Data: text}}}
			got := make(chan journal.Outcome, 1)
			if n.host.Propose(journal.Proposal{Batch: b, Done: func(r journal.Result) { got <- r.Outcome }}) != nil {
				continue
			}
			outcome := <-got
			inDoubt = inDoubt || outcome == journal.Unknown
			stored, _ := n.host.Events(shard, conv, version+1, 1)
			if outcome == journal.Applied || inDoubt && len(stored) > 0 {
				return
			}
		}
		<-time.After(10 * time.Millisecond)
	}
	d.t.Fatalf("shard %d: not written", shard)
}

// Any node can make the backup. Every shard is read from a node that has it, and includes all acknowledged data.
func TestAnyNodeBacksUpAll(t *testing.T) {
	withDesks(t, func(t *testing.T, d *testCluster) {
		for v := range uint64(4) {
			for _, s := range []uint16{second, third, all, 2} {
				d.write(s, v)
			}
		}
		for n, node := range d.nodes {
			token := uint64(100 * (n + 1))
			places, err := node.coordinator.Begin(t.Context(), token)
			must(t, err)
			for _, s := range []uint16{second, third, all, 2} {
				d.write(s, uint64(4+n)) // is not in it
			}
			for _, p := range places {
				var b bytes.Buffer
				if err := node.coordinator.WriteTo(t.Context(), token, p.Shard, &b); err != nil {
					t.Fatalf("shard %d: %v", p.Shard, err)
				}
				c, err := journal.CheckSnapshot(p.Shard, &b)
				if err != nil || c.Index != p.Index || c.Term != p.Term {
					t.Errorf("shard %d at %+v, pinned at %+v: %v", p.Shard, c, p, err)
				}
				if mine := node.host.Group(p.Shard).State == journal.Held; mine != (p.Node == node.host.NodeID()) {
					t.Errorf("asked of node %d, shard %d is read on %s", n, p.Shard, p.Node)
				}
			}
			node.coordinator.End(t.Context(), token)
			for _, s := range []uint16{second, 2} {
				if err := node.coordinator.WriteTo(t.Context(), token, s, io.Discard); !errors.Is(err, backup.ErrUnpinned) {
					t.Errorf("shard %d after the end: %v", s, err)
				}
			}
		}
	})
}

// If a node is down, shards that other nodes lead are backed up, and shards without a leader are reported.
func TestNodesAway(t *testing.T) {
	withDesks(t, func(t *testing.T, d *testCluster) {
		d.want(third, 0)
		d.write(all, 0)
		d.kill(d.nodes[2])
		places, err := d.nodes[0].coordinator.Begin(t.Context(), 100)
		if err != nil || len(places) != id.DefaultShards {
			t.Errorf("%d places, %v", len(places), err)
		}
		d.nodes[0].coordinator.End(t.Context(), 100)
		d.kill(d.nodes[1])
		if _, err := d.nodes[0].coordinator.Begin(t.Context(), 200); !errors.Is(err, backup.ErrNoLeader) {
			t.Errorf("with a shard that is lost: %v", err)
		}
		d.write(2, 0) // proposals are not blocked forever
	})
}

// Pins are released after ten minutes without a read and when the node stops. A third backup at the same time is refused.
func TestPinsEnd(t *testing.T) {
	withDesks(t, func(t *testing.T, d *testCluster) {
		coordinator := d.nodes[0].coordinator
		for _, token := range []uint64{100, 200} {
			if _, err := coordinator.Begin(t.Context(), token); err != nil {
				t.Fatal(err)
			}
		}
		if _, err := coordinator.Begin(t.Context(), 300); !errors.Is(err, backup.ErrBusy) {
			t.Errorf("a third one: %v", err)
		}
		for range 2 { // read from time to time
			<-time.After(6 * time.Minute)
			for _, s := range []uint16{second, third, 2} {
				must(t, coordinator.WriteTo(t.Context(), 100, s, io.Discard))
			}
		}
		if err := coordinator.WriteTo(t.Context(), 200, 2, io.Discard); !errors.Is(err, backup.ErrUnpinned) {
			t.Errorf("after 12 minutes without a reader: %v", err)
		}
		ctx, cancel := context.WithCancel(t.Context())
		slow, ended := make(chan struct{}), make(chan error, 1)
		go func() { ended <- coordinator.WriteTo(ctx, 100, 2, writer(func() { <-slow })) }()
		synctest.Wait()
		coordinator.Close() // does not wait for a slow reader
		close(slow)
		if err := <-ended; err != nil && !errors.Is(err, backup.ErrUnpinned) { // nil: all of it was on its way
			t.Errorf("a reader that was cut off: %v", err)
		}
		cancel()
	})
}

// writer calls a function before it accepts data.
type writer func()

func (w writer) Write(b []byte) (int, error) {
	w()
	return len(b), nil
}

// A node that does not answer costs half of one attempt, but the backup is made.
func TestSilentNode(t *testing.T) {
	withDesks(t, func(t *testing.T, d *testCluster) {
		d.want(third, 0)
		d.net.Freeze(d.nodes[2].host.NodeID())
		<-time.After(5 * time.Second) // until the others lead its shards
		began := time.Now()
		places, err := d.nodes[0].coordinator.Begin(t.Context(), 100)
		if err != nil || len(places) != id.DefaultShards {
			t.Errorf("%d places, %v", len(places), err)
		}
		if took := time.Since(began); took > 3*time.Second {
			t.Errorf("begun after %v", took)
		}
		d.net.Thaw(d.nodes[2].host.NodeID())
		d.nodes[0].coordinator.End(t.Context(), 100)
	})
}

// A backup is aborted, and its context has already ended when it is cleaned up. The other nodes release their pins
// nevertheless.
func TestEndAfterTheEnd(t *testing.T) {
	withDesks(t, func(t *testing.T, d *testCluster) {
		ctx, cancel := context.WithCancel(t.Context())
		if _, err := d.nodes[0].coordinator.Begin(ctx, 100); err != nil {
			t.Fatal(err)
		}
		if err := d.nodes[1].coordinator.WriteTo(t.Context(), 100, second, io.Discard); err != nil {
			t.Fatalf("it is not pinned at all: %v", err)
		}
		cancel()
		d.nodes[0].coordinator.End(ctx, 100)
		if err := d.nodes[1].coordinator.WriteTo(t.Context(), 100, second, io.Discard); !errors.Is(err, backup.ErrUnpinned) {
			t.Errorf("after the end: %v", err)
		}
	})
}

// A node that already has the maximum number of pins refuses another one, and proposals are not blocked again and again
// because of that.
func TestBusyElsewhere(t *testing.T) {
	withDesks(t, func(t *testing.T, d *testCluster) {
		for token := range 2 {
			if _, err := d.nodes[0].asks.Ask(t.Context(), d.nodes[1].host.NodeID(), "backup-pin", fmt.Appendf(nil, `{"t":%d,"s":[%d]}`, token+1, second)); err != nil {
				t.Fatal(err)
			}
		}
		began := time.Now()
		if _, err := d.nodes[0].coordinator.Begin(t.Context(), 100); !errors.Is(err, backup.ErrBusy) {
			t.Errorf("with a node that is busy: %v", err)
		}
		if took := time.Since(began); took > 400*time.Millisecond {
			t.Errorf("told after %v", took)
		}
	})
}

// As long as one shard is being read, even slowly, the pins of all shards are kept. Ten minutes later those of other nodes end
// as well.
func TestPinsLiveWhileRead(t *testing.T) {
	withDesks(t, func(t *testing.T, d *testCluster) {
		d.writeText(2, 0, make([]byte, 70<<10)) // written in three parts
		coordinator := d.nodes[0].coordinator
		if _, err := coordinator.Begin(t.Context(), 100); err != nil {
			t.Fatal(err)
		}
		began := time.Now()
		if err := coordinator.WriteTo(t.Context(), 100, 2, writer(func() { <-time.After(5 * time.Minute) })); err != nil {
			t.Error(err)
		}
		if took := time.Since(began); took < 12*time.Minute {
			t.Fatalf("read within %v", took)
		}
		for _, s := range []uint16{third, 2} {
			if err := coordinator.WriteTo(t.Context(), 100, s, io.Discard); err != nil {
				t.Errorf("shard %d after another was read for long: %v", s, err)
			}
		}
		// The pin of a shard on another node is also kept after each write.
		if err := coordinator.WriteTo(t.Context(), 100, second, writer(func() { <-time.After(6 * time.Minute) })); err != nil {
			t.Error(err)
		}
		<-time.After(6 * time.Minute)
		if err := coordinator.WriteTo(t.Context(), 100, second, io.Discard); err != nil {
			t.Errorf("six minutes after the last write: %v", err)
		}
		<-time.After(10*time.Minute + 10*time.Second)
		if err := d.nodes[1].coordinator.WriteTo(t.Context(), 100, second, io.Discard); !errors.Is(err, backup.ErrUnpinned) {
			t.Errorf("ten minutes after the last read: %v", err)
		}
	})
}
