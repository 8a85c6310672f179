package eventstream

import (
	"context"
	"errors"
	"slices"
	"time"

	"parley/cluster/feed"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/stm"
	"parley/index"
)

// KeptFor is how long events can be read. It applies from the first read, and while the centre has a webhook.
const KeptFor = feed.ReadersFor

// Errors of Start and Read.
var (
	ErrExpired = errors.New("eventstream: the feed does not continue from that cursor")
	ErrPartial = errors.New("eventstream: a part of the cluster does not answer")
)

const (
	// clockSlack is how much earlier a reader starts than it has asked, because the times in a feed ascend only roughly.
	clockSlack = time.Minute
	// maxQueries bounds the work of one Read whose events are not wanted.
	maxQueries = 16
)

// Start returns a cursor that is before all kept events from a time on, or for the zero time one that is after all present events.
// Events before oldest may be missing; it is zero if none are. It may block.
//
// Errors: ErrPartial.
func Start(ctx context.Context, cluster index.Cluster, since time.Time) (c Cursor, oldest time.Time, _ error) {
	q := &stm.Query{}
	if !since.IsZero() {
		q.Since = max(1, since.Add(-clockSlack).UnixMilli())
	}
	a, partial := index.Stream.Ask(ctx, cluster, q)
	if partial {
		return c, oldest, ErrPartial
	}
	c.at = make([]position, cluster.Shards())
	for _, p := range a.Parts {
		c.origin, c.at[p.End.GetShard()] = p.Origin, position{index: p.End.GetIndex()}
		if p.Oldest > max(0, oldest.UnixMilli()) {
			oldest = time.UnixMilli(p.Oldest)
		}
	}
	return c, oldest, nil
}

// Event is an event of the stream with its entity.
type Event struct {
	event.Event
	Source id.Ref

	shard  uint32
	before position
}

// Page is the result of Read.
type Page struct {
	Events  []Event
	More    bool // further events may be ready
	Partial bool // some shards have not answered or were left out; the cursor stays before their events

	end Cursor
}

// Cursor returns the cursor of a reader who has taken the first n events of the page.
func (p *Page) Cursor(n int) Cursor {
	c := p.end.clone()
	for _, e := range slices.Backward(p.Events[n:]) {
		c.at[e.shard] = e.before
	}
	return c
}

// HoldBack removes the events that the reader cannot take at the moment, and those after them in the same shards. The page's cursor stays
// before all of them. It returns these shards.
func (p *Page) HoldBack(blocked func(*Event) bool) (shards []uint32) {
	kept := p.Events[:0]
	for _, e := range p.Events {
		switch {
		case slices.Contains(shards, e.shard):
		case blocked(&e):
			shards, p.end.at[e.shard] = append(shards, e.shard), e.before
		default:
			kept = append(kept, e)
		}
	}
	p.Events = kept
	return shards
}

// Read returns at most limit events after a cursor for which want is true. Those of one entity are in order, and those of different shards
// are merged by time. The shards in without are not read. It may block.
//
// Errors: ErrExpired, event.ErrBroken.
func Read(ctx context.Context, cluster index.Cluster, after Cursor, limit int, want func(*event.Event) bool, without ...uint32) (*Page, error) {
	if len(after.at) != int(cluster.Shards()) {
		return nil, ErrExpired
	}
	m := merger{page: &Page{Partial: len(without) > 0, end: after.clone()}, ready: make([][]Event, len(after.at)), more: make([]bool, len(after.at))}
	for shard := 1; shard < len(m.more); shard++ {
		m.more[shard] = !slices.Contains(without, uint32(shard))
	}
	for queries := 0; len(m.page.Events) < limit; {
		if dry := m.dry(); len(dry) > 0 {
			if queries++; queries > maxQueries {
				break
			}
			// Twice its share of the page is enough for most shards, and the others are asked again.
			if err := m.fetch(ctx, cluster, &stm.Query{After: dry, Limit: uint32(max(16, 2*limit/len(m.more)))}, want); err != nil {
				return nil, err
			}
		} else if !m.takeEarliest() {
			break
		}
	}
	for shard, rest := range m.ready {
		if m.page.More = m.page.More || m.more[shard] || len(rest) > 0; len(rest) > 0 {
			m.page.end.at[shard] = rest[0].before
		}
	}
	return m.page, nil
}

// merger fills a page from the events of all shards. Until the page is complete, its end is after all events that were fetched.
type merger struct {
	page  *Page
	ready [][]Event // by shard: fetched, and not yet in the page
	more  []bool    // by shard: its feed goes on after these
}

// dry returns the positions of the shards whose next event is not known.
func (m *merger) dry() (after []*stm.Position) {
	for shard, more := range m.more {
		if p := m.page.end.at[shard]; more && len(m.ready[shard]) == 0 {
			after = append(after, &stm.Position{Shard: uint32(shard), Index: p.index, Seq: p.seq})
		}
	}
	return after
}

func (m *merger) fetch(ctx context.Context, cluster index.Cluster, q *stm.Query, want func(*event.Event) bool) error {
	a, _ := index.Stream.Ask(ctx, cluster, q)
	m.page.Partial = m.page.Partial || len(a.Parts) < len(q.After)
	for _, p := range q.After {
		m.more[p.Shard] = false
	}
	for _, p := range a.Parts {
		if p.Expired || p.Origin != m.page.end.origin {
			return ErrExpired
		}
		shard := p.End.GetShard()
		m.more[shard], m.page.end.at[shard] = p.More, position{p.End.GetIndex(), p.End.GetSeq()}
		for _, i := range p.Items {
			e, err := decode(id.Kind(i.Kind), i.Event)
			if err != nil {
				return err
			}
			if want(&e) {
				source := id.Ref{Kind: id.Kind(i.Kind), ID: id.FromBytes(i.Id)}
				m.ready[shard] = append(m.ready[shard], Event{Event: e, Source: source, shard: shard, before: position{i.Index - 1, e.Seq - 1}})
			}
		}
	}
	return nil
}

// takeEarliest moves one event to the page, and reports whether there was one.
func (m *merger) takeEarliest() bool {
	first := -1
	for shard, ready := range m.ready {
		if len(ready) > 0 && (first < 0 || ready[0].At.Before(m.ready[first][0].At)) {
			first = shard
		}
	}
	if first >= 0 {
		m.page.Events, m.ready[first] = append(m.page.Events, m.ready[first][0]), m.ready[first][1:]
	}
	return first >= 0
}
