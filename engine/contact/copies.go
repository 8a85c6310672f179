package contact

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/rules"
)

// copyAttributes gives the conversations the attributes and labels that rules and policies test: with a start, and to all open ones when a value changes. It
// compares the card before and after a decision, because forms, signing in and merging all change attributes.
func (s *State) copyAttributes(out *entity.Outcome, env *entity.Env) {
	if len(out.Events) == 0 || !env.Config.TestsCustomers() {
		return
	}
	after := New()
	if after.LoadHead(s.Head()) != nil {
		return
	}
	after.conversations = slices.Clone(s.conversations)
	for _, e := range out.Events {
		after.Evolve(&event.Event{At: env.Now, Body: e.Body})
	}
	values, labels := env.Config.Tested(after.attributes), env.Config.TestedLabels(id.ListBytes(after.labels))
	for _, effect := range out.Effects {
		if c, _ := effect.Body.(*conv.Command); c.GetStart() != nil {
			c.GetStart().CustomerAttributes, c.GetStart().CustomerLabels = values, labels
		}
	}
	changed := !slices.EqualFunc(values, env.Config.Tested(s.attributes), func(a, b *centre.Value) bool { return proto.Equal(a, b) }) ||
		env.Config.ActiveRules().Tests(rules.CustomerLabel) && !slices.Equal(after.labels, s.labels)
	tookOver := slices.ContainsFunc(out.Events, func(e entity.New) bool { return e.Body.(*ctc.Event).GetTakenOver() != nil })
	if !changed && !tookOver || !after.joined.IsZero() {
		return
	}
	for _, l := range after.conversations {
		if !l.Ended {
			out.Effects = append(out.Effects, toConversation(id.FromBytes(l.Conversation),
				&conv.Command{Body: &conv.Command_CustomerAttributes{CustomerAttributes: &conv.CustomerAttributes{Values: values, Labels: labels}}}))
		}
	}
}
