package scenario

import (
	"testing"
)

// Every skill has an agent, and the agents with a skill have capacity for all customers who may be assigned to them.
func TestSkillsLetNobodyWait(t *testing.T) {
	for _, c := range []Chats{
		{Conversations: 100, Skills: 200}, {Conversations: 70, Skills: 3},
		{Conversations: 500, Agents: 500, Skills: 200, Queues: 7},
	} {
		agents, limit, _, _ := c.staff()
		sh, _ := c.load().Shape(limit)
		room, known := map[string]int{}, map[string]bool{}
		group := map[string]string{} // by skill, the first one of its agents
		for _, a := range sh.Agents {
			first := (*a.Skills)[0].Name
			room[first+" "+a.Queues[0].Queue] += limit
			for _, skill := range *a.Skills {
				known[skill.Name], group[skill.Name] = true, first
			}
		}
		for i := range c.Conversations {
			d := sh.Demands[demandOf(sh, topicOf(sh, agents, i))]
			servers := group[d.Skills[0].Name] + " " + d.Queue
			room[servers]--
			if room[servers] < 0 {
				t.Fatalf("%d skills: customer %d waits for %s", c.Skills, i, d.Name)
			}
		}
		if err := c.CheckSkills(); err != nil || len(known) != c.Skills {
			t.Errorf("%d of %d skills have an agent: %v", len(known), c.Skills, err)
		}
	}
}
