package scenario

import (
	"cmp"
	"fmt"
	"go/doc/comment"
	"io"
	"math"
	"slices"
	"strings"
	"text/tabwriter"

	"parley/bench/measure"
	"parley/bench/reporting"
)

// steadySeconds is the length of a run from which its start does not decide its figures.
const steadySeconds = 10

// overloadedP99 is in milliseconds. A start that was refused is repeated after this time at the earliest.
const overloadedP99 = 1000

// Write prints the report for people.
func (r *ScaleReport) Write(w io.Writer) {
	const longestBar = 12
	rounds := "one round"
	if r.Rounds > 1 {
		rounds = fmt.Sprintf("medians of %d rounds", r.Rounds)
	}
	fmt.Fprintf(w, "%s --conversations %d --duration %gs: %s, load average %.2f, commit %s\n",
		r.Settings.Heading(r.Scenario), r.OfNode, r.Seconds, rounds, r.LoadAverage, r.Commit)
	most := slices.MaxFunc(r.Clusters, func(a, b *ScaleCluster) int { return cmp.Compare(a.Capacity, b.Capacity) })
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintf(table, "  nodes\t%s capacity\tgrowth\t\tCPU for a message\ton the busiest node\tthis run\n", r.kind())
	for _, c := range r.Clusters {
		bar := strings.Repeat("█", int(math.Round(longestBar*measure.Ratio(c.Capacity, most.Capacity))))
		fmt.Fprintf(table, "  %d\t%.0f/s\t%.2f\t%s\t%.0f us\t%.0f us\t%.0f/s, p99 %.0f ms\n",
			c.Nodes, c.Capacity, c.Growth, bar, c.CPU, c.BusiestCPU, c.Rate, c.AckP99)
	}
	_ = table.Flush()
	text := new(comment.Parser).Parse(strings.Join(r.Explain(), "\n\n"))
	fmt.Fprintf(w, "\n%s\n", (&comment.Printer{TextPrefix: "  ", TextWidth: 100}).Text(text))
	r.WriteFaults(w, "", "")
	r.WriteVerdict(w)
}

func (r *ScaleReport) kind() string {
	if r.Clusters[0].Derived {
		return "derived"
	}
	return "measured"
}

// Explain returns the result and its limits, in paragraphs.
func (r *ScaleReport) Explain() (paragraphs []string) {
	first, last := r.Clusters[0], r.Clusters[len(r.Clusters)-1]
	if first != last {
		paragraphs = append(paragraphs,
			fmt.Sprintf("%s carry %.2f times the messages of %s.", last.Name, last.Growth, first.Name))
	}
	if r.Seconds < steadySeconds {
		paragraphs = append(paragraphs, "These runs were too short for reliable figures.")
	}
	if slices.ContainsFunc(r.Clusters, func(c *ScaleCluster) bool { return c.AckP99 > overloadedP99 }) {
		paragraphs = append(paragraphs, "A cluster was overloaded, which lowers its figure. Use fewer --conversations.")
	}
	method := fmt.Sprintf("Each node had %d of the logical cores to itself.", r.OwnCores)
	if r.OwnCores == 0 {
		method = "The nodes shared this machine's cores, so the capacity is derived for nodes with one core each."
	}
	if first.Derived {
		method += " It is the rate at which the busiest node would use all its CPU time, not the rate of the run."
	}
	return append(paragraphs, method+" The load is dialogues without pauses and without consoles.", scaleLimits)
}

const scaleLimits = "Each of three nodes stores everything, so three carry little more than one. " +
	"One machine cannot show a network, or a disk for each node. Nodes that share cores slow each other, " +
	"and write fewer messages with each sync than busy machines do. " +
	"To test real machines, use parley bench capacity --url."

// Plots returns the curve.
func (r *ScaleReport) Plots() []reporting.Plot {
	line := reporting.Line{}
	for _, c := range r.Clusters {
		line.Points = append(line.Points, reporting.Point{X: float64(c.Nodes), Value: c.Capacity})
	}
	title := "The " + r.kind() + " capacity, in messages a second"
	return []reporting.Plot{{Title: title, Unit: "nodes", Lines: []reporting.Line{line}}}
}
