package replica

import (
	"fmt"
	"runtime/debug"
	"strings"
	"sync"
	"testing"
	"testing/cryptotest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/internal/sim"
	"parley/cluster/journal"
	"parley/engine/id"
	"parley/internal/testlevel"
)

// drainFor is how long a healed cluster may take to come to rest, in its own time.
const drainFor = 30 * time.Second

// template is a cluster at rest: three nodes with replicas of a few shards, and one that holds none. Every round starts
// from copies of its disks.
var template struct {
	sync.Once
	disks []*vfs.MemFS
	ids   []id.ID
}

func makeTemplate(t *testing.T) {
	template.Do(func() {
		cryptotest.SetGlobalRandom(t, 1)
		w := newWorld(1, plan{workers: 1, keepEntries: 40, wants: map[uint16][]id.ID{}})
		w.net.cut = map[[2]int]bool{}
		w.load.init(w)
		w.ended = true
		for i := range 4 {
			n := &node{w: w, n: i, disk: newDisk(vfs.NewCrashableMem())}
			o := n.storeOptions()
			if i > 0 {
				o.Cluster, o.Key = w.nodes[0].store.ClusterID(), w.nodes[0].store.ClusterKey()
			}
			n.store = must(journal.OpenStore(o))
			n.id = n.store.NodeID()
			w.nodes = append(w.nodes, n)
		}
		var first []id.ID
		for _, n := range w.nodes {
			if n.n < 3 {
				first = append(first, n.id)
			}
		}
		for s := range uint16(id.MaxShards) {
			if s >= firstShard && s < firstShard+simShards {
				w.plan.wants[s] = first
			} else {
				check(w.nodes[0].store.Leave(s))
			}
		}
		for _, n := range w.nodes {
			check(n.store.Close())
			n.start()
		}
		if !w.settleDown(time.Minute) {
			t.Fatal("the template does not come to rest: ", w.calm(), w.wrong)
		}
		for _, n := range w.nodes {
			check(n.store.Close())
			template.disks, template.ids = append(template.disks, n.disk.mem), append(template.ids, n.id)
		}
	})
}

// settleDown runs until the cluster is at rest, at most so long.
func (w *world) settleDown(most time.Duration) bool {
	rest := false
	var look func()
	look = func() {
		if rest = w.calm() == ""; !rest {
			w.at(TickEvery, look)
		}
	}
	look()
	w.run(w.now.Sub(simStart)+most, func() bool { return rest })
	return rest
}

// play plays one round.
func play(t *testing.T, seed uint64, p plan, keep bool) (w *world) {
	t.Helper()
	makeTemplate(t)
	cryptotest.SetGlobalRandom(t, seed)
	w = newWorld(seed, p)
	w.keep = keep
	w.net.cut, w.plan.wants = map[[2]int]bool{}, map[uint16][]id.ID{}
	w.load.init(w)
	for s := range uint16(simShards) {
		w.plan.wants[firstShard+s] = template.ids[:3]
	}
	for i, mem := range template.disks {
		w.nodes = append(w.nodes, &node{w: w, n: i, id: template.ids[i], disk: newDisk(mem.CrashClone(vfs.CrashCloneCfg{}))})
	}
	defer func() {
		if r := recover(); r != nil {
			w.bad("panic: %v", r)
			if keep {
				t.Logf("%s", debug.Stack())
			}
		}
		w.shut()
	}()
	for _, n := range w.nodes {
		n.start()
	}
	w.load.begin()
	w.harass()
	if p.members {
		w.moveMembers()
	}
	w.run(p.length, nil)
	if len(w.wrong) > 0 {
		return w
	}
	w.heal()
	if !w.settleDown(drainFor) && len(w.wrong) == 0 {
		w.bad("healed, and not at rest after %v: %s", drainFor, w.calm())
	}
	if len(w.wrong) == 0 {
		w.safe()
	}
	return w
}

// shut lets go of what the round has opened.
func (w *world) shut() {
	for _, n := range w.nodes {
		if n.up {
			n.disk.hold()
			_ = n.store.Close() // of a node that has crashed in the middle of something
		}
	}
}

// expected are the kinds of faults, and of what they lead to, that must have happened in a
// series of at least 100 rounds.
var expected = []string{"message lost", "message doubled", "late message", "message into a cut", "one-way cut", "node cut off", "freeze",
	"crash keeps 0 %", "crash keeps 30 %", "crash keeps 70 %", "crash inside a step", "crash after a vote", "power loss of all nodes",
	"connection-loss hint", "hand-over", "election storm", "members moved", "snapshot delivered", "snapshot cut short", "snapshot changed on its way",
	"unknown", "dropped", "refused", "feed trimmed", "read answered", "history judged", "said again after its answer", "duplicate answered from its key",
	"batch of an old version", "batch of an old term", "shard opened", "slow disk", "slow CPU", "full disk", "overload", "message on a slow link",
	"fault while a group is quiet", "quiet leader frozen", "command to a quiet group", "read of a quiet group"}

func TestSim(t *testing.T) {
	seen := map[string]int{}
	rounds := sim.Rounds()
	sim.Each(t, rounds, func(t *testing.T, seed uint64) {
		w := play(t, seed, planOf(seed), testing.Verbose() && rounds == 1)
		for what, n := range w.seen {
			seen[what] += n
		}
		seen["acknowledged"] += len(w.load.ops)
		for _, bad := range w.wrong {
			t.Error(bad)
		}
		if t.Failed() && w.keep {
			t.Log(strings.Join(w.lines, "\n"))
		}
	})
	t.Logf("%v", seen)
	for _, what := range expected {
		if rounds >= 100 && seen[what] == 0 {
			t.Errorf("it never happened: %s", what)
		}
	}
}

// The same seed is the same round, down to every message. In the rounds of 51 and 55, a crash comes while a snapshot is installed.
func TestSimIsTheSameTwice(t *testing.T) {
	testlevel.Slow(t)
	first := sim.Seed()
	for _, seed := range []uint64{first, first + 1, first + 2, 51, 55}[:testlevel.RaceSize(1, 5)] {
		t.Run(fmt.Sprintf("seed=%d", seed), func(t *testing.T) {
			a := play(t, seed, planOf(seed), true)
			b := play(t, seed, planOf(seed), true)
			if a.hash.Sum64() == b.hash.Sum64() {
				return
			}
			for i := range a.lines {
				if i >= len(b.lines) || a.lines[i] != b.lines[i] {
					t.Fatalf("line %d of %d and %d:\n%s\n%s", i, len(a.lines), len(b.lines), a.lines[i], b.lines[min(i, len(b.lines)-1)])
				}
			}
		})
	}
}
