package gateway

import (
	"log/slog"
	"net/http"

	"github.com/prometheus/client_golang/prometheus"

	"parley/internal/panics"
)

// panicReporter returns service.Env.Panics. r may be nil.
func panicReporter(log *slog.Logger, r prometheus.Registerer) *panics.Reporter {
	count := prometheus.NewCounter(prometheus.CounterOpts{Name: "parley_request_panics_total", Help: "Requests over HTTP or WebSocket that panicked."})
	if r != nil {
		r.MustRegister(count)
	}
	return &panics.Reporter{Logger: log, Count: count.Inc}
}

// Recovering treats the panics of another handler of the node like those of the gateway.
func (g *Gateway) Recovering(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer g.api.AnswerPanic(w, r)
		next.ServeHTTP(w, r)
	})
}
