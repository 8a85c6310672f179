package bench

import (
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
)

// Quantiles are in milliseconds.
type Quantiles struct {
	P50  float64 `json:"p50"`
	P99  float64 `json:"p99"`
	P999 float64 `json:"p999"`
}

// write prints a line, unless nothing was measured.
func (q *Quantiles) write(w io.Writer, name string) {
	if q != nil && q.P50 > 0 {
		fmt.Fprintf(w, "  %-15s p50 %.2f  p99 %.2f  p99.9 %.2f ms\n", name, q.P50, q.P99, q.P999)
	}
}

// Report is the result of one scenario, as --json writes it.
type Report struct {
	Scenario        string    `json:"scenario"`
	Conversations   int       `json:"conversations"` // at the same time
	Finished        int64     `json:"finished"`      // complete dialogues
	Agents          int       `json:"agents"`
	Seconds         float64   `json:"seconds"`
	Messages        int64     `json:"messages"` // acknowledged and delivered
	Rate            float64   `json:"rate_per_s"`
	Ack             Quantiles `json:"ack_ms"`
	Deliver         Quantiles `json:"deliver_ms"`
	Offer           Quantiles `json:"offer_ms"` // start sent to offer frame at the agent
	Lost            int64     `json:"lost"`
	Duplicated      int64     `json:"duplicated"`
	OutOfOrder      int64     `json:"out_of_order"`
	Failed          int64     `json:"failed"`    // commands that were refused permanently, and interrupted conversations; not part of lost
	Taken           int64     `json:"taken"`     // conversations that were taken from an agent who had not left
	Refused         int64     `json:"refused"`   // commands that were refused for now, and repeated
	Repeated        int64     `json:"repeated"`  // commands that were repeated after a lost connection or without an answer
	Resumed         int64     `json:"resumed"`   // connections that were lost and resumed
	Overheard       int64     `json:"overheard"` // messages that an agent got without being assigned
	Audited         int64     `json:"audited"`   // conversations that were read again at the end
	ServerCPU       float64   `json:"server_cpu_us_per_message"`
	ConversationCPU float64   `json:"cpu_us_per_conversation"` // of the server, with all messages of the conversation; 0 = none finished
	ClientCPU       float64   `json:"client_cpu_us_per_message"`
	ServerRSS       float64   `json:"server_rss_bytes_per_connection"`
	Fdatasync       Quantiles `json:"fdatasync_ms"`
	Commit          string    `json:"commit"`
	LoadAverage     float64   `json:"load_average"`
	Durable         bool      `json:"durable"` // acknowledged means on disk
	Started         time.Time `json:"started"`
	FirstFault      string    `json:"first_fault,omitempty"`

	Routed    float64    `json:"conversations_per_s"`
	Timeline  []int64    `json:"messages_each_second,omitempty"`
	Freed     *Quantiles `json:"freed_to_offer_ms,omitempty"` // resolve sent to the agent's next offer, while customers wait
	Watched   *Quantiles `json:"watched_ms,omitempty"`        // sent until all watchers have it
	AfterKill *Quantiles `json:"ack_after_kill_ms,omitempty"` // of the messages under way at the kill, or sent in the second after

	Shares []Share `json:"cpu_shares,omitempty"` // with --profile

	Floor       *FloorReport `json:"floor,omitempty"`
	RateOfFloor float64      `json:"rate_of_floor,omitempty"`
	CPUOfFloor  float64      `json:"cpu_of_floor,omitempty"`
	AckOfFloor  float64      `json:"ack_p99_of_floor,omitempty"`
}

// FloorReport has the figures of the reference relay (package floor) with the same clients.
type FloorReport struct {
	Rate      float64   `json:"rate_per_s"`
	ServerCPU float64   `json:"server_cpu_us_per_message"`
	Ack       Quantiles `json:"ack_ms"`
}

// Compare adds the figures of the reference relay, which was measured before and after, so that a change of the machine's load counts for both.
func (r *Report) Compare(before, after *Report) {
	mean := func(a, b float64) float64 { return (a + b) / 2 }
	f := &FloorReport{Rate: mean(before.Rate, after.Rate), ServerCPU: mean(before.ServerCPU, after.ServerCPU)}
	f.Ack = Quantiles{P50: mean(before.Ack.P50, after.Ack.P50), P99: mean(before.Ack.P99, after.Ack.P99), P999: mean(before.Ack.P999, after.Ack.P999)}
	r.Floor = f
	r.RateOfFloor, r.CPUOfFloor, r.AckOfFloor = ratio(r.Rate, f.Rate), ratio(r.ServerCPU, f.ServerCPU), ratio(r.Ack.P99, f.Ack.P99)
}

