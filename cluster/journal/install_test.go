package journal_test

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/id"
	"parley/internal/testlevel"
)

// origin is a store with a few conversations and client keys in shard 7, and a stream of its snapshot.
func origin(t testing.TB, change func(*journal.Options)) (*journal.Store, []byte) {
	t.Helper()
	s := openStore(t, vfs.NewMem(), change)
	var entries []journal.LogEntry
	for n := range 40 {
		b := &journal.Batch{Shard: shard7, Entity: conv(n % 4), Epoch: 5, Version: uint64(n / 4),
			Events:   []journal.Event{{Seq: uint64(n/4) + 1, Data: make([]byte, 4000)}},
			Keys:     []journal.ClientKey{{Sender: id.ID{1}, Key: id.ID{byte(n)}, Answer: []byte("ok")}},
			Received: []journal.Received{{Source: conv(9), Seq: uint64(n), Answer: []byte("ok")}}}
		payload, err := journal.EncodeBatch(b)
		if err != nil {
			t.Fatal(err)
		}
		entries = append(entries, journal.LogEntry{Index: uint64(11 + n), Term: 5, Payload: payload})
	}
	put(t, s, entries...)
	return s, stream(t, s)
}

func stream(t testing.TB, s *journal.Store) []byte {
	t.Helper()
	snap, err := s.Snapshot(shard7)
	if err != nil {
		t.Fatal(err)
	}
	var b bytes.Buffer
	if _, err := snap.WriteTo(&b); err != nil {
		t.Fatal(err)
	}
	if err := snap.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// follower is a replica that is behind: its log and its state are shorter.
func follower(t testing.TB, a *journal.Store, fs vfs.FS) *journal.Store {
	t.Helper()
	s := openStore(t, fs, func(o *journal.Options) { o.Cluster, o.Key = a.ClusterID(), a.ClusterKey() })
	if err := s.Join(shard7, 2); err != nil {
		t.Fatal(err)
	}
	first := openStore(t, vfs.NewMem(), nil)
	if err := s.Install(shard7, 2, journal.HardState{Term: 5, Commit: 10}, bytes.NewReader(stream(t, first))); err != nil {
		t.Fatal(err)
	}
	put(t, s, entry(t, 11, 5, 0), entry(t, 12, 5, 1))
	more := []journal.LogEntry{entry(t, 13, 5, 2), entry(t, 14, 5, 3)}
	if err := s.Write([]journal.LogWrite{{Shard: shard7, Entries: more, Hard: &journal.HardState{Term: 5, Vote: 1, Commit: 12}}}, true); err != nil {
		t.Fatal(err)
	}
	return s
}

// cutter copies the disk, as after a power loss, before one of the operations that change it.
type cutter struct {
	disk *vfs.MemFS
	rng  *rand.Rand
	keep int
	mu   struct {
		sync.Mutex
		armed bool
		left  int
		clone *vfs.MemFS
	}
}

func (c *cutter) String() string { return "cutter" }

func (c *cutter) MaybeError(op errorfs.Op) error {
	if op.Kind.ReadOrWrite() == errorfs.OpIsRead {
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.mu.armed {
		return nil
	}
	if c.mu.left--; c.mu.left == 0 {
		c.mu.clone = c.disk.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: c.keep, RNG: c.rng})
	}
	return nil
}

func (c *cutter) arm(left int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.mu.armed, c.mu.left = true, left
}

// cut returns the copy. If there were fewer operations, the copy is of the current disk, and done is true.
func (c *cutter) cut() (clone *vfs.MemFS, done bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.mu.armed = false
	if c.mu.clone == nil {
		return c.disk.CrashClone(vfs.CrashCloneCfg{}), true
	}
	return c.mu.clone, false
}

