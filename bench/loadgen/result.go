package loadgen

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"os"
	"slices"
	"text/tabwriter"
	"time"

	"parley/bench/measure"
	"parley/bench/people"
	"parley/bench/reporting"
	"parley/node/config"
)

// Result is what one generator has measured, or several together. --json writes it.
type Result struct {
	Verdict   reporting.Verdict            `json:"verdict"`      // set by Conclude
	Quantiles map[string]measure.Quantiles `json:"latencies_ms"` // the same

	Scenario  string    `json:"scenario"` // the command
	Name      string    `json:"name"`
	Digest    string    `json:"digest"` // of the scenario
	Parts     []int     `json:"parts"`
	Of        int       `json:"of"`
	Share     float64   `json:"share"` // of the scenario's arrivals that fall to these parts, up to 1
	Commit    string    `json:"commit"`
	Started   time.Time `json:"started"`
	Seconds   float64   `json:"seconds"`
	Target    string    `json:"target"`              // the cluster, and what was copied from it
	Unchecked string    `json:"unchecked,omitempty"` // why the conversations were not read again
	BelowDay  string    `json:"below_day,omitempty"` // the warning that the scenario has less load than its copied day
	Agents    int       `json:"agents"`

	Counts
	RefusedBy map[string]int64 `json:"refused_by_code,omitempty"`

	Thresholds []Threshold                   `json:"thresholds"`
	Histograms map[string]*measure.Latencies `json:"histograms"` // by figure, in microseconds
	Timeline   []Sample                      `json:"timeline"`

	Baseline *Result `json:"-"` // an earlier run that the report shows beside this one; may be nil
	merged   bool
	apart    time.Duration // of the parts' starts
}

// Counts are those of a whole run.
type Counts struct {
	Arrivals  int64 `json:"arrivals"`
	Finished  int64 `json:"finished"`
	Abandoned int64 `json:"abandoned"` // customers whose patience has ended
	Messages  int64 `json:"messages"`  // acknowledged and delivered, without those that start a conversation
	Refused   int64 `json:"refused"`   // attempts that were told to try again

	StillWaiting int64 `json:"still_waiting"` // customers who had no agent when the run ended

	// These make up the availability. people.Steps says what a step is.
	InTime            int64 `json:"steps_in_time"`
	Slow              int64 `json:"slow_steps"`
	FailedConnections int64 `json:"failed_connections"`

	measure.Faults
}

func (c *Counts) add(other Counts) {
	c.Arrivals += other.Arrivals
	c.Finished += other.Finished
	c.Abandoned += other.Abandoned
	c.Messages += other.Messages
	c.Refused += other.Refused
	c.StillWaiting += other.StillWaiting
	c.InTime += other.InTime
	c.Slow += other.Slow
	c.FailedConnections += other.FailedConnections
	c.Add(other.Faults)
}

// unserved returns how many customers got no agent.
func (c Counts) unserved() int64 { return c.Abandoned + c.StillWaiting }

func (c Counts) errors() int64 { return c.Wrong() + c.Failed }

// ReadResult reads what --json has written.
func ReadResult(path string) (*Result, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var r Result
	if data, err = config.DecodeText(data); err == nil {
		err = json.Unmarshal(data, &r)
	}
	lacks := func(figure string) bool { return r.Histograms[figure] == nil }
	if err == nil && (r.Scenario != "run" || len(r.Parts) == 0 || slices.ContainsFunc(latencyFigures, lacks)) {
		err = fmt.Errorf("it is that of %q, or incomplete", r.Scenario)
	}
	if err != nil {
		return nil, fmt.Errorf("%s is no result of parley bench run --json: %w", path, err)
	}
	return &r, nil
}

// Merge reads the results of some parts of one scenario, and returns their sum.
func Merge(paths []string) (*Result, error) {
	sum, err := ReadResult(paths[0])
	if err != nil {
		return nil, err
	}
	sum.merged = true
	first, last := sum.Started, sum.Started
	for _, path := range paths[1:] {
		part, err := ReadResult(path)
		switch {
		case err != nil:
			return nil, err
		case part.Digest != sum.Digest || part.Of != sum.Of:
			return nil, fmt.Errorf(
				"%s and %s are parts of different scenarios. To compare two runs, use --baseline", paths[0], path,
			)
		case slices.ContainsFunc(part.Parts, func(n int) bool { return slices.Contains(sum.Parts, n) }):
			return nil, fmt.Errorf(
				"%s has a part that an earlier file has too. To compare two runs, use --baseline", path,
			)
		}
		sum.add(part)
		times := []time.Time{first, last, part.Started}
		first, last = slices.MinFunc(times, time.Time.Compare), slices.MaxFunc(times, time.Time.Compare)
	}
	sum.apart = last.Sub(first)
	return sum, nil
}

