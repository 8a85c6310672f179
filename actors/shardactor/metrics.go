package shardactor

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"parley/actors/entityactor"
	"parley/engine/id"
)

// Metrics are the metrics of the shards of one node. Ids are never used as labels.
type Metrics struct {
	entities      *prometheus.GaugeVec // kind
	restarts      prometheus.Counter
	restartsOf    *prometheus.CounterVec // kind
	commands      *prometheus.CounterVec // shard
	effects       prometheus.Gauge
	retries       prometheus.Counter
	parked        prometheus.Gauge
	paused        prometheus.Gauge
	onDisk        prometheus.Gauge
	wakeLate      prometheus.Histogram
	wakeFailures  *prometheus.CounterVec // result
	viewFailures  *prometheus.CounterVec // result
	subscriptions prometheus.Gauge
	assignSeconds prometheus.Histogram
	reserves      *prometheus.CounterVec // result
}

func NewMetrics(r prometheus.Registerer) *Metrics {
	f := promauto.With(r)
	counter := func(name, help string) prometheus.Counter {
		return f.NewCounter(prometheus.CounterOpts{Name: name, Help: help})
	}
	results := func(name, help string) *prometheus.CounterVec {
		return f.NewCounterVec(prometheus.CounterOpts{Name: name, Help: help}, []string{"result"})
	}
	gauge := func(name, help string) prometheus.Gauge {
		return f.NewGauge(prometheus.GaugeOpts{Name: name, Help: help})
	}
	seconds := func(name, help string) prometheus.Histogram {
		return f.NewHistogram(prometheus.HistogramOpts{Name: name, Help: help, Buckets: entityactor.DurationBuckets})
	}
	return &Metrics{
		entities:      f.NewGaugeVec(prometheus.GaugeOpts{Name: "parley_entities", Help: "Entities in memory."}, []string{"kind"}),
		restarts:      counter("parley_actor_restarts_total", "Actors restarted after a panic."),
		effects:       gauge("parley_effects", "Effects between entities that are not finished."),
		retries:       counter("parley_effect_retries_total", "Effects sent again."),
		parked:        gauge("parley_effects_parked", "Effects given up until an operator retries them."),
		paused:        gauge("parley_effects_paused", "Effects, such as e-mails, that wait until a restored centre is resumed."),
		onDisk:        gauge("parley_effects_on_disk", "E-mails and replies in channels that are not tried yet, because too many earlier ones are unfinished."),
		wakeLate:      seconds("parley_wake_late_seconds", "How late entities are woken after their deadline."),
		wakeFailures:  results("parley_wake_failures_total", "Wake-ups that have failed and were sent again."),
		viewFailures:  results("parley_view_failures_total", "Views for followers that could not be made."),
		subscriptions: gauge("parley_subscriptions", "Followers of entities."),
		assignSeconds: seconds("parley_assignment_seconds", "Time from when a conversation and an agent are both available to the reservation."),
		reserves:      results("parley_reserves_total", "Agents asked by the distributor, by their answer."),

		restartsOf: f.NewCounterVec(prometheus.CounterOpts{
			Name: "parley_entity_restarts_total",
			Help: "Actors restarted after a panic, by the kind of actor.",
		}, []string{"kind"}),
		commands: f.NewCounterVec(prometheus.CounterOpts{
			Name: "parley_shard_commands_total",
			Help: "Commands of clients and of other entities that a shard has received while this node led it.",
		}, []string{"shard"}),
	}
}

// RestartsOf returns the counter of the restarts of one kind of actor.
func (m *Metrics) RestartsOf(k id.Kind) prometheus.Counter {
	return m.restartsOf.WithLabelValues(k.String())
}

func (m *Metrics) restarted(k id.Kind) {
	m.restarts.Inc()
	m.RestartsOf(k).Inc()
}
