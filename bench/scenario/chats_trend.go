package scenario

import (
	"context"
	"fmt"
	"io"
	"os"
	"time"

	"parley/bench/measure"
	"parley/bench/reporting"
	"parley/internal/backoff"
)

// baselineMinute is the minute with which the end of a run is compared. By then the caches are expected to be full.
const baselineMinute = 10

// Sample has the figures of one interval of a run. Those of the servers are means of the nodes.
type Sample struct {
	Seconds    float64           `json:"seconds"`   // from the beginning of the run to the end of the interval
	RSS        float64           `json:"rss_bytes"` // the mean of the interval
	Goroutines float64           `json:"goroutines"`
	Entities   float64           `json:"entities_in_memory"`
	Disk       float64           `json:"disk_bytes"`
	Ack        measure.Quantiles `json:"ack_ms"`
	Query      measure.Quantiles `json:"query_ms"`
	ClientRSS  float64           `json:"client_rss_bytes"`
}

// Trend has a sample for each minute of a run, or for each tenth of a run that ends before baselineMinute.
type Trend []Sample

var trendFigures = []struct {
	name string
	of   func(Sample) float64
}{
	{"Memory of a node, MB", func(s Sample) float64 { return s.RSS / 1e6 }},
	{"Entities in memory", func(s Sample) float64 { return s.Entities }},
	{"Goroutines", func(s Sample) float64 { return s.Goroutines }},
	{"Disk of a node, MB", func(s Sample) float64 { return s.Disk / 1e6 }},
	{"Acknowledgement p50, ms", func(s Sample) float64 { return s.Ack.P50 }},
	{"Acknowledgement p99, ms", func(s Sample) float64 { return s.Ack.P99 }},
	{"Query p50, ms", func(s Sample) float64 { return s.Query.P50 }},
	{"Query p99, ms", func(s Sample) float64 { return s.Query.P99 }},
}

// Plots returns the charts of the trend.
func (r *Report) Plots() (plots []reporting.Plot) {
	for _, f := range trendFigures {
		var line reporting.Line
		for _, s := range r.Trend {
			if value := f.of(s); value > 0 {
				line.Points = append(line.Points, reporting.Point{X: s.Seconds, Value: value})
			}
		}
		plot := reporting.Plot{Title: f.name, Lines: []reporting.Line{line}}
		if len(r.Trend) > baselineMinute {
			plot.Marks = []float64{60 * baselineMinute}
			plot.Note = "The dashed line is at minute 10."
		}
		plots = append(plots, plot)
	}
	return plots
}

// write compares the last minute with baselineMinute, if the run was longer than that.
func (t Trend) write(w io.Writer) {
	if len(t) <= baselineMinute {
		return
	}
	fmt.Fprintf(w, "  %-24s %9d %9d  ratio\n", "minute", baselineMinute, len(t))
	for _, f := range trendFigures {
		if base, last := f.of(t[baselineMinute-1]), f.of(t[len(t)-1]); base > 0 {
			fmt.Fprintf(w, "  %-24s %9.1f %9.1f %6.2f\n", f.name, base, last, last/base)
		}
	}
}

// recordTrend samples the run that began at begin, until its duration is over or ctx ends.
func (c Chats) recordTrend(ctx context.Context, begin time.Time, acks, queries *measure.Latencies) (trend Trend) {
	const readings = 20 // of the memory in each interval, because it rises and falls with the garbage collector
	every, nodes := max(time.Second, min(time.Minute, c.Duration/baselineMinute)), float64(max(1, len(c.PIDs)))
	acks.Lap()
	queries.Lap()
	for end := every; end <= c.Duration; end += every {
		s := Sample{Seconds: end.Seconds()}
		for left := readings - 1; left >= 0; left-- {
			at := begin.Add(end - every*time.Duration(left)/readings)
			if !backoff.Sleep(ctx, time.Until(at)) && time.Now().Before(at) {
				return trend
			}
			s.RSS += float64(measure.ReadUsages(c.PIDs).Sum().RSS) / nodes / readings
			// These are read in the middle, because all conversations end with the last interval.
			if left == readings/2 {
				m, _ := measure.ReadMetrics(ctx, c.Ops) // a failure leaves a gap in the charts
				s.Goroutines, s.Entities, s.Disk = m["go_goroutines"]/nodes, m["parley_entities"]/nodes, measure.FolderBytes(c.Folders...)/nodes
			}
		}
		own, _ := measure.ReadUsage(os.Getpid())
		s.Ack, s.Query, s.ClientRSS = acks.Lap(), queries.Lap(), float64(own.RSS)
		trend = append(trend, s)
	}
	return trend
}
