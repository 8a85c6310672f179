// Package event defines the envelope of the events in the log, and its encoding.
package event

import (
	"errors"
	"fmt"
	"time"

	"google.golang.org/protobuf/encoding/protowire"

	"parley/engine/id"
)

// Message is implemented by the generated bodies of events, commands, replies and rows.
type Message interface {
	MarshalVT() ([]byte, error)
	UnmarshalVT([]byte) error
	SizeVT() int
}

// Event is one event in memory. Body is the entity's Event message (its oneof). Erased is why its text was erased; Body then has what is
// left, or is nil if nothing is.
type Event struct {
	Seq     uint64
	Pub     uint64 // public number, 0 = not public
	At      time.Time
	Kind    uint32
	Version uint32
	By      Author
	Key     id.ID
	Cause   Source
	Body    Message
	Erased  string

	Imported *Imported // nil = it has happened in this centre
}

// Author is who caused an event: a customer, an agent, a program, a bot, a rule, an entity or the system. The zero value is nobody.
type Author struct {
	Kind Actor_Kind
	ID   id.ID
}

// Source identifies an effect by its source entity and number. Zero = none.
type Source struct {
	Ref id.Ref
	Seq uint64
}

// System is the actor behind timers and limits.
var System = Author{Kind: Actor_SYSTEM}

// Customer is a contact as an actor.
func Customer(contact id.ID) Author { return Author{Kind: Actor_CUSTOMER, ID: contact} }

// Agent is an agent as an actor.
func Agent(agent id.ID) Author { return Author{Kind: Actor_AGENT, ID: agent} }

// Program is the holder of an API key as an actor.
func Program(key id.ID) Author { return Author{Kind: Actor_PROGRAM, ID: key} }

// Bot is a bot as an actor.
func Bot(bot id.ID) Author { return Author{Kind: Actor_BOT, ID: bot} }

// Rule is a rule as an actor.
func Rule(rule id.ID) Author { return Author{Kind: Actor_RULE, ID: rule} }

// Entity is an entity whose effect acts.
func Entity(r id.Ref) Author { return Author{Kind: Actor_ENTITY, ID: r.ID} }

// IsCustomer reports whether the contact acts.
func (a Author) IsCustomer() bool { return a.Kind == Actor_CUSTOMER }

// IsAgent reports whether an agent acts.
func (a Author) IsAgent() bool { return a.Kind == Actor_AGENT }

// IsProgram reports whether a program acts with an API key.
func (a Author) IsProgram() bool { return a.Kind == Actor_PROGRAM }

// IsBot reports whether a bot acts.
func (a Author) IsBot() bool { return a.Kind == Actor_BOT }

// IsRule reports whether a rule acts.
func (a Author) IsRule() bool { return a.Kind == Actor_RULE }

// IsAutomatic reports whether a rule or a timer acts. Their messages answer nothing.
func (a Author) IsAutomatic() bool { return a.IsRule() || a.Kind == Actor_SYSTEM }

// IsStaff reports whether the author acts for the centre: an agent, a program, a bot or a rule.
func (a Author) IsStaff() bool { return a.IsAgent() || a.IsProgram() || a.IsBot() || a.IsRule() }

// ErrBroken is returned for bytes that are not an event.
var ErrBroken = errors.New("event: broken encoding")

// KindOf reads the field number of a oneof message from its encoding: the number of the event or command. 0 = none.
func KindOf(body []byte) uint32 {
	n, _, l := protowire.ConsumeTag(body)
	if l < 0 {
		return 0
	}
	return uint32(n)
}

// Masked is the value of Erased for an event of which only a part was erased. The rest of its text is still valid.
const Masked = "in part"

// Outdated is the reason of an erasure that masks the copies of values that were replaced.
const Outdated = "outdated"

// IsTombstone reports whether all text of the event is erased.
func (e *Event) IsTombstone() bool { return e.Erased != "" && e.Erased != Masked }

// Encode encodes an event for the log, and sets its Kind.
func Encode(e *Event) ([]byte, error) { return EncodeSince(e, nil) }

// EncodeSince is Encode for an event that is written for the first time. Its Version is the one that since returns for its
// kind; when since is nil, it is not changed.
func EncodeSince(e *Event, since func(kind uint32) uint32) ([]byte, error) {
	env := Envelope{Seq: e.Seq, Pub: e.Pub, At: e.At.UnixMilli(), Kind: e.Kind, Version: e.Version, Key: bytesOf(&e.Key), Erased: e.Erased, Imported: e.Imported}
	if e.By != (Author{}) {
		env.Actor = &Actor{Kind: e.By.Kind, Id: bytesOf(&e.By.ID)}
	}
	if e.Cause.Seq != 0 {
		env.Cause = &Cause{Kind: uint32(e.Cause.Ref.Kind), Id: bytesOf(&e.Cause.Ref.ID), Seq: e.Cause.Seq}
	}
	if e.Body != nil {
		body, err := e.Body.MarshalVT()
		if err != nil {
			return nil, fmt.Errorf("event %d: %w", e.Seq, err)
		}
		env.Body, env.Kind = body, KindOf(body)
		if since != nil {
			env.Version = since(env.Kind)
		}
		e.Kind, e.Version = env.Kind, env.Version
	}
	return env.MarshalVT()
}

// WrittenAt returns when the event was added to the log, in unix milliseconds.
func (x *Envelope) WrittenAt() int64 { return max(x.At, x.Imported.GetWrittenAt()) }

// bytesOf is ID.Bytes without a copy.
func bytesOf(i *id.ID) []byte {
	if i.IsZero() {
		return nil
	}
	return i[:]
}

// Decode decodes an event. body returns an empty message of the entity's Event type.
// Errors: ErrBroken.
func Decode(data []byte, body func() Message) (Event, error) {
	var env Envelope
	if err := env.UnmarshalVT(data); err != nil {
		return Event{}, fmt.Errorf("%w: %w", ErrBroken, err)
	}
	e := Event{Seq: env.Seq, Pub: env.Pub, At: time.UnixMilli(env.At).UTC(), Kind: env.Kind, Version: env.Version, Key: id.FromBytes(env.Key), Erased: env.Erased, Imported: env.Imported}
	if a := env.Actor; a != nil {
		e.By = Author{Kind: a.Kind, ID: id.FromBytes(a.Id)}
	}
	if c := env.Cause; c != nil {
		e.Cause = Source{Ref: id.Ref{Kind: id.Kind(c.Kind), ID: id.FromBytes(c.Id)}, Seq: c.Seq}
	}
	if env.Erased != "" && len(env.Body) == 0 {
		return e, nil
	}
	m := body()
	if err := m.UnmarshalVT(env.Body); err != nil {
		return Event{}, fmt.Errorf("event %d of kind %d: %w: %w", env.Seq, env.Kind, ErrBroken, err)
	}
	e.Body = m
	return e, nil
}

// Clone returns a deep copy of a message that is not nil. Encoding and decoding it is several times faster than proto.Clone, which uses
// reflection. vtprotobuf encodes all valid messages, so an error is a fault in the program.
func Clone[T any, M interface {
	*T
	Message
}](m M) M {
	c := M(new(T))
	data, err := m.MarshalVT()
	if err == nil {
		err = c.UnmarshalVT(data)
	}
	if err != nil {
		panic(fmt.Sprintf("event: %T is not copied: %v", m, err))
	}
	return c
}
