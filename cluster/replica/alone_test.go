package replica

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/id"
)

// A conversation, and an entity in the same shard that sends it effects.
var (
	aloneConv   = neighbour(id.Conversation, 0)
	aloneSource = neighbour(id.Conversation, 1)
	aloneShard  = id.ShardOf(aloneConv.Kind, aloneConv.ID, id.DefaultShards)
)

// neighbour returns the n-th entity of a kind that is in the shard of the first entity.
func neighbour(k id.Kind, n int) id.Ref {
	first := id.ShardOf(k, id.ID{15: 1}, id.DefaultShards)
	for i := 1; ; i++ {
		e := id.Ref{Kind: k, ID: id.ID{15: byte(i), 14: byte(i >> 8)}}
		if id.ShardOf(k, e.ID, id.DefaultShards) == first {
			if n--; n < 0 {
				return e
			}
		}
	}
}

func aloneBatch(t *testing.T, term, version uint64, change func(*journal.Batch)) []byte {
	t.Helper()
	b := &journal.Batch{Shard: aloneShard, Entity: aloneConv, Epoch: term, Version: version,
		Events: []journal.Event{{Seq: version + 1, Pub: version + 1, Data: fmt.Appendf(nil, "event %d", version+1)}}}
	if change != nil {
		change(b)
	}
	payload, err := journal.EncodeBatch(b)
	if err != nil {
		t.Fatal(err)
	}
	return payload
}

// oneOfThree is the store of a node that was one of three. One event of its shard is applied, another one is known to be
// committed, and a third one is in the log. Between them is a change of members that adds a fourth.
func oneOfThree(t *testing.T, fs vfs.FS) *journal.Store {
	t.Helper()
	s, err := journal.OpenStore(journaltest.Options(fs))
	if err != nil {
		t.Fatal(err)
	}
	three := members{voters: []uint64{1, 2, 3}, next: 4, nodes: map[uint64]id.ID{1: s.NodeID(), 2: {2}, 3: {3}}}
	change, err := proto.Marshal(&pb.ConfChangeV2{Changes: []*pb.ConfChangeSingle{single(pb.ConfChangeAddLearnerNode, 4)}, Context: changeContext(map[uint64]id.ID{4: {4}})})
	if err != nil {
		t.Fatal(err)
	}
	seen := func(b *journal.Batch) {
		b.Received = []journal.Received{{Source: aloneSource, Seq: 41 + b.Version, At: time.UnixMilli(1000 * int64(b.Version)).UTC()}}
	}
	log := []journal.LogEntry{
		{Index: 11, Term: 5, Type: journal.Change, Payload: change},
		{Index: 12, Term: 6, Payload: aloneBatch(t, 6, 0, nil)},
		{Index: 13, Term: 6, Payload: aloneBatch(t, 6, 1, seen)},
		{Index: 14, Term: 6, Type: journal.Change, Payload: change},
		{Index: 15, Term: 6, Payload: aloneBatch(t, 6, 2, seen)},
	}
	if err := s.Write([]journal.LogWrite{{Shard: aloneShard, Entries: log, Hard: &journal.HardState{Term: 7, Vote: 2, Commit: 13}}}, true); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Apply([]journal.Committed{{Shard: aloneShard, Entry: log[0], Conf: three.encode()}, {Shard: aloneShard, Entry: log[1]}}); err != nil {
		t.Fatal(err)
	}
	return s
}

// running starts a host on a store and waits until all shards are open.
func running(t *testing.T, s *journal.Store) *Host {
	t.Helper()
	var mu sync.Mutex
	open, all := map[uint16]bool{}, make(chan struct{})
	h, err := New(Options{Store: s, Now: time.Now, Watcher: journal.Watcher{Lead: func(l journal.Leadership) {
		mu.Lock()
		defer mu.Unlock()
		if l.Open && !open[l.Shard] {
			if open[l.Shard] = true; len(open) == id.DefaultShards {
				close(all)
			}
		}
	}}})
	if err != nil {
		t.Fatal(err)
	}
	if err := h.Start(); err != nil {
		t.Fatal(err)
	}
	select {
	case <-all:
	case <-time.After(time.Minute):
		t.Fatalf("%d shards open", len(open))
	}
	return h
}

