//go:build linux

package main

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"text/tabwriter"

	"parley/bench/measure"
	"parley/bench/runner"
	"parley/bench/scenario"
)

// report is the report of any scenario. That of centre has only Large.
type report struct {
	scenario.Report
	Large scenario.CentreSize `json:"large"`
}

// pair has the reports of two runs that are compared.
type pair struct{ before, after *report }

type figure struct {
	name string
	of   func(*report) float64
}

// costs are the figures that taking turns does not distort.
var costs = []figure{
	{"CPU us a message", func(r *report) float64 { return r.ServerCPU }},
	{"CPU us a conversation", func(r *report) float64 { return r.ConversationCPU }},
	{"CPU us a message, with the index work after", func(r *report) float64 { return r.ServerCPU + indexWork(r).ServerCPU }},
	{"CPU us a conversation, with the index work after", func(r *report) float64 { return r.ConversationCPU + indexWork(r).ConversationCPU }},
	{"peak memory of a node, MB", func(r *report) float64 { return float64(r.PeakRSS) / 1e6 }},
	{"log entries a conversation", func(r *report) float64 { return r.LogEntries }},
}

var mixedFigures = slices.Concat(costs, []figure{
	{"acknowledgement p99, ms", func(r *report) float64 { return r.Ack.P99 }},
	{"query p50, ms", func(r *report) float64 { return cmp.Or(r.Queries, &measure.Quantiles{}).P50 }},
})

var centreFigures = []figure{
	{"CPU us an agent before the kill", func(r *report) float64 { return r.Large.CPUBeforeKill }},
	{"acknowledgement p99, ms", func(r *report) float64 { return r.Large.Ack.P99 }},
	{"until all consoles are back, s", func(r *report) float64 { return r.Large.ResumeSeconds }},
	{"peak memory of a node, MB", func(r *report) float64 { return r.Large.PeakRSS / 1e6 }},
}

// indexWork returns the work after a run. If it was not measured, its figures are not numbers, which leaves out their rows. The relay has none.
func indexWork(r *report) scenario.IndexWork {
	switch {
	case r.IndexWork != nil:
		return *r.IndexWork
	case r.Scenario == runner.Relay:
		return scenario.IndexWork{}
	}
	return scenario.IndexWork{ServerCPU: math.NaN(), ConversationCPU: math.NaN()}
}

// write prints the medians of each figure, and the median and range of its ratios within the pairs.
func write(w io.Writer, figures []figure, pairs []pair) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintf(table, "%d pairs\told\tnew\tnew to old\trange\n", len(pairs))
	for _, f := range figures {
		var before, after, ratios []float64
		for _, p := range pairs {
			if b, a := f.of(p.before), f.of(p.after); b > 0 && a > 0 {
				before, after, ratios = append(before, b), append(after, a), append(ratios, a/b)
			}
		}
		if len(ratios) == len(pairs) {
			fmt.Fprintf(table, "%s\t%.1f\t%.1f\t%.3f\t%.3f to %.3f\n", f.name, measure.MedianOf(before),
				measure.MedianOf(after), measure.MedianOf(ratios), slices.Min(ratios), slices.Max(ratios))
		}
	}
	return table.Flush()
}
