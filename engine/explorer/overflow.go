package explorer

import (
	"parley/engine/centre"
	"parley/engine/id"
)

// topic is what both customers choose. Only addOverflow creates it, in the inbox of the first one.
const topic = "Skilled"

// addOverflow lets the first queue overflow into the second one, which is full while the other conversation waits there. The first
// conversation requires a skill that only one agent has, until its time is over, and one that nobody has, until it overflows or its time is over.
func addOverflow(c *centre.Config) {
	first, second := c.Queues[refs[queue0].ID], c.Queues[refs[queue1].ID]
	first.Overflow = []*centre.OverflowStep{{Queue: second.Id, AfterMs: 20_000}}
	first.RaiseAfterMs, second.MaxWaiting = 25_000, 1
	c.Agents[refs[agent0].ID].Skills = []*centre.Skill{{Name: "rare", Level: 1}}
	c.Inboxes[site[0]].Topics = []*centre.Topic{{Name: topic, Queue: first.Id, Skills: []*centre.Requirement{
		{Name: "rare", ForMs: 10_000}, {Name: "lost", ForMs: 40_000},
	}}}
}

// queueOfConversation returns the queue to which a conversation belongs by its own state.
func (x *Explorer) queueOfConversation(w *globalState, c int) int {
	return who(id.Ref{Kind: id.Queue, ID: id.FromBytes(x.snapshots[w.states[c]].conv.Queue)})
}
