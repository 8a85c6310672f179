package service

import (
	"fmt"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// AppendSkillWarnings adds why no member of a queue would be offered a conversation that requires the skills. It adds no warning twice.
func AppendSkillWarnings(all []protocol.SkillWarning, c *centre.Config, queue id.ID, required []*centre.Requirement) []protocol.SkillWarning {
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
