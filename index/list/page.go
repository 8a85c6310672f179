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
	names map[uint64][]byte // the values of the column served or inbox, by the numbers of what they name

	oldestFirst bool // it is sorted by a time, and begins with the earliest
	masked      bool // as in filter
}

type rowPosition struct {
	*listing.Position
	shard  uint16
	missed bool
}

func (x *Index) newPage(q *listing.Query) *page {
	oldestFirst := q.Column == listing.Column_STARTED && !q.Descending || (q.Column == listing.Column_IDLE || q.Column == listing.Column_INBOX) && q.Descending
	return &page{index: x, query: q, names: map[uint64][]byte{}, oldestFirst: oldestFirst, masked: x.masks(q)}
}

// activeIn returns when an ended conversation of a term with at most this span must have been active last to enter the page as it is now.
// In the order by inbox only a scope tells that: it has one inbox, within which the order is by time.
func (pg *page) activeIn(t term, span int64) period {
	q, p := pg.query, period{0, endOfTime}
	var after, end *listing.Position
	if after = q.After; len(pg.rows) > int(q.Limit) {
		end = pg.rows[q.Limit].Position
	}
	if q.Column == listing.Column_INBOX && t.kind == byScope {
		key := pg.inbox(inScope(t.of).inbox)
		order := func(p *listing.Position) int {
			return q.Compare(&listing.Position{Key: key}, &listing.Position{Key: p.Key})
		}
		if after != nil && order(after) < 0 || end != nil && order(end) > 0 {
			return period{1, 0}
		}
		if !bytes.Equal(key, after.GetKey()) {
			after = nil
		}
		if !bytes.Equal(key, end.GetKey()) {
			end = nil
		}
	} else if !q.SortsByTime() {
		return p
	}
	first, last := &p.to, &p.from
	if pg.oldestFirst {
		first, last = last, first
	}
	if after != nil {
		*first = pg.timeOf(after)
	}
	if end != nil {
		*last = pg.timeOf(end)
	}
	if q.Column == listing.Column_STARTED || q.Column == listing.Column_COLUMN_UNSET && q.Sort == listing.Sort_NEWEST_START {
		p.to += span
	}
	return p
}

// timeOf returns the time that an ended conversation has at a position, in an order by time. It inverts add.
func (pg *page) timeOf(p *listing.Position) int64 {
	switch q := pg.query; {
	case q.Column == listing.Column_STARTED:
		var started [8]byte
		copy(started[:], p.Key)
		return int64(min(binary.BigEndian.Uint64(started[:]), endOfTime))
	case q.Column != listing.Column_COLUMN_UNSET || q.Sort == listing.Sort_NEWEST_ACTIVITY || q.Sort == listing.Sort_NEWEST_START:
		return clamp(-p.Rank)
	}
	return clamp(math.MaxInt64 - max(p.Rank, 0))
}

func (pg *page) add(shard uint16, e *entry, text []byte) {
	p, most := &pg.place, int(pg.query.Limit)+1
	p.Conversation = e.id[:]
	if pg.query.Column == listing.Column_COLUMN_UNSET {
		p.Rank = e.times.Rank(pg.query.Sort, e.due)
	} else {
		p.Key, p.Rank = pg.columnOf(e, text), -e.times.Active
	}
	if pg.query.After != nil && pg.query.Compare(p, pg.query.After) <= 0 {
		return
	}
	if len(pg.rows) == most {
		if pg.query.Compare(p, pg.rows[most-1].Position) > 0 {
			return
		}
		pg.rows = pg.rows[:most-1]
	}
	at, _ := slices.BinarySearchFunc(pg.rows, p, func(r rowPosition, p *listing.Position) int { return pg.query.Compare(r.Position, p) })
	pg.rows = slices.Insert(pg.rows, at, rowPosition{&listing.Position{Key: bytes.Clone(p.Key), Rank: p.Rank, Conversation: e.id.Bytes()}, shard, e.missed})
}

// isBehind reports whether a text alone shows that its conversation cannot enter a page that is sorted by name or e-mail address.
func (pg *page) isBehind(text []byte) bool {
	if len(pg.rows) <= int(pg.query.Limit) {
		return false
	}
	order := bytes.Compare(pg.columnOf(nil, text), pg.rows[pg.query.Limit].Key)
	return order != 0 && (order < 0) == pg.query.Descending
}

// columnOf returns the value of a conversation in the column by which the page is sorted. It is valid until the next call.
func (pg *page) columnOf(e *entry, text []byte) []byte {
	number := func(n int64) []byte {
		pg.key = binary.BigEndian.AppendUint64(pg.key[:0], uint64(max(0, n)))
		return pg.key
	}
	switch pg.query.Column {
	case listing.Column_NAME:
		if pg.masked { // a cursor contains the value
			return maskedName(text)
		}
		return part(text, 0)
	case listing.Column_EMAIL:
		return part(text, 1)
	case listing.Column_SERVED:
		return pg.served(e)
	case listing.Column_INBOX:
		return pg.inbox(e.inbox)
	case listing.Column_STARTED:
		return number(e.times.Started)
	case listing.Column_DURATION:
		if e.ended() {
			return number(int64(e.lasted))
		}
		return number((pg.query.Now - e.times.Started) / 1000)
	case listing.Column_RATING:
		pg.key = append(pg.key[:0], bit(e.score == 0), e.score)
		return pg.key
	case listing.Column_COMMENT:
		pg.key = append(pg.key[:0], bit(!e.commented), bit(e.score == 0), e.score)
		return pg.key
	}
	return nil
}

// inbox returns the name of an inbox as it is sorted, and its id, which keeps inboxes with equal names apart.
func (pg *page) inbox(n uint32) []byte {
	name, known := pg.names[uint64(n)]
	if !known && pg.index.opts.Config != nil {
		inbox := pg.index.ids.id(n)
		name = append([]byte(spelling.Search(pg.index.opts.Config().Inbox(inbox).GetName())+"\x00"), inbox[:]...)
		pg.names[uint64(n)] = name
	}
	return name
}

// served returns the names of queue and owner, as they are sorted.
func (pg *page) served(e *entry) []byte {
	both := uint64(e.queue)<<32 | uint64(e.owner)
	name, known := pg.names[both]
	if !known && pg.index.opts.Config != nil {
		c := pg.index.opts.Config()
		name = []byte(spelling.Search(c.Queue(pg.index.ids.id(e.queue)).GetName()) + "\x00" + spelling.Search(c.Agent(pg.index.ids.id(e.owner)).GetName()))
		pg.names[both] = name
	}
	return name
}
