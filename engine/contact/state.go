package contact

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// Limits of a card.
const (
	maxConversations = 200 // conversations on the card; older ones are in the list of all conversations
	maxSame          = 20
)

// rowConversation is the first byte of the key of a conversation's row.
const rowConversation = 'c'

// State is a customer's card. It implements entity.Machine. Use New to create it.
type State struct {
	name          string
	email         string // normalised
	since         int64  // unix milliseconds
	same          []id.ID
	labels        []id.ID         // in the order in which they were added
	attributes    []*centre.Value // sorted by key; values are replaced, never changed
	conversations []*ctc.Line     // by start, then id; entries are replaced, never changed
	verified      bool            // the site has signed who the customer is
	siteID        string          // the site's identifier of a verified customer
	emailProven   bool
	browsers      []*ctc.Browser // signed in as the customer, oldest first; entries are never changed
	joined        id.ID          // the card that has taken this one over
	merged        []*ctc.Merged  // by agents into this card, oldest first; entries are replaced, never changed
	into          *ctc.Follow    // the card into which an agent has merged this one; nil = none
	device        []byte         // from which the customer signed in or began a conversation last
	network       []byte
	erasedAt      int64  // unix milliseconds; 0 = never
	unknown       []byte // fields of a head row that was written by a newer version

	external  *conv.ExternalAddress // of a customer in a messaging channel
	receiving id.ID                 // the conversation that got their last message
	received  []*ctc.Received       // their newest messages, oldest first; an erasure keeps them, so that a repetition stays one

	addresses   []*ctc.Address // that an import or a program has made lead to this card; entries are never changed
	banImported bool
	entered     bool // as in ctc.View

	ratingAsked *ctc.RatingAsked // the last request for a rating; nil = none

	dirty         map[id.ID]bool
	dirtyReceived []id.ID
}

// New returns a contact without events.
func New() *State { return &State{} }

// Type describes contacts to their host. The id of a contact is derived from a visitor's secret, so the first start creates the
// contact. The head row is written with each batch, because a card changes rarely and checking the limit on conversations
// requires all rows.
func Type() entity.Type {
	return entity.Type{
		Kind:      id.Contact,
		New:       func() entity.Machine { return New() },
		Command:   func() event.Message { return &ctc.Command{} },
		Event:     func() event.Message { return &ctc.Event{} },
		Reply:     func() event.Message { return &ctc.Reply{} },
		HeadEvery: 1,
		EmptyView: func() event.Message { return &ctc.View{} },
		Awaited:   true, // a visitor's window learns of the first conversation that another window starts
		View: func(m entity.Machine, self id.ID, _ *centre.Config) event.Message {
			v := m.(*State).View()
			v.Id = self.Bytes()
			return v
		},

		NamesConversations: true,
		Creates: func(cmd event.Message) bool {
			c, ok := cmd.(*ctc.Command)
			return ok && creates(c)
		},
		Since: entity.SinceOf(&ctc.Event{}, map[protoreflect.Name]uint32{
			"labelled": 3, "attributes_set": 3,
			"signed_in": 3, "joined": 3, "taken_over": 3,
			"merged": 3, "separated": 3, "followed": 3, "resumed": 6,
			"erased": 3, "forgotten": 3,
			"rating_asked": conversation.RatingRequestSince,
			"received":     4, "identified": IdentifiedSince,
		}),
		Redact: entity.Redact,
	}
}

