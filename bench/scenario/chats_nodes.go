package scenario

import (
	"fmt"
	"io"

	"parley/bench/measure"
)

// NodeReport has the figures of one node of a cluster.
type NodeReport struct {
	Name            string  `json:"name"`
	ServerCPU       float64 `json:"server_cpu_us_per_message"` // for each message of the whole cluster
	ConversationCPU float64 `json:"cpu_us_per_conversation"`
	CPUPercent      float64 `json:"cpu_percent"` // of one core
	PeakRSS         int64   `json:"peak_rss_bytes"`
}

// addServers adds the figures of the servers' processes. before is their usage at the beginning of the measurement.
func (r *Report) addServers(pids []int, before measure.Usages) {
	for i, u := range measure.ReadUsages(pids) {
		cpu := measure.Microseconds(max(0, u.CPU-before[i].CPU))
		n := NodeReport{Name: measure.NodeName(i), ServerCPU: measure.Ratio(cpu, float64(r.Messages)), ConversationCPU: measure.Ratio(cpu, float64(r.Finished)),
			CPUPercent: measure.Ratio(cpu, r.Seconds*1e4), PeakRSS: measure.PeakRSS(pids[i])}
		r.ServerCPU, r.ConversationCPU = r.ServerCPU+n.ServerCPU, r.ConversationCPU+n.ConversationCPU
		r.CPUPercent, r.PeakRSS = r.CPUPercent+n.CPUPercent, max(r.PeakRSS, n.PeakRSS)
		if len(pids) > 1 {
			r.Nodes = append(r.Nodes, n)
		}
	}
}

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