// The power is cut before each of the file operations of an installation. The replica then has either its old or its new data,
// and the snapshot can be installed on it. After the installation has returned, it has the new data.
func TestInstallMayBeCutAnywhere(t *testing.T) {
	a, snap := origin(t, nil)
	_, sum, err := a.Scrub(shard7)
	if err != nil {
		t.Fatal(err)
	}
	var before, after int
	step := 1
	if testlevel.Race {
		step = 7
	}
	for n, done := 1, false; !done; n += step {
		disk := vfs.NewCrashableMem()
		c := &cutter{disk: disk, rng: rand.New(rand.NewPCG(uint64(n), 0)), keep: []int{0, 30, 70}[n%3]}
		b := follower(t, a, errorfs.Wrap(disk, c))
		c.arm(n)
		if err := b.Install(shard7, 2, journal.HardState{Term: 6, Vote: 3, Commit: 50}, bytes.NewReader(snap)); err != nil {
			t.Fatal(err)
		}
		var clone *vfs.MemFS
		clone, done = c.cut()
		b.Close()
		again := openStore(t, clone, nil)
		g := again.Group(shard7)
		switch {
		case g.State != journal.Held || g.Replica != 2:
			t.Fatalf("cut before operation %d: %+v", n, g)
		case g.Applied == 50 && g.First == 51 && g.Last == 50 && g.Hard == (journal.HardState{Term: 6, Vote: 3, Commit: 50}):
			after++
		case !done && g.Applied <= 12 && g.First == 11 && g.Last == 14 && g.Hard.Commit == 12 && (g.Hard.Term == 5 || g.Hard.Vote == 3):
			before++
			if all, err := again.Entries(shard7, 11, 15, 0); err != nil || len(all) != 4 {
				t.Errorf("cut before operation %d: %d entries, %v", n, len(all), err)
			}
			if err := again.Install(shard7, 2, journal.HardState{Term: 6, Vote: 3}, bytes.NewReader(snap)); err != nil {
				t.Errorf("cut before operation %d, installed again: %v", n, err)
			}
		default:
			t.Fatalf("cut before operation %d: %+v", n, g)
		}
		if index, got, err := again.Scrub(shard7); err != nil || got != sum || index != 50 {
			t.Errorf("cut before operation %d: another range at %d: %v", n, index, err)
		}
		if got := again.Group(shard7); got.Hash != a.Group(shard7).Hash {
			t.Errorf("cut before operation %d: hash %x", n, got.Hash)
		}
		if left, _ := clone.List(journaltest.Dir + "/incoming"); len(left) > 0 {
			t.Errorf("cut before operation %d: %q left behind", n, left)
		}
		if err := again.Close(); err != nil {
			t.Fatal(err)
		}
	}
	t.Logf("%d times as before, %d times installed", before, after)
	if before == 0 || after == 0 {
		t.Error("not both were seen: this test proves nothing")
	}
}

// A truncated or changed snapshot is refused and leaves no data.
func TestDamagedSnapshotsAreRefused(t *testing.T) {
	a, snap := origin(t, nil)
	fs := vfs.NewMem()
	b := openStore(t, fs, func(o *journal.Options) { o.Cluster, o.Key = a.ClusterID(), a.ClusterKey() })
	if err := b.Join(shard7, 2); err != nil {
		t.Fatal(err)
	}
	refused := func(what string, shard uint16, s []byte) {
		t.Helper()
		in, err := b.Receive(shard, bytes.NewReader(s))
		if !errors.Is(err, journal.ErrBadSnapshot) {
			t.Errorf("%s: %v, %+v", what, err, in)
		}
		if left, err := fs.List(journaltest.Dir + "/incoming"); err != nil || len(left) > 0 {
			t.Errorf("%s: left %q, %v", what, left, err)
		}
	}
	step := 1 + len(snap)/300
	if testlevel.Race {
		step *= 10
	}
	for at := 0; at < len(snap); at += step {
		refused(fmt.Sprintf("cut at %d", at), shard7, snap[:at])
		flipped := bytes.Clone(snap)
		flipped[at] ^= 4
		refused(fmt.Sprintf("byte %d of %d changed", at, len(snap)), shard7, flipped)
	}
	refused("another shard", 8, snap)
	in, err := b.Receive(shard7, bytes.NewReader(snap))
	if err != nil {
		t.Fatal(err)
	}
	if err := b.Put(in, 3, journal.HardState{Term: 6}); !errors.Is(err, journal.ErrReplicaUsed) {
		t.Errorf("under another replica id: %v", err)
	}
	if err := b.Install(shard7, 2, journal.HardState{Term: 6}, bytes.NewReader(snap)); err != nil {
		t.Fatal(err)
	}
	if err := b.Install(shard7, 2, journal.HardState{Term: 6}, bytes.NewReader(snap)); !errors.Is(err, journal.ErrStale) {
		t.Errorf("the same once more: %v", err)
	}
	if err := b.Install(8, 2, journal.HardState{Term: 6}, bytes.NewReader(snap)); err == nil {
		t.Error("installed in a shard that was not joined")
	}
}

