package conversation

import (
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// Bounds of a state, which does not grow with the number of messages.
const (
	maxSessions = 16 // live sessions of the customer
	maxNotHeld  = 16 // reservations that are refused permanently; an agent asks once per lease, so the oldest is minutes old
	maxMarks    = 64 // participants with marks
	maxPriority = 4  // as in conv.Rank
	maxAwaiting = 50 // messages without a reply
)

// State is one conversation. It implements entity.Machine; make it with New.
type State struct {
	core
	marks map[string]mark // by participant; not changed by events

	dirtyMarks    bool
	dirtySessions map[id.ID]bool
}

// core is the part of a state that events determine. A decision works on a copy of it, and views share its messages, so slices and messages
// are replaced, never changed in place.
type core struct {
	fields           // generated from conv.State
	sessions []id.ID // live, sorted
	unknown  []byte  // fields of a head row of a newer version, kept when the row is rewritten
}

// search is a reservation that the conversation itself has requested from an agent. Zero r = none.
type search struct {
	r      id.ID
	agent  id.ID
	by     id.ID
	n      uint64
	forced bool
	how    conv.How
	until  int64
	action bool
}

func rankOf(m *conv.Rank) *conv.Rank {
	if m == nil {
		return &conv.Rank{}
	}
	return m
}

// reranked returns a changed copy of the rank.
func (c *core) reranked(change func(*conv.Rank)) *conv.Rank {
	r := event.Clone(c.rank)
	change(r)
	return r
}

// New returns a conversation that has not started.
func New() *State { return &State{rank: &conv.Rank{}} }

// Type describes conversations to their host.
func Type() entity.Type {
	return entity.Type{
		Kind:      id.Conversation,
		New:       func() entity.Machine { return New() },
		Command:   func() event.Message { return &conv.Command{} },
		Event:     func() event.Message { return &conv.Event{} },
		Reply:     func() event.Message { return &conv.Reply{} },
		HeadEvery: 32,
		EmptyView: func() event.Message { return &conv.View{} },
		View: func(m entity.Machine, self id.ID, _ *centre.Config) event.Message {
			v := m.(*State).View()
			v.Id = self.Bytes()
			return v
		},
		Connected: func(session id.ID) event.Message {
			return &conv.Command{Body: &conv.Command_Connected{Connected: &conv.Connected{Session: session.Bytes()}}}
		},
		Disconnected: func(session id.ID, gone time.Duration) event.Message {
			return &conv.Command{Body: &conv.Command_Disconnected{Disconnected: &conv.Disconnected{Session: session.Bytes(), GoneMs: gone.Milliseconds()}}}
		},
		Since:       entity.SinceOf(&conv.Event{}, eventsSince),
		Redact:      entity.Redact,
		IgnoresDone: ignoresDone,
		Creates: func(cmd event.Message) bool {
			c, ok := cmd.(*conv.Command)
			return ok && (c.GetStart() != nil || c.GetImport() != nil)
		},
	}
}

// Wake is the earliest deadline, zero when none is armed.
func (s *State) Wake() time.Time {
	ms := s.nextDeadline().at
	if ms == 0 {
		return time.Time{}
	}
	return time.UnixMilli(ms).UTC()
}

// waitDeadline is the end of the longest wait while the conversation is in the queue without an open offer. An agent who has an
// offer is not interrupted: if the time is over, the wait ends with the offer. Nor is an overflow that is being decided.
func (c *core) waitDeadline() int64 {
	if c.route != conv.Route_QUEUED || c.rank.GetWait().GetOverflowing() {
		return 0
	}
	return c.waitUntil
}

// Dormant reports whether further commands are unlikely, so that the host may remove the conversation from memory first.
func (s *State) Dormant() bool { return s.ended() }

// Inbox returns the inbox in which the conversation has started.
func (s *State) Inbox() id.ID { return s.inbox }

// ended reports whether the conversation is resolved or closed.
func (c *core) ended() bool {
	return c.status == conv.Status_RESOLVED || c.status == conv.Status_CLOSED
}

// byCustomer reports whether the customer caused an event or command. The effect of a contact counts as caused by its customer.
func (c *core) byCustomer(w event.Author) bool {
	return (w.IsCustomer() || w.Kind == event.Actor_ENTITY) && w.ID == c.contact
}
