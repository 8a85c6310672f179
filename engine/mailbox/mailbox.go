// Package mailbox implements the mailbox entity: how far the e-mail account of an inbox has been read, which messages were left out, and why it
// cannot be read. It has the id of the inbox, and the node that leads its shard reads the account. The account itself is part of the configuration.
package mailbox

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/mbx"
)

// State is the position of one mailbox. It implements entity.Machine; make it with New.
type State struct{ m *mbx.State }

// New returns a mailbox that was never read.
func New() *State { return &State{m: &mbx.State{}} }

// Type describes mailboxes to their host. The configuration decides which exist.
func Type() entity.Type {
	return entity.Type{
		Kind:       id.Mailbox,
		New:        func() entity.Machine { return New() },
		Command:    func() event.Message { return &mbx.Command{} },
		Event:      func() event.Message { return &mbx.Event{} },
		Reply:      func() event.Message { return &mbx.Reply{} },
		HeadEvery:  1,
		Creates:    func(event.Message) bool { return false },
		Configured: func(c *centre.Config, i id.ID) bool { return c.Mailboxes[i] != nil },
		EmptyView:  func() event.Message { return &mbx.View{} },
		View:       func(m entity.Machine, _ id.ID, _ *centre.Config) event.Message { return m.(*State).View() },
	}
}

// Decide records trouble, or a later position. An earlier one in the same folder changes nothing.
//
// Errors: entity.ErrForbidden, entity.ErrInvalid, entity.ErrUnknownCommand.
func (s *State) Decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	if in.Wake || in.Answered != nil {
		return entity.Outcome{}, nil
	}
	cmd, _ := in.Body.(*mbx.Command)
	read, old := cmd.GetRead(), s.m.Position
	switch {
	case read == nil && cmd.GetTrouble() == nil:
		return entity.Outcome{}, entity.ErrUnknownCommand
	case in.By.Kind != event.Actor_SYSTEM:
		return entity.Outcome{}, entity.ErrForbidden
	case read == nil:
		return s.trouble(cmd.GetTrouble())
	case read.Validity == 0 && read.Account != "":
		return entity.Outcome{}, entity.Invalid("validity")
	case len(read.LeftOut.GetWhy()) > maxWhy:
		return entity.Outcome{}, entity.Invalid("left_out")
	case read.Tried != 0:
		if read.Account != old.GetAccount() || read.Validity != old.GetValidity() || !slices.ContainsFunc(s.m.LeftOut, heldAs(read.Tried)) {
			return entity.Outcome{}, nil
		}
		read = proto.CloneOf(read)
		read.Uid = old.GetUid()
	case read.Account == old.GetAccount() && read.Validity == old.GetValidity() && read.Uid <= old.GetUid():
		return entity.Outcome{}, nil
	}
	return entity.Outcome{Events: []entity.New{{Body: &mbx.Event{Body: &mbx.Event_Read{Read: read}}}}}, nil
}

// trouble records another reason why the mailbox cannot be read, or that there is none. It has lasted since the first one.
func (s *State) trouble(t *mbx.Trouble) (entity.Outcome, error) {
	switch {
	case len(t.Why) > maxWhy:
		return entity.Outcome{}, entity.Invalid("why")
	case t.Why == s.m.Trouble.GetWhy():
		return entity.Outcome{}, nil
	}
	t = &mbx.Trouble{Why: t.Why, Since: cmp.Or(s.m.Trouble.GetSince(), t.Since)}
	return entity.Outcome{Events: []entity.New{{Body: &mbx.Event{Body: &mbx.Event_Trouble{Trouble: t}}}}}, nil
}

// Limits of the messages that were left out.
const (
	maxLeftOut = 20
	MaxHeld    = 100   // the reader holds no more
	maxWhy     = 1_000 // bytes
)

func heldAs(uid uint32) func(*mbx.LeftOut) bool {
	return func(l *mbx.LeftOut) bool { return l.Held && l.Uid == uid }
}

// Evolve applies one event.
func (s *State) Evolve(e *event.Event) {
	body, _ := e.Body.(*mbx.Event)
	if t := body.GetTrouble(); t != nil {
		if s.m.Trouble = t; t.Why == "" {
			s.m.Trouble = nil
		}
	}
	p := body.GetRead()
	if p == nil {
		return
	}
	left := slices.Clone(s.m.LeftOut)
	if p.Account != s.m.Position.GetAccount() {
		left = nil
	}
	if p.Tried != 0 {
		left = slices.DeleteFunc(left, heldAs(p.Tried))
	}
	if p.Validity != s.m.Position.GetValidity() { // the messages have other numbers, and those of the last day are taken again
		left = slices.DeleteFunc(left, func(l *mbx.LeftOut) bool { return l.Held })
	}
	if p.LeftOut != nil {
		left = append(left, p.LeftOut)
	}
	final := 0
	for i := len(left) - 1; i >= 0; i-- {
		if left[i].Held {
			continue
		}
		if final++; final > maxLeftOut {
			left = slices.Delete(left, i, i+1)
		}
	}
	if len(left) == 0 {
		left = nil
	}
	s.m.LeftOut, s.m.Position = left, p
}

// Wake returns zero: a mailbox has no deadlines.
func (s *State) Wake() time.Time { return time.Time{} }

// Dirty returns no rows: the head row has everything.
func (s *State) Dirty() []entity.Row { return nil }

// Head encodes the state.
func (s *State) Head() []byte { return entity.EncodeRow(s.m) }

// LoadHead reads what Head returned.
func (s *State) LoadHead(head []byte) error {
	proto.Reset(s.m)
	return s.m.UnmarshalVT(head)
}

// LoadRow returns an error: a mailbox has only its head row.
func (s *State) LoadRow(rest, _ []byte, _ bool) error {
	return fmt.Errorf("mailbox: unknown row %q", rest)
}

// View returns the whole state.
func (s *State) View() *mbx.View {
	return &mbx.View{Position: s.m.Position, LeftOut: s.m.LeftOut, Trouble: s.m.Trouble}
}
