package replica

import (
	"context"
	"errors"
	"math"
	"time"

	"parley/cluster/journal"
	"parley/engine/id"
)

// Intervals at which a replica and a removed replica repeat the report that they have purged text, and how long a removed replica
// continues to do so.
const (
	purgedAgain = 2 * time.Second
	farewellFor = 10 * time.Minute
	farewell    = 10 * time.Second
)

// Receipt is the progress of an erasure. An entry removes text, and then each node that had a replica makes it unreadable in all
// of its files.
type Receipt struct {
	Index   uint64
	Entity  id.Ref
	Done    []Member // nodes whose files do not contain the text any more
	Waiting []Member // nodes that have not reported: slow, unavailable or lost. The operator has to destroy the disk of a lost node
}

// Receipts returns the erasures of a shard that this node holds, oldest first. Errors: journal.ErrNotHeld, ErrStopped.
func (h *Host) Receipts(shard uint16) ([]Receipt, error) { return h.ReceiptsFrom(shard, 0) }

// ReceiptsFrom is Receipts for the erasures from a log index on.
func (h *Host) ReceiptsFrom(shard uint16, index uint64) ([]Receipt, error) {
	all, err := h.Store.ErasuresFrom(shard, index)
	if err != nil {
		return nil, err
	}
	out := make([]Receipt, 0, len(all))
	for _, e := range all {
		r := Receipt{Index: e.Index, Entity: e.Entity}
		then, err := h.membersAt(shard, e)
		if err != nil {
			return nil, err
		}
		for _, m := range then.list() {
			if _, done := e.Done[m.Replica]; done {
				r.Done = append(r.Done, m)
			} else {
				r.Waiting = append(r.Waiting, m)
			}
		}
		out = append(out, r)
	}
	return out, nil
}

// membersAt returns the members at the time of an erasure. A group that had never changed had only its founder, whose node is
// known while it is still a member.
func (h *Host) membersAt(shard uint16, e journal.Erasure) (members, error) {
	if e.Conf != nil {
		return decodeMembers(e.Conf)
	}
	now, err := h.membersOf(h.Store.Group(shard))
	if err != nil {
		return members{}, err
	}
	return founder(now.nodes[1]), nil
}

// erasing is the state of a group's erasures. It is used only by the worker.
type erasing struct {
	busy   bool      // the eraser is processing the group
	looked uint64    // value of ErasedUpTo when nothing was left to do
	next   time.Time // time of the next check
}

// erase starts the eraser if text was erased and this replica is not recorded as done yet.
func (g *group) erase(w *worker) {
	e := &g.erasing
	if e.busy || g.leaving || g.install != nil || w.now.Before(e.next) || g.h.Store.ErasedUpTo(g.shard) <= e.looked {
		return
	}
	e.busy = true
	g.h.eraser.put(erasure{g: g})
}

// purged handles the report of a node about its replica, if this node leads the group.
func (g *group) purged(replica uint64, node id.ID, index uint64) {
	if g.led != 0 {
		g.h.eraser.put(erasure{g: g, replica: replica, node: node, index: index})
	}
}

// erasure is a job for the eraser: a check of a shard's erasures, or the report of another node.
type erasure struct {
	g       *group
	replica uint64 // 0: a check
	node    id.ID
	index   uint64
}

// eraser makes erased text unreadable, one shard after another. It has its own goroutine, because it rewrites files.
type eraser struct {
	h *Host
	jobQueue[erasure]
	left map[uint16]time.Time // time at which this node first reported that nothing is left of a shard that it has left

	// openFrom has for each replica the index before which it is not waited for, so that earlier erasures are not read again.
	openFrom map[replicaOf]uint64
}

// replicaOf identifies a replica. The eraser follows its own ones apart from those that report to it.
type replicaOf struct {
	shard   uint16
	replica uint64
	own     bool
}

