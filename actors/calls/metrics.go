package calls

import "github.com/prometheus/client_golang/prometheus"

// metrics are the metrics of the calls of one node. Ids are never used as labels.
type metrics struct {
	sent    prometheus.Counter
	again   *prometheus.CounterVec // why
	ended   *prometheus.CounterVec // result
	waiting prometheus.Gauge
	served  prometheus.Counter
	late    prometheus.Counter
	broken  *prometheus.CounterVec // what
}

func newMetrics(r prometheus.Registerer) *metrics {
	counter := func(name, help string) prometheus.Counter {
		c := prometheus.NewCounter(prometheus.CounterOpts{Name: name, Help: help})
		r.MustRegister(c)
		return c
	}
	counters := func(name, help, label string) *prometheus.CounterVec {
		c := prometheus.NewCounterVec(prometheus.CounterOpts{Name: name, Help: help}, []string{label})
		r.MustRegister(c)
		return c
	}
	m := &metrics{
		sent:    counter("parley_calls_sent_total", "Calls sent to other nodes, repeats included."),
		again:   counters("parley_calls_again_total", "Calls sent again, by the reason.", "why"),
		ended:   counters("parley_calls_total", "Calls to other nodes, by how they ended.", "result"),
		waiting: prometheus.NewGauge(prometheus.GaugeOpts{Name: "parley_calls_waiting", Help: "Calls to other nodes without an answer."}),
		served:  counter("parley_calls_served_total", "Calls of other nodes."),
		late:    counter("parley_calls_late_answers_total", "Answers that came after their call had ended, also from before a restart."),
		broken:  counters("parley_calls_broken_total", "Messages of peers that could not be read, by what was wrong.", "what"),
	}
	r.MustRegister(m.waiting)
	return m
}
