// Package entity defines the interface between a state machine and its host.
package entity

import (
	"fmt"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
)

// Version is the cluster version of this build: the newest kinds of events it may write. Code that needs a later version than 1 compares
// Env.ClusterVersion with the number of the version that brought its events or fields: 2 agents' push subscriptions, 3 the rest of
// release 0.2.0, 4 release 0.3.0, 5 release 0.4.0, 6 release 0.5.0, 7 release 0.6.0, 8 what came after it.
const Version = 8

// Input is one input to a decision: a client's command, an effect of another entity, the verdict on an own effect, or a wake-up.
type Input struct {
	By    event.Author
	Key   id.ID         // the client's key, zero = none
	Cause event.Source  // the effect this is, zero = none
	Body  event.Message // the entity's Command; nil for Answered and Wake

	Answered *Answered // the verdict on an own effect
	Wake     bool      // a deadline may have passed
	Receipt  []byte    // Outcome.Receipt of the decision that has already accepted this command; nil = it is new
}

// Answered is the verdict on an effect this entity sent.
type Answered struct {
	Seq    uint64 // of the effect
	Effect Send   // as it was sent
	Code   Code   // empty = done. CodeParked: not delivered for a minute, counted, and retried by an operator
	Detail string
	Reply  []byte // encoded Reply of the target
}

// Send is an effect in memory, before it is written to the log and after it was read.
type Send struct {
	Target  id.Ref
	Subject id.ID
	Body    event.Message // the target's Command
}

// Env is what a decision may use beside the state. Nothing in it changes during the decision.
type Env struct {
	Self           id.Ref
	Now            time.Time // UTC, milliseconds; before the entity's last event only when that was written by a clock that was ahead
	NewID          func() id.ID
	Derive         func(purpose string, value []byte) id.ID // the cluster's HMAC: the same value gives the same id on every node
	Number         func() uint64                            // next number people see (k x shards + shard); conversations only
	Config         *centre.Config
	Zone           func(name string) *time.Location // a time zone, UTC for an unknown name; nil = every name is unknown
	ClusterVersion uint32
	Seq            uint64 // of the entity's last event
	NextEffect     uint64 // seq the first effect of this outcome will get
	Outage         Outage
}

// Location returns a time zone, or UTC for an unknown name.
func (e *Env) Location(name string) *time.Location {
	if e.Zone == nil {
		return time.UTC
	}
	return e.Zone(name)
}

// LocalTime is the present time in the centre's time zone.
func (e *Env) LocalTime() time.Time { return e.Now.In(e.Location(e.Config.Settings.GetZone())) }

// Hours returns the business hours of a queue.
func (e *Env) Hours(queue id.ID) centre.Hours { return e.Config.Hours(queue, e.Location) }

// clockSlack is how much later than its longest length a deadline may be before it counts as set by a wrong clock.
const clockSlack = time.Minute

// TooFar reports whether a deadline (unix milliseconds, 0 = none) is later than its length allows. It was then set while the
// clock was ahead, and would come too late.
func (e *Env) TooFar(deadline int64, longest time.Duration) bool {
	return deadline > e.Now.Add(longest+clockSlack).UnixMilli()
}

// New is an event to be appended. The host sets seq, public number, time and cause, and actor and key unless they are given
// here.
type New struct {
	Body event.Message
	Pub  bool         // customers may see it: it gets the next public number
	By   event.Author // its actor when that is not the sender of the input: the contact sends the customer's first message; zero = the sender
	Key  id.ID        // the client's key of that action; zero = the input's, unless a rule acts
	Past *Past        // of an imported event
}

// Past is the original time of an imported event, in unix milliseconds, and its mark.
type Past struct {
	At       int64
	Imported *event.Imported
}

// Stamp makes an event an imported one, unless p is nil.
func (p *Past) Stamp(e *event.Event) {
	if p != nil {
		e.At, e.Imported = time.UnixMilli(p.At).UTC(), p.Imported
	}
}

// Outcome is the result of a decision. An outcome without events, effects and reply means only that the command was accepted.
type Outcome struct {
	Events  []New
	Effects []Send
	Reply   event.Message // to the sender; nil = done, without a reply
	// Await is the effect (Env.NextEffect + index) whose verdict the answer waits for; 0 = answer now. The answer is then
	// the Reply of the decision on that verdict, or a refusal with the verdict's code.
	Await uint64
	// Receipt is stored with the client's key in place of an awaited answer, so the verdict "done" needs no entry in the log. If the
	// command is repeated after the entity was loaded again, Decide gets the receipt and must obtain the answer without executing the
	// command. It needs cluster version 4.
	Receipt []byte
}

