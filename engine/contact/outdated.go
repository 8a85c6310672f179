package contact

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// A merge copies values between two records. This file removes them after it is undone.

// giveBack tells the conversations that have begun during a merge to give up the name and the
// address that the card loses by its end.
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
		if l.At >= m.At && set.Taken.Name+set.Taken.Email != "" {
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

// HasCopy reports whether Outdated needs an event.
func HasCopy(e *event.Event) bool {
	body, _ := e.Body.(*ctc.Event)
	return body.GetMerged() != nil || body.GetSeparated() != nil || body.GetFollowed() != nil
}

// Outdated returns the events that have values of a separated record, or a replaced name of the
// record that this one follows, without these. Both lists are in the order of the log.
func Outdated(events []event.Event) (masked []event.Event) {
	separated := map[id.ID]bool{}
	followed := false
	for _, e := range slices.Backward(events) {
		stored, _ := e.Body.(*ctc.Event)
		outdated := false
		switch b := stored.GetBody().(type) {
		case *ctc.Event_Separated:
			separated[id.FromBytes(b.Separated.Contact)] = true
		case *ctc.Event_Merged:
			outdated = separated[id.FromBytes(b.Merged.Contact)]
		case *ctc.Event_Followed:
			outdated = followed
			followed = true
		}
		if !outdated {
			continue
		}
		body := event.Clone(stored)
		entity.Redact(body)
		if !proto.Equal(stored, body) {
			e.Body = body
			masked = append(masked, e)
		}
	}
	slices.Reverse(masked)
	return masked
}
