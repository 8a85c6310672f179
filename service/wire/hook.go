package wire

import (
	"cmp"
	"strconv"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/webhook"
	"parley/gateway/protocol"
)

// HookID identifies an event for programs. The time is part of it, because a restored backup uses numbers again.
func HookID(source id.Ref, e *event.Event) string {
	return "evt_" + source.ID.String() + "_" + strconv.FormatUint(e.Seq, 10) + "_" + strconv.FormatInt(e.At.UnixMilli(), 36)
}

// HookTime is the form of a hook's timestamp.
func HookTime(at time.Time) string { return at.UTC().Format("2006-01-02T15:04:05.000Z") }

// Hook returns an event as programs get it. view is the present view of a conversation or a contact; an agent needs none. The result is nil
// for an internal event, for one of a load test, and for one of an erased entity, of which only the erasure is told.
func Hook(source id.Ref, e *event.Event, view event.Message, c *centre.Config) *protocol.Hook {
	h := &protocol.Hook{ID: HookID(source, e), Type: webhook.TypeOf(e), Timestamp: HookTime(e.At)}
	switch v := view.(type) {
	case *conv.View:
		if v.ErasedAt != 0 && h.Type != webhook.ConversationErased || id.FromBytes(v.Inbox).HiddenFromPrograms() {
			return nil
		}
		h.Data = convData(e, v, c)
	case *ctc.View:
		data := protocol.ContactData{Contact: source.String(), Seq: e.Seq}
		if h.Type != webhook.ContactErased {
			if e.IsTombstone() {
				return nil
			}
			data.Card = new(Contact(v))
			body, _ := e.Body.(*ctc.Event)
			data.Into = mergedInto(body.GetJoined().GetInto(), body.GetFollowed())
		}
		h.Data = data
	default:
		body, _ := e.Body.(*agt.Event)
		set := body.GetPresenceSet()
		h.Data = protocol.PresenceData{Agent: Named(source.ID, c), Seq: e.Seq, Presence: presences[set.GetPresence()], Reason: set.GetReason()}
	}
	if h.Type == "" || source.ID.HiddenFromPrograms() {
		return nil
	}
	return h
}

func convData(e *event.Event, v *conv.View, c *centre.Config) protocol.ConvData {
	if body, ok := e.Body.(*conv.Event); ok && v.DeletedAt != 0 { // programs get no text of a deleted conversation
		redacted := *e
		redacted.Body = proto.CloneOf(body)
		conversation.Type().Redact(redacted.Body)
		e = &redacted
	}
	ev := Event(ScopeOf(centre.ProgramReader, v, c), e)
	data := protocol.ConvData{Conv: ev.Conv, Seq: e.Seq, Actor: ev.By, Body: ev.Body}
	switch body := ev.Body.(type) {
	case protocol.PublicDeleted:
		data.Body = protocol.DeletedMessage{MessageSeq: body.Seq}
	case protocol.PublicRedacted:
		data.Body = protocol.RedactedMessage{MessageSeq: body.Seq, Ranges: body.Ranges}
	case protocol.PublicClosed: // customers are told another reason for abandoning
		body.Reason = closeReasons.at(e.Body.(*conv.Event).GetClosed().Reason)
		data.Body = body
	case protocol.QueuedBody:
		data.Body = protocol.TransferredBody{Queue: body.Queue, Overflow: body.Overflow}
	case protocol.MergedBody:
		data.Body = protocol.MergedHook{
			Source: body.Conv, SourceNumber: body.Number, Into: body.Into, IntoNumber: body.IntoNumber,
		}
	case protocol.PublicNothing: // it is of no use to the console
		data.Body, data.Actor = protocol.Empty{}, nil
	}
	if v.ErasedAt == 0 {
		data.Row = new(RowOf(v, c))
		data.Row.Summary = "" // a row goes to those too who have not asked for notes
		hideSides(data.Row)
		for n := range data.Row.Invited {
			data.Row.Invited[n].Note = ""
		}
		if v.DeletedAt != 0 {
			data.Row.Last, data.Row.Subject, data.Row.Comment = nil, "", ""
		}
	}
	return data
}

// Contact returns a customer's record.
func Contact(v *ctc.View) protocol.Contact {
	return protocol.Contact{
		ID: id.Format(id.Contact, id.FromBytes(v.Id)), Name: v.Name, Email: v.Email, EmailProven: v.EmailProven, Verified: v.Verified, SiteID: v.SiteId, Since: v.Since,
		Labels: Labels(v.Labels), Attributes: Values(v.Attributes), MergedInto: mergedInto(v.Joined, v.Into),
	}
}

// mergedInto returns the record that a visitor has joined by signing in, or that a record follows. It is empty if there is none.
func mergedInto(joined []byte, follows *ctc.Follow) string {
	into := cmp.Or(id.FromBytes(joined), id.FromBytes(follows.GetInto()))
	if into.IsZero() {
		return ""
	}
	return id.Format(id.Contact, into)
}
