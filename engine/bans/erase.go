package bans

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/ban"
)

// erase removes name and reason from the bans of a customer who is erased. The bans still apply. Bans that have ended are only in the events,
// so all events lose their texts: those of the other bans are in their rows.
func (s *State) erase(c *ban.Same, env *entity.Env) (out entity.Outcome) {
	for _, old := range s.List() {
		if old.Name+old.Reason == "" || !slices.ContainsFunc(id.ListFromBytes(c.Contacts), func(one id.ID) bool { return slices.Contains(covers(old), one) }) {
			continue
		}
		b := proto.CloneOf(old)
		b.Name, b.Reason = "", ""
		out.Events = append(out.Events, entity.New{Body: &ban.Event{Body: &ban.Event_Banned{Banned: b}}})
	}
	if len(out.Events) == 0 && (env.Seq == 0 || s.redacted) {
		return out
	}
	out.Events = append(out.Events, entity.New{Body: &ban.Event{Body: &ban.Event_Redacted{Redacted: &ban.Redacted{}}}})
	out.Effects = []entity.Send{{Target: id.Ref{Kind: id.Erasure}, Body: &entity.Erase{Upto: env.Seq, Reason: "with a customer"}}}
	return out
}
