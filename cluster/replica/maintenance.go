package replica

import (
	"errors"

	pb "go.etcd.io/raft/v3/raftpb"

	"parley/cluster/journal"
)

// maintenance performs operations of the store that may take long or wait for a flush. They are performed one after the other,
// and the group concerned does nothing else during its operation.
type maintenance struct {
	h *Host
	jobQueue[func()]
}

func (c *maintenance) loop() {
	defer c.h.done.Done()
	for range c.wake {
		todo, stopped := c.take()
		c.step(todo)
		if stopped || c.h.failed() {
			return
		}
	}
}

func (c *maintenance) step(todo []func()) {
	for _, do := range todo {
		if c.h.failed() {
			return
		}
		do()
	}
}

// join creates an empty replica on this node. The group's leader will send it a snapshot.
func (w *worker) join(shard uint16, replica uint64) {
	w.joining[shard] = true
	w.h.maintenance.put(func() {
		err := w.h.Store.Join(shard, replica)
		w.mailbox.put(event{kind: request, shard: shard, do: func(w *worker, g *group) {
			w.joining[shard] = false
			if err != nil {
				w.h.opts.Logger.Warn("shard not joined", "shard", shard, "replica", replica, "err", err)
				return
			}
			w.h.opts.Logger.Info("shard joined", "shard", shard, "replica", replica)
			w.begin(shard)
		}})
	})
}

// begin starts the group of a shard that is in the store.
func (w *worker) begin(shard uint16) {
	g, err := newGroup(w.h, shard, w.now)
	if err != nil {
		w.h.fatal(err)
		return
	}
	w.groups[shard] = g
	w.wake(g)
	w.touch(g)
}

// leave removes this node's replica of a shard. It first ends the proposals and reads, then the group, and, when the writer and
// the applier have finished, it removes the data on disk.
func (w *worker) leave(g *group) {
	if g.leaving {
		return
	}
	w.h.opts.Logger.Info("shard left", "shard", g.shard, "replica", g.replica)
	if g.led != 0 {
		g.endTerm()
	}
	g.failReads(journal.ErrNotLeader)
	w.h.drop(g.shard, g.queued)
	g.queued, g.behind = nil, nil
	for g.rn.HasReady() {
		for _, m := range g.rn.Ready().Messages {
			if m.GetType() == pb.MsgSnap {
				w.h.snapshots.release() // the snapshot will not be sent
			}
		}
	}
	w.h.shards[g.shard].leader.Store(nil)
	g.leaving = true
	w.awaitApplier(g)
	w.drained(g)
}

// drained continues an operation that had to wait until the writer and the applier have finished with the group.
func (w *worker) drained(g *group) {
	if g.writes > 0 || g.applies > 0 {
		return
	}
	switch {
	case g.install != nil:
		if !g.install.begun {
			g.install.begun = true
			w.h.maintenance.put(func() { w.h.put(g) })
		}
	case g.leaving && !g.left:
		g.left = true
		w.h.maintenance.put(func() {
			err := w.h.Store.Leave(g.shard)
			if err != nil && !errors.Is(err, journal.ErrStopped) {
				w.h.fatal(err)
				return
			}
			w.mailbox.put(event{kind: request, shard: g.shard, do: func(w *worker, now *group) {
				if now == g {
					w.groups[g.shard] = nil
				}
			}})
		})
	}
}
