package rebalancer

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"parley/cluster/placement"
	"parley/engine/id"
)

// ZoneStatus is the status of one zone.
type ZoneStatus struct {
	Name string `json:"name"`
	Safe bool   `json:"safe"` // all of its nodes can fail without a shard becoming unavailable or depending on a degraded node
}

// zoneRisk counts the shards that suffer if a zone fails.
type zoneRisk struct {
	name    string
	weak    int // shards that become unavailable
	exposed int // shards that need a degraded node
}

// findZones lists the zones of the nodes that were not replaced.
func (b *statusBuilder) findZones() {
	names := map[string]bool{}
	for _, n := range b.s.Nodes {
		if n.Zone != "" && n.State != "replaced" {
			names[n.Zone] = true
		}
	}
	for _, name := range slices.Sorted(maps.Keys(names)) {
		b.zones = append(b.zones, zoneRisk{name: name})
	}
}

// loseZones counts what the loss of each zone would do to a shard with these up-to-date replicas.
func (b *statusBuilder) loseZones(keep []id.ID, voters int) {
	for i := range b.zones {
		z := &b.zones[i]
		rest := slices.DeleteFunc(slices.Clone(keep), func(node id.ID) bool { return b.node(node).Zone == z.name })
		if !b.stays(rest, voters) {
			z.weak++
		} else if !b.stays(b.healthy(rest), voters) {
			z.exposed++
		}
	}
}

// tellZones adds the zones to the status, with the reasons why one of them cannot be lost.
func (b *statusBuilder) tellZones() {
	s := &b.s
	if len(b.zones) == 0 {
		return
	}
	if s.Led < s.Shards {
		s.ZoneReasons = append(s.ZoneReasons, "some shards have no leader that answered")
	}
	unzoned := s.named(func(n NodeStatus) bool { return n.Zone == "" && n.Held > 0 && n.State != "gone" })
	if unzoned != "" {
		s.ZoneReasons = append(s.ZoneReasons, "nodes without a zone have replicas, and may fail with any zone: "+unzoned)
	}
	known := len(s.ZoneReasons) == 0
	for _, z := range b.zones {
		s.Zones = append(s.Zones, ZoneStatus{Name: z.name, Safe: known && z.weak+z.exposed == 0})
		if z.weak > 0 {
			s.ZoneReasons = append(s.ZoneReasons, fmt.Sprintf("%d shards would stop without zone %s", z.weak, z.name))
		}
		if z.exposed > 0 {
			s.ZoneReasons = append(s.ZoneReasons, fmt.Sprintf("%d shards would depend on a degraded node without zone %s", z.exposed, z.name))
		}
	}
	if s.ZoneSafe = len(s.ZoneReasons) == 0; !s.ZoneSafe {
		s.ZoneRemedy = s.zoneRemedy(unzoned)
	}
}

// zoneRemedy returns the first thing to do for a cluster that cannot lose a zone. unzoned are the nodes that need a zone.
func (s *Status) zoneRemedy(unzoned string) string {
	running := map[string]bool{}
	for _, n := range s.Nodes {
		running[n.Zone] = running[n.Zone] || n.State != "gone" && n.State != "replaced"
	}
	lost := slices.DeleteFunc(slices.Clone(s.Zones), func(z ZoneStatus) bool { return running[z.Name] })
	gone := s.named(func(n NodeStatus) bool { return n.State == "gone" && n.Held > 0 })
	switch {
	case s.Version > 0 && s.Version < zonesSince:
		return fmt.Sprintf("complete the upgrade with parley cluster raise-version. Replicas are placed by zone from cluster version %d on", zonesSince)
	case unzoned != "":
		return "restart " + unzoned + " with the setting zone, one node at a time"
	case len(s.Zones) < placement.Copies:
		return "run nodes in at least three zones. With fewer it cannot be safe, because one zone has two of the three replicas of a shard"
	case len(s.Zones)-len(lost) < placement.Copies:
		return fmt.Sprintf("bring back zone %s, or add a node in another zone", lost[0].Name)
	case gone != "":
		return "start " + gone + " again, or see parley cluster replace"
	case len(s.Moves) > 0:
		return "wait until the shards have moved"
	}
	return "correct any fault that is shown above, and wait until all replicas are in place. A new node gets its own after half a minute"
}

// named returns the names of the nodes that were not replaced and meet a condition, as a list for a sentence.
func (s *Status) named(meets func(NodeStatus) bool) string {
	var names []string
	for _, n := range s.Nodes {
		if n.State != "replaced" && meets(n) {
			names = append(names, n.Name)
		}
	}
	return strings.Join(names, ", ")
}

// zoneCell returns a cell of the column of zones, which only a cluster with zones has.
func (s *Status) zoneCell(text string) string {
	if len(s.Zones) == 0 {
		return ""
	}
	return "\t" + cmp.Or(text, "-")
}

func (s *Status) textZones(w io.Writer) {
	if s.ZoneSafe {
		fmt.Fprintln(w, "the cluster can lose any one zone now")
	}
	for _, why := range s.ZoneReasons {
		fmt.Fprintf(w, "the cluster cannot lose a zone now: %s\n", why)
	}
	if s.ZoneRemedy != "" {
		fmt.Fprintf(w, "to tolerate the loss of a zone, %s\n", s.ZoneRemedy)
	}
}
