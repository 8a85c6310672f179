package rebalancer

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"parley/cluster/link/keys"
	"parley/cluster/member"
	"parley/cluster/placement"
	"parley/engine/id"
)

// Status is the status of the cluster for operators.
type Status struct {
	Nodes  []NodeStatus   `json:"nodes"`            // sorted by name
	Shards int            `json:"shards"`           // shards of the cluster
	Led    int            `json:"led"`              // shards whose leader has answered
	Moves  []MoveStatus   `json:"moves,omitempty"`  // sorted by shard
	Fewer  []ReplicaCount `json:"fewer,omitempty"`  // number of shards that have too few up-to-date replicas, by the number of these replicas
	Safe   bool           `json:"safe"`             // any single node can fail without a shard becoming unavailable or depending on a degraded node
	Stands []string       `json:"stands,omitempty"` // reasons why this is not the case, as sentences

	Rebalancing Pending `json:"rebalancing,omitzero"` // zero: all shards are as planned
	// Removed is the number of nodes that were replaced or decommissioned, or lost before a recovery. Nodes lists such a
	// node only while it has replicas.
	Removed int `json:"removed,omitempty"`

	Shard0Leader string `json:"shard0_leader,omitempty"` // name of the node that leads shard 0; empty: no node that answered

	Zones       []ZoneStatus `json:"zones,omitempty"`        // sorted by name
	ZoneSafe    bool         `json:"zone_safe"`              // like Safe, for all nodes of any single zone; false without zones
	ZoneReasons []string     `json:"zone_reasons,omitempty"` // reasons why this is not the case, as sentences; none without zones
	ZoneRemedy  string       `json:"zone_remedy,omitempty"`  // what to do about these reasons

	Version int            `json:"version"`           // cluster version, which determines the newest kinds of events that may be written
	Upgrade string         `json:"upgrade,omitempty"` // what to do about different versions, as a sentence
	Closed  []ClosedStatus `json:"closed,omitempty"`  // entities that no node could read so far, sorted by shard

	Detours []DetourStatus `json:"detours,omitempty"` // sorted by name

	Consumers []ConsumerStatus `json:"consumers,omitempty"` // sorted by name, then by node

	Rotation *RotationStatus `json:"rotation,omitempty"` // nil: all nodes that have answered have one authority and one gossip key
}

// ClosedStatus is an entity that the leader of its shard cannot read, because it was written by a newer version.
type ClosedStatus struct {
	UnsupportedEntity
	Node string `json:"node"` // name of the leader
}

// NodeStatus is the status of one node.
type NodeStatus struct {
	ID      id.ID  `json:"-"`
	Node    string `json:"id"` // 32 hex digits
	Name    string `json:"name"`
	Zone    string `json:"zone,omitempty"`
	State   string `json:"state"`   // serving, draining and so on; gone, replaced
	Seconds int    `json:"seconds"` // time since which it has been alive or gone
	Link    string `json:"link,omitempty"`
	Client  string `json:"client,omitempty"`
	Held    int    `json:"held"`
	Leads   int    `json:"leads"`
	Lag     uint64 `json:"lag"`              // entries that its replica that is furthest behind is missing
	Skewed  bool   `json:"skewed,omitempty"` // its clock differs from the others
	Silent  bool   `json:"silent,omitempty"` // alive, but has not answered the request for this status, so Leads is unknown
	member.Health

	Decommissioning bool `json:"decommissioning,omitempty"` // its decommission was begun, and is neither finished nor undone

	Load           *Load `json:"load,omitempty"`            // nil: it has not answered, or its release does not report it
	LeadsUnindexed int   `json:"leads_unindexed,omitempty"` // shards that it leads without complete indexes

	RoundTrips map[string]float64 `json:"round_trip_seconds,omitempty"` // to the other nodes by name, as far as it has measured them

	Newest  int    `json:"newest"`            // newest cluster version that it supports; 0: unknown
	Release string `json:"release,omitempty"` // its release of parley

	Keys *keys.Summary `json:"keys,omitempty"` // nil: it has not answered, or its release does not report them
}

