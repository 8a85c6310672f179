package scenario

import (
	"cmp"
	"fmt"
	"io"
	"time"

	"parley/bench/measure"
	"parley/bench/reporting"
)

// Report is the result of one scenario, as --json writes it.
type Report struct {
	Scenario      string             `json:"scenario"`
	Settings      reporting.Settings `json:"settings"`
	Conversations int                `json:"conversations"` // at the same time
	Finished      int64              `json:"finished"`      // complete dialogues
	Agents        int                `json:"agents"`
	Seconds       float64            `json:"seconds"`
	Messages      int64              `json:"messages"` // acknowledged and delivered
	Rate          float64            `json:"rate_per_s"`
	Ack           measure.Quantiles  `json:"ack_ms"`
	MessageAck    measure.Quantiles  `json:"message_ack_ms"` // without the messages that start a conversation
	Deliver       measure.Quantiles  `json:"deliver_ms"`
	Offer         measure.Quantiles  `json:"offer_ms"` // start sent to offer frame at the agent, without BurstOffer
	measure.Faults
	Taken           int64             `json:"taken" bench:"sum"`     // conversations that were taken from an agent who had not left
	Refused         int64             `json:"refused" bench:"sum"`   // commands that were refused for now, and repeated
	Repeated        int64             `json:"repeated" bench:"sum"`  // commands that were repeated after a lost connection or without an answer
	Resumed         int64             `json:"resumed" bench:"sum"`   // connections that were lost and resumed
	Overheard       int64             `json:"overheard" bench:"sum"` // messages that an agent got without being assigned
	ServerCPU       float64           `json:"server_cpu_us_per_message"`
	ConversationCPU float64           `json:"cpu_us_per_conversation"` // of the server, with all messages of the conversation; 0 = none finished
	ClientCPU       float64           `json:"client_cpu_us_per_message"`
	ServerRSS       float64           `json:"server_rss_bytes_per_connection"`
	Fdatasync       measure.Quantiles `json:"fdatasync_ms"`
	Commit          string            `json:"commit"`
	LoadAverage     float64           `json:"load_average"`
	Durable         bool              `json:"durable"` // acknowledged means on disk
	Started         time.Time         `json:"started"`

	// With several nodes, the CPU time of the server is that of all together.
	CPUPercent float64      `json:"server_cpu_percent,omitempty"`    // of one core
	PeakRSS    int64        `json:"server_peak_rss_bytes,omitempty"` // of the node that had the most
	Nodes      []NodeReport `json:"nodes,omitempty" bench:"each"`    // if there are several

	ClientCPUPercent  float64 `json:"client_cpu_percent,omitempty"`  // of one core
	MachineCPUPercent float64 `json:"machine_cpu_percent,omitempty"` // the same for all programs on the benchmark's machine
	SlowSyncPercent   float64 `json:"slow_sync_percent,omitempty"`   // of a node's time, in syncs of the log that took over 50 ms; a lower bound

	IndexWork  *IndexWork         `json:"index_work_after,omitempty"`      // not included in the other figures
	BurstOffer *measure.Quantiles `json:"first_second_offer_ms,omitempty"` // of the starts in the first second, if all customers start at once

	Cold      int64              `json:"cold_conversations,omitempty"` // of Pairs: those that had not completed the warm-up when it ended
	Routed    float64            `json:"conversations_per_s"`
	Timeline  []int64            `json:"messages_each_second,omitempty"`
	Freed     *measure.Quantiles `json:"freed_to_offer_ms,omitempty"` // resolve sent to the agent's next offer, while customers wait
	Watched   *measure.Quantiles `json:"watched_ms,omitempty"`        // sent until all watchers have it
	AfterKill *measure.Quantiles `json:"ack_after_kill_ms,omitempty"` // of the messages under way at the kill, or sent in the second after
	Recovered *measure.Quantiles `json:"kill_to_ack_ms,omitempty"`    // of each conversation: to the acknowledgement of the first message that was sent after the kill
	Queries   *measure.Quantiles `json:"query_ms,omitempty"`          // lists, searches and reports of supervisors

	FailedConnections int64 `json:"failed_connections,omitempty" bench:"sum"` // attempts, also if a later one succeeded

	Trend Trend `json:"trend,omitempty"`

	LogEntries float64         `json:"log_entries_per_conversation,omitempty"` // of all entities, with all messages of the conversation
	Entities   int             `json:"entities_in_memory,omitempty"`           // at the end
	PerOpen    *measure.Memory `json:"per_open_conversation,omitempty"`        // of those that wait in addition, with contact and place in the queue

	// In these ratios an acknowledgement is that of a message which does not start a conversation.
	AckOfSync     float64 `json:"ack_p50_of_fdatasync,omitempty"`
	OfferOfAck    float64 `json:"offer_p50_of_ack,omitempty"`
	OfferOfAckP99 float64 `json:"offer_p99_of_ack,omitempty"`

	measure.Profile

	// In the scenario routing, rate and CPU are compared by conversation.
	Floor       *FloorReport `json:"floor,omitempty"`
	RateOfFloor float64      `json:"rate_of_floor,omitempty"`
	CPUOfFloor  float64      `json:"cpu_of_floor,omitempty"`
	AckOfFloor  float64      `json:"ack_p99_of_floor,omitempty"`

	Webhook *WebhookReport `json:"webhook,omitempty"`

	Rounds []*Report `json:"rounds,omitempty"` // if there were several; the other figures are their medians
}

