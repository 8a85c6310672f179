package conversation

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// A conversation has copies of its customer's name, address and attributes. While records are
// merged, these may be another person's. They are outdated once that merge is undone, and that
// person's erasure removes them. So does the erasure of a merged conversation with the attributes
// that its target has inherited.

// OutdatedSince is the cluster version from which copies of a separated record are removed.
const OutdatedSince = 7

// OutdatedIn returns those of a card's outdated values that a conversation gives up. A ticket keeps
// the name and the address that it still has, because its e-mails go there.
func OutdatedIn(v *conv.View, old *conv.EraseOutdated) *conv.EraseOutdated {
	old = event.Clone(old)
	if v.Kind == conv.Kind_KIND_TICKET {
		old.Texts = slices.DeleteFunc(old.Texts, func(s string) bool { return s == v.Name || s == v.Email })
	}
	return old
}

// eraseOutdated removes values from the state by events, and from the log by an effect. It always
// states the customer again, which replaces the head row.
//
// Errors: entity.ErrForbidden.
func (d *draft) eraseOutdated(old *conv.EraseOutdated) error {
	if d.in.By != event.System {
		return entity.ErrForbidden
	}
	had := d.ruleState.GetCustomerAttributes()
	rest := &conv.CustomerAttributes{Values: old.Current(had), Labels: d.ruleState.GetCustomerLabels()}
	if len(rest.Values) < len(had) {
		d.emit(&conv.Event{Body: &conv.Event_CustomerAttributesSet{CustomerAttributesSet: rest}})
	}
	removal := &centre.ValueChange{}
	for _, v := range d.attributes {
		if old.HasInherited(v) {
			removal.Values = append(removal.Values, &centre.Value{Key: v.Key})
		}
	}
	if len(removal.Values) > 0 {
		d.emit(&conv.Event{Body: &conv.Event_AttributesSet{AttributesSet: removal}})
	}
	set := &conv.SetContact{
		Contact: d.contact.Bytes(), Verified: d.verified, Record: event.Clone(d.record),
		Name: d.name, Email: d.email, ReplacesName: true, ReplacesEmail: true,
	}
	clearContact(set, old)
	d.emit(&conv.Event{Body: &conv.Event_ContactSet{ContactSet: set}})
	d.examined = len(d.out.Events) // no rule reacts
	d.send(id.Erasure, d.env.Self.ID, &entity.Erase{Reason: event.Outdated, Passed: d.passed()})
	return nil
}

func clearContact(set *conv.SetContact, old *conv.EraseOutdated) {
	old.Clear(&set.Name, &set.Email)
	if set.Record != nil {
		old.Clear(&set.Record.Name, &set.Record.Email)
	}
}

// HasCopy reports whether Outdated needs an event.
func HasCopy(e *event.Event) bool {
	body, _ := e.Body.(*conv.Event)
	switch body.GetBody().(type) {
	case *conv.Event_Started, *conv.Event_KindSet, *conv.Event_ContactSet, *conv.Event_Mail,
		*conv.Event_CustomerAttributesSet, *conv.Event_Banned:
		return true
	}
	return len(Inherited(e)) > 0
}

// Inherited returns the attributes that an event has copied from the conversation that caused it.
func Inherited(e *event.Event) []*centre.Value {
	if e.Cause.Ref.Kind != id.Conversation || e.By.IsRule() {
		return nil
	}
	body, _ := e.Body.(*conv.Event)
	return body.GetAttributesSet().GetValues()
}

// Outdated returns the events that have outdated values, without these. The reason of a ban during
// an undone merge goes too, because it may be about the other person.
func Outdated(events []event.Event, old *conv.EraseOutdated) (masked []event.Event) {
	for i, e := range events {
		stored, _ := e.Body.(*conv.Event)
		body := event.Clone(stored)
		switch b := body.GetBody().(type) {
		case *conv.Event_Started:
			old.Clear(&b.Started.Name, &b.Started.Email)
		case *conv.Event_KindSet:
			old.Clear(&b.KindSet.Name, &b.KindSet.Email)
		case *conv.Event_ContactSet:
			clearContact(b.ContactSet, old)
		case *conv.Event_Mail:
			old.Clear(&b.Mail.To)
		case *conv.Event_CustomerAttributesSet:
			b.CustomerAttributesSet.Values = old.Current(b.CustomerAttributesSet.Values)
		case *conv.Event_AttributesSet:
			b.AttributesSet.Values = slices.DeleteFunc(b.AttributesSet.Values, old.HasInherited)
		case *conv.Event_Banned:
			during := recordAfter(events[:i])
			if !during.IsZero() && during != recordAfter(events) {
				b.Banned.Reason = ""
			}
		}
		if !proto.Equal(stored, body) {
			e.Body = body
			masked = append(masked, e)
		}
	}
	return masked
}

// recordAfter returns the merged record under which agents see the customer, or zero.
func recordAfter(events []event.Event) id.ID {
	for _, e := range slices.Backward(events) {
		body, _ := e.Body.(*conv.Event)
		record := body.GetContactSet().GetRecord()
		if record != nil {
			return idOf(record.Contact)
		}
	}
	return id.ID{}
}