// MoveStatus is a shard whose replicas are being moved, with the names of the nodes.
type MoveStatus struct {
	Shard  uint16   `json:"shard"`
	To     []string `json:"to,omitempty"`
	From   []string `json:"from,omitempty"`
	Begun  bool     `json:"begun"`            // false: the move waits for others
	Behind uint64   `json:"behind,omitempty"` // entries that the new replica is missing
}

// ReplicaCount is the number of shards that have only the given number of up-to-date replicas.
type ReplicaCount struct {
	Replicas int `json:"replicas"`
	Shards   int `json:"shards"`
}

// Combine combines the reports of the nodes. If two nodes claim to lead a shard, the claim with the higher term is used.
func Combine(shards uint16, view member.View, reports []Report, now time.Time) Status {
	b := statusBuilder{s: Status{Shards: int(shards)}, names: map[id.ID]string{}, at: map[id.ID]int{}, detours: map[pair][]id.ID{}}
	b.nodes(view, reports, now)
	b.findZones()
	for _, r := range reports {
		b.addDetours(r)
		b.addRoundTrips(r)
	}
	led := leaders(reports)
	for shard := range shards {
		if l, known := led[shard]; known {
			b.shard(l)
		}
	}
	for _, r := range reports {
		b.version(r, led)
		b.consumers(r)
		b.s.Rebalancing.Replicas += r.Pending.Replicas
		b.s.Rebalancing.Leaders += r.Pending.Leaders
		for _, node := range r.Leaving {
			if i, listed := b.at[node]; listed {
				b.s.Nodes[i].Decommissioning = true
			}
		}
		n := b.node(r.Node)
		n.Keys, n.Load = r.Keys, r.Load
		for _, m := range r.Moves {
			if l := led[m.Shard]; l.by == r.Node {
				b.move(m, l)
			}
		}
	}
	return b.done()
}

// reportedLeader is a shard, with the node that has reported to lead it.
type reportedLeader struct {
	LedShard
	by id.ID
}

func leaders(reports []Report) map[uint16]reportedLeader {
	all := map[uint16]reportedLeader{}
	for _, r := range reports {
		for _, l := range r.Shards {
			if old, known := all[l.Shard]; !known || old.Term < l.Term {
				all[l.Shard] = reportedLeader{l, r.Node}
			}
		}
	}
	return all
}

type statusBuilder struct {
	s       Status
	names   map[id.ID]string
	at      map[id.ID]int  // positions in s.Nodes
	keeping map[int]int    // number of shards by the number of their up-to-date replicas
	weak    map[string]int // number of shards that become unavailable if the node with this name fails
	exposed map[string]int // number of shards that need a degraded node in that case
	detours map[pair][]id.ID
	zones   []zoneRisk // sorted by name
	indexes indexRisks
}

func (b *statusBuilder) nodes(view member.View, reports []Report, now time.Time) {
	b.keeping, b.weak, b.exposed = map[int]int{}, map[string]int{}, map[string]int{}
	b.indexes = indexRisks{unindexed: map[id.ID]member.ShardSet{}, only: map[string]int{}}
	for _, m := range view.Members {
		b.indexes.unindexed[m.ID] = m.Unindexed
		n := NodeStatus{
			ID: m.ID, Node: m.ID.String(), Name: m.Name, State: m.State.String(), Seconds: int(now.Sub(m.Since) / time.Second),
			Zone: m.Zone, Link: m.Link, Client: m.Client, Skewed: m.Skewed, Newest: m.Newest,
		}
		b.s.Version = max(b.s.Version, m.Version)
		switch {
		case m.Replaced:
			n.State = "replaced"
			b.s.Removed++
		case !m.Alive:
			n.State = "gone"
		default:
			n.Health = m.Health
			n.Silent = m.State != member.Joining && !slices.ContainsFunc(reports, func(r Report) bool { return r.Node == m.ID })
		}
		b.at[m.ID], b.names[m.ID] = len(b.s.Nodes), m.Name
		b.s.Nodes = append(b.s.Nodes, n)
	}
}

