package conversation

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// A conversation has copies of its customer's name, address and attributes. While records are
// merged, these may be another person's. That person's erasure removes the replaced copies.

// OutdatedSince is the cluster version from which copies of a separated record are removed.
const OutdatedSince = 7

// eraseOutdated has the log masked by an effect. A closed conversation is told of no later
// attributes, so it gives up those that it has.
//
// Errors: entity.ErrForbidden.
func (d *draft) eraseOutdated() error {
	if d.in.By != event.System {
		return entity.ErrForbidden
	}
	closed := d.status == conv.Status_CLOSED && !d.isMerged()
	if closed && len(d.ruleState.GetCustomerAttributes()) > 0 {
		rest := &conv.CustomerAttributes{Labels: d.ruleState.CustomerLabels}
		d.emit(&conv.Event{Body: &conv.Event_CustomerAttributesSet{CustomerAttributesSet: rest}})
		d.examined = len(d.out.Events) // no rule reacts
	}
	d.send(id.Erasure, d.env.Self.ID, &entity.Erase{Reason: event.Outdated})
	return nil
}

// HasCopy reports whether Outdated needs an event.
func HasCopy(e *event.Event) bool {
	body, _ := e.Body.(*conv.Event)
	return body.GetStarted() != nil || body.GetContactSet() != nil || body.GetBanned() != nil ||
		body.GetCustomerAttributesSet() != nil || body.GetClosed() != nil || body.GetReopened() != nil
}

// Outdated returns the events that have outdated copies, without these. Both lists are in the order
// of the log.
func Outdated(events []event.Event) (masked []event.Event) {
	var record, attributes, name, email, reopened bool // a later event has replaced it
	for i, e := range slices.Backward(events) {
		stored, _ := e.Body.(*conv.Event)
		body := event.Clone(stored)
		switch b := body.GetBody().(type) {
		case *conv.Event_Reopened:
			reopened = true
		case *conv.Event_Closed:
			attributes = attributes || !reopened
		case *conv.Event_CustomerAttributesSet:
			if attributes {
				b.CustomerAttributesSet.Values = nil
			}
			attributes = true
		case *conv.Event_ContactSet:
			set := b.ContactSet
			if record && set.Record != nil {
				set.Record.Name, set.Record.Email = "", ""
			}
			record = record || set.Record != nil
			name, email = name || set.ReplacesName, email || set.ReplacesEmail
		case *conv.Event_Banned:
			if record && showsRecord(events[:i]) { // it may be the other person's ban
				b.Banned.Reason = ""
			}
		case *conv.Event_Started:
			if name {
				b.Started.Name = ""
			}
			if email {
				b.Started.Email = ""
			}
		}
		if !proto.Equal(stored, body) {
			e.Body = body
			masked = append(masked, e)
		}
	}
	slices.Reverse(masked)
	return masked
}

// showsRecord reports whether the customer's record is merged with another one after some events.
func showsRecord(events []event.Event) bool {
	for _, e := range slices.Backward(events) {
		body, _ := e.Body.(*conv.Event)
		if record := body.GetContactSet().GetRecord(); record != nil {
			return len(record.Contact) > 0
		}
	}
	return false
}
