package wire

import (
	"bytes"
	"slices"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

// Differ finds the fields in which two views of a conversation differ for a client. It keeps the memory for this, which would be three
// kilobytes of garbage for each event. A result is valid until the next call.
type Differ struct {
	rows  [2]protocol.Row
	convs [2]protocol.Conv
	lines [2]protocol.Line
	json  []byte
}

// Row returns the changes that a reader sees. Marks are not compared.
func (d *Differ) Row(r centre.Reader, before, after *conv.View, c *centre.Config) protocol.Changes[protocol.Row] {
	same := sameNames(before, after)
	for i, v := range [...]*conv.View{before, after} {
		if fillRow(&d.rows[i], &d.lines[i], v, c); !same {
			nameRow(&d.rows[i], v, c)
		}
	}
	d.json = protocol.AppendDiff(d.json[:0], Project(r, c, &d.rows[0]), Project(r, c, &d.rows[1]))
	return d.json
}

// Conv returns the changes for the customer. own is the customer's current mark. The marks of agents are not compared.
func (d *Differ) Conv(before, after *conv.View, c *centre.Config, own *conv.Mark) protocol.Changes[protocol.Conv] {
	same := bytes.Equal(before.Id, after.Id) && bytes.Equal(listing.Owner(before), listing.Owner(after)) && conversation.BotOf(before) == conversation.BotOf(after)
	for i, v := range [...]*conv.View{before, after} {
		if fillConv(&d.convs[i], &d.lines[i], v, c, own); !same {
			nameConv(&d.convs[i], v, c)
		}
	}
	r := centre.CustomerReader
	d.json = protocol.AppendDiff(d.json[:0], Project(r, c, &d.convs[0]), Project(r, c, &d.convs[1]))
	return d.json
}

// sameNames reports whether nameRow adds the same to both rows, as it does for nearly every message. It may return false although it does.
func sameNames(a, b *conv.View) bool {
	return a.Route == b.Route && a.Route != conv.Route_OFFERED && slices.EqualFunc(a.Labels, b.Labels, bytes.Equal) &&
		slices.Equal(a.Sides, b.Sides) &&
		bytes.Equal(a.MergedInto, b.MergedInto) && slices.Equal(a.Merged, b.Merged) &&
		slices.Equal(a.Attributes, b.Attributes) && slices.Equal(a.Links, b.Links) && slices.Equal(a.Invitations, b.Invitations) &&
		slices.Equal(a.Rank.GetSkills(), b.Rank.GetSkills()) && bytes.Equal(a.Id, b.Id) && bytes.Equal(a.Inbox, b.Inbox) && bytes.Equal(a.Queue, b.Queue) && bytes.Equal(a.Previous, b.Previous) &&
		bytes.Equal(a.Bot.GetId(), b.Bot.GetId()) && bytes.Equal(listing.Owner(a), listing.Owner(b)) && bytes.Equal(conversation.Customer(a).Contact, conversation.Customer(b).Contact)
}
