package rebalancer

import (
	"fmt"
	"io"
	"slices"
	"strings"
)

// version adds the versions that a node has reported. Entities that cannot be read are included only from the leader of their
// shard.
func (b *statusBuilder) version(r Report, led map[uint16]reportedLeader) {
	n := b.node(r.Node)
	n.Release = r.Release
	b.s.Version = max(b.s.Version, r.Version)
	for _, c := range r.Unsupported {
		if led[c.Shard].by == r.Node {
			b.s.Closed = append(b.s.Closed, ClosedStatus{UnsupportedEntity: c, Node: n.Name})
		}
	}
}

// upgrade describes what to do about different versions. It returns an empty string if all nodes and the cluster have the same
// version.
func (s *Status) upgrade() string {
	newest, least := 0, 0
	var older, silent []string
	for _, n := range s.Nodes {
		if n.State == "replaced" {
			continue
		}
		if n.Newest == 0 {
			silent = append(silent, n.Name)
			continue
		}
		newest = max(newest, n.Newest)
		if least == 0 || n.Newest < least {
			least = n.Newest
		}
	}
	for _, n := range s.Nodes {
		if n.State != "replaced" && n.Newest > 0 && n.Newest < newest {
			older = append(older, n.Name)
		}
	}
	slices.Sort(older)
	switch {
	case len(older) > 0:
		return fmt.Sprintf("the newer parley is not yet installed on %s; until the version is raised, each node can go back to the old one", strings.Join(older, ", "))
	case s.Version > 0 && least > s.Version && len(silent) > 0:
		slices.Sort(silent)
		return fmt.Sprintf("the newer parley is installed on all nodes that answered; %s did not answer", strings.Join(silent, ", "))
	case s.Version > 0 && least > s.Version:
		return fmt.Sprintf("all nodes support version %d: complete the upgrade with parley cluster raise-version. After that no node can go back", least)
	}
	return ""
}

// version returns the cluster version that a node supports and its release, for example "2 (1.4.0)".
func (n *NodeStatus) version() string {
	switch {
	case n.Newest == 0:
		return "?"
	case n.Release == "":
		return fmt.Sprint(n.Newest)
	}
	return fmt.Sprintf("%d (%s)", n.Newest, n.Release)
}

// textVersion writes the lines about versions. Errors are returned by the writer at the end.
func (s *Status) textVersion(w io.Writer) {
	if s.Version > 0 {
		fmt.Fprintf(w, "cluster version %d", s.Version)
		if s.Upgrade != "" {
			fmt.Fprintf(w, "; %s", s.Upgrade)
		}
		fmt.Fprintln(w)
	}
	for i, c := range s.Closed {
		if i == maxMovesShown {
			fmt.Fprintf(w, "and %d more are closed\n", len(s.Closed)-i)
			break
		}
		fmt.Fprintf(w, "closed: %s in shard %d, led by %s: %s was written by a newer parley: upgrade %s\n", c.Entity, c.Shard, c.Node, c.What, c.Node)
	}
}
