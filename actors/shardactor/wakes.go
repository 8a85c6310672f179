package shardactor

import (
	"time"

	"parley/actors"
	"parley/actors/entityactor"
	"parley/cluster/journal"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/internal/backoff"
)

const (
	wakesAtOnce = 200
	wakeRetry   = 250 * time.Millisecond // delay before entities whose deadline is still due are checked again
	wakeBusy    = time.Second            // longest delay while an entity is busy; the delay doubles up to this value
	wakeBroken  = 5 * time.Second        // the same for an entity that is in quarantine or whose rules have failed
	wakeHorizon = time.Hour              // longest time until the next sweep while there are rows
	wakeWait    = 5 * time.Second
)

// wakes wakes entities when the earliest deadline of their state is due. It reads the due rows of the log and needs no timer per
// entity. A wake-up is never early. It may be late by the delay of the timer and one retry. A failed wake-up is repeated with
// growing delays as long as the row is due.
type wakes struct {
	s       *shardActor
	next    time.Time           // time of the next sweep; zero = none
	busy    map[id.Ref]bool     // entities with a wake-up in progress
	failing map[id.Ref]*failing // entities whose last wake-up has failed
	roused  map[id.Ref]bool     // entities that have to be woken although no row is due
	reading bool
	cursor  journal.DueWake // position at which the next sweep continues; zero = at the oldest row
	asked   bool            // a check for rows that are still due is scheduled
}

// failing is an entity whose wake-up has failed.
type failing struct {
	tries int
	until time.Time // time of the next attempt
}

func (w *wakes) init(s *shardActor) {
	w.s, w.busy, w.failing, w.roused = s, map[id.Ref]bool{}, map[id.Ref]*failing{}, map[id.Ref]bool{}
}

func (w *wakes) open(first time.Time) { w.want(first) }

// follow updates the earliest deadline from an applied batch.
func (w *wakes) follow(b *journal.Batch) {
	if b.Wake.Set {
		w.want(b.Wake.Due)
	}
}

// want schedules a sweep for the given time, unless an earlier one is scheduled.
func (w *wakes) want(due time.Time) {
	if due.IsZero() || !w.next.IsZero() && !due.Before(w.next) {
		return
	}
	// A sweep that an earlier one replaces stays in the agenda until its time, so that time must not be days away.
	if latest := w.s.lease.host.Now().Add(wakeHorizon); due.After(latest) {
		due = latest
	}
	w.next = due
	w.s.at(due, func(s *shardActor) { s.wakes.sweep() })
}

// never is longer than any deadline.
const never = 100 * 365 * 24 * time.Hour

// sweep reads the rows that are due and the time of the next one.
func (w *wakes) sweep() {
	h := w.s.lease.host
	now := h.Now()
	if w.reading || w.next.IsZero() || w.next.After(now) {
		return
	}
	w.reading, w.next = true, time.Time{}
	l, cursor := w.s.lease, w.cursor
	h.Loaders.Do(func() {
		due, err := h.ShardJournal.DueWakes(l.Shard, now, cursor, wakesAtOnce)
		var later []journal.DueWake
		if err == nil {
			later, err = h.ShardJournal.DueWakes(l.Shard, now.Add(never), journal.DueWake{Due: now, Entity: lastRef}, 1)
		}
		l.tell(func(s *shardActor) { s.wakes.due(due, later, err) })
	})
}

// lastRef is greater than all entities.
var lastRef = id.Ref{Kind: 255}

func (w *wakes) due(list, later []journal.DueWake, err error) {
	w.reading, w.cursor = false, journal.DueWake{}
	now := w.s.lease.host.Now()
	for _, d := range list {
		if w.free(d.Entity, now) {
			w.s.lease.host.Metrics.wakeLate.Observe(now.Sub(d.Due).Seconds())
			w.wake(d.Entity)
		}
	}
	known := w.next
	w.next = time.Time{}
	w.want(known)
	switch {
	case err != nil:
		w.want(now.Add(wakeRetry))
	case len(list) == wakesAtOnce:
		w.cursor = list[len(list)-1]
		w.want(now)
	case len(later) > 0:
		w.want(later[0].Due)
	}
}

// free reports whether a wake-up can be sent to an entity.
func (w *wakes) free(r id.Ref, now time.Time) bool {
	f := w.failing[r]
	return !w.busy[r] && (f == nil || !now.Before(f.until))
}

// wakeOutOfTurn wakes an entity although no deadline is due, for example after a change of the configuration. It repeats this
// until the entity has been woken.
func (w *wakes) wakeOutOfTurn(r id.Ref) {
	w.roused[r] = true
	if w.free(r, w.s.lease.host.Now()) {
		w.wake(r)
	}
}

func (w *wakes) wake(r id.Ref) {
	l := w.s.lease
	roused := w.roused[r]
	delete(w.roused, r)
	w.busy[r] = true
	w.s.take(&entityactor.Call{Class: entityactor.InternalCall, Target: r, Deadline: l.host.Now().Add(wakeWait), Input: entity.Input{By: event.System, Wake: true},
		Done: func(a actors.Answer) {
			l.tell(func(s *shardActor) { s.wakes.wakeEnded(r, roused, a) })
		}})
}

// wakeEnded handles the result of a wake-up. A failed one is repeated after a delay. After a successful one, a later sweep checks
// whether the row is still due, because the entity has not moved its deadline or has another one.
func (w *wakes) wakeEnded(r id.Ref, roused bool, a actors.Answer) {
	delete(w.busy, r)
	if a.Err != nil {
		if roused {
			w.roused[r] = true
		}
		w.s.after(w.fail(r, a.Err), func(s *shardActor) { s.wakes.again(r) })
		return
	}
	delete(w.failing, r)
	w.again(r)
}

// again wakes an entity for which another wake-up was requested in the meantime, or checks its row.
func (w *wakes) again(r id.Ref) {
	if w.roused[r] && w.free(r, w.s.lease.host.Now()) {
		w.wake(r)
		return
	}
	w.lookAgain()
}

// fail counts a failed wake-up and returns the delay before the next one.
func (w *wakes) fail(r id.Ref, err error) time.Duration {
	h := w.s.lease.host
	h.Metrics.wakeFailures.WithLabelValues(actors.ErrorName(err)).Inc()
	f := w.failing[r]
	if f == nil {
		f = &failing{}
		w.failing[r] = f
	}
	longest := wakeBusy
	if err == actors.ErrQuarantined || err == actors.ErrInternal {
		longest = wakeBroken
	}
	wait := backoff.Delay(wakeRetry, longest, f.tries)
	if h.Unsupported.Why(r) != "" {
		wait = never // a node with a newer version wakes the entity when it leads the shard; repeated attempts would only keep the entity in memory
	}
	f.tries, f.until = f.tries+1, h.Now().Add(wait)
	return wait
}

// lookAgain schedules a check for rows that are still due. Only one such check is scheduled at a time.
func (w *wakes) lookAgain() {
	if w.asked {
		return
	}
	w.asked = true
	w.s.after(wakeRetry, func(s *shardActor) {
		s.wakes.asked = false
		l := s.lease
		l.host.Loaders.Do(func() {
			if next, ok := l.host.ShardJournal.NextWake(l.Shard); ok {
				l.tell(func(s *shardActor) { s.wakes.want(next) })
			}
		})
	})
}

// released performs the work that was postponed while the entity was in quarantine.
func (s *shardActor) released(r id.Ref) {
	if t := s.publisher.topics[r]; t != nil {
		s.publisher.scheduleView(t)
	}
	delete(s.wakes.failing, r)
	s.wakes.again(r)
}