func (r *Result) add(part *Result) {
	r.Parts = slices.Sorted(slices.Values(append(r.Parts, part.Parts...)))
	r.Seconds = max(r.Seconds, part.Seconds)
	r.Agents += part.Agents
	r.Share += part.Share
	r.Unchecked = cmp.Or(r.Unchecked, part.Unchecked)
	r.Counts.add(part.Counts)
	if r.RefusedBy == nil {
		r.RefusedBy = map[string]int64{}
	}
	for code, count := range part.RefusedBy {
		r.RefusedBy[code] += count
	}
	for _, figure := range latencyFigures {
		r.Histograms[figure].Merge(part.Histograms[figure])
	}
	for i, s := range part.Timeline {
		if i == len(r.Timeline) {
			r.Timeline = append(r.Timeline, Sample{})
		}
		r.Timeline[i].add(s)
	}
}

// tally returns how many events of refusals, abandoned or availability were bad, and how many there were.
func (r *Result) tally(figure string) (bad, all int64) {
	switch figure {
	case abandoned:
		return r.unserved(), r.Arrivals
	case availability:
		return r.Slow + r.FailedConnections, r.InTime + r.Slow + r.FailedConnections
	}
	return r.Refused, r.Refused + r.Arrivals + r.Messages
}

// latency returns a percentile of a figure in milliseconds, or 0 if the figure has no values. The wait of a customer
// who got no agent is infinite. padding adds so many values of 0 for each real one.
func (r *Result) latency(figure string, percentile, padding float64) float64 {
	measured := float64(r.Histograms[figure].Count())
	all := measured
	if figure == wait {
		all += float64(r.unserved())
	}
	added := math.Round(padding * all)
	rank := max(1, math.Round(percentile/100*(all+added))) - added // among the real values, from 1
	switch {
	case all == 0 || rank < 1:
		return 0
	case rank > measured:
		return math.Inf(1)
	}
	return r.Histograms[figure].At(100 * rank / measured)
}

// Write prints the report for people. Conclude must have been called.
func (r *Result) Write(w io.Writer) {
	r.Verdict.Write(w)
	fmt.Fprintf(w, "\n%d customers arrived in %s for %d agents: %d got one, %d gave up, %d still waited at the end.\n",
		r.Arrivals, formatDuration(time.Duration(r.Seconds)*time.Second), r.Agents, r.Arrivals-r.unserved(),
		r.Abandoned, r.StillWaiting)
	fmt.Fprintf(w, "%d messages. %d of %d steps took over %s or failed, and %d attempts to connect failed.\n",
		r.Messages, r.Slow, r.InTime+r.Slow, formatDuration(people.AvailableWithin), r.FailedConnections)
	fmt.Fprintf(
		w, "%d conversations were read again. Started %s, commit %s.\n\n", r.Audited, r.Started.Format(time.RFC3339),
		r.Commit,
	)
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprint(table, "\tp50\tp95\tp99\tmax\t")
	if r.Baseline != nil {
		fmt.Fprint(table, "baseline p50\tp99\t")
	}
	for _, figure := range latencyFigures {
		fmt.Fprintf(table, "\n%s\t", figure)
		for _, percentile := range []float64{50, 95, 99, 100} {
			fmt.Fprintf(table, "%s\t", formatMS(r.latency(figure, percentile, 0)))
		}
		if b := r.Baseline; b != nil {
			fmt.Fprintf(table, "%s\t%s\t", formatMS(b.latency(figure, 50, 0)), formatMS(b.latency(figure, 99, 0)))
		}
	}
	fmt.Fprintln(table)
	_ = table.Flush() // like all other output, without a check
	if b := r.Baseline; b != nil {
		fmt.Fprintf(w, "\nThe baseline of %s had %d arrivals, %d messages, %d refusals and %d errors.\n",
			b.Started.Format(time.RFC3339), b.Arrivals, b.Messages, b.Refused, b.errors())
		if b.Digest != r.Digest || len(b.Parts)*r.Of != len(r.Parts)*b.Of {
			fmt.Fprintln(w, "It played another scenario, or another share of it.")
		}
	}
}
