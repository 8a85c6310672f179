package placement

import (
	"cmp"
	"slices"
	"time"

	"parley/engine/id"
)

// Limits are the times after which a member begins, or ceases, to count.
type Limits struct {
	Settled time.Duration // after this time a new member gets replicas; 0: 30 s
	Hurry   time.Duration // the same for shards with fewer than Copies replicas; 0: 3 s
	Gone    time.Duration // after this time the replicas of a member that is gone are replaced; 0: 60 s
}

// EnsureDefaults sets the defaults.
func (l *Limits) EnsureDefaults() {
	l.Settled = cmp.Or(l.Settled, 30*time.Second)
	l.Hurry = cmp.Or(l.Hurry, 3*time.Second)
	l.Gone = cmp.Or(l.Gone, time.Minute)
}

// Member is a node as the planner sees it.
type Member struct {
	ID    id.ID
	Zone  string
	Alive bool
	Since time.Time // time of the last change of Alive
	Holds bool      // it has a vote in some shard, and need not wait for Settled
	Leads bool      // able to lead: not being drained, and with a correct clock
	Out   bool      // it must hold nothing: removed permanently, replaced by another node of its name, or not ready yet
}

// Count returns the members that should hold shards at that moment: those that have settled, and, for shards with too few
// replicas, those that were seen for a short while. A member that is gone counts until Limits.Gone has passed, because most
// come back.
func Count(members []Member, now time.Time, l Limits) (settled, hurry []Node) {
	for _, m := range members {
		seen := now.Sub(m.Since)
		n := Node{ID: m.ID, Zone: m.Zone, Leads: m.Leads && m.Alive}
		switch {
		case m.Out:
		case !m.Alive && m.Holds && seen < l.Gone:
			settled, hurry = append(settled, n), append(hurry, n)
		case !m.Alive:
		case m.Holds || seen >= l.Settled:
			settled, hurry = append(settled, n), append(hurry, n)
		case seen >= l.Hurry:
			hurry = append(hurry, n)
		}
	}
	return settled, hurry
}

// Next returns where a shard's replicas should be now, from its voters, its learners, and the wanted nodes of the plan.
// Except for nodes in out, it never leads to fewer replicas than there are:
//
//   - no node that is not alive is begun with; while the wish names one the shard stays as it is;
//   - a voter that is wished away stays while the wish alone would be fewer nodes than vote now, the living first;
//   - out reports nodes that go in any case, because their disk is lost or they were removed permanently: their replicas are not kept.
func Next(voters, learners, wish []id.ID, alive, out func(id.ID) bool) []id.ID {
	var next []id.ID
	for _, n := range wish {
		if !slices.Contains(voters, n) && !alive(n) {
			return stay(voters, learners, alive)
		}
		next = append(next, n)
	}
	rest := slices.DeleteFunc(slices.Clone(voters), func(n id.ID) bool { return slices.Contains(next, n) || out(n) })
	slices.SortStableFunc(rest, func(a, b id.ID) int {
		if alive(a) != alive(b) {
			if alive(a) {
				return -1
			}
			return 1
		}
		return compare(a, b)
	})
	for len(next) < min(Copies, len(voters)) && len(rest) > 0 {
		next, rest = append(next, rest[0]), rest[1:]
	}
	slices.SortFunc(next, compare)
	return next
}

// stay keeps the voters and the learners that are alive.
func stay(voters, learners []id.ID, alive func(id.ID) bool) []id.ID {
	keep := slices.Clone(voters)
	for _, n := range learners {
		if alive(n) && len(keep) < Copies {
			keep = append(keep, n)
		}
	}
	slices.SortFunc(keep, compare)
	return keep
}
