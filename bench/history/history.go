// Package history writes the past of a large centre, and measures lists, searches and reports about it.
package history

import (
	"context"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"parley/bench/measure"
	"parley/bench/people"
	"parley/bench/reporting"
	"parley/client"
	"parley/gateway/protocol"
)

// Scenario measures the list, the full-text search and the reports of a server that has many conversations.
type Scenario struct {
	URL           string
	Token         string            // of a supervisor who may see all of them
	Conversations int               // on the server; the measurement begins when the list and the search have all of them
	Corpus        []people.Dialogue // from which they were made: their words are searched for
	Until         time.Time         // the conversations began evenly in Span before this time
	Span          time.Duration
	Queries       int // of each kind
	Commit        string
	Settings      reporting.Settings // for the report
	Progress      measure.Progress

	// MeasureLoad and MeasureRush need these two as well.
	Supervisors []string // tokens
	Scope       ReportScope
}

// Target is the longest time that a page may take at the 99th percentile, in milliseconds.
const Target = 100.0

// ReportTarget is the same for a report, and for a list that reads all conversations.
const ReportTarget = 2000.0

// Report is the result, as --json writes it.
type Report struct {
	Scenario      string             `json:"scenario"`
	Settings      reporting.Settings `json:"settings"`
	Conversations int                `json:"conversations"`
	FillSeconds   float64            `json:"fill_seconds"`   // to write them
	IndexSeconds  float64            `json:"index_seconds"`  // from then until the list had all of them
	SearchSeconds float64            `json:"search_seconds"` // from then until the search had all that have ended
	TextBytes     int64              `json:"text_bytes"`     // of all messages; 0 if an earlier run has written them
	SearchBytes   int64              `json:"search_bytes"`   // of the files of the search index
	Queries       []Query            `json:"queries"`
	StartEmpty    Start              `json:"start_empty"` // of a node without conversations
	StartFilled   Start              `json:"start_filled"`
	StartKilled   Start              `json:"start_killed"` // of a process, after the last one was killed
	Growth        []Footprint        `json:"growth"`       // with a tenth of the conversations, and with all
	Commit        string             `json:"commit"`
	LoadAverage   float64            `json:"load_average"`
	Started       time.Time          `json:"started"`

	Agents     int                   `json:"agents"` // with supervisors and administrators
	Queues     int                   `json:"queues"`
	Period     protocol.ReportPeriod `json:"period"`      // of all reports: the whole days of the history, in UTC
	IndexBytes map[string]int64      `json:"index_bytes"` // of the files of each index, after a stop
	Loads      []LoadTimes           `json:"report_loads"`
	Rush       *OverviewRush         `json:"overview_rush,omitempty"`
	DuckDB     *DuckDBReport         `json:"duckdb,omitempty"`
}

// Start is the start of a node, in seconds.
type Start struct {
	Ready float64 `json:"ready_seconds"` // until it accepts clients
	CPU   float64 `json:"cpu_seconds"`   // in that time
	List  float64 `json:"list_seconds"`  // until the list has all conversations
}

// Query is one kind of query.
type Query struct {
	Name   string            `json:"name"`
	Count  int               `json:"count"`
	Total  int               `json:"total"` // conversations that the last one selected
	Page   measure.Quantiles `json:"page_ms"`
	CPU    float64           `json:"cpu_ms"` // for each query, of the whole process
	Target float64           `json:"target_ms"`
}

// Run waits until list and search have all conversations, and measures queries. An error means that nothing could be measured.
func (h Scenario) Run(ctx context.Context) (*Report, error) {
	rep := &Report{Scenario: "history", Conversations: h.Conversations, Commit: h.Commit, Settings: h.Settings, Started: time.Now().UTC()}
	conn, err := client.Dial(ctx, h.URL, protocol.Hello{Role: "agent", Token: h.Token}, nil, func(client.Frame) {})
	if err != nil {
		return nil, fmt.Errorf("connect: %w", err)
	}
	defer conn.Close()
	list := listOn(ctx, conn)
	if err := h.complete(ctx, list); err != nil {
		return nil, err
	}
	rep.IndexSeconds = time.Since(rep.Started).Seconds()
	found := searchOn(ctx, conn)
	if err := h.searchable(ctx, found); err != nil {
		return nil, err
	}
	rep.SearchSeconds = time.Since(rep.Started).Seconds()
	if rep.Period, err = daysOf(list); err != nil {
		return nil, err
	}
	if err := h.reported(ctx, conn, rep.Period); err != nil {
		return nil, err
	}
	if rep.Queries, err = h.measureLists(slices.Concat(pages, dearer), list); err != nil {
		return nil, err
	}
	for _, kind := range searches {
		q, err := h.measureSearch(kind.name, kind.query, found)
		if err != nil {
			return nil, fmt.Errorf("search, %s: %w", kind.name, err)
		}
		rep.Queries = append(rep.Queries, q)
	}
	for _, q := range figures {
		q.Since, q.Until = rep.Period.Since, rep.Period.Until
		measured, err := h.measureReport(ctx, conn, q)
		if err != nil {
			return nil, fmt.Errorf("report, %s: %w", q.Metric, err)
		}
		rep.Queries = append(rep.Queries, measured)
	}
	rep.LoadAverage = measure.LoadAverage()
	return rep, nil
}

