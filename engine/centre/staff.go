package centre

import (
	"bytes"
	"maps"
	"slices"

	"parley/engine/id"
)

// staff indexes the agents who are not deactivated. A version shares with the previous one the sets in which no agent has changed.
type staff struct {
	all    agentSet
	queues map[id.ID]agentSet // only queues that have members
}

// agentSet is all agents, or the members of a queue.
type agentSet struct {
	members     map[id.ID]Levels
	supervisors []id.ID                    // and administrators, sorted
	holders     map[string][MaxLevel]int32 // by SkillKey and level, the number of members with at least that level
}

func compareIDs(a, b id.ID) int { return bytes.Compare(a[:], b[:]) }

func (set agentSet) clone() agentSet {
	c := agentSet{maps.Clone(set.members), slices.Clone(set.supervisors), maps.Clone(set.holders)}
	if c.members == nil {
		c.members, c.holders = map[id.ID]Levels{}, map[string][MaxLevel]int32{}
	}
	return c
}

func (set *agentSet) add(agent id.ID, a *Agent, levels Levels) {
	set.remove(agent)
	set.members[agent] = levels
	set.count(levels, 1)
	if a.Leads() {
		i, _ := slices.BinarySearchFunc(set.supervisors, agent, compareIDs)
		set.supervisors = slices.Insert(set.supervisors, i, agent)
	}
}

func (set *agentSet) remove(agent id.ID) {
	set.count(set.members[agent], -1)
	delete(set.members, agent)
	if i, found := slices.BinarySearchFunc(set.supervisors, agent, compareIDs); found {
		set.supervisors = slices.Delete(set.supervisors, i, i+1)
	}
}

func (set *agentSet) count(levels Levels, change int32) {
	for key, level := range levels {
		holders := set.holders[key]
		for i := range min(level, MaxLevel) {
			holders[i] += change
		}
		if set.holders[key] = holders; holders[0] == 0 {
			delete(set.holders, key)
		}
	}
}

// has reports whether a member meets the requirement.
func (set agentSet) has(r *Requirement) bool {
	return r.Level <= MaxLevel && set.holders[SkillKey(r.Name)][r.LowestLevel()-1] > 0
}

// updated returns the index of agents. s is the index of before, and is not changed. replaced are the agents that differ.
func (s staff) updated(before, agents map[id.ID]*Agent, replaced []id.ID) staff {
	var all *agentSet
	changed := map[id.ID]*agentSet{}
	setsOf := func(a *Agent) []*agentSet {
		if all == nil {
			all = new(s.all.clone())
		}
		sets := []*agentSet{all}
		for _, m := range a.Queues {
			queue := id.FromBytes(m.Queue)
			if changed[queue] == nil {
				changed[queue] = new(s.queues[queue].clone())
			}
			sets = append(sets, changed[queue])
		}
		return sets
	}
	for _, agent := range replaced {
		if a := before[agent]; a != nil {
			for _, set := range setsOf(a) {
				set.remove(agent)
			}
		}
		if a := agents[agent]; a != nil && !a.Deactivated {
			levels := LevelsOf(a.Skills)
			for _, set := range setsOf(a) {
				set.add(agent, a, levels)
			}
		}
	}
	if all == nil {
		return s
	}
	next := staff{all: *all, queues: map[id.ID]agentSet{}}
	maps.Copy(next.queues, s.queues)
	for queue, set := range changed {
		if next.queues[queue] = *set; len(set.members) == 0 {
			delete(next.queues, queue)
		}
	}
	return next
}

// indexedStaff returns the index of the agents. It builds one for a copy that is not indexed.
func (c *Config) indexedStaff() staff {
	if c.logins == nil {
		return staff{}.updated(nil, c.Agents, changedKeys(nil, c.Agents))
	}
	return c.staff
}

// Served reports whether the queue has a member who may reply.
func (c *Config) Served(queue id.ID) bool {
	if c.logins == nil {
		for agent := range c.Agents {
			if _, ok := c.Serves(agent, queue); ok && c.MayReply(agent) {
				return true
			}
		}
		return false
	}
	members := c.staff.queues[queue].members
	if len(c.Roles) == 0 {
		return members != nil
	}
	for agent := range members {
		if c.MayReply(agent) {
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
