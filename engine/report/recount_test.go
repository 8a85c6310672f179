package report_test

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"pgregory.net/rapid"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/report"
)

const start = int64(1_764_000_000_000)

var (
	sales, support = id.ID{0: 1, 15: 1}, id.ID{0: 1, 15: 2}
	ana, bo        = id.ID{0: 2, 15: 1}, id.ID{0: 2, 15: 2}
	customer       = event.Customer(id.ID{0: 3})
)

// log is the events of a conversation.
type log struct {
	events []event.Event
	now    int64
	pub    uint64
}

func newLog() *log { return &log{now: start} }

// after adds an event some seconds after the one before it.
func (l *log) after(seconds int64, by event.Author, body *conv.Event) *log {
	l.now += seconds * 1000
	e := event.Event{Seq: uint64(len(l.events) + 1), At: time.UnixMilli(l.now).UTC(), By: by, Body: body}
	isPrivate := body.GetPosted().GetNote() || body.GetRatingRequest() != nil
	if !isPrivate && body.GetQueued() == nil && body.GetLabelled() == nil && body.GetTransferred() == nil {
		l.pub++
		e.Pub = l.pub
	}
	l.events = append(l.events, e)
	return l
}

func started() *conv.Event {
	return &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: sales.Bytes(), Topic: "order", Style: centre.Style_LIVE_RETURN}}}
}
func queued(q id.ID) *conv.Event {
	return &conv.Event{Body: &conv.Event_Queued{Queued: &conv.Queued{Queue: q.Bytes()}}}
}
func assigned(a id.ID) *conv.Event {
	return &conv.Event{Body: &conv.Event_Assigned{Assigned: &conv.Assigned{R: []byte{1}, Agent: a.Bytes()}}}
}
func posted(note bool) *conv.Event {
	return &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "x", Note: note}}}
}
func resolved() *conv.Event {
	return &conv.Event{Body: &conv.Event_Resolved{Resolved: &conv.Resolved{}}}
}
func resolvedAfterUndo(ms int64) *conv.Event {
	return &conv.Event{Body: &conv.Event_Resolved{Resolved: &conv.Resolved{UndoMs: ms}}}
}
func closed() *conv.Event { return &conv.Event{Body: &conv.Event_Closed{Closed: &conv.Closed{}}} }
func reopened(byCustomer bool) *conv.Event {
	return &conv.Event{Body: &conv.Event_Reopened{Reopened: &conv.Reopened{ByCustomer: byCustomer}}}
}
func unassigned() *conv.Event {
	return &conv.Event{Body: &conv.Event_Unassigned{Unassigned: &conv.Unassigned{}}}
}
func kindSet(k conv.Kind) *conv.Event {
	return &conv.Event{Body: &conv.Event_KindSet{KindSet: &conv.KindSet{Kind: k, Style: centre.Style_LIVE}}}
}
func rated(score int32) *conv.Event {
	return &conv.Event{Body: &conv.Event_Rated{Rated: &conv.Rated{Score: score}}}
}

// measure returns the measurements of the index, sorted as those of a recount.
func measure(events []event.Event) (out []*report.Measurement, labels [][]byte) {
	var p report.Progress
	var ledger report.Ledger
	for i := range events {
		p.Apply(&events[i])
		ledger.Apply(&events[i])
	}
	return sorted(ledger.Measurements()), p.Labels
}

func sorted(all []*report.Measurement) []*report.Measurement {
	slices.SortFunc(all, func(a, b *report.Measurement) int {
		return cmp.Or(cmp.Compare(a.Seq, b.Seq), cmp.Compare(a.Kind, b.Kind))
	})
	return all
}

// same compares the index with the recount and returns the measurements.
func same(t interface {
	Helper()
	Fatalf(string, ...any)
}, l *log) []*report.Measurement {
	t.Helper()
	got, labels := measure(l.events)
	want, wantLabels := report.Recount(l.events)
	if !slices.EqualFunc(got, sorted(want), func(a, b *report.Measurement) bool { return proto.Equal(a, b) }) {
		t.Fatalf("measured %v\nthe recount says %v\nof %v", got, want, l.events)
	}
	if !slices.Equal(id.ListFromBytes(labels), wantLabels) {
		t.Fatalf("labels %x, the recount says %v", labels, wantLabels)
	}
	return got
}

