package report_test

import (
	"iter"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"google.golang.org/protobuf/proto"
	"pgregory.net/rapid"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	figures "parley/engine/report"
	"parley/index/report"
)

var firstDay = time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)

// agentLog is a shard with one agent. It implements feed.Pinned.
type agentLog struct {
	agent  id.Ref
	events []journal.Event
}

func (l *agentLog) write(at time.Time, body *agt.Event) event.Event {
	e := event.Event{Seq: l.Index() + 1, At: at, Body: body}
	data, _ := event.Encode(&e)
	l.events = append(l.events, journal.Event{Seq: e.Seq, Data: data})
	return e
}

func (l *agentLog) Index() uint64 { return uint64(len(l.events)) }

func (l *agentLog) Entities(kind id.Kind) iter.Seq2[id.Ref, error] {
	return func(yield func(id.Ref, error) bool) {
		if kind == id.Agent {
			yield(l.agent, nil)
		}
	}
}

func (l *agentLog) Events(_ id.Ref, from uint64, _ int) ([]journal.Event, error) {
	return l.events[from-1:], nil
}

// openOccupancy returns an index, and the cluster version that it reads.
func openOccupancy(t testing.TB, fs vfs.FS, c *centre.Config, now func() time.Time) (*report.Index, *uint32) {
	t.Helper()
	version := uint32(feed.Version)
	x, err := report.Open(report.Options{Dir: t.TempDir(), FS: fs, Config: func() *centre.Config { return c }, Now: now, ClusterVersion: func() uint32 { return version }})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = x.Close() })
	return x, &version
}

func presenceSet(p agt.Presence) *agt.Event {
	return &agt.Event{Body: &agt.Event_PresenceSet{PresenceSet: &agt.PresenceSet{Presence: p}}}
}

// Occupancy is the same as a count minute by minute and as the recount, wherever a report begins in a long log.
func TestOccupancy(t *testing.T) {
	marta := agents[0]
	l := &agentLog{agent: id.Ref{Kind: id.Agent, ID: marta}}
	var events []event.Event
	var busy, working []bool // in each minute
	at := func(minute int) time.Time { return firstDay.Add(time.Duration(minute) * time.Minute) }
	add := func(body *agt.Event) { events = append(events, l.write(at(len(busy)), body)) }
	x, version := openOccupancy(t, vfs.NewMem(), config, func() time.Time { return at(len(busy)) })
	presence, chats := agt.Presence_OFFLINE, map[int]bool{} // by the minute of their end
	wrapUp, applied := false, 0
	reservation := func(minute int) []byte { return id.ID{1, byte(minute), byte(minute >> 8)}.Bytes() }
	for minute := range 10 * 24 * 60 {
		if wrapUp {
			add(&agt.Event{Body: &agt.Event_WrapUpEnded{WrapUpEnded: &agt.EndWrapUp{Conversation: marta.Bytes()}}})
			wrapUp = false
		}
		if minute%997 == 0 {
			presence = []agt.Presence{agt.Presence_ACCEPTING, agt.Presence_BREAK, agt.Presence_ACCEPTING, agt.Presence_OFFLINE}[minute/997%4]
			if presence == agt.Presence_OFFLINE {
				add(&agt.Event{Body: &agt.Event_WentOffline{WentOffline: &agt.WentOffline{}}})
			} else {
				add(presenceSet(presence))
			}
		}
		if end := minute + 9; minute%13 < 3 { // a ticket, an offer that lapses, or a chat; every 39 minutes two chats at once
			kind := minute % 3
			add(&agt.Event{Body: &agt.Event_Reserved{Reserved: &agt.Reserved{R: reservation(end), Ticket: kind == 0 && minute%39 > 0}}})
			if kind != 1 {
				add(&agt.Event{Body: &agt.Event_Confirmed{Confirmed: &agt.Confirmed{R: reservation(end)}}})
			}
			if kind == 2 || minute%39 == 0 {
				chats[end] = true
			}
		}
		if minute >= 9 && (minute-9)%13 < 3 {
			released := &agt.Released{R: reservation(minute)}
			if chats[minute] && minute%2 == 0 { // a minute of wrap-up follows
				released.WrapUp, wrapUp = &agt.WrapUp{Conversation: marta.Bytes()}, true
			}
			add(&agt.Event{Body: &agt.Event_Released{Released: released}})
			delete(chats, minute)
		}
		has := (len(chats) > 0 || wrapUp) && presence != agt.Presence_OFFLINE
		busy, working = append(busy, has), append(working, has || presence == agt.Presence_ACCEPTING)
		var err error
		switch day := minute / (24 * 60); {
		case minute%7 > 0:
			continue
		case day < 2: // the cluster has no feed yet
			*version = feed.Version - 1
			err = x.Reset(1, l)
		case day == 6 && minute%700 == 0:
			*version = feed.Version
			err = x.Reset(1, l)
		default:
			err = x.Apply(1, l.Index(), []feed.Change{{Entity: l.agent, Events: l.events[applied:]}})
		}
		if applied = len(l.events); err != nil {
			t.Fatal(err)
		}
	}
	if err := x.Apply(1, l.Index(), []feed.Change{{Entity: l.agent, Events: l.events[applied:]}}); err != nil {
		t.Fatal(err)
	}
	recounted := map[id.ID]*figures.Timeline{marta: figures.RecountTimeline(events)}
	rapid.Check(t, func(t *rapid.T) {
		since := rapid.IntRange(0, len(busy)).Draw(t, "since")
		middle, until := since+rapid.IntRange(1, 600).Draw(t, "first"), since+rapid.IntRange(601, 2000).Draw(t, "both")
		bounds := []int{since, middle, until}
		q := &figures.Query{Metric: "occupancy", Viewer: supervisor.Bytes(), Shards: []uint32{1},
			Bounds: []int64{at(since).UnixMilli(), at(middle).UnixMilli(), at(until).UnixMilli()}}
		got, err := x.Report(t.Context(), q)
		if err != nil {
			t.Fatal(err)
		}
		want := figures.CountTimelines(q, figures.Scope{Config: config}, recounted, at(len(busy)).UnixMilli())
		if want.Shards = q.Shards; !proto.Equal(got, want) {
			t.Fatalf("got %v, and the recount says %v", got, want)
		}
		for n := range 2 {
			var count, of uint64
			for minute := bounds[n]; minute < min(bounds[n+1], len(busy)); minute++ {
				if busy[minute] {
					count += 60_000
				}
				if working[minute] {
					of += 60_000
				}
			}
			row := &figures.Row{}
			for _, r := range got.Rows {
				if r.From == at(bounds[n]).UnixMilli() {
					row = r
				}
			}
			if row.Count != count || row.Of != of {
				t.Fatalf("interval %d: %d of %d ms, want %d of %d", n, row.Count, row.Of, count, of)
			}
		}
	})
}

