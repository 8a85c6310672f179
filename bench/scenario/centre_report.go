package scenario

import (
	"fmt"
	"io"
	"time"

	"parley/bench/measure"
	"parley/bench/reporting"
)

// CentreReport compares a centre with one of a tenth of its size.
type CentreReport struct {
	Scenario string             `json:"scenario"`
	Commit   string             `json:"commit"`
	Started  time.Time          `json:"started"`
	Settings reporting.Settings `json:"settings"`
	Small    CentreSize         `json:"small,omitzero"`
	Large    CentreSize         `json:"large"`

	CPUOfSmall   float64 `json:"cpu_of_small,omitempty"`
	BytesOfSmall float64 `json:"bytes_of_small"`
}

// CentreSize has the figures of one centre. CPU times are those of all nodes in microseconds, and bytes are those of the frames that
// consoles receive.
type CentreSize struct {
	Agents int `json:"agents"`
	Queues int `json:"queues"`

	HelloBytes        float64 `json:"hello_bytes"`
	HelloCPU          float64 `json:"hello_cpu_us,omitempty"`
	SignInBytes       float64 `json:"sign_in_bytes"`
	WallSignInBytes   float64 `json:"wall_sign_in_bytes"`
	DeactivationBytes float64 `json:"deactivation_bytes_per_watcher"`

	Seconds         float64           `json:"seconds"`
	Messages        float64           `json:"messages_per_agent"`
	CPU             float64           `json:"cpu_us_per_agent,omitempty"`
	CPUBeforeKill   float64           `json:"cpu_us_per_agent_before_kill,omitempty"`
	PeakRSS         float64           `json:"peak_rss_bytes,omitempty"` // of the largest node, before the kill
	Bytes           float64           `json:"bytes_per_agent"`          // of all consoles
	AgentBytes      float64           `json:"agent_bytes"`              // of one console, as the next two
	SupervisorBytes float64           `json:"supervisor_bytes"`
	WallBytes       float64           `json:"wall_bytes"`
	ResumeSeconds   float64           `json:"resume_seconds"`
	Ack             measure.Quantiles `json:"ack_ms"` // before the kill
	LoadAverage     float64           `json:"load_average"`

	// These are measured before the kill. Cores are those of all nodes, and client cores those of the benchmark itself.
	Open        int               `json:"open_conversations"`
	Rate        float64           `json:"rate_per_s"`
	Offer       measure.Quantiles `json:"offer_ms"`
	Cores       float64           `json:"cores,omitempty"`
	ClientCores float64           `json:"client_cores,omitempty"`

	// These are measured from the kill until all consoles are back.
	RestartSeconds    float64 `json:"restart_seconds,omitempty"` // of a single node
	ResumeCores       float64 `json:"resume_cores,omitempty"`
	ResumeClientCores float64 `json:"resume_client_cores,omitempty"`

	ResumeBytes           float64 `json:"resume_bytes,omitempty"`            // that an agent's console receives until it is back
	AgentResumeSeconds    float64 `json:"agent_resume_seconds,omitempty"`    // from the kill, until 99 % have their work and offers
	CustomerResumeSeconds float64 `json:"customer_resume_seconds,omitempty"` // from the kill, of the last one with an agent

	// These are measured from the moment in which all tabs are shown, until they are current.
	ShowSeconds float64           `json:"show_seconds,omitempty"`
	ShowAck     measure.Quantiles `json:"show_ack_ms,omitzero"`

	measure.Faults
	TurnedAway int64 `json:"turned_away"` // as in counters

	measure.Profile
}

// Compare returns the report of c and its tenth.
func (c Centre) Compare(started time.Time, small, large CentreSize) *CentreReport {
	return &CentreReport{Scenario: "centre", Commit: c.Commit, Started: started.UTC(), Settings: c.Settings, Small: small, Large: large,
		CPUOfSmall: measure.Ratio(large.CPU, small.CPU), BytesOfSmall: measure.Ratio(large.Bytes, small.Bytes)}
}

// Err returns why the figures do not count, or nil.
func (r *CentreReport) Err() error { return r.faults().Err() }

func (r *CentreReport) faults() measure.Faults {
	all := r.Small.Faults
	all.Add(r.Large.Faults)
	return all
}

