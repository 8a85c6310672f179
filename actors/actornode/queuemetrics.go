package actornode

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors/shardactor"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/routing"
	"parley/engine/synthetic"
)

var (
	queueWaitingDesc = prometheus.NewDesc("parley_queue_waiting",
		"Conversations that wait for an agent, including offered ones. The kind is live or ticket.",
		[]string{"queue", "kind"}, nil)
	queueOldestDesc = prometheus.NewDesc("parley_queue_oldest_wait_seconds",
		"Longest wait among the waiting conversations; 0 if none waits.", []string{"queue", "kind"}, nil)
	queueAgentsDesc = prometheus.NewDesc("parley_queue_agents",
		"Agents who accept conversations of the queue, with or without free capacity. "+
			"Where agents pick by hand, all who are connected count.", []string{"queue"}, nil)
	queueStartedDesc = prometheus.NewDesc("parley_queue_started_total",
		"Live conversations that have entered the queue before any agent had them.", []string{"queue"}, nil)
	queueAssignedDesc = prometheus.NewDesc("parley_queue_assigned_total",
		"Live conversations that have got their first agent.", []string{"queue"}, nil)
	queueAbandonedDesc = prometheus.NewDesc("parley_queue_abandoned_total",
		"Live conversations that have ended in the queue before any agent had them.", []string{"queue"}, nil)
)

// QueueMetrics returns the metrics of the queues in the shards that this node leads, so that a cluster has each
// queue once. Collecting them asks these shards, and waits for a second at most.
func (n *Node) QueueMetrics() prometheus.Collector { return &queueMetrics{node: n} }

// queueStatsLast is how long the answers of the shards are reused. /metrics needs no token, so scrapes must not
// keep the shards busy.
const queueStatsLast = time.Second

type queueMetrics struct {
	node *Node
	mu   struct {
		sync.Mutex
		byShard statsByShard
		read    time.Time
	}
}

type statsByShard = map[*shardactor.Shard]map[id.ID]*routing.QueueStats

func (m *queueMetrics) stats() statsByShard {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.node.clock().Sub(m.mu.read).Abs() >= queueStatsLast {
		m.mu.byShard = askShards(context.Background(), m.node, (*shardactor.Shard).QueueStats)
		m.mu.read = m.node.clock()
	}
	return m.mu.byShard
}

// Describe implements prometheus.Collector.
func (*queueMetrics) Describe(to chan<- *prometheus.Desc) {
	to <- queueWaitingDesc
	to <- queueOldestDesc
	to <- queueAgentsDesc
	to <- queueStartedDesc
	to <- queueAssignedDesc
	to <- queueAbandonedDesc
}

// Collect implements prometheus.Collector.
func (m *queueMetrics) Collect(to chan<- prometheus.Metric) {
	byShard := m.stats()
	config, now := m.node.Config(), m.node.now()
	labels := queueLabels(config)
	for _, queues := range byShard {
		for queue, stats := range queues {
			q := config.Queue(queue)
			retired := q.GetArchived() && stats.Live.Count+stats.Tickets.Count == 0
			if q != nil && !retired && queue != synthetic.ProbeQueue {
				collectQueue(to, labels[queue], stats, now)
			}
		}
	}
}

func collectQueue(to chan<- prometheus.Metric, queue string, s *routing.QueueStats, now time.Time) {
	for kind, backlog := range map[string]routing.Backlog{"live": s.Live, "ticket": s.Tickets} {
		var wait time.Duration
		if backlog.Count > 0 {
			wait = max(0, now.Sub(time.UnixMilli(backlog.Oldest)))
		}
		to <- prometheus.MustNewConstMetric(queueWaitingDesc, prometheus.GaugeValue, float64(backlog.Count), queue, kind)
		to <- prometheus.MustNewConstMetric(queueOldestDesc, prometheus.GaugeValue, wait.Seconds(), queue, kind)
	}
	to <- prometheus.MustNewConstMetric(queueAgentsDesc, prometheus.GaugeValue, float64(s.Agents), queue)
	to <- prometheus.MustNewConstMetric(queueStartedDesc, prometheus.CounterValue, float64(s.Started), queue)
	to <- prometheus.MustNewConstMetric(queueAssignedDesc, prometheus.CounterValue, float64(s.Assigned), queue)
	to <- prometheus.MustNewConstMetric(queueAbandonedDesc, prometheus.CounterValue, float64(s.Abandoned), queue)
}

// queueLabels returns the label of each queue, which is its name. Queues from before names had to be unique may
// share one, and then have their id behind it.
func queueLabels(c *centre.Config) map[id.ID]string {
	labels := make(map[id.ID]string, len(c.Queues))
	uses := map[string]int{}
	for queue, q := range c.Queues {
		labels[queue] = strings.ToValidUTF8(q.Name, "?") // any other label would panic
		uses[labels[queue]]++
	}
	for queue, name := range labels {
		if uses[name] > 1 {
			labels[queue] = fmt.Sprintf("%s (%s)", name, id.Format(id.Queue, queue))
		}
	}
	return labels
}
