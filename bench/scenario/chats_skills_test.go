package scenario

import (
	"slices"
	"testing"
)

// Every skill has an agent, and the agents with a skill have capacity for all customers who may be assigned to them.
func TestSkillsLetNobodyWait(t *testing.T) {
	for _, c := range []Chats{{Conversations: 100, Skills: 200}, {Conversations: 70, Skills: 3}, {Conversations: 500, Agents: 500, Skills: 200}} {
		agents, limit, _, _ := c.staff()
		plan, room, known := skillPlan{c.Skills, agents}, map[string]int{}, map[string]bool{}
		for a := range agents {
			room[plan.ofAgent(a)[0]] += limit
			for _, skill := range plan.ofAgent(a) {
				known[skill] = true
			}
		}
		for i := range c.Conversations {
			skill, agent := plan.ofCustomer(i)
			has := plan.ofAgent(agent)
			if room[has[0]]--; room[has[0]] < 0 || !slices.Contains(has, skill) {
				t.Fatalf("%d skills: customer %d waits for %s", c.Skills, i, skill)
			}
		}
		if err := c.CheckSkills(); err != nil || len(known) != c.Skills {
			t.Errorf("%d of %d skills have an agent: %v", len(known), c.Skills, err)
		}
	}
}
