package replica

import (
	"errors"
	"fmt"
	"io"

	pb "go.etcd.io/raft/v3/raftpb"

	"parley/cluster/journal"
	"parley/engine/id"
)

// install is a snapshot that raft has accepted and that will replace the shard's state.
type install struct {
	in    *journal.Incoming
	hard  journal.HardState
	job   logJob // what raft has returned together with the snapshot: later entries, and messages that wait for it
	begun bool
}

// errSnapshot is returned for a stream that is not a snapshot for a replica on this node.
var errSnapshot = errors.New("replica: no replica here waits for that snapshot")

// ReceiveStream receives a snapshot from another node. It is passed to the group only when it is complete and verified, so an
// interrupted stream changes nothing. ReceiveStream returns when the data is on disk.
func (h *Host) ReceiveStream(from id.ID, header []byte, r io.Reader) error {
	es, err := unframe(header)
	if err != nil || len(es) != 1 || es[0].msg.GetType() != pb.MsgSnap || int(es[0].shard) >= id.MaxShards {
		return errors.Join(errWire, err)
	}
	m, shard := es[0].msg, es[0].shard
	if s := h.Store.Group(shard); s.Replica != m.GetTo() || s.State != journal.Held && s.State != journal.Waiting {
		return fmt.Errorf("shard %d, replica %d: %w", shard, m.GetTo(), errSnapshot)
	}
	in, err := h.Store.Receive(shard, r)
	if err != nil {
		return fmt.Errorf("replica: receive snapshot: %w", err)
	}
	h.metrics.received.Inc()
	h.worker(shard).mailbox.put(event{kind: request, shard: shard, do: func(w *worker, g *group) { w.offer(g, from, m, in) }})
	return nil
}

// offer passes a received snapshot to raft, which accepts it only if it is ahead of the log.
func (w *worker) offer(g *group, from id.ID, m *pb.Message, in *journal.Incoming) {
	members, err := decodeMembers(in.Conf)
	if err != nil || g == nil || g.leaving || g.replica != m.GetTo() || g.install != nil {
		w.discard(in)
		return
	}
	if _, known := g.members.nodes[m.GetFrom()]; !known {
		g.learned[m.GetFrom()] = from
	}
	g.heard[m.GetFrom()] = w.now
	m.Snapshot = &pb.Snapshot{Metadata: &pb.SnapshotMetadata{Index: &in.Index, Term: &in.Term, ConfState: members.confState()}}
	g.offered = in
	g.step(m)
	w.ready(g)
	if g.offered != nil {
		w.discard(g.offered)
		g.offered = nil
	}
}

func (w *worker) discard(in *journal.Incoming) {
	if err := w.h.Store.Discard(in); err != nil {
		w.h.opts.Logger.Warn("received snapshot not removed", "shard", in.Shard, "err", err)
	}
}

// beginInstall holds back the group's writes until the snapshot is installed, and waits for the current jobs of the writer and
// the applier.
func (w *worker) beginInstall(g *group, s *pb.Snapshot, j logJob) {
	in := g.offered
	if in == nil || in.Index != s.GetMetadata().GetIndex() {
		panic(fmt.Sprintf("replica: shard %d: raft takes a snapshot at %d that was not offered", g.shard, s.GetMetadata().GetIndex()))
	}
	g.offered = nil
	g.install = &install{in: in, job: j}
	if j.write.Hard != nil {
		g.install.hard = *j.write.Hard
	}
	w.drained(g)
}

// put replaces the shard's state. If a crash interrupts it, it is completed when the store is opened.
func (h *Host) put(g *group) {
	i := g.install
	hard := i.hard
	if hard.Term == 0 {
		hard = h.Store.Group(g.shard).Hard
	}
	if err := h.Store.Put(i.in, g.replica, hard); err != nil {
		if !errors.Is(err, journal.ErrStopped) {
			h.fatal(fmt.Errorf("replica: %w", err))
		}
		return
	}
	h.worker(g.shard).mailbox.put(event{kind: request, shard: g.shard, do: func(w *worker, now *group) {
		if now == g {
			w.installed(g)
		}
	}})
}

// installed continues with the group after the snapshot was installed.
func (w *worker) installed(g *group) {
	i := g.install
	members, err := decodeMembers(i.in.Conf)
	if err != nil {
		w.h.fatal(err)
		return
	}
	w.h.opts.Logger.Info("snapshot installed", "shard", g.shard, "index", i.in.Index)
	w.h.metrics.installed.Inc()
	g.members, g.applied, g.install = members, max(g.applied, i.in.Index), nil
	if g.leaving {
		w.drained(g)
		return
	}
	behind := g.behind
	g.behind = nil
	i.job.write.Hard = nil
	w.enqueue(g, i.job)
	for _, j := range behind {
		w.enqueue(g, j)
	}
	g.keepFiles(w.now)
	w.touch(g)
}
