package rebalancer

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"parley/cluster/member"
	"parley/cluster/placement"
	"parley/engine/id"
)

// Errors of Replace. Their text includes the remedy.
var (
	ErrNoSuchNode  = errors.New("no such node")
	ErrStillAlive  = errors.New("rebalancer: the node is running")
	ErrLastCopy    = errors.New("rebalancer: the remaining nodes would not have all data")
	ErrNotReplaced = errors.New("rebalancer: not written: try again")
)

// Replacement describes what happens to the shards of a node that will not come back.
type Replacement struct {
	Name   string          `json:"name"`
	Node   string          `json:"node"`             // id, 32 hex digits
	Shards []ReplacedShard `json:"shards"`           // shards of which the node has a replica, in order
	Stands []string        `json:"stands,omitempty"` // obstacles, as sentences; empty: the node can be replaced
	Done   bool            `json:"done"`
	Unsaid []string        `json:"unsaid,omitempty"` // nodes that did not answer; they will read the change from the log later
	record member.Record   // record of the node
}

// ReplacedShard is one shard of the node.
type ReplacedShard struct {
	Shard  uint16   `json:"shard"`
	Leader string   `json:"leader,omitempty"`
	Keep   []string `json:"keep"`             // other nodes with a complete replica
	Behind []string `json:"behind,omitempty"` // other nodes whose replica is behind
	Takes  string   `json:"takes,omitempty"`  // node that will receive the replica; empty: no node is available
}

// PlanReplacement checks the reports of the nodes, and changes nothing. It refuses the replacement if the other replicas are
// behind, because the disk of the missing node may contain the only complete replica, and a replaced node can never come back.
//
// Errors: ErrNoSuchNode with the names of the nodes, ErrStillAlive.
func PlanReplacement(shards uint16, view member.View, reports []Report, name string) (Replacement, error) {
	m, err := findGone(view, name)
	if err != nil {
		return Replacement{}, err
	}
	r := Replacement{Name: m.Name, Node: m.ID.String(), Shards: []ReplacedShard{}, record: replacedRecord(m)}
	p := planner{names: map[id.ID]string{}, there: map[id.ID]bool{}, gone: m.ID}
	p.read(shards, view, reports)
	led := leaders(reports)
	unled, few := 0, map[string]int{}
	for shard := range shards {
		l, known := led[shard]
		if !known {
			unled++
			continue
		}
		s, has := p.shard(l)
		if !has {
			continue
		}
		if len(s.Keep) < min(2, len(s.Keep)+len(s.Behind)) {
			few[strings.Join(s.Keep, "")]++
		}
		r.Shards = append(r.Shards, s)
	}
	if unled > 0 {
		r.Stands = append(r.Stands, fmt.Sprintf("%d of %d shards have no leader that answers: without %s there may be no majority of their replicas. Start %s or another stopped node again. If they are lost permanently, parley cluster recover continues with the data of one node", unled, shards, name, name))
	}
	for node, shards := range few {
		who := "only " + node + " has"
		if node == "" {
			who = "no other node has"
		}
		r.Stands = append(r.Stands, fmt.Sprintf("%s all data of %d shards: wait until other nodes have caught up, and check parley cluster status", who, shards))
	}
	slices.Sort(r.Stands)
	return r, nil
}

func replacedRecord(m member.Member) member.Record {
	return member.Record{ID: m.ID, Name: m.Name, Link: m.Link, Gossip: m.Gossip, Replaced: true, Newest: m.Newest}
}