// seconds returns the values of one kind.
func seconds(all []*report.Measurement, k report.Kind) (out []int64) {
	for _, m := range all {
		if m.Kind == k {
			out = append(out, m.Value/1000)
		}
	}
	return out
}

// Mistakes that other products are known for.
func TestKnownMistakes(t *testing.T) {
	bot := event.Author{Kind: event.Actor_BOT, ID: id.ID{0: 9}}
	ticket := func(by event.Author) *log {
		start := started()
		start.GetStarted().Kind = conv.Kind_KIND_TICKET
		return newLog().after(0, by, start).after(0, by, queued(sales))
	}
	for _, c := range []struct {
		name string
		log  *log
		kind report.Kind
		own  bool // the agent's part
		want []int64
	}{
		{"a bot is no first response", newLog().after(0, customer, started()).after(5, bot, posted(false)).after(5, bot, queued(sales)).
			after(20, event.System, assigned(ana)).after(10, event.Agent(ana), posted(false)), report.Kind_RESPONDED, false, []int64{30}},
		{"a note is no first response", newLog().after(0, customer, started()).after(0, customer, queued(sales)).
			after(20, event.System, assigned(ana)).after(10, event.Agent(ana), posted(true)).after(10, event.Agent(ana), posted(false)), report.Kind_RESPONDED, false, []int64{40}},
		{"agents are not charged for the time before their assignment", newLog().after(0, customer, started()).after(0, customer, queued(sales)).
			after(600, event.System, assigned(ana)).after(10, event.Agent(ana), posted(false)), report.Kind_RESPONDED, true, []int64{10}},
		{"nor for that of the agent before them", newLog().after(0, customer, started()).after(0, customer, queued(sales)).
			after(60, event.System, assigned(ana)).after(300, event.System, assigned(bo)).after(10, event.Agent(bo), posted(false)), report.Kind_RESPONDED, true, []int64{10}},
		{"a reopened conversation is not measured from its creation", newLog().after(0, customer, started()).after(0, customer, queued(sales)).
			after(10, event.System, assigned(ana)).after(50, event.Agent(ana), resolved()).after(86_400, customer, reopened(true)).
			after(5, event.System, assigned(ana)).after(25, event.Agent(ana), resolved()), report.Kind_ENDED, false, []int64{60, 30}},
		{"the time while nobody had it is not handling time", newLog().after(0, customer, started()).after(0, customer, queued(sales)).
			after(10, event.System, assigned(ana)).after(50, event.Agent(ana), unassigned()).after(0, event.Agent(ana), queued(sales)).
			after(900, event.System, assigned(bo)).after(30, event.Agent(bo), resolved()), report.Kind_HELD, false, []int64{50, 30}},
		{"an agent who left it to the queue does not make it answered twice", newLog().after(0, customer, started()).after(0, customer, queued(sales)).
			after(10, event.System, assigned(ana)).after(50, event.Agent(ana), unassigned()).after(0, event.Agent(ana), queued(support)).
			after(900, event.System, assigned(bo)), report.Kind_ANSWERED, false, []int64{10}},
		{"closing what is resolved does not end it twice", newLog().after(0, customer, started()).after(0, customer, queued(sales)).
			after(10, event.System, assigned(ana)).after(50, event.Agent(ana), resolved()).after(3600, event.System, closed()), report.Kind_ENDED, false, []int64{60}},
		{"a chat does not wait from the time when it was a ticket", newLog().after(0, customer, started()).after(0, customer, queued(sales)).
			after(60, customer, kindSet(conv.Kind_KIND_TICKET)).after(0, customer, queued(sales)).after(3*86_400, customer, kindSet(conv.Kind_KIND_LIVE)).
			after(0, customer, queued(sales)).after(20, event.System, assigned(ana)), report.Kind_ANSWERED, false, []int64{20}},
		{"a ticket has one first reply, which is no note and no automatic one", ticket(customer).
			after(1, event.System, posted(false)).after(99, event.Agent(ana), posted(true)).
			after(500, event.Agent(ana), posted(false)).after(5, event.Agent(ana), resolved()).
			after(60, customer, reopened(true)).after(5, event.Agent(bo), posted(false)),
			report.Kind_TICKET_REPLIED, false, []int64{600}},
		{"an agent's own ticket has none", ticket(event.Agent(ana)).after(0, event.Agent(ana), posted(false)),
			report.Kind_TICKET_REPLIED, false, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			all := same(t, c.log)
			if c.own {
				for _, m := range all {
					m.Value = m.Own
				}
			}
			if got := seconds(all, c.kind); !slices.Equal(got, c.want) {
				t.Errorf("%v s, want %v", got, c.want)
			}
		})
	}
}

