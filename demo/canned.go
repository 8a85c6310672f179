package demo

import (
	"parley/engine/msg/act"
	"parley/engine/msg/ans"
)

// CannedResponses returns those that all agents of a centre with a history have.
func CannedResponses() []*ans.Answer {
	status := func(s string) *act.Action { return &act.Action{Do: act.Do_SET_STATUS, Status: s} }
	set := func(key, value string) *act.Action {
		return &act.Action{Do: act.Do_SET_ATTRIBUTE, Text: key + "=" + value}
	}
	return []*ans.Answer{
		{Short: "hello", Text: "Hello {{customer.first_name|there}}, this is {{agent.name}}. How can I help?"},
		{Short: "order", Text: "What is the order number? It begins with NO."},
		{
			Short:   "late",
			Text:    "I am sorry that your parcel is late. I have asked " + Carriers[0].Name + " where it is.",
			Actions: []*act.Action{set(Reason, ReasonLate), addLabel(Carriers[0].Label)},
		},
		{
			Short:   "voucher",
			Text:    "As an apology, I have added a voucher of 10 euros to your account.",
			Actions: []*act.Action{set(Voucher, "true")},
		},
		{
			Short:   "photo",
			Text:    "Could you send me a photo of the damage? We will then replace the part free of charge.",
			Actions: []*act.Action{set(Reason, ReasonDamaged), status("pending")},
		},
		{
			Short:   "returns",
			Text:    "My colleagues in Returns will take over from here.",
			Actions: []*act.Action{{Do: act.Do_TRANSFER, Id: ReturnsQueue.Bytes()}},
		},
		{Short: "bye", Text: "You are welcome. Have a good day!", Actions: []*act.Action{status("resolved")}},
	}
}
