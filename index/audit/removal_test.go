package audit_test

import (
	"fmt"
	"iter"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/agent"
	"parley/engine/audit"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	auditindex "parley/index/audit"
)

// shardLog is the log of a shard with entities of any kind. As in the journal, a change names an event, which may be erased before
// the change is read.
type shardLog struct {
	now     int64
	key     id.ID // of the present command
	events  map[id.Ref][]event.Event
	changes []change
}

type change struct {
	entity id.Ref
	seq    uint64
}

// command writes the events of one command, after some time.
func (l *shardLog) command(after time.Duration, entity id.Ref, by event.Author, bodies ...event.Message) {
	l.now += after.Milliseconds()
	l.key[0]++
	for _, body := range bodies {
		seq := uint64(len(l.events[entity]) + 1)
		l.events[entity] = append(l.events[entity], event.Event{Seq: seq, At: time.UnixMilli(l.now), By: by, Key: l.key, Body: body})
		l.changes = append(l.changes, change{entity, seq})
	}
}

// redact turns the events of an entity into tombstones, which the feed passes on again.
func (l *shardLog) redact(entity id.Ref) {
	for i := range l.events[entity] {
		l.events[entity][i].Erased = "on request"
		l.changes = append(l.changes, change{entity, uint64(i + 1)})
	}
}

func (l *shardLog) Index() uint64 { return uint64(len(l.changes)) }

func (l *shardLog) Entities(kind id.Kind) iter.Seq2[id.Ref, error] {
	return func(yield func(id.Ref, error) bool) {
		for ref := range l.events {
			if ref.Kind == kind && !yield(ref, nil) {
				return
			}
		}
	}
}

func (l *shardLog) Events(entity id.Ref, from uint64, limit int) (out []journal.Event, err error) {
	for _, e := range l.events[entity] {
		if e.Seq >= from && (limit == 0 || len(out) < limit) {
			data, err := event.Encode(&e)
			if err != nil {
				return nil, err
			}
			out = append(out, journal.Event{Seq: e.Seq, Data: data})
		}
	}
	return out, nil
}

