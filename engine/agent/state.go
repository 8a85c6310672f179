// Package agent implements the agent entity: presence, sign-in, and the reservations of the agent's capacity.
package agent

import (
	"bytes"
	"fmt"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
)

// Limits of an agent's state. Each map below has one.
const (
	maxReservations = 200 // enough for any person, and few enough to end all of them in one batch
	maxSessions     = 64
	maxTokens       = 20
	maxLinks        = 20
	maxRemembered   = 256 // releases that arrived before their reservation
	maxDone         = 50
)

// Machine is the state of one agent. Everything except the head is stored in rows. The first byte of a row's key is its kind.
type Machine struct {
	head         *agt.Head
	reservations map[id.ID]*agt.Reservation
	sessions     map[id.ID]*agt.Session
	remembered   map[id.ID]*agt.ReleasedUnknown
	expected     map[id.ID]*agt.Expected // waiting conversations that this agent had before
	tokens       map[string]*agt.Token
	links        map[string]*agt.Link
	push         map[string]*agt.PushSubscription // by token hash
	done         map[byte]*agt.Done               // ring buffer of maxDone entries, indexed by head.Done
	mentions     map[id.ID]*agt.Mention           // by conversation
	password     *agt.PasswordSet
	secondFactor *agt.SecondFactor
	dirty        map[string]struct{} // keys of the rows that changed since the last call of Dirty
}

// Row keys consist of one byte for the kind, followed by the identifier of the row.
const (
	rowReservation  = 'r'
	rowSession      = 's'
	rowRemembered   = 'u'
	rowExpected     = 'e'
	rowToken        = 't'
	rowLink         = 'l'
	rowDone         = 'd'
	rowPassword     = 'p'
	rowSecondFactor = 'f'
	rowPush         = 'n'
	rowMention      = 'm'
)

// New returns an agent without events, who is offline.
func New() *Machine {
	return &Machine{
		head:         &agt.Head{},
		reservations: map[id.ID]*agt.Reservation{},
		sessions:     map[id.ID]*agt.Session{},
		remembered:   map[id.ID]*agt.ReleasedUnknown{},
		expected:     map[id.ID]*agt.Expected{},
		tokens:       map[string]*agt.Token{},
		links:        map[string]*agt.Link{},
		push:         map[string]*agt.PushSubscription{},
		done:         map[byte]*agt.Done{},
		mentions:     map[id.ID]*agt.Mention{},
		dirty:        map[string]struct{}{},
	}
}

// Type describes agents to their host. An agent exists as soon as it is configured, so any command may be its first.
// An API key has an entity of this kind too, which records nothing but what its program did (noteAuditAction).
func Type() entity.Type {
	return entity.Type{
		Kind:       id.Agent,
		New:        func() entity.Machine { return New() },
		Command:    func() event.Message { return &agt.Command{} },
		Event:      func() event.Message { return &agt.Event{} },
		Reply:      func() event.Message { return &agt.Reply{} },
		HeadEvery:  1,
		Configured: func(c *centre.Config, i id.ID) bool { return c.Principal(i) != nil },
		EmptyView:  func() event.Message { return &agt.View{} },
		View:       func(m entity.Machine, self id.ID, c *centre.Config) event.Message { return m.(*Machine).View(self, c) },
		ViewEvery:  250 * time.Millisecond,
		Connected: func(session id.ID) event.Message {
			return &agt.Command{Body: &agt.Command_Connected{Connected: &agt.Connected{Session: session.Bytes()}}}
		},
		Disconnected: func(session id.ID, gone time.Duration) event.Message {
			return &agt.Command{Body: &agt.Command_Disconnected{Disconnected: &agt.Disconnected{Session: session.Bytes(), GoneMs: gone.Milliseconds()}}}
		},
		Routing: entity.ServesQueue,
		Creates: func(event.Message) bool { return true },
		Since:   since,

		IgnoresDone: ignoresDone,
		Publication: publication,
	}
}

