package contact

import (
	"parley/engine/bans"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// banned tells the open conversations that the customer was banned, and the newest one in any case: its timeline has the ban and
// its end (T25, T31). The card itself stores nothing, because gateways ask the bans.
//
// Errors: entity.ErrForbidden.
func (s *State) banned(c *ctc.Banned, in entity.Input, env *entity.Env) (out entity.Outcome, err error) {
	if in.By != event.Entity(bans.All) {
		return out, entity.ErrForbidden
	}
	for i, l := range s.conversations {
		if i < len(s.conversations)-1 && (l.Ended || c.Lifted) {
			continue
		}
		out.Effects = append(out.Effects, toConversation(id.FromBytes(l.Conversation), &conv.Command{Body: &conv.Command_Banned{
			Banned: &conv.Banned{Agent: c.Agent, Lifted: c.Lifted, Until: c.Until, Reason: c.Reason}}}))
	}
	if !c.Lifted {
		s.cancelRatings(&out, env)
	}
	return out, nil
}
