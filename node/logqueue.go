package node

import "github.com/prometheus/client_golang/prometheus"

// watchLog reports lost lines of the log in the metrics and the status, because the log itself cannot.
func (n *Node) watchLog(r prometheus.Registerer) {
	queue := n.opts.LogQueue
	n.checks.Note("log", queue.Warning)
	r.MustRegister(prometheus.NewCounterFunc(prometheus.CounterOpts{
		Name: "parley_log_lines_dropped_total",
		Help: "Lines of the log that were dropped because standard error was not read, or could not be written.",
	}, func() float64 { return float64(queue.Dropped()) }))
}