func TestTheTimeForUndoingIsNoWork(t *testing.T) {
	all := same(t, newLog().after(0, customer, started()).after(0, customer, queued(sales)).
		after(5, event.System, assigned(ana)).after(70, event.Agent(ana), resolvedAfterUndo(10_000)))
	held, ended := seconds(all, report.Kind_HELD), seconds(all, report.Kind_ENDED)
	if !slices.Equal(held, []int64{60}) || !slices.Equal(ended, []int64{65}) {
		t.Errorf("handled for %v s and resolved after %v s, want 60 and 65", held, ended)
	}
}

// The length counts what customer and agents wrote to each other, also a message that was deleted since. A reopened conversation counts anew.
func TestLengthInMessages(t *testing.T) {
	l := newLog().after(0, customer, started()).after(0, customer, posted(false)).after(0, customer, queued(sales)).after(5, event.System, assigned(ana)).
		after(5, event.Agent(ana), posted(true)).after(5, event.Agent(ana), posted(false)).after(5, customer, posted(false)).after(5, event.Agent(ana), resolved()).
		after(60, customer, reopened(true)).after(0, customer, posted(false)).after(5, event.System, assigned(ana)).after(5, event.Agent(ana), resolved()).after(3600, event.System, closed())
	l.events[1].Body = nil
	table := report.NewTable(&report.Query{Metric: "messages", Bounds: []int64{start, l.now + 1}}, report.Scope{})
	for _, m := range same(t, l) {
		table.Add(id.ID{}, m)
	}
	if r := table.Rows()[0]; r.Count != 2 || r.Longest != 3 || r.Mean() != 2 || r.Percentile(10) != 1 {
		t.Errorf("%v, want conversations of 3 messages and of 1", r)
	}
}

// A chat that is given to an agent of another queue has waited in the first one, as on the wall. What follows counts in the second.
func TestWaitCountsWhereItWas(t *testing.T) {
	moved, given := queued(support), assigned(bo)
	moved.GetQueued().Assigning, given.GetAssigned().Queue = true, support.Bytes()
	l := newLog().after(0, customer, started()).after(0, customer, queued(sales)).after(90, event.System, moved).after(0, event.System, given).after(30, event.Agent(bo), resolved())
	got := map[report.Kind]id.ID{}
	for _, m := range same(t, l) {
		got[m.Kind] = id.FromBytes(m.Queue)
	}
	if got[report.Kind_ANSWERED] != sales || got[report.Kind_ENDED] != support {
		t.Errorf("the queues of the measurements: %v", got)
	}
}

// A rating that is changed counts once, with the last score, at the time of the first.
func TestRatingCountsOnce(t *testing.T) {
	l := newLog().after(0, customer, started()).after(0, customer, queued(sales)).after(5, event.System, assigned(ana)).after(5, event.Agent(ana), closed()).
		after(7200, customer, rated(1)).after(3600, customer, rated(3))
	for _, m := range same(t, l) {
		if m.Kind == report.Kind_RATED && (m.Value != 3 || m.At != start+7_210_000 || id.FromBytes(m.Agent) != ana) {
			t.Errorf("%v", m)
		}
	}
}

