package loadgen

import (
	"fmt"
	"slices"

	"parley/bench/measure"
	"parley/bench/reporting"
)

// reading returns a figure of a second, and whether the second has it.
type reading func(Sample) (float64, bool)

func always[T int64 | float64](of func(Sample) T) reading {
	return func(s Sample) (float64, bool) { return float64(of(s)), true }
}

func ofNode(name string, figure func(NodeLoad) float64) reading {
	return func(s Sample) (float64, bool) {
		i := slices.IndexFunc(s.Nodes, func(n NodeLoad) bool { return n.Name == name })
		if i < 0 || s.Nodes[i].Gone {
			return 0, false
		}
		return figure(s.Nodes[i]), true
	}
}

func memoryOf(name string) reading { return ofNode(name, func(n NodeLoad) float64 { return n.Memory }) }

func values(samples []Sample, read reading) (all []float64) {
	for _, s := range samples {
		if value, known := read(s); known {
			all = append(all, value)
		}
	}
	return all
}

func mean(samples []Sample, read reading) float64 {
	var sum float64
	all := values(samples, read)
	for _, value := range all {
		sum += value
	}
	return measure.Ratio(sum, float64(len(all)))
}

func highest(samples []Sample, read reading) float64 { return slices.Max(values(samples, read)) }

// maxPoints bounds a line. In a longer run a point combines several seconds.
const maxPoints = 300

func (r *Result) secondsPerPoint() int { return len(r.Timeline)/maxPoints + 1 }

// nodeLine is interrupted where a node has reported nothing, because a connecting line would show a dead node at work.
func (r *Result) nodeLine(name string, read reading) reporting.Line {
	line := r.line(name, mean, read)
	for i := 1; i < len(line.Points); i++ {
		line.Points[i].AfterBreak = line.Points[i].X-line.Points[i-1].X > float64(r.secondsPerPoint())
	}
	return line
}

func (r *Result) line(name string, combine func([]Sample, reading) float64, read reading) reporting.Line {
	line := reporting.Line{Name: name}
	second := 0
	for samples := range slices.Chunk(r.Timeline, r.secondsPerPoint()) {
		second += len(samples)
		if len(values(samples, read)) > 0 {
			line.Points = append(line.Points, reporting.Point{X: float64(second), Value: combine(samples, read)})
		}
	}
	return line
}

// Plots returns the charts of the report.
func (r *Result) Plots() []reporting.Plot {
	plots := []reporting.Plot{
		{Title: "Arrivals a second", Lines: []reporting.Line{
			r.line("arrived", mean, always(func(s Sample) int64 { return s.Arrivals })),
			r.line("planned", mean, always(func(s Sample) float64 { return s.Planned })),
		}},
		{Title: "Customers", Lines: []reporting.Line{
			r.line("with an agent", mean, always(func(s Sample) int64 { return s.Open })),
			r.line("waiting", highest, always(func(s Sample) int64 { return s.Waiting })),
		}},
		r.latencyPlot("Messages, p99 in ms", 1, acknowledgement, delivery),
		r.latencyPlot("Routing, p99 in ms", 1, routing),
		r.latencyPlot("Wait for an agent, p99 in s", 1000, wait),
		{Title: "Messages and errors a second", Lines: []reporting.Line{
			r.line("messages", mean, always(func(s Sample) int64 { return s.Messages })),
			r.line("refused", mean, always(func(s Sample) int64 { return s.Refused })),
			r.line("errors", highest, always(func(s Sample) int64 { return s.Errors })),
			r.line("failed connections", highest, always(func(s Sample) int64 { return s.FailedConnections })),
		}},
	}
	cpu, memory := reporting.Plot{Title: "CPU, % of all cores"}, reporting.Plot{Title: "Memory, MB"}
	for _, name := range r.nodeNames() {
		cpu.Lines = append(cpu.Lines, r.nodeLine(name, ofNode(name, func(n NodeLoad) float64 { return n.CPU })))
		memory.Lines = append(memory.Lines, r.nodeLine(name, memoryOf(name)))
	}
	if cpu.Lines == nil {
		cpu.Note = "With --ops, the nodes are here too."
	}
	cpu.Lines = append(cpu.Lines, r.line("generator", mean, always(func(s Sample) float64 { return s.GeneratorCPU })))
	plots = append(plots, cpu, memory)
	for _, g := range r.findGaps() {
		for i := range plots {
			plots[i].Marks = append(plots[i].Marks, float64(g.from))
		}
		plots[0].Note = "Vertical lines mark gaps."
	}
	return plots
}

// latencyPlot draws the threshold of the first figure too. unit is in milliseconds.
func (r *Result) latencyPlot(title string, unit float64, figures ...string) reporting.Plot {
	plot := reporting.Plot{Title: title}
	for _, figure := range figures {
		read := func(s Sample) (float64, bool) { return s.P99[figure] / unit, s.P99[figure] > 0 }
		plot.Lines = append(plot.Lines, r.line(figure, highest, read))
	}
	for _, t := range r.Thresholds {
		if t.Figure == figures[0] {
			plot.Limit, plot.Note = t.Limit/unit, fmt.Sprintf("The limit of %s is %s.", t.Figure, formatMS(t.Limit))
		}
	}
	return plot
}
