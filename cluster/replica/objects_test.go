package replica_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"sync"
	"testing"
	"time"

	"parley/cluster/journal"
	"parley/cluster/replica"
	"parley/engine/id"
)

// bucket is an object store in memory.
type bucket struct {
	sync.Mutex
	objects   map[id.ID][]byte
	names     byte
	down      bool
	protected [32]byte // the hash of objects that cannot be removed; set before the first removal
	during    func()   // is called before the next upload ends
}

func (b *bucket) locked(f func()) {
	b.Lock()
	defer b.Unlock()
	f()
}

func (b *bucket) do(f func()) (err error) {
	err = journal.ErrStoreUnavailable
	b.locked(func() {
		if !b.down {
			f()
			err = nil
		}
	})
	return err
}

func (b *bucket) count() (n int) {
	b.locked(func() { n = len(b.objects) })
	return n
}

func (b *bucket) New(_ context.Context, f journal.FileRef, size int64) (journal.Object, error) {
	o := journal.Object{FileRef: f, Size: size, At: time.Now()}
	b.locked(func() { b.names++; o.Name[0] = b.names })
	return o, nil
}

// Put stores the object even while the store is down, as if only the answer was lost.
func (b *bucket) Put(_ context.Context, o journal.Object, content io.ReadSeeker) error {
	var during func()
	if b.locked(func() { during, b.during = b.during, nil }); during != nil {
		during()
	}
	_, _ = content.Seek(0, io.SeekStart)
	data, err := io.ReadAll(content)
	b.locked(func() { b.objects[o.Name] = data })
	return errors.Join(err, b.do(func() {}))
}

func (b *bucket) Open(_ context.Context, o journal.Object) (io.ReadSeekCloser, error) {
	var data []byte
	if err := b.do(func() { data = b.objects[o.Name] }); err != nil {
		return nil, err
	}
	return struct {
		io.ReadSeeker
		io.Closer
	}{bytes.NewReader(data), io.NopCloser(nil)}, nil
}

func (b *bucket) Remove(_ context.Context, o journal.Object) error {
	if o.Hash == b.protected {
		return journal.ErrStoreUnavailable
	}
	return b.do(func() { delete(b.objects, o.Name) })
}

// liveWithStore runs four nodes. The first has no store, and the last no replica.
func liveWithStore(t *testing.T, test func(*testing.T, *cluster, *bucket)) {
	b := &bucket{objects: map[id.ID][]byte{}}
	liveTuned(t, 4, func(m *member, _ *journal.Options, o *replica.Options) {
		if m.n > 0 {
			o.Objects, o.ClusterVersion = b, func() uint32 { return journal.ObjectsSince }
		}
	}, func(t *testing.T, c *cluster) {
		c.want(c.nodes[:3]...)
		test(t, c, b)
	})
}

// upload stores content(n) at a node.
func (m *member) upload(n int) [32]byte {
	m.c.t.Helper()
	hash, _, err := m.host.PutFile(1, conv(1).ID, bytes.NewReader(content(n)), 0)
	if err != nil {
		m.c.t.Fatal(err)
	}
	return hash
}

// allRead checks that each node reads content(n), and lets a message refer to it.
func (c *cluster) allRead(hash [32]byte, n int) {
	c.t.Helper()
	for _, m := range c.nodes {
		f, _, err := m.host.OpenFile(1, conv(1).ID, hash)
		if err != nil {
			c.t.Fatalf("node %d: %v", m.n, err)
		}
		got, err := io.ReadAll(f)
		if err = errors.Join(err, f.Close()); err != nil || !bytes.Equal(got, content(n)) || !m.host.FileFresh(1, conv(1).ID, hash) {
			c.t.Errorf("node %d: %d bytes, %v", m.n, len(got), err)
		}
	}
}

func TestObjectsAreErased(t *testing.T) {
	liveWithStore(t, func(t *testing.T, c *cluster, b *bucket) {
		c.nodes[1].upload(1)
		hash := c.nodes[3].upload(1)
		c.allRead(hash, 1)
		c.name(1, 0, hash)
		if n := c.holders(1, hash); n > 0 {
			t.Errorf("%d nodes have a copy", n)
		}

		b.locked(func() { b.down = true })
		for _, m := range c.nodes {
			if _, _, err := m.host.OpenFile(1, conv(1).ID, hash); !errors.Is(err, journal.ErrStoreUnavailable) {
				t.Errorf("node %d reads while the store is down: %v", m.n, err)
			}
		}
		c.eraseText(1, hash)
		c.pass(10 * time.Second)
		if r := c.receipt(c.nodes[0], 1); len(r.Done) > 0 {
			t.Errorf("done while the store has the file: %+v", r)
		}
		b.locked(func() { b.down = false })
		c.until("erased", 20*time.Second, c.allDone(c.nodes[0], 1, 3))
		if n := b.count(); n > 0 {
			t.Errorf("%d objects are left", n)
		}
	})
}

func TestAReceiptWaitsForTheObjectsOfUnsentUploads(t *testing.T) {
	liveWithStore(t, func(t *testing.T, c *cluster, b *bucket) {
		m := c.nodes[1]
		c.name(1, 0, m.upload(1))
		m.upload(2)
		if _, _, err := m.host.PutFile(1, conv(2).ID, bytes.NewReader(content(3)), 0); err != nil {
			t.Fatal(err)
		}
		b.locked(func() { b.down = true })
		if err := c.leader(1).host.ExpireUploads(1, conv(1).ID); err != nil {
			t.Fatal(err)
		}
		c.eraseText(1, journal.UploadsGone.Hash)
		c.pass(10 * time.Second)
		if r := c.receipt(m, 1); len(r.Done) > 0 {
			t.Errorf("done while the store has the upload: %+v", r)
		}
		b.locked(func() { b.down = false })
		c.until("erased", 20*time.Second, c.allDone(m, 1, 3))
		if n := b.count(); n != 2 {
			t.Errorf("%d objects are left; want the referenced one and that of the other conversation", n)
		}
	})
}

