package selfcheck

import (
	"maps"
	"slices"
	"strings"
	"time"

	"parley/cluster/placement"
)

// rule is the condition of one alert in deploy/prometheus/alerts.yaml, with the same thresholds.
type rule struct {
	name  string               // of the warning; ParleyNeedsAttention leaves it out
	check func(history) string // returns the warning, or ""
}

// The texts have no figures that change, so that the status joins the warnings of several nodes.
var rules = []rule{
	{"failures", commandsFail},
	{"late-acks", acksLate},
	{"elections", leaderChurn},
	{"space", diskAlmostFull},
	{"latency", slowAnswers},
	{"shedding", shedding},
	{"cpu", cpuSaturated},
	{"sync", slowDisk},
	{"memory", memoryHigh},
	{"replica-lag", replicaBehind},
	{"index-lag", listsBehind},
	{"webhooks", webhooksBehind},
	{"channels", channelRepliesFail},
}

// metric is the name of a metric that samples keep.
type metric string

var inputs = map[string]bool{}

func input(name string) metric {
	inputs[name] = true
	return metric(name)
}

var (
	shards         = input("parley_cluster_shards")
	peers          = input("parley_link_peers_up")
	termChanges    = input("parley_replica_term_changes_total")
	replicaLag     = input("parley_replica_lag_entries")
	feedLag        = input("parley_feed_lag_entries")
	diskFree       = input("parley_journal_disk_free_bytes")
	diskReserve    = input("parley_journal_disk_reserve_bytes")
	syncTime       = input("parley_journal_fsync_seconds")
	commandTime    = input("parley_session_ack_seconds")
	helloTime      = input("parley_session_hello_seconds")
	frameWait      = input("parley_session_frame_wait_seconds")
	acceptWait     = input("parley_admission_accept_wait_seconds")
	restTime       = input("parley_rest_write_seconds")
	admissionShed  = input("parley_admission_refused_total")
	backlogShed    = input("parley_backlog_refused_total")
	webhookEvents  = input("parley_webhook_events_waiting")
	channelReplies = input("parley_channel_replies_total")
	cpuWait        = input("parley_node_cpu_wait_seconds")
	cpuTime        = input("process_cpu_seconds_total")
	cores          = input("go_sched_gomaxprocs_threads")
	memoryMapped   = input("go_memstats_sys_bytes")
	memoryReleased = input("go_memstats_heap_released_bytes")
	memoryLimit    = input("go_gc_gomemlimit_bytes")
)

// maxLag is the number of log entries that a replica or an index may be behind.
const maxLag = 10_000

// warnIf returns a warning that names its runbook, or "".
func warnIf(condition bool, text, alert string) string {
	if !condition {
		return ""
	}
	return text + "; see the runbook " + alert
}

func leaderChurn(h history) string {
	changes := h.newest().sum(termChanges) - h.before(15*time.Minute).sum(termChanges)
	nodes := 1 + h.newest().sum(peers)
	held := h.newest().sum(shards) * min(1, placement.Copies/nodes)
	return warnIf(changes > 4*held,
		"the shards have changed their leaders more than four times each in 15 minutes", "ParleyLeaderChurn")
}

func diskAlmostFull(h history) string {
	free, reserve := h.newest().sum(diskFree), h.newest().sum(diskReserve)
	// A full disk makes the node degraded.
	return warnIf(free >= reserve && free < max(5<<30, 2*reserve), "the disk is almost full", "ParleyDiskAlmostFull")
}

func slowAnswers(h history) string {
	if h.slowNowOrOften(commandTime, time.Second) {
		return warnIf(true, "one of 100 commands takes more than a second", "ParleySlowAnswers")
	}
	waits := func(name metric) bool { return h.slowNow(name, time.Second) }
	return warnIf(slices.ContainsFunc([]metric{helloTime, acceptWait, frameWait, restTime}, waits),
		"one of 100 requests waits more than a second", "ParleySlowRequests")
}

func shedding(h history) string {
	return warnIf(max(h.rate(admissionShed), h.rate(backlogShed)) > 1,
		"new customers are told to wait", "ParleyShedding")
}

func cpuSaturated(h history) string {
	s := h.newest()
	return warnIf(s.sum(cpuWait) > 0.02 || h.rate(cpuTime) > 0.85*s.sum(cores),
		"the node lacks CPU time", "ParleyCPUSaturated")
}

func slowDisk(h history) string {
	// The time of a sync includes the wait for a CPU.
	return warnIf(h.slowNowOrOften(syncTime, 250*time.Millisecond) && cpuSaturated(h) == "",
		"the disk takes more than 0.25 s to sync", "ParleySlowDisk")
}

func memoryHigh(h history) string {
	s := h.newest()
	return warnIf(s.sum(memoryMapped)-s.sum(memoryReleased) > 0.9*s.sum(memoryLimit),
		"the node uses more than 90 % of its memory limit", "ParleyMemoryHigh")
}

func replicaBehind(h history) string {
	return warnIf(h.newest().sum(replicaLag) > maxLag, "a replica is far behind its log", "ParleyReplicaBehind")
}

func listsBehind(h history) string {
	lags := h.newest().values(feedLag)
	maps.DeleteFunc(lags, func(_ string, lag float64) bool { return lag <= maxLag })
	names := strings.Join(slices.Sorted(maps.Keys(lags)), ", ")
	return warnIf(names != "", "indexes are far behind: "+names, "ParleyListsBehind")
}

func webhooksBehind(h history) string {
	return warnIf(h.newest().sum(webhookEvents) > 1000,
		"more than 1,000 events wait for webhooks", "ParleyWebhooksBehind")
}

// channelRepliesFail has a short window for a busy channel, and a long one for a quiet one.
func channelRepliesFail(h history) string {
	failing := map[string]bool{}
	for _, window := range []time.Duration{time.Minute, 15 * time.Minute} {
		before := h.before(window).values(channelReplies)
		excess := map[string]float64{} // of failures over successes, by kind
		for labels, count := range h.newest().values(channelReplies) {
			kind, result, _ := strings.Cut(labels, " ")
			if result == "sent" {
				excess[kind] -= count - before[labels]
			} else {
				excess[kind] += count - before[labels]
			}
		}
		for kind, count := range excess {
			if count > 2 {
				failing[kind] = true
			}
		}
	}
	kinds := strings.Join(slices.Sorted(maps.Keys(failing)), ", ")
	return warnIf(kinds != "", "most replies fail in channels of the kind "+kinds, "ParleyChannelRepliesFail")
}
