package replica

import (
	pb "go.etcd.io/raft/v3/raftpb"

	"parley/cluster/journal"
	"parley/engine/id"
)

// applyJob contains committed entries of one group, or the end of a term after them.
type applyJob struct {
	g         *group
	lead      uint64 // the term in which this node led when the entries were passed on
	entries   []journal.Committed
	props     []*proposal // the proposal of each entry; nil for entries of other nodes
	responses []*pb.Message
	end       *termEnd
}

// termEnd ends the proposals that will not be applied in the term in which they were proposed.
type termEnd struct {
	shard   uint16
	term    uint64
	lead    bool // true if the term has ended; otherwise only proposals end
	unknown []*proposal
	dropped []*proposal
}

// applier applies committed entries for the groups of its worker and reports the results. It is a stage of its own, so that
// groups continue to send heartbeats while Pebble stalls.
type applier struct {
	h *Host
	jobList[applyJob]
	entries []journal.Committed  // reused between rounds
	open    [id.MaxShards]uint64 // the term for which Watcher.Lead was called; 0 = none
}

// run applies the jobs that wait.
func (a *applier) run() {
	jobs := a.take()
	a.step(jobs)
	a.recycle(jobs)
}

// step applies one round without a sync, and then reports the results in log order.
func (a *applier) step(jobs []applyJob) {
	if len(jobs) == 0 || a.h.failed() {
		return
	}
	outcomes, err := a.apply(jobs)
	if err != nil {
		a.h.fatal(err)
		return
	}
	if a.h.failed() {
		return
	}
	for i := range jobs {
		j := &jobs[i]
		a.h.budget.release(j.props...)
		for n := range j.entries {
			a.tell(j, n, outcomes[n])
		}
		outcomes = outcomes[len(j.entries):]
		if j.end != nil {
			a.end(j.end)
			continue
		}
		last := j.entries[len(j.entries)-1].Entry.Index
		a.h.worker(j.g.shard).mailbox.putResult(event{kind: applied, shard: j.g.shard, group: j.g, msgs: j.responses, index: last})
	}
	clear(a.entries)
}

// apply applies entries in one call. If replicas have to be compared, it uses several calls, because their states must be
// compared at exactly that entry.
func (a *applier) apply(jobs []applyJob) (outcomes []journal.Outcome, err error) {
	a.entries = a.entries[:0]
	begun := 0
	commit := func() error {
		out, err := a.h.Store.Apply(a.entries[begun:])
		outcomes, begun = append(outcomes, out...), len(a.entries)
		return err
	}
	for i := range jobs {
		for n := range jobs[i].entries {
			e := &jobs[i].entries[n]
			scrubs := e.Scrubs()
			a.entries = append(a.entries, *e)
			if !scrubs {
				continue
			}
			if err := commit(); err != nil {
				return nil, err
			}
			a.h.scrubber.pin(e.Shard, e.Entry.Index)
		}
	}
	return outcomes, commit()
}

// tell reports one entry: first to the proposer, then to the watcher of the shard. The first entry of the term in which this node
// leads opens the shard. Entries of other terms are reported on the nodes that led then, or are read when a shard opens.
func (a *applier) tell(j *applyJob, n int, out journal.Outcome) {
	e, p, shard := &j.entries[n], j.props[n], j.g.shard
	if j.lead != 0 && e.Entry.Term == j.lead && a.open[shard] != j.lead {
		a.open[shard] = j.lead
		a.h.shards[shard].open.Store(j.lead)
		a.h.opts.Watcher.Lead(journal.Leadership{Shard: shard, Term: j.lead, Open: true})
	}
	if out == 0 {
		return // the entry was already applied
	}
	if p != nil {
		a.h.metrics.ended(out)
		p.end(out)
	}
	if out == journal.Applied && a.open[shard] != 0 && e.Entry.Term == a.open[shard] && e.Batch != nil {
		a.h.opts.Watcher.Applied(shard, journal.Entry{Term: e.Entry.Term, Index: e.Entry.Index, Batch: e.Batch})
	}
}

func (a *applier) end(e *termEnd) {
	a.h.budget.release(e.unknown...)
	a.h.budget.release(e.dropped...)
	for _, p := range e.unknown {
		a.h.metrics.ended(journal.Unknown)
		p.end(journal.Unknown)
	}
	for _, p := range e.dropped {
		a.h.metrics.ended(journal.Dropped)
		p.end(journal.Dropped)
	}
	if e.lead && a.open[e.shard] == e.term {
		a.open[e.shard] = 0
		a.h.shards[e.shard].open.Store(0)
		a.h.opts.Watcher.Lead(journal.Leadership{Shard: e.shard, Term: e.term})
	}
}
