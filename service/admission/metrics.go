package admission

import "github.com/prometheus/client_golang/prometheus"

type metrics struct {
	refused *prometheus.CounterVec
	wait    prometheus.Histogram
	delay   prometheus.Histogram
	backlog prometheus.Histogram
	slots   prometheus.Gauge
}

func newMetrics(r prometheus.Registerer) metrics {
	seconds := func(name, help string) prometheus.Histogram {
		return prometheus.NewHistogram(prometheus.HistogramOpts{Name: name, Help: help, Buckets: []float64{.005, .01, .025, .05, .1, .25, .5, 1, 2.5}})
	}
	m := metrics{
		refused: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "parley_admission_refused_total", Help: "New work that was told to try again because of overload: start or visit.",
		}, []string{"class"}),
		wait:    seconds("parley_admission_wait_seconds", "Wait of new work that found no free slot, until it was admitted or refused."),
		delay:   seconds("parley_admission_queueing_delay_seconds", "How much longer admitted work took than it takes without load."),
		backlog: seconds("parley_admission_accept_wait_seconds", "Wait of a sample of the connections until they were accepted; 0 except on Linux."),
		slots:   prometheus.NewGauge(prometheus.GaugeOpts{Name: "parley_admission_slots", Help: "Starts and hellos of visitors that may run at once."}),
	}
	m.slots.Set(firstSlots)
	for _, name := range classNames {
		m.refused.WithLabelValues(name) // a rate needs the zero before the first refusal
	}
	if r != nil {
		r.MustRegister(m.refused, m.wait, m.delay, m.backlog, m.slots)
	}
	return m
}
