package rebalancer

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"parley/cluster/link/keys"
)

// RotationStatus describes a replacement of the authority and the gossip key that is under way.
type RotationStatus struct {
	Phase keys.Phase `json:"phase"`           // the latest phase that a node has reached
	Safe  bool       `json:"safe"`            // every node is in this phase, so that the next one can begin
	Waits []string   `json:"waits,omitempty"` // reasons why this is not the case, as sentences
}

// phases are the steps of a rotation; the empty one is the time before it.
var phases = []keys.Phase{"", keys.Trust, keys.Use, keys.Drop}

// step returns the position in phases of a node's keys within the rotation from pair[0] to pair[1], or -1 for other keys. A pair
// of one key means that no node has begun to replace it.
func step(f keys.Fingerprints, pair []string) int {
	switch {
	case len(f.Accepts) > 1 && slices.Equal(f.Accepts, pair):
		return slices.Index(phases, f.Phase())
	case slices.Equal(f.Accepts, pair[:1]):
		return 0
	case slices.Equal(f.Accepts, pair[1:]):
		return len(phases) - 1
	}
	return -1
}

// rotation compares the keys of the nodes. It returns nil if no node has two authorities or two gossip keys.
func (s *Status) rotation() *RotationStatus {
	var authorities, gossip []string
	for _, n := range s.Nodes {
		if n.Keys != nil && len(n.Keys.Authority.Accepts) > len(authorities) {
			authorities = n.Keys.Authority.Accepts
		}
		if n.Keys != nil && len(n.Keys.Gossip.Accepts) > len(gossip) {
			gossip = n.Keys.Gossip.Accepts
		}
	}
	if len(authorities) < 2 && len(gossip) < 2 {
		return nil
	}
	steps := func(k *keys.Summary) (least, most int) {
		a, g := step(k.Authority, authorities), step(k.Gossip, gossip)
		return min(a, g), max(a, g)
	}
	latest := 0
	for _, n := range s.Nodes {
		if n.Keys != nil {
			_, most := steps(n.Keys)
			latest = max(latest, most)
		}
	}
	r := &RotationStatus{Phase: phases[latest]}
	for _, n := range s.Nodes {
		var why string
		switch {
		case n.State == "replaced":
		case n.State == "gone":
			why = "is down: start it with the files of this phase, or run parley cluster replace if it is lost"
		case n.Keys == nil && (n.Silent || n.State == "joining"):
			why = "has not reported its keys: if that lasts, ask another node for the status"
		case n.Keys == nil:
			why = "runs a release that cannot replace keys: upgrade it"
		default:
			if least, _ := steps(n.Keys); least < 0 {
				why = "has keys of another rotation: give all nodes the files of one folder"
			} else if least < latest-1 {
				why = "has missed a phase, and cannot reach the nodes that are in this one: copy all its files of this phase to it, and restart it before any other, even if no node can be lost"
			} else if least < latest {
				why = "is behind: copy all its files of this phase to it, and restart it"
			}
		}
		if why != "" {
			r.Waits = append(r.Waits, n.Name+" "+why)
		}
	}
	r.Safe = len(r.Waits) == 0
	return r
}

// textKeys writes one line if there is no rotation, and otherwise the keys of each node and what to do next.
func (s *Status) textKeys(w io.Writer) error {
	r := s.Rotation
	if r == nil {
		s.textSingleKeys(w)
		return nil
	}
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(t, "\nKEYS OF\tAUTHORITY\tALSO ACCEPTS\tGOSSIP KEY\tALSO ACCEPTS")
	for _, n := range s.Nodes {
		if n.Keys != nil {
			fmt.Fprintf(t, "%s\t%s\t%s\n", n.Name, keyColumns(n.Keys.Authority), keyColumns(n.Keys.Gossip))
		} else if n.State != "replaced" {
			fmt.Fprintf(t, "%s\t?\t?\t?\t?\n", n.Name)
		}
	}
	if err := t.Flush(); err != nil {
		return err
	}
	state := "the next phase is not safe yet"
	if r.Phase == keys.Drop {
		state = "the rotation is not complete"
	} else if r.Safe {
		fmt.Fprintf(w, "keys: all nodes are in the phase %s, and the next one is safe: parley cluster rotate-keys %s\n", r.Phase, phases[slices.Index(phases, r.Phase)+1])
	}
	for _, why := range r.Waits {
		fmt.Fprintf(w, "keys: phase %s; %s: %s\n", r.Phase, state, why)
	}
	return nil
}

// textSingleKeys writes which nodes have which keys. All nodes that can reach each other have the same.
func (s *Status) textSingleKeys(w io.Writer) {
	var names []string
	var k *keys.Summary
	for _, n := range s.Nodes {
		if n.Keys != nil {
			names, k = append(names, n.Name), n.Keys
		}
	}
	if k != nil {
		fmt.Fprintf(w, "keys: authority %s and gossip key %s on %s\n", k.Authority.Uses, k.Gossip.Uses, strings.Join(names, ", "))
	}
}

func keyColumns(f keys.Fingerprints) string {
	others := slices.DeleteFunc(slices.Clone(f.Accepts), func(print string) bool { return print == f.Uses })
	return f.Uses + "\t" + cmp.Or(strings.Join(others, ", "), "-")
}