// Write prints the report for people.
func (r *CentreReport) Write(w io.Writer) {
	s, l := r.Small, r.Large
	sizes, against, columns := []CentreSize{l}, "", ""
	if s.Agents > 0 {
		sizes, against = []CentreSize{s, l}, fmt.Sprintf(" against %d in %d", s.Agents, s.Queues)
		columns = fmt.Sprintf("  %-46s %9d %9d  ratio\n", "agents", s.Agents, l.Agents)
	}
	fmt.Fprintf(w, "%s: %d agents in %d queues%s, load %.2f, commit %s\n%s",
		r.Settings.Heading(r.Scenario), l.Agents, l.Queues, against, l.LoadAverage, r.Commit, columns)
	for _, row := range []struct {
		name         string
		small, large float64
		unit         float64
	}{
		{"CPU for each agent, ms", s.CPU, l.CPU, 1000},
		{"  before the kill", s.CPUBeforeKill, l.CPUBeforeKill, 1000},
		{"cores of the nodes before the kill", s.Cores, l.Cores, 1},
		{"  of the simulated people", s.ClientCores, l.ClientCores, 1},
		{"open conversations", float64(s.Open), float64(l.Open), 1},
		{"messages a second", s.Rate, l.Rate, 1},
		{"bytes for each agent, KB", s.Bytes, l.Bytes, 1024},
		{"  an agent's console receives", s.AgentBytes, l.AgentBytes, 1024},
		{"  that of a queue's supervisor", s.SupervisorBytes, l.SupervisorBytes, 1024},
		{"  a wall of the whole centre", s.WallBytes, l.WallBytes, 1024},
		{"messages for each agent", s.Messages, l.Messages, 1},
		{"measured for, s", s.Seconds, l.Seconds, 1},
		{"from the kill until all consoles are back, s", s.ResumeSeconds, l.ResumeSeconds, 1},
		{"  until the node has started again", s.RestartSeconds, l.RestartSeconds, 1},
		{"  until 99 % of the agents have their work", s.AgentResumeSeconds, l.AgentResumeSeconds, 1},
		{"  cores of the nodes meanwhile", s.ResumeCores, l.ResumeCores, 1},
		{"  cores of the simulated people", s.ResumeClientCores, l.ResumeClientCores, 1},
		{"until all served customers are back, s", s.CustomerResumeSeconds, l.CustomerResumeSeconds, 1},
		{"until all tabs that are shown are current, s", s.ShowSeconds, l.ShowSeconds, 1},
		{"  send to ack meanwhile, p99, ms", s.ShowAck.P99, l.ShowAck.P99, 1},
		{"send to ack before the kill, p99, ms", s.Ack.P99, l.Ack.P99, 1},
		{"  p50", s.Ack.P50, l.Ack.P50, 1},
		{"start to offer before the kill, p99, ms", s.Offer.P99, l.Offer.P99, 1},
		{"new customers told to wait over a minute", float64(s.TurnedAway), float64(l.TurnedAway), 1},
		{"hello, KB", s.HelloBytes, l.HelloBytes, 1024},
		{"peak memory of a node, MB", s.PeakRSS, l.PeakRSS, 1e6},
		{"hello, ms of CPU", s.HelloCPU, l.HelloCPU, 1000},
		{"sign-in of an agent, KB", s.SignInBytes, l.SignInBytes, 1024},
		{"  after the kill", s.ResumeBytes, l.ResumeBytes, 1024},
		{"sign-in of a wall, KB", s.WallSignInBytes, l.WallSignInBytes, 1024},
		{"a deactivation, KB for each watcher", s.DeactivationBytes, l.DeactivationBytes, 1024},
	} {
		if row.large > 0 && s.Agents == 0 {
			fmt.Fprintf(w, "  %-46s %9.2f\n", row.name, row.large/row.unit)
		} else if row.large > 0 {
			fmt.Fprintf(w, "  %-46s %9.2f %9.2f %6.2f\n", row.name, row.small/row.unit, row.large/row.unit, measure.Ratio(row.large, row.small))
		}
	}
	for _, size := range sizes {
		size.WriteFaults(w, fmt.Sprint(size.Agents, " agents: "), fmt.Sprint(", failed ", size.Failed))
		size.Profile.Write(w)
	}
	r.faults().WriteVerdict(w)
}
