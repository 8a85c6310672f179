package list

import (
	"bytes"
	"context"
	"encoding/binary"
	"math"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
)

// Query returns a page, and the shards of the query that this index contains completely. The result is a snapshot of each shard.
// Errors: those of the store and of ctx. A closed index contains nothing.
func (x *Index) Query(ctx context.Context, q *listing.Query) (*listing.Page, error) {
	waiting, cancel := context.WithTimeout(ctx, catchUpWithin)
	behind := x.opts.CatchUp(waiting)
	cancel()
	x.open.RLock()
	defer x.open.RUnlock()
	if x.open.closed {
		return &listing.Page{}, nil
	}
	for _, n := range q.Shards {
		if n < id.MaxShards {
			x.shards[n].refresh(q.Sort) // gives numbers to what the filter may name
		}
	}
	p, f, top := &listing.Page{Version: listing.FieldsVersion}, x.filter(q), x.newPage(q)
	for _, n := range q.Shards {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if n < id.MaxShards && x.shards[n].scan(&f, top) && !slices.Contains(behind, uint16(n)) {
			p.Shards = append(p.Shards, n)
		}
	}
	p.Total, p.More = top.total, len(top.rows) > int(q.Limit)
	p.Mine, p.Unassigned, p.All = f.mine, f.unassigned, f.all
	for _, r := range top.rows[:min(len(top.rows), int(q.Limit))] {
		v, err := x.shards[r.shard].view(id.FromBytes(r.Conversation))
		if err != nil {
			return nil, err
		}
		if v == nil { // the shard is being read again
			p.Shards = slices.DeleteFunc(p.Shards, func(n uint32) bool { return n == uint32(r.shard) })
			continue
		}
		p.Rows = append(p.Rows, &listing.Row{View: v, Owner: listing.Owner(v), Rank: r.Rank, Key: r.Key})
	}
	return p, nil
}

// filter is a query with the numbers of the index.
type filter struct {
	index          *Index
	viewer         id.ID
	self           uint32 // the viewer's number
	queues, agents flags  // the viewer sees the conversations of these queues, and of these sets of agents
	queue, owner   uint32
	owners         flags // nil = any
	inbox          uint32
	unsentAt       int64 // listed as unsent at that time, in seconds; 0 = all
	everything     bool  // without a viewer, and with deleted and erased conversations
	endedBefore    int64 // in milliseconds; 0 = no limit
	contact        id.ID
	status         conv.Status
	since, until   int64
	abandoned      bool
	kind           *conv.Kind // nil = both
	ratedSince     int64      // in seconds
	score          uint8
	present        flags // the viewer takes part in the conversations of these sets now
	labels         flags // sets with all wanted labels, nil = any
	ended          *bool // nil = both
	deletedFor     int64 // deleted since then, in seconds; 0 = not deleted
	style          uint8
	figure         figureFilter
	words          []word   // of the text
	attributes     [][]byte // as in the text

	onlyMine, onlyUnassigned bool
	mine, unassigned, all    uint64 // selected without these two

	config *centre.Config         // the viewer sees what they may read by it, nil: the queues above
	seen   map[readScope]decision // by config, for the conversations checked so far
	recent [256]decision          // some of these by a hash, because the map would take a third of the time of a query
}

// nobody is the number of a queue or an agent that no conversation names.
const nobody = math.MaxUint32

func (x *Index) filter(q *listing.Query) filter {
	number := func(of []byte) uint32 {
		n, known := x.ids.known(id.FromBytes(of))
		if !known && len(of) > 0 {
			return nobody
		}
		return n
	}
	f := filter{
		index: x, viewer: id.FromBytes(q.Viewer), self: number(q.Viewer), agents: x.agents.with(id.FromBytes(q.Viewer)), queue: number(q.Queue), owner: number(q.Owner),
		contact: id.FromBytes(q.Contact), status: q.Status, since: q.Since, until: q.Until, abandoned: q.Abandoned, kind: q.Kind,
		ratedSince: q.RatedSince / 1000, score: uint8(q.Score), inbox: number(q.Inbox), everything: q.All, endedBefore: q.EndedBefore,
	}
	if f.until == 0 {
		f.until = math.MaxInt64
	}
	if f.figure = x.figureFilter(q); q.Figure != 0 {
		f.queue = 0
	}
	f.present, f.ended, f.style, f.onlyMine, f.onlyUnassigned = x.agents.with(f.viewer), q.Ended, uint8(q.Style), q.Mine, q.Unassigned
	for n, l := range q.Labels {
		has := x.labels.with(id.FromBytes(l))
		for set := range has {
			has[set] = has[set] && (n == 0 || f.labels.has(uint32(set)))
		}
		f.labels = has
	}
	for _, owner := range q.Owners {
		if f.owners == nil {
			f.owners = flags{}
		}
		if n := number(owner); n != nobody {
			f.owners = f.owners.with(n)
		}
	}
	if q.Unsent {
		f.unsentAt = x.opts.Now().Unix()
	}
	if q.Deleted {
		f.deletedFor = x.opts.Now().Add(-conversation.RestoreWithin).Unix()
	}
	for _, w := range strings.Fields(spelling.Search(q.Text)) {
		f.words = append(f.words, wordOf(w))
	}
	for _, a := range q.Attributes {
		f.attributes = append(f.attributes, attributeText(a))
	}
	if q.Readable && x.opts.Config != nil {
		f.config, f.seen = x.opts.Config(), map[readScope]decision{}
		return f
	}
	for _, queue := range q.Queues {
		if n := number(queue); n != nobody {
			f.queues = f.queues.with(n)
		}
	}
	return f
}