func (r *eraser) loop(ctx context.Context) {
	defer r.h.done.Done()
	t := time.NewTicker(farewell)
	defer t.Stop()
	for {
		select {
		case <-t.C:
			r.purgeLeftShards(ctx)
		case <-r.wake:
			todo, stopped := r.take()
			if stopped || r.h.stopped() {
				return
			}
			r.step(ctx, todo)
		}
	}
}

func (r *eraser) step(ctx context.Context, todo []erasure) {
	for _, e := range todo {
		if e.replica != 0 {
			r.record(e.g.shard, e.replica, e.node, e.index)
			continue
		}
		looked := r.h.Store.ErasedUpTo(e.g.shard)
		open, err := r.purgeGroup(ctx, e.g)
		if err != nil && !errors.Is(err, journal.ErrStopped) && !errors.Is(err, journal.ErrNotHeld) {
			r.h.opts.Logger.Warn("erased text is still in the files of this node", "shard", e.g.shard, "err", err)
		}
		r.h.worker(e.g.shard).mailbox.put(event{kind: request, shard: e.g.shard, do: func(w *worker, g *group) {
			e.g.erasing.busy = false
			e.g.erasing.next = w.now.Add(purgedAgain)
			if g == e.g && !open && err == nil {
				g.erasing.looked = looked
			}
		}})
	}
}

// purgeGroup purges what this replica has not purged yet, and repeats its report until that is recorded. It returns open as long
// as it is not recorded.
func (r *eraser) purgeGroup(ctx context.Context, g *group) (open bool, err error) {
	h := r.h
	if !h.holds(g.shard) {
		return true, nil
	}
	self := replicaOf{g.shard, g.replica, true}
	all, err := h.Store.ErasuresFrom(g.shard, r.openFrom[self])
	if err != nil {
		return true, err
	}
	var upTo uint64
	var files []journal.FileRef
	as := map[uint64]uint64{} // the ids that this node's replica had at the erasures, with the last erasure for each id
	for _, e := range all {
		then, err := h.membersAt(g.shard, e)
		if err != nil {
			return true, err
		}
		was := then.was(g.replica, h.Store.NodeID())
		if _, done := e.Done[was]; !done && was != 0 {
			upTo, as[was] = e.Index, e.Index
			files = append(files, e.Files...)
		}
		if upTo == 0 {
			r.openFrom[self] = e.Index + 1
		}
	}
	if upTo == 0 {
		return false, nil
	}
	if h.objectsRemain(g.shard)(files) {
		h.startSweep(g.shard, h.opts.Now())
	}
	done, err := h.Store.Purged(g.shard)
	if err != nil {
		return true, err
	}
	if done < upTo {
		if gone, err := r.purge(ctx, g, all, upTo); err != nil || !gone {
			return true, err
		}
	}
	for replica, upTo := range as {
		r.reportPurged(g, replica, upTo)
	}
	return true, nil
}

// was returns the id that a node's replica had at that time: the current one, or the one that it had before the group continued
// with this node alone. It returns 0 if there was none.
func (m members) was(replica uint64, node id.ID) uint64 {
	if m.has(replica) {
		return replica
	}
	return m.replicaOn(node)
}

// has reports whether a replica is a member. The founder of a group whose node is not known any more counts as a member.
func (m members) has(replica uint64) bool {
	_, ok := m.nodes[replica]
	return ok
}

// purge removes attachments and purges the shard's files when the log does not contain the erased text any more. It returns
// false while the log still contains it.
func (r *eraser) purge(ctx context.Context, g *group, all []journal.Erasure, upTo uint64) (bool, error) {
	h := r.h
	for _, e := range all {
		for _, f := range e.Files {
			if err := h.Store.RemoveUnreferenced(g.shard, f); err != nil {
				return false, err
			}
		}
	}
	if h.Store.Group(g.shard).First <= upTo {
		h.worker(g.shard).mailbox.put(event{kind: request, shard: g.shard, do: func(w *worker, now *group) {
			if now == g && !g.leaving {
				g.cutTo.Store(max(g.cutTo.Load(), upTo))
				w.enqueue(g, logJob{g: g, at: w.now, write: journal.LogWrite{Shard: g.shard}})
			}
		}})
		return false, nil
	}
	err := h.Store.Purge(ctx, g.shard, upTo)
	if errors.Is(err, journal.ErrStillLogged) || errors.Is(err, journal.ErrUnavailable) {
		return false, nil
	}
	result := "done"
	if err != nil {
		result = "failed"
	}
	h.metrics.purges.WithLabelValues(result).Inc()
	return err == nil, err
}

