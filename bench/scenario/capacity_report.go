package scenario

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"text/tabwriter"
	"time"

	"parley/bench/measure"
	"parley/bench/people"
	"parley/bench/reporting"
)

// CapacityReport is the result of Capacity, as --json writes it.
type CapacityReport struct {
	Scenario    string             `json:"scenario"`
	Settings    reporting.Settings `json:"settings"`
	Commit      string             `json:"commit"`
	Started     time.Time          `json:"started"`
	LoadAverage float64            `json:"load_average"`
	AckLimit    float64            `json:"ack_p99_limit_ms"`
	OfferLimit  float64            `json:"offer_p99_limit_ms"`
	Talk        float64            `json:"conversation_seconds"` // of an average one at a real pace

	// The highest load that has passed, at a real pace. All are 0 if none has.
	Conversations int     `json:"conversations"` // at the same time
	Agents        int     `json:"agents"`
	PerHour       int     `json:"conversations_per_hour"`
	Rate          float64 `json:"rate_per_s"` // of messages

	// The lowest load above it. Without one the limit is not reached, and the capacity may be higher.
	FailedAt int      `json:"failed_at,omitempty"`
	Missed   []string `json:"missed,omitempty"` // as in Step
	Resource Resource `json:"resource,omitempty"`

	Steps []Step `json:"steps"` // by load

	measure.Profile // of the last step

	measure.Faults
}

func (r *CapacityReport) add(s Step, run *Report) {
	r.Steps, r.Profile, r.LoadAverage = append(r.Steps, s), run.Profile, measure.LoadAverage()
	r.Add(run.Faults)
	r.Failed = 0 // that is a result of the step
}

// conclude derives the figures from the steps.
func (r *CapacityReport) conclude(m model, search limitSearch) {
	passed, failed := bounds(r.Steps)
	if i := slices.IndexFunc(r.Steps, func(s Step) bool { return s.Passed && s.Conversations == passed }); i >= 0 {
		places := float64(passed) / m.perPlace() * m.speed
		r.Conversations, r.Agents, r.Rate = passed, int(math.Ceil(places/people.MixedPerAgent)), r.Steps[i].Rate
		r.PerHour = int(places / m.cycle().Hours())
	}
	if len(failed) > 0 {
		r.FailedAt, r.Missed, r.Resource = failed[0].Conversations, failed[0].Missed, failed[0].Resource
	} else if passed >= search.most {
		r.Resource = openFiles
	}
}

// Write prints the report for people.
func (r *CapacityReport) Write(w io.Writer) {
	fmt.Fprintf(w, "%s: load %.2f, commit %s\n", r.Settings.Heading(r.Scenario), r.LoadAverage, r.Commit)
	r.writeSteps(w)
	fmt.Fprintln(w)
	if r.Conversations == 0 {
		fmt.Fprintln(w, "  capacity        no step has passed")
	} else {
		atLeast := ""
		if len(r.Missed) == 0 {
			atLeast = "at least "
		}
		fmt.Fprintf(w, "  capacity        %s%d simultaneous conversations at a real pace\n", atLeast, r.Conversations)
		fmt.Fprintf(w, "  agents          %d, who hold up to %d each, and %.1f on average\n", r.Agents, people.MixedPerAgent, measure.Ratio(float64(r.Conversations), float64(r.Agents)))
		fmt.Fprintf(w, "  traffic         %d conversations an hour, of %.0f s each; %.0f messages/s\n", r.PerHour, r.Talk, r.Rate)
	}
	r.writeLimit(w)
	if speed := r.Settings.Speed; speed > 1 {
		fmt.Fprintf(w, "  not included    people acted %v times as fast as real ones, so a real centre has %[1]v times as many\n", speed)
		fmt.Fprintln(w, "                  connections, open conversations, agents and supervisors. Their memory and upkeep are left out")
	}
	r.WriteFaults(w, "", "")
	r.Profile.Write(w)
}

func (r *CapacityReport) writeSteps(w io.Writer) {
	known := func(format string, v float64) string {
		if v == 0 {
			return "-"
		}
		return fmt.Sprintf(format, v)
	}
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "  step\tconversations\tmessages/s\tack p99\toffer p99\tserver CPU\tbenchmark CPU\tresult")
	for _, s := range r.Steps {
		fmt.Fprintf(table, "  %d\t%d\t%s\t%s\t%s\t%s\t%s\t%s\n", s.Number, s.Conversations, known("%.0f", s.Rate), known("%.1f ms", s.AckP99),
			known("%.1f ms", s.OfferP99), known("%.0f %%", s.CPUPercent), known("%.0f %%", s.ClientCPUPercent), s.result())
	}
	_ = table.Flush()
}

// writeLimit prints what has ended the search.
func (r *CapacityReport) writeLimit(w io.Writer) {
	texts := map[string]string{
		"ack_p99":   fmt.Sprintf("the p99 of an acknowledgement was not under %v ms", r.AckLimit),
		"offer_p99": fmt.Sprintf("the p99 of an offer was not under %v ms", r.OfferLimit),
		"faults":    "conversations or commands failed",
	}
	for _, m := range r.Missed {
		fmt.Fprintf(w, "  %-15s %s\n", fmt.Sprint("at ", r.FailedAt), texts[m])
	}
	unknown := "short delays: neither CPU, disk nor memory was short on average"
	if r.FailedAt == 0 {
		unknown = "the number of steps; begin with more --conversations"
	} else if !slices.ContainsFunc(r.Steps, func(s Step) bool { return s.CPUPercent > 0 }) {
		unknown = "the servers or the network, whose use is not known here; see their metrics"
	}
	fmt.Fprintf(w, "  limited by      %s\n", cmp.Or(r.Resource.Error(), unknown))
}
