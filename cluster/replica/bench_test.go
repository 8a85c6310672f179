package replica

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/engine/id"
)

// wires connects the hosts of one process directly. The results include host, store and disk; the cost of links is measured in
// cluster/link.
type wires struct{ hosts map[id.ID]*Host }

func (w *wires) from(n id.ID) Transport { return wire{w, n} }

type wire struct {
	w    *wires
	from id.ID
}

func (w wire) Send(to id.ID, b []byte) bool { return w.w.hosts[to].Receive(w.from, b) == nil }

func (w wire) Open(_ context.Context, to id.ID, _ string, header []byte) (io.WriteCloser, error) {
	return &wireStream{w: w, to: to, header: header}, nil
}

type wireStream struct {
	bytes.Buffer
	w      wire
	to     id.ID
	header []byte
}

func (s *wireStream) Close() error {
	return s.w.w.hosts[s.to].ReceiveStream(s.w.from, s.header, &s.Buffer)
}

// countFS counts the bytes written to files.
type countFS struct {
	vfs.FS
	bytes *atomic.Int64
}

func (c countFS) Create(name string, k vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := c.FS.Create(name, k)
	return &countFile{f, c.bytes}, err
}

type countFile struct {
	vfs.File
	bytes *atomic.Int64
}

func (f *countFile) Write(b []byte) (int, error) {
	f.bytes.Add(int64(len(b)))
	return f.File.Write(b)
}

type benchCluster struct {
	hosts []*Host
	bytes atomic.Int64
	open  [id.DefaultShards]atomic.Pointer[Host]
}

// startCluster starts nodes in this process on real files, each with a replica of the first shards.
func startCluster(b *testing.B, nodes, shards int, faults Faults) *benchCluster {
	c := &benchCluster{}
	w := &wires{map[id.ID]*Host{}}
	var ids []id.ID
	for n := range nodes {
		o := journal.Options{Dir: b.TempDir() + "/d", FS: countFS{vfs.Default, &c.bytes}, Now: time.Now, ReserveBytes: -1}
		if n > 0 {
			o.Cluster, o.Key = c.hosts[0].ClusterID(), c.hosts[0].ClusterKey()
		}
		s := must(journal.OpenStore(o))
		for shard := range uint16(id.DefaultShards) {
			if n == 0 && int(shard) >= shards {
				check(s.Leave(shard))
			}
		}
		h := &Host{}
		h = must(New(Options{Store: s, Transport: w.from(s.NodeID()), Now: time.Now, Faults: faults, Watcher: journal.Watcher{Lead: func(l journal.Leadership) {
			if l.Open {
				c.open[l.Shard].Store(h)
			}
		}}}))
		ids, c.hosts, w.hosts[s.NodeID()] = append(ids, s.NodeID()), append(c.hosts, h), h
	}
	for _, h := range c.hosts {
		check(h.Start())
	}
	for shard := range uint16(shards) {
		for _, h := range c.hosts {
			h.Want(shard, ids)
		}
	}
	c.settle(b, shards, nodes)
	b.Cleanup(func() {
		for _, h := range c.hosts {
			check(h.Close())
		}
	})
	return c
}

func (c *benchCluster) settle(b *testing.B, shards, nodes int) {
	t := time.NewTicker(20 * time.Millisecond)
	defer t.Stop()
	for range 3000 {
		<-t.C
		ready := 0
		for shard := range uint16(shards) {
			if h := c.open[shard].Load(); h != nil && h.Term(shard) != 0 {
				m, err := h.Members(shard)
				if err == nil && len(m) == nodes && !slices.ContainsFunc(m, func(m Member) bool { return m.Learner }) {
					ready++
				}
			}
		}
		if ready == shards {
			return
		}
	}
	b.Fatal("the cluster does not come to rest")
}

// run has writers append events of 256 bytes, each its next one when the last is applied, until b.N are done. It returns the
// duration of each. If there are more writers than entities, two write to each entity.
func (c *benchCluster) run(b *testing.B, writers, entities, shards int) []time.Duration {
	type entity struct {
		sync.Mutex
		ref     id.Ref
		shard   uint16
		version uint64
	}
	es := make([]*entity, entities)
	for i := range es {
		es[i] = &entity{ref: id.Ref{Kind: id.Conversation, ID: id.ID{0: byte(i), 1: byte(i >> 8), 15: 1}}, shard: uint16(i % shards)}
		h := c.open[es[i].shard].Load()
		es[i].version = must(h.Load(es[i].shard, es[i].ref, func([]journal.Row) uint64 { return 0 })).Version
	}
	took := make([]time.Duration, b.N)
	var next atomic.Int64
	var all sync.WaitGroup
	b.ResetTimer()
	for w := range writers {
		e := es[w%entities]
		all.Go(func() {
			done := make(chan journal.Result, 1)
			for {
				n := next.Add(1) - 1
				if n >= int64(b.N) {
					return
				}
				began := time.Now()
				h := c.open[e.shard].Load()
				e.Lock()
				batch := &journal.Batch{Shard: e.shard, Entity: e.ref, Epoch: h.Term(e.shard), Version: e.version,
					Events: []journal.Event{{Seq: e.version + 1, Pub: e.version + 1, Data: make([]byte, 256)}}}
				err := h.Propose(journal.Proposal{Batch: batch, Done: func(r journal.Result) { done <- r }})
				e.version++
				e.Unlock()
				check(err)
				if r := <-done; r.Outcome != journal.Applied {
					panic(fmt.Sprintf("%+v", r))
				}
				took[n] = time.Since(began)
			}
		})
	}
	all.Wait()
	b.StopTimer()
	slices.Sort(took)
	return took
}

