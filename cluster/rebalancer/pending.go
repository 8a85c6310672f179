package rebalancer

import (
	"fmt"
	"io"
	"slices"

	"parley/cluster/placement"
)

// Pending counts the shards that are not yet where they will be once all running nodes count. It includes the moves
// that are under way, and those that wait for a new node to settle.
type Pending struct {
	Replicas int `json:"replicas"` // shards whose replicas have to move
	Leaders  int `json:"leaders"`  // shards that have to get another leader
}

// pending returns what is pending for the shards that this node leads.
func (s *Rebalancer) pending(g *observation, places []placement.Member) (p Pending) {
	places = slices.Clone(places)
	for i, m := range places {
		places[i].Holds = m.Holds || m.Alive
	}
	nodes, _ := placement.Count(places, g.now, s.opts.Limits)
	plan := s.finalPlan.of(s.opts.Host.Shards(), nodes)
	for n, sh := range g.shards {
		if sh.term == 0 {
			continue
		}
		next := placement.Next(sh.voters, sh.learners, plan.Holders(uint16(n)), g.alive, g.replaced)
		if !same(next, sh.voters) {
			p.Replicas++
		}
		if leader := plan.Leader(uint16(n)); !leader.IsZero() && leader != s.self {
			p.Leaders++
		}
	}
	return p
}

func (s *Status) textPending(w io.Writer) {
	p := s.Rebalancing
	if p == (Pending{}) {
		return
	}
	fmt.Fprintf(w, "rebalancing is not complete: the replicas of %d shards and the leaders of %d have yet to move",
		p.Replicas, p.Leaders)
	if p.Replicas > len(s.Moves) {
		fmt.Fprint(w, ". A new node gets its replicas after half a minute")
	}
	fmt.Fprintln(w)
}