// Evolve applies one event.
func (s *State) Evolve(e *event.Event) {
	if s.since == 0 || e.Imported != nil && e.At.UnixMilli() < s.since {
		s.since = e.At.UnixMilli()
	}
	body, ok := e.Body.(*ctc.Event)
	if !ok {
		return // erased
	}
	if s.since <= s.erasedAt && (body.GetStarting() != nil || body.GetSignedIn() != nil || body.GetIdentified() != nil) { // a customer who was erased is new
		s.since = max(e.At.UnixMilli(), s.erasedAt+1)
	}
	switch b := body.GetBody().(type) {
	case *ctc.Event_Starting:
		s.rename(b.Starting.Name, b.Starting.Email)
		s.entered = s.entered || b.Starting.Entered
		s.put(&ctc.Line{Conversation: b.Starting.Conversation, Inbox: b.Starting.Inbox, At: e.At.UnixMilli(), Key: b.Starting.Key})
		s.forgetOldest()
		s.cameFrom(b.Starting.Device, b.Starting.Network)
	case *ctc.Event_StartRefused:
		s.forgetReceived(s.find(id.FromBytes(b.StartRefused.Conversation)).GetKey())
		s.drop(id.FromBytes(b.StartRefused.Conversation))
	case *ctc.Event_Received:
		s.applyReceived(b.Received, e.Seq, e.At.UnixMilli())
	case *ctc.Event_ConversationEnded:
		if old := s.find(id.FromBytes(b.ConversationEnded.Conversation)); old != nil {
			line := event.Clone(old)
			line.Ended, line.Merged = true, b.ConversationEnded.Merged
			s.put(line)
		}
	case *ctc.Event_Resumed:
		if old := s.find(id.FromBytes(b.Resumed.Conversation)); old != nil {
			line := event.Clone(old)
			line.Ended, line.Merged = false, false
			s.put(line)
		}
	case *ctc.Event_Updated:
		s.rename(b.Updated.Name, b.Updated.Email)
		if b.Updated.Confirms {
			s.applyConfirmed(b.Updated)
		}
	case *ctc.Event_Labelled:
		s.labels = b.Labelled.Apply(s.labels)
	case *ctc.Event_AttributesSet:
		s.attributes = b.AttributesSet.Apply(s.attributes)
	case *ctc.Event_SignedIn:
		s.applySignedIn(b.SignedIn, e.At.UnixMilli())
	case *ctc.Event_Identified:
		s.applyIdentified(b.Identified)
	case *ctc.Event_RatingAsked:
		s.ratingAsked = b.RatingAsked
	case *ctc.Event_Joined:
		s.joined, s.into = id.FromBytes(b.Joined.Into), nil
	case *ctc.Event_TakenOver:
		s.applyTakenOver(b.TakenOver)
	case *ctc.Event_Merged:
		s.applyMerged(b.Merged, e)
	case *ctc.Event_Separated:
		s.applySeparated(id.FromBytes(b.Separated.Contact))
	case *ctc.Event_Followed:
		if s.into = b.Followed; len(s.into.Into) == 0 {
			s.into = nil
		}
	case *ctc.Event_Erased:
		s.applyErased(b.Erased.At)
	case *ctc.Event_Forgotten:
		s.applyForgotten(b.Forgotten)
	case *ctc.Event_MaybeSame:
		for _, c := range b.MaybeSame.Contacts {
			s.same = append(s.same, id.FromBytes(c))
		}
	}
	if len(s.merged) > 0 {
		s.forgetChanged()
	}
}

// cameFrom remembers the browser and the address for a ban. The start of a conversation that follows a closed one does not have them.
func (s *State) cameFrom(device, network []byte) {
	if device != nil {
		s.device, s.network = device, network
	}
}

// empty reports whether the card is new or erased.
func (s *State) empty() bool { return len(s.conversations) == 0 && s.name+s.email == "" }

func (s *State) rename(name, email string) {
	if name != "" {
		s.name = name
	}
	if email != "" {
		s.email, s.emailProven = email, false
	}
}

func (s *State) find(conversation id.ID) *ctc.Line {
	for _, l := range slices.Backward(s.conversations) { // most commands are about the newest
		if id.FromBytes(l.Conversation) == conversation {
			return l
		}
	}
	return nil
}

func (s *State) put(l *ctc.Line) {
	at, found := slices.BinarySearchFunc(s.conversations, l, func(a, b *ctc.Line) int {
		return cmp.Or(cmp.Compare(a.At, b.At), bytes.Compare(a.Conversation, b.Conversation))
	})
	if found {
		s.conversations[at] = l
	} else {
		s.conversations = slices.Insert(s.conversations, at, l)
	}
	s.touch(id.FromBytes(l.Conversation))
}

func (s *State) drop(conversation id.ID) {
	s.conversations = slices.DeleteFunc(s.conversations, func(l *ctc.Line) bool { return id.FromBytes(l.Conversation) == conversation })
	s.touch(conversation)
}

// forgetOldest removes the oldest conversation that has ended if there are too many on the card.
func (s *State) forgetOldest() {
	if len(s.conversations) <= maxConversations {
		return
	}
	for _, l := range s.conversations {
		if l.Ended {
			s.drop(id.FromBytes(l.Conversation))
			return
		}
	}
	s.drop(id.FromBytes(s.conversations[0].Conversation))
}

