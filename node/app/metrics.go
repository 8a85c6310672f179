package app

import (
	"log/slog"

	"github.com/prometheus/client_golang/prometheus"

	"parley/internal/panics"
)

// modelMetrics returns assistant.Options.ModelUsed. r may be nil.
func modelMetrics(r prometheus.Registerer) func(result string, tokens int) {
	requests := prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "parley_model_requests_total", Help: "Requests of assistants to their models, by result: ok, failed or cancelled.",
	}, []string{"result"})
	used := prometheus.NewCounter(prometheus.CounterOpts{Name: "parley_model_tokens_total", Help: "Tokens that these requests have used."})
	if r != nil {
		r.MustRegister(requests, used)
	}
	return func(result string, tokens int) {
		requests.WithLabelValues(result).Inc()
		used.Add(float64(tokens))
	}
}

// meaningMetrics returns meaning.Options.Searched. r may be nil.
func meaningMetrics(r prometheus.Registerer) func(result string) {
	searches := prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "parley_meaning_searches_total",
		Help: "Searches for articles with an embeddings server, by result: ok, slow, failed or skipped.",
	}, []string{"result"})
	if r != nil {
		r.MustRegister(searches)
	}
	return func(result string) { searches.WithLabelValues(result).Inc() }
}

// panicReporter returns service.Env.Panics. r may be nil.
func panicReporter(log *slog.Logger, r prometheus.Registerer) *panics.Reporter {
	count := prometheus.NewCounter(prometheus.CounterOpts{
		Name: "parley_request_panics_total", Help: "Requests over HTTP or WebSocket that panicked.",
	})
	if r != nil {
		r.MustRegister(count)
	}
	return &panics.Reporter{Logger: log, Count: count.Inc}
}
