package contact

import (
	"bytes"
	"cmp"
	"slices"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ctc"
)

// HasImported reports whether a card has a conversation, or is so full that it would drop it.
func HasImported(card *ctc.View, l *ctc.Line) bool {
	lines := card.GetConversations()
	if i := slices.IndexFunc(lines, func(o *ctc.Line) bool { return bytes.Equal(o.Conversation, l.Conversation) }); i >= 0 {
		return lines[i].Ended || !l.Ended
	}
	return len(lines) >= maxConversations
}

// importCustomer adds an imported conversation to the card, or creates a card without one. Only an empty card takes the details of
// the customer, so that an import replaces nothing that was entered here.
//
// Errors: entity.ErrForbidden, entity.ErrClusterVersion, and entity.ErrUnknownEntity if the card was erased after the conversation began.
func (s *State) importCustomer(c *ctc.Import, in entity.Input, env *entity.Env) (out entity.Outcome, _ error) {
	l := c.Conversation
	switch {
	case env.ClusterVersion < conversation.ImportSince:
		return out, entity.ErrClusterVersion
	case in.By != event.System:
		return out, entity.ErrForbidden
	case l == nil && s.since != 0:
		return out, nil
	case l != nil && l.At <= s.erasedAt:
		return out, entity.ErrUnknownEntity
	}
	now := env.Now.UnixMilli()
	add := func(e *ctc.Event) {
		out.Events = append(out.Events, entity.New{Body: e, Past: &entity.Past{At: cmp.Or(l.GetAt(), now), Imported: &event.Imported{WrittenAt: now}}})
	}
	old, empty := s.find(id.FromBytes(l.GetConversation())), s.empty()
	if l == nil {
		link(&out, c.Email, env)
		add(&ctc.Event{Body: &ctc.Event_Updated{Updated: &ctc.Updated{Name: c.Name, Email: c.Email}}})
	} else if old == nil {
		starting := &ctc.Starting{Conversation: l.Conversation, Inbox: l.Inbox}
		if empty {
			starting.Name, starting.Email = c.Name, c.Email
			link(&out, c.Email, env)
		}
		add(&ctc.Event{Body: &ctc.Event_Starting{Starting: starting}})
	}
	if l.GetEnded() && !old.GetEnded() {
		add(endedEvent(id.FromBytes(l.Conversation)))
	}
	if empty && len(s.labels) == 0 && len(c.Labels) > 0 {
		add(&ctc.Event{Body: &ctc.Event_Labelled{Labelled: &centre.LabelChange{Add: c.Labels}}})
	}
	if empty && len(c.Attributes) > 0 {
		add(&ctc.Event{Body: &ctc.Event_AttributesSet{AttributesSet: &centre.ValueChange{Values: c.Attributes}}})
	}
	return out, nil
}
