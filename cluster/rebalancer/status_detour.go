package rebalancer

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"parley/engine/id"
)

// Detour is a node that can be reached only through a third node.
type Detour struct {
	Node id.ID `json:"node"`
	By   id.ID `json:"by"`
}

// DetourStatus is a pair of nodes that can reach each other only through a third node.
type DetourStatus struct {
	Nodes [2]string `json:"nodes"` // by name
	By    []string  `json:"by"`    // usually one node; there may briefly be several
}

// detours returns the nodes that this node can reach only through a third node.
func (s *Rebalancer) detours() (all []Detour) {
	for node, by := range s.opts.Detours() {
		all = append(all, Detour{node, by})
	}
	slices.SortFunc(all, func(a, b Detour) int { return bytes.Compare(a.Node[:], b.Node[:]) })
	return all
}

// pair is a pair of nodes, in either order.
type pair [2]id.ID

func pairOf(a, b id.ID) pair {
	if bytes.Compare(a[:], b[:]) > 0 {
		return pair{b, a}
	}
	return pair{a, b}
}

// addDetours adds the detours that a node has reported. Both nodes of a pair report them.
func (b *statusBuilder) addDetours(r Report) {
	for _, d := range r.Detours {
		p := pairOf(r.Node, d.Node)
		if !slices.Contains(b.detours[p], d.By) {
			b.detours[p] = append(b.detours[p], d.By)
		}
	}
}

// stays reports whether a shard remains available with only these replicas. This requires that a majority of all voters
// remains that one of them can reach directly, because Raft messages are not sent through third nodes.
func (b *statusBuilder) stays(keep []id.ID, voters int) bool {
	for _, leader := range keep {
		sees := 0
		for _, node := range keep {
			if b.detours[pairOf(leader, node)] == nil {
				sees++
			}
		}
		if sees >= voters/2+1 {
			return true
		}
	}
	return false
}

// tellDetours adds the pairs to the status.
func (b *statusBuilder) tellDetours() {
	for p, by := range b.detours {
		d := DetourStatus{Nodes: [2]string(b.called(p[:])), By: b.called(by)}
		b.s.Detours = append(b.s.Detours, d)
	}
	slices.SortFunc(b.s.Detours, func(a, b DetourStatus) int {
		return cmp.Or(cmp.Compare(a.Nodes[0], b.Nodes[0]), cmp.Compare(a.Nodes[1], b.Nodes[1]))
	})
}

func (s *Status) textDetours(w io.Writer) {
	remedy := "look for the firewall or the cable between the two"
	if s.Rotation != nil && !s.Rotation.Safe {
		remedy = "compare their keys below, or " + remedy
	}
	for _, d := range s.Detours {
		fmt.Fprintf(w, "%s and %s reach each other only by %s: %s\n", d.Nodes[0], d.Nodes[1], strings.Join(d.By, ", "), remedy)
	}
}