// After a take-over, the rating counts for both who have written to the customer, and once in all.
func TestRatingCountsForAllWhoWrote(t *testing.T) {
	l := newLog().after(0, customer, started()).after(0, customer, queued(sales)).after(5, event.System, assigned(ana)).after(5, event.Agent(ana), posted(false)).
		after(60, event.System, assigned(bo)).after(5, event.Agent(bo), posted(false)).after(5, event.Agent(bo), posted(false)).after(5, event.Agent(bo), closed()).after(60, customer, rated(1))
	for _, c := range []struct {
		by    report.By
		agent []byte
		want  int
	}{{report.By_NOTHING, nil, 1}, {report.By_AGENT, nil, 2}, {report.By_AGENT, bo.Bytes(), 1}} {
		table := report.NewTable(&report.Query{Metric: "satisfaction", By: c.by, Agent: c.agent, Bounds: []int64{start, start + 1_000_000}}, report.Scope{})
		for _, m := range same(t, l) {
			table.Add(id.ID{}, m)
		}
		if rows := table.Rows(); len(rows) != c.want || rows[0].Of != 1 {
			t.Errorf("%+v: %v", c, rows)
		}
	}
}

// Whatever happens in a conversation, the measurements of the index are those of the slow recount.
func TestMeasurementsAreThoseOfTheRecount(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		l, ended := newLog().after(0, customer, started()), false
		rotation := rapid.SampledFrom([]int{0, 0, 28, 34}).Draw(t, "rotation")
		for range rapid.IntRange(1, 40).Draw(t, "events") {
			agent := rapid.SampledFrom([]id.ID{ana, bo}).Draw(t, "agent")
			queue := rapid.SampledFrom([]id.ID{sales, support}).Draw(t, "queue")
			by := rapid.SampledFrom([]event.Author{customer, event.System, event.Agent(ana), event.Agent(bo), {Kind: event.Actor_BOT}, event.Program(id.ID{0: 8})}).Draw(t, "by")
			bodies := []*conv.Event{
				queued(queue), queued(queue), assigned(agent), assigned(agent), posted(false), posted(false), posted(true), resolved(), closed(), reopened(true), reopened(false), unassigned(), rated(1), rated(3),
				{Body: &conv.Event_Assigned{Assigned: &conv.Assigned{R: []byte{2}, Agent: agent.Bytes(), Queue: queue.Bytes()}}},
				{Body: &conv.Event_Assigned{Assigned: &conv.Assigned{Agent: agent.Bytes()}}},
				{Body: &conv.Event_Transferred{Transferred: &conv.Transferred{Queue: queue.Bytes()}}},
				{Body: &conv.Event_StatusSet{StatusSet: &conv.StatusSet{Status: conv.Status_PENDING}}},
				kindSet(conv.Kind_KIND_TICKET), kindSet(conv.Kind_KIND_LIVE),
				{Body: &conv.Event_Labelled{Labelled: &centre.LabelChange{Add: [][]byte{{15: byte(len(l.events))}}}}},
				{Body: &conv.Event_Queued{Queued: &conv.Queued{Queue: queue.Bytes(), Assigning: true}}},
				{Body: &conv.Event_CustomerLeft{CustomerLeft: &conv.CustomerLeft{}}},
				botAssigned(false), botAssigned(true), handedOver(conv.Handover_HANDOVER_TIMEOUT), resolvedBy(conv.CloseReason_BY_BOT),
				{Body: &conv.Event_PrioritySet{PrioritySet: &conv.PrioritySet{Priority: int32(len(l.events) % 3)}}},
				{Body: &conv.Event_TargetsSet{TargetsSet: &conv.TargetsSet{Targets: &conv.Targets{Policy: agent.Bytes()}, Results: []*conv.Clock{{Target: conv.Target_RESOLUTION, Result: conv.Result_MET}}}}},
				merged(), merged(), resolvedAgain(), reopened(false), wokenBySide(), resolvedWithForm(),
				askedVia("email"), askedVia("whatsapp"), requestFailed(), requestFailed(),
				resolutionClock(conv.Result_MISSED),
			}
			// rapid prefers low numbers, so the list is rotated to make its last events frequent too.
			body := bodies[(rotation+rapid.IntRange(0, len(bodies)-1).Draw(t, "event"))%len(bodies)]
			if ended && (body.GetQueued() != nil || len(body.GetAssigned().GetR()) > 0 || body.GetTransferred() != nil || body.GetStatusSet() != nil ||
				body.GetBotAssigned() != nil || body.GetHandedOver() != nil) {
				continue // it has to be reopened first
			}
			ended = (ended || body.GetResolved() != nil || body.GetClosed() != nil) && body.GetReopened() == nil
			l.after(rapid.Int64Range(0, 100).Draw(t, "seconds"), by, body)
		}
		same(t, l)
	})
}