// BenchmarkOne measures one replica with 1,024 writers on 512 entities. BenchmarkFloor is its lower limit: the same bytes in
// the same logs, with shared syncs and nothing else.
func BenchmarkOne(b *testing.B) {
	c := startCluster(b, 1, id.DefaultShards, Faults{})
	before := cpu()
	c.run(b, 1024, 512, id.DefaultShards)
	reportCPU(b, before)
}

// cpu returns the CPU time of this process, which other programs on the machine influence less than the elapsed time.
func cpu() time.Duration {
	var u syscall.Rusage
	check(syscall.Getrusage(syscall.RUSAGE_SELF, &u))
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

func reportCPU(b *testing.B, before time.Duration) {
	b.ReportMetric(float64((cpu()-before).Nanoseconds())/1000/float64(b.N), "cpu-us/op")
}

func BenchmarkFloor(b *testing.B) {
	s := must(journal.OpenStore(journal.Options{Dir: b.TempDir() + "/d", Now: time.Now, ReserveBytes: -1}))
	defer s.Close()
	type put struct {
		shard uint16
		done  chan struct{}
	}
	puts := make(chan put, 4096)
	var writer sync.WaitGroup
	writer.Go(func() {
		var last [id.DefaultShards]uint64
		for i := range last {
			last[i] = s.Group(uint16(i)).Last
		}
		for p := range puts {
			round := []put{p}
			for len(puts) > 0 {
				round = append(round, <-puts)
			}
			ws := make([]journal.LogWrite, len(round))
			for i, p := range round {
				last[p.shard]++
				ws[i] = journal.LogWrite{Shard: p.shard, Entries: []journal.LogEntry{{Index: last[p.shard], Term: 5, Payload: make([]byte, 300)}}}
			}
			check(s.Write(ws, true))
			for _, p := range round {
				p.done <- struct{}{}
			}
		}
	})
	var next atomic.Int64
	var all sync.WaitGroup
	before := cpu()
	b.ResetTimer()
	for w := range 1024 {
		all.Go(func() {
			p := put{uint16(w % id.DefaultShards), make(chan struct{}, 1)}
			for next.Add(1) <= int64(b.N) {
				puts <- p
				<-p.done
			}
		})
	}
	all.Wait()
	close(puts)
	writer.Wait()
	reportCPU(b, before)
}

// BenchmarkThree measures three replicas on this machine with 64 writers on 64 groups: with one sync for all groups of a node,
// and with one for each.
func BenchmarkThree(b *testing.B) {
	for name, f := range map[string]Faults{"shared": {}, "each": {SyncEach: true}} {
		b.Run(name, func(b *testing.B) {
			c := startCluster(b, 3, 64, f)
			before := c.bytes.Load()
			used := cpu()
			took := c.run(b, 64, 64, 64)
			reportCPU(b, used)
			b.ReportMetric(float64(c.bytes.Load()-before)/float64(b.N), "disk-B/op")
			b.ReportMetric(float64(took[len(took)/2].Microseconds()), "p50-us")
			b.ReportMetric(float64(took[len(took)*99/100].Microseconds()), "p99-us")
		})
	}
}

// BenchmarkAlone compares one writer on three replicas with writing 256 bytes to the same disk.
func BenchmarkAlone(b *testing.B) {
	c := startCluster(b, 3, 1, Faults{})
	took := c.run(b, 1, 1, 1)
	probe := must(c.hosts[0].FsyncProbe(1 + min(b.N, 2000)))
	slices.Sort(probe)
	b.ReportMetric(float64(took[len(took)/2].Microseconds()), "p50-us")
	b.ReportMetric(float64(probe[len(probe)/2].Microseconds()), "probe-us")
	b.ReportMetric(float64(took[len(took)/2])/float64(probe[len(probe)/2]), "x-probe")
}

// BenchmarkIdle measures the share of one core that the idle groups on three replicas use per node.
func BenchmarkIdle(b *testing.B) {
	startCluster(b, 3, id.DefaultShards, Faults{})
	const wait = 5 * time.Second
	before, began := cpu(), time.Now()
	<-time.After(wait)
	b.ReportMetric(100*float64(cpu()-before)/float64(time.Since(began))/3, "%core/node")
}
