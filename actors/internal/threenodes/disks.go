package threenodes

import (
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/cluster/memnet"
	"parley/cluster/replica"
	"parley/engine/id"
	"parley/internal/randtest"
)

// Nodes is the default number of nodes.
const Nodes = 3

// layout says where the replicas of a new cluster are: on all nodes, or as placed.
type layout struct {
	nodes  int
	shards uint16
	placed bool
}

// settled contains, by layout, the disks of a cluster whose shards have all their voters and in which nothing else has
// happened. Creating them takes a snapshot of each shard for each node except the first, so each test starts with copies.
var settled struct {
	sync.Mutex
	fs map[layout][]*vfs.MemFS
}

// disks returns copies of the disks of a new cluster. The first call creates them in a separate bubble.
func disks(t *testing.T, l layout) (fs []*vfs.MemFS) {
	t.Helper()
	settled.Lock()
	defer settled.Unlock()
	if settled.fs[l] == nil {
		synctest.Test(t, func(t *testing.T) { settle(t, l) })
	}
	if settled.fs[l] == nil {
		t.Fatal("the disks to begin with could not be made")
	}
	for _, s := range settled.fs[l] {
		fs = append(fs, s.CrashClone(vfs.CrashCloneCfg{}))
	}
	return fs
}

// founder is a node without actors, which is used while the cluster is created.
type founder struct {
	host  *replica.Host
	links *memnet.Node
}

func settle(t *testing.T, l layout) {
	net := memnet.Run(memnet.Options{Seed: 1, Now: time.Now})
	defer net.Close()
	nodes, fs := make([]founder, l.nodes), make([]*vfs.MemFS, l.nodes)
	var ids []id.ID
	for i := range nodes {
		fs[i] = vfs.NewCrashableMem()
		o := journaltest.Options(fs[i])
		o.Shards, o.Now, o.Rand = l.shards, time.Now, randtest.New(uint64(i)+1)
		if i > 0 {
			o.Cluster, o.Key = nodes[0].host.ClusterID(), nodes[0].host.ClusterKey()
		}
		s, err := journal.OpenStore(o)
		if err != nil {
			t.Fatal(err)
		}
		transport := &replica.LinkTransport{}
		h, err := replica.New(replica.Options{Store: s, Transport: transport, Now: time.Now, SnapshotRate: -1})
		if err != nil {
			t.Fatal(err)
		}
		links := net.Join(s.NodeID(), memnet.Config{Handler: h.Handler()})
		transport.Use(links)
		for j := range i {
			nodes[j].links.AddPeer(s.NodeID(), links.Addr())
			links.AddPeer(ids[j], nodes[j].links.Addr())
		}
		nodes[i], ids = founder{h, links}, append(ids, s.NodeID())
	}
	for _, n := range nodes {
		if err := n.host.Start(); err != nil {
			t.Fatal(err)
		}
	}
	holders := func(uint16) []id.ID { return ids }
	if l.placed {
		holders = planOf(l.shards, ids).Holders
	}
	for _, n := range nodes {
		for s := range n.host.Shards() {
			n.host.Want(s, holders(s))
		}
	}
	for end := time.Now().Add(5 * time.Minute); !voting(nodes, holders); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("the shards have not found their voters")
		}
	}
	for _, n := range nodes {
		_ = n.links.Close()
		if err := n.host.Close(); err != nil {
			t.Error(err)
		}
	}
	if settled.fs == nil {
		settled.fs = map[layout][]*vfs.MemFS{}
	}
	settled.fs[l] = fs
}

// voting reports whether each shard has its voters according to each of them, and no replica elsewhere.
func voting(nodes []founder, holders func(shard uint16) []id.ID) bool {
	for _, n := range nodes {
		for s := range n.host.Shards() {
			got, err := n.host.Members(s)
			if !slices.Contains(holders(s), n.host.NodeID()) {
				if err == nil {
					return false
				}
				continue
			}
			if err != nil || len(got) != len(holders(s)) || slices.ContainsFunc(got, func(m replica.Member) bool { return m.Learner || !slices.Contains(holders(s), m.Node) }) {
				return false
			}
		}
	}
	return true
}