// Removals and links for wall displays have one entry each: with or without the note of version 0.2.0, before and after the
// erasure of the events, and however the index has read the log.
func TestRemovalsAndDisplaysFollowFromTheEvents(t *testing.T) {
	const shard = 1
	var (
		sofia    = id.Ref{Kind: id.Agent, ID: id.ID{1}}
		first    = id.Ref{Kind: id.Conversation, ID: id.ID{2}}
		second   = id.Ref{Kind: id.Conversation, ID: id.ID{3}}
		third    = id.Ref{Kind: id.Conversation, ID: id.ID{4}}
		customer = id.Ref{Kind: id.Contact, ID: id.ID{5}}
		bySofia  = event.Agent(sofia.ID)
		byBot    = event.Author{Kind: event.Actor_BOT, ID: id.ID{6}} // has no entity
		deleted  = &conv.Event{Body: &conv.Event_Deleted{Deleted: &conv.Delete{}}}
		restored = &conv.Event{Body: &conv.Event_Restored{Restored: &conv.Restore{}}}
		erased   = &conv.Event{Body: &conv.Event_Erased{Erased: &conv.Erase{}}}
		forgot   = &ctc.Event{Body: &ctc.Event_Erased{Erased: &ctc.Erase{}}}
	)
	noted := func(d *agt.AuditAction) *agt.Event { return &agt.Event{Body: &agt.Event_DeedNoted{DeedNoted: d}} }
	closed := func(hash string) *agt.Event {
		return &agt.Event{Body: &agt.Event_TokenClosed{TokenClosed: &agt.TokenClosed{TokenHash: []byte(hash)}}}
	}
	play := func(l *shardLog, step func()) {
		do := func(after time.Duration, entity id.Ref, by event.Author, bodies ...event.Message) {
			l.command(after, entity, by, bodies...)
			step()
		}
		opened := func(hash, name string) *agt.Event {
			token := &agt.TokenOpened{TokenHash: []byte(hash), Name: name, Until: l.now + time.Hour.Milliseconds()}
			return &agt.Event{Body: &agt.Event_TokenOpened{TokenOpened: token}}
		}
		for n, c := range []id.Ref{first, second, third} {
			do(time.Second, c, event.Customer(customer.ID), &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Number: uint64(n + 1)}}})
		}
		do(time.Second, first, bySofia, deleted)
		do(time.Second, sofia, bySofia, noted(&agt.AuditAction{Body: &agt.AuditAction_Deleted{Deleted: &agt.AuditAction_Conversation{Number: 1}}}))
		do(time.Second, first, bySofia, restored)
		do(time.Second, first, byBot, deleted, erased)
		do(time.Second, second, bySofia, deleted)
		do(0, second, bySofia, erased)
		do(time.Second, sofia, bySofia, noted(&agt.AuditAction{Body: &agt.AuditAction_Erased{Erased: &agt.AuditAction_Conversation{Number: 2}}}))
		do(time.Second, customer, bySofia, forgot)
		do(time.Second, third, event.Entity(customer), deleted, erased)
		do(time.Second, customer, event.System, forgot)
		for _, entity := range []id.Ref{first, second, third, customer} {
			l.redact(entity)
			step()
		}
		hall, lobby := agent.DisplayTokenPrefix+"1", agent.DisplayTokenPrefix+"2"
		do(time.Second, sofia, bySofia, opened("a session", ""), closed("a session"))
		do(time.Second, sofia, bySofia, opened(hall, "Hall"))
		do(time.Second, sofia, bySofia, noted(&agt.AuditAction{Body: &agt.AuditAction_DisplayMade{DisplayMade: "Hall"}}))
		do(time.Second, sofia, bySofia, opened(hall, "Hall"))
		do(time.Second, sofia, bySofia, closed(hall))
		do(time.Second, sofia, bySofia, opened(lobby, "Lobby"))
		do(2*time.Hour, sofia, bySofia, closed(lobby))
	}
	want := []string{
		"AGENT deleted 1", "AGENT restored 1", "BOT erased 1", "AGENT deleted 2", "AGENT erased 2", "AGENT erased_contact 0",
		"AGENT display_made 0Hall", "AGENT display_ended 0Hall", "AGENT display_made 0Lobby",
	}

	apply := func(x *auditindex.Index, l *shardLog) error {
		at, err := x.Cursor(shard)
		for ; err == nil && at < l.Index(); at++ {
			c := l.changes[at]
			events, _ := l.Events(c.entity, c.seq, 1)
			err = x.Apply(shard, at+1, []feed.Change{{Index: at + 1, Entity: c.entity, Events: events}})
		}
		return err
	}
	reset := func(x *auditindex.Index, l *shardLog) error { return x.Reset(shard, l) }
	for _, c := range []struct {
		name           string
		clusterVersion uint32
		eachStep, end  func(*auditindex.Index, *shardLog) error
	}{
		{"followed at once", feed.Version, apply, apply},
		{"followed after the erasures", feed.Version, nil, apply},
		{"rebuilt", feed.Version, apply, reset},
		{"read again and again without a feed", feed.Version - 1, reset, reset},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := &shardLog{now: 1_764_000_000_000, events: map[id.Ref][]event.Event{}}
			x, err := auditindex.Open(auditindex.Options{
				Dir: "audit", FS: vfs.NewMem(), ClusterVersion: func() uint32 { return c.clusterVersion },
				Events: func(_ uint16, e id.Ref, from uint64, limit int) ([]journal.Event, error) {
					return l.Events(e, from, limit)
				},
			})
			if err != nil {
				t.Fatal(err)
			}
			defer x.Close()
			read := func(f func(*auditindex.Index, *shardLog) error) {
				if f == nil {
					return
				}
				if err := f(x, l); err != nil {
					t.Fatal(err)
				}
			}
			play(l, func() { read(c.eachStep) })
			read(c.end)
			page, err := x.Audit(t.Context(), &audit.Query{Shards: []uint32{shard}, Limit: audit.MaxLimit})
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, e := range slices.Backward(page.Entries) {
				d := e.Deed.ProtoReflect()
				number := e.Deed.GetDeleted().GetNumber() + e.Deed.GetRestored().GetNumber() + e.Deed.GetErased().GetNumber()
				did := d.WhichOneof(d.Descriptor().Oneofs().Get(0)).Name()
				got = append(got, fmt.Sprintf("%s %s %d%s", e.By.Kind, did, number, e.Deed.GetDisplayMade()+e.Deed.GetDisplayEnded()))
			}
			if !slices.Equal(got, want) {
				t.Errorf("got  %q\nwant %q", got, want)
			}
		})
	}
}
