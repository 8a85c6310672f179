package scenario

import (
	"context"
	"fmt"
	"slices"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// Limits of Chats.Skills.
const (
	maxSkills      = 1000
	skillsPerAgent = 50 // as in the centre
)

// CheckSkills returns an error if the agents of the scenario cannot have its skills.
func (c Chats) CheckSkills() error {
	agents, _, _, _ := c.staff()
	if most := min(maxSkills, agents*skillsPerAgent); c.Skills < 0 || c.Skills > most {
		return fmt.Errorf("--skills must be from 0 to %d: at most %d, and %d for each agent", most, maxSkills, skillsPerAgent)
	}
	return nil
}

// addSkills deals skills out to the agents, and replaces the demands: each requires a skill of one agent. Agents have
// the same skills or none in common, so no customer waits who would not wait without skills.
func addSkills(sh *fixture.Shape, skills, customers int) {
	agents := len(sh.Agents)
	for i := range agents {
		var own []protocol.Skill
		for s := i % skills; s < skills; s += agents {
			own = append(own, protocol.Skill{Name: fmt.Sprint("Skill ", s+1), Level: 3})
		}
		sh.Agents[i].Skills = &own
	}
	sh.Demands = nil
	for i := range customers {
		if topic := topicOf(*sh, agents, i); demandOf(*sh, topic) < 0 {
			sh.Demands = append(sh.Demands, fixture.Demand{Topic: topic})
		}
	}
}

// topicOf returns the topic of a customer. Only a topic requires a skill from the start of a conversation.
func topicOf(sh fixture.Shape, agents, customer int) protocol.Topic {
	a := sh.Agents[customer%agents]
	skill := (*a.Skills)[customer/agents%len(*a.Skills)].Name
	return protocol.Topic{Name: skill, Queue: a.Queues[0].Queue, Skills: []protocol.Requirement{{Name: skill}}}
}

func demandOf(sh fixture.Shape, t protocol.Topic) int {
	return slices.IndexFunc(sh.Demands, func(d fixture.Demand) bool { return d.Name == t.Name && d.Queue == t.Queue })
}

// MaxRules is the limit of Chats.Rules, as in the centre.
const MaxRules = 1000

// createRules creates rules on messages whose conditions never hold.
func (c Chats) createRules(ctx context.Context, f *fixture.Fixture) error {
	conditions := [][3]string{
		{"text", "contains", "voucher x%d"}, {"text", "matches", `(?i)claim-%d\b`},
		{"email", "is", "customer%d@rules.example"}, {"page", "contains", "/offer/%d"},
	}
	return measure.ForAll("creating rules", c.Rules, c.Progress, func(i int) error {
		condition := conditions[i/2%len(conditions)]
		return f.API.Do(ctx, "put_rule", object{
			"id": f.ID(id.Rule, i), "name": fmt.Sprint(f.Name, ".", i+1),
			"on":      []string{"customer_message", "agent_message"}[i%2],
			"all":     []object{{"field": condition[0], "op": condition[1], "value": fmt.Sprintf(condition[2], i)}},
			"actions": []object{{"do": "set_priority", "value": "high"}},
		}, nil)
	})
}
