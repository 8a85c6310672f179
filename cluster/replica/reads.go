package replica

import (
	"encoding/binary"
	"maps"
	"slices"

	"go.etcd.io/raft/v3"

	"parley/cluster/journal"
)

// askQuorum asks a quorum once for all reads of this round. The question is repeated with heartbeats until it is answered, so a
// lost message only delays the reads.
func (g *group) askQuorum(w *worker) {
	if len(g.asks) == 0 {
		return
	}
	w.context++
	g.asked[w.context] = g.asks
	g.asks = nil
	g.rn.ReadIndex(binary.BigEndian.AppendUint64(nil, w.context))
}

// confirmed is called when a quorum has confirmed a read.
func (g *group) confirmed(states []raft.ReadState) {
	for _, s := range states {
		ctx := binary.BigEndian.Uint64(s.RequestCtx)
		reads, ok := g.asked[ctx]
		if !ok {
			continue // the term of the read has ended
		}
		delete(g.asked, ctx)
		waiting := reads[:0]
		for _, r := range reads {
			if r.termOnly {
				r.done(nil)
			} else {
				waiting = append(waiting, r)
			}
		}
		if len(waiting) > 0 {
			g.pending = append(g.pending, pendingRead{s.Index, waiting})
		}
	}
	g.releaseReads()
}

// releaseReads answers the reads whose index has been applied.
func (g *group) releaseReads() {
	g.pending = slices.DeleteFunc(g.pending, func(p pendingRead) bool {
		if p.index > g.applied {
			return false
		}
		for _, r := range p.reads {
			r.done(nil)
		}
		return true
	})
}

func (g *group) failReads(err error) {
	all := g.asks
	for _, ctx := range slices.Sorted(maps.Keys(g.asked)) {
		all = append(all, g.asked[ctx]...)
	}
	for _, p := range g.pending {
		all = append(all, p.reads...)
	}
	g.asks, g.pending = nil, nil
	clear(g.asked)
	for _, r := range all {
		r.done(err)
	}
}

// takeReads passes the reads of this round to their groups.
func (w *worker) takeReads(reads []read) {
	for _, r := range reads {
		g := w.groups[r.shard]
		if g == nil || g.led != r.term {
			r.done(journal.ErrNotLeader)
			continue
		}
		g.asks = append(g.asks, r)
		w.touch(g)
	}
}