// Wake returns the earliest of these times: the end of the grace period, the end of a call or of a wrap-up, and the time at which to
// ask a conversation about a reservation that was not confirmed.
func (m *Machine) Wake() time.Time {
	first := m.head.GraceUntil
	if until := m.head.Call.GetUntil(); until > 0 && (first == 0 || until < first) {
		first = until
	}
	for _, r := range m.reservations {
		if !r.Confirmed && (first == 0 || r.Until < first) {
			first = r.Until
		}
	}
	for _, w := range m.head.WrapUps {
		if first == 0 || w.Until < first {
			first = w.Until
		}
	}
	if first == 0 {
		return time.Time{}
	}
	return time.UnixMilli(first).UTC()
}

// touch marks the row of a key as changed.
func (m *Machine) touch(kind byte, key []byte) {
	m.dirty[string(kind)+string(key)] = struct{}{}
}

// Dirty returns the changed rows in key order.
func (m *Machine) Dirty() []entity.Row {
	keys := sortedKeys(m.dirty)
	rows := make([]entity.Row, 0, len(keys))
	for _, k := range keys {
		rows = append(rows, entity.Row{Rest: []byte(k), Value: m.row(k), Session: k[0] == rowSession || k[0] == rowPush})
	}
	clear(m.dirty)
	return rows
}

// row returns the encoded row of a key, or nil if there is none.
func (m *Machine) row(key string) []byte {
	rest := key[1:]
	switch key[0] {
	case rowReservation:
		return entity.EncodeRow(m.reservations[id.FromBytes([]byte(rest))])
	case rowSession:
		return entity.EncodeRow(m.sessions[id.FromBytes([]byte(rest))])
	case rowRemembered:
		return entity.EncodeRow(m.remembered[id.FromBytes([]byte(rest))])
	case rowExpected:
		return entity.EncodeRow(m.expected[id.FromBytes([]byte(rest))])
	case rowToken:
		return entity.EncodeRow(m.tokens[rest])
	case rowLink:
		return entity.EncodeRow(m.links[rest])
	case rowDone:
		return entity.EncodeRow(m.done[rest[0]])
	case rowPush:
		return entity.EncodeRow(m.push[rest])
	case rowSecondFactor:
		return entity.EncodeRow(m.secondFactor)
	case rowMention:
		return entity.EncodeRow(m.mentions[id.FromBytes([]byte(rest))])
	default:
		return entity.EncodeRow(m.password)
	}
}

// Head encodes the part of the state that is not stored in rows.
func (m *Machine) Head() []byte { return entity.EncodeRow(m.head) }

// LoadHead restores the result of Head.
func (m *Machine) LoadHead(head []byte) error { return m.head.UnmarshalVT(head) }

// LoadRow restores a row that Dirty returned.
func (m *Machine) LoadRow(rest, value []byte, _ bool) error {
	if len(rest) == 0 {
		return fmt.Errorf("agent: row without a key")
	}
	kind, key := rest[0], bytes.Clone(rest[1:])
	switch kind {
	case rowReservation:
		return load(m.reservations, id.FromBytes(key), value)
	case rowSession:
		return load(m.sessions, id.FromBytes(key), value)
	case rowRemembered:
		return load(m.remembered, id.FromBytes(key), value)
	case rowExpected:
		return load(m.expected, id.FromBytes(key), value)
	case rowToken:
		return load(m.tokens, string(key), value)
	case rowLink:
		return load(m.links, string(key), value)
	case rowPush:
		return load(m.push, string(key), value)
	case rowMention:
		return load(m.mentions, id.FromBytes(key), value)
	case rowDone:
		if len(key) != 1 {
			return fmt.Errorf("agent: slot of %d bytes", len(key))
		}
		return load(m.done, key[0], value)
	case rowSecondFactor:
		m.secondFactor = &agt.SecondFactor{}
		return m.secondFactor.UnmarshalVT(value)
	case rowPassword:
		m.password = &agt.PasswordSet{}
		return m.password.UnmarshalVT(value)
	default:
		return fmt.Errorf("agent: unknown row %q", kind)
	}
}

func load[K comparable, T any, M interface {
	*T
	event.Message
}](into map[K]M, key K, value []byte) error {
	row := M(new(T))
	if err := row.UnmarshalVT(value); err != nil {
		return fmt.Errorf("agent: row: %w", err)
	}
	into[key] = row
	return nil
}
