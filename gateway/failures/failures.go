// Package failures counts the commands that fail through the fault of the server.
package failures

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"parley/gateway/protocol"
)

// Codes are the codes of the errors that parley itself causes.
var Codes = []string{protocol.Busy, protocol.Unknown, protocol.Internal, protocol.DiskFull, protocol.Quarantined}

// Counter has a series for each of Codes. All of them exist from the start, because the function rate of Prometheus
// does not count what a series has reached before its first scrape.
type Counter map[string]prometheus.Counter

// NewCounter returns the counter of one transport. r may be nil.
func NewCounter(r prometheus.Registerer, transport string) Counter {
	vec := promauto.With(r).NewCounterVec(prometheus.CounterOpts{
		Name:        "parley_command_failures_total",
		Help:        "Commands that have failed through the fault of the server. All series exist from the start.",
		ConstLabels: prometheus.Labels{"transport": transport},
	}, []string{"result"})
	c := Counter{}
	for _, code := range Codes {
		c[code] = vec.WithLabelValues(code)
	}
	return c
}

// Count counts the result of a command, if it is one of Codes.
func (c Counter) Count(result string) {
	series := c[result]
	if series != nil {
		series.Inc()
	}
}
