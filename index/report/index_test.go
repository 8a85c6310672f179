package report_test

import (
	"context"
	"errors"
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
	"parley/engine/msg/conv"
	"parley/engine/report"
	reportindex "parley/index/report"
	"parley/internal/zone"
)

var (
	sales, support = id.ID{0: 1, 15: 1}, id.ID{0: 1, 15: 2}
	agents         = []id.ID{{0: 2, 15: 1}, {0: 2, 15: 2}}
	customer       = event.Customer(id.ID{0: 3})
	supervisor     = id.ID{0: 2, 15: 9}
	config         = (&centre.Config{Queues: map[id.ID]*centre.Queue{sales: {}, support: {}}, Agents: map[id.ID]*centre.Agent{supervisor: {Role: centre.Role_SUPERVISOR}}}).Index()
)

// centreLog is the log of one shard.
type centreLog struct {
	shard   uint16
	now     time.Time
	events  map[id.ID][]event.Event
	changes []feed.Change
}

func (l *centreLog) write(c id.ID, by event.Author, bodies ...*conv.Event) {
	for _, body := range bodies {
		e := event.Event{Seq: uint64(len(l.events[c]) + 1), At: l.now, By: by, Body: body}
		l.events[c] = append(l.events[c], e)
		data, err := event.Encode(&e)
		if err != nil {
			panic(err)
		}
		l.changes = append(l.changes, feed.Change{Index: uint64(len(l.changes) + 1), Entity: id.Ref{Kind: id.Conversation, ID: c}, Events: []journal.Event{{Seq: e.Seq, Data: data}}})
	}
}

// The log is also the state that the feed pins for Reset.
func (l *centreLog) Index() uint64 { return uint64(len(l.changes)) }

func (l *centreLog) Entities(kind id.Kind) iter.Seq2[id.Ref, error] {
	return func(yield func(id.Ref, error) bool) {
		for c := range l.events {
			if kind != id.Conversation || !yield(id.Ref{Kind: id.Conversation, ID: c}, nil) {
				return
			}
		}
	}
}

func (l *centreLog) Events(e id.Ref, from uint64, _ int) (out []journal.Event, err error) {
	for _, c := range l.changes {
		if c.Entity == e && c.Events[0].Seq >= from {
			out = append(out, c.Events...)
		}
	}
	return out, nil
}

// happen is something in a conversation: what the engine writes when it happens.
func (l *centreLog) happen(t *rapid.T, c id.ID) {
	agent := rapid.SampledFrom(agents).Draw(t, "agent")
	queue := rapid.SampledFrom([]id.ID{sales, support}).Draw(t, "queue")
	queued := &conv.Event{Body: &conv.Event_Queued{Queued: &conv.Queued{Queue: queue.Bytes()}}}
	assigned := &conv.Event{Body: &conv.Event_Assigned{Assigned: &conv.Assigned{R: []byte{1}, Agent: agent.Bytes()}}}
	written := l.events[c]
	ended := false
	for _, e := range written {
		b := e.Body.(*conv.Event)
		ended = (ended || b.GetResolved() != nil || b.GetClosed() != nil) && b.GetReopened() == nil
	}
	switch what := rapid.IntRange(0, 12).Draw(t, "what"); {
	case len(written) == 0:
		l.write(c, customer, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: queue.Bytes(), Inbox: queue.Bytes(), Topic: rapid.SampledFrom([]string{"", "order"}).Draw(t, "topic")}}}, queued)
	case what == 0:
		l.write(c, customer, &conv.Event{Body: &conv.Event_Rated{Rated: &conv.Rated{Score: rapid.Int32Range(1, 3).Draw(t, "score")}}})
	case what == 1:
		l.write(c, event.Agent(agent), &conv.Event{Body: &conv.Event_Labelled{Labelled: &centre.LabelChange{Add: [][]byte{{0: 4, 15: byte(len(written))}}}}})
	case what == 12:
		l.write(c, event.Agent(agent), closedAsMerged)
	case what >= 10:
		states := []conv.RatingRequest_State{conv.RatingRequest_ASKED, conv.RatingRequest_FAILED}
		l.write(c, event.System, ratingRequest(states[what-10]))
	case ended:
		l.write(c, customer, &conv.Event{Body: &conv.Event_Reopened{Reopened: &conv.Reopened{ByCustomer: what%2 == 0}}}, queued)
	case what < 5:
		l.write(c, event.System, assigned)
	case what < 7:
		l.write(c, event.Agent(agent), &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "Hello", Note: what == 6}}})
	case what == 7:
		l.write(c, event.Agent(agent), &conv.Event{Body: &conv.Event_Transferred{Transferred: &conv.Transferred{Queue: queue.Bytes()}}}, &conv.Event{Body: &conv.Event_Unassigned{Unassigned: &conv.Unassigned{}}}, queued)
	default:
		l.write(c, event.Agent(agent), &conv.Event{Body: &conv.Event_Resolved{Resolved: &conv.Resolved{Survey: what == 9}}})
	}
}

