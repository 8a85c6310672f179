package replica_test

import (
	"bytes"
	"errors"
	"io"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/cluster/replica"
)

// The text that is erased in these tests; tables do not compress it.
var canaries = [][]byte{[]byte("q8#Vz!0kPw@7rLxY"), []byte("Jm2$hT^9cBn&5sDf"), []byte("u*3Gk(6eXa)1vRyO")}

// singing lists the files below dir that contain a canary.
func singing(t *testing.T, fs vfs.FS, dir string) (out []string) {
	t.Helper()
	names, err := fs.List(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, n := range names {
		path := fs.PathJoin(dir, n)
		if st, err := fs.Stat(path); err != nil {
			continue // deleted meanwhile
		} else if st.IsDir() {
			out = append(out, singing(t, fs, path)...)
			continue
		}
		f, err := fs.Open(path)
		if err != nil {
			continue
		}
		all, err := io.ReadAll(f)
		if err := errors.Join(err, f.Close()); err != nil {
			t.Fatal(err)
		}
		for _, c := range canaries {
			if bytes.Contains(all, c) {
				out = append(out, path)
				break
			}
		}
	}
	return out
}

// writeText writes canaries to an event, a row and an attachment of conversation 1, and returns the attachment.
func (c *cluster) writeText(shard uint16) (hash [32]byte) {
	c.t.Helper()
	hash, _, err := c.leader(shard).host.PutFile(shard, conv(1).ID, bytes.NewReader(canaries[2]), 0)
	if err != nil {
		c.t.Fatal(err)
	}
	c.propose(shard, func(b *journal.Batch) {
		b.Events[0].Data = canaries[0]
		b.Rows = []journal.Row{{Sub: journal.SubRows, Value: canaries[1]}}
		b.Files = []journal.FileMark{{Hash: hash}}
	})
	return hash
}

// eraseText erases all of them.
func (c *cluster) eraseText(shard uint16, hash [32]byte) {
	c.t.Helper()
	c.propose(shard, func(b *journal.Batch) {
		b.Version = 1
		b.Events[0] = journal.Event{Seq: 2, Pub: 2, Data: []byte("erased")}
		b.Erased = []journal.Event{{Seq: 1, Pub: 1, Data: []byte("gone")}}
		b.Rows = []journal.Row{{Sub: journal.SubRows, Delete: true}}
		b.Files = []journal.FileMark{{Hash: hash, Gone: true}}
	})
}

// receipt reads the only receipt, or nil if there is none yet.
func (c *cluster) receipt(m *member, shard uint16) *replica.Receipt {
	c.t.Helper()
	all, err := m.host.Receipts(shard)
	if err != nil || len(all) == 0 {
		return nil
	}
	return &all[0]
}

func (c *cluster) allDone(m *member, shard uint16, replicas int) func() bool {
	return func() bool {
		r := c.receipt(m, shard)
		return r != nil && len(r.Waiting) == 0 && len(r.Done) == replicas
	}
}

// silent fails the test for every file of a node that contains a canary.
func (c *cluster) silent() {
	c.t.Helper()
	for _, m := range c.nodes {
		for _, path := range singing(c.t, m.fs, journaltest.Dir) {
			c.t.Errorf("node %d: %s", m.n, path)
		}
	}
}

// When the receipt says that all nodes are done, no file of any node contains the erased text. A node that was down stays on
// the receipt until it is back and has purged its files.
func TestErasure(t *testing.T) {
	live(t, 3, func(t *testing.T, c *cluster) {
		c.want(c.nodes...)
		hash := c.writeText(1)
		c.until("on all", time.Second, func() bool { return c.holders(1, hash) == 3 })
		for _, m := range c.nodes {
			c.until("the canaries are in the file and in the log", time.Second, func() bool { return len(singing(t, m.fs, journaltest.Dir)) >= 2 })
		}
		away := c.nodes[(c.leader(1).n+1)%3]
		away.stop()
		c.eraseText(1, hash)
		at := c.leader(1)
		// The leader keeps its log for a minute for replicas that were recently connected.
		c.looking(50*time.Millisecond, "two are done", 80*time.Second, func() bool { r := c.receipt(at, 1); return r != nil && len(r.Done) == 2 })
		if r := c.receipt(at, 1); len(r.Waiting) != 1 || r.Waiting[0].Node != away.id || r.Entity != conv(1) {
			t.Errorf("the receipt: %+v", r)
		}
		c.pass(10 * time.Second)
		for _, m := range c.nodes {
			if got := singing(t, m.fs, journaltest.Dir); m != away && len(got) > 0 {
				t.Errorf("node %d says it is done: %v", m.n, got)
			}
		}
		if len(singing(t, away.fs, journaltest.Dir)) == 0 {
			t.Error("who is away has done it: this test proves nothing")
		}
		away.start()
		c.looking(50*time.Millisecond, "all are done", 30*time.Second, c.allDone(at, 1, 3))
		c.silent()
	})
}

// The leader lacks the upload, so it could not have listed it.
func TestErasureOfUnsentUploads(t *testing.T) {
	live(t, 3, func(t *testing.T, c *cluster) {
		c.want(c.nodes...)
		leader := c.leader(1)
		sent := leader.upload(1)
		c.name(1, 0, sent)
		for _, m := range c.nodes {
			if m == leader {
				continue
			}
			if _, _, err := m.host.Store.PutFile(1, conv(1).ID, bytes.NewReader(canaries[2]), 0); err != nil {
				t.Fatal(err)
			}
		}
		other, _, err := leader.host.PutFile(1, conv(2).ID, bytes.NewReader(content(2)), 0)
		if err != nil {
			t.Fatal(err)
		}
		c.eraseText(1, journal.UploadsGone.Hash)
		c.until("erased", 20*time.Second, c.allDone(leader, 1, 3))
		c.silent()
		if c.holders(1, sent) != 3 || !leader.host.FileFresh(1, conv(2).ID, other) {
			t.Error("a referenced file or the upload of another conversation is gone")
		}
	})
}

// A node that was down during an erasure and lost its replica meanwhile purges its files nevertheless.
func TestErasureOnWhoWasRemoved(t *testing.T) {
	live(t, 4, func(t *testing.T, c *cluster) {
		c.want(c.nodes[:3]...)
		hash := c.writeText(1)
		away := c.nodes[(c.leader(1).n+1)%3]
		away.stop()
		c.eraseText(1, hash)
		var rest []*member
		for _, m := range c.nodes {
			if m != away {
				rest = append(rest, m)
			}
		}
		c.want(rest...)
		c.pass(10 * time.Second)
		at := c.leader(1)
		if r := c.receipt(at, 1); len(r.Waiting) != 1 || r.Waiting[0].Node != away.id {
			t.Errorf("the receipt: %+v", r)
		}
		away.start()
		for _, s := range liveShards {
			away.host.Want(s, ids(rest))
		}
		c.looking(50*time.Millisecond, "all are done", 60*time.Second, c.allDone(at, 1, 3))
		c.silent()
	})
}