// AwaitList returns when the list has all conversations.
func (h Scenario) AwaitList(ctx context.Context) error {
	return h.connected(ctx, func(conn *client.Conn) error { return h.complete(ctx, listOn(ctx, conn)) })
}

// AwaitIndexes returns when the search has them too.
func (h Scenario) AwaitIndexes(ctx context.Context) error {
	if err := h.AwaitList(ctx); err != nil {
		return err
	}
	return h.connected(ctx, func(conn *client.Conn) error { return h.searchable(ctx, searchOn(ctx, conn)) })
}

func (h Scenario) connected(ctx context.Context, use func(*client.Conn) error) error {
	conn, err := client.Dial(ctx, h.URL, protocol.Hello{Role: "agent", Token: h.Token}, nil, func(client.Frame) {})
	if err != nil {
		return fmt.Errorf("connect: %w", err)
	}
	defer conn.Close()
	return use(conn)
}

func listOn(ctx context.Context, conn *client.Conn) lister {
	return func(q protocol.List) (ok protocol.ListOK, err error) {
		err = conn.Do(ctx, "list", q, &ok)
		return ok, err
	}
}

func searchOn(ctx context.Context, conn *client.Conn) func(query string) (protocol.SearchOK, error) {
	return func(query string) (ok protocol.SearchOK, err error) {
		err = conn.Do(ctx, "search", protocol.Search{Query: query}, &ok)
		return ok, err
	}
}

// timed measures so many calls of ask, which returns how many conversations it has selected.
func (h Scenario) timed(name string, count int, target float64, ask func() (int, error)) (Query, error) {
	q, took, cpu := Query{Name: name, Count: count, Target: target}, measure.NewLatencies(), measure.OwnCPU()
	for n := range count {
		began := time.Now()
		total, err := ask()
		if err != nil {
			return q, err
		}
		took.Add(time.Since(began))
		q.Total = total
		h.Progress(name, n+1, count)
	}
	q.Page, q.CPU = took.Quantiles(), float64((measure.OwnCPU()-cpu).Milliseconds())/float64(count)
	return q, nil
}

// figures are the kinds of reports that are measured.
var figures = []protocol.Report{
	{Metric: "volume", Interval: "day"},
	{Metric: "service_level", By: "hour"},
	{Metric: "first_response", By: "inbox", Interval: "week"},
	{Metric: "handling", By: "label", Conversations: 50},
}

// measureReport asks for a figure a tenth as often as for a page.
func (h Scenario) measureReport(ctx context.Context, conn *client.Conn, q protocol.Report) (Query, error) {
	return h.timed(q.Metric, (h.Queries+9)/10, ReportTarget, func() (total int, err error) {
		var ok protocol.ReportOK
		err = conn.Do(ctx, "report", q, &ok)
		for _, r := range ok.Rows {
			total += int(r.Count)
		}
		return total, err
	})
}

type lister func(protocol.List) (protocol.ListOK, error)

// complete waits until the list has all conversations.
func (h Scenario) complete(ctx context.Context, list lister) error {
	return h.until(ctx, "reading the log", h.Conversations, func() (int, bool, error) {
		ok, err := list(protocol.List{})
		return ok.Total, ok.Partial, err
	})
}

// daysOf returns the whole days in UTC on which the conversations began or may have ended. It asks the list, because
// an earlier run may have written them.
func daysOf(list lister) (protocol.ReportPeriod, error) {
	var starts []int64
	for _, descending := range []bool{false, true} {
		page, err := list(protocol.List{Column: "started", Descending: descending, CountLimit: 1})
		if err != nil {
			return protocol.ReportPeriod{}, fmt.Errorf("list: %w", err)
		}
		starts = append(starts, page.Rows[0].StartedAt)
	}
	day := (24 * time.Hour).Milliseconds()
	first, last := slices.Min(starts), slices.Max(starts)+PastMargin.Milliseconds()
	return protocol.ReportPeriod{Since: first / day * day, Until: (last/day + 1) * day}, nil
}

// reported waits until the reports count all conversations.
func (h Scenario) reported(ctx context.Context, conn *client.Conn, days protocol.ReportPeriod) error {
	return h.until(ctx, "indexing the reports", h.Conversations, func() (total int, partial bool, err error) {
		var ok protocol.ReportOK
		err = conn.Do(ctx, "report", protocol.Report{Metric: "volume", Since: days.Since, Until: days.Until}, &ok)
		for _, r := range ok.Rows {
			total += int(r.Count)
		}
		return total, ok.Partial, err
	})
}

