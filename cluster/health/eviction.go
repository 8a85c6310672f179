package health

import "parley/cluster/member"

// Eviction is what a degraded node gives up. It keeps its replicas and their votes in any case.
type Eviction uint8

// The evictions, in ascending order.
const (
	None Eviction = iota
	Leadership
	LeadershipAndClients
)

// String returns the eviction in words, for the log.
func (e Eviction) String() string {
	return [...]string{"nothing", "leadership", "leadership and clients"}[e]
}

// others describes the other running nodes.
type others struct {
	running int
	serving int // not draining, and with free space
	healthy int // serving and not degraded

	slowEvicted bool // one of them is evicted because it is or was slow
	precedes    bool // that node stays evicted if this one was evicted at the same moment
}

func countOthers(view member.View, self string) (o others) {
	for _, m := range view.Members {
		if m.Name == self || !m.Alive || m.Replaced || m.State == member.Joining {
			continue
		}
		o.running++
		switch {
		case m.Degraded == member.DiskFull:
		case m.State == member.Serving && m.Degraded == "":
			o.serving++
			o.healthy++
		case m.State == member.Serving:
			o.serving++
		case m.Degraded != "":
			o.slowEvicted, o.precedes = true, o.precedes || m.Name < self
		}
	}
	return o
}

// majority returns the majority of the running nodes, including this one.
func (o others) majority() int { return (o.running+1)/2 + 1 }

// eviction returns what a node with a fault gives up. faster is the number of nodes that are much faster than a slow one.
func (o others) eviction(fault member.Fault, faster int, current Eviction) Eviction {
	full := fault == member.DiskFull
	switch {
	case current == LeadershipAndClients && o.serving >= o.majority() && (full || !o.precedes):
		return current
	case o.healthy >= o.majority() && (full || faster >= o.majority() && !o.slowEvicted):
		return LeadershipAndClients
	case full && o.serving > 0: // it would refuse every command, so any other leader is better
		return Leadership
	}
	return None
}
