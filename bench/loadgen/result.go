package loadgen

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
	"text/tabwriter"
	"time"

	"parley/bench/measure"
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
	Commit    string    `json:"commit"`
	Started   time.Time `json:"started"`
	Seconds   float64   `json:"seconds"`
	Target    string    `json:"target"`              // the cluster, and what was copied from it
	Unchecked string    `json:"unchecked,omitempty"` // why the conversations were not read again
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
	measure.Faults
}

func (c *Counts) add(other Counts) {
	c.Arrivals += other.Arrivals
	c.Finished += other.Finished
	c.Abandoned += other.Abandoned
	c.Messages += other.Messages
	c.Refused += other.Refused
	c.Add(other.Faults)
}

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

// share returns refusals or abandoned, in percent.
func (r *Result) share(figure string) float64 {
	if figure == abandoned {
		return 100 * measure.Ratio(float64(r.Abandoned), float64(r.Arrivals))
	}
	return 100 * measure.Ratio(float64(r.Refused), float64(r.Refused+r.Arrivals+r.Messages))
}

// Write prints the report for people. Conclude must have been called.
func (r *Result) Write(w io.Writer) {
	r.Verdict.Write(w)
	fmt.Fprintf(w, "\n%d customers arrived in %s for %d agents: %d got one, %d gave up. %d messages.\n",
		r.Arrivals, formatDuration(time.Duration(r.Seconds)*time.Second), r.Agents, r.Finished, r.Abandoned, r.Messages)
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
		h := r.Histograms[figure]
		fmt.Fprintf(
			table, "\n%s\t%s\t%s\t%s\t%s\t", figure, formatMS(h.At(50)), formatMS(h.At(95)), formatMS(h.At(99)),
			formatMS(h.At(100)),
		)
		if r.Baseline != nil {
			b := r.Baseline.Histograms[figure]
			fmt.Fprintf(table, "%s\t%s\t", formatMS(b.At(50)), formatMS(b.At(99)))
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
