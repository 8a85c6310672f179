package probe

import (
	"errors"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"github.com/prometheus/client_golang/prometheus/promhttp"
)

const resultOK = "ok"

type metrics struct {
	registry *prometheus.Registry
	checks   *prometheus.CounterVec // by result
	success  *prometheus.GaugeVec   // has no labels, and no series before the first check
	seconds  prometheus.Histogram
}

func newMetrics() *metrics {
	m := &metrics{registry: prometheus.NewRegistry()}
	f := promauto.With(m.registry)
	m.checks = f.NewCounterVec(prometheus.CounterOpts{
		Name: "parley_probe_checks_total", Help: "Checks by their result: ok, or the step that has failed.",
	}, []string{"result"})
	m.success = f.NewGaugeVec(prometheus.GaugeOpts{
		Name: "parley_probe_success", Help: "1 if the last check has succeeded, and 0 if it has failed.",
	}, nil)
	m.seconds = f.NewHistogram(prometheus.HistogramOpts{
		Name: "parley_probe_check_seconds", Help: "Time of a check, also of one that has failed.",
	})
	for _, result := range []Step{resultOK, StepSetup, StepConnect, StepSend, StepDeliver} {
		m.checks.WithLabelValues(string(result)) // the function rate misses the first value of a series
	}
	return m
}

func (m *metrics) count(err error, took time.Duration) {
	success := 0.0
	if err == nil {
		success = 1
	}
	m.success.WithLabelValues().Set(success)
	m.checks.WithLabelValues(resultOf(err)).Inc()
	m.seconds.Observe(took.Seconds())
}

// resultOf returns the label for the result of Check.
func resultOf(err error) string {
	failure, failed := errors.AsType[*Failure](err)
	if !failed {
		return resultOK
	}
	return string(failure.Step)
}

// Handler serves the results of the checks at /metrics.
func (p *Probe) Handler() http.Handler {
	mux := http.NewServeMux()
	mux.Handle("GET /metrics", promhttp.HandlerFor(p.metrics.registry, promhttp.HandlerOpts{}))
	return mux
}
