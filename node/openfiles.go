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
// and returns the limit of the port for clients.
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
	fit := limit - probe.KeptFiles(limit)
	if fit < n.conf.Limits.Connections {
		warning := fmt.Sprintf("the limit of %d open files is too low, so the node accepts only %d connections. "+
			"Raise it to %d (ulimit -n, LimitNOFILE=), or lower limits.connections",
			limit, fit, n.conf.Limits.Connections+probe.NodeFiles)
		n.log.Warn(warning)
		n.checks.Note("files", func() string { return warning })
		n.conf.Limits.Connections = fit
	}
	logging := &rate.Sometimes{Interval: 10 * time.Second}
	return listen.FileLimit{Below: limit - n.opts.reservedFiles(), Refused: func() {
		refused.Inc()
		logging.Do(func() { n.log.Warn("connections are refused because too few files can be opened", "limit", limit) })
	}}
}

// reservedFiles returns how many of the highest descriptors no client gets. Where the limit is tight, the node lends up
// to half of its share to clients, so that pages, REST and the probes are answered while the gateway is full.
func (o *Options) reservedFiles() int {
	kept := probe.KeptFiles(o.OpenFiles)
	beyondConnections := o.OpenFiles - o.Config.Limits.Connections
	return min(kept, max(kept/2, beyondConnections-kept/2))
}

// databaseFiles returns how many files the database of the log may keep open; 0: its default. They must fit into the
// reserved descriptors, because clients can take each lower one as soon as the database closes its file.
func (o *Options) databaseFiles() int {
	return o.reservedFiles() * journal.OpenFiles / probe.NodeFiles
}