// The other tests use memory, for which the store does not wrap the file system as it does for a disk.
func TestInstallOnDisk(t *testing.T) {
	a, sent := origin(t, nil)
	b := openStore(t, vfs.Default, func(o *journal.Options) { o.Dir, o.Cluster, o.Key = t.TempDir(), a.ClusterID(), a.ClusterKey() })
	if err := b.Join(shard7, 2); err != nil {
		t.Fatal(err)
	}
	if err := b.Install(shard7, 2, journal.HardState{Term: 6}, bytes.NewReader(sent)); err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(stream(t, b), sent) {
		t.Error("the installed range is not what was sent")
	}
}

// The content of a pinned snapshot does not change when its shard changes or is even replaced.
func TestSnapshotIsPinned(t *testing.T) {
	a, fresh := origin(t, nil)
	b := follower(t, a, vfs.NewMem())
	want := stream(t, b)
	pinned, err := b.Snapshot(shard7)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := b.Apply([]journal.Committed{{Shard: shard7, Entry: entry(t, 13, 5, 2)}}); err != nil {
		t.Fatal(err)
	}
	if err := b.Install(shard7, 2, journal.HardState{Term: 6}, bytes.NewReader(fresh)); err != nil {
		t.Fatal(err)
	}
	var got bytes.Buffer
	if _, err := pinned.WriteTo(&got); err != nil || !bytes.Equal(got.Bytes(), want) || pinned.Index != 12 {
		t.Errorf("pinned at %d, %d bytes of %d: %v", pinned.Index, got.Len(), len(want), err)
	}
	if err := pinned.Close(); err != nil {
		t.Fatal(err)
	}
	if now := stream(t, b); !bytes.Equal(now, fresh) {
		t.Error("the installed range is not what was sent")
	}
}

// Without the client keys in a snapshot, a repeated command would be executed again. The scrub detects this, and so does
// reading the entity.
func TestPlantedSnapshotWithoutKeysIsSeen(t *testing.T) {
	for _, planted := range []bool{false, true} {
		a, snap := origin(t, func(o *journal.Options) { o.Faults.SnapshotWithoutKeys = planted })
		b := openStore(t, vfs.NewMem(), func(o *journal.Options) { o.Cluster, o.Key = a.ClusterID(), a.ClusterKey() })
		if err := errors.Join(b.Join(shard7, 2), b.Install(shard7, 2, journal.HardState{Term: 5}, bytes.NewReader(snap))); err != nil {
			t.Fatal(err)
		}
		_, sumA, _ := a.Scrub(shard7)
		_, sumB, _ := b.Scrub(shard7)
		l, err := b.Load(shard7, conv(1), none)
		if err != nil || (sumA == sumB) == planted || (len(l.Keys) == 10 && len(l.Received) == 10) == planted {
			t.Errorf("planted %v: equal sums %v, %d keys, %d marks, %v", planted, sumA == sumB, len(l.Keys), len(l.Received), err)
		}
	}
}