// The timelines of a shard are neighbours in the store, and end on different days.
func TestOccupancyOfSeveralAgentsIsThatOfTheRecount(t *testing.T) {
	const days = 4
	m, now := newMadeCentre(1, 2, 6), firstDay.AddDate(0, 0, days)
	x, _ := openOccupancy(t, vfs.NewMem(), m.config, func() time.Time { return now })
	recounted := map[id.ID]*figures.Timeline{}
	for n, worked := range []int{days, 1, 3, 1, days, 2} {
		l := m.shifts(worked)
		l.ref = id.Ref{Kind: id.Agent, ID: madeID(madeAgent, n)}
		recounted[l.ref.ID] = figures.RecountTimeline(l.events)
		must(t, x.Apply(1, 1, []feed.Change{l.change(0, len(l.events))}))
	}
	rapid.Check(t, func(t *rapid.T) {
		minutes := rapid.SliceOfNDistinct(rapid.Int64Range(0, days*24*60), 2, 6, rapid.ID).Draw(t, "bounds")
		q := &figures.Query{Metric: "occupancy", By: figures.By_AGENT, Viewer: supervisor.Bytes(), Shards: []uint32{1}}
		for _, minute := range slices.Sorted(slices.Values(minutes)) {
			q.Bounds = append(q.Bounds, firstDay.UnixMilli()+minute*60_000)
		}
		got, err := x.Report(t.Context(), q)
		want := figures.CountTimelines(q, figures.Scope{Config: m.config}, recounted, now.UnixMilli())
		want.Shards = q.Shards
		if err != nil || !proto.Equal(got, want) {
			t.Fatalf("got %v, %v, and the recount says %v", got, err, want)
		}
	})
}

func TestNoTimeCountsTwiceAfterAClockWasSetBack(t *testing.T) {
	l := &agentLog{agent: id.Ref{Kind: id.Agent, ID: agents[0]}}
	for n, minute := range []time.Duration{0, 30, 20, 40} {
		l.write(firstDay.Add(minute*time.Minute), presenceSet([]agt.Presence{agt.Presence_ACCEPTING, agt.Presence_BREAK}[n%2]))
	}
	now := firstDay.Add(time.Hour)
	x, _ := openOccupancy(t, vfs.NewMem(), config, func() time.Time { return now })
	must(t, x.Reset(1, l))
	got, err := x.Report(t.Context(), &figures.Query{Metric: "occupancy", Viewer: supervisor.Bytes(), Shards: []uint32{1}, Bounds: []int64{0, now.UnixMilli()}})
	if err != nil || len(got.Rows) != 1 || got.Rows[0].Of != 40*60_000 {
		t.Errorf("got %v, %v; want 40 minutes", got, err)
	}
}
