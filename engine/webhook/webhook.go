// Package webhook decides which events programs learn of, and under which names.
package webhook

import (
	"slices"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/hook"
)

// Types that the code tests for. protocol.Hooks describes all of them.
const (
	All                = "*" // in the list of a webhook
	ConversationErased = "conversation.erased"
	ConversationUnread = "conversation.unread"
	ContactErased      = "contact.erased"
)

// Sources are the kinds of entities whose events can have a type.
var Sources = []id.Kind{id.Conversation, id.Contact, id.Agent}

// TypeOf returns the type of an event, or an empty string for one that is internal or imported. A released type keeps its name and meaning.
func TypeOf(e *event.Event) string {
	if e.Imported != nil {
		return ""
	}
	switch body := e.Body.(type) {
	case *conv.Event:
		return conversationType(body)
	case *ctc.Event:
		return contactType(body)
	case *agt.Event:
		if body.GetPresenceSet() != nil || body.GetWentOffline() != nil {
			return "agent.presence"
		}
	}
	return ""
}

func missesTarget(b *conv.TargetsSet) bool {
	missed := func(c *conv.Clock) bool { return c.Result == conv.Result_MISSED }
	return slices.ContainsFunc(b.Results, missed)
}

func contactType(e *ctc.Event) string {
	switch b := e.GetBody().(type) {
	case *ctc.Event_Starting:
		if b.Starting.Name != "" || b.Starting.Email != "" {
			return "contact.updated"
		}
	case *ctc.Event_Updated, *ctc.Event_Labelled, *ctc.Event_AttributesSet, *ctc.Event_SignedIn, *ctc.Event_TakenOver, *ctc.Event_Merged, *ctc.Event_Separated,
		*ctc.Event_Identified:
		return "contact.updated"
	case *ctc.Event_Joined:
		return "contact.merged"
	case *ctc.Event_Followed: // without Asked, only the name of the other record has changed
		if b.Followed.Asked && len(b.Followed.Into) > 0 {
			return "contact.merged"
		} else if b.Followed.Asked {
			return "contact.separated"
		}
	case *ctc.Event_Erased:
		if !b.Erased.GetHiddenFromPrograms() {
			return ContactErased
		}
	}
	return ""
}

// IsErasure reports whether events of a type tell of an erasure.
func IsErasure(eventType string) bool {
	return eventType == ConversationErased || eventType == ContactErased
}

// IsNote reports whether an event is an internal note, or the deletion or redaction of one.
func IsNote(e *event.Event) bool {
	body, _ := e.Body.(*conv.Event)
	return body.GetPosted().GetNote() || body.GetMessageDeleted() != nil && body.GetMessageDeleted().Pub == 0 ||
		body.GetMessageRedacted() != nil && e.Pub == 0
}

// Wants reports whether a webhook gets an event.
func Wants(w *centre.Webhook, e *event.Event) bool {
	t := TypeOf(e)
	return t != "" && Lists(w, t) && (w.Notes || !IsNote(e))
}

// Lists reports whether a webhook gets the events of a type.
func Lists(w *centre.Webhook, eventType string) bool {
	return slices.Contains(w.GetEvents(), All) || slices.Contains(w.GetEvents(), eventType)
}

// Wanted reports whether any webhook gets the events of a type.
func Wanted(c *centre.Config, eventType string) bool {
	return slices.ContainsFunc(c.IntegrationsOf(id.Webhook), func(w *centre.Integration) bool { return w.Active() && Lists(w.GetWebhook(), eventType) })
}

// Effects returns the deliveries of the events of one decision, one for each webhook that wants some of them. The host adds them to the batch
// of the events, so that no state machine has to know of webhooks.
func Effects(c *centre.Config, events []event.Event) (effects []entity.Send) {
	for _, w := range c.IntegrationsOf(id.Webhook) {
		var seqs []uint64
		for i := range events {
			if w.Active() && Wants(w.GetWebhook(), &events[i]) {
				seqs = append(seqs, events[i].Seq)
			}
		}
		if seqs != nil {
			effects = append(effects, entity.Send{Target: w.Ref(), Body: &hook.Delivery{Seqs: seqs, Config: c.Version}})
		}
	}
	return effects
}
