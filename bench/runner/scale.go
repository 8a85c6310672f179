package runner

import (
	"context"
	"fmt"
	"os"
	"runtime"

	"parley/bench/measure"
	"parley/bench/scenario"
)

// CoresOfNode returns how many of this machine's cores each node gets to itself, or 0.
func CoresOfNode(scale scenario.Scale) int {
	cores := len(measure.UsableCores())
	if runtime.GOMAXPROCS(0) < cores { // a container limits the CPU time of all of them
		return 0
	}
	return scale.CoresOfNode(cores)
}

// Scale measures each size of the cluster once in each round. If there are enough cores, each node gets its own, and
// this process keeps the rest. With an error, the report has what was complete by then, or is nil.
func (r Runner) Scale(ctx context.Context, scale scenario.Scale) (*scenario.ScaleReport, error) {
	cores, each := measure.UsableCores(), CoresOfNode(scale)
	if each > 0 {
		for range scale.Sizes[len(scale.Sizes)-1] {
			r.cores, cores = append(r.cores, cores[:each]), cores[each:]
		}
		if err := measure.Pin(os.Getpid(), cores); err != nil {
			return nil, err
		}
	}
	rounds := make([][]*scenario.Report, r.Rounds)
	for round := range rounds {
		for _, nodes := range scale.Sizes {
			scale.Progress(fmt.Sprintf("a cluster of %d, round %d of %d:", nodes, round+1, r.Rounds), 0, 0)
			run := scale.Of(nodes)
			use := func(ctx context.Context, _ []*child) (*scenario.Report, error) { return run.Run(ctx) }
			r.Nodes = nodes
			report, err := onCluster(ctx, r, &run.Preset, need{connections: run.Connections()}, use)
			switch {
			case err != nil && len(rounds[0]) == 0:
				return nil, err
			case err != nil:
				return scenario.NewScaleReport(scale, each, rounds[:max(1, round)]), err
			}
			rounds[round] = append(rounds[round], report)
		}
	}
	return scenario.NewScaleReport(scale, each, rounds), nil
}
