package list

import (
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
)

// sees reports whether the viewer sees a conversation because of its queue; see conversation.SeenBy.
func (f *filter) sees(e *entry) bool { return f.everything || f.seesAll || f.queues[e.queue] }

// seenQueues returns the queues that a person or a program sees, unless they see all queues.
func seenQueues(c *centre.Config, viewer id.ID) (queues [][]byte) {
	queues = slices.Clone(c.APIKeys[viewer].GetQueues())
	for _, m := range c.Agent(viewer).GetQueues() {
		queues = append(queues, m.Queue)
	}
	return slices.DeleteFunc(queues, func(queue []byte) bool { return !c.Sees(viewer, id.FromBytes(queue)) })
}

// supervised returns the members of the teams whose conversations a viewer sees beyond their queues.
func supervised(c *centre.Config, viewer id.ID) (members [][]byte) {
	if a := c.Agent(viewer); !a.Leads() && c.CustomRoleOf(a) == nil || c.SeesAll(a) {
		return nil
	}
	for _, t := range c.Teams {
		if c.SeesTeam(viewer, t) {
			members = append(members, t.Members...)
		}
	}
	return members
}
