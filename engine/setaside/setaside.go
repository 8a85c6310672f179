// Package setaside implements the entity that keeps the received e-mails which are in no conversation, and the senders that are always accepted.
package setaside

import (
	"crypto/sha256"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/asd"
	"parley/engine/rows"
)

// All names the only entity of this kind. Its id also names the folder of its files, so it is not zero.
var All = id.Ref{Kind: id.SetAside, ID: id.ID{15: 1}}

// Since is the cluster version that brings the entity.
const Since = 4

// Type describes the entity to its host.
func Type() entity.Type {
	return entity.Type{
		Kind:       id.SetAside,
		New:        func() entity.Machine { return New() },
		Command:    func() event.Message { return &asd.Command{} },
		Event:      func() event.Message { return &asd.Event{} },
		Reply:      func() event.Message { return &asd.Reply{} },
		HeadEvery:  1,
		Creates:    func(event.Message) bool { return false },
		Configured: func(_ *centre.Config, i id.ID) bool { return i == All.ID },
		Since:      entity.SinceOf(&asd.Event{}, map[protoreflect.Name]uint32{"added": Since, "removed": Since, "expired": Since, "sender_added": Since}),
		Redact:     entity.Redact,
	}
}

// State is all set-aside e-mails. It implements entity.Machine; make it with New. Its messages are replaced and never changed, so replies
// can share them.
type State struct {
	*rows.Store
	mails    map[id.ID]*asd.Mail
	senders  map[id.ID]*asd.Sender
	expireAt int64
}

// Prefixes of the rows.
const (
	rowMail   = "m"
	rowSender = "s"
)

// New returns an entity without e-mails.
func New() *State {
	s := &State{mails: map[id.ID]*asd.Mail{}, senders: map[id.ID]*asd.Sender{}}
	s.Store = rows.NewStore("setaside",
		rows.TableOf(rowMail, func(i id.ID) *asd.Mail { return s.mails[i] }, func(i id.ID, m *asd.Mail) { s.mails[i] = m }),
		rows.TableOf(rowSender, func(i id.ID) *asd.Sender { return s.senders[i] }, func(i id.ID, m *asd.Sender) { s.senders[i] = m }),
	)
	return s
}

// Evolve applies one event.
func (s *State) Evolve(e *event.Event) {
	body, _ := e.Body.(*asd.Event)
	switch b := body.GetBody().(type) {
	case *asd.Event_Added:
		m := proto.CloneOf(b.Added)
		m.At, m.Seq = e.At.UnixMilli(), e.Seq
		s.mails[id.FromBytes(m.Id)] = m
		s.Touch(rowMail, id.FromBytes(m.Id))
		if s.expireAt == 0 {
			s.expireAt = nextMidnight(e.At)
		}
	case *asd.Event_SenderAdded:
		m := proto.CloneOf(b.SenderAdded)
		m.At, m.Seq = e.At.UnixMilli(), e.Seq
		s.senders[id.FromBytes(m.Id)] = m
		s.Touch(rowSender, id.FromBytes(m.Id))
	case *asd.Event_Removed:
		for _, i := range id.ListFromBytes(b.Removed.Mails) {
			s.mails[i] = &asd.Mail{Id: i.Bytes(), At: s.mails[i].GetAt(), Removed: true, Ticket: b.Removed.Ticket}
			s.Touch(rowMail, i)
		}
		for _, i := range id.ListFromBytes(b.Removed.Senders) {
			delete(s.senders, i)
			s.Touch(rowSender, i)
		}
	case *asd.Event_Expired:
		for _, i := range id.ListFromBytes(b.Expired.Mails) {
			delete(s.mails, i)
			s.Touch(rowMail, i)
		}
		s.expireAt = b.Expired.Next
	}
}

func nextMidnight(t time.Time) int64 {
	return t.Truncate(24 * time.Hour).Add(24 * time.Hour).UnixMilli()
}

// senderID returns the id that the sender of an e-mail has if its inbox always accepts it.
func senderID(m *asd.Mail) id.ID {
	if m.Address == "" || len(m.Contacts) == 0 {
		return id.ID{}
	}
	sum := sha256.Sum256([]byte(string(m.Inbox) + string(m.Contacts[0])))
	return id.FromBytes(sum[:len(id.ID{})])
}

// Wake returns when the e-mails whose time is over are removed.
func (s *State) Wake() time.Time {
	if s.expireAt == 0 {
		return time.Time{}
	}
	return time.UnixMilli(s.expireAt).UTC()
}

// Head encodes what is in no other row.
func (s *State) Head() []byte { return s.EncodeHead(&asd.Head{ExpireAt: s.expireAt}) }

// LoadHead reads what Head returned.
func (s *State) LoadHead(head []byte) error {
	var m asd.Head
	err := s.DecodeHead(head, &m)
	s.expireAt = m.ExpireAt
	return err
}
