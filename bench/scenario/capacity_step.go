package scenario

import (
	"fmt"
	"runtime"
	"strings"

	"parley/bench/measure"
	"parley/gateway/protocol"
)

// Step is the measurement of one load.
type Step struct {
	Number        int  `json:"number"`        // from 1, in the order of the search
	Conversations int  `json:"conversations"` // simultaneous ones at a real pace
	Connections   int  `json:"connections"`   // that the benchmark had
	Passed        bool `json:"passed"`

	Missed   []string `json:"missed,omitempty"`   // no_messages, ack_p99, offer_p99, faults
	Resource Resource `json:"resource,omitempty"` // what was short, if the step has failed and it is known

	Rate             float64      `json:"rate_per_s"`
	AckP50           float64      `json:"ack_p50_ms"`
	AckP99           float64      `json:"ack_p99_ms"`
	OfferP50         float64      `json:"offer_p50_ms"`
	OfferP99         float64      `json:"offer_p99_ms"`
	CPUPercent       float64      `json:"server_cpu_percent"` // of one core, all nodes together; 0 = unknown
	ClientCPUPercent float64      `json:"client_cpu_percent"`
	PeakRSS          int64        `json:"server_peak_rss_bytes"`
	Nodes            []NodeReport `json:"nodes,omitempty"`
}

// Resource is something that has limited a step. It is an error so that it can be the cause of a context.
type Resource string

const (
	serverCPU     Resource = "server_cpu"
	benchmarkCPU  Resource = "benchmark_cpu"
	otherPrograms Resource = "other_programs"
	disk          Resource = "disk"

	memory           Resource = "memory"
	openFiles        Resource = "open_files"
	ports            Resource = "ports"
	connectionLimits Resource = "connection_limits"
	rateLimits       Resource = "rate_limits"
)

var resourceTexts = map[Resource]string{
	serverCPU:        "the server's CPU time",
	benchmarkCPU:     "the benchmark's own CPU time; give it a machine of its own, or more cores",
	otherPrograms:    "CPU time that other programs have used",
	disk:             "the disk, on which syncs of the log stalled",
	memory:           "the memory of this machine",
	openFiles:        "the open files of a process; raise the limit (ulimit -n), or --speed",
	ports:            "the ports of this machine; widen their range, or give more addresses with --url",
	connectionLimits: "the server's limits of connections; raise limits.per_address and limits.connections",
	rateLimits:       "the server's rate limits; raise limits.starts_minute, or lower --speed",
}

// Error describes the resource.
func (r Resource) Error() string { return resourceTexts[r] }

// barrier reports whether the resource is a fixed limit, which says nothing about the speed of the server and ends the search.
func (r Resource) barrier() bool {
	return r == memory || r == openFiles || r == ports || r == connectionLimits || r == rateLimits
}

// barrierOf returns the barrier that the description of a fault names, if any.
func barrierOf(fault string) Resource {
	switch {
	case strings.Contains(fault, "too many open files"):
		return openFiles
	case strings.Contains(fault, "assign requested address"):
		return ports
	case strings.Contains(fault, "429 Too Many Requests"), strings.Contains(fault, protocol.TooManyConns):
		return connectionLimits
	}
	return ""
}

// machine is the state of the benchmark's machine after a step.
type machine struct {
	cores, usable int     // usable is less in a container with a limit of CPU time
	freeMemory    float64 // as a share of all; 0 = unknown
}

func thisMachine() machine {
	const file = "/proc/meminfo"
	return machine{runtime.NumCPU(), runtime.GOMAXPROCS(0), measure.Ratio(float64(measure.Kilobytes(file, "MemAvailable")), float64(measure.Kilobytes(file, "MemTotal")))}
}

const (
	// busyPercent is the use of the cores from which the CPU counts as short. The p99 rises long before the average use is 100 %.
	busyPercent = 60
	// stalledPercent is the share of the time in slow syncs that is enough to decide a p99.
	stalledPercent = 1
	// leastFreeMemory is the share of the memory that a further step would risk to use up.
	leastFreeMemory = 0.05
)

// judge fills in the step from the report of its run.
func (s *Step) judge(r *Report, m machine) {
	s.Rate, s.AckP50, s.AckP99, s.OfferP50, s.OfferP99 = r.Rate, r.Ack.P50, r.Ack.P99, r.Offer.P50, r.Offer.P99
	s.CPUPercent, s.ClientCPUPercent, s.PeakRSS, s.Nodes = r.CPUPercent, r.ClientCPUPercent, r.PeakRSS, r.Nodes
	if s.AckP99 == 0 {
		s.Missed = append(s.Missed, "no_messages")
	}
	if s.AckP99 >= measure.AckLimit {
		s.Missed = append(s.Missed, "ack_p99")
	}
	if s.OfferP99 >= measure.OfferLimit {
		s.Missed = append(s.Missed, "offer_p99")
	}
	if r.Err() != nil {
		s.Missed = append(s.Missed, "faults")
	}
	ours := s.CPUPercent + s.ClientCPUPercent
	busy := ours >= busyPercent*float64(m.usable) || r.MachineCPUPercent >= busyPercent*float64(m.cores)
	switch {
	case m.freeMemory > 0 && m.freeMemory < leastFreeMemory:
		s.Resource = memory
	case len(s.Missed) == 0:
		s.Passed = true
	case busy && r.MachineCPUPercent-ours > ours:
		s.Resource = otherPrograms
	case busy && s.ClientCPUPercent > s.CPUPercent:
		s.Resource = benchmarkCPU
	case busy:
		s.Resource = serverCPU
	case r.SlowSyncPercent >= stalledPercent: // only now, because a sync also takes long when its thread waits for a core
		s.Resource = disk
	}
}

// result says whether the step has passed, or what it has missed.
func (s Step) result() string {
	switch {
	case s.Passed:
		return "passed"
	case len(s.Missed) == 0:
		return "stopped by " + strings.ReplaceAll(string(s.Resource), "_", " ")
	}
	return "failed: " + strings.ReplaceAll(strings.Join(s.Missed, ", "), "_", " ")
}

// String describes the step in a line.
func (s Step) String() string {
	if s.Rate == 0 {
		return s.result()
	}
	return fmt.Sprintf("p99 of ack %.1f ms, of offer %.1f ms: %s", s.AckP99, s.OfferP99, s.result())
}
