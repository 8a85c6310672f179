package list

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/answers"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/ans"
)

const (
	changesKeptFor = 10 * time.Second // at least, unless there are more than maxChanges
	maxChanges     = 1 << 15
	changesPerPage = 2000
)

// changeLog has the latest changes of entities, by which gateways keep subscriptions current. It records only while one of them asks.
type changeLog struct {
	recording atomic.Bool
	mu        struct {
		sync.Mutex
		changes []shardChange
		first   uint64 // cursor before changes[0]
		old     int    // how many of them were there at the last trim
		trimmed time.Time
		asked   time.Time
	}
}

type shardChange struct {
	shard  uint16
	change *listing.Change // nil: anything in the shard may have changed
}

func (l *changeLog) add(shard uint16, c *listing.Change) {
	if !l.recording.Load() {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.mu.changes = append(l.mu.changes, shardChange{shard, c}); len(l.mu.changes) > maxChanges {
		l.dropFirst(maxChanges / 2)
	}
}

func (l *changeLog) dropFirst(n int) {
	l.mu.changes, l.mu.first, l.mu.old = slices.Clone(l.mu.changes[n:]), l.mu.first+uint64(n), max(0, l.mu.old-n)
}

// trim drops old changes, and stops recording if no gateway asks any more.
func (l *changeLog) trim(now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case now.Sub(l.mu.asked) > changesKeptFor:
		l.recording.Store(false)
		l.dropFirst(len(l.mu.changes))
		l.mu.first++ // every cursor has a gap
	case now.Sub(l.mu.trimmed) >= changesKeptFor:
		l.dropFirst(l.mu.old)
		l.mu.old, l.mu.trimmed = len(l.mu.changes), now
	}
}

// read fills a page with the changes of its shards after a cursor.
func (l *changeLog) read(p *listing.ChangePage, after uint64, now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.recording.Store(true)
	l.mu.asked, p.Cursor = now, l.mu.first+uint64(len(l.mu.changes))
	if p.Gap = p.Gap || after < l.mu.first || after > p.Cursor; p.Gap {
		return
	}
	for n, c := range l.mu.changes[after-l.mu.first:] {
		switch {
		case !slices.Contains(p.Shards, uint32(c.shard)):
		case c.change == nil:
			p.Gap = true
		case len(p.Changes) == changesPerPage:
			p.More, p.Cursor = true, after+uint64(n)
			return
		default:
			p.Changes = append(p.Changes, c.change)
		}
	}
}

// Changes returns the entities that have changed since a cursor. Every state of a conversation that Query may have returned is named
// when it begins and when it ends.
func (x *Index) Changes(ctx context.Context, q *listing.ChangesQuery) (*listing.Changes, error) {
	waiting, cancel := context.WithTimeout(ctx, catchUpWithin)
	x.opts.CatchUp(waiting)
	cancel()
	for _, n := range q.Shards {
		if n < id.MaxShards {
			x.shards[n].refresh(false)
		}
	}
	after, known := q.After[x.opts.Instance]
	p := &listing.ChangePage{Log: x.opts.Instance, Shards: q.Shards, Gap: !known}
	x.changes.read(p, after, x.opts.Now())
	return &listing.Changes{Pages: []*listing.ChangePage{p}, Shards: q.Shards}, nil
}

var answersUsed = feed.EventKinds(&ans.Event{}, "answers_used")[0]

// recordEntity records a change of an entity that is no conversation. The uses of canned responses do not count, because every console
// depends on their entity for the shared views.
func (s *shard) recordEntity(c feed.Change) {
	counts := func(e journal.Event) bool {
		return c.Entity.Kind != answers.Shared.Kind || feed.HeaderOf(e).Kind != answersUsed
	}
	if l := &s.index.changes; l.recording.Load() && slices.ContainsFunc(c.Events, counts) {
		last := slices.MaxFunc(c.Events, func(a, b journal.Event) int { return cmp.Compare(a.Seq, b.Seq) })
		l.add(s.number, &listing.Change{Kind: uint32(c.Entity.Kind), Id: c.Entity.ID.Bytes(), Seq: last.Seq})
	}
}

// recordConversation records that the entry of a conversation has replaced another one, which is empty if there was none in memory.
func (s *shard) recordConversation(t *tracked, before *entry) {
	l, lostText := &s.index.changes, t.lostText
	if t.lostText = false; !l.recording.Load() || before.seq == t.entry.seq && !lostText {
		return
	}
	if before.id.IsZero() && t.posted != nil {
		before = t.posted
	}
	if s.mu.partial && before.id.IsZero() && t.entry.ended() {
		return // the history would flood the log; the end of the rebuild stands for it
	}
	// The end of a simulated conversation must cost the subscriptions no more than that of a real one.
	removal := lostText || before.deleted != t.entry.deleted && t.entry.deleted != unlisted
	c := s.index.changeOf(&t.entry, removal)
	if c.Minor = !c.Removal && sameTopics(before, &t.entry); !c.Minor && !before.id.IsZero() {
		left := s.index.changeOf(before, c.Removal)
		left.Seq = c.Seq
		l.add(s.number, left)
	}
	l.add(s.number, c)
}

// sameTopics reports whether changeOf(b) names all that changeOf(a) does, where b is the later entry.
func sameTopics(a, b *entry) bool {
	return a.status == b.status && a.owner == b.owner && a.queue == b.queue && a.inbox == b.inbox && a.contact == b.contact && a.ticket == b.ticket &&
		a.returnsTo == b.returnsTo && a.deleted == b.deleted && a.unsent == b.unsent && a.score == b.score && slices.Equal(a.present, b.present) &&
		slices.Equal(a.agents, b.agents)
}

func (x *Index) changeOf(e *entry, removal bool) *listing.Change {
	c := &listing.Change{
		Kind: uint32(id.Conversation), Id: e.id.Bytes(), Contact: e.contact.Bytes(), Owner: x.ids.id(cmp.Or(e.owner, e.returnsTo)).Bytes(),
		Queues: [][]byte{x.ids.id(e.queue).Bytes()},
		Status: e.status, Ticket: e.ticket, Deleted: e.deleted != 0, Unsent: e.unsent != 0, Score: int32(e.score), Removal: removal,
		Seq: uint64(e.seq),
	}
	for _, n := range slices.Concat(e.agents, e.present) {
		c.Agents = append(c.Agents, x.ids.id(n).Bytes())
	}
	return c
}
