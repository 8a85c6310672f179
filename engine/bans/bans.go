// Package bans implements the bans entity: the customers, browsers and addresses that gateways refuse.
package bans

import (
	"bytes"
	"cmp"
	"net/netip"
	"slices"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ban"
	"parley/engine/rows"
)

// All names the only entity of this kind.
var All = id.Ref{Kind: id.Bans}

// Type describes bans to their host.
func Type() entity.Type {
	return entity.Type{
		Kind:       id.Bans,
		New:        func() entity.Machine { return New() },
		Command:    func() event.Message { return &ban.Command{} },
		Event:      func() event.Message { return &ban.Event{} },
		Reply:      func() event.Message { return &ban.Reply{} },
		HeadEvery:  1,
		Creates:    func(event.Message) bool { return false },
		Configured: func(_ *centre.Config, i id.ID) bool { return i.IsZero() },
		EmptyView:  func() event.Message { return &ban.View{} },
		View:       func(m entity.Machine, _ id.ID, _ *centre.Config) event.Message { return m.(*State).View() },
		Since:      entity.SinceOf(&ban.Event{}, map[protoreflect.Name]uint32{"banned": 3, "lifted": 3, "redacted": 3}),
		Redact:     entity.Redact,
	}
}

// State is all bans. It implements entity.Machine; make it with New. Gateways keep one too, with the same events.
type State struct {
	*rows.Store
	all      map[id.ID]*ban.Ban
	of       map[id.ID]id.ID // ban by contacts, device and network, which are keyed hashes and never equal
	ranges   map[id.ID]netip.Prefix
	redacted bool // nothing has happened since the events lost their texts
}

// rowBan is the prefix of the rows of bans: the key of a row is the id alone.
const rowBan = ""

// New returns an entity without bans.
func New() *State {
	s := &State{all: map[id.ID]*ban.Ban{}, of: map[id.ID]id.ID{}, ranges: map[id.ID]netip.Prefix{}}
	s.Store = rows.NewStore("bans", rows.TableOf(rowBan, func(i id.ID) *ban.Ban { return s.all[i] }, func(_ id.ID, b *ban.Ban) { s.put(b) }))
	return s
}

// Evolve applies one event.
func (s *State) Evolve(e *event.Event) {
	body, ok := e.Body.(*ban.Event)
	if !ok {
		return // erased
	}
	s.redacted = body.GetRedacted() != nil
	switch b := body.Body.(type) {
	case *ban.Event_Banned:
		s.put(b.Banned)
		s.Touch(rowBan, id.FromBytes(b.Banned.Id))
	case *ban.Event_Lifted:
		for _, raw := range b.Lifted.Ids {
			s.drop(id.FromBytes(raw))
			s.Touch(rowBan, id.FromBytes(raw))
		}
	}
}

func (s *State) put(b *ban.Ban) {
	i := id.FromBytes(b.Id)
	s.drop(i)
	s.all[i] = b
	for _, key := range keys(b) {
		if !key.IsZero() {
			s.of[key] = i
		}
	}
	if p, err := netip.ParsePrefix(b.Range); err == nil {
		s.ranges[i] = p
	}
}

func keys(b *ban.Ban) []id.ID {
	return append(id.ListFromBytes(b.Also), id.FromBytes(b.Contact), id.FromBytes(b.Device), id.FromBytes(b.Network))
}

// drop removes a ban. Another one of the same browser or address applies from then on.
func (s *State) drop(i id.ID) {
	old := s.all[i]
	if old == nil {
		return
	}
	delete(s.all, i)
	delete(s.ranges, i)
	for _, key := range keys(old) {
		if s.of[key] != i {
			continue
		}
		delete(s.of, key)
		for other, b := range s.all {
			if slices.Contains(keys(b), key) {
				s.of[key] = other
			}
		}
	}
}

// Visitor is what a gateway knows of a customer's connection. Zero values match nothing.
type Visitor struct {
	Contact, Device, Network id.ID
	Address                  netip.Addr
}

// Find returns the ban of a visitor at a time, or nil.
func (s *State) Find(v Visitor, now time.Time) *ban.Ban {
	for _, key := range [...]id.ID{v.Contact, v.Device, v.Network} {
		if b := s.all[s.of[key]]; b != nil && !over(b, now) {
			return b
		}
	}
	for i, p := range s.ranges {
		if p.Contains(v.Address) && !over(s.all[i], now) {
			return s.all[i]
		}
	}
	return nil
}

func over(b *ban.Ban, now time.Time) bool { return b.Until != 0 && b.Until <= now.UnixMilli() }

// List returns all bans, the newest first.
func (s *State) List() []*ban.Ban {
	all := make([]*ban.Ban, 0, len(s.all))
	for _, b := range s.all {
		all = append(all, b)
	}
	slices.SortFunc(all, func(a, b *ban.Ban) int { return cmp.Or(cmp.Compare(b.At, a.At), bytes.Compare(b.Id, a.Id)) })
	return all
}

// View returns all bans for gateways.
func (s *State) View() *ban.View { return &ban.View{Bans: s.List()} }

// Follow returns the state that a view describes, to which later events can be applied.
func Follow(v *ban.View) *State {
	s := New()
	for _, b := range v.Bans {
		s.put(b)
	}
	return s
}

// Wake returns the end of the ban that ends first, zero when none does.
func (s *State) Wake() time.Time {
	var first int64
	for _, b := range s.all {
		if b.Until != 0 && (first == 0 || b.Until < first) {
			first = b.Until
		}
	}
	if first == 0 {
		return time.Time{}
	}
	return time.UnixMilli(first).UTC()
}

// Head encodes what is in no other row.
func (s *State) Head() []byte { return s.EncodeHead(&ban.Head{Redacted: s.redacted}) }

// LoadHead reads what Head returned.
func (s *State) LoadHead(head []byte) error {
	var m ban.Head
	err := s.DecodeHead(head, &m)
	s.redacted = m.Redacted
	return err
}
