package replica

import (
	pb "go.etcd.io/raft/v3/raftpb"

	"parley/cluster/journal"
	"parley/engine/id"
)

// proposal is a proposed batch.
type proposal struct {
	batch *journal.Batch
	done  func(journal.Result)
	entry pb.Entry // Data is the encoded batch; raft makes a copy
	term  uint64   // its position in the log, if it has one
	index uint64
}

func (p *proposal) end(out journal.Outcome) {
	if p.done != nil {
		p.done(journal.Result{Outcome: out, Term: p.term, Index: p.index})
	}
}

// Propose passes a batch to the shard's group and returns immediately. Unless it returns an error, Done is called exactly once:
// with Applied or Refused in log order, or, when the term ends and after these, with Dropped (certainly not in the log) or
// Unknown.
//
// Errors, which mean that nothing was queued: ErrNotLeader (this node does not lead the shard), ErrBusy (Options.ShardBatches,
// ShardBytes or NodeBytes is reached: try again a little later), ErrDiskFull (see journal.Store.HasRoom), ErrTooLarge, ErrStopped.
func (h *Host) Propose(p journal.Proposal) error {
	b := p.Batch
	if h.stopped() {
		return journal.ErrStopped
	}
	if int(b.Shard) >= id.MaxShards || h.shards[b.Shard].led.Load() == 0 {
		return journal.ErrNotLeader
	}
	if !h.Store.HasRoom(b) {
		return journal.ErrDiskFull
	}
	payload, err := journal.EncodeBatch(b)
	if err != nil {
		return err
	}
	prop := &proposal{batch: b, done: p.Done, entry: pb.Entry{Data: payload}}
	if !h.budget.acquire(b.Shard, len(payload)) {
		h.metrics.busy.Inc()
		return journal.ErrBusy
	}
	if !h.worker(b.Shard).mailbox.propose(prop) {
		h.budget.release(prop)
		return journal.ErrStopped
	}
	return nil
}

// ReadIndex calls done with nil when everything that was committed before the call is applied on this node and this node still
// leads the shard in that term; otherwise it calls done with ErrNotLeader or ErrStopped. It asks a quorum and does not rely on
// clocks. done must not block.
func (h *Host) ReadIndex(shard uint16, term uint64, done func(error)) {
	h.startRead(read{shard: shard, term: term, done: done})
}

// ConfirmTerm is like ReadIndex, but does not wait until entries are applied, so a slow disk does not delay it.
func (h *Host) ConfirmTerm(shard uint16, term uint64, done func(error)) {
	h.startRead(read{shard: shard, term: term, done: done, termOnly: true})
}

func (h *Host) startRead(r read) {
	if h.opts.Faults.StaleRead {
		r.done(nil)
		return
	}
	if int(r.shard) >= id.MaxShards || r.term == 0 || h.shards[r.shard].led.Load() != r.term {
		r.done(journal.ErrNotLeader)
		return
	}
	if h.stopped() || !h.worker(r.shard).mailbox.ask(r) {
		r.done(journal.ErrStopped)
	}
}
