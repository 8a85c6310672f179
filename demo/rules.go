package demo

import (
	"time"

	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/msg/cfg"
	"parley/engine/rules"
)

// ruleCommands creates the rules and the SLA policies of a centre with a history.
func ruleCommands() (commands []*cfg.Command) {
	is := func(field, value string) []*rules.Condition {
		return []*rules.Condition{{Field: field, Op: "is", Value: value}}
	}
	for _, r := range []*rules.Rule{
		{
			Name: "Follow up on bad ratings", On: rules.Trigger_RATED, All: is("score", "bad"),
			Actions: []*act.Action{addLabel(labelFollowUp)},
		},
		{
			Name: "Label warranty cases", On: rules.Trigger_ATTRIBUTE, All: is("attribute."+Reason, ReasonDamaged),
			Actions: []*act.Action{addLabel(labelWarranty)},
		},
		{
			Name: "Tickets", On: rules.Trigger_POLICY, All: is("kind", "ticket"),
			FirstReplyMs: (2 * time.Hour).Milliseconds(), ResolveMs: (8 * time.Hour).Milliseconds(),
		},
		{
			Name: "Chats", On: rules.Trigger_POLICY, All: is("kind", "live"),
			FirstReplyMs: time.Minute.Milliseconds(), NextReplyMs: (150 * time.Second).Milliseconds(),
			ResolveMs: (15 * time.Minute).Milliseconds(),
		},
	} {
		r.Id = named("rule " + r.Name).Bytes()
		commands = append(commands, &cfg.Command{Body: &cfg.Command_PutRule{PutRule: r}, Create: true})
	}
	return commands
}

func addLabel(label id.ID) *act.Action { return &act.Action{Do: act.Do_ADD_LABEL, Id: label.Bytes()} }
