package replica

import (
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"
)

// Progress is the progress of a shard's replicas as known to its leader. It may be 0.6 s old.
type Progress struct {
	Term     uint64
	Commit   uint64
	Replicas []ReplicaProgress
}

// ReplicaProgress is the progress of one replica.
type ReplicaProgress struct {
	Member
	Lag    uint64 // number of committed entries that are not known to be in its log
	Active bool   // has answered within the last election timeout and follows the log
}

// Progress returns the progress of a shard that this node leads. It returns false if this node does not lead the shard, or if the
// progress is not known yet.
func (h *Host) Progress(shard uint16) (Progress, bool) {
	term := h.Term(shard)
	if term == 0 {
		return Progress{}, false
	}
	p := h.shards[shard].progress.Load()
	if p == nil || p.Term != term {
		return Progress{}, false
	}
	return *p, true
}

// active reports whether a replica has sent a message within the last election timeout. raft resets its own flag once per
// timeout, which is as often as this method is called, so a call immediately after the reset would always find it unset.
func (g *group) active(replica uint64) bool {
	return g.h.worker(g.shard).now.Sub(g.heard[replica]) <= electionTick*TickEvery
}

// report makes the progress available to other goroutines.
func (g *group) report() {
	if g.led == 0 {
		return
	}
	p := &Progress{Term: g.led, Commit: g.rn.BasicStatus().GetCommit()}
	at := map[uint64]int{}
	for i, m := range g.members.list() {
		p.Replicas = append(p.Replicas, ReplicaProgress{Member: m, Lag: p.Commit})
		at[m.Replica] = i
	}
	g.rn.WithProgress(func(r uint64, _ raft.ProgressType, t tracker.Progress) {
		if i, known := at[r]; known {
			p.Replicas[i].Lag = p.Commit - min(p.Commit, t.Match)
			p.Replicas[i].Active = r == g.replica || g.active(r) && t.State == tracker.StateReplicate
		}
	})
	g.h.shards[g.shard].progress.Store(p)
}
