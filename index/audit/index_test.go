package audit_test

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
	"parley/engine/audit"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	auditindex "parley/index/audit"
)

// agentLog is the log of one shard, and the state that the feed pins for Reset.
type agentLog struct {
	now     int64
	events  map[id.ID][]event.Event
	changes []feed.Change
}

func (l *agentLog) write(agent id.ID, body *agt.Event) {
	e := event.Event{Seq: uint64(len(l.events[agent]) + 1), At: time.UnixMilli(l.now).UTC(), By: event.Agent(agent), Body: body}
	l.events[agent] = append(l.events[agent], e)
	data, err := event.Encode(&e)
	if err != nil {
		panic(err)
	}
	l.changes = append(l.changes, feed.Change{Index: uint64(len(l.changes) + 1), Entity: id.Ref{Kind: id.Agent, ID: agent}, Events: []journal.Event{{Seq: e.Seq, Data: data}}})
}

func (l *agentLog) Index() uint64 { return uint64(len(l.changes)) }

func (l *agentLog) Entities(kind id.Kind) iter.Seq2[id.Ref, error] {
	return func(yield func(id.Ref, error) bool) {
		for a := range l.events {
			if kind == id.Agent && !yield(id.Ref{Kind: id.Agent, ID: a}, nil) {
				return
			}
		}
	}
}

func (l *agentLog) Events(e id.Ref, from uint64, _ int) (out []journal.Event, err error) {
	for _, c := range l.changes {
		if c.Entity == e && c.Events[0].Seq >= from {
			out = append(out, c.Events...)
		}
	}
	return out, nil
}

// Whatever agents do, their states are those of the recount, also after crashes and when the shard is read again.
func TestStatesAreThoseOfTheRecount(t *testing.T) {
	agents := []id.ID{{0: 2, 15: 1}}
	shard := id.ShardOf(id.Agent, agents[0], id.MaxShards)
	for n := byte(2); n > 0; n++ {
		if other := (id.ID{0: 2, 15: n}); id.ShardOf(id.Agent, other, id.MaxShards) == shard {
			agents = append(agents, other)
		}
	}
	rapid.Check(t, func(t *rapid.T) {
		l, fs, version := &agentLog{now: 1_764_000_000_000, events: map[id.ID][]event.Event{}}, vfs.NewCrashableMem(), uint32(feed.Version)
		begin := l.now
		open := func() *auditindex.Index {
			x, err := auditindex.Open(auditindex.Options{Dir: "audit", FS: fs, Log: "test", Shards: func() uint16 { return id.MaxShards }, ClusterVersion: func() uint32 { return version }})
			if err != nil {
				t.Fatal(err)
			}
			return x
		}
		x := open()
		follow := func() {
			at, err := x.Cursor(shard)
			if err == nil && (at == 0 || version < feed.Version) {
				err = x.Reset(shard, l)
			} else if err == nil {
				err = x.Apply(shard, l.Index(), l.changes[at:])
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		for range rapid.IntRange(1, 50).Draw(t, "steps") {
			l.now += rapid.SampledFrom([]int64{0, 0, 1, 60_000}).Draw(t, "ms")
			set := &agt.PresenceSet{Presence: agt.Presence(rapid.IntRange(1, 4).Draw(t, "presence"))}
			if set.Presence == agt.Presence_BREAK {
				set.Reason = rapid.SampledFrom([]string{"Lunch", "Coffee"}).Draw(t, "reason")
			}
			l.write(rapid.SampledFrom(agents).Draw(t, "agent"), rapid.SampledFrom([]*agt.Event{
				{Body: &agt.Event_PresenceSet{PresenceSet: set}}, {Body: &agt.Event_PresenceSet{PresenceSet: set}},
				{Body: &agt.Event_WentOffline{WentOffline: &agt.WentOffline{}}}, {Body: &agt.Event_Confirmed{Confirmed: &agt.Confirmed{}}},
			}).Draw(t, "event"))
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
			}
		}
		follow()
		defer x.Close()
		q := &audit.StatesQuery{Shards: []uint32{uint32(shard)}, Since: rapid.Int64Range(begin, l.now).Draw(t, "since")}
		q.Until = rapid.Int64Range(q.Since+1, l.now+1).Draw(t, "until")
		for _, a := range agents {
			q.Agents = append(q.Agents, a.Bytes())
		}
		found, err := x.States(t.Context(), q)
		if err != nil || len(found.Shards) != 1 {
			t.Fatalf("%v, %v", found, err)
		}
		for _, a := range agents {
			var got []*audit.State
			for _, one := range found.Agents {
				if id.FromBytes(one.Agent) == a {
					got = one.Within(q.Since)
				}
			}
			if want := audit.RecountStates(l.events[a], q.Since, q.Until); !slices.EqualFunc(got, want, func(a, b *audit.State) bool { return proto.Equal(a, b) }) {
				t.Fatalf("from %d to %d: %v\nthe recount says %v\nof %v", q.Since, q.Until, got, want, l.events[a])
			}
		}
	})
}
