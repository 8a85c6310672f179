package service

import (
	"cmp"
	"context"
	"slices"

	"parley/actors"
	"parley/engine/channel"
	"parley/engine/contact"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/service/backend"
)

// RecordOf returns the record for a contact that is derived from an e-mail address or from the site's user id: that contact itself, unless
// an import has made it lead to another record. card is nil if the record does not exist yet. It may block. Errors: those of the backend.
func RecordOf(ctx context.Context, b backend.Backend, derived id.ID) (record id.ID, card *ctc.View, err *protocol.Error) {
	card, err = ViewOf[*ctc.View](ctx, b, id.Ref{Kind: id.Contact, ID: derived})
	if len(card.GetJoined()) == 0 {
		return derived, card, err
	}
	record = id.FromBytes(card.Joined)
	card, err = ViewOf[*ctc.View](ctx, b, id.Ref{Kind: id.Contact, ID: record})
	return record, card, err
}

// LeadsTo reports whether a derived contact is a record, or still leads to it after an erasure has removed its list of imported addresses.
func LeadsTo(ctx context.Context, b backend.Backend, derived, self id.ID, card *ctc.View) (bool, *protocol.Error) {
	if derived == self || card.ErasedAt == 0 {
		return derived == self, nil
	}
	record, _, err := RecordOf(ctx, b, derived)
	return record == self, err
}

// DerivedFrom returns the e-mail address from which the id of a record is derived, or "". If an agent has changed the address since, the
// first event has it.
func DerivedFrom(ctx context.Context, b backend.Backend, self id.ID, card *ctc.View) (string, *protocol.Error) {
	if card.Email == "" || card.Entered {
		return "", nil
	}
	if leads, err := LeadsTo(ctx, b, contact.ByEmail(b.Derive, card.Email), self, card); leads || err != nil {
		return card.Email, err
	}
	if len(card.Device) > 0 || card.External != nil { // it is that of a browser or a messaging channel
		return "", nil
	}
	events, err := b.History(ctx, actors.History{Target: id.Ref{Kind: id.Contact, ID: self}, Limit: 1})
	for _, e := range events {
		body, _ := e.Body.(*ctc.Event)
		if first := cmp.Or(body.GetStarting().GetEmail(), body.GetUpdated().GetEmail()); contact.ByEmail(b.Derive, first) == self {
			return first, nil
		}
	}
	return "", Fault(err)
}

// ImportedSender returns the imported record of a sender who is new to a messaging channel, or zero. A record serves one messaging channel,
// the first one by which its customer writes. aliasMayPass is set if the alias can be given to another person. It may block.
//
// Errors: those of the backend.
func (e *Env) ImportedSender(ctx context.Context, from *conv.ExternalAddress, aliasMayPass bool) (id.ID, *protocol.Error) {
	config := e.Backend.Config()
	connector := config.Channel(from.Channel).GetConnector()
	via := channel.Of(connector.GetKind())
	if !via.Messaging {
		return id.ID{}, nil
	}
	for _, key := range AddressKeys(&ctc.Address{Channel: via.ID, Inbox: connector.Inbox, Id: from.Id, Alias: from.Alias}) {
		record, card, err := RecordOf(ctx, e.Backend, contact.ByAddress(e.Backend.Derive, key))
		if err != nil {
			return id.ID{}, err
		}
		if in := card.GetExternal().GetChannel(); config.Channel(in) != nil && id.FromBytes(in) != id.FromBytes(from.Channel) {
			continue
		}
		if slices.ContainsFunc(card.GetAddresses(), func(a *ctc.Address) bool {
			inbox, holder := id.FromBytes(a.Inbox), cmp.Or(card.External.GetId(), a.Id)
			elsewhere := inbox != id.FromBytes(connector.Inbox) && config.ChannelOf(inbox).GetConnector().GetKind() == via.Via
			passed := aliasMayPass && key.Id == from.Alias && holder != from.Alias && holder != from.Id
			return a.Channel == via.ID && (a.Id == key.Id || a.Alias == key.Id) && !elsewhere && !passed
		}) {
			return record, nil
		}
	}
	return id.ID{}, nil
}

// AddressKeys returns the addresses without an alias under which an imported address is found, the most exact one first. A WhatsApp number
// is the same in every inbox, so it is also found if its channel is connected to another inbox than in the source.
func AddressKeys(a *ctc.Address) (keys []*ctc.Address) {
	inboxes := [][]byte{a.Inbox}
	if a.Channel == channel.WhatsApp.ID && len(a.Inbox) > 0 {
		inboxes = append(inboxes, nil)
	}
	for _, inbox := range inboxes {
		for _, external := range []string{a.Id, a.Alias} {
			if external != "" {
				keys = append(keys, &ctc.Address{Channel: a.Channel, Inbox: inbox, Id: external})
			}
		}
	}
	return keys
}
