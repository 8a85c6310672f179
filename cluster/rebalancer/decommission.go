package rebalancer

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"parley/cluster/member"
	"parley/cluster/placement"
	"parley/engine/id"
)

// ErrStays is returned for a node that cannot be decommissioned now. Its text includes the remedy.
var ErrStays = errors.New("the node stays in the cluster")

// Decommission is the progress of a node that leaves the cluster permanently.
type Decommission struct {
	Name    string `json:"name"`
	Leads   int    `json:"leads"`
	Held    int    `json:"held"`
	Clients int    `json:"clients"`
	Waits   string `json:"waits,omitempty"` // what it waits for besides the moves, as a clause
	Done    bool   `json:"done"`            // the node is no member any more
}

// Decommission takes the next step for a node that is to leave, and has to be repeated until the result is Done. It
// continues after a restart of any node. order puts the node into the state member.Draining or member.Leaving, and is
// called only when the log has the decision. If the cluster becomes unfit after the decision, Waits has the reason.
//
// Errors: ErrNoSuchNode, ErrStays, ErrNotReplaced, and those of order.
func (s *Rebalancer) Decommission(
	ctx context.Context, asks *member.PeerRequests, name string, order func(id.ID, member.State) error,
) (Decommission, error) {
	view, reports := s.gather(ctx, asks)
	m, err := findGone(view, name)
	hasLeft := slices.ContainsFunc(view.Members, func(m member.Member) bool { return m.Name == name && m.Replaced })
	if errors.Is(err, ErrNoSuchNode) && hasLeft {
		return Decommission{Name: name, Done: true}, nil
	}
	if err != nil && !errors.Is(err, ErrStillAlive) {
		return Decommission{}, err
	}
	if !m.Alive && m.State != member.Leaving {
		const text = "%[1]s is gone: start it, or use parley cluster replace %[1]s: %[2]w"
		return Decommission{}, fmt.Errorf(text, name, ErrStays)
	}
	status := Combine(s.opts.Host.Shards(), view, reports, s.opts.Now())
	n := status.Nodes[slices.IndexFunc(status.Nodes, func(n NodeStatus) bool { return n.ID == m.ID })]
	d := Decommission{Name: name, Leads: n.Leads, Held: n.Held, Waits: status.delay(view, m)}
	if n.Load != nil {
		d.Clients = n.Load.Clients
	}
	if m.State != member.Leaving {
		if err := s.sameRelease(view); err != nil {
			return Decommission{}, err
		}
		// Only the leader of shard 0 reports the list. Without it, a node that drains may be in the list.
		_, led := leaders(reports)[0]
		begun := n.Decommissioning || !led && m.State == member.Draining
		switch refusal, err := s.askLeaving(ctx, asks, reports, leavingRequest{Node: m.ID}); {
		case begun && err != nil:
			d.Waits = "an answer of the leader of shard 0"
			return d, nil
		case begun && refusal != "":
			d.Waits = "the other nodes: " + refusal
			return d, nil
		case err != nil:
			return Decommission{}, err
		case refusal != "":
			return Decommission{}, fmt.Errorf("%s: %w", refusal, ErrStays)
		}
		if d.Clients > 0 { // they leave first, because the other nodes answer slowly while they index the replicas
			return d, order(m.ID, member.Draining)
		}
		return d, order(m.ID, member.Leaving)
	}
	if d.Held > 0 || d.Clients > 0 || status.Led < status.Shards {
		return d, nil
	}
	_, err = s.recordReplaced(ctx, asks, view, reports, replacedRecord(m))
	d.Done, d.Waits = err == nil, ""
	return d, err
}

// sameRelease returns ErrStays while a node runs an earlier release, which would decide a decommission by itself.
func (s *Rebalancer) sameRelease(view member.View) error {
	for _, m := range view.Members {
		if m.Alive && m.Newest < s.opts.Newest {
			return fmt.Errorf("%s runs an earlier release: finish the upgrade first: %w", m.Name, ErrStays)
		}
	}
	return nil
}

// staying returns the names of the other nodes that can hold replicas.
func staying(view member.View, leaving member.Member) (names []string) {
	for _, m := range view.Members {
		if m.ID != leaving.ID && m.Alive && (m.State == member.Serving || m.State == member.Draining) {
			names = append(names, m.Name)
		}
	}
	return names
}

// delay returns what slows down or stops the moves away from a node, or the empty string.
func (s *Status) delay(view member.View, leaving member.Member) string {
	if others := staying(view, leaving); len(others) < placement.Copies {
		return "another node: only " + strings.Join(others, " and ") + " can take replicas"
	}
	if s.Led < s.Shards {
		return fmt.Sprintf("the leaders of %d shards", s.Shards-s.Led)
	}
	slowest := ConsumerStatus{}
	for _, c := range s.Consumers {
		if c.Error != "" {
			return fmt.Sprintf("the index %s on %s, which fails: %s", c.Name, c.Node, c.Error)
		}
		if c.Rebuild != nil && (slowest.Rebuild == nil || c.Rebuild.SecondsLeft > slowest.Rebuild.SecondsLeft) {
			slowest = c
		}
	}
	if slowest.Rebuild != nil {
		return fmt.Sprintf("the index %s on %s (%v)", slowest.Name, slowest.Node, slowest.Rebuild)
	}
	return ""
}
