package conversations

import (
	"context"

	"parley/engine/centre"
	"parley/engine/contact"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/identitytoken"
)

// userRecord returns the record of a user of an inbox's site. card is nil if it does not exist yet. It may block.
func userRecord(ctx context.Context, x *service.Exec, inbox, siteID string) (record id.Ref, card *ctc.View, err *protocol.Error) {
	var r service.Reader
	of := r.ID(id.Inbox, "inbox", inbox)
	if x.Backend.Config().Inbox(of) == nil {
		r.Fail("inbox")
	}
	if !identitytoken.ValidSubject(siteID) {
		r.Fail("site_id")
	}
	if r.Err != nil {
		return record, nil, r.Err
	}
	record.Kind = id.Contact
	record.ID, card, err = service.RecordOf(ctx, x.Backend, contact.BySiteID(x.Backend.Derive, of, siteID))
	return record, card, err
}

func findContact(ctx context.Context, x *service.Exec, b *protocol.OfSiteID) (*protocol.CardOK, *protocol.Error) {
	record, _, err := userRecord(ctx, x, b.Inbox, b.SiteID)
	if err != nil {
		return nil, err
	}
	return card(ctx, x, &protocol.OfContact{Contact: record.String()})
}

func putContact(ctx context.Context, x *service.Exec, b *protocol.PutContact) (service.Plan, *protocol.Error) {
	record, stored, err := userRecord(ctx, x, b.Inbox, b.SiteID)
	if err != nil {
		return service.Plan{}, err
	}
	var r service.Reader
	labels := x.Backend.Config().Labels
	put := &ctc.Put{
		Inbox: r.IDBytes(id.Inbox, "inbox", b.Inbox), SiteId: b.SiteID, Name: b.Name, Email: b.Email,
		Labels:     &centre.LabelChange{Add: readLabels(&r, b.AddLabels, labels), Remove: readLabels(&r, b.RemoveLabels, labels)},
		Attributes: &centre.ValueChange{Values: readValues(&r, b.Attributes)},
	}
	if r.Err != nil {
		return service.Plan{}, r.Err
	}
	if err := x.MayPutUser(ctx, id.FromBytes(put.Inbox), stored); err != nil {
		return service.Plan{}, err
	}
	ok := func(event.Message) any { return &protocol.PutContactOK{Contact: record.String()} }
	return service.Plan{Target: record, Body: &ctc.Command{Body: &ctc.Command_Put{Put: put}}, OK: ok}, nil
}
