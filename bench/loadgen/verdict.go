package loadgen

import (
	"fmt"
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
		if !check.Passed {
			missed = append(missed, t)
		}
	}
	v.Checks = append(v.Checks, r.fixedChecks()...)
	failed := len(slices.DeleteFunc(slices.Clone(v.Checks), func(c reporting.Check) bool { return c.Passed }))
	name := r.Name
	if len(r.Parts) < r.Of {
		name += fmt.Sprintf(", parts %v of %d", r.Parts, r.Of)
	}
	v.Passed, v.Title = failed == 0, "PASSED: "+name
	if !v.Passed {
		v.Title = fmt.Sprintf("FAILED: %s (%d of %d checks)", name, failed, len(v.Checks))
	}
	if r.Unchecked == interrupted {
		v.Title = "INTERRUPTED: " + name
	}
	v.Findings = append(r.findings(missed), r.Target)
}

// Judge returns the verdict of Conclude.
func (r *Result) Judge() reporting.Verdict { return r.Verdict }

func (r *Result) check(t Threshold) reporting.Check {
	h := r.Histograms[t.Figure]
	if h == nil {
		share := r.share(t.Figure)
		return reporting.Check{
			Name: t.Figure, Limit: fmt.Sprintf("< %g %%", t.Limit), Measured: fmt.Sprintf("%.2f %%", share),
			Passed: share < t.Limit || share == 0,
		}
	}
	percentile := fmt.Sprintf("p%g", t.Percentile)
	if t.Percentile == 100 {
		percentile = "max"
	}
	ms := h.At(t.Percentile)
	check := reporting.Check{
		Name:     t.Figure,
		Limit:    percentile + " < " + formatMS(t.Limit),
		Measured: formatMS(ms),
		Passed:   ms < t.Limit,
	}
	if h.Count() == 0 {
		check.Measured, check.Passed = "nothing", false
	}
	if r.Baseline != nil && ms > 0 {
		if before := r.Baseline.Histograms[t.Figure].At(t.Percentile); before > 0 {
			check.Measured += fmt.Sprintf(", %.2f times the baseline", ms/before)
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