// Row is one row of an entity's state, put or (Value nil) deleted. Rest empty = the head row.
// A row with Session set is in the sub-range that is scanned when a shard opens.
type Row struct {
	Rest    []byte
	Value   []byte
	Session bool
}

// EncodeRow encodes the value of a row or a head row. A nil message gives nil, which deletes the row. vtprotobuf encodes all valid
// messages, so an error is a fault in the program.
func EncodeRow(m event.Message) []byte {
	data, err := m.MarshalVT()
	if err != nil {
		panic(fmt.Sprintf("entity: row %T does not encode: %v", m, err))
	}
	return data
}

// Machine is the state machine of one entity. Decide does not change it. Evolve changes it and never fails, and everything
// else is derived from the state. A state that was loaded from rows and events equals one that replayed all events.
type Machine interface {
	// Decide handles an input. A refusal is a *Refusal and changes nothing.
	Decide(in Input, env *Env) (Outcome, error)
	// Evolve applies one event. The host passes no unknown kinds.
	Evolve(e *event.Event)
	// Wake returns the earliest deadline in the state, zero = none.
	Wake() time.Time
	// Dirty returns the rows, without the head row, that events have changed since the last call.
	Dirty() []Row
	// Head encodes everything that is in no other row. The host writes it as HeadEvery says.
	Head() []byte
	// LoadHead and LoadRow rebuild a state from rows; LoadHead comes first and is left out when there is none.
	LoadHead(head []byte) error
	LoadRow(rest, value []byte, session bool) error
}

// Routing is the part of a kind of entity in the distribution of conversations.
type Routing uint8

// The parts.
const (
	NotRouted   Routing = iota
	HoldsQueue          // its events tell which conversations wait
	ServesQueue         // its state tells what an agent can take
)

// Publication is the set of ways in which the subscribers of an entity learn of an event.
type Publication uint8

// The ways of a Publication.
const (
	AsEvent    Publication = 1 << iota // they get the event; all events of a kind of entity are sent, or none
	InNextView                         // they get a view within Type.ViewEvery
	InViewNow                          // they get a view at once
)

// Type describes a kind of entity to its host.
type Type struct {
	Kind      id.Kind
	New       func() Machine
	Command   func() event.Message // empty Command
	Event     func() event.Message // empty Event
	Reply     func() event.Message // empty Reply
	HeadEvery int                  // events between two head rows; 1 = in each batch
	// Creates reports whether a command may be the first of an entity; every other one is refused while it has no event (unknown id).
	// Never nil.
	Creates func(cmd event.Message) bool
	// Configured reports whether the configuration has an entity of this kind, which then exists before its first event.
	// nil: entities exist from their first event on.
	Configured func(c *centre.Config, i id.ID) bool

	// View makes the view that readers and subscribers get; it shares nothing with the machine that changes later. nil: the
	// machine's own View method, if it has one. EmptyView is one to decode into; nil: the kind has no view on other nodes.
	View      func(m Machine, self id.ID, c *centre.Config) event.Message
	EmptyView func() event.Message
	ViewEvery time.Duration // at most this often a view follows events; 0 = subscribers get events alone
	Awaited   bool          // it can be subscribed to before its first event, and the subscription begins with EmptyView

	// Publication returns how subscribers learn of an event, or of an unknown one if body is nil. Without it they get
	// each event, and the next view if there is a ViewEvery.
	Publication func(body event.Message, clusterVersion uint32) Publication

	// Connected and Disconnected make the commands that tell an entity of a client's session that lives, or was lost some time
	// ago. nil: the kind has no sessions.
	Connected    func(session id.ID) event.Message
	Disconnected func(session id.ID, gone time.Duration) event.Message

	// IgnoresDone reports whether the verdict "done" on an effect of this kind of entity decides nothing in any state. The host then
	// finishes the effect without the entity. Refusals are always passed on. No outcome may await such an effect. nil: there is none.
	IgnoresDone func(Send) bool

	// NamesConversations says that Env.NewID gives new conversations their ids. The host then chooses their shards.
	NamesConversations bool

	Routing Routing // what the distributors of pools learn from this kind

	// Redact removes all that people wrote, and what identifies a customer, from the body of an event. What is left leads to the same
	// state, apart from these texts. nil: the events of this kind are never erased.
	Redact func(body event.Message)

	// Since is the cluster version that introduced a kind of event, 0 for one that this build does not know. nil: 1 for every
	// kind of Event's oneof.
	Since func(kind uint32) uint32
}
