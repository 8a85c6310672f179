package rebalancer

import (
	"parley/cluster/feed"
	"parley/cluster/link/keys"
	"parley/cluster/member"
	"parley/engine/id"
)

// Move is an intended change of a shard's members.
type Move struct {
	Shard  uint16  `json:"shard"`
	Add    []id.ID `json:"add,omitempty"`
	Remove []id.ID `json:"remove,omitempty"`
	Begun  bool    `json:"begun"` // false: the move waits for others
}

// Report contains the information of one node about the shards that it leads.
type Report struct {
	Node   id.ID      `json:"node"`
	Held   int        `json:"held"`
	Shards []LedShard `json:"shards"`
	Moves  []Move     `json:"moves,omitempty"`

	Pending Pending `json:"pending,omitzero"`

	Release     string              `json:"release,omitempty"`
	Version     int                 `json:"version,omitempty"` // cluster version that this node knows
	Unsupported []UnsupportedEntity `json:"beyond,omitempty"`
	Detours     []Detour            `json:"detours,omitempty"`
	RoundTrips  []RoundTrip         `json:"round_trips,omitempty"`

	Consumers []feed.Consumer `json:"consumers,omitempty"`
	Keys      *keys.Summary   `json:"keys,omitempty"`
	Load      *Load           `json:"load,omitempty"`

	// Gone are the nodes that are not alive. Only the leader of shard 0 reports them, which has the records of all nodes.
	Gone []member.Record `json:"gone,omitempty"`
	// Leaving are the nodes whose decommission is in the log. Only the leader of shard 0 reports them.
	Leaving []id.ID `json:"leaving,omitempty"`
}

// Load is what a node is busy with.
type Load struct {
	Clients int     `json:"clients"`                // WebSocket connections
	Actors  int     `json:"actors"`                 // entities in memory
	CPU     float64 `json:"cpu"`                    // part of its cores that the process has used in the last second, 0 to 1
	Memory  int64   `json:"memory_bytes,omitempty"` // that the process has from the system
}

// LedShard is a shard that a node leads.
type LedShard struct {
	Shard    uint16          `json:"shard"`
	Term     uint64          `json:"term"`
	Replicas []ReplicaReport `json:"replicas"`
	// Estimated is true in a leader's first half second, when it does not know yet how far the replicas are behind.
	Estimated bool `json:"estimated,omitempty"`
}

// ReplicaReport is one replica of a shard.
type ReplicaReport struct {
	Node    id.ID  `json:"node"`
	Learner bool   `json:"learner,omitempty"` // has no vote yet
	Lag     uint64 `json:"lag"`               // number of entries that it is behind
	Active  bool   `json:"active"`
}

// Report returns the report of this node as of the last step.
func (s *Rebalancer) Report() Report {
	s.mu.Lock()
	seen, moves, pending := s.mu.seen, s.mu.moves, s.mu.pending
	s.mu.Unlock()
	r := Report{Node: s.self, Moves: moves, Release: s.opts.Release, Version: s.opts.Members.Version(), Unsupported: s.opts.Unsupported(), Detours: s.detours(),
		Consumers: s.opts.Consumers(), Keys: s.opts.Keys, RoundTrips: s.roundTrips(), Load: s.opts.Load()}
	r.Pending = pending
	for _, m := range seen.members {
		if !m.Alive && !m.Replaced && s.opts.Host.Term(0) != 0 {
			r.Gone = append(r.Gone, member.Record{ID: m.ID, Name: m.Name, Link: m.Link, Gossip: m.Gossip, Zone: m.Zone, Newest: m.Newest})
		}
	}
	if s.opts.Host.Term(0) != 0 {
		known, _ := readRecords(s.opts.Host.Load) // a damaged disk is reported by other callers
		r.Leaving = known.leaving
	}
	for n := range seen.shards {
		if len(seen.shards[n].voters) > 0 {
			r.Held++
		}
		if led := (LedShard{Shard: uint16(n), Term: s.opts.Host.Term(uint16(n))}); led.Term != 0 {
			led.Replicas, led.Estimated = s.copies(&seen, uint16(n))
			r.Shards = append(r.Shards, led)
		}
	}
	return r
}

// copies returns a shard's replicas as known to its leader, or, in the first half second, as known from gossip.
func (s *Rebalancer) copies(seen *observation, shard uint16) (all []ReplicaReport, estimated bool) {
	p, looked := s.opts.Host.Progress(shard)
	for _, c := range p.Replicas {
		all = append(all, ReplicaReport{c.Node, c.Learner, c.Lag, c.Active})
	}
	if !looked {
		for _, node := range seen.shards[shard].voters {
			all = append(all, ReplicaReport{Node: node, Active: node == s.self || seen.alive(node)})
		}
	}
	return all, !looked
}
