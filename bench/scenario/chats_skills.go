package scenario

import (
	"context"
	"fmt"

	"parley/bench/fixture"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// Limits of Chats.Skills.
const (
	maxSkills      = 1000
	skillsPerAgent = 50 // as in the centre
)

// skillTopic is the only topic of the inboxes whose conversations require a skill.
const skillTopic = "Skilled"

// skillPlan deals skills out to agents, and has each customer require a skill of one agent. Agents have the same skills or none in common,
// so no customer waits who would not wait without skills.
type skillPlan struct{ skills, agents int }

// CheckSkills returns an error if the agents of the scenario cannot have its skills.
func (c Chats) CheckSkills() error {
	agents, _, _, _ := c.staff()
	if most := min(maxSkills, agents*skillsPerAgent); c.Skills < 0 || c.Skills > most {
		return fmt.Errorf("--skills must be from 0 to %d: at most %d, and %d for each agent", most, maxSkills, skillsPerAgent)
	}
	return nil
}

// ofAgent returns the names of the skills of an agent. Agents and customers are numbered from 0.
func (p skillPlan) ofAgent(agent int) (names []string) {
	groups := min(p.skills, p.agents)
	for s := agent % max(1, groups); s < p.skills; s += groups {
		names = append(names, fmt.Sprint("Skill ", s+1))
	}
	return names
}

// ofCustomer returns the skill that a customer requires, and an agent who has it.
func (p skillPlan) ofCustomer(customer int) (skill string, agent int) {
	agent = customer % p.agents
	names := p.ofAgent(agent)
	return names[customer/p.agents%len(names)], agent
}

// putInboxes returns an inbox for each customer. Only a topic requires skills from the start, so there is an inbox with one
// topic for each queue and skill in use. The agents must exist.
func (p skillPlan) putInboxes(ctx context.Context, f *fixture.Fixture, queues, customers int) (all []string, err error) {
	type demand struct {
		queue int
		skill string
	}
	inboxes := map[demand]string{}
	for i := range customers {
		skill, agent := p.ofCustomer(i)
		d := demand{agent % queues, skill}
		if inboxes[d] == "" {
			topic := protocol.Topic{Name: skillTopic, Queue: f.ID(id.Queue, d.queue), Skills: []protocol.Requirement{{Name: skill}}}
			inboxes[d], err = f.PutInbox(ctx, queues+len(inboxes), d.queue, skill, object{"topics": []protocol.Topic{topic}})
			if err != nil {
				return nil, err
			}
		}
		all = append(all, inboxes[d])
	}
	return all, nil
}
