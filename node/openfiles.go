package node

import (
	"fmt"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/time/rate"

	"parley/cluster/journal"
	"parley/node/listen"
	"parley/node/ops/probe"
)

// budgetFiles divides Options.OpenFiles between the clients and the node. It lowers limits.connections to what fits,
// and returns the limit of the port for clients. That limit is higher by half of the node's share, so that pages,
// REST and the probes are answered while the gateway refuses further WebSockets.
func (n *Node) budgetFiles(r prometheus.Registerer) listen.FileLimit {
	refused := prometheus.NewCounter(prometheus.CounterOpts{
		Name: "parley_listener_refused_total",
		Help: "Connections of clients that were refused to keep open files for the node itself.",
	})
	r.MustRegister(refused)
	limit := n.opts.OpenFiles
	if limit == 0 {
		return listen.FileLimit{}
	}
	kept := probe.KeptFiles(limit)
	fit := limit - kept
	if fit < n.conf.Limits.Connections {
		warning := fmt.Sprintf("the limit of %d open files is too low, so the node accepts only %d connections. "+
			"Raise it to %d (ulimit -n, LimitNOFILE=), or lower limits.connections",
			limit, fit, n.conf.Limits.Connections+probe.NodeFiles)
		n.log.Warn(warning)
		n.checks.Note("files", func() string { return warning })
		n.conf.Limits.Connections = fit
	}
	logging := &rate.Sometimes{Interval: 10 * time.Second}
	return listen.FileLimit{Below: limit - kept/2, Refused: func() {
		refused.Inc()
		logging.Do(func() { n.log.Warn("connections are refused because too few files can be opened", "limit", limit) })
	}}
}

// databaseFiles returns how many files the database of the log may keep open; 0: its default.
func (o *Options) databaseFiles() int {
	return probe.KeptFiles(o.OpenFiles) * journal.OpenFiles / probe.NodeFiles
}
