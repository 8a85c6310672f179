package wire

import (
	"bytes"
	"cmp"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
)

// Panel returns a panel for administrators.
func Panel(i *centre.Integration) protocol.Panel {
	p := protocol.Panel{ID: i.Ref().String(), Name: i.Name, URL: i.Url, Disabled: i.Disabled}
	for _, inbox := range i.GetPanel().GetInboxes() {
		p.Inboxes = append(p.Inboxes, id.Format(id.Inbox, id.FromBytes(inbox)))
	}
	return p
}

// shownPanels leaves out the URLs, which may contain a token.
func shownPanels(c *centre.Config) (shown []protocol.ShownPanel) {
	for _, i := range c.IntegrationsOf(id.Panel) {
		if p := Panel(i); !p.Disabled {
			shown = append(shown, protocol.ShownPanel{ID: p.ID, Name: p.Name, Inboxes: p.Inboxes})
		}
	}
	return shown
}

// PanelCustomer returns the customer of a conversation for a panel. card is the record that agents see. If an agent has merged the
// conversation's own record into it, what the site has signed about the card proves nothing about who writes here. Nor does it in a
// conversation that was begun outside the chat: by the reply to a closed one, or from an address that an import has given to the card.
func PanelCustomer(v *conv.View, card *ctc.View) protocol.PanelCustomer {
	c := protocol.PanelCustomer{
		ID: id.Format(id.Contact, id.FromBytes(card.Id)), Name: cmp.Or(card.Name, v.Name), Email: cmp.Or(card.Email, v.Email), Attributes: Values(card.Attributes),
		ExternalID: v.Messaging.GetCustomer().GetId(), ExternalAlias: v.Messaging.GetCustomer().GetAlias(),
	}
	if card.Verified && bytes.Equal(card.Id, v.Contact) && channel.SignsIn(v.Channel) {
		c.Verified, c.SiteID, c.EmailVerified = true, card.SiteId, card.EmailProven && card.Email != ""
	}
	return c
}

// PanelConversation returns a conversation for a panel.
func PanelConversation(v *conv.View, c *centre.Config) *protocol.PanelConversation {
	r := Row(v, c, id.ID{}, func(uint64) uint64 { return 0 })
	return &protocol.PanelConversation{
		ID: r.Conv, Number: r.Number, Status: r.Status, Channel: r.Channel, Inbox: r.Inbox, Queue: r.Queue, Language: r.Language, Attributes: r.Attributes,
	}
}
