package bench

import (
	"fmt"
	"io"
	"time"
)

// NodeReport has the figures of one node of a cluster.
type NodeReport struct {
	Name            string  `json:"name"`
	ServerCPU       float64 `json:"server_cpu_us_per_message"` // for each message of the whole cluster
	ConversationCPU float64 `json:"cpu_us_per_conversation"`
	CPUPercent      float64 `json:"cpu_percent"` // of one core
	PeakRSS         int64   `json:"peak_rss_bytes"`
}

// NodeName returns the name of the node with that index.
func NodeName(index int) string { return fmt.Sprint("node", index+1) }

// usages has the usage of each node.
type usages []usage

// readUsages returns the usage of some processes. That of an unknown process is zero.
func readUsages(pids []int) usages {
	all := make(usages, len(pids))
	for i, pid := range pids {
		all[i], _ = readUsage(pid)
	}
	return all
}

func (all usages) sum() (sum usage) {
	for _, u := range all {
		sum.cpu, sum.rss = sum.cpu+u.cpu, sum.rss+u.rss
	}
	return sum
}

// addServers adds the figures of the servers' processes. before is their usage at the beginning of the measurement.
func (r *Report) addServers(pids []int, before usages) {
	for i, u := range readUsages(pids) {
		cpu := microseconds(max(0, u.cpu-before[i].cpu))
		n := NodeReport{Name: NodeName(i), ServerCPU: ratio(cpu, float64(r.Messages)), ConversationCPU: ratio(cpu, float64(r.Finished)),
			CPUPercent: ratio(cpu, r.Seconds*1e4), PeakRSS: peakRSS(pids[i])}
		r.ServerCPU, r.ConversationCPU = r.ServerCPU+n.ServerCPU, r.ConversationCPU+n.ConversationCPU
		r.CPUPercent, r.PeakRSS = r.CPUPercent+n.CPUPercent, max(r.PeakRSS, n.PeakRSS)
		if len(pids) > 1 {
			r.Nodes = append(r.Nodes, n)
		}
	}
}

func microseconds(d time.Duration) float64 { return float64(d) / float64(time.Microsecond) }

// writeServers prints the CPU time and memory of all nodes together, and of each.
func (r *Report) writeServers(w io.Writer) {
	unit, cpu := "message", func(n NodeReport) float64 { return n.ServerCPU }
	if r.byConversation() {
		unit, cpu = "conversation", func(n NodeReport) float64 { return n.ConversationCPU }
	}
	name, all := "server", cpu(NodeReport{ServerCPU: r.ServerCPU, ConversationCPU: r.ConversationCPU})
	if all == 0 {
		return
	}
	if len(r.Nodes) > 0 {
		name = "all nodes"
	}
	fmt.Fprintf(w, "  %-15s %.0f us CPU per %s, %.0f %% of a core", name, all, unit, r.CPUPercent)
	if !r.byConversation() {
		fmt.Fprintf(w, " (client %.0f us)", r.ClientCPU)
	}
	fmt.Fprintln(w)
	for _, n := range r.Nodes {
		fmt.Fprintf(w, "  %-15s %.0f us CPU per %s, %.0f %% of a core, at most %d MB\n", n.Name, cpu(n), unit, n.CPUPercent, n.PeakRSS/1e6)
	}
	if len(r.Nodes) == 0 {
		fmt.Fprintf(w, "  memory          at most %d MB", r.PeakRSS/1e6)
		if r.ServerRSS > 0 {
			fmt.Fprintf(w, ", %.1f KB per connection", r.ServerRSS/1024)
		}
		fmt.Fprintln(w)
	}
}
