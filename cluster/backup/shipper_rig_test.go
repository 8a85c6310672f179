package backup_test

import (
	"context"
	"crypto/rand"
	"errors"
	"io"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"filippo.io/age"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/cluster/cut"
	"parley/cluster/journal"
	"parley/engine/id"
	"parley/internal/backoff"
)

// testRetainBytes is how much of their entries the nodes of a test keep in memory.
const testRetainBytes = 1 << 20

// shipping is a continuous backup on all nodes of a cluster. Its destination can be made slow, or to fail.
type shipping struct {
	*testCluster
	backup.Folder
	down     atomic.Bool
	stall    atomic.Bool  // the next write hangs for 30 s
	hanging  atomic.Bool  // attachments cannot be read, and there is no error either
	delay    atomic.Int64 // of a write, as a time.Duration
	ahead    atomic.Int64 // of the shippers' clocks, as a time.Duration
	origin   atomic.Uint64
	skew     time.Duration // of the clock that names backups
	keys     backup.Identities
	shippers []*backup.Shipper
	stop     func()
	written  map[uint16]uint64 // events by shard
	logged   strings.Builder   // read it after stop
}

func (s *shipping) Put(ctx context.Context, key string, data []byte) error {
	if s.stall.Swap(false) {
		backoff.Sleep(ctx, 30*time.Second)
	}
	if time.Sleep(time.Duration(s.delay.Load())); s.down.Load() {
		return errors.New("the store is down")
	}
	return s.Folder.Put(ctx, key, data)
}

// hangingHost is a node whose store of attachments can be made to hang.
type hangingHost struct {
	backup.ShipperHost
	hanging *atomic.Bool
}

func (h hangingHost) OpenFileContext(ctx context.Context, shard uint16, conv id.ID, hash [32]byte) (io.ReadSeekCloser, int64, error) {
	if h.hanging.Load() && !backoff.Sleep(ctx, time.Minute) {
		return nil, 0, ctx.Err()
	}
	return h.ShipperHost.OpenFileContext(ctx, shard, conv, hash)
}

func withShippers(t *testing.T, test func(t *testing.T, s *shipping)) {
	t.Helper()
	withDesks(t, func(t *testing.T, d *testCluster) {
		s := &shipping{testCluster: d, FS: vfs.NewMem(), Dir: parent, written: map[uint16]uint64{}}
		d.want(0, 0, 1, 2)
		s.startShippers(s.newKey())
		defer func() { s.stop() }()
		time.Sleep(time.Second)
		test(t, s)
	})
}

func (s *shipping) newKey() backup.Recipients {
	//lint:ignore SA1019 existing backups have this kind of key
	key, err := age.GenerateX25519Identity()
	must(s.t, err)
	to, err := backup.ParseRecipients(key.Recipient().String())
	must(s.t, err)
	s.keys = append(s.keys, key)
	return to
}

func (s *shipping) startShippers(to backup.Recipients) {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	s.shippers, s.stop = make([]*backup.Shipper, len(s.nodes)), func() { cancel(); running.Wait() }
	logger := slog.New(slog.NewTextHandler(&s.logged, nil))
	var cutters []*cut.Cutter
	for i, n := range s.nodes {
		var others []id.ID
		for _, m := range s.nodes {
			if m != n {
				others = append(others, m.host.NodeID())
			}
		}
		cutters = append(cutters, cut.New(cut.Options{
			Host: n.host, Marker: &cut.Marker{}, Requests: n.asks, Others: func() []id.ID { return append([]id.ID(nil), others...) },
			Noted: func(note cut.Note) { s.shippers[i].Noted(note) },
		}))
		s.shippers[i] = backup.NewShipper(backup.ShipperOptions{
			Host: hangingHost{n.host, &s.hanging}, Cutter: cutters[i], To: s, Recipients: to, Active: func() bool { return true },
			Origin: s.origin.Load, Rand: rand.Reader, Logger: logger,
			RolledBack: func(_ time.Time, cause error) { s.t.Errorf("the cluster was taken for rolled back: %v", cause) },
			Now:        func() time.Time { return time.Now().Add(time.Duration(s.ahead.Load())) },
		})
	}
	for i, shipper := range s.shippers {
		running.Go(func() {
			shipper.Run(ctx)
			cutters[i].Close()
		})
	}
}

// leader returns the index of the node that leads a shard.
func (s *shipping) leader(shard uint16) int {
	for i, n := range s.nodes {
		if n.host.Term(shard) != 0 {
			return i
		}
	}
	s.t.Fatalf("shard %d has no leader", shard)
	return 0
}

