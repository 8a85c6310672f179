package list

import (
	"bytes"
	"encoding/binary"
	"math"
	"slices"

	"parley/engine/listing"
	"parley/engine/spelling"
)

// page collects the first rows after a position, and one more that shows whether there are others.
type page struct {
	index *Index
	query *listing.Query
	rows  []rowPosition
	place listing.Position  // of the conversation that is looked at; its fields are copied if it stays
	key   []byte            // likewise
	names map[uint64][]byte // of queues and agents, by their numbers

	oldestFirst bool // it is sorted by a time, and begins with the earliest
}

type rowPosition struct {
	*listing.Position
	shard uint16
}

func (x *Index) newPage(q *listing.Query) *page {
	oldestFirst := q.Column == listing.Column_STARTED && !q.Descending || q.Column == listing.Column_IDLE && q.Descending
	return &page{index: x, query: q, names: map[uint64][]byte{}, oldestFirst: oldestFirst}
}

// activeIn returns when an ended conversation with at most this span must have been active last to enter the page as it is now.
func (t *page) activeIn(span int64) period {
	q, p := t.query, period{0, endOfTime}
	if !q.SortsByTime() {
		return p
	}
	first, last := &p.to, &p.from
	if t.oldestFirst {
		first, last = last, first
	}
	if q.After != nil {
		*first = t.timeOf(q.After)
	}
	if len(t.rows) > int(q.Limit) {
		*last = t.timeOf(t.rows[q.Limit].Position)
	}
	if q.Column == listing.Column_STARTED || q.Column == listing.Column_COLUMN_UNSET && q.Sort == listing.Sort_NEWEST_START {
		p.to += span
	}
	return p
}

// timeOf returns the time that an ended conversation has at a position, in an order by time. It inverts add.
func (t *page) timeOf(p *listing.Position) int64 {
	switch q := t.query; {
	case q.Column == listing.Column_STARTED:
		var started [8]byte
		copy(started[:], p.Key)
		return int64(min(binary.BigEndian.Uint64(started[:]), endOfTime))
	case q.Column == listing.Column_IDLE || q.Sort == listing.Sort_NEWEST_ACTIVITY || q.Sort == listing.Sort_NEWEST_START:
		return clamp(-p.Rank)
	}
	return clamp(math.MaxInt64 - max(p.Rank, 0))
}

func (t *page) add(shard uint16, e *entry, text []byte) {
	p, most := &t.place, int(t.query.Limit)+1
	p.Conversation = e.id[:]
	if t.query.Column == listing.Column_COLUMN_UNSET {
		p.Rank = e.times.Rank(t.query.Sort, e.due)
	} else {
		p.Key, p.Rank = t.columnOf(e, text), -e.times.Active
	}
	if t.query.After != nil && t.query.Compare(p, t.query.After) <= 0 {
		return
	}
	if len(t.rows) == most {
		if t.query.Compare(p, t.rows[most-1].Position) > 0 {
			return
		}
		t.rows = t.rows[:most-1]
	}
	at, _ := slices.BinarySearchFunc(t.rows, p, func(r rowPosition, p *listing.Position) int { return t.query.Compare(r.Position, p) })
	t.rows = slices.Insert(t.rows, at, rowPosition{&listing.Position{Key: bytes.Clone(p.Key), Rank: p.Rank, Conversation: e.id.Bytes()}, shard})
}

// isBehind reports whether a text alone shows that its conversation cannot enter a page that is sorted by name or e-mail address.
func (t *page) isBehind(text []byte) bool {
	if len(t.rows) <= int(t.query.Limit) {
		return false
	}
	order := bytes.Compare(t.columnOf(nil, text), t.rows[t.query.Limit].Key)
	return order != 0 && (order < 0) == t.query.Descending
}

// columnOf returns the value of a conversation in the column by which the page is sorted. It is valid until the next call.
func (t *page) columnOf(e *entry, text []byte) []byte {
	number := func(n int64) []byte {
		t.key = binary.BigEndian.AppendUint64(t.key[:0], uint64(max(0, n)))
		return t.key
	}
	switch t.query.Column {
	case listing.Column_NAME:
		return part(text, 0)
	case listing.Column_EMAIL:
		return part(text, 1)
	case listing.Column_SERVED:
		return t.served(e)
	case listing.Column_STARTED:
		return number(e.times.Started)
	case listing.Column_DURATION:
		if e.ended() {
			return number(int64(e.lasted))
		}
		return number((t.query.Now - e.times.Started) / 1000)
	}
	return nil
}

// served returns the names of queue and owner, as they are sorted.
func (t *page) served(e *entry) []byte {
	both := uint64(e.queue)<<32 | uint64(e.owner)
	name, known := t.names[both]
	if !known && t.index.opts.Config != nil {
		c := t.index.opts.Config()
		name = []byte(spelling.Search(c.Queue(t.index.ids.id(e.queue)).GetName()) + "\x00" + spelling.Search(c.Agent(t.index.ids.id(e.owner)).GetName()))
		t.names[both] = name
	}
	return name
}
