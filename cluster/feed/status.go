package feed

import (
	"cmp"
	"strings"

	"github.com/prometheus/client_golang/prometheus"

	"parley/cluster/journal"
)

// Consumer is the status of one consumer on this node.
type Consumer struct {
	Name   string `json:"name"`
	Kind   string `json:"kind"`            // always "index"
	Behind uint64 `json:"behind"`          // log entries between its position and the last change, in the shard that is furthest behind
	Error  string `json:"error,omitempty"` // reason why a shard does not continue; if there are several, one of them

	Rebuild *Rebuild `json:"rebuild,omitempty"` // nil: none
}

// add includes one shard in the status. at is the consumer's position.
func (c *Consumer) add(feed journal.Feed, at uint64, err error) {
	if feed.Changed > at {
		c.Behind = max(c.Behind, feed.Changed-at)
	}
	if err != nil && c.Error == "" {
		c.Error = firstLine(err)
	}
}

// firstLine returns the first line of an error. The stack of a panic is omitted, because the status is a table; it is in the
// node's log.
func firstLine(err error) string {
	line, _, _ := strings.Cut(err.Error(), "\n")
	return line
}

// Status returns the status of the consumers in the order in which they were added.
func (f *Feed) Status() []Consumer {
	all := []Consumer{}
	for _, r := range f.indexes {
		all = append(all, r.status())
	}
	return all
}

// collector determines the metrics when they are collected.
type collector struct{ f *Feed }

var (
	lagMetric = consumerMetric("parley_feed_lag_entries",
		"Log entries that a consumer of events is behind, in the shard that is furthest behind.")
	rebuildShardsMetric = consumerMetric("parley_index_rebuild_shards",
		"Shards that an index has yet to rebuild.")
	rebuildDoneMetric = consumerMetric("parley_index_rebuild_progress_ratio",
		"Part of an index's rebuild that is done; 1 without a rebuild.")
	rebuildLeftMetric = consumerMetric("parley_index_rebuild_remaining_seconds",
		"Estimated time until an index is rebuilt; 0 without a rebuild or an estimate.")
)

func consumerMetric(name, help string) *prometheus.Desc {
	return prometheus.NewDesc(name, help, []string{"consumer"}, nil)
}

// Describe implements prometheus.Collector.
func (c collector) Describe(ch chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{lagMetric, rebuildShardsMetric, rebuildDoneMetric, rebuildLeftMetric} {
		ch <- d
	}
}

// Collect implements prometheus.Collector.
func (c collector) Collect(ch chan<- prometheus.Metric) {
	for _, s := range c.f.Status() {
		gauge := func(d *prometheus.Desc, value float64) {
			ch <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, value, s.Name)
		}
		b := cmp.Or(s.Rebuild, &Rebuild{Done: 1})
		gauge(lagMetric, float64(s.Behind))
		gauge(rebuildShardsMetric, float64(b.Shards))
		gauge(rebuildDoneMetric, b.Done)
		gauge(rebuildLeftMetric, float64(b.SecondsLeft))
	}
}