func ratio(a, b float64) float64 {
	if b == 0 {
		return 0
	}
	return a / b
}

func (r *Report) tell(t *counters) {
	r.Lost, r.Duplicated, r.OutOfOrder, r.Failed, r.Taken = t.lost.Load(), t.duplicated.Load(), t.outOfOrder.Load(), t.failed.Load(), t.taken.Load()
	r.Refused, r.Repeated, r.Resumed, r.Audited = t.refused.Load(), t.repeated.Load(), t.resumed.Load(), t.audited.Load()
	r.FirstFault, r.Overheard = t.firstFault(), t.overheard.Load()
}

// OK reports whether no message was lost, duplicated or out of order.
func (r *Report) OK() bool { return r.Lost == 0 && r.Duplicated == 0 && r.OutOfOrder == 0 }

// Write prints the report for people.
func (r *Report) Write(w io.Writer) {
	fmt.Fprintf(w, "%s: %d conversations at a time, %d agents, %.1f s, load %.2f, commit %s\n", r.Scenario, r.Conversations, r.Agents, r.Seconds, r.LoadAverage, r.Commit)
	fmt.Fprintf(w, "  messages        %d (%.0f/s), %d dialogues finished (%.0f/s)\n", r.Messages, r.Rate, r.Finished, r.Routed)
	if r.ServerCPU > 0 {
		fmt.Fprintf(w, "  server          %.0f us CPU per message, %.1f KB per connection (client %.0f us)\n", r.ServerCPU, r.ServerRSS/1024, r.ClientCPU)
	} else if r.ConversationCPU > 0 {
		fmt.Fprintf(w, "  server          %.0f us CPU per conversation\n", r.ConversationCPU)
	}
	r.Ack.write(w, "send to ack")
	r.Deliver.write(w, "send to deliver")
	r.Watched.write(w, "send to watched")
	r.AfterKill.write(w, "ack at the kill")
	r.Offer.write(w, "start to offer")
	r.Freed.write(w, "freed to offer")
	r.Fdatasync.write(w, "fdatasync 256 B")
	fmt.Fprintf(w, "  lost %d, duplicated %d, out of order %d, refused %d\n", r.Lost, r.Duplicated, r.OutOfOrder, r.Failed)
	if r.Refused+r.Repeated+r.Resumed > 0 {
		fmt.Fprintf(w, "  %d connections came back, %d commands were sent again, %d refused for now\n", r.Resumed, r.Repeated, r.Refused)
	}
	if f := r.Floor; f != nil {
		fmt.Fprintf(w, "  reference relay %.0f messages/s, %.0f us CPU per message, ack p99 %.2f ms\n", f.Rate, f.ServerCPU, f.Ack.P99)
		fmt.Fprintf(w, "  against it      %.2f of the rate, %.1f times the CPU, %.1f times the p99 of an ack\n", r.RateOfFloor, r.CPUOfFloor, r.AckOfFloor)
	}
	for _, s := range r.Shares {
		fmt.Fprintf(w, "  %4.1f %% %s\n", s.Percent, s.Of)
	}
	if r.FirstFault != "" {
		fmt.Fprintf(w, "  first fault: %s\n", r.FirstFault)
	}
}

// latencies collects latencies from many goroutines, 1 us to 100 s with three digits.
type latencies struct {
	mu struct {
		sync.Mutex
		h *hdrhistogram.Histogram
	}
}

func newLatencies() *latencies {
	c := &latencies{}
	c.mu.h = hdrhistogram.New(1, int64(100*time.Second/time.Microsecond), 3)
	return c
}

func (c *latencies) add(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	_ = c.mu.h.RecordValue(max(1, d.Microseconds())) // more than 100 s counts as lost elsewhere
}

func (c *latencies) quantiles() Quantiles {
	c.mu.Lock()
	defer c.mu.Unlock()
	ms := func(q float64) float64 { return float64(c.mu.h.ValueAtQuantile(q)) / 1000 }
	return Quantiles{P50: ms(50), P99: ms(99), P999: ms(99.9)}
}

// ifAny returns the quantiles, or nil if nothing was added.
func (c *latencies) ifAny() *Quantiles {
	if q := c.quantiles(); q.P50 > 0 {
		return &q
	}
	return nil
}
