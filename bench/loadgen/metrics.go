package loadgen

import (
	"net/http"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"github.com/prometheus/client_golang/prometheus/promhttp"
)

// Metrics serves the figures of a run to Prometheus.
type Metrics struct {
	http.Handler
	events    *prometheus.CounterVec
	customers *prometheus.GaugeVec
	p99       *prometheus.GaugeVec
}

// NewMetrics returns metrics without values.
func NewMetrics() *Metrics {
	registry := prometheus.NewRegistry()
	in := promauto.With(registry)
	return &Metrics{
		Handler: promhttp.HandlerFor(registry, promhttp.HandlerOpts{}),
		events: in.NewCounterVec(prometheus.CounterOpts{
			Name: "parley_bench_events_total",
			Help: "Arrivals, messages, refusals, customers who gave up, errors, slow steps and failed connections.",
		}, []string{"event"}),
		customers: in.NewGaugeVec(prometheus.GaugeOpts{
			Name: "parley_bench_customers", Help: "Simulated customers who wait, or whom an agent serves.",
		}, []string{"state"}),
		p99: in.NewGaugeVec(prometheus.GaugeOpts{
			Name: "parley_bench_p99_seconds", Help: "The 99th percentile of a latency in the last second that had one.",
		}, []string{"figure"}),
	}
}

func (m *Metrics) update(s Sample) {
	if m == nil {
		return
	}
	for event, count := range map[string]int64{
		"arrival": s.Arrivals, "message": s.Messages, "refusal": s.Refused, "abandoned": s.Abandoned, "error": s.Errors,
		"slow_step": s.Slow, "failed_connection": s.FailedConnections,
	} {
		m.events.WithLabelValues(event).Add(float64(count))
	}
	m.customers.WithLabelValues("waiting").Set(float64(s.Waiting))
	m.customers.WithLabelValues("served").Set(float64(s.Open))
	for figure, ms := range s.P99 {
		m.p99.WithLabelValues(figure).Set(ms / 1000)
	}
}