// One of three nodes can continue alone with its whole log, with new replica ids and higher terms.
func TestAloneGoesOnWithAllOfItsLog(t *testing.T) {
	fs := vfs.NewMem()
	s := oneOfThree(t, fs)
	was, err := Survey(s)
	if err != nil {
		t.Fatal(err)
	}
	want := ShardSurvey{Shard: aloneShard, Held: true, Replica: 1, Term: 7, Last: 15, Known: 13, At: time.UnixMilli(2000).UTC(),
		Members: []Member{{1, s.NodeID(), false}, {2, id.ID{2}, false}, {3, id.ID{3}, false}}}
	if got := was[aloneShard]; fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("survey %+v, want %+v", got, want)
	}
	if len(was) != id.DefaultShards || s.Group(aloneShard).Replica != 1 || s.Lineage() != (journal.Lineage{}) {
		t.Error("a survey has changed something")
	}
	if err := MakeOnlyMember(s, 99); err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	if s, err = journal.OpenStore(journaltest.Options(fs)); err != nil {
		t.Fatal(err)
	}
	if l := s.Lineage(); l != (journal.Lineage{Count: 1, Mark: 99}) {
		t.Errorf("lineage %+v", l)
	}
	h := running(t, s)
	defer h.Close()
	l, err := h.Load(aloneShard, aloneConv, func([]journal.Row) uint64 { return 0 })
	if err != nil || l.Version != 3 || len(l.Events) != 3 {
		t.Errorf("version %d, %v", l.Version, err)
	}
	if l, err = h.Load(aloneShard, aloneSource, func([]journal.Row) uint64 { return 0 }); err != nil || l.EffectSeq != 43 || l.Version != 0 {
		t.Errorf("the source's effects go on behind %d, %v", l.EffectSeq, err)
	}
	m, err := h.Members(aloneShard)
	if err != nil || len(m) != 1 || m[0].Node != s.NodeID() || m[0].Replica <= 4 || m[0].Learner {
		t.Errorf("members %+v, %v", m, err)
	}
	if term := h.Term(aloneShard); term <= 7+1000 {
		t.Errorf("led in term %d", term)
	}
	done := make(chan journal.Result, 1)
	b := &journal.Batch{Shard: aloneShard, Entity: aloneConv, Epoch: h.Term(aloneShard), Version: 3, Events: []journal.Event{{Seq: 4, Pub: 4}}}
	if err := h.Propose(journal.Proposal{Batch: b, Done: func(r journal.Result) { done <- r }}); err != nil {
		t.Fatal(err)
	}
	if r := <-done; r.Outcome != journal.Applied {
		t.Errorf("what is written next: %+v", r)
	}
}

// Text that was erased but was still in this node's files is purged after the recovery, and the receipt refers to the former
// replica.
func TestAloneEndsErasures(t *testing.T) {
	s := oneOfThree(t, vfs.NewMem())
	g := s.Group(aloneShard)
	gone := aloneBatch(t, 6, 1, func(b *journal.Batch) {
		b.Erased = []journal.Event{{Seq: 1, Pub: 1, Data: []byte("tombstone")}}
	})
	erase := journal.LogEntry{Index: 13, Term: 6, Payload: gone}
	if err := s.Write([]journal.LogWrite{{Shard: aloneShard, Entries: []journal.LogEntry{erase}}}, true); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Apply([]journal.Committed{{Shard: aloneShard, Entry: erase}}); err != nil {
		t.Fatal(err)
	}
	if err := MakeOnlyMember(s, 1); err != nil {
		t.Fatal(err)
	}
	h := running(t, s)
	defer h.Close()
	for began := time.Now(); ; {
		all, err := h.Receipts(aloneShard)
		if err != nil || len(all) != 1 {
			t.Fatalf("receipts %+v, %v", all, err)
		}
		if r := all[0]; len(r.Done) == 1 && len(r.Waiting) == 2 && r.Done[0] == (Member{g.Replica, s.NodeID(), false}) {
			return
		}
		if time.Since(began) > time.Minute {
			t.Fatalf("receipts %+v", all)
		}
		<-time.After(50 * time.Millisecond)
	}
}

