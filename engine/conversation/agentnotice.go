package conversation

import (
	"slices"

	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

const noticesEndSince = 7 // cluster version

// noticeRecipients returns the agents who may have a notice of a merge, a side conversation or a failed reply.
func (c *core) noticeRecipients() (all []id.ID) {
	if len(c.merged) == 0 && len(c.sides) == 0 && !c.replyFailed {
		return nil
	}
	add := func(agent id.ID) {
		if !agent.IsZero() && !slices.Contains(all, agent) {
			all = append(all, agent)
		}
	}
	add(c.lastAgent)
	for _, side := range c.sides {
		add(idOf(side.Author))
	}
	return all
}

// endNotices ends the notices that the last event has made obsolete (F78): all of them at the end of
// the conversation, and otherwise those of agents who are no longer its recipients.
// before is the result of noticeRecipients before the event.
func (d *draft) endNotices(before []id.ID, e *conv.Event) {
	if len(before) == 0 || d.env.ClusterVersion < noticesEndSince {
		return
	}
	var remaining []id.ID
	if e.GetResolved() == nil && e.GetClosed() == nil {
		remaining = d.noticeRecipients()
	}
	for _, agent := range before {
		if slices.Contains(remaining, agent) || d.env.Config.Agent(agent) == nil {
			continue
		}
		end := &agt.EndNotice{Conversation: d.env.Self.ID.Bytes(), Seq: d.seq}
		d.send(id.Agent, agent, &agt.Command{Body: &agt.Command_EndNotice{EndNotice: end}})
	}
}
