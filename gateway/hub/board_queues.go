package hub

import (
	"cmp"
	"reflect"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/engine/queue"
	"parley/engine/synthetic"
	"parley/gateway/protocol"
	"parley/internal/zone"
	"parley/service/wire"
)

// boardQueue is a queue on the board.
type boardQueue struct {
	*queueState
	accepting, free int // members

	row       protocol.QueueRow
	readAt    uint64 // the round in which row was computed
	changedAt uint64 // the round in which it last differed
	waitingAt uint64 // likewise, without its figures
}

// withoutFigures removes what changes with every conversation of a queue, also if none has to wait.
func withoutFigures(row protocol.QueueRow) *protocol.QueueRow {
	row.Accepting, row.Free = min(row.Accepting, 1), 0
	row.Assigned, row.Ended, row.Late = 0, 0, 0
	row.PerAssignmentMS, row.WaitMS, row.WaitFromMS, row.WaitToMS = 0, 0, 0, 0
	return &row
}

// changedAfter reports whether the row has changed since a round, for a watcher with this form.
func (l *boardQueue) changedAfter(round uint64, form QueuesForm) bool {
	if form.WaitingOnly {
		return l.waitingAt > round
	}
	return l.changedAt > round
}

// listQueues finds the queues that have a row, and reports whether they are others than before. An archived queue has one only while
// conversations wait in it, and the queue of the probe never.
func (s *boardState) listQueues() (changed bool) {
	listed := slices.DeleteFunc(slices.Clone(s.queueIDs), func(q id.ID) bool {
		if q == synthetic.ProbeQueue {
			return true
		}
		if !s.config.Queue(q).Archived {
			return false
		}
		d := s.queues[q].newest()
		return d.GetWaiting() == 0 && d.GetTickets() == 0
	})
	changed, s.listed = !slices.Equal(listed, s.listed), listed
	return changed
}

// readQueue brings the row of a queue up to date, once in a round.
func (s *boardState) readQueue(q id.ID) *boardQueue {
	l := s.queues[q]
	if l.readAt != s.round {
		row := queueRow(s.config, q, l.newest(), s.hub.Now())
		row.Accepting, row.Free = l.accepting, l.free
		l.readAt = s.round
		if !reflect.DeepEqual(&row, &l.row) {
			if !reflect.DeepEqual(withoutFigures(row), withoutFigures(l.row)) {
				l.waitingAt = s.round
			}
			l.row, l.changedAt = row, s.round
		}
	}
	return l
}

func (l *queueState) newest() *que.Digest {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.mu.digest
}

func queueRow(c *centre.Config, q id.ID, d *que.Digest, now time.Time) protocol.QueueRow {
	row := wire.QueueRow(q, d, c, nil)
	row.PerAssignmentMS = cmp.Or(queue.Pace(d, now), d.GetPerAssignmentMs())
	row.WaitMS, row.WaitFromMS, row.WaitToMS = estimate(d, row.Waiting+1, now)
	row.Late = late(d, now.Add(-c.Queue(q).ServiceLevelThreshold()))
	hours := c.Hours(q, zone.OrUTC)
	row.Closed, row.OpensAt = !hours.OpenAt(now), opensAt(hours, now)
	if o := c.Queue(q).GetOverride(); o.At(now) {
		row.ByHand = &protocol.ByHand{Open: o.Open, Until: o.Until, Say: o.Say}
		if by := id.FromBytes(o.By); c.Principal(by) != nil {
			row.ByHand.By = new(wire.Named(by, c))
		}
	}
	if at := hours.NextBegin(now); !at.IsZero() {
		row.BeginsAt = at.UnixMilli()
	}
	return row
}

// late returns the number of conversations whose first wait was too long, including those that have been waiting since before the
// given time. The digest of a long queue contains only every nth conversation, so the result is an estimate there.
func late(d *que.Digest, since time.Time) int {
	n, last := int(d.GetLate()), len(d.GetFirst())
	waits := func(r *conv.Rank) bool { return !r.GetAgain() && r.GetSinceMs() < since.UnixMilli() }
	for _, e := range d.GetFirst() {
		if waits(e.Rank) {
			n++
		}
	}
	for _, m := range d.GetMarks() {
		if waits(m.Rank) {
			n += int(m.Position) - last
		}
		last = int(m.Position)
	}
	return n
}

// queuesFrame returns a push with the changes of queues after a round, sorted by name, or nil if there are none. The round 0 stands for a
// first push.
func (s *boardState) queuesFrame(k queuesKey, after uint64) []byte {
	all := after == 0
	p, changed := protocol.QueuesPush{Queues: []protocol.QueueRow{}, All: all && k.form.Short}, false
	for entry := range slices.Chunk([]byte(k.access), len(id.ID{})+1) {
		l, may := s.readQueue(id.ID(entry)), entry[len(entry)-1]
		isNew := l.changedAfter(after, k.form)
		changed = changed || isNew
		if row := l.row; !k.form.Short || isNew {
			row.ReadOnly, row.Manages = may&takesQueue == 0, may&managesQueue != 0
			p.Queues = append(p.Queues, row)
		}
	}
	if !all && !changed {
		return nil
	}
	slices.SortFunc(p.Queues, func(x, y protocol.QueueRow) int { return cmp.Or(cmp.Compare(x.Name, y.Name), cmp.Compare(x.ID, y.ID)) })
	return encode(k.reader, s.config, "queues", p)
}
