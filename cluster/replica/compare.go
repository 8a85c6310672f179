package replica

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"parley/cluster/journal"
)

// ErrUnlike is the error of a host whose rows differ from those of the other replicas of a shard.
var ErrUnlike = errors.New("replica: this node's copy of a shard differs from that of the other replicas")

// compareFor is how long a comparison waits for checksums. Replicas that have not sent theirs by then are not included. A replica
// that was found to differ is informed repeatedly for the same time.
const compareFor = 10 * time.Minute

type checksum [32]byte

// comparison is a comparison of the replicas of a group. Only the worker uses it.
type comparison struct {
	told uint64 // the last index at which the checksum of this replica's rows was calculated

	index  uint64 // on the leader: the index of the current comparison; 0 = none
	began  time.Time
	sums   map[uint64]checksum // by replica
	judged bool
	odd    []uint64 // replicas that differ, until they are removed
	alarm  bool     // the replicas differ, and there is no majority
}

// compare starts a comparison. The entry at the index has not been applied yet.
func (g *group) compare(index uint64) {
	g.forget()
	g.compared.index, g.compared.began, g.compared.sums = index, g.h.opts.Now(), map[uint64]checksum{}
}

// UnlikeShards returns the number of shards led here whose replicas differ without a majority that agrees.
func (h *Host) UnlikeShards() int { return int(h.metrics.unlike.Load()) }

// forget ends the current comparison, because another one starts or the term has ended.
func (g *group) forget() {
	if g.compared.alarm {
		g.h.metrics.unlike.Add(-1)
	}
	g.compared = comparison{told: g.compared.told}
}

// receiveChecksum stores the checksum of a replica. If it is the last one, the checksums are compared.
func (g *group) receiveChecksum(w *worker, replica, index uint64, s checksum) {
	c := &g.compared
	if g.led == 0 || c.index != index || c.judged {
		return
	}
	c.sums[replica] = s
	if len(c.sums) == len(g.members.nodes) {
		g.compareChecksums(w)
	}
}

// endComparison is called twice a second. It ends a comparison to which some replicas have not responded, and repeats the message
// to replicas that were found to differ.
func (g *group) endComparison(w *worker) {
	c := &g.compared
	if g.led == 0 || c.index == 0 {
		return
	}
	over := w.now.Sub(c.began) > compareFor
	if over && !c.judged {
		g.compareChecksums(w)
	}
	for _, r := range c.odd {
		if node, in := g.members.nodes[r]; in && r != g.replica && !over {
			p := w.buffer(node)
			p.buf = frame(p.buf, func(b []byte) []byte { return appendReport(b, g.shard, kindUnlike, r, g.replica, c.index, nil) })
		}
	}
}

// compareChecksums determines the checksum of a majority of the voters, and the replicas that have another one.
func (g *group) compareChecksums(w *worker) {
	c := &g.compared
	c.judged = true
	var right checksum
	found, alike := false, true
	for _, s := range c.sums {
		have := map[uint64]bool{}
		for r, other := range c.sums {
			have[r] = other == s
			alike = alike && other == s
		}
		if g.members.majority(have) {
			right, found = s, true
		}
	}
	log := g.h.opts.Logger.With("shard", g.shard, "index", c.index)
	switch {
	case len(c.sums) < len(g.members.nodes) && alike:
		g.h.metrics.scrubs.WithLabelValues("incomplete").Inc()
		log.Warn("not all replicas were compared", "compared", len(c.sums), "replicas", len(g.members.nodes))
	case alike:
		g.h.metrics.scrubs.WithLabelValues("alike").Inc()
		log.Debug("replicas compared")
	case !found:
		c.alarm = true
		g.h.metrics.scrubs.WithLabelValues("undecided").Inc()
		g.h.metrics.unlike.Add(1)
		log.Error("replicas differ and no majority agrees, so none is replaced. " +
			"Restart no node, make a backup, and follow the runbook of the alert ParleyReplicasDiffer")
	default:
		g.h.metrics.scrubs.WithLabelValues("differ").Inc()
		for r, s := range c.sums {
			if s != right {
				c.odd = append(c.odd, r)
				log.Error("a replica differs from the others", "replica", r, "node", g.members.nodes[r].String())
			}
		}
		slices.Sort(c.odd)
		if slices.Contains(c.odd, g.replica) {
			g.stopDiverged(c.index)
			return
		}
		g.endComparison(w)
	}
}

// stopDiverged stops this node, because its rows differ from those of the majority. If other nodes hold all of its shards, the
// data folder is condemned, and the node starts again as a new one.
func (g *group) stopDiverged(index uint64) {
	if index != g.compared.told {
		return
	}
	reason := fmt.Sprintf("shard %d at index %d differs from what most of its replicas have", g.shard, index)
	if shard, ok := g.h.replaceable(); !ok {
		g.h.metrics.scrubs.WithLabelValues("kept").Inc()
		g.h.opts.Logger.Error("this node's copy of a shard is wrong, but the node keeps its data, because a shard has no running majority without it",
			"shard", g.shard, "index", index, "lost", shard)
		return
	}
	if err := g.h.Store.Condemn(reason); err != nil {
		g.h.opts.Logger.Error("the folder is not marked", "err", err)
	}
	g.h.fatal(fmt.Errorf("%w: %s. Its peers have all of its data: it restarts as a new node and copies the data from them", ErrUnlike, reason))
}

// replaceable reports whether every shard that this node holds has a majority of its voters on other nodes that run. If
// not, it returns one that has not. A member that is down does not count, because it may be lost permanently.
func (h *Host) replaceable() (shard uint16, ok bool) {
	for s := range h.Shards() {
		g := h.Store.Group(s)
		if g.State != journal.Held {
			continue
		}
		m, err := h.membersOf(g)
		if err != nil {
			return s, false
		}
		have := map[uint64]bool{}
		for _, r := range m.list() {
			have[r.Replica] = r.Node != h.Store.NodeID() && h.opts.Running(r.Node)
		}
		if !m.majority(have) {
			return s, false
		}
	}
	return 0, true
}

// Condemn is called if the store has found a checksum that does not match. If the shards that this node holds have a majority on
// other nodes that run, it marks the data folder, so that the node starts as a new one, and returns true.
func (h *Host) Condemn(cause error) bool {
	if !errors.Is(cause, journal.ErrCorrupt) {
		return false
	}
	if _, ok := h.replaceable(); !ok {
		return false
	}
	if err := h.Store.Condemn("damaged: " + cause.Error()); err != nil {
		h.opts.Logger.Error("the folder is not marked", "err", err)
		return false
	}
	return true
}
