package archive

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"parley/engine/channel"
	"parley/engine/contact"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/idn"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/backend"
)

// addressesOf returns all addresses that lead to a record, in an order that does not depend on ids. card may be nil.
func addressesOf(ctx context.Context, b backend.Backend, self id.ID, card *ctc.View) ([]*ctc.Address, *protocol.Error) {
	if card.GetSince() == 0 {
		return nil, nil
	}
	var all []*ctc.Address
	if card.SiteId != "" {
		for inbox := range b.Config().Inboxes {
			leads, err := service.LeadsTo(ctx, b, contact.BySiteID(b.Derive, inbox, card.SiteId), self, card)
			if err != nil {
				return nil, err
			}
			if leads {
				all = append(all, &ctc.Address{Channel: conv.Channel_WEB, Inbox: inbox.Bytes(), Id: card.SiteId})
			}
		}
	}
	email, err := service.DerivedFrom(ctx, b, self, card)
	if email != "" {
		all = append(all, &ctc.Address{Channel: conv.Channel_EMAIL, Id: email})
	}
	if from := card.External; from != nil && err == nil {
		connector := b.Config().Channel(from.Channel).GetConnector()
		a := &ctc.Address{Channel: channel.Of(connector.GetKind()).ID, Inbox: connector.GetInbox(), Id: cmp.Or(from.Id, from.Alias), Alias: from.Alias}
		if connector == nil { // the channel is deleted
			var v *conv.View
			v, err = service.ViewOf[*conv.View](ctx, b, id.Ref{Kind: id.Conversation, ID: id.FromBytes(card.Receiving)})
			a.Channel, a.Inbox = v.GetChannel(), v.GetInbox()
		}
		if channel.Of(channel.Name(a.Channel)).Messaging {
			all = append(all, a)
		}
	}
	for _, a := range card.Addresses {
		if !hasAddress(all, a) {
			all = append(all, a)
		}
	}
	slices.SortStableFunc(all, func(x, y *ctc.Address) int { return cmp.Or(cmp.Compare(x.Channel, y.Channel), cmp.Compare(x.Id, y.Id)) })
	return all, err
}

func hasAddress(all []*ctc.Address, a *ctc.Address) bool {
	return slices.ContainsFunc(all, func(o *ctc.Address) bool { return contact.SameAddress(o, a) })
}

// holder is the record to which an address leads.
type holder struct {
	id.ID              // zero = none yet
	card     *ctc.View // nil = an import is about to create it
	imported bool      // an import has made the address lead there
}

// holderOf returns the record to which an address leads at present.
func holderOf(ctx context.Context, b backend.Backend, a *ctc.Address) (h holder, err *protocol.Error) {
	if c := b.Config().ChannelOf(id.FromBytes(a.Inbox)); c != nil && channel.Of(c.GetConnector().Kind).ID == a.Channel {
		_, identity := contact.ByExternalID(b.Derive, c.Ref().ID, a.Id)
		claimed, err := service.ViewOf[*idn.View](ctx, b, identity)
		if all := claimed.GetContacts(); len(all) > 0 {
			h.ID, h.card, err = service.RecordOf(ctx, b, id.FromBytes(all[0]))
			h.imported = slices.ContainsFunc(h.card.GetAddresses(), func(o *ctc.Address) bool { return bytes.Equal(o.Inbox, a.Inbox) })
		}
		if err != nil || !h.IsZero() {
			return h, err
		}
	}
	derived := contact.ByAddress(b.Derive, a)
	h.ID, h.card, err = service.RecordOf(ctx, b, derived)
	if h.imported = h.ID != derived; !h.imported && h.card.GetSince() == 0 {
		h = holder{}
	}
	return h, err
}
