package report_test

import (
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"pgregory.net/rapid"

	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	figures "parley/engine/report"
	"parley/index/report"
)

// Occupancy is the same as a count minute by minute, wherever a report begins in a long log.
func TestOccupancy(t *testing.T) {
	ines, marta, start := id.ID{1}, id.ID{2}, time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)
	config := &centre.Config{Agents: map[id.ID]*centre.Agent{ines: {Role: centre.Role_SUPERVISOR}, marta: {Role: centre.Role_AGENT}}}
	var log []journal.Event
	var busy, working []bool // in each minute
	add := func(body *agt.Event) {
		e := event.Event{Seq: uint64(len(log) + 1), At: start.Add(time.Duration(len(busy)) * time.Minute), Body: body}
		data, _ := event.Encode(&e)
		log = append(log, journal.Event{Seq: e.Seq, Data: data})
	}
	presence, chats := agt.Presence_OFFLINE, map[int]bool{} // by the minute of their end
	wrapUp := false
	reservation := func(minute int) []byte { return id.ID{1, byte(minute), byte(minute >> 8)}.Bytes() }
	for minute := range 10 * 24 * 60 {
		if wrapUp {
			add(&agt.Event{Body: &agt.Event_WrapUpEnded{WrapUpEnded: &agt.EndWrapUp{Conversation: marta.Bytes()}}})
			wrapUp = false
		}
		if minute%997 == 0 { // so rarely that there are pages without a change
			presence = []agt.Presence{agt.Presence_ACCEPTING, agt.Presence_BREAK, agt.Presence_ACCEPTING, agt.Presence_OFFLINE}[minute/997%4]
			if presence == agt.Presence_OFFLINE {
				add(&agt.Event{Body: &agt.Event_WentOffline{WentOffline: &agt.WentOffline{}}})
			} else {
				add(&agt.Event{Body: &agt.Event_PresenceSet{PresenceSet: &agt.PresenceSet{Presence: presence}}})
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
	}
	at := func(minute int) time.Time { return start.Add(time.Duration(minute) * time.Minute) }
	x, err := report.Open(report.Options{Dir: "reports", FS: vfs.NewMem(), Config: func() *centre.Config { return config },
		Now: func() time.Time { return at(len(busy)) }, Shards: func() uint16 { return 2 },
		Events: func(_ uint16, e id.Ref, from uint64, limit int) ([]journal.Event, error) {
			if e.ID != marta {
				return nil, nil
			}
			rest := log[min(int(from)-1, len(log)):]
			return rest[:min(limit, len(rest))], nil
		}})
	if err != nil {
		t.Fatal(err)
	}
	defer x.Close()
	rapid.Check(t, func(t *rapid.T) {
		since := rapid.IntRange(0, len(busy)).Draw(t, "since")
		middle, until := since+rapid.IntRange(1, 600).Draw(t, "first"), since+rapid.IntRange(601, 2000).Draw(t, "both")
		bounds := []int{since, middle, until}
		got, err := x.Report(t.Context(), &figures.Query{Metric: "occupancy", Viewer: ines.Bytes(), Shards: []uint32{1},
			Bounds: []int64{at(since).UnixMilli(), at(middle).UnixMilli(), at(until).UnixMilli()}})
		if err != nil {
			t.Fatal(err)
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
