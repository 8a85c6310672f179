package history

import (
	"context"
	"fmt"
	"io"
	"time"

	"parley/bench/measure"
	"parley/client"
	"parley/gateway/protocol"
)

// listKind is a kind of query that pages make. next returns the next query from the last one and its answer.
type listKind struct {
	name  string
	next  func(last protocol.List, page protocol.ListOK) protocol.List
	scan  bool // it may read all conversations
	exact bool // its counts have no limit
}

// consoleCountLimit is the number at which the console lets counts stop.
const consoleCountLimit = 10_000

func always(q protocol.List) func(protocol.List, protocol.ListOK) protocol.List {
	return func(protocol.List, protocol.ListOK) protocol.List { return q }
}

// pages are the kinds whose time must not depend on the number of conversations.
var pages = []listKind{
	{name: "first page", next: always(protocol.List{})},
	{name: "later pages", next: func(_ protocol.List, p protocol.ListOK) protocol.List { return protocol.List{After: behind(p)} }},
	{name: "by queue", next: func(_ protocol.List, p protocol.ListOK) protocol.List {
		return protocol.List{Queue: some(p).Queue.ID, After: behind(p)}
	}},
	{name: "by agent", next: func(last protocol.List, p protocol.ListOK) protocol.List {
		for _, r := range p.Rows {
			if r.Owner != nil {
				last.Owner = r.Owner.ID
			}
		}
		return protocol.List{Owner: last.Owner}
	}},
	{name: "by customer", next: func(last protocol.List, p protocol.ListOK) protocol.List {
		if last.Contact != "" { // a page of all conversations, to choose the next contact from
			return protocol.List{After: behind(p)}
		}
		return protocol.List{Contact: some(p).Contact}
	}},
	{name: "by time", next: func(_ protocol.List, p protocol.ListOK) protocol.List {
		return protocol.List{Until: max(0, some(p).StartedAt-time.Hour.Milliseconds())}
	}},
	{name: "closed", next: always(protocol.List{Status: "closed"})},
	{name: "unanswered", next: always(protocol.List{Status: "new", Sort: "unanswered"})},
	{name: "no match", next: always(protocol.List{Score: "fine"})},
	{name: "sorted by start", next: always(protocol.List{Column: "started"})},
}

// dearer are the kinds whose time may grow with the history.
var dearer = []listKind{
	{name: "exact counts", scan: true, exact: true, next: always(protocol.List{})},
	{name: "sorted by name", scan: true, next: always(protocol.List{Column: "name"})},
	{name: "with a text", scan: true, next: func(_ protocol.List, p protocol.ListOK) protocol.List { return protocol.List{Text: some(p).Email} }},
}

// behind returns the query for the next page, or the first one after the last.
func behind(p protocol.ListOK) string {
	if !p.More {
		return ""
	}
	return p.Rows[len(p.Rows)-1].Cursor
}

func some(p protocol.ListOK) protocol.ListRow {
	if len(p.Rows) == 0 {
		return protocol.ListRow{}
	}
	return p.Rows[len(p.Rows)/2]
}

// measureLists measures each kind; those that read all conversations a tenth as often.
func (h Scenario) measureLists(kinds []listKind, list lister) (all []Query, err error) {
	for _, kind := range kinds {
		count, target := h.Queries, Target
		if kind.scan {
			count, target = (count+9)/10, ReportTarget
		}
		q := protocol.List{CountLimit: 1}
		page, err := list(q)
		if err != nil {
			return nil, fmt.Errorf("list: %w", err)
		}
		measured, err := h.timed(kind.name, count, target, func() (_ int, err error) {
			if q = kind.next(q, page); !kind.exact {
				q.CountLimit = consoleCountLimit
			}
			page, err = list(q)
			return page.Total, err
		})
		if err != nil {
			return nil, fmt.Errorf("list, %s: %w", kind.name, err)
		}
		all = append(all, measured)
	}
	return all, nil
}

// Footprint is what a history costs a server that has started with it and has answered each kind of page.
type Footprint struct {
	Conversations int     `json:"conversations"`
	Heap          float64 `json:"heap_bytes"`     // that is in use after a collection
	Resident      int64   `json:"resident_bytes"` // with the caches, and without mapped files; on Linux only
	Page          float64 `json:"page_ms"`        // the mean of the medians of the kinds
}

// Footprint measures a server in another process, whose operations port has the address ops.
func (h Scenario) Footprint(ctx context.Context, server *measure.Child, ops string) (Footprint, error) {
	f := Footprint{Conversations: h.Conversations}
	if err := h.AwaitIndexes(ctx); err != nil {
		return f, err
	}
	var measured []Query
	if err := h.connected(ctx, func(conn *client.Conn) (err error) {
		measured, err = h.measureLists(pages, listOn(ctx, conn))
		return err
	}); err != nil {
		return f, err
	}
	for _, q := range measured {
		f.Page += q.Page.P50 / float64(len(measured))
	}
	memory, err := measure.ReadMemory(ctx, []string{ops})
	f.Heap, f.Resident = memory.Heap, measure.Kilobytes(fmt.Sprintf("/proc/%d/status", server.PID()), "RssAnon")<<10
	return f, err
}

func writeGrowth(w io.Writer, growth []Footprint) {
	for n, f := range growth {
		fmt.Fprintf(w, "  with %d conversations: heap %.1f MB, resident %.1f MB, a page %.2f ms", f.Conversations, f.Heap/1e6, float64(f.Resident)/1e6, f.Page)
		if first := growth[0]; n > 0 {
			fmt.Fprintf(w, "; %.2f, %.2f and %.2f times as much", f.Heap/first.Heap, float64(f.Resident)/float64(max(1, first.Resident)), f.Page/first.Page)
		}
		fmt.Fprintln(w)
	}
}