// FloorReport has the figures of the reference relay (package floor) with the same clients.
type FloorReport struct {
	Rate            float64           `json:"rate_per_s"`
	ServerCPU       float64           `json:"server_cpu_us_per_message"`
	Routed          float64           `json:"conversations_per_s"`
	ConversationCPU float64           `json:"cpu_us_per_conversation"`
	Ack             measure.Quantiles `json:"ack_ms"`
	MessageAck      measure.Quantiles `json:"message_ack_ms"`
}

// byConversation reports whether the conversations of the run are what counts, and not their messages.
func (r *Report) byConversation() bool { return r.Scenario == "routing" }

// Compare adds the figures of the reference relay.
func (r *Report) Compare(f *Report) {
	r.Floor = &FloorReport{Rate: f.Rate, ServerCPU: f.ServerCPU, Routed: f.Routed, ConversationCPU: f.ConversationCPU, Ack: f.Ack, MessageAck: f.MessageAck}
	r.RateOfFloor, r.CPUOfFloor, r.AckOfFloor = measure.Ratio(r.Rate, f.Rate), measure.Ratio(r.ServerCPU, f.ServerCPU), measure.Ratio(r.MessageAck.P99, f.MessageAck.P99)
	if r.MessageAck.P99 == 0 { // all messages are starts
		r.AckOfFloor = measure.Ratio(r.Ack.P99, f.Ack.P99)
	}
	if r.byConversation() {
		r.RateOfFloor, r.CPUOfFloor = measure.Ratio(r.Routed, f.Routed), measure.Ratio(r.ConversationCPU, f.ConversationCPU)
	}
}

// Keep adds the reports of the rounds.
func (r *Report) Keep(rounds []*Report) { r.Rounds = rounds }

func (r *Report) tell(t *measure.Counters) {
	r.Faults, r.Taken, r.Overheard = t.Faults(), t.Taken.Load(), t.Overheard.Load()
	r.Refused, r.Repeated, r.Resumed = t.Refused.Load(), t.Repeated.Load(), t.Resumed.Load()
	r.FailedConnections = t.FailedConnections.Load()
}

