package contact

import (
	"bytes"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// A merge copies values between two records. This file removes them after it is undone.

// giveBack tells the conversations to give up the name and the address that the card loses by the
// end of a merge. They have got these if they have begun during the merge, or have become a ticket.
func (s *State) giveBack(m *ctc.Merged, env *entity.Env) (out []entity.Send) {
	after := New()
	if env.ClusterVersion < conversation.OutdatedSince || after.LoadHead(s.Head()) != nil {
		return nil
	}
	after.applySeparated(id.FromBytes(m.Contact))
	set := &conv.SetContact{Contact: env.Self.ID.Bytes(), Taken: &conv.Record{}}
	if after.name != s.name {
		set.Name, set.Taken.Name = after.name, s.name
	}
	if after.email != s.email {
		set.Email, set.Taken.Email = after.email, s.email
	}
	for _, l := range s.conversations {
		if (l.At >= m.At || !l.Ended) && set.Taken.Name+set.Taken.Email != "" {
			out = append(out, setContact(l, set))
		}
	}
	return out
}

// eraseOutdated has the log masked by an effect. Errors: entity.ErrForbidden.
func eraseOutdated(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	if in.By != event.System {
		return entity.Outcome{}, entity.ErrForbidden
	}
	erase := entity.Send{
		Target: id.Ref{Kind: id.Erasure, ID: env.Self.ID},
		Body:   &entity.Erase{Reason: event.Outdated},
	}
	return entity.Outcome{Effects: []entity.Send{erase}}, nil
}

// OutdatedValues returns the values that undone merges have brought to a card and its conversations.
// It leaves out those that the card shows, and those that its customer has ever had. log has the
// events of the cards that have joined it and then its own, before Outdated has masked them.
func OutdatedValues(log []event.Event, card *ctc.View) *conv.EraseOutdated {
	var brought []*centre.Value
	own := append(namesOf(card, card.Into), card.Attributes...)
	for i, e := range log {
		body, _ := e.Body.(*ctc.Event)
		merged := body.GetMerged()
		if merged != nil && separates(log[i:], merged.Contact) {
			brought = append(brought, valuesOf(merged)...)
		}
		brought = append(brought, namesOf(body.GetFollowed())...)
		for _, m := range body.GetTakenOver().GetMerged() {
			for _, t := range m.Taken {
				own = append(own, t.Before)
				if separates(log[i:], m.Contact) {
					brought = append(brought, t.Value)
				}
			}
		}
		own = append(own, namesOf(body.GetStarting(), body.GetUpdated(), body.GetSignedIn())...)
		own = append(own, body.GetAttributesSet().GetValues()...)
	}
	old := &conv.EraseOutdated{}
	for _, v := range (&conv.EraseOutdated{Attributes: own}).Current(brought) {
		switch {
		case v.Value == nil:
		case v.Key == nameKey || v.Key == emailKey:
			old.Texts = append(old.Texts, v.GetText())
		case !strings.HasPrefix(v.Key, labelKey):
			old.Attributes = append(old.Attributes, v)
		}
	}
	return old
}

// named is a message with a name and an e-mail address.
type named interface {
	GetName() string
	GetEmail() string
}

func namesOf(messages ...named) (values []*centre.Value) {
	for _, m := range messages {
		values = append(values, valuesOf(&ctc.Merge{Name: m.GetName(), Email: m.GetEmail()})...)
	}
	return values
}

func separates(log []event.Event, record []byte) bool {
	return slices.ContainsFunc(log, func(e event.Event) bool {
		body, _ := e.Body.(*ctc.Event)
		return bytes.Equal(body.GetSeparated().GetContact(), record)
	})
}

// Outdated returns the events of a card's log that have values of undone merges, without these.
func Outdated(log []event.Event, card *ctc.View) (masked []event.Event) {
	old := OutdatedValues(log, card)
	for i, e := range log {
		stored, _ := e.Body.(*ctc.Event)
		body := event.Clone(stored)
		switch b := body.GetBody().(type) {
		case *ctc.Event_Merged:
			if separates(log[i:], b.Merged.Contact) {
				entity.Redact(body)
			}
		case *ctc.Event_Followed:
			old.Clear(&b.Followed.Name, &b.Followed.Email)
		case *ctc.Event_TakenOver:
			old.Clear(&b.TakenOver.Name, &b.TakenOver.Email)
			b.TakenOver.Attributes = old.Current(b.TakenOver.Attributes)
			for _, m := range b.TakenOver.Merged {
				if separates(log[i:], m.Contact) {
					m.Taken = nil
				}
			}
		}
		if !proto.Equal(stored, body) {
			e.Body = body
			masked = append(masked, e)
		}
	}
	return masked
}
