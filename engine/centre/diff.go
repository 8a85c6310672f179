package centre

import (
	"maps"

	"parley/engine/id"
)

// Changes names the objects that were added, replaced or removed between two versions of the configuration.
type Changes struct {
	Agents, Queues, Teams, Inboxes, Labels []id.ID

	Settings, Roles, Rules, Attributes, Integrations bool
	// Serving is set if there is a new queue, or another queue than before serves the conversations of one.
	Serving bool
}

// Diff compares two versions. Their objects are replaced and never modified, so equal pointers mean equal settings. The result must
// not be changed.
func Diff(old, now *Config) Changes {
	c := Changes{
		Agents: changedAgents(old, now), Queues: changedKeys(old.Queues, now.Queues), Teams: changedKeys(old.Teams, now.Teams),
		Inboxes: changedKeys(old.Inboxes, now.Inboxes), Labels: changedKeys(old.Labels, now.Labels),
		Settings: old.Settings != now.Settings, Roles: !maps.Equal(old.Roles, now.Roles), Rules: !maps.Equal(old.Rules, now.Rules),
		Attributes: !maps.Equal(old.Attributes, now.Attributes), Integrations: !maps.Equal(old.Integrations, now.Integrations),
	}
	for queue := range now.Queues {
		c.Serving = c.Serving || old.Queues[queue] == nil || old.Serving(queue) != now.Serving(queue)
	}
	return c
}

// agentsDiff has the agents in which a version differs from the one after which it was indexed.
type agentsDiff struct {
	from, to *byte // identify the versions without keeping them in memory
	changed  []id.ID
}

// changedAgents compares all agents only if the versions are not consecutive.
func changedAgents(old, now *Config) []id.ID {
	if d := now.lastDiff; d.from != nil && d.from == old.lastDiff.to {
		return d.changed
	}
	return changedKeys(old.Agents, now.Agents)
}

func changedKeys[T any](old, now map[id.ID]*T) (changed []id.ID) {
	kept := 0
	for key, object := range now {
		before, existed := old[key]
		if existed {
			kept++
		}
		if before != object {
			changed = append(changed, key)
		}
	}
	if kept < len(old) {
		for key := range old {
			if _, exists := now[key]; !exists {
				changed = append(changed, key)
			}
		}
	}
	return changed
}
