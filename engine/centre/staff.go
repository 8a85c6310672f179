package centre

import (
	"bytes"
	"maps"
	"slices"

	"parley/engine/id"
)

// staff indexes the agents who are not deactivated. A version shares with the previous one the teams in which no agent has changed.
type staff struct {
	all    team
	queues map[id.ID]team // only queues that have members
}

// team is a set of agents.
type team struct {
	members     map[id.ID]Levels
	supervisors []id.ID                    // and administrators, sorted
	holders     map[string][MaxLevel]int32 // by SkillKey and level, the number of members with at least that level
}

func compareIDs(a, b id.ID) int { return bytes.Compare(a[:], b[:]) }

func (t team) clone() team {
	c := team{maps.Clone(t.members), slices.Clone(t.supervisors), maps.Clone(t.holders)}
	if c.members == nil {
		c.members, c.holders = map[id.ID]Levels{}, map[string][MaxLevel]int32{}
	}
	return c
}

func (t *team) add(agent id.ID, a *Agent, levels Levels) {
	t.remove(agent)
	t.members[agent] = levels
	t.count(levels, 1)
	if a.Leads() {
		i, _ := slices.BinarySearchFunc(t.supervisors, agent, compareIDs)
		t.supervisors = slices.Insert(t.supervisors, i, agent)
	}
}

func (t *team) remove(agent id.ID) {
	t.count(t.members[agent], -1)
	delete(t.members, agent)
	if i, found := slices.BinarySearchFunc(t.supervisors, agent, compareIDs); found {
		t.supervisors = slices.Delete(t.supervisors, i, i+1)
	}
}

func (t *team) count(levels Levels, change int32) {
	for key, level := range levels {
		holders := t.holders[key]
		for i := range min(level, MaxLevel) {
			holders[i] += change
		}
		if t.holders[key] = holders; holders[0] == 0 {
			delete(t.holders, key)
		}
	}
}

// has reports whether a member meets the requirement.
func (t team) has(r *Requirement) bool {
	return r.Level <= MaxLevel && t.holders[SkillKey(r.Name)][r.LowestLevel()-1] > 0
}

// updated returns the index of agents. s is the index of before, and is not changed. Agents are compared by their pointers.
func (s staff) updated(before, agents map[id.ID]*Agent) staff {
	var all *team
	changed := map[id.ID]*team{}
	teamsOf := func(a *Agent) []*team {
		if all == nil {
			all = new(s.all.clone())
		}
		teams := []*team{all}
		for _, m := range a.Queues {
			queue := id.FromBytes(m.Queue)
			if changed[queue] == nil {
				changed[queue] = new(s.queues[queue].clone())
			}
			teams = append(teams, changed[queue])
		}
		return teams
	}
	for agent, a := range before {
		if agents[agent] != a {
			for _, t := range teamsOf(a) {
				t.remove(agent)
			}
		}
	}
	for agent, a := range agents {
		if before[agent] != a && !a.Deactivated {
			levels := LevelsOf(a.Skills)
			for _, t := range teamsOf(a) {
				t.add(agent, a, levels)
			}
		}
	}
	if all == nil {
		return s
	}
	next := staff{all: *all, queues: map[id.ID]team{}}
	maps.Copy(next.queues, s.queues)
	for queue, t := range changed {
		if next.queues[queue] = *t; len(t.members) == 0 {
			delete(next.queues, queue)
		}
	}
	return next
}

// indexedStaff returns the index of the agents. It builds one for a copy that is not indexed.
func (c *Config) indexedStaff() staff {
	if c.logins == nil {
		return staff{}.updated(nil, c.Agents)
	}
	return c.staff
}

// Served reports whether the queue has members.
func (c *Config) Served(queue id.ID) bool {
	if c.logins != nil {
		return c.staff.queues[queue].members != nil
	}
	for agent := range c.Agents {
		if _, ok := c.Serves(agent, queue); ok {
			return true
		}
	}
	return false
}

// Members returns the agents who serve the queue, sorted by id.
func (c *Config) Members(queue id.ID) []id.ID {
	return slices.SortedFunc(maps.Keys(c.indexedStaff().queues[queue].members), compareIDs)
}

// AgentCount returns the number of agents who are not deactivated.
func (c *Config) AgentCount() int { return len(c.indexedStaff().all.members) }

// Supervisors returns the supervisors and administrators who are not deactivated, sorted by id. The result must not be changed.
func (c *Config) Supervisors() []id.ID { return c.indexedStaff().all.supervisors }

// SupervisorsIn returns those of Supervisors who serve the queue.
func (c *Config) SupervisorsIn(queue id.ID) []id.ID {
	return c.indexedStaff().queues[queue].supervisors
}
