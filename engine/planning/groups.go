package planning

import (
	"cmp"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
)

// maxGroup is the number of queues whose histories one request can read in time.
const maxGroup = 20

// Group is a set of queues that are planned together. More than half of the members of each queue serve all of them,
// so an agent who is in every queue does not join separate teams.
type Group struct {
	Queues []id.ID
	Shared []id.ID // the agents who serve all of the queues

	concurrency int // the same in all queues, because the formula has only one
	largest     int // the members of the first queue, which has the most
}

// Groups divides queues into groups. A queue that shares too few agents is a group of its own. The result does not
// depend on the order of the queues.
func Groups(c *centre.Config, queues []id.ID) []*Group {
	var alone, groups []*Group
	for _, q := range queues {
		members := chatMembers(c, q)
		alone = append(alone, &Group{
			Queues: []id.ID{q}, Shared: members, concurrency: medianLimit(c, q, members), largest: len(members),
		})
	}
	slices.SortFunc(alone, func(a, b *Group) int {
		return cmp.Or(b.largest-a.largest, slices.Compare(a.Queues[0][:], b.Queues[0][:]))
	})
	for _, queue := range alone {
		if !queue.joinOneOf(groups) {
			groups = append(groups, queue)
		}
	}
	return groups
}

// joinOneOf adds a single queue to the group with which it shares the most agents, and reports whether one fits.
func (g *Group) joinOneOf(groups []*Group) bool {
	isMember := map[id.ID]bool{}
	for _, agent := range g.Shared {
		isMember[agent] = true
	}
	var best *Group
	var bestShared []id.ID
	for _, other := range groups {
		if other.concurrency != g.concurrency || len(other.Queues) == maxGroup {
			continue
		}
		var shared []id.ID
		for _, agent := range other.Shared {
			if isMember[agent] {
				shared = append(shared, agent)
			}
		}
		if len(shared) > max(other.largest/2, len(bestShared)) {
			best, bestShared = other, shared
		}
	}
	if best == nil {
		return false
	}
	best.Queues = append(best.Queues, g.Queues...)
	best.Shared = bestShared
	return true
}

// CanStaff reports whether the group can have so many agents online who serve all of its queues. A group whose members
// all do so has no limit, because its new agents would too.
func (g *Group) CanStaff(agents int) bool {
	return len(g.Shared) == g.largest || agents <= len(g.Shared)
}

// Concurrency returns how many chats of a queue its typical member holds at once, or 1 if it has no members.
func Concurrency(c *centre.Config, queue id.ID) int {
	return medianLimit(c, queue, chatMembers(c, queue))
}

// chatMembers returns the members of a queue who can take chats.
func chatMembers(c *centre.Config, queue id.ID) []id.ID {
	return slices.DeleteFunc(c.Members(queue), func(agent id.ID) bool { return c.Limit(agent) <= 0 })
}

func medianLimit(c *centre.Config, queue id.ID, members []id.ID) int {
	if len(members) == 0 {
		return 1
	}
	var limits []int
	for _, agent := range members {
		limits = append(limits, min(c.Limit(agent), c.QueueLimit(queue)))
	}
	slices.Sort(limits)
	return limits[(len(limits)-1)/2]
}