// selects also counts what is selected without regard to who has it.
func (f *filter) selects(e *entry, text []byte) bool {
	if !f.matches(e) || !f.matchesText(text) {
		return false
	}
	if f.everything {
		return true
	}
	ended, took := e.ended(), f.tookPart(e.agents)
	mine := took && ended || !ended && (f.present.has(e.present) || e.owner != 0 && e.owner == f.self)
	if (f.deletedFor != 0 || !mine && !took) && !f.sees(e) {
		return false // of deleted conversations only the queue counts
	}
	unassigned := !ended && e.owner == 0 && conv.Status(e.status) != conv.Status_BOT
	f.all++
	if mine {
		f.mine++
	}
	if unassigned {
		f.unassigned++
	}
	return (!f.onlyMine || mine) && (!f.onlyUnassigned || unassigned)
}

func (f *filter) matches(e *entry) bool {
	return (f.owners == nil || f.owners.has(e.owner)) && f.ratedSince <= int64(e.rated) && (f.score == 0 || f.score == e.score) &&
		(f.queue == 0 || f.queue == e.queue) && (f.owner == 0 || f.owner == e.owner) && (f.status == 0 || f.status == e.status) && (!f.abandoned || e.abandoned) && (f.kind == nil || e.ticket == (*f.kind == conv.Kind_KIND_TICKET)) &&
		f.since <= e.times.Started && e.times.Started < f.until && (f.contact.IsZero() || f.contact == e.contact) &&
		(f.everything || (e.deleted != 0) == (f.deletedFor != 0) && f.deletedFor <= int64(e.deleted)) && (f.style == 0 || f.style == e.style) &&
		(f.endedBefore == 0 || e.deleted != erased && e.times.Started+(int64(e.lasted)+1)*1000 < f.endedBefore) &&
		(f.ended == nil || *f.ended == e.ended()) && (f.labels == nil || f.labels.has(e.labels)) && (f.inbox == 0 || f.inbox == e.inbox) && f.unsentAt <= int64(e.unsent)
}

func (f *filter) matchesText(text []byte) bool {
	if len(f.words) == 0 && len(f.attributes) == 0 {
		return true
	}
	for _, a := range f.attributes {
		if !bytes.Contains(text, a) {
			return false
		}
	}
	for _, w := range f.words {
		if at := w.index(text); at < 0 || bytes.IndexByte(text[:at+len(w.bytes)], attributes) >= 0 {
			return false
		}
	}
	return true
}

// tookPart reports whether the viewer is in a set of agents. The set may be newer than the filter.
func (f *filter) tookPart(n uint32) bool {
	if int(n) < len(f.agents) {
		return f.agents[n]
	}
	return slices.Contains(f.index.agents.members(n), f.viewer)
}

// refresh updates the entries of the shard. The time left depends on the configuration, which changes without an event of the conversation.
func (s *shard) refresh(sort listing.Sort) {
	s.mu.Lock()
	defer s.mu.Unlock()
	retime := false
	if config := s.index.opts.Config; sort == listing.Sort_FIRST_DUE && config != nil {
		version := config().Version
		retime, s.mu.dueVersion = version != s.mu.dueVersion, version
	}
	for c, t := range s.mu.tracked {
		t.stale = t.stale || retime && t.entry.status < conv.Status_RESOLVED
		t.refresh(s.index, c)
	}
}

// scan looks at all conversations of the shard, and reports whether they are known.
func (s *shard) scan(f *filter, top *page) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.mu.known {
		return false
	}
	for c, t := range s.mu.tracked {
		if e := t.refresh(s.index, c); f.figure.selects(e, &t.wait) && f.selects(e, t.text) {
			top.add(s.number, e, t.text)
		}
	}
	if f.ended != nil && !*f.ended { // each console asks this regularly, so it must not get slower with the history
		return true
	}
	for _, b := range &s.mu.closed {
		for n := len(b.entries) - 1; n >= 0; n-- { // from the newest, which most often stay
			e := &b.entries[n]
			if text := b.texts.at(e.text); f.figure.selects(e, nil) && f.selects(e, text) {
				top.add(s.number, e, text)
			}
		}
	}
	return true
}

// page collects the first rows after a position, and one more that shows whether there are others.
type page struct {
	index *Index
	query *listing.Query
	rows  []rowPosition
	total uint64
	place listing.Position  // of the conversation that is looked at; its fields are copied if it stays
	key   []byte            // likewise
	names map[uint64][]byte // of queues and agents, by their numbers
}

type rowPosition struct {
	*listing.Position
	shard uint16
}

func (x *Index) newPage(q *listing.Query) *page {
	return &page{index: x, query: q, names: map[uint64][]byte{}}
}

func (t *page) add(shard uint16, e *entry, text []byte) {
	t.total++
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
