package demo

import (
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
)

// The topics that customers choose.
const (
	TopicDelivery = "Delivery"
	TopicOrder    = "My order"
	TopicPayment  = "Payment"
	TopicOther    = "Something else"
	TopicProducts = "Products"
	TopicGroups   = "Clubs and schools"
	TopicReturn   = "Return or refund"
	TopicRepair   = "Repair"
)

// The keys of the attributes that agents set.
const (
	Reason  = "reason"  // a choice
	Voucher = "voucher" // a checkbox
)

// The choices of Reason.
const (
	ReasonLate        = "Late delivery"
	ReasonOrderChange = "Order change"
	ReasonPayment     = "Payment problem"
	ReasonAccount     = "Account"
	ReasonAdvice      = "Product advice"
	ReasonReturn      = "Return or exchange"
	ReasonRefund      = "Missing refund"
	ReasonDamaged     = "Damaged item"
)

// Carrier is a company that delivers the shop's parcels. Conversations about a late one get its label.
type Carrier struct {
	Label id.ID
	Name  string
}

// Carriers are the two carriers of the shop.
var Carriers = []Carrier{{named("label fjordpost"), "Fjordpost"}, {named("label alpine"), "Alpine Express"}}

// The other labels. Rules add the last two.
var (
	LabelQuote    = named("label quote")
	labelWarranty = named("label warranty")
	labelFollowUp = named("label follow up")
)

// topicsOf returns the topics of an inbox. All lead to its own queue, and problems with a payment go first.
func topicsOf(inbox *centre.Inbox) (topics []*centre.Topic) {
	names := map[id.ID][]string{
		ShopInbox:    {TopicDelivery, TopicOrder, TopicPayment, TopicOther},
		OpenInbox:    {TopicProducts, TopicGroups},
		ReturnsInbox: {TopicReturn, TopicRepair},
	}
	for _, name := range names[id.FromBytes(inbox.Id)] {
		t := &centre.Topic{Name: name, Queue: inbox.Queue}
		if name == TopicPayment {
			t.Priority = 2 // high
		}
		topics = append(topics, t)
	}
	return topics
}

// fieldCommands creates the labels and the attributes.
func fieldCommands() []*cfg.Command {
	label := func(i id.ID, name, color, group string) *cfg.Command {
		l := &centre.Label{Id: i.Bytes(), Name: name, Color: color, Group: group}
		return &cfg.Command{Body: &cfg.Command_PutLabel{PutLabel: l}}
	}
	attribute := func(key, name string, t centre.AttributeType, choices ...string) *cfg.Command {
		return &cfg.Command{Body: &cfg.Command_PutAttribute{PutAttribute: &centre.Attribute{
			Id: named("attribute " + key).Bytes(), Key: key, Name: name, Type: t, Choices: choices,
			Subject: centre.Subject_CONVERSATION,
		}}}
	}
	return []*cfg.Command{
		label(Carriers[0].Label, Carriers[0].Name, "blue", "Carrier"),
		label(Carriers[1].Label, Carriers[1].Name, "teal", "Carrier"),
		label(LabelQuote, "Quote", "green", ""),
		label(labelWarranty, "Warranty", "orange", ""),
		label(labelFollowUp, "Follow up", "red", ""),
		attribute(Reason, "Reason", centre.AttributeType_CHOICE, ReasonLate, ReasonOrderChange, ReasonPayment,
			ReasonAccount, ReasonAdvice, ReasonReturn, ReasonRefund, ReasonDamaged),
		attribute(Voucher, "Voucher given", centre.AttributeType_CHECKBOX),
	}
}