// A second recovery uses other ids again.
func TestAloneTwice(t *testing.T) {
	s := oneOfThree(t, vfs.NewMem())
	defer s.Close()
	var replicas []uint64
	for n := range uint64(3) {
		if err := MakeOnlyMember(s, n); err != nil {
			t.Fatal(err)
		}
		if l := s.Lineage(); l != (journal.Lineage{Count: n + 1, Mark: n}) {
			t.Errorf("lineage %+v", l)
		}
		replicas = append(replicas, s.Group(aloneShard).Replica)
	}
	if !slices.IsSorted(replicas) || len(slices.Compact(replicas)) != 3 {
		t.Errorf("replicas %v", replicas)
	}
}

// A folder that lacks a shard is not changed.
func TestAloneNeedsEveryShard(t *testing.T) {
	s := oneOfThree(t, vfs.NewMem())
	defer s.Close()
	if err := s.Leave(9); err != nil {
		t.Fatal(err)
	}
	if err := MakeOnlyMember(s, 1); !errors.Is(err, ErrNotAll) || !strings.Contains(err.Error(), "shards 9:") {
		t.Errorf("got %v", err)
	}
	if g := s.Group(aloneShard); g.Replica != 1 || s.Lineage().Count != 0 {
		t.Errorf("changed: %+v", g)
	}
	if all, err := Survey(s); err != nil || all[9].Held || !all[8].Held {
		t.Errorf("survey: %v", err)
	}
}

// The power is cut before each of the file operations. Afterwards either nothing or everything has changed.
func TestAloneMayBeCutAnywhere(t *testing.T) {
	var before, after int
	for n := 1; ; n++ {
		disk := vfs.NewCrashableMem()
		left, armed := n, false
		var clone *vfs.MemFS
		var mu sync.Mutex
		s := oneOfThree(t, errorfs.Wrap(disk, errorfs.InjectorFunc(func(op errorfs.Op) error {
			mu.Lock()
			defer mu.Unlock()
			if op.Kind.ReadOrWrite() == errorfs.OpIsRead || !armed || clone != nil {
				return nil
			}
			if left--; left == 0 {
				clone = disk.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: []int{0, 30, 70}[n%3], RNG: rand.New(rand.NewPCG(uint64(n), 0))})
			}
			return nil
		})))
		mu.Lock()
		armed = true
		mu.Unlock()
		if err := MakeOnlyMember(s, 1); err != nil {
			t.Fatal(err)
		}
		mu.Lock()
		done := clone == nil
		if done { // there are fewer operations: the copy is of the disk after the return
			clone = disk.CrashClone(vfs.CrashCloneCfg{})
		}
		found := clone
		mu.Unlock()
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
		again, err := journal.OpenStore(journaltest.Options(found))
		if err != nil {
			t.Fatal(err)
		}
		anew := 0
		for shard := range uint16(id.DefaultShards) {
			if again.Group(shard).Replica > 1 {
				anew++
			}
		}
		entries, err := again.Entries(aloneShard, 14, 15, 0)
		switch changed := err == nil && entries[0].Type == journal.Normal; {
		case anew == 0 && again.Lineage().Count == 0 && !changed && !done:
			before++
		case anew == id.DefaultShards && again.Lineage().Count == 1 && changed:
			after++
		default:
			t.Fatalf("cut before operation %d: %d of %d shards anew, %+v, %v", n, anew, id.DefaultShards, again.Lineage(), err)
		}
		if err := again.Close(); err != nil {
			t.Fatal(err)
		}
		if done {
			break
		}
	}
	t.Logf("%d times as before, %d times anew", before, after)
	if before == 0 || after == 0 {
		t.Error("not both were seen: this test proves nothing")
	}
}