// Intervals are those of the clocks in the centre's time zone, also when the clocks change, and leave no gap.
func TestIntervals(t *testing.T) {
	for _, c := range []struct {
		zone, since, until, interval string
		want                         []string // lengths
	}{
		{"Europe/Berlin", "2026-03-28T00:00:00+01:00", "2026-03-31T00:00:00+02:00", "day", []string{"24h0m0s", "23h0m0s", "24h0m0s"}},
		{"Europe/Berlin", "2026-10-24T00:00:00+02:00", "2026-10-27T00:00:00+01:00", "day", []string{"24h0m0s", "25h0m0s", "24h0m0s"}},
		{"Europe/Berlin", "2026-10-25T02:00:00+02:00", "2026-10-25T03:00:00+01:00", "hour", []string{"1h0m0s", "1h0m0s"}},
		{"Africa/Cairo", "2026-04-23T00:00:00+02:00", "2026-04-25T00:00:00+03:00", "day", []string{"24h0m0s", "23h0m0s"}},                // has no midnight
		{"America/Havana", "2026-10-31T00:00:00-04:00", "2026-11-03T00:00:00-05:00", "day", []string{"24h0m0s", "25h0m0s", "24h0m0s"}},   // has two
		{"Australia/Lord_Howe", "2026-04-05T01:00:00+11:00", "2026-04-05T03:00:00+10:30", "hour", []string{"1h0m0s", "30m0s", "1h0m0s"}}, // half an hour
		{"Asia/Kathmandu", "2026-01-01T00:10:00+05:45", "2026-01-01T00:40:00+05:45", "15m", []string{"5m0s", "15m0s", "10m0s"}},
		{"UTC", "2026-01-01T00:00:00Z", "2026-01-13T00:00:00Z", "week", []string{"96h0m0s", "168h0m0s", "24h0m0s"}},
		{"UTC", "2024-02-01T00:00:00Z", "2024-03-02T00:00:00Z", "month", []string{"696h0m0s", "24h0m0s"}},
	} {
		t.Run(fmt.Sprintf("%s %s", c.zone, c.interval), func(t *testing.T) {
			zone, err := time.LoadLocation(c.zone)
			if err != nil {
				t.Fatal(err)
			}
			since, _ := time.Parse(time.RFC3339, c.since)
			until, _ := time.Parse(time.RFC3339, c.until)
			bounds, _ := report.Bounds(since, until, c.interval, zone)
			var got []string
			for i := range bounds[1:] {
				got = append(got, (time.Duration(bounds[i+1]-bounds[i]) * time.Millisecond).String())
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("%v, want %v", got, c.want)
			}
		})
	}
}

// The clocks of Havana skip from midnight to 1:00, and time.Date answers with 23:00 of the day before.
func TestADayStartsOnItsDate(t *testing.T) {
	zone, err := time.LoadLocation("America/Havana")
	if err != nil {
		t.Fatal(err)
	}
	if got := report.DayStart(time.Date(2026, 3, 8, 22, 0, 0, 0, zone), zone).In(zone).Format(time.DateTime); got != "2026-03-08 01:00:00" {
		t.Error(got)
	}
}

// People read the same definitions as programs.
func TestDefinitionsAreDocumented(t *testing.T) {
	page, err := os.ReadFile("../../docs/reference/reports.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range append([]*report.Metric{report.Occupancy}, report.Metrics...) {
		if row := fmt.Sprintf("| %s | %s |", strings.ReplaceAll(m.Name, "_", " "), m.Means); !strings.Contains(string(page), row) {
			t.Errorf("docs/reference/reports.md has no row %s", row)
		}
	}
}
