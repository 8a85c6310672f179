package replica

import (
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"parley/cluster/journal"
	"parley/engine/id"
)

// The number of rows of a large queue.
const (
	manyRows = 100_000
	rowBytes = 200
	rowShard = 1
)

// BenchmarkOpening measures the start of a killed node: its disk is opened and many rows are loaded while other shards commit.
// A copy of the folder of a host that was not closed has the same data as after kill -9.
func BenchmarkOpening(b *testing.B) {
	killed := b.TempDir()
	rows := id.Ref{Kind: id.Queue, ID: id.ID{1}}
	func() {
		dir := b.TempDir()
		h, open := openBench(dir)
		defer func() { check(h.Close()) }()
		<-open
		writeRows(b, h, rows)
		check(os.CopyFS(killed, os.DirFS(dir)))
	}()
	b.ResetTimer()
	var opened, loaded time.Duration
	var slowest atomic.Int64
	for range b.N {
		b.StopTimer()
		dir := filepath.Join(b.TempDir(), "copy")
		check(os.CopyFS(dir, os.DirFS(killed)))
		b.StartTimer()
		began := time.Now()
		h, open := openBench(dir)
		<-open
		opened += time.Since(began)
		stop := make(chan struct{})
		var others sync.WaitGroup
		others.Go(func() { commitUntil(h, stop, &slowest) })
		began = time.Now()
		l := must(h.Load(rowShard, rows, func([]journal.Row) uint64 { return 0 }))
		loaded += time.Since(began)
		if len(l.Rows) != manyRows {
			b.Fatalf("%d rows", len(l.Rows))
		}
		close(stop)
		others.Wait()
		b.StopTimer()
		check(h.Close())
		b.StartTimer()
	}
	ms := func(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }
	b.ReportMetric(ms(opened)/float64(b.N), "open-ms")
	b.ReportMetric(ms(loaded)/float64(b.N), "load-ms")
	b.ReportMetric(ms(time.Duration(slowest.Load())), "slowest-commit-ms")
}

// openBench opens a folder as a single node. open is closed when all its shards are open.
func openBench(dir string) (*Host, chan struct{}) {
	s := must(journal.OpenStore(journal.Options{Dir: dir, Now: time.Now, ReserveBytes: -1}))
	open := make(chan struct{})
	var led atomic.Int64
	h := must(New(Options{Store: s, Now: time.Now, Watcher: journal.Watcher{Lead: func(l journal.Leadership) {
		if l.Open && led.Add(1) == id.DefaultShards {
			close(open)
		}
	}}}))
	check(h.Start())
	return h, open
}

func writeRows(b *testing.B, h *Host, e id.Ref) {
	const perBatch = 500
	done := make(chan journal.Outcome, 1)
	for at := 0; at < manyRows; at += perBatch {
		batch := &journal.Batch{Shard: rowShard, Entity: e, Epoch: h.Term(rowShard)}
		for i := range perBatch {
			value := make([]byte, rowBytes)
			copy(value, fmt.Sprintf("row %d", at+i))
			batch.Rows = append(batch.Rows, journal.Row{Sub: journal.SubRows, Rest: fmt.Appendf(nil, "%08d", at+i), Value: value})
		}
		check(h.Propose(journal.Proposal{Batch: batch, Done: func(r journal.Result) { done <- r.Outcome }}))
		if out := <-done; out != journal.Applied {
			b.Fatalf("rows: outcome %d", out)
		}
	}
}

// commitUntil commits in other shards, one after the other, and records the slowest.
func commitUntil(h *Host, stop chan struct{}, slowest *atomic.Int64) {
	done := make(chan journal.Outcome, 1)
	for n := uint64(0); ; n++ {
		select {
		case <-stop:
			return
		default:
		}
		shard := uint16(2 + n%100)
		version := n / 100
		began := time.Now()
		check(h.Propose(journal.Proposal{Batch: &journal.Batch{Shard: shard, Entity: id.Ref{Kind: id.Conversation, ID: id.ID{9}}, Epoch: h.Term(shard), Version: version,
			Events: []journal.Event{{Seq: version + 1, Pub: version + 1, Data: make([]byte, 256)}}}, Done: func(r journal.Result) { done <- r.Outcome }}))
		if out := <-done; out != journal.Applied {
			panic(fmt.Sprintf("commit: outcome %d", out))
		}
		slowest.Store(max(slowest.Load(), int64(time.Since(began))))
	}
}