// node returns the entry of a node. It adds an entry for a node that is known only from the shards.
func (b *statusBuilder) node(node id.ID) *NodeStatus {
	i, known := b.at[node]
	if !known {
		i = len(b.s.Nodes)
		name := "(" + node.String()[:8] + ")"
		b.at[node], b.names[node] = i, name
		b.s.Nodes = append(b.s.Nodes, NodeStatus{ID: node, Node: node.String(), Name: name, State: "gone"})
	}
	return &b.s.Nodes[i]
}

func (b *statusBuilder) shard(l reportedLeader) {
	b.s.Led++
	b.node(l.by).Leads++
	if l.Shard == 0 {
		b.s.Shard0Leader = b.names[l.by]
	}
	var voters int
	var active, keep []id.ID
	for _, c := range l.Replicas {
		n := b.node(c.Node)
		n.Held++
		n.Lag = max(n.Lag, c.Lag)
		if c.Learner {
			continue
		}
		voters++
		if c.Active {
			active = append(active, c.Node)
		}
		if c.Active && c.Lag <= closeBy {
			keep = append(keep, c.Node)
		}
	}
	b.keeping[len(keep)]++
	for _, node := range active { // a replica that lags may still be the one that completes the majority
		if rest := without(keep, []id.ID{node}); !b.stays(rest, voters) {
			b.weak[b.names[node]]++
		} else if !b.stays(b.healthy(rest), voters) {
			b.exposed[b.names[node]]++
		}
	}
	b.loseZones(keep, voters)
	b.countIndexes(l, keep)
}

func (b *statusBuilder) move(m Move, l reportedLeader) {
	s := MoveStatus{Shard: m.Shard, To: b.called(m.Add), From: b.called(m.Remove), Begun: m.Begun}
	for _, c := range l.Replicas {
		if c.Learner {
			s.Behind = max(s.Behind, c.Lag)
		}
	}
	b.s.Moves = append(b.s.Moves, s)
}

func (b *statusBuilder) called(nodes []id.ID) (names []string) {
	for _, n := range nodes {
		names = append(names, b.node(n).Name)
	}
	slices.Sort(names)
	return names
}

func (b *statusBuilder) done() Status {
	s := &b.s
	b.tellDetours()
	s.sortConsumers()
	for n := range placement.Copies {
		if shards := b.keeping[n]; shards > 0 {
			s.Fewer = append(s.Fewer, ReplicaCount{n, shards})
		}
	}
	if s.Led < s.Shards {
		s.Stands = append(s.Stands, fmt.Sprintf("%d of %d shards have no leader that answered", s.Shards-s.Led, s.Shards))
	}
	for _, n := range s.Nodes {
		if shards := b.weak[n.Name]; shards > 0 {
			s.Stands = append(s.Stands, fmt.Sprintf("%d shards would stop without %s", shards, n.Name))
		}
		if shards := b.exposed[n.Name]; shards > 0 {
			s.Stands = append(s.Stands, fmt.Sprintf("%d shards would depend on a degraded node without %s", shards, n.Name))
		}
		if n.Silent {
			s.Stands = append(s.Stands, n.Name+" did not answer, so it is not known which shards it leads")
		}
	}
	if fewer := len(s.Nodes) - s.Removed; len(b.weak) > 0 && fewer < placement.Copies {
		s.Stands = append(s.Stands, fmt.Sprintf("the cluster has %d nodes; with %d it could lose any one of them", fewer, placement.Copies))
	}
	b.tellIndexes()
	s.Safe = len(s.Stands) == 0
	s.Upgrade = s.upgrade()
	slices.SortStableFunc(s.Closed, func(a, b ClosedStatus) int { return cmp.Compare(a.Shard, b.Shard) })
	s.Nodes = slices.DeleteFunc(s.Nodes, func(n NodeStatus) bool { return n.State == "replaced" && n.Held == 0 })
	slices.SortStableFunc(s.Nodes, func(a, b NodeStatus) int { return cmp.Compare(a.Name, b.Name) })
	b.tellZones()
	slices.SortFunc(s.Moves, func(a, b MoveStatus) int { return cmp.Compare(a.Shard, b.Shard) })
	s.Rotation = s.rotation()
	return *s
}