// searchable waits until the index of the search has the conversations that have ended.
func (h Scenario) searchable(ctx context.Context, search func(query string) (protocol.SearchOK, error)) error {
	return h.until(ctx, "indexing the texts", h.Conversations-unfinished(h.Conversations), func() (int, bool, error) {
		ok, err := search("after:1970-01-02")
		return ok.Total, ok.Partial || ok.Missing > 0, err
	})
}

func (h Scenario) until(ctx context.Context, stage string, all int, look func() (total int, partial bool, err error)) error {
	again := time.NewTicker(200 * time.Millisecond)
	defer again.Stop()
	for {
		total, partial, err := look()
		if err != nil {
			return err
		}
		h.Progress(stage, min(total, all), all)
		if !partial && total >= all {
			return nil
		}
		select {
		case <-again.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// searches are the kinds of searches that people make, by the words of a message.
var searches = []struct {
	name  string
	query func(words []string) string
}{
	{"a word", func(w []string) string { return w[0] + " " }},
	{"two words", func(w []string) string { return w[0] + " " + w[len(w)-1] + " " }},
	{"while typing", func(w []string) string { return string([]rune(w[0])[:3]) }},
	{"with filters", func(w []string) string { return w[0] + " status:closed from:customer" }},
}

func (h Scenario) measureSearch(name string, query func([]string) string, search func(string) (protocol.SearchOK, error)) (Query, error) {
	dice := rand.New(rand.NewPCG(2, 2))
	return h.timed(name, h.Queries, Target, func() (int, error) {
		var words []string
		for len(words) == 0 {
			turns := h.Corpus[dice.IntN(len(h.Corpus))].Turns
			words = strings.FieldsFunc(turns[dice.IntN(len(turns))].Text, func(r rune) bool { return !unicode.IsLetter(r) })
			words = slices.DeleteFunc(words, func(w string) bool { return utf8.RuneCountInString(w) < 4 })
		}
		ok, err := search(query(words))
		return ok.Total, err
	})
}

// OK reports whether all targets were met.
func (r *Report) OK() bool {
	return r.Rush.OK() &&
		!slices.ContainsFunc(r.Queries, func(q Query) bool { return q.Page.P99 >= q.Target }) &&
		!slices.ContainsFunc(r.Loads, func(l LoadTimes) bool { return !l.OK() })
}

// Write prints the report for people.
func (r *Report) Write(w io.Writer) {
	fmt.Fprintf(w, "%s: %d conversations, written in %.1f s, in the list %.1f s later, load %.2f, commit %s\n",
		r.Settings.Heading(r.Scenario), r.Conversations, r.FillSeconds, r.IndexSeconds, r.LoadAverage, r.Commit)
	fmt.Fprintf(w, "  centre: %d agents in %d queues\n  indexes on disk:", r.Agents, r.Queues)
	var all int64
	for _, name := range slices.Sorted(maps.Keys(r.IndexBytes)) {
		fmt.Fprintf(w, " %s %.1f MB,", name, float64(r.IndexBytes[name])/1e6)
		all += r.IndexBytes[name]
	}
	fmt.Fprintf(w, " together %.1f MB\n", float64(all)/1e6)
	fmt.Fprintf(w, "  search index: complete after %.1f s, %.1f MB", r.SearchSeconds, float64(r.SearchBytes)/1e6)
	if r.TextBytes > 0 {
		fmt.Fprintf(w, ", %.2f times the text", float64(r.SearchBytes)/float64(r.TextBytes))
	}
	fmt.Fprintf(w, "\n  start: ready after %.2f s (CPU %.2f s), the list after %.2f s; without conversations ready after %.2f s (CPU %.2f s)\n",
		r.StartFilled.Ready, r.StartFilled.CPU, r.StartFilled.List, r.StartEmpty.Ready, r.StartEmpty.CPU)
	fmt.Fprintf(w, "  after kill -9: ready after %.2f s (CPU %.2f s), the list after %.2f s\n", r.StartKilled.Ready, r.StartKilled.CPU, r.StartKilled.List)
	writeGrowth(w, r.Growth)
	fmt.Fprintln(w, "  time from the request to its page of 50 or its report, over one WebSocket:")
	for _, q := range r.Queries {
		fmt.Fprintf(w, "  %-15s p50 %.2f  p99 %.2f  p99.9 %.2f  CPU %.1f ms (%d queries, %d conversations selected)\n", q.Name, q.Page.P50, q.Page.P99, q.Page.P999, q.CPU, q.Count, q.Total)
	}
	fmt.Fprintln(w, "  time until the last answer about all conversations, "+
		"the first after a start, with the server's CPU time:")
	for _, l := range r.Loads {
		l.write(w)
	}
	r.Rush.write(w)
	r.DuckDB.write(w)
	if r.OK() {
		fmt.Fprintf(w, "  each kind of page takes less than %.0f ms at the 99th percentile, and each report and each list that reads the whole history less than %.0f ms\n", Target, ReportTarget)
	}
}
