package loadgen

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"parley/bench/measure"
	"parley/bench/people"
	"parley/bench/reporting"
)

// interrupted is the Result.Unchecked of a run that Ctrl-C has ended.
const interrupted = "the run was interrupted"

// partsWithin is how far the starts of the parts may be apart.
const partsWithin = 5 * time.Second

// Conclude judges the result.
func (r *Result) Conclude() {
	r.Quantiles = map[string]measure.Quantiles{}
	for figure, h := range r.Histograms {
		r.Quantiles[figure] = h.Quantiles()
	}
	v := &r.Verdict
	*v = reporting.Verdict{}
	var missed []Threshold
	for _, t := range r.Thresholds {
		check := r.check(t)
		v.Checks = append(v.Checks, check)
		if !check.Passed && !check.Undecided {
			missed = append(missed, t)
		}
	}
	v.Checks = append(v.Checks, r.fixedChecks()...)
	open := slices.DeleteFunc(slices.Clone(v.Checks), func(c reporting.Check) bool { return c.Passed })
	failed := len(slices.DeleteFunc(slices.Clone(open), func(c reporting.Check) bool { return c.Undecided }))
	name := r.Name
	if len(r.Parts) < r.Of {
		name += fmt.Sprintf(", parts %v of %d", r.Parts, r.Of)
	}
	switch {
	case r.Unchecked == interrupted:
		v.Title = "INTERRUPTED: " + name
	case failed > 0:
		v.Title = fmt.Sprintf("FAILED: %s (%d of %d checks)", name, failed, len(v.Checks))
	case len(open) > 0:
		v.Undecided, v.Title = true, "UNDECIDED: "+name
		v.Findings = []string{"This part has too few values beyond a limit to fail the whole run. " +
			"parley bench report judges the parts together."}
	default:
		v.Passed, v.Title = true, "PASSED: "+name
	}
	v.Findings = append(append(v.Findings, r.findings(missed)...), r.Target)
}

// Judge returns the verdict of Conclude.
func (r *Result) Judge() reporting.Verdict { return r.Verdict }

// partMargin is the factor by which the whole run may have more values than the share of one part suggests.
const partMargin = 2

// check judges one threshold. A part misses it only if the whole run must miss it too, however good the others are.
func (r *Result) check(t Threshold) reporting.Check {
	judge := r.checkShare
	if slices.Contains(latencyFigures, t.Figure) {
		judge = r.checkLatency
	}
	check := judge(t, 0)
	if !check.Passed && !r.merged && r.Of > 1 {
		others := partMargin/cmp.Or(r.Share, 1/float64(r.Of)) - 1
		check.Undecided = check.Measured == nothing || judge(t, others).Passed
	}
	return check
}

// nothing is the measurement of a figure without values, which proves nothing and so does not pass.
const nothing = "nothing"

// checkShare judges refusals, abandoned or availability. padding adds so many good events for each real one.
func (r *Result) checkShare(t Threshold, padding float64) reporting.Check {
	bad, all := r.tally(t.Figure)
	share := 100 * measure.Ratio(float64(bad), float64(all)*(1+padding))
	check := reporting.Check{
		Name: t.Figure, Limit: fmt.Sprintf("< %g %%", t.Limit), Measured: fmt.Sprintf("%.2f %%", share),
		Passed: share < t.Limit || bad == 0,
	}
	if t.Figure == availability {
		check.Limit, check.Passed = fmt.Sprintf(">= %g %%", t.Limit), 100-share >= t.Limit
		check.Measured = fmt.Sprintf("%.2f %%", math.Floor(100*(100-share))/100) // 100 % means that nothing failed
	}
	if all == 0 {
		check.Measured, check.Passed = nothing, false
	}
	return check
}

// checkLatency judges a percentile. padding is as in latency.
func (r *Result) checkLatency(t Threshold, padding float64) reporting.Check {
	percentile := fmt.Sprintf("p%g", t.Percentile)
	if t.Percentile == 100 {
		percentile = "max"
	}
	ms := r.latency(t.Figure, t.Percentile, padding)
	check := reporting.Check{
		Name:     t.Figure,
		Limit:    percentile + " < " + formatMS(t.Limit),
		Measured: formatMS(ms),
		Passed:   ms < t.Limit,
	}
	if r.latency(t.Figure, 100, 0) == 0 {
		check.Measured, check.Passed = nothing, false
	}
	if r.Baseline != nil {
		times := ms / r.Baseline.latency(t.Figure, t.Percentile, 0)
		if times > 0 && !math.IsInf(times, 1) {
			check.Measured += fmt.Sprintf(", %.2f times the baseline", times)
		}
	}
	return check
}

// fixedChecks returns those that every scenario has.
func (r *Result) fixedChecks() []reporting.Check {
	none := func(name string, count int64) reporting.Check {
		return reporting.Check{Name: name, Limit: "0", Measured: fmt.Sprint(count), Passed: count == 0}
	}
	checks := []reporting.Check{
		none("lost messages", r.Lost), none("late messages", r.Late),
		none("doubled or out of order", r.Duplicated+r.OutOfOrder), none("failed conversations", r.Failed),
	}
	if r.Unchecked != "" {
		checks[0].Measured, checks[0].Passed = "not checked: "+r.Unchecked, false
	}
	if short := r.RefusedBy[people.OutOfConnections]; short > 0 {
		checks = append(checks, none("connections that the generator lacked", short))
	}
	if r.merged && r.Of > 1 {
		checks = append(checks, none("missing parts", int64(r.Of-len(r.Parts))), reporting.Check{
			Name: "between the starts of the parts", Limit: "< " + formatDuration(partsWithin),
			Measured: r.apart.Round(time.Millisecond).String(), Passed: r.apart < partsWithin,
		})
	}
	return checks
}
