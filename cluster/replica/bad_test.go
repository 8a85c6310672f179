package replica_test

import (
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/cluster/replica"
	"parley/engine/id"
)

func TestOptionsListEveryFault(t *testing.T) {
	_, err := replica.New(replica.Options{Workers: -1})
	if u, ok := err.(interface{ Unwrap() []error }); !ok || len(u.Unwrap()) != 3 {
		t.Errorf("want three faults: %v", err)
	}
}

// Invalid messages of a peer, sent by mistake or on purpose, change nothing.
func TestBadInputOfPeers(t *testing.T) {
	live(t, 2, func(t *testing.T, c *cluster) {
		c.write(1, 0)
		a, b := c.nodes[0], c.nodes[1]
		for name, buf := range map[string][]byte{"nothing": {}, "newer": {9, 0, 0, 0, 0}, "noise": []byte(strings.Repeat("x", 100))} {
			if err := a.host.Receive(b.id, buf); err == nil {
				t.Errorf("%s is taken", name)
			}
		}
		if err := a.host.ReceiveStream(b.id, []byte("no header"), strings.NewReader("")); err == nil {
			t.Error("a stream without a header is taken")
		}
		// A request for the vote of replica 9 of shard 1, which is not on this node, and one for a shard that is not here.
		for _, shard := range []byte{1, 100} {
			vote := []byte{1, 0, 0, 0, 11, 0, shard, 3, 0, 9, 8, 99, 1, 1, 1, 0}
			if err := b.host.Receive(a.id, vote); err != nil {
				t.Error(err)
			}
		}
		// And a message of a leader to a newer replica than the one on this node.
		if err := a.host.Receive(b.id, []byte{1, 0, 0, 0, 11, 0, 1, 1, 0, 9, 8, 99, 1, 1, 1, 0}); err != nil {
			t.Error(err)
		}
		c.pass(time.Second)
		if g := a.host.Group(1); g.State != journal.Held || g.Replica != 1 {
			t.Errorf("a message to another replica cost this one: %+v", g)
		}
		if g := b.host.Group(1); g.State != journal.Absent {
			t.Errorf("a vote made a replica: %+v", g)
		}
		c.write(1, 1)
	})
}

// After a failed sync the commands that waited for it are not acknowledged, and no new ones are accepted.
func TestFailedSyncEndsTheHost(t *testing.T) {
	for _, name := range []string{"sync", "write"} {
		t.Run(name, func(t *testing.T) {
			var fail atomic.Bool
			fs := errorfs.Wrap(vfs.NewMem(), errorfs.InjectorFunc(func(op errorfs.Op) error {
				wal := strings.HasSuffix(op.Path, ".log")
				kind := op.Kind == errorfs.OpFileSync || op.Kind == errorfs.OpFileSyncData || op.Kind == errorfs.OpFileSyncTo
				if name == "write" {
					kind = op.Kind == errorfs.OpFileWrite
				}
				if fail.Load() && wal && kind {
					return errorfs.ErrInjected
				}
				return nil
			}))
			o := journaltest.Options(fs)
			ended := make(chan error, 10)
			o.Fatal = func(err error) { ended <- err }
			s, err := journal.OpenStore(o)
			if err != nil {
				t.Fatal(err)
			}
			var open atomic.Int32
			h, err := replica.New(replica.Options{Store: s, Now: time.Now, Fatal: o.Fatal,
				Watcher: journal.Watcher{Lead: func(journal.Leadership) { open.Add(1) }}})
			if err != nil {
				t.Fatal(err)
			}
			if err := h.Start(); err != nil {
				t.Fatal(err)
			}
			for open.Load() < id.DefaultShards {
				commitOr(h)
			}
			fail.Store(true)
			told := make(chan journal.Result, 1)
			if err := h.Propose(journal.Proposal{Batch: event(h, conv(9), 0), Done: func(r journal.Result) { told <- r }}); err != nil {
				t.Fatal(err)
			}
			if err := <-ended; err == nil {
				t.Error("no reason is given")
			}
			for !errors.Is(h.Propose(journal.Proposal{Batch: event(h, conv(9), 0)}), journal.ErrStopped) {
			}
			_ = h.Close() // of a dead store
			select {
			case r := <-told:
				t.Errorf("told %+v of what never reached the disk", r)
			default:
			}
		})
	}
}

// commitOr gives the host's goroutines time by sending it a command.
func commitOr(h *replica.Host) {
	got := make(chan error, 1)
	h.ReadIndex(shard7, h.Term(shard7), func(err error) { got <- err })
	<-got
}
