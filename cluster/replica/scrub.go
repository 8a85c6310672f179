package replica

import (
	"context"
	"time"

	"parley/cluster/journal"
)

// maxPinned is the maximum number of pinned states that wait to be read, because each of them keeps files. If there are more,
// this replica does not take part in the comparison.
const maxPinned = 4

// pinned is a shard's state at the index of a comparison.
type pinned struct {
	shard uint16
	snap  *journal.Snapshot
}

// scrubber starts the comparisons of the shards that this node leads, and reads the pinned states one after the other. It has its
// own goroutine.
type scrubber struct {
	h       *Host
	jobs    chan pinned
	due     map[uint16]time.Time // time of each shard's next comparison, if it is known
	started time.Time
}

func (s *scrubber) init(h *Host) {
	s.h, s.jobs, s.due, s.started = h, make(chan pinned, maxPinned), map[uint16]time.Time{}, h.opts.Now()
}

// lookEvery is how often the scrubber checks which comparisons are due.
func (s *scrubber) lookEvery() time.Duration {
	return min(max(s.h.opts.ScrubEvery/(4*time.Duration(s.h.Shards())), 10*time.Millisecond), time.Minute)
}

func (s *scrubber) loop(ctx context.Context) {
	defer s.h.done.Done()
	var look <-chan time.Time
	if s.h.opts.ScrubEvery > 0 {
		t := time.NewTicker(s.lookEvery())
		defer t.Stop()
		look = t.C
	}
	for {
		select {
		case <-ctx.Done():
			return
		case <-look:
			s.propose()
		case j := <-s.jobs:
			s.read(j)
		}
	}
}

// propose starts one comparison if one is due.
func (s *scrubber) propose() {
	now := s.h.opts.Now()
	for shard := range s.h.Shards() {
		term := s.h.shards[shard].open.Load()
		if term == 0 {
			delete(s.due, shard)
			continue
		}
		due, known := s.due[shard]
		if !known {
			due = s.next(shard)
		}
		s.due[shard] = due
		if now.Before(due) {
			continue
		}
		// A refused or lost proposal is due again. If too much is in flight, or the term has ended, the next check decides.
		delete(s.due, shard)
		if err := s.h.Propose(journal.Proposal{Batch: journal.ScrubBatch(shard, term, now)}); err == nil {
			s.due[shard] = now.Add(s.h.opts.ScrubEvery)
		}
		return
	}
}

// next returns the time of a shard's next comparison. The first comparisons are distributed over the first period, and later ones
// keep these intervals.
func (s *scrubber) next(shard uint16) time.Time {
	every := s.h.opts.ScrubEvery
	last, err := s.h.Store.ScrubbedAt(shard)
	if err != nil || last.IsZero() {
		return s.started.Add(every * time.Duration(shard+1) / time.Duration(s.h.Shards()))
	}
	return last.Add(every)
}

// pin pins a shard's state at an index that was just applied.
func (s *scrubber) pin(shard uint16, index uint64) {
	p, err := s.h.Store.Snapshot(shard)
	if err != nil {
		return // the store or the replica is being closed
	}
	if p.Index == index {
		select {
		case s.jobs <- pinned{shard, p}:
			return
		default:
		}
	}
	s.h.opts.Logger.Warn("state not compared", "shard", shard, "index", index)
	s.close(p)
}

func (s *scrubber) close(p *journal.Snapshot) {
	if err := p.Close(); err != nil {
		s.h.opts.Logger.Warn("pinned state not closed", "shard", p.Shard, "err", err)
	}
}

// read calculates the checksum of the rows and reports it to the leader.
func (s *scrubber) read(j pinned) {
	hash, err := j.snap.Sum()
	s.close(j.snap)
	if err != nil {
		s.h.opts.Logger.Error("state not read", "shard", j.shard, "err", err)
		return
	}
	index := j.snap.Index
	s.h.worker(j.shard).mailbox.put(event{kind: request, shard: j.shard, do: func(w *worker, g *group) {
		if g == nil || g.leaving {
			return
		}
		g.compared.told = index
		w.h.Store.CheckFiles(g.shard) // only rows are compared, so the fetcher checks whether all files exist
		g.looked = 0
		if g.led != 0 {
			g.receiveChecksum(w, g.replica, index, hash)
			return
		}
		w.report(g, kindSum, index, hash[:])
	}})
}

// drop releases the states that were not read.
func (s *scrubber) drop() {
	for {
		select {
		case j := <-s.jobs:
			s.close(j.snap)
		default:
			return
		}
	}
}
