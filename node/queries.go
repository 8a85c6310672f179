package node

import (
	"runtime"

	"github.com/prometheus/client_golang/prometheus"

	"parley/internal/cpushare"
)

// queryScheduler returns the scheduler that the gateway and the actors share, and publishes its metrics. GOMAXPROCS follows the CPU limit
// of a container.
func (n *Node) queryScheduler(r prometheus.Registerer) *cpushare.Scheduler {
	cores := float64(runtime.GOMAXPROCS(0)*n.conf.Limits.QueryCPU) / 100
	s := cpushare.New(cpushare.Options{Cores: cores, PerCaller: n.conf.Limits.Queries, Now: n.opts.Now, Overloaded: n.admission.Overloaded})
	counter := func(name, help string, value func() float64) {
		r.MustRegister(prometheus.NewCounterFunc(prometheus.CounterOpts{Name: name, Help: help}, value))
	}
	counter("parley_queries_total", "Queries that have begun, including those of other nodes' callers.",
		func() float64 { return float64(s.Stats().Begun) })
	counter("parley_queries_refused_total", "Queries that did not get their turn in time, or whose caller had too many waiting.",
		func() float64 { return float64(s.Stats().Refused) })
	counter("parley_query_work_seconds_total", "Time for which queries have worked. Its rate is the number of cores that they use, which limits.query_cpu bounds.",
		func() float64 { return s.Stats().Worked.Seconds() })
	counter("parley_query_wait_seconds_total", "Time for which queries have waited for their first turn.",
		func() float64 { return s.Stats().Waited.Seconds() })
	r.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "parley_queries_active", Help: "Queries that run or wait for their turn."},
		func() float64 { return float64(s.Stats().Active) }))
	return s
}