func TestAnObjectThatCannotBeRemovedHoldsOnlyItsOwnReceipt(t *testing.T) {
	liveWithStore(t, func(t *testing.T, c *cluster, b *bucket) {
		first, second := c.nodes[1].upload(1), c.nodes[1].upload(2)
		if bytes.Compare(first[:], second[:]) > 0 { // the order of a sweep
			first, second = second, first
		}
		b.protected = first
		c.name(1, 0, first, second)
		c.eraseText(1, first)
		c.propose(1, func(b *journal.Batch) {
			b.Version = 2
			b.Events[0] = journal.Event{Seq: 3, Pub: 3, Data: []byte("erased")}
			b.Erased = []journal.Event{{Seq: 2, Pub: 2, Data: []byte("gone")}}
			b.Files = []journal.FileMark{{Hash: second, Gone: true}}
		})
		c.pass(20 * time.Second)
		all, err := c.nodes[0].host.Receipts(1)
		if err != nil || len(all) != 2 || len(all[0].Done) != 0 || len(all[1].Done) != 3 || b.count() != 1 {
			t.Errorf("%d objects are left, with the receipts %+v, %v; want only the first", b.count(), all, err)
		}
	})
}

// Of an attachment, a deleted one, an unsent upload and a failed one, only the first stays.
func TestUnusedObjectsAreSwept(t *testing.T) {
	liveWithStore(t, func(t *testing.T, c *cluster, b *bucket) {
		m := c.nodes[1]
		kept, deleted := m.upload(1), m.upload(2)
		m.upload(3)
		c.name(1, 0, kept, deleted)
		c.propose(1, func(b *journal.Batch) {
			b.Version, b.Events, b.Files = 1, nil, []journal.FileMark{{Hash: deleted, Gone: true}}
		})
		b.locked(func() { b.down = true })
		if _, _, err := m.host.PutFile(1, conv(1).ID, bytes.NewReader(content(4)), 0); !errors.Is(err, journal.ErrStoreUnavailable) {
			t.Errorf("an upload while the store is down: %v", err)
		}
		b.locked(func() { b.down = false })
		for _, step := range []struct {
			later time.Duration
			left  int
		}{{0, 4}, {time.Hour, 3}, {25 * time.Hour, 1}} {
			for range 3 {
				m.host.SweepObjects(time.Now().Add(step.later))
				c.pass(time.Second)
			}
			if n := b.count(); n != step.left {
				t.Errorf("after %s: %d objects", step.later, n)
			}
		}
		c.allRead(kept, 1)
		if loose, err := m.host.LooseObjects(1); len(loose) > 0 || err != nil {
			t.Errorf("left in the log: %v, %v", loose, err)
		}
	})
}

// A move that fails loses nothing and can be repeated. A node that was down removes its copies later.
func TestMoveFiles(t *testing.T) {
	liveWithStore(t, func(t *testing.T, c *cluster, b *bucket) {
		const files = 35
		var hashes [][32]byte
		for n := range files {
			hashes = append(hashes, c.nodes[0].upload(n))
		}
		c.name(1, 0, append(hashes, [32]byte{1})...)
		c.pass(time.Second)
		mover := c.nodes[1].host
		b.locked(func() { b.down = true })
		if _, err := mover.MoveFiles(t.Context(), 1, journal.FileRef{}); !errors.Is(err, journal.ErrStoreUnavailable) {
			t.Fatalf("a move while the store is down: %v", err)
		}
		c.allRead(hashes[0], 0)
		b.locked(func() { b.down = false })
		c.nodes[2].stop()
		var moved, missing int
		for step := (replica.MoveStep{}); !step.Done; moved, missing = moved+step.Moved, missing+len(step.Missing) {
			var err error
			if step, err = mover.MoveFiles(t.Context(), 1, step.Last); err != nil {
				t.Fatal(err)
			}
		}
		c.nodes[2].start()
		for n, hash := range hashes {
			c.until("no copies", 30*time.Second, func() bool { return c.holders(1, hash) == 0 })
			c.allRead(hash, n)
		}
		if local, stored, err := mover.CountFiles(1); moved != files || missing != 1 || local != 1 || stored != files || err != nil {
			t.Errorf("%d moved, %d missing, %d local, %d stored, %v", moved, missing, local, stored, err)
		}
	})
}

func TestErasureDuringAMove(t *testing.T) {
	liveWithStore(t, func(t *testing.T, c *cluster, b *bucket) {
		hash := c.nodes[0].upload(1)
		c.name(1, 0, hash)
		c.pass(time.Second)
		b.during = func() {
			c.eraseText(1, hash)
			if c.pass(10 * time.Second); len(c.receipt(c.nodes[0], 1).Done) > 0 {
				t.Error("done while the file is on its way to the store")
			}
		}
		if _, err := c.nodes[1].host.MoveFiles(t.Context(), 1, journal.FileRef{}); err != nil {
			t.Fatal(err)
		}
		c.until("erased", 20*time.Second, c.allDone(c.nodes[0], 1, 3))
		if n := b.count(); n > 0 {
			t.Errorf("%d objects are left", n)
		}
	})
}