func (s *shipping) moveLeader(shard uint16) {
	from := s.leader(shard)
	must(s.t, s.nodes[from].host.Transfer(shard, s.nodes[(from+1)%len(s.nodes)].host.NodeID()))
}

// talk writes an event to shards on all nodes each second.
func (s *shipping) talk(seconds int) {
	for range seconds {
		for _, shard := range []uint16{second, third, all, 2} {
			s.write(shard, s.written[shard])
			s.written[shard]++
		}
		time.Sleep(time.Second)
	}
}

func (s *shipping) propose(b *journal.Batch) {
	host := s.nodes[s.leader(b.Shard)].host
	b.Entity, b.Epoch, b.Version = conv, host.Term(b.Shard), s.written[b.Shard]
	got := make(chan journal.Outcome, 1)
	if err := host.Propose(journal.Proposal{Batch: b, Done: func(r journal.Result) { got <- r.Outcome }}); err != nil || <-got != journal.Applied {
		s.t.Fatalf("not written: %v", err)
	}
}

// erase erases the first event of a shard, and waits until the log of its leader is truncated past that.
func (s *shipping) erase(shard uint16) {
	s.propose(&journal.Batch{Shard: shard, Erased: []journal.Event{{Seq: 1, Pub: 1, Data: []byte("erased")}}})
	host := s.nodes[s.leader(shard)].host
	erased := host.Group(shard).Applied
	if time.Sleep(3 * time.Second); host.Group(shard).First <= erased {
		s.t.Fatal("the erasure has not truncated the log")
	}
}

func (s *shipping) logs(want int) []backup.ShippedLog {
	s.t.Helper()
	logs, err := backup.ReadShipped(s.t.Context(), s.Folder, s.keys)
	if err != nil || len(logs) != want {
		s.t.Fatalf("%d logs, want %d: %v", len(logs), want, err)
	}
	return logs
}

// complete checks that there is one log, that it has each event once and in order, and that all its times can be restored.
func (s *shipping) complete() backup.ShippedLog {
	s.t.Helper()
	log := s.logs(1)[0]
	last, seqs := map[uint16]uint64{}, map[uint16]uint64{}
	for _, run := range log.Runs {
		if at, ok := last[run.Shard]; ok && run.Entries[0].Index != at+1 {
			s.t.Fatalf("shard %d: entry %d follows %d", run.Shard, run.Entries[0].Index, at)
		}
		last[run.Shard] = run.End().Index
		must(s.t, run.Batches(func(b *journal.Batch) { seqs[b.Shard] += uint64(len(b.Events)) }))
	}
	for shard, want := range s.written {
		if seqs[shard] != want {
			s.t.Fatalf("shard %d has %d of %d events", shard, seqs[shard], want)
		}
	}
	if len(log.Times) != 1 {
		s.t.Fatalf("the times that can be restored are %v", log.Times)
	}
	return log
}

// backUp gives the log a finished backup, which has no rows.
func (s *shipping) backUp() {
	s.t.Helper()
	ctx, shipper, host := s.t.Context(), s.shippers[s.leader(0)], s.nodes[0].host
	if needed, err := shipper.NeedsBackup(ctx); !needed || err != nil {
		s.t.Fatalf("a backup is not needed: %v", err)
	}
	lock, err := backup.Acquire(ctx, s.Folder, time.Now, rand.Reader)
	must(s.t, err)
	defer lock.Release()
	w, err := lock.NewWriter(ctx, backup.ChunkOptions{Secret: []byte("secret")})
	must(s.t, err)
	m, anchor := backup.Manifest{Began: time.Now().Add(s.skew), Ended: time.Now().Add(s.skew), Cluster: host.ClusterID().String()}, shipper.Anchor()
	for shard := range host.Shards() {
		m.Shards = append(m.Shards, backup.Shard{Shard: shard})
	}
	anchor.At = time.Now()
	must(s.t, errors.Join(w.Begin(m.Began, m.Cluster), w.Anchor(*anchor)))
	if needed, err := shipper.NeedsBackup(ctx); !needed || err != nil {
		s.t.Fatalf("an unfinished backup is enough: %v", err)
	}
	must(s.t, w.Finish(m))
	if needed, err := shipper.NeedsBackup(ctx); needed || err != nil {
		s.t.Fatalf("a backup is still needed: %v", err)
	}
}

func (s *shipping) wantAge(from, to time.Duration) {
	s.t.Helper()
	for i, shipper := range s.shippers {
		if age := shipper.Age(); age < from || age > to {
			s.t.Errorf("node %d reports an age of %s, want %s to %s", i, age, from, to)
		}
	}
}
