package scenario

import (
	"fmt"
	"io"
	"time"

	"parley/bench/measure"
	"parley/bench/reporting"
)

// SurgeReport is the result of Surge, as --json writes it.
type SurgeReport struct {
	Scenario      string             `json:"scenario"`
	Settings      reporting.Settings `json:"settings"`
	Commit        string             `json:"commit"`
	Conversations int                `json:"conversations"`
	Seconds       float64            `json:"seconds"` // of the rush
	Capacity      float64            `json:"capacity_per_s"`
	Load          float64            `json:"load"`

	QuietAck    measure.Quantiles `json:"quiet_ack_ms"`
	RushAck     measure.Quantiles `json:"rush_ack_ms"`
	Slowest     []int64           `json:"slowest_ack_ms_each_second"`
	Refused     int64             `json:"refused"`              // attempts to send a message of a running conversation
	NormalAfter float64           `json:"normal_after_seconds"` // from the end of the rush to the last slow acknowledgement
	Recovered   bool              `json:"recovered"`            // the run has ended without slow acknowledgements

	Reload        measure.Quantiles `json:"reload_ms"`
	Reloads       int               `json:"reloads"`
	FailedReloads int64             `json:"failed_reloads"`

	Arrived    int64             `json:"arrived"`
	Result     measure.Quantiles `json:"first_result_ms"`
	Accepted   int64             `json:"accepted"` // during the rush
	OfCapacity float64           `json:"accepted_of_capacity"`
	ToldToWait int64             `json:"told_to_wait"` // attempts, as in Unanswered
	Unanswered int64             `json:"unanswered"`   // no connection, no answer in time, or a lasting refusal

	PeakRSS   int64             `json:"server_peak_rss_bytes"` // of the node that had the most
	ServerCPU float64           `json:"server_cpu_percent"`    // of one core, during the rush
	ClientCPU float64           `json:"client_cpu_percent"`
	Lateness  measure.Quantiles `json:"arrival_lateness_ms"`
	Skipped   int64             `json:"skipped"` // attempts for which the generator had no connection or no time left
	KeptUp    bool              `json:"generator_kept_up"`

	measure.Profile

	measure.Faults
}

// maxLatenessMS is the p99 of the arrivals' lateness up to which the generator counts as fast enough.
const maxLatenessMS = 50

// report must be called after all clients have ended.
func (r *surgeRun) report(crowd *arrivals) *SurgeReport {
	rep := &SurgeReport{
		Scenario: "surge", Settings: r.Settings, Commit: r.Commit, Conversations: r.Conversations,
		Seconds: r.Duration.Seconds(), Capacity: r.Capacity, Load: r.Load,
		QuietAck: r.quiet.Quantiles(), RushAck: r.loaded.Quantiles(), Slowest: r.mu.slowest,
		NormalAfter: max(0, r.mu.lastSlow.Sub(r.calm)).Seconds(), Recovered: r.end.Sub(r.mu.lastSlow) >= surgeMessageEvery,
		Reload: r.reloads.Quantiles(), FailedReloads: r.failedReloads.Load(),
		Arrived: r.g.Arrivals.Load(), Result: crowd.result.Quantiles(), Accepted: crowd.accepted.Load(),
		ToldToWait: crowd.toldToWait.Load(), Unanswered: crowd.unanswered.Load(),
		Lateness: r.g.Lateness.Quantiles(), Skipped: crowd.skipped.Load(),
	}
	rep.OfCapacity = measure.Ratio(float64(rep.Accepted), rep.Seconds*rep.Capacity)
	rep.KeptUp = rep.Skipped == 0 && rep.Lateness.P99 <= maxLatenessMS
	for _, pid := range r.PIDs {
		rep.PeakRSS = max(rep.PeakRSS, measure.PeakRSS(pid))
	}
	return rep
}

// Write prints the report for people.
func (r *SurgeReport) Write(w io.Writer) {
	fmt.Fprintf(w, "%s: %d conversations, and for %.0f s %g times the capacity of %.0f new customers a second, commit %s\n",
		r.Settings.Heading(r.Scenario), r.Conversations, r.Seconds, r.Load, r.Capacity, r.Commit)
	r.QuietAck.Write(w, "ack before")
	r.RushAck.Write(w, "ack in the rush")
	if r.Recovered {
		fmt.Fprintf(w, "  back to normal  after %.1f s, when no ack took over %d ms any more\n", r.NormalAfter, normalAck/time.Millisecond)
	} else {
		fmt.Fprintf(w, "  back to normal  not within %.1f s\n", r.NormalAfter)
	}
	r.Reload.Write(w, "console reload")
	fmt.Fprintf(w, "  refused         %d messages, %d of %d reloads\n", r.Refused, r.FailedReloads, r.Reloads)
	fmt.Fprintf(w, "  new customers   %d arrived, %d accepted (%.2f of the capacity); %d attempts told to wait, %d failed\n",
		r.Arrived, r.Accepted, r.OfCapacity, r.ToldToWait, r.Unanswered)
	r.Result.Write(w, "first result")
	fmt.Fprintf(w, "  server          %.0f %% of a core, at most %d MB on a node\n", r.ServerCPU, r.PeakRSS/1e6)
	fmt.Fprintf(w, "  generator       %.0f %% of a core, arrivals late by %.0f ms (p99), %d attempts skipped\n", r.ClientCPU, r.Lateness.P99, r.Skipped)
	if !r.KeptUp {
		fmt.Fprintln(w, "                  it has not kept up, so the load was lower and the times include its own delays. Leave it a core, or lower --load")
	}
	r.WriteFaults(w, "", fmt.Sprint(", failed ", r.Failed))
	r.Profile.Write(w)
	r.WriteVerdict(w)
}
