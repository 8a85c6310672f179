package shardactor

import (
	"time"

	"parley/cluster/journal"
)

// recheck wakes all entities with deadlines after the given one, a page at a time.
func (w *wakes) recheck(after journal.DueWake) {
	l := w.s.lease
	l.host.Loaders.Do(func() {
		list, err := l.host.ShardJournal.DueWakes(l.Shard, l.host.Now().Add(never), after, wakesAtOnce)
		l.tell(func(s *shardActor) {
			for _, d := range list {
				s.wakes.wakeOutOfTurn(d.Entity)
				after = d
			}
			if err != nil || len(list) == wakesAtOnce {
				s.after(wakeBusy, func(s *shardActor) { s.wakes.recheck(after) })
			}
		})
	})
}

// setBack adjusts the times that the shard actor has stored after the clock was set back.
func (s *shardActor) setBack(by time.Duration) {
	for i := range s.agenda.heap {
		s.agenda.heap[i].at = s.agenda.heap[i].at.Add(-by)
	}
	s.deadlines.setBack(by)
	for ref, since := range s.outbox.gathered {
		s.outbox.gathered[ref] = since.Add(-by)
	}
	for _, q := range s.outbox.packed {
		q.epoch = q.epoch.Add(-by)
	}
	for _, h := range s.presence.sessions {
		h.last = h.last.Add(-by)
	}
	s.presence.due = s.presence.due.Add(-by)
	s.lease.Interrupted.Store(0)
	s.lease.TurnedAway.Store(0)
	for _, t := range s.publisher.topics {
		t.shown = time.Time{}
	}
	clear(s.wakes.failing)
	s.wakes.next = time.Time{} // its sweep would come too early; lookAgain finds the row again
	s.wakes.lookAgain()
	for p, d := range s.pools {
		d.close()
		delete(s.pools, p)
	}
	if s.ready {
		s.configured(nil) // starts the distributors again
		s.wakes.recheck(journal.DueWake{})
	}
}
