package pushes

import "github.com/prometheus/client_golang/prometheus"

// metrics are the metrics of the pushes. Ids are never used as labels.
type metrics struct {
	sent          *prometheus.CounterVec // kind
	bytes         prometheus.Counter
	refused       *prometheus.CounterVec // why
	lost          prometheus.Counter
	heals         *prometheus.CounterVec // why
	shed          prometheus.Counter
	follows       prometheus.Gauge
	subscriptions prometheus.Gauge
	repeated      prometheus.Counter
}

func newMetrics(r prometheus.Registerer) *metrics {
	if r == nil {
		r = prometheus.NewRegistry()
	}
	m := &metrics{
		sent:          prometheus.NewCounterVec(prometheus.CounterOpts{Name: "parley_push_messages_total", Help: "Messages in the push lane to other nodes."}, []string{"kind"}),
		bytes:         prometheus.NewCounter(prometheus.CounterOpts{Name: "parley_push_bytes_total", Help: "Bytes in the push lane to other nodes."}),
		refused:       prometheus.NewCounterVec(prometheus.CounterOpts{Name: "parley_push_refused_total", Help: "Messages from other nodes that were not understood or are no longer wanted."}, []string{"why"}),
		lost:          prometheus.NewCounter(prometheus.CounterOpts{Name: "parley_push_lost_total", Help: "Pushes that could not be sent. The follower then subscribes again."}),
		heals:         prometheus.NewCounterVec(prometheus.CounterOpts{Name: "parley_push_heals_total", Help: "Subscriptions that were made again from their cursor."}, []string{"why"}),
		shed:          prometheus.NewCounter(prometheus.CounterOpts{Name: "parley_push_shed_total", Help: "Volatile messages dropped because a node was slow or a shard had no leader."}),
		follows:       prometheus.NewGauge(prometheus.GaugeOpts{Name: "parley_push_follows", Help: "Entities this node follows, wherever they are led."}),
		subscriptions: prometheus.NewGauge(prometheus.GaugeOpts{Name: "parley_push_subscriptions", Help: "Subscriptions of other nodes here."}),
		repeated:      prometheus.NewCounter(prometheus.CounterOpts{Name: "parley_push_repeated_total", Help: "Pushes dropped because they had been delivered before."}),
	}
	r.MustRegister(m.sent, m.bytes, m.refused, m.lost, m.heals, m.shed, m.follows, m.subscriptions, m.repeated)
	return m
}

var kindNames = map[byte]string{
	kindSubscribe: "subscribe", kindCancel: "cancel", kindAck: "ack", kindVolatile: "volatile", kindMark: "mark", kindSessions: "sessions",
	kindOpened: "opened", kindResumed: "resumed", kindEvents: "events", kindView: "view", kindPush: "push", kindLost: "lost", kindBeat: "beat",
}

func kindName(k byte) string { return kindNames[k] }
