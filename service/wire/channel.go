package wire

import (
	"cmp"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

// Channel returns a messaging channel without its secrets.
func Channel(i *centre.Integration) protocol.Channel {
	c := i.GetConnector()
	return protocol.Channel{
		ID: i.Ref().String(), Inbox: id.Format(id.Inbox, id.FromBytes(c.Inbox)), Kind: c.Kind, Name: i.Name, URL: i.Url, Capabilities: capabilities(c.Capabilities),
	}
}

func capabilities(c *centre.Capabilities) protocol.Capabilities {
	if c == nil {
		return protocol.Capabilities{}
	}
	return protocol.Capabilities{MaxLength: c.MaxLength, MaxFileBytes: c.MaxFileBytes, MaxButtons: c.MaxButtons, WindowMS: c.WindowMs}
}

// messaging returns the messaging channel of a conversation, or nil if it has none.
func messaging(v *conv.View, c *centre.Config) *protocol.Messaging {
	if v.Messaging == nil {
		return nil
	}
	customer := v.Messaging.Customer
	self := id.FromBytes(customer.GetChannel())
	link := c.Integrations[self]
	limits := link.GetConnector().GetCapabilities()
	return &protocol.Messaging{
		Channel: protocol.Named{ID: id.Format(id.Channel, self), Name: link.GetName()}, Deleted: !link.Active(), FileTypes: channel.Of(link.GetConnector().GetKind()).FileTypes,
		ExternalID: customer.GetId(), Alias: customer.GetAlias(), Capabilities: capabilities(limits), WindowUntil: conversation.WindowEnd(v.Messaging, limits),
		Templates: link.GetConnector().GetWhatsapp() != nil, Undelivered: len(conversation.UndeliveredReplies(v)),
	}
}

var deliveryStates = map[conv.DeliveryState]string{
	conv.DeliveryState_DELIVERY_PENDING: "pending", conv.DeliveryState_DELIVERY_LATE: "unknown", conv.DeliveryState_DELIVERY_UNKNOWN: "unknown",
	conv.DeliveryState_DELIVERY_SENT: "sent", conv.DeliveryState_DELIVERY_FAILED: "failed", conv.DeliveryState_DELIVERY_DELIVERED: "delivered",
	conv.DeliveryState_DELIVERY_READ: "read",
}

func deliveryBody(s *Scope, d *conv.Delivery) protocol.DeliveryBody {
	b := protocol.DeliveryBody{MessageSeq: d.Seq, Status: deliveryStates[d.State], Retrying: d.State == conv.DeliveryState_DELIVERY_LATE, Code: d.Code, Reason: d.Detail}
	if d.Detail != "" { // by these, Project finds the customer in the reason
		customer := s.View.GetMessaging().GetCustomer()
		b.ExternalID, b.Alias = customer.GetId(), customer.GetAlias()
	}
	return b
}

// additions returns what the channel has added to a message. A quotation of a deleted message has no excerpt.
func additions(p *conv.Posted, v *conv.View) (all []protocol.Addition) {
	if len(p.GetAdditions()) == 0 {
		return nil
	}
	text := []rune(p.Text)
	for _, a := range p.Additions {
		label, content := a.In(text)
		out := protocol.Addition{Kind: a.Kind.Name(), Start: a.Start, End: a.End, Text: content, MessageSeq: a.Seq}
		if a.Kind == conv.Addition_FORM {
			out.Name = strings.TrimSuffix(label, ":")
		}
		if !slices.Contains(v.GetDeleted(), a.Seq) {
			out.Excerpt = a.Excerpt
		}
		all = append(all, out)
	}
	return all
}

// ChannelReply returns the event of a public message for the connector of its conversation. It has only what the customer may see.
func ChannelReply(replyID string, e *event.Event, v *conv.View, c *centre.Config) protocol.ChannelReply {
	s, to := ScopeOf(centre.CustomerReader, v, c), v.Messaging.GetCustomer()
	_, body := publicBody(s, e)
	m, _ := Project(s.Reader, c, body).(protocol.PublicMessage)
	r := protocol.ChannelReply{
		ID: replyID, Inbox: id.Format(id.Inbox, id.FromBytes(v.Inbox)), Conv: id.Format(id.Conversation, s.Conv), Seq: e.Seq,
		To: cmp.Or(to.GetId(), to.GetAlias()), Alias: to.GetAlias(), From: m.From, Text: m.Text, Choices: m.Choices,
	}
	for _, f := range m.Files {
		r.Files = append(r.Files, protocol.ChannelFile{File: f, Path: "/api/v1/files/" + r.Conv + "/" + f.Hash})
	}
	return r
}
