package queue

import (
	"encoding/binary"
	"slices"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/que"
	"parley/engine/routing"
)

// Evolve applies one event.
func (m *Machine) Evolve(e *event.Event) {
	m.head.Version = e.Seq
	body, ok := e.Body.(*que.Event)
	if !ok {
		return
	}
	switch ev := body.Body.(type) {
	case *que.Event_Waiting:
		w := ev.Waiting
		if w.First {
			m.head.BusySince = e.At.UnixMilli()
		}
		attempt := routing.Enqueued(id.ID{}, w)
		m.trackWait(attempt, w, e.At.UnixMilli())
		m.put(attempt)
		m.touch(id.FromBytes(w.Conversation))
	case *que.Event_OfferOut:
		c := id.FromBytes(ev.OfferOut.Conversation)
		if w := m.waiting[c]; w != nil {
			*w = w.WithOffer(ev.OfferOut)
			if !m.hadToWait(w, e.At.UnixMilli()) {
				w.EnteredAt = 0
			}
			m.touch(c)
		}
	case *que.Event_Left:
		m.leave(ev.Left, e.At.UnixMilli())
	case *que.Event_StaffingChanged:
		m.head.UnstaffedSince = 0
		if ev.StaffingChanged.Staffed {
			m.head.StaffedAt = e.At.UnixMilli()
		} else {
			m.head.UnstaffedSince = e.At.UnixMilli()
		}
	}
}

// leave removes a conversation and remembers its departure. Only live conversations that were waiting are counted.
func (m *Machine) leave(ev *que.Left, at int64) {
	c := id.FromBytes(ev.Conversation)
	if w := m.waiting[c]; w != nil {
		m.listOf(w).Delete(w)
		delete(m.waiting, c)
		m.touch(c)
		if !w.Aside() {
			m.count(w, ev, at)
		}
	}
	m.left[c] = max(m.left[c], ev.N)
	slot := uint16(m.head.Left % maxDepartures)
	if old := m.slots[slot]; old != nil {
		if o := id.FromBytes(old.Conversation); m.left[o] == old.N {
			delete(m.left, o)
		}
	}
	m.slots[slot] = ev
	m.head.Left++
	m.dirty[string(binary.BigEndian.AppendUint16([]byte{rowLeft}, slot))] = struct{}{}
}

// count counts each conversation once, by the event that ended its first wait. The assignments determine the time per assignment.
func (m *Machine) count(w *routing.Waiting, ev *que.Left, at int64) {
	if ev.Late {
		m.head.Late++
	}
	switch {
	case assigns(ev.Why):
		if !ev.Again {
			m.head.Assigned++
		}
		m.head.AssignedAt = appendRecent(m.head.AssignedAt, at)
		if ev.Took > 0 {
			m.head.Took = appendRecent(m.head.Took, ev.Took)
		}
		m.calibrate(w, ev.Took, at)
	case ev.Why == que.LeftWhy_ENDED && !ev.Again:
		m.head.Ended++
	}
}

// appendRecent appends a value to a list of the most recent values.
func appendRecent(all []int64, one int64) []int64 {
	if len(all) == maxRecent {
		all = slices.Delete(all, 0, 1)
	}
	return append(all, one)
}

func (m *Machine) touch(c id.ID) { m.dirty[string(rowWaiting)+string(c[:])] = struct{}{} }