// Write prints the report for people.
func (r *Report) Write(w io.Writer) {
	fmt.Fprintf(w, "%s: %d conversations at a time, %d agents, %.1f s, load %.2f, commit %s\n",
		r.Settings.Heading(r.Scenario), r.Conversations, r.Agents, r.Seconds, r.LoadAverage, r.Commit)
	fmt.Fprintf(w, "  messages        %d (%.0f/s), %d dialogues finished (%.0f/s)\n", r.Messages, r.Rate, r.Finished, r.Routed)
	r.writeServers(w)
	r.writeIndexWork(w)
	if r.LogEntries > 0 {
		fmt.Fprintf(w, "  log             %.1f entries per conversation; %d entities in memory\n", r.LogEntries, r.Entities)
	}
	r.PerOpen.Write(w, "an open one")
	r.Ack.Write(w, "send to ack")
	if r.MessageAck != r.Ack {
		r.MessageAck.Write(w, "without starts")
	}
	r.Deliver.Write(w, "send to deliver")
	r.Watched.Write(w, "send to watched")
	r.AfterKill.Write(w, "ack at the kill")
	r.Recovered.Write(w, "kill to ack")
	r.Queries.Write(w, "query to answer")
	r.Offer.Write(w, "start to offer")
	r.BurstOffer.Write(w, "offer, first s")
	r.Freed.Write(w, "freed to offer")
	r.Webhook.write(w)
	r.Fdatasync.Write(w, "fdatasync 256 B")
	if r.SlowSyncPercent > 0 {
		fmt.Fprintf(w, "  disk stalls     syncs of over 50 ms took at least %.1f %% of the run, and messages waited for them\n",
			r.SlowSyncPercent)
	}
	if r.AckOfSync > 0 {
		fmt.Fprintf(w, "  ack             %.1f times an fdatasync at p50\n", r.AckOfSync)
	}
	if r.OfferOfAck > 0 {
		fmt.Fprintf(w, "  offer           %.1f times an ack at p50, %.1f times at p99\n", r.OfferOfAck, r.OfferOfAckP99)
	}
	r.WriteFaults(w, "", fmt.Sprint(", refused ", r.Failed))
	if r.Refused+r.Repeated+r.Resumed > 0 {
		fmt.Fprintf(w, "  %d connections came back, %d commands were sent again, %d refused for now\n", r.Resumed, r.Repeated, r.Refused)
	}
	if r.FailedConnections > 0 {
		fmt.Fprintf(w, "  %d attempts to connect have failed\n", r.FailedConnections)
	}
	if f := r.Floor; f != nil {
		unit, rate, cpu := "message", f.Rate, f.ServerCPU
		if r.byConversation() {
			unit, rate, cpu = "conversation", f.Routed, f.ConversationCPU
		}
		fmt.Fprintf(w, "  reference relay %.0f %ss/s, %.0f us CPU per %s, ack p99 %.2f ms\n", rate, unit, cpu, unit, cmp.Or(f.MessageAck.P99, f.Ack.P99))
		fmt.Fprintf(w, "  against it      %.2f of the rate, %.2f times the CPU, %.2f times the p99 of an ack\n", r.RateOfFloor, r.CPUOfFloor, r.AckOfFloor)
		r.Settings.WriteBias(w)
	}
	if len(r.Rounds) > 0 {
		fmt.Fprintf(w, "  medians of %d rounds: %s messages/s, %s dialogues/s", len(r.Rounds),
			measure.Spread(r.Rounds, "%.0f", func(r *Report) float64 { return r.Rate }), measure.Spread(r.Rounds, "%.0f", func(r *Report) float64 { return r.Routed }))
		if r.Floor != nil {
			fmt.Fprintf(w, ", %s of the relay's rate, %s times its CPU",
				measure.Spread(r.Rounds, "%.2f", func(r *Report) float64 { return r.RateOfFloor }), measure.Spread(r.Rounds, "%.2f", func(r *Report) float64 { return r.CPUOfFloor }))
		}
		fmt.Fprintln(w)
	}
	r.Trend.write(w)
	r.Profile.Write(w)
	r.WriteVerdict(w)
}
