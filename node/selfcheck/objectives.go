package selfcheck

import (
	"slices"
	"time"

	dto "github.com/prometheus/client_model/go"

	"parley/gateway/failures"
)

// objective is a share of commands that must be good. The group parley-objectives of the alerts has the same ones.
type objective int

const (
	success    objective = iota // the command does not fail
	promptness                  // the command is acknowledged within ackWithin
	objectives
)

// budgets are the shares of commands that may be bad.
var budgets = [objectives]float64{success: 0.001, promptness: 0.01}

const (
	ackWithin     = 250 * time.Millisecond
	longestWindow = 6 * time.Hour
	// fewBad is the number of bad commands that cause no warning, however quiet the node is.
	fewBad = 20
)

// burnRates are the multiples of a budget that cause a warning when both windows exceed them.
var burnRates = []struct {
	factor      float64
	long, short time.Duration
}{
	{14.4, time.Hour, 5 * time.Minute},
	{6, longestWindow, 30 * time.Minute},
}

// commandResults are not inputs, because samples would keep their many series.
var commandResults = []string{"parley_session_commands_total", "parley_rest_answers_total"}

// count is a number of commands, and how many of them have missed an objective.
type count struct{ bad, all float64 }

func countFailures(families []*dto.MetricFamily) (c count) {
	isFailure := func(l *dto.LabelPair) bool {
		return l.GetName() == "result" && slices.Contains(failures.Codes, l.GetValue())
	}
	for _, family := range families {
		if !slices.Contains(commandResults, family.GetName()) {
			continue
		}
		for _, m := range family.GetMetric() {
			c.all += valueOf(m)
			if slices.ContainsFunc(m.GetLabel(), isFailure) {
				c.bad += valueOf(m)
			}
		}
	}
	return c
}

func countLateAcks(s sample) (c count) {
	for _, name := range []metric{commandTime, restTime} {
		late, all := s.above(name, ackWithin)
		c.bad += late
		c.all += all
	}
	return c
}

// countIn returns the commands of a window. If the node has started within it, the time before counts as having the
// same traffic and no bad command. Otherwise a short fault would weigh more after each restart.
func (h history) countIn(o objective, window time.Duration) count {
	from, to := h.before(window).counts[o], h.newest().counts[o]
	observed := time.Duration(len(h)-1) * sampleEvery
	return count{bad: to.bad - from.bad, all: (to.all - from.all) * max(1, window.Seconds()/observed.Seconds())}
}

// burns reports whether the budget of an objective is used up too fast.
func (h history) burns(o objective) bool {
	for _, rate := range burnRates {
		long, short := h.countIn(o, rate.long), h.countIn(o, rate.short)
		most := rate.factor * budgets[o]
		if long.bad > fewBad && long.bad > most*long.all && short.bad > most*short.all {
			return true
		}
	}
	return false
}

func commandsFail(h history) string {
	return warnIf(h.burns(success), "too many commands fail", "ParleyErrorBudgetBurn")
}

func acksLate(h history) string {
	return warnIf(h.burns(promptness), "too many acknowledgements take more than 0.25 s", "ParleyLatencyBudgetBurn")
}