func (s *State) touch(conversation id.ID) {
	if s.dirty == nil {
		s.dirty = map[id.ID]bool{}
	}
	s.dirty[conversation] = true
}

// Wake returns zero, because a card has no deadlines.
func (s *State) Wake() time.Time { return time.Time{} }

// Dormant reports whether further commands are unlikely, so that the host may remove the contact from memory first. While a conversation
// is open, the card is read whenever an agent turns to it.
func (s *State) Dormant() bool {
	return !slices.ContainsFunc(s.conversations, func(l *ctc.Line) bool { return !l.Ended })
}

// Dirty returns the rows that changed since the last call.
func (s *State) Dirty() []entity.Row {
	var rows []entity.Row
	for c := range s.dirty {
		row := entity.Row{Rest: append([]byte{rowConversation}, c[:]...)}
		if l := s.find(c); l != nil {
			row.Value = entity.EncodeRow(l)
		}
		rows = append(rows, row)
	}
	slices.SortFunc(rows, func(a, b entity.Row) int { return bytes.Compare(a.Rest, b.Rest) })
	s.dirty = nil
	return append(rows, s.receivedRows()...)
}

// LoadRow restores a row that Dirty returned.
func (s *State) LoadRow(rest, value []byte, _ bool) error {
	if len(rest) == 1+len(id.ID{}) && rest[0] == rowReceived {
		return s.loadReceived(value)
	}
	var l ctc.Line
	if len(rest) != 1+len(id.ID{}) || rest[0] != rowConversation {
		return fmt.Errorf("contact: unknown row %q", rest)
	}
	if err := l.UnmarshalVT(value); err != nil {
		return fmt.Errorf("contact: line: %w", err)
	}
	s.put(&l)
	delete(s.dirty, id.FromBytes(l.Conversation))
	return nil
}

// Head encodes everything except the conversations and the received messages.
func (s *State) Head() []byte {
	m := &ctc.State{Name: s.name, Email: s.email, Since: s.since, MaybeSame: id.ListBytes(s.same), Labels: id.ListBytes(s.labels), Attributes: s.attributes,
		Verified: s.verified, SiteId: s.siteID, EmailProven: s.emailProven, Browsers: s.browsers, Joined: s.joined.Bytes(),
		Device: s.device, Network: s.network, Merged: s.merged, Into: s.into, ErasedAt: s.erasedAt, External: s.external, Receiving: s.receiving.Bytes(),
		Addresses: s.addresses, BanImported: s.banImported, Entered: s.entered, RatingAsked: s.ratingAsked}
	m.ProtoReflect().SetUnknown(s.unknown)
	return entity.EncodeRow(m)
}

// LoadHead restores the result of Head.
func (s *State) LoadHead(head []byte) error {
	var m ctc.State
	if err := m.UnmarshalVT(head); err != nil {
		return fmt.Errorf("contact: head row: %w", err)
	}
	s.name, s.email, s.since, s.same = m.Name, m.Email, m.Since, id.ListFromBytes(m.MaybeSame)
	s.labels, s.attributes = id.ListFromBytes(m.Labels), m.Attributes
	s.verified, s.siteID, s.emailProven, s.browsers, s.joined = m.Verified, m.SiteId, m.EmailProven, m.Browsers, id.FromBytes(m.Joined)
	s.device, s.network, s.merged, s.into, s.erasedAt = m.Device, m.Network, m.Merged, m.Into, m.ErasedAt
	s.external, s.receiving, s.addresses, s.banImported = m.External, id.FromBytes(m.Receiving), m.Addresses, m.BanImported
	s.entered = m.Entered
	s.ratingAsked = m.RatingAsked
	s.unknown = m.ProtoReflect().GetUnknown()
	return nil
}

// View returns the current card without its id, which is known to the host.
func (s *State) View() *ctc.View {
	return &ctc.View{
		Name: s.name, Email: s.email, Conversations: slices.Clone(s.conversations), Since: s.since,
		MaybeSame: id.ListBytes(s.same), Labels: id.ListBytes(s.labels), Attributes: s.attributes,
		Verified: s.verified, SiteId: s.siteID, EmailProven: s.emailProven, Browsers: s.browsers, Joined: s.joined.Bytes(),
		Device: s.device, Network: s.network, Merged: s.merged, Into: s.into, ErasedAt: s.erasedAt, External: s.external, Receiving: s.receiving.Bytes(),
		Addresses: s.addresses, BanImported: s.banImported, Entered: s.entered,
	}
}
