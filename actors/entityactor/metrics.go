package entityactor

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"parley/cluster/journal"
	"parley/engine/id"
	"parley/internal/labelled"
)

// metrics are the metrics of the entities of one node. Ids are never used as labels.
type metrics struct {
	mailboxWait  func(id.Kind) prometheus.Observer
	decisions    func(id.Kind) prometheus.Counter
	panics       *prometheus.CounterVec // kind
	batches      func(journal.Outcome) prometheus.Counter
	repeats      prometheus.Counter
	lookups      prometheus.Counter
	held         prometheus.Counter
	shed         prometheus.Counter
	reloads      prometheus.Counter
	loads        prometheus.Histogram
	loadFailures prometheus.Counter
	quarantined  prometheus.Gauge
	unsupported  prometheus.Gauge
}

// DurationBuckets are the histogram buckets for durations: 100 µs to about 15 s.
var DurationBuckets = prometheus.ExponentialBuckets(0.0001, 2.5, 14)

func newMetrics(r prometheus.Registerer) *metrics {
	f := promauto.With(r)
	counter := func(name, help string) prometheus.Counter {
		return f.NewCounter(prometheus.CounterOpts{Name: name, Help: help})
	}
	counters := func(name, help, label string) *prometheus.CounterVec {
		return f.NewCounterVec(prometheus.CounterOpts{Name: name, Help: help}, []string{label})
	}
	gauge := func(name, help string) prometheus.Gauge {
		return f.NewGauge(prometheus.GaugeOpts{Name: name, Help: help})
	}
	decisions := counters("parley_decisions_total", "Commands, effects, verdicts and wake-ups decided.", "kind")
	batches := counters("parley_batches_total", "Batches proposed, by how they ended.", "outcome")
	waits := f.NewHistogramVec(prometheus.HistogramOpts{
		Name:    "parley_mailbox_wait_seconds",
		Help:    "How long calls wait for an actor, in whole milliseconds. For an entity this includes its loading.",
		Buckets: []float64{.001, .005, .025, .1, .5, 2.5},
	}, []string{"kind"})
	return &metrics{
		mailboxWait:  labelled.Cache(func(k id.Kind) prometheus.Observer { return waits.WithLabelValues(k.String()) }),
		decisions:    labelled.Cache(func(k id.Kind) prometheus.Counter { return decisions.WithLabelValues(k.String()) }),
		panics:       counters("parley_decision_panics_total", "Decisions that panicked.", "kind"),
		batches:      labelled.Cache(func(o journal.Outcome) prometheus.Counter { return batches.WithLabelValues(outcomeName(o)) }),
		repeats:      counter("parley_repeats_total", "Commands and effects that got their earlier answer again."),
		lookups:      counter("parley_effect_lookups_total", "Effects that were looked up on disk, because they might be repetitions."),
		held:         counter("parley_batches_held_total", "Batches the log had no room for at once."),
		shed:         counter("parley_backlog_refused_total", "New conversations that were told to try again, because their shard has a backlog of effects."),
		reloads:      counter("parley_reloads_total", "States read anew after a batch was lost."),
		loads:        f.NewHistogram(prometheus.HistogramOpts{Name: "parley_load_seconds", Help: "Time to read an entity from its rows.", Buckets: DurationBuckets}),
		loadFailures: counter("parley_load_failures_total", "Entities that could not be read."),
		quarantined:  gauge("parley_quarantined", "Entities in quarantine."),
		unsupported:  gauge("parley_entities_beyond", "Entities led here that only a newer parley can read."),
	}
}

func outcomeName(o journal.Outcome) string {
	switch o {
	case journal.Applied:
		return "applied"
	case journal.Refused:
		return "refused"
	case journal.Dropped:
		return "dropped"
	default:
		return "unknown"
	}
}
