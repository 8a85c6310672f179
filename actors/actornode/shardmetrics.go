package actornode

import (
	"strconv"

	"github.com/prometheus/client_golang/prometheus"

	"parley/engine/id"
)

var (
	shardLeaderDesc = prometheus.NewDesc("parley_shard_leader",
		"1 for each shard that this node leads. Other shards have no series.", []string{"shard"}, nil)
	mailboxDesc = prometheus.NewDesc("parley_mailbox_messages",
		"Messages that wait for an actor, by the kind of actor.", []string{"kind"}, nil)
)

// shardMetrics exports the shards that a node leads, and the mailboxes of their actors. It asks no actor.
type shardMetrics struct{ node *Node }

// Describe implements prometheus.Collector.
func (shardMetrics) Describe(to chan<- *prometheus.Desc) {
	to <- shardLeaderDesc
	to <- mailboxDesc
}

// Collect implements prometheus.Collector.
func (m shardMetrics) Collect(to chan<- prometheus.Metric) {
	led, forShards := m.node.led(), 0
	for _, l := range led {
		forShards += l.Load().Mailbox
		to <- prometheus.MustNewConstMetric(shardLeaderDesc, prometheus.GaugeValue, 1, strconv.Itoa(int(l.Shard)))
	}
	to <- prometheus.MustNewConstMetric(mailboxDesc, prometheus.GaugeValue, float64(forShards), id.Shard.String())
	for kind := range m.node.types {
		waiting := 0
		for _, l := range led {
			waiting += l.Mailboxes[kind].Waiting()
		}
		to <- prometheus.MustNewConstMetric(mailboxDesc, prometheus.GaugeValue, float64(waiting), kind.String())
	}
}

// registerShardMetrics also creates the counters of restarts, because Prometheus misses the first increment of a
// series that did not exist.
func (n *Node) registerShardMetrics() {
	n.host.Metrics.RestartsOf(id.Shard)
	for kind := range n.types {
		n.host.Metrics.RestartsOf(kind)
	}
	if r := n.options.Registerer; r != nil {
		r.MustRegister(shardMetrics{n})
	}
}
