// Package queue implements the queue entity: which conversations wait, and in which order.
package queue

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"maps"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/que"
	"parley/engine/order"
	"parley/engine/routing"
)

const (
	maxDepartures = 1024 // number of remembered departures, so that a late copy of Enqueue does not bring a conversation back
	maxRecent     = 20   // number of assignments from which the time per assignment is calculated
	maxExclusions = 64   // maximum number of agents excluded for one conversation
)

// Machine is the state of one queue. Each waiting conversation and each remembered departure is a row.
type Machine struct {
	head           *que.Head
	waiting        map[id.ID]*routing.Waiting    // Queue is not set, because a machine does not know its own id
	waitingInOrder *order.List[*routing.Waiting] // without unattended
	unattended     *order.List[*routing.Waiting] // those that an agent has and does not answer (T20)
	left           map[id.ID]uint64              // highest attempt that is known to have left
	slots          map[uint16]*que.Left          // the last departures, by slot
	dirty          map[string]struct{}
}

// Row keys consist of one byte for the kind, followed by the identifier of the row.
const (
	rowWaiting = 'w' // followed by the conversation
	rowLeft    = 'x' // followed by the slot, two bytes
)

// New returns an empty queue.
func New() *Machine {
	return &Machine{
		head:           &que.Head{},
		waiting:        map[id.ID]*routing.Waiting{},
		waitingInOrder: order.New((*routing.Waiting).Compare),
		unattended:     order.New((*routing.Waiting).Compare),
		left:           map[id.ID]uint64{},
		slots:          map[uint16]*que.Left{},
		dirty:          map[string]struct{}{},
	}
}

// Type describes queues to their host. A queue exists as soon as it is configured, so any command may be its first.
func Type() entity.Type {
	return entity.Type{
		Kind:       id.Queue,
		New:        func() entity.Machine { return New() },
		Command:    func() event.Message { return &que.Command{} },
		Event:      func() event.Message { return &que.Event{} },
		Reply:      func() event.Message { return &que.Reply{} },
		HeadEvery:  1,
		Configured: func(c *centre.Config, i id.ID) bool { return c.Queue(i) != nil },
		EmptyView:  func() event.Message { return &que.Digest{} },
		View:       func(m entity.Machine, self id.ID, _ *centre.Config) event.Message { return m.(*Machine).Digest(self) },
		ViewEvery:  1500 * time.Millisecond,
		Routing:    entity.HoldsQueue,
		Since:      since,
		Creates:    func(event.Message) bool { return true },

		Publication: publication,
	}
}

// publication sends no events. Every gateway follows every queue, and needs only the digest.
func publication(body event.Message, _ uint32) entity.Publication {
	if m, _ := body.(*que.Event); m.GetStaffingChanged() != nil {
		return entity.InViewNow // customers are told whether anybody is there
	}
	return entity.InNextView
}

// Wake returns zero. The longest wait is a deadline of the conversation, and the end of an exclusion is handled by the
// distributor.
func (m *Machine) Wake() time.Time { return time.Time{} }

// Dirty returns the changed rows in key order.
func (m *Machine) Dirty() []entity.Row {
	rows := make([]entity.Row, 0, len(m.dirty))
	for _, k := range slices.Sorted(maps.Keys(m.dirty)) {
		rows = append(rows, entity.Row{Rest: []byte(k), Value: m.row(k)})
	}
	clear(m.dirty)
	return rows
}

func (m *Machine) row(key string) []byte {
	if key[0] == rowWaiting {
		w := m.waiting[id.FromBytes([]byte(key[1:]))]
		if w == nil {
			return nil
		}
		return entity.EncodeRow(w.Entry)
	}
	return entity.EncodeRow(m.slots[binary.BigEndian.Uint16([]byte(key[1:]))])
}

// Head encodes the part of the state that is not stored in rows.
func (m *Machine) Head() []byte { return entity.EncodeRow(m.head) }

// LoadHead restores the result of Head.
func (m *Machine) LoadHead(head []byte) error { return m.head.UnmarshalVT(head) }

// LoadRow restores a row that Dirty returned.
func (m *Machine) LoadRow(rest, value []byte, _ bool) error {
	switch {
	case len(rest) == 17 && rest[0] == rowWaiting:
		row := &que.Entry{}
		if err := row.UnmarshalVT(value); err != nil {
			return fmt.Errorf("queue: row: %w", err)
		}
		m.put(routing.NewWaiting(id.ID{}, row))
	case len(rest) == 3 && rest[0] == rowLeft:
		row := &que.Left{}
		if err := row.UnmarshalVT(value); err != nil {
			return fmt.Errorf("queue: row: %w", err)
		}
		m.slots[binary.BigEndian.Uint16(rest[1:])] = row
		c := id.FromBytes(row.Conversation)
		m.left[c] = max(m.left[c], row.N)
	default:
		return fmt.Errorf("queue: unknown row %x", bytes.Clone(rest))
	}
	return nil
}

// put adds a waiting conversation and replaces its earlier attempt.
func (m *Machine) put(w routing.Waiting) {
	if old := m.waiting[w.Conversation]; old != nil {
		m.listOf(old).Delete(old)
	}
	m.waiting[w.Conversation] = &w
	m.listOf(&w).Insert(&w)
}

func (m *Machine) listOf(w *routing.Waiting) *order.List[*routing.Waiting] {
	if w.Unattended() {
		return m.unattended
	}
	return m.waitingInOrder
}
