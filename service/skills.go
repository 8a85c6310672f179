package service

import (
	"context"
	"fmt"
	"slices"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service/wire"
)

func setSkills(ctx context.Context, x *Exec, b *protocol.SetSkills) (plan, *protocol.Error) {
	var r reader
	target, required := r.conv(b.Conv), wire.ReadRequirements(b.Skills)
	if b.Skills == nil {
		r.fail("skills")
	}
	ok := &protocol.SetSkillsOK{}
	if r.err == nil && len(required) > 0 && centre.ValidRequirements(required) {
		if v, bad := x.view(ctx, target.ID); bad == nil { // without access, the conversation refuses the command itself
			ok.Warnings = appendSkillWarnings(nil, x.Backend.Config(), id.FromBytes(v.Queue), required)
		}
	}
	body := &conv.Command{Body: &conv.Command_SetSkills{SetSkills: &conv.Skills{Required: required}}}
	return plan{target: target, body: body, ok: func(event.Message) any { return ok }}, r.err
}

// appendSkillWarnings adds why no member of a queue would be offered a conversation that requires the skills. It adds no warning twice.
func appendSkillWarnings(all []protocol.SkillWarning, c *centre.Config, queue id.ID, required []*centre.Requirement) []protocol.SkillWarning {
	add := func(code, name, message string) {
		if w := (protocol.SkillWarning{Code: code, Name: name, Message: message}); !slices.Contains(all, w) {
			all = append(all, w)
		}
	}
	switch name, serving := c.Queue(queue).GetName(), c.Serving(queue); {
	case len(required) == 0:
	case serving.IsZero():
		add(centre.NoMembers, name, fmt.Sprintf("The queue %s has no members.", name))
	case serving == queue: // a fallback drops the skills that its members lack
		for _, r := range c.Unmet(queue, required) {
			skill := r.Name
			if r.Level > 1 {
				skill += fmt.Sprintf(" at level %d", r.Level)
			}
			if c.MemberMeets(queue, r) {
				skill += " together with the other required skills"
			}
			add(centre.SkillNotInQueue, r.Name, fmt.Sprintf("No member of the queue %s has the skill %s.", name, skill))
		}
	}
	return all
}
