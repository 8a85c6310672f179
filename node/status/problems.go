package status

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"parley/cluster/member"
	"parley/cluster/placement"
	"parley/cluster/rebalancer"
)

// Problem is something that needs a person.
type Problem struct {
	Kind    string   `json:"kind"`              // one of those below, or the name of a node's warning
	Summary string   `json:"summary"`           // a clause for the last line
	Nodes   []string `json:"nodes,omitempty"`   // names of the nodes that have it
	Details []string `json:"details,omitempty"` // reasons and remedies, as sentences
	Warning bool     `json:"warning,omitempty"` // it is a warning of /readyz, whose text is in Details
}

// The kinds of problems that are not warnings of nodes.
const (
	kindNode       = "node"
	kindLeaders    = "leaders"
	kindRedundancy = "redundancy"
	kindNetwork    = "network"
	kindClock      = "clock"
	kindUpgrade    = "upgrade"
	kindKeys       = "keys"
	kindIndex      = "index"
	kindBackup     = "backup"
)

var kinds = []string{
	kindNode, kindLeaders, kindRedundancy, kindNetwork, kindClock, kindUpgrade, kindKeys, kindIndex, kindBackup,
}

// clusterProblems returns the problems that the rebalancer knows.
func clusterProblems(c *rebalancer.Status) (all []Problem) {
	add := func(kind, summary string, nodes []string, details ...string) {
		all = append(all, Problem{Kind: kind, Summary: summary, Nodes: nodes, Details: details})
	}
	if c.Led < c.Shards {
		add(kindLeaders, fmt.Sprintf("%d of %d shards have no leader that answered", c.Shards-c.Led, c.Shards), nil)
	}
	nodes := 0
	for _, n := range c.Nodes {
		if n.State == "replaced" {
			continue
		}
		nodes++
		if fault := nodeFault(n); fault != "" {
			add(kindNode, n.Name+" "+fault, []string{n.Name})
		}
		if n.LeadsUnindexed > 0 && rebuilds(c, n.Name) {
			summary := fmt.Sprintf("lists and searches lack a part of %d shards until %s has rebuilt its indexes", n.LeadsUnindexed, n.Name)
			add(kindIndex, summary, []string{n.Name})
		}
		if n.Skewed {
			add(kindClock, "the clock of "+n.Name+" is off", []string{n.Name})
		}
	}
	// Whoever runs one node, or fewer than three zones, has chosen not to survive the loss of one.
	// A node that is left of a larger cluster, as after a recovery, is alone by no choice.
	if len(c.Stands) > 0 && nodes > 1 {
		add(kindRedundancy, "the cluster cannot lose a node", nil, c.Stands...)
	} else if nodes == 1 && c.Removed > 0 {
		add(kindRedundancy, "the cluster has lost all other nodes, and its data has a single copy: add two nodes", nil)
	}
	if len(c.ZoneReasons) > 0 && len(c.Zones) >= placement.Copies {
		add(kindRedundancy, "the cluster cannot lose a zone", nil, c.ZoneReasons...)
	}
	for _, d := range c.Detours {
		add(kindNetwork, fmt.Sprintf("%s and %s do not reach each other directly", d.Nodes[0], d.Nodes[1]), d.Nodes[:])
	}
	if c.Upgrade != "" {
		add(kindUpgrade, "an upgrade is not complete", nil, c.Upgrade)
	}
	if len(c.Closed) > 0 {
		add(kindUpgrade, fmt.Sprintf("%d entities need a newer parley", len(c.Closed)), nil)
	}
	if c.Rotation != nil {
		add(kindKeys, "a rotation of the keys is not complete", nil, c.Rotation.Waits...)
	}
	for _, index := range c.Consumers {
		if index.Error != "" {
			add(kindIndex, fmt.Sprintf("the index %s fails on %s", index.Name, index.Node), []string{index.Node}, index.Error)
		}
	}
	return all
}

// rebuilds reports whether the node with this name rebuilds an index.
func rebuilds(c *rebalancer.Status, name string) bool {
	return slices.ContainsFunc(c.Consumers, func(i rebalancer.ConsumerStatus) bool { return i.Node == name && i.Rebuild != nil })
}

// nodeFault returns what is wrong with a node, as the rest of a sentence, or "".
func nodeFault(n rebalancer.NodeStatus) string {
	switch {
	case n.Silent:
		return "does not answer"
	case n.Recovering:
		return "is " + n.Describe()
	case n.Degraded != "":
		return "is degraded: " + n.Describe()
	case n.Decommissioning && n.State == member.Serving.String():
		return "has an unfinished decommission: run parley cluster decommission again, or parley cluster drain --undo"
	case n.State != member.Serving.String():
		return "is " + n.State
	}
	return ""
}

// nodeProblems returns the warnings of the nodes. Those with the same name and text are one problem.
func nodeProblems(c *rebalancer.Status, reports []Report) (all []Problem) {
	unreported := kindNode
	if c.Upgrade != "" { // planned work, which fires no alert
		unreported = kindUpgrade
	}
	for _, n := range c.Nodes {
		at := slices.IndexFunc(reports, func(r Report) bool { return r.Node == n.ID })
		if at < 0 {
			if n.State != "replaced" && nodeFault(n) == "" {
				all = append(all, Problem{
					Kind: unreported, Summary: n.Name + " has not reported its warnings", Nodes: []string{n.Name},
					Details: []string{"it is starting, or runs an earlier release: see its /readyz?verbose"},
				})
			}
			continue
		}
		warnings := reports[at].Warnings
		for _, name := range slices.Sorted(maps.Keys(warnings)) {
			text := oneLine(warnings[name])
			i := slices.IndexFunc(all, func(p Problem) bool { return p.Warning && p.Kind == name && p.Details[0] == text })
			if i < 0 {
				i = len(all)
				all = append(all, Problem{Kind: name, Summary: beginning(text), Details: []string{text}, Warning: true})
			}
			all[i].Nodes = append(all[i].Nodes, n.Name)
		}
	}
	return all
}

// oneLine removes line breaks and escape sequences, because a text may quote another server.
func oneLine(text string) string {
	return strings.Join(strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) }), " ")
}

// summaryRunes is the greatest length of a warning's summary.
const summaryRunes = 120

// beginning returns the first sentence of a warning, which usually leaves out the remedy.
func beginning(text string) string {
	text, _, _ = strings.Cut(text, ". ")
	text, _, _ = strings.Cut(text, "; ")
	if runes := []rune(text); len(runes) > summaryRunes {
		return string(runes[:summaryRunes]) + "..."
	}
	return text
}