// findGone returns the missing node with the given name.
func findGone(view member.View, name string) (member.Member, error) {
	var names []string
	was := false
	for _, m := range view.Members {
		switch {
		case m.Name == name && m.Replaced:
			was = true
		case m.Name == name && m.Alive:
			return m, fmt.Errorf("%s is running at %s, and a replaced node can never come back. If it still serves, run parley cluster drain %s; then stop it: %w", name, m.Gossip, name, ErrStillAlive)
		case m.Name == name:
			return m, nil
		case !m.Replaced:
			names = append(names, m.Name)
		}
	}
	if was {
		return member.Member{}, fmt.Errorf("%w: %s has already been replaced", ErrNoSuchNode, name)
	}
	return member.Member{}, fmt.Errorf("%w: %s; the nodes are %s", ErrNoSuchNode, name, strings.Join(names, ", "))
}

// planner contains all nodes except the missing one.
type planner struct {
	gone  id.ID
	names map[id.ID]string
	there map[id.ID]bool
	plan  placement.Plan
}

func (p *planner) read(shards uint16, view member.View, reports []Report) {
	version := 0
	for _, r := range reports {
		version = max(version, r.Version)
	}
	var nodes []placement.Node
	for _, m := range view.Members {
		p.names[m.ID] = m.Name
		if m.Alive && !m.Replaced && (m.State == member.Serving || m.State == member.Draining) {
			p.there[m.ID] = true
			nodes = append(nodes, placement.Node{ID: m.ID, Zone: zoneAt(version, m), Leads: m.State == member.Serving && !m.Skewed})
		}
	}
	p.plan = placement.Make(shards, nodes)
}

// shard plans the replacement for one shard. It returns false if the node has no replica of the shard.
func (p *planner) shard(l reportedLeader) (r ReplacedShard, has bool) {
	r = ReplacedShard{Shard: l.Shard, Leader: p.names[l.by], Keep: []string{}}
	var voters, learners []id.ID
	for _, c := range l.Replicas {
		if c.Learner {
			learners = append(learners, c.Node)
		} else {
			voters = append(voters, c.Node)
		}
		switch {
		case c.Node == p.gone:
			has = true
		case !c.Learner && c.Active && c.Lag <= closeBy:
			r.Keep = append(r.Keep, p.names[c.Node])
		default:
			r.Behind = append(r.Behind, p.names[c.Node])
		}
	}
	slices.Sort(r.Keep)
	slices.Sort(r.Behind)
	alive := func(n id.ID) bool { return p.there[n] }
	out := func(n id.ID) bool { return n == p.gone }
	for _, n := range placement.Next(voters, learners, p.plan.Holders(l.Shard), alive, out) {
		if !slices.Contains(voters, n) {
			r.Takes = p.names[n]
		}
	}
	return r, has
}

// Text writes the plan or the result as text.
func (r *Replacement) Text(w io.Writer) error {
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	if len(r.Shards) > 0 {
		fmt.Fprintln(t, "SHARD\tLED BY\tSTAYS ON\tBEHIND\tFROM\tTO")
	}
	free := 0
	for _, s := range r.Shards {
		to := s.Takes
		if to == "" {
			to = "-"
			free++
		}
		fmt.Fprintf(t, "%d\t%s\t%s\t%s\t%s\t%s\n", s.Shard, s.Leader, strings.Join(s.Keep, ", "), cmp.Or(strings.Join(s.Behind, ", "), "-"), r.Name, to)
	}
	if err := t.Flush(); err != nil {
		return err
	}
	switch {
	case len(r.Shards) == 0:
		fmt.Fprintf(w, "%s has no replica of a shard that has a leader\n", r.Name)
	case free > 0:
		fmt.Fprintf(w, "%d of %d shards have no other node for their replica: they have one replica less until a node joins\n", free, len(r.Shards))
	}
	for _, why := range r.Stands {
		fmt.Fprintf(w, "not possible: %s\n", why)
	}
	for _, who := range r.Unsaid {
		fmt.Fprintf(w, "%s did not answer: it will read this from the log\n", who)
	}
	if r.Done {
		fmt.Fprintf(w, "%s is replaced: its replicas are being created on other nodes, and its data folder is refused from now on. parley cluster status shows the progress\n", r.Name)
	}
	return nil
}
