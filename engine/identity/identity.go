// Package identity implements the identity entity: which contacts use one key, such as a normalised e-mail address. Its id
// is derived from the key, so there is one for each key without any lookup.
package identity

import (
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ctc"
	"parley/engine/msg/idn"
)

// maxContacts bounds the contacts of one key, because anybody can type any address as often as they like.
const maxContacts = 20

// State is the contacts that use one key. It implements entity.Machine; make it with New.
type State struct {
	contacts []id.ID // oldest first
	entered  []id.ID // the newest entered records, oldest first
	lease    *idn.Lease
	codes    []int64 // when the last verification codes were counted, oldest first
	unknown  []byte  // fields of a head row that a newer version wrote
}

// New returns a key without contacts.
func New() *State { return &State{} }

// Type describes identities to their host.
func Type() entity.Type {
	return entity.Type{
		Kind:      id.Identity,
		New:       func() entity.Machine { return New() },
		Command:   func() event.Message { return &idn.Command{} },
		Event:     func() event.Message { return &idn.Event{} },
		Reply:     func() event.Message { return &idn.Reply{} },
		HeadEvery: 1,
		EmptyView: func() event.Message { return &idn.View{} },
		View:      func(m entity.Machine, _ id.ID, _ *centre.Config) event.Message { return m.(*State).View() },
		Creates: func(cmd event.Message) bool {
			c, ok := cmd.(*idn.Command)
			return ok && (c.GetLink() != nil || c.GetClaim() != nil || c.GetLease() != nil || c.GetEnter() != nil ||
				c.GetCountCode() != nil)
		},
		Since: entity.SinceOf(&idn.Event{}, map[protoreflect.Name]uint32{
			"leased": LeaseSince, "entered": EnteredSince, "code_counted": centre.ToolsSince,
		}),
	}
}

// Decide links a contact. A repeated link changes nothing, and a full key adds no contact. Before EnteredSince it also tells
// the contacts of each other, because older nodes read that from the cards.
//
// Errors: entity.ErrForbidden, entity.ErrInvalid, entity.ErrUnknownCommand.
func (s *State) Decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	if in.Wake || in.Answered != nil {
		return entity.Outcome{}, nil
	}
	cmd, ok := in.Body.(*idn.Command)
	if c := cmd.GetClaim(); c != nil {
		return s.claim(id.FromBytes(c.Contact), in, env)
	}
	if c := cmd.GetLease(); c != nil {
		return s.takeLease(c, in, env)
	}
	if c := cmd.GetEnter(); c != nil {
		return s.enter(id.FromBytes(c.Contact), in, env)
	}
	if cmd.GetCountCode() != nil {
		return s.countCode(in, env)
	}
	if !ok || cmd.GetLink() == nil {
		return entity.Outcome{}, entity.ErrUnknownCommand
	}
	contact := id.FromBytes(cmd.GetLink().Contact)
	switch {
	case in.By.Kind != event.Actor_ENTITY:
		return entity.Outcome{}, entity.ErrForbidden
	case contact.IsZero():
		return entity.Outcome{}, entity.ErrInvalid
	}
	var told [][]byte
	if env.ClusterVersion < EnteredSince {
		told = s.others(contact)
	}
	out := entity.Outcome{Reply: &idn.Reply{Contacts: told}}
	if slices.Contains(s.contacts, contact) || len(s.contacts) >= maxContacts {
		return out, nil
	}
	out.Events = []entity.New{{Body: &idn.Event{Body: &idn.Event_Linked{Linked: &idn.Linked{Contact: contact.Bytes()}}}}}
	for _, other := range id.ListFromBytes(told) {
		out.Effects = append(out.Effects, entity.Send{
			Target: id.Ref{Kind: id.Contact, ID: other}, Subject: env.Self.ID,
			Body: &ctc.Command{Body: &ctc.Command_SameAs{SameAs: &ctc.SameAs{Contacts: [][]byte{contact.Bytes()}}}},
		})
	}
	return out, nil
}

// claim gives a key that identifies one customer, such as an id in a messaging channel, to the first contact that is named. The answer has
// that contact.
//
// Errors: entity.ErrForbidden, entity.ErrInvalid, entity.ErrClusterVersion.
func (s *State) claim(contact id.ID, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	switch {
	case in.By != event.System:
		return entity.Outcome{}, entity.ErrForbidden
	case contact.IsZero():
		return entity.Outcome{}, entity.ErrInvalid
	case env.ClusterVersion < 4:
		return entity.Outcome{}, entity.ErrClusterVersion
	case len(s.contacts) > 0:
		return entity.Outcome{Reply: &idn.Reply{Contacts: id.ListBytes(s.contacts)}}, nil
	}
	linked := &idn.Event{Body: &idn.Event_Linked{Linked: &idn.Linked{Contact: contact.Bytes()}}}
	return entity.Outcome{Events: []entity.New{{Body: linked}}, Reply: &idn.Reply{Contacts: [][]byte{contact.Bytes()}}}, nil
}

func (s *State) others(contact id.ID) [][]byte {
	var out [][]byte
	for _, c := range s.contacts {
		if c != contact {
			out = append(out, c.Bytes())
		}
	}
	return out
}

// Evolve applies one event.
func (s *State) Evolve(e *event.Event) {
	body, ok := e.Body.(*idn.Event)
	if !ok {
		return // erased
	}
	if l := body.GetLeased(); l != nil {
		s.lease = l
	}
	if body.GetCodeCounted() != nil {
		s.applyCodeCounted(e.At)
	}
	if l := body.GetEntered(); l != nil {
		s.applyEntered(id.FromBytes(l.Contact))
	}
	if c := id.FromBytes(body.GetLinked().GetContact()); !c.IsZero() && !slices.Contains(s.contacts, c) {
		s.contacts = append(s.contacts, c)
	}
}

// Wake returns zero: an identity has no deadlines.
func (s *State) Wake() time.Time { return time.Time{} }

// Dirty returns no rows: the head row has everything.
func (s *State) Dirty() []entity.Row { return nil }

// Head encodes the state.
func (s *State) Head() []byte {
	m := &idn.State{Contacts: s.others(id.ID{}), Lease: s.lease, Entered: id.ListBytes(s.entered), Codes: s.codes}
	m.ProtoReflect().SetUnknown(s.unknown)
	b, err := m.MarshalVT()
	if err != nil {
		panic("identity: encoding the head row: " + err.Error())
	}
	return b
}

// LoadHead reads what Head returned.
func (s *State) LoadHead(head []byte) error {
	var m idn.State
	if err := m.UnmarshalVT(head); err != nil {
		return fmt.Errorf("identity: head row: %w", err)
	}
	s.contacts, s.entered = id.ListFromBytes(m.Contacts), id.ListFromBytes(m.Entered)
	s.lease, s.codes = m.Lease, m.Codes
	s.unknown = m.ProtoReflect().GetUnknown()
	return nil
}

// LoadRow returns an error: an identity has only its head row.
func (s *State) LoadRow(rest, _ []byte, _ bool) error {
	return fmt.Errorf("identity: unknown row %q", rest)
}

// View lists the contacts that use the key.
func (s *State) View() *idn.View {
	return &idn.View{Contacts: id.ListBytes(s.contacts), Entered: id.ListBytes(s.entered)}
}
