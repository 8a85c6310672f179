package scenario

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"slices"
	"text/tabwriter"

	"parley/bench/measure"
	"parley/bench/reporting"
)

// Contender is a server in a comparison.
type Contender struct {
	Name    string
	Stores  string // what has happened to a message when it is acknowledged
	Nodes   int    // a contender is compared with the first one that has as many
	Measure func(context.Context) (*Report, error)
}

// Comparison is the result of Compare.
type Comparison struct {
	Scenario      string             `json:"scenario"`
	Settings      reporting.Settings `json:"settings"`
	Conversations int                `json:"conversations"`
	Seconds       float64            `json:"seconds"` // of the shortest measurement
	Rounds        int                `json:"rounds"`
	Commit        string             `json:"commit"`
	LoadAverage   float64            `json:"load_average"`
	Fdatasync     measure.Quantiles  `json:"fdatasync_ms"`
	Servers       []*Result          `json:"servers"`
}

// Result has the figures of one server: those of one round, or the medians of all.
type Result struct {
	Name      string            `json:"name"`
	Stores    string            `json:"stores"`
	Nodes     int               `json:"nodes"`
	Seconds   float64           `json:"seconds"`
	Cold      int64             `json:"cold_conversations" bench:"sum"` // as in Report
	Rate      float64           `json:"rate_per_s"`
	ServerCPU float64           `json:"server_cpu_us_per_message"`
	ClientCPU float64           `json:"client_cpu_us_per_message"`
	Ack       measure.Quantiles `json:"ack_ms"`
	Deliver   measure.Quantiles `json:"deliver_ms"`

	OfFloor        Ratios `json:"of_floor"`     // this server divided by the floor
	EngineToServer Ratios `json:"parley_of_it"` // the engine with as many nodes, divided by this server

	Faults     int64  `json:"faults" bench:"sum"` // messages that were lost, duplicated, out of order or refused
	FirstFault string `json:"first_fault,omitempty"`

	Rounds []*Result `json:"rounds,omitempty"`
}

// Ratios compare two servers in the same round.
type Ratios struct {
	Rate   float64 `json:"rate"`
	CPU    float64 `json:"cpu"`
	AckP99 float64 `json:"ack_p99"`
}

func (r *Result) of(other *Result) Ratios {
	return Ratios{measure.Ratio(r.Rate, other.Rate), measure.Ratio(r.ServerCPU, other.ServerCPU), measure.Ratio(r.Ack.P99, other.Ack.P99)}
}

// Compare measures each server once in each round. The order is shuffled, so that none always follows the same one, and is the same in every run.
func Compare(ctx context.Context, rounds int, progress measure.Progress, engine, floor Contender, others ...Contender) (c *Comparison, err error) {
	c = &Comparison{Scenario: "peers", Rounds: rounds}
	if c.Fdatasync, err = measure.ProbeDisk(os.TempDir()); err != nil {
		return nil, err
	}
	all := append([]Contender{engine, floor}, others...)
	results := make([][]*Result, len(all))
	order := rand.New(rand.NewPCG(1, 1))
	for round := range rounds {
		for _, i := range order.Perm(len(all)) {
			progress(fmt.Sprintf("%s, round %d of %d:", all[i].Name, round+1, rounds), 0, 0)
			r, err := all[i].Measure(ctx)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", all[i].Name, err)
			}
			c.Conversations, c.Seconds = r.Conversations, min(cmp.Or(c.Seconds, r.Seconds), r.Seconds)
			results[i] = append(results[i], &Result{Name: all[i].Name, Stores: all[i].Stores, Nodes: all[i].Nodes,
				Seconds: r.Seconds, Cold: r.Cold, Rate: r.Rate, ServerCPU: r.ServerCPU, ClientCPU: r.ClientCPU,
				Ack: r.Ack, Deliver: r.Deliver, Faults: r.Wrong() + r.Failed, FirstFault: r.FirstFault})
		}
		for i, of := range results {
			engine := slices.IndexFunc(all, func(c Contender) bool { return c.Nodes == all[i].Nodes })
			of[round].EngineToServer = results[engine][round].of(of[round])
			of[round].OfFloor = of[round].of(results[1][round])
		}
	}
	for _, of := range results {
		combined := measure.Median(of)
		combined.Rounds = of
		c.Servers = append(c.Servers, combined)
	}
	c.LoadAverage = measure.LoadAverage()
	return c, nil
}

// OK reports whether all servers have delivered each message once and in order.
func (c *Comparison) OK() bool {
	return !slices.ContainsFunc(c.Servers, func(r *Result) bool { return r.Faults > 0 })
}

// Write prints the comparison for people.
func (c *Comparison) Write(w io.Writer) {
	fmt.Fprintf(w, "%s: %d conversations, medians of %d rounds of at least %.1f s, load %.2f, commit %s\n",
		c.Settings.Heading(c.Scenario), c.Conversations, c.Rounds, c.Seconds, c.LoadAverage, c.Commit)
	c.Fdatasync.Write(w, "fdatasync 256 B")
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "\nserver\tbefore the ack\tmessages/s\trange\tCPU us\tclient us\tack p50 ms\tp99 ms")
	for _, r := range c.Servers {
		fmt.Fprintf(table, "%s\t%s\t%.0f\t%s\t%.0f\t%.0f\t%.2f\t%.2f\n", r.Name, r.Stores, r.Rate,
			measure.Spread(r.Rounds, "%.0f", func(r *Result) float64 { return r.Rate }), r.ServerCPU, r.ClientCPU, r.Ack.P50, r.Ack.P99)
	}
	fmt.Fprintf(table, "\nserver\t%s to it: rate\tCPU\tp99\tit to the %s: rate\tCPU\tp99\n", c.Servers[0].Name, c.Servers[1].Name)
	for _, r := range c.Servers {
		e, f := r.EngineToServer, r.OfFloor
		fmt.Fprintf(table, "%s\t%.3g\t%.3g\t%.3g\t%.3g\t%.3g\t%.3g\n", r.Name, e.Rate, e.CPU, e.AckP99, f.Rate, f.CPU, f.AckP99)
	}
	_ = table.Flush()
	for _, r := range c.Servers {
		if r.Cold > 0 {
			fmt.Fprintf(w, "%s: %d conversations of all rounds had fewer than %d messages when the warm-up reached its limit\n", r.Name, r.Cold, warmMessages)
		}
		if r.Faults > 0 {
			fmt.Fprintf(w, "%s: %d faults, so its figures do not count. The first: %s\n", r.Name, r.Faults, r.FirstFault)
		}
	}
}