// On random days with transfers, merges, reopened conversations, late ratings and both changes of the clocks, each figure is that of the recount,
// also after crashes and when the shard is read again.
func TestFiguresAreThoseOfTheRecount(t *testing.T) {
	berlin := zone.OrUTC("Europe/Berlin")
	rapid.Check(t, func(t *rapid.T) {
		begin := rapid.SampledFrom([]time.Time{time.Date(2026, 3, 28, 20, 0, 0, 0, berlin), time.Date(2026, 10, 24, 20, 0, 0, 0, berlin), time.Date(2026, 6, 1, 0, 0, 0, 0, berlin)}).Draw(t, "begin")
		l := &centreLog{shard: 7, now: begin, events: map[id.ID][]event.Event{}}
		fs, version := vfs.NewCrashableMem(), uint32(feed.Version)
		open := func() *reportindex.Index {
			x, err := reportindex.Open(reportindex.Options{Dir: "reports", FS: fs, Log: "test", Now: func() time.Time { return l.now }, Config: func() *centre.Config { return config }, ClusterVersion: func() uint32 { return version },
				Events: func(_ uint16, e id.Ref, from uint64, limit int) ([]journal.Event, error) {
					return l.Events(e, from, limit)
				},
			})
			if err != nil {
				t.Fatal(err)
			}
			return x
		}
		x := open()
		follow := func() {
			at, err := x.Cursor(l.shard)
			if err == nil && (at == 0 || version < feed.Version) {
				err = x.Reset(l.shard, l)
			} else if err == nil {
				err = x.Apply(l.shard, l.Index(), l.changes[at:])
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		for range rapid.IntRange(1, 60).Draw(t, "steps") {
			l.now = l.now.Add(time.Duration(rapid.Int64Range(0, int64(2*time.Hour/time.Millisecond)).Draw(t, "ms")) * time.Millisecond)
			l.happen(t, id.ID{0: 5, 15: rapid.Byte().Draw(t, "conversation") % 4})
			switch rapid.IntRange(0, 9).Draw(t, "then") {
			case 0: // a crash of the machine
				after := fs.CrashClone(vfs.CrashCloneCfg{})
				_ = x.Close()
				fs = after
				x = open()
			case 1:
				version = feed.Version - 1
				follow()
			case 2:
				version = feed.Version
				follow()
			case 3:
				if err := x.Reset(l.shard, l); err != nil {
					t.Fatal(err)
				}
			}
		}
		follow()
		defer x.Close()
		for _, m := range report.Metrics {
			for by := range report.By(len(report.By_name)) {
				q := &report.Query{
					Metric: m.Name, By: by, Attribute: "reason", Entered: true,
					ExtraBits: report.MaxExtraBits, Viewer: supervisor.Bytes(),
					Shards: []uint32{uint32(l.shard)},
				}
				q.Bounds, _ = report.Bounds(begin, l.now.Add(time.Millisecond), "hour", berlin)
				if by == report.By_HOUR {
					q.Bounds, q.Hours = report.Hours(begin, l.now.Add(time.Millisecond), berlin)
				}
				got, err := x.Report(t.Context(), q)
				if err != nil {
					t.Fatal(err)
				}
				if want := l.recount(q); !slices.EqualFunc(got.Rows, want, func(a, b *report.Row) bool { return proto.Equal(a, b) }) {
					t.Fatalf("%s by %s: %v\nthe recount says %v", m.Name, by, got.Rows, want)
				}
			}
		}
	})
}

func (l *centreLog) recount(q *report.Query) []*report.Row {
	var all []report.Recounted
	for c, events := range l.events {
		measured, labels := report.Recount(events)
		all = append(all, report.Recounted{Conversation: c, Measured: measured, Labels: labels})
	}
	return report.CountRecounted(q, report.Scope{Config: config}, all).Rows
}

// An answer names the shards that it covers, so that figures which may be too low are recognised.
func TestAnswersNameTheShardsThatAreComplete(t *testing.T) {
	var behind []uint16
	x, err := reportindex.Open(reportindex.Options{Dir: "reports", FS: vfs.NewMem(), Now: time.Now, Config: func() *centre.Config { return config }, CatchUp: func(context.Context) []uint16 { return behind }})
	must(t, err)
	defer x.Close()
	l := &centreLog{shard: 7, now: time.Date(2026, 6, 1, 0, 0, 0, 0, time.UTC), events: map[id.ID][]event.Event{}}
	l.write(id.ID{0: 5}, customer, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: sales.Bytes()}}})
	q := &report.Query{Metric: report.Metrics[0].Name, Viewer: supervisor.Bytes(), Shards: []uint32{uint32(l.shard)}}
	q.Bounds, _ = report.Bounds(l.now, l.now.Add(time.Hour), "hour", time.UTC)
	want := func(when string, shards int) {
		t.Helper()
		if a, err := x.Report(t.Context(), q); err != nil || len(a.Shards) != shards {
			t.Errorf("%s: %v, %v; want %d complete shards", when, a, err, shards)
		}
	}
	want("not read", 0)
	must(t, x.Reset(l.shard, l))
	gone, leave := context.WithCancel(t.Context())
	leave()
	if a, err := x.Report(gone, q); !errors.Is(err, context.Canceled) {
		t.Errorf("for a caller who is gone: %v, %v", a, err)
	}
	want("read", 1)
	behind = []uint16{l.shard}
	want("behind", 0)
}
