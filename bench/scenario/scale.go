package scenario

import (
	"cmp"
	"fmt"
	"slices"

	"parley/bench/measure"
	"parley/bench/reporting"
)

// Scale is the scenario that saturates clusters of several sizes. Chats.Conversations is the load of each node.
type Scale struct {
	Chats
	Sizes []int // numbers of nodes, rising
}

// Of returns the run for a cluster of a size.
func (s Scale) Of(nodes int) Chats {
	run := s.Chats
	run.Conversations *= nodes
	run.Agents = run.Conversations // an agent gets one offer at a time, which would limit the run
	run.WarmUp = s.Duration / 2
	return run
}

// CoresOfNode returns how many cores each node can have to itself, or 0. The simulated people get as many as two nodes.
func (s Scale) CoresOfNode(cores int) int {
	largest := slices.Max(s.Sizes)
	return cores / (largest + min(2, largest))
}

// saturatedPercent is the use of its cores from which a node counts as the limit of a run.
const saturatedPercent = 85

// ScaleReport is the result of Scale.
type ScaleReport struct {
	Scenario    string             `json:"scenario"`
	Settings    reporting.Settings `json:"settings"`
	Commit      string             `json:"commit"`
	Rounds      int                `json:"rounds"`
	Seconds     float64            `json:"seconds"` // of each run
	OfNode      int                `json:"conversations_of_node"`
	LoadAverage float64            `json:"load_average"`
	OwnCores    int                `json:"own_cores"` // of each node; 0: all share them
	Clusters    []*ScaleCluster    `json:"clusters"`

	measure.Faults
}

// ScaleCluster has the figures of one size. CPU times are microseconds for each message of the cluster.
type ScaleCluster struct {
	Name       string  `json:"name"`
	Nodes      int     `json:"nodes"`
	Rate       float64 `json:"rate_per_s"` // of the run
	AckP99     float64 `json:"ack_p99_ms"`
	CPU        float64 `json:"cpu_us"` // of all nodes
	BusiestCPU float64 `json:"busiest_cpu_us"`
	Capacity   float64 `json:"capacity_per_s"`
	Derived    bool    `json:"derived"` // from BusiestCPU, because a run has not used up a node's own cores
	Growth     float64 `json:"growth"`  // Capacity divided by that of the first size in the same round
}

// NewScaleReport combines rounds, each of which has a report for the same sizes, from the smallest on.
func NewScaleReport(s Scale, ownCores int, rounds [][]*Report) *ScaleReport {
	r := &ScaleReport{
		Scenario: "scale", Settings: s.Settings, Commit: s.Commit, Rounds: len(rounds), OwnCores: ownCores,
		Seconds: s.Duration.Seconds(), OfNode: s.Conversations, LoadAverage: measure.LoadAverage(),
	}
	derived := ownCores == 0 // for all or none, so that they can be compared
	for _, round := range rounds {
		for i, run := range round {
			full := clusterOf(run, s.Sizes[i], ownCores, true).Capacity
			derived = derived || 100*run.Rate < saturatedPercent*full
			r.Add(run.Faults)
		}
	}
	for i, nodes := range s.Sizes[:len(rounds[0])] {
		var all []*ScaleCluster
		for _, round := range rounds {
			c, first := clusterOf(round[i], nodes, ownCores, derived), clusterOf(round[0], s.Sizes[0], ownCores, derived)
			c.Growth = measure.Ratio(c.Capacity, first.Capacity)
			all = append(all, c)
		}
		r.Clusters = append(r.Clusters, measure.Median(all))
	}
	return r
}

func clusterOf(run *Report, nodes, ownCores int, derived bool) *ScaleCluster {
	c := &ScaleCluster{
		Name: fmt.Sprint(nodes, " nodes"), Nodes: nodes, Rate: run.Rate, AckP99: run.Ack.P99,
		CPU: run.ServerCPU, BusiestCPU: run.ServerCPU, Capacity: run.Rate, Derived: derived,
	}
	if nodes == 1 {
		c.Name = "1 node"
	} else {
		c.BusiestCPU = slices.MaxFunc(run.Nodes, func(a, b NodeReport) int {
			return cmp.Compare(a.ServerCPU, b.ServerCPU)
		}).ServerCPU
	}
	if derived {
		c.Capacity = measure.Ratio(1e6*float64(max(1, ownCores)), c.BusiestCPU)
	}
	return c
}
