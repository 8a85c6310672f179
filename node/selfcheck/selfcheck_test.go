package selfcheck_test

import (
	"log/slog"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/node/ops"
	"parley/node/selfcheck"
)

// node has the metrics of a healthy node, which a test changes once a second.
type node struct {
	registry   *prometheus.Registry
	checks     ops.Checks
	gauges     map[string]*prometheus.GaugeVec
	histograms map[string]prometheus.Histogram
}

func startNode(t *testing.T) *node {
	n := &node{
		registry: prometheus.NewRegistry(),
		gauges:   map[string]*prometheus.GaugeVec{}, histograms: map[string]prometheus.Histogram{},
	}
	n.healthy()
	m := selfcheck.New(selfcheck.Options{
		Metrics: n.registry, Note: n.checks.Note, Now: time.Now, Logger: slog.New(slog.DiscardHandler),
	})
	go m.Run(t.Context())
	synctest.Wait()
	return n
}

func (n *node) healthy() {
	for name, value := range map[string]float64{
		"parley_cluster_shards": 10, "go_sched_gomaxprocs_threads": 2, "parley_node_cpu_wait_seconds": 0.02,
		"parley_journal_disk_free_bytes": 5 << 30, "parley_journal_disk_reserve_bytes": 512 << 20,
		"go_gc_gomemlimit_bytes": 1000, "go_memstats_sys_bytes": 1000, "go_memstats_heap_released_bytes": 100,
		"parley_replica_lag_entries": 10_000, "parley_webhook_events_waiting": 1000,
	} {
		n.value(name).Set(value)
	}
	n.value("parley_feed_lag_entries", "list").Set(10_000)
	n.value("parley_feed_lag_entries", "search").Set(10_000)
}

// value returns a gauge, which also stands for a counter.
func (n *node) value(name string, labels ...string) prometheus.Gauge {
	if n.gauges[name] == nil {
		names := []string{"kind", "result"}[:len(labels)]
		n.gauges[name] = prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: name}, names)
		n.registry.MustRegister(n.gauges[name])
	}
	return n.gauges[name].WithLabelValues(labels...)
}

// observe adds 200 times, of which some are slow.
func (n *node) observe(name string, slow int, seconds float64) {
	if n.histograms[name] == nil {
		buckets := []float64{0.01, 0.2, 0.4, 1, 2.5}
		n.histograms[name] = prometheus.NewHistogram(prometheus.HistogramOpts{Name: name, Buckets: buckets})
		n.registry.MustRegister(n.histograms[name])
	}
	for range slow {
		n.histograms[name].Observe(seconds)
	}
	for range 200 - slow {
		n.histograms[name].Observe(0.001)
	}
}

// run calls change once a second, between the samples, and returns the warnings afterwards.
func (n *node) run(length time.Duration, change func(*node)) string {
	for range length / time.Second {
		time.Sleep(time.Second / 2)
		change(n)
		time.Sleep(time.Second / 2)
	}
	synctest.Wait()
	var all []string
	warnings := n.checks.Warnings()
	for _, name := range slices.Sorted(maps.Keys(warnings)) {
		all = append(all, name+": "+warnings[name])
	}
	return strings.Join(all, "\n")
}

func set(name string, value float64, labels ...string) func(*node) {
	return func(n *node) { n.value(name, labels...).Set(value) }
}

func add(name string, value float64, labels ...string) func(*node) {
	return func(n *node) { n.value(name, labels...).Add(value) }
}

func slow(name string, of200 int, seconds float64) func(*node) {
	return func(n *node) { n.observe(name, of200, seconds) }
}

func both(a, b func(*node)) func(*node) {
	return func(n *node) {
		a(n)
		b(n)
	}
}