// reportPurged reports to the leader, on this or another node, that this replica has purged the text. It uses the id that the
// replica had.
func (r *eraser) reportPurged(g *group, replica, upTo uint64) {
	h := r.h
	h.worker(g.shard).mailbox.put(event{kind: request, shard: g.shard, do: func(w *worker, now *group) {
		switch {
		case now != g || g.leaving:
		case g.led != 0:
			g.purged(replica, h.Store.NodeID(), upTo)
		default:
			w.reportAs(g, replica, kindPurged, upTo, nil)
		}
	}})
}

// record writes to the log that a replica has completed the erasures up to an index, unless this is already recorded, or an object store
// still has one of their attachments. Reports are repeated until they are recorded.
func (r *eraser) record(shard uint16, replica uint64, node id.ID, index uint64) {
	h := r.h
	term := h.Term(shard)
	reporter := replicaOf{shard, replica, false}
	all, err := h.Store.ErasuresFrom(shard, r.openFrom[reporter])
	if err != nil || term == 0 {
		return
	}
	var done []uint64
	open, objectsRemain := false, h.objectsRemain(shard)
	for _, e := range all {
		then, err := h.membersAt(shard, e)
		_, was := e.Done[replica]
		waited := err != nil || !was && then.has(replica)
		if open = open || waited; !open {
			r.openFrom[reporter] = e.Index + 1
		}
		if err != nil || !waited || e.Index > index {
			continue
		}
		if said := then.nodes[replica]; said != node && !said.IsZero() {
			continue // a replica of another node
		}
		if !objectsRemain(e.Files) {
			done = append(done, e.Index)
		}
	}
	if len(done) == 0 {
		return
	}
	p := journal.Proposal{Batch: journal.PurgedBatch(shard, term, replica, h.opts.Now(), done[:min(len(done), maxRecorded)]...)}
	if err := h.Propose(p); err != nil {
		h.opts.Logger.Debug("purge not recorded", "shard", shard, "err", err)
	}
}

// maxRecorded is the maximum number of purges that are recorded in one batch. The others are recorded when they are reported
// again.
const maxRecorded = 1000

// purgeLeftShards purges the remains of shards that this node has left. For a while it reports this to the nodes that may hold
// these shards, because an erasure may wait for it.
func (r *eraser) purgeLeftShards(ctx context.Context) {
	h := r.h
	if err := h.Store.PurgeLeftShards(ctx); err != nil {
		if !errors.Is(err, journal.ErrStopped) && ctx.Err() == nil {
			h.opts.Logger.Warn("shards that this node has left are still in its files", "err", err)
		}
		return
	}
	if r.left == nil {
		r.left = map[uint16]time.Time{}
	}
	now := h.opts.Now()
	buffers := map[id.ID][]byte{}
	for shard := range h.Shards() {
		g := h.Store.Group(shard)
		if g.State != journal.Gone {
			delete(r.left, shard)
			continue
		}
		if r.left[shard].IsZero() {
			r.left[shard] = now
		}
		if now.Sub(r.left[shard]) > farewellFor {
			continue
		}
		for _, node := range h.others(shard) {
			buffers[node] = frame(buffers[node], func(b []byte) []byte {
				return appendReport(b, shard, kindPurged, 0, g.Replica, math.MaxUint64, nil)
			})
		}
	}
	for node, b := range buffers {
		h.opts.Transport.Send(node, b)
	}
}
