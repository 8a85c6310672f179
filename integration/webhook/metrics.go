package webhook

import (
	"github.com/prometheus/client_golang/prometheus"

	"parley/engine/id"
	"parley/gateway/protocol"
)

// metrics have the kind of an integration as their label, never its id.
type metrics struct {
	requests *prometheus.CounterVec
	seconds  *prometheus.HistogramVec
	waiting  *prometheus.GaugeVec
	events   prometheus.Gauge
	givenUp  prometheus.Counter
}

func newMetrics(r prometheus.Registerer) *metrics {
	m := &metrics{
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "parley_webhook_requests_total", Help: "Signed requests to webhooks, bots and channels, by result: ok, refused or unanswered.",
		}, []string{"kind", "result"}),
		seconds: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "parley_webhook_request_seconds", Help: "Duration of these requests.", Buckets: []float64{.01, .05, .25, 1, 5, 15},
		}, []string{"kind"}),
		waiting: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Name: "parley_webhook_deliveries_waiting", Help: "Deliveries of the shards that this node leads which are not done.",
		}, []string{"kind"}),
		events: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "parley_webhook_events_waiting", Help: "Events in the deliveries that are not done. Those of one command count once.",
		}),
		givenUp: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "parley_webhook_events_given_up_total", Help: "Events that a webhook has not accepted within three days.",
		}),
	}
	m.waiting.WithLabelValues(id.Webhook.String()) // the alert needs it from the start
	if r != nil {
		r.MustRegister(m.requests, m.seconds, m.waiting, m.events, m.givenUp)
	}
	return m
}

func (m *metrics) observe(kind id.Kind, a *protocol.Attempt) {
	result := "refused"
	switch {
	case a.OK:
		result = "ok"
	case a.Status == 0:
		result = "unanswered"
	}
	m.requests.WithLabelValues(kind.String(), result).Inc()
	m.seconds.WithLabelValues(kind.String()).Observe(float64(a.TookMs) / 1000)
}