func TestWarnings(t *testing.T) {
	const replies, syncs = "parley_channel_replies_total", "parley_journal_fsync_seconds"
	for _, c := range []struct {
		name   string
		change func(*node) // each second
		want   string      // the beginning of the only warning; empty: there is none
	}{
		{"all at their thresholds", (*node).healthy, ""},
		{"elections", add("parley_replica_term_changes_total", 2), "elections: "},
		{"few elections", add("parley_replica_term_changes_total", 0.6), ""},
		{
			"as many elections in a third of the shards",
			both(add("parley_replica_term_changes_total", 0.6), set("parley_link_peers_up", 8)), "elections: ",
		},
		{"little space", set("parley_journal_disk_free_bytes", 4<<30), "space: "},
		{"no space for uploads", set("parley_journal_disk_reserve_bytes", 3<<30), "space: "},
		{"a full disk has its own problem", set("parley_journal_disk_free_bytes", 1<<20), ""},
		{"slow commands", slow("parley_session_ack_seconds", 3, 2), "latency: one of 100 commands"},
		{"few slow commands", slow("parley_session_ack_seconds", 2, 2), ""},
		{"beyond the last bucket", slow("parley_rest_write_seconds", 3, 60), "latency: one of 100 requests"},
		{"shedding", add("parley_admission_refused_total", 2, "start"), "shedding: "},
		{"a backlog", add("parley_backlog_refused_total", 2), "shedding: "},
		{"busy", add("process_cpu_seconds_total", 1.8), "cpu: "},
		{"one busy core", add("process_cpu_seconds_total", 1), ""},
		{"slow syncs", slow(syncs, 3, 0.3), "sync: "},
		{"a part of the bucket is fast", slow(syncs, 2, 0.3), ""},
		{"syncs wait for a CPU", both(slow(syncs, 200, 1), set("parley_node_cpu_wait_seconds", 0.2)), "cpu: "},
		{"memory", set("go_memstats_heap_released_bytes", 50), "memory: "},
		{"a replica", set("parley_replica_lag_entries", 10_001), "replica-lag: "},
		{"an index", set("parley_feed_lag_entries", 10_001, "list"), "index-lag: indexes are far behind: list;"},
		{"webhooks", set("parley_webhook_events_waiting", 1001), "webhooks: "},
		{
			"one kind of channel", both(add(replies, 1, "whatsapp", "failed"), add(replies, 9, "api", "sent")),
			"channels: most replies fail in channels of the kind whatsapp;",
		},
		{"some replies fail", both(add(replies, 1, "api", "failed"), add(replies, 9, "api", "sent")), ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				n := startNode(t)
				got := n.run(time.Minute, c.change)
				if !strings.HasPrefix(got, c.want) || strings.Contains(got, "\n") || c.want == "" && got != "" {
					t.Errorf("the warnings are %q, want %q", got, c.want)
				}
				got = n.run(16*time.Minute, (*node).healthy)
				if got != "" {
					t.Errorf("after the fault, the warnings are %q", got)
				}
			})
		})
	}
}

func TestShortChangesAreIgnored(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := startNode(t)
		fault := slow("parley_session_ack_seconds", 200, 2)
		for i, step := range []struct {
			seconds time.Duration
			change  func(*node)
			warns   bool
		}{
			{30, fault, false}, {15, (*node).healthy, false}, {30, fault, false}, {15, fault, true},
			{30, (*node).healthy, true}, {15, fault, true}, {45, (*node).healthy, false},
		} {
			got := n.run(step.seconds*time.Second, step.change)
			if (got != "") != step.warns {
				t.Fatalf("after step %d, the warnings are %q", i, got)
			}
		}
	})
}

func TestABusyChannelThatBeginsToFail(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := startNode(t)
		n.run(15*time.Minute, add("parley_channel_replies_total", 10, "api", "sent"))
		got := n.run(90*time.Second, add("parley_channel_replies_total", 10, "api", "deferred"))
		if !strings.HasPrefix(got, "channels: ") {
			t.Errorf("the warnings are %q", got)
		}
	})
}

func TestAQuietNodeWhoseAnswersAreSlow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := startNode(t)
		var got string
		for range 8 {
			n.observe("parley_session_ack_seconds", 200, 2)
			got = n.run(time.Minute, (*node).healthy)
		}
		if !strings.HasPrefix(got, "latency: ") {
			t.Errorf("the warnings are %q", got)
		}
	})
}

// commands lets 1,000 commands end, of which some have another result than ok.
func commands(name, result string, of1000 float64) func(*node) {
	return both(add(name, of1000, "send", result), add(name, 1000-of1000, "send", "ok"))
}

func TestBurnRates(t *testing.T) {
	const socket, rest = "parley_session_commands_total", "parley_rest_answers_total"
	const acks = "parley_session_ack_seconds"
	for _, c := range []struct {
		name          string
		change        func(*node)   // each second
		quiet, warned time.Duration // from the start of the node; warned is 0 if there is never a warning
		want          string
	}{
		{"an outage", commands(socket, "unknown", 1000), time.Minute, 2 * time.Minute, "failures: "},
		{"a fast burn", commands(rest, "internal", 100), 8 * time.Minute, 10 * time.Minute, "failures: "},
		{"a slow burn", commands(socket, "busy", 12), 175 * time.Minute, 185 * time.Minute, "failures: "},
		{"within the threshold", commands(socket, "busy", 5), 7 * time.Hour, 0, ""},
		{"mistakes of clients", commands(rest, "forbidden", 500), time.Hour, 0, ""},
		{"few commands", add(socket, 1.0/240, "send", "busy"), time.Hour, 0, ""},
		{"late acknowledgements", slow(acks, 100, 0.9), 17 * time.Minute, 19 * time.Minute, "late-acks: "},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				n := startNode(t)
				if got := n.run(c.quiet, c.change); got != "" {
					t.Fatalf("too early, the warnings are %q", got)
				}
				if c.warned == 0 {
					return
				}
				if got := n.run(c.warned-c.quiet, c.change); !strings.HasPrefix(got, c.want) {
					t.Fatalf("the warnings are %q, want %q", got, c.want)
				}
				healthy := both(commands(socket, "ok", 0), slow(acks, 0, 0))
				if got := n.run(31*time.Minute, healthy); got != "" {
					t.Errorf("after the fault, the warnings are %q", got)
				}
			})
		})
	}
}
