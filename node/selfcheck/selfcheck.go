// Package selfcheck compares a node's own metrics with the thresholds of the shipped alerts, so that its
// status is not green while one of them fires. It needs no Prometheus.
package selfcheck

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/internal/pace"
)

const (
	// sampleEvery is the time between two readings of the metrics. Each costs as much as a scrape.
	sampleEvery = 15 * time.Second
	// warnAfter is the number of successive samples that begin a warning, and that end it. An election
	// or a restart of another node shows in two at most.
	warnAfter = 3
	// keepFor is the longest time that a rule looks back at series. The objectives keep only their counts for longer.
	keepFor = 15 * time.Minute
)

// Options configures a Monitor. All fields are required.
type Options struct {
	Metrics prometheus.Gatherer
	// Note registers a warning, as ops.Checks.Note does.
	Note   func(name string, text func() string)
	Now    func() time.Time
	Logger *slog.Logger
}

// Monitor has one warning for each rule.
type Monitor struct {
	opts     Options
	history  history
	warnings []*warning
}

type warning struct {
	rule
	text   atomic.Value // a string; empty: there is no warning
	streak int          // successive samples that contradict text
}

// New registers the warnings. They stay empty until Run is called.
func New(o Options) *Monitor {
	m := &Monitor{opts: o}
	for _, r := range rules {
		w := &warning{rule: r}
		w.text.Store("")
		o.Note(r.name, w.load)
		m.warnings = append(m.warnings, w)
	}
	return m
}

// Run reads the metrics until ctx ends.
func (m *Monitor) Run(ctx context.Context) {
	m.read()
	for pace.Wait(ctx.Done(), m.opts.Now(), sampleEvery) {
		m.read()
		for _, w := range m.warnings {
			w.update(w.check(m.history), m.opts.Logger)
		}
	}
}

func (m *Monitor) read() {
	families, _ := m.opts.Metrics.Gather() // a scrape logs the error, and the other metrics are complete
	m.history = append(m.history, newSample(m.opts.Now(), families))
	m.history = m.history[max(0, len(m.history)-1-int(longestWindow/sampleEvery)):]
	outdated := len(m.history) - 2 - int(keepFor/sampleEvery)
	if outdated >= 0 {
		m.history[outdated].series = nil
	}
}

func (w *warning) load() string { return w.text.Load().(string) }

// update takes the rule's finding for the newest sample.
func (w *warning) update(found string, log *slog.Logger) {
	if (found == "") == (w.load() == "") {
		w.streak = 0
		w.text.Store(found)
		return
	}
	w.streak++
	if w.streak < warnAfter {
		return
	}
	w.streak = 0
	w.text.Store(found)
	if found == "" {
		log.Info("a warning has ended", "name", w.name)
		return
	}
	log.Warn("this node needs attention", "name", w.name, "warning", found)
}
