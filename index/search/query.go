package search

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/RoaringBitmap/roaring/v2"
	segmentapi "github.com/blevesearch/scorch_segment_api/v2"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/internal/cpushare"
)

const (
	// maxContinuations is how many words of a segment the beginning of a word stands for, the first ones of the alphabet.
	maxContinuations = 1000
	// A search for a phrase checks up to maxChecked conversations against the log to fill its page, until checkWithin after its start. When
	// the page is full it continues up to maxCounted, so that small totals are exact.
	maxChecked  = 2000
	maxCounted  = 200
	checkWithin = 1500 * time.Millisecond
)

// Search returns a page of hits, and the shards of the query that this index contains. Errors: those of the log, and of a broken
// index, which is built again. After a start it waits up to loadWait for the records, and without them it contains no shard.
func (x *Index) Search(ctx context.Context, q *listing.Search) (*listing.Found, error) {
	found, began := &listing.Found{}, x.opts.Now()
	if !x.awaitLoad(ctx) {
		return found, nil
	}
	x.catchUp(ctx)
	x.progress(q.Shards, found)
	config := x.opts.Config()
	fresh := x.overlay(ctx, found.Shards, config, began.Add(draftWithin))
	if since := fresh.since.UnixMilli(); fresh.unread > 0 {
		found.Behind, found.Missing = min(cmp.Or(found.Behind, since), since), max(found.Missing, uint64(fresh.unread))
	}
	p := planOf(q, x.spoken(fresh.languages()))
	if p.parts == 0 && len(q.Clauses) > 0 { // only signs
		return found, nil
	}
	top := &page{search: q, most: int(q.Limit) + 1}
	if p.hasPhrase() {
		top.most = max(top.most, maxChecked+1)
	}
	for _, n := range found.Shards {
		top.shards[n] = true
	}
	if err := guarded(func() error { return x.scan(ctx, p, fresh, config, top) }); err != nil {
		x.rebuild(err)
		return nil, err
	}
	if err := ctx.Err(); err != nil { // the scan is incomplete
		return nil, err
	}
	if err := x.fill(ctx, found, top, p, config, began.Add(checkWithin)); err != nil {
		return nil, err
	}
	return found, nil
}

// fill checks the candidates of a page against the log, and adds those that match to the answer.
func (x *Index) fill(ctx context.Context, found *listing.Found, top *page, p *plan, config *centre.Config, deadline time.Time) error {
	found.Total = uint64(top.total)
	viewer, phrase, known, checked := id.FromBytes(top.search.Viewer), p.hasPhrase(), vocabulary{}, 0
	for _, r := range top.records[:min(len(top.records), top.most-1)] {
		if err := cpushare.Yield(ctx); err != nil {
			return err
		}
		full := len(found.Hits) == int(top.search.Limit)
		if full && checked >= maxCounted || phrase && checked > 0 && x.opts.Now().After(deadline) {
			break
		}
		events, err := x.opts.Events(r.shard, id.Ref{Kind: id.Conversation, ID: r.id}, 1, 0)
		if err != nil {
			return err
		}
		if checked++; !full {
			found.Last = r.position()
		}
		// The conversation may have changed since it was indexed: a message may be deleted, or the agent may not read it any more.
		d, err := read(r.id, events, config)
		readable := err == nil && len(events) > 0 && d.mayRead(config, viewer)
		notesHidden := readable && d.hideNotes(config, viewer)
		switch {
		case !readable, (phrase || notesHidden || d.view.Seq != uint64(r.seq)) && !d.matches(p, known):
			found.Total--
		case full:
			found.More = true
		default:
			h := &listing.Hit{View: summary(d.view), Rank: -r.active, At: d.active()}
			d.excerpt(p, x.opts.Plain, h)
			found.Hits = append(found.Hits, h)
		}
	}
	found.More = found.More || checked < len(top.records)
	found.AtMost = phrase && checked < top.total
	return nil
}

// spoken adds the languages of the conversations in the index to a list.
func (x *Index) spoken(all []string) []string {
	x.open.RLock()
	defer x.open.RUnlock()
	if x.open.store == nil {
		return all
	}
	for _, s := range x.open.store.view.segments {
		for _, f := range s.Fields() {
			if analyzers[f] != nil && !slices.Contains(all, f) {
				all = append(all, f)
			}
		}
	}
	return all
}

// progress names the shards that the index contains, and says what waits to be written.
func (x *Index) progress(shards []uint32, found *listing.Found) {
	x.changes.Lock()
	defer x.changes.Unlock()
	oldest, missing := time.Time{}, 0
	for _, n := range shards {
		if n >= id.MaxShards || !x.changes.shards[n].known {
			continue
		}
		found.Shards = append(found.Shards, n)
		c := &x.changes.shards[n]
		missing += len(c.waiting) + c.writing
		if c.writing > 0 && (oldest.IsZero() || c.writingSince.Before(oldest)) {
			oldest = c.writingSince
		}
		if len(c.waiting) > 0 && (oldest.IsZero() || c.since.Before(oldest)) {
			oldest = c.since
		}
	}
	if missing > 0 && x.opts.Now().Sub(oldest) >= behindAfter {
		found.Behind, found.Missing = oldest.UnixMilli(), uint64(missing)
	}
}

// scan collects the documents that match, in the overlay and in all segments. It stops without an error when ctx ends.
func (x *Index) scan(ctx context.Context, p *plan, fresh *overlay, config *centre.Config, top *page) error {
	viewer, decided := id.FromBytes(top.search.Viewer), map[string]bool{}
	tookPart := lookup{field: fieldTraits, term: trait(traitReader, viewer[:]...)}
	sees := func(scope string) bool {
		may, known := decided[scope]
		if !known {
			may = conversation.SeenBy(scopeView(scope), config, viewer)
			decided[scope] = may
		}
		return may
	}
	for _, r := range fresh.documents {
		if r.started != 0 && (sees(r.scope) || r.has(tookPart)) && p.matches(r.has, nil) {
			top.add(&r.record)
		}
	}
	x.open.RLock()
	defer x.open.RUnlock()
	if x.open.store == nil {
		return nil
	}
	for _, s := range x.open.store.view.segments {
		if ctx.Err() != nil {
			return nil
		}
		m := matcher{segment: s, dicts: map[string]segmentapi.TermDictionary{}}
		found := m.matching(p, m.readable(tookPart, sees))
		if m.err != nil {
			return m.err
		}
		if deleted := s.Deleted(); deleted != nil {
			found.AndNot(deleted)
		}
		for it := found.ReverseIterator(); it.HasNext(); { // the newest documents are at the end, and most often stay
			if r := &s.records[it.Next()]; !fresh.replaces(r) {
				top.add(r)
			}
		}
	}
	return nil
}

// matcher finds documents of one segment.
type matcher struct {
	segment *segment
	dicts   map[string]segmentapi.TermDictionary
	err     error
}

func (m *matcher) dict(field string) segmentapi.TermDictionary {
	d := m.dicts[field]
	if d == nil && m.err == nil {
		d, m.err = m.segment.Segment().Dictionary(field)
		m.dicts[field] = d
	}
	return d
}

// matching returns those of some documents that match, as plan.matches decides without the texts.
func (m *matcher) matching(p *plan, among *roaring.Bitmap) *roaring.Bitmap {
	covered := append(make([]*roaring.Bitmap, 0, p.parts+1), among) // the documents that match the parts before each position
	for range p.parts {
		covered = append(covered, roaring.New())
	}
	for _, c := range p.clauses {
		if !covered[c.from].IsEmpty() {
			covered[c.to].Or(roaring.And(covered[c.from], m.clause(&c)))
		}
	}
	found := covered[p.parts]
	for _, c := range p.excluded {
		if c.phrase {
			c.words = nil
		}
		if !found.IsEmpty() {
			found.AndNot(m.clause(&c))
		}
	}
	return found
}

func (m *matcher) clause(c *clause) *roaring.Bitmap {
	all := roaring.New()
	for n, w := range c.words {
		one := roaring.New()
		for _, l := range w {
			m.find(l, one)
		}
		if n == 0 {
			all = one
		} else {
			all.And(one)
		}
	}
	for _, t := range c.traits {
		m.find(t, all)
	}
	return all
}

// find adds the documents of a lookup.
func (m *matcher) find(l lookup, into *roaring.Bitmap) {
	if !l.begins {
		m.term(l.field, []byte(l.term), into)
		return
	}
	most := maxContinuations
	m.each(l.field, []byte(l.term), func(term []byte) bool {
		m.term(l.field, term, into)
		most--
		return most > 0
	})
}

func (m *matcher) term(field string, term []byte, into *roaring.Bitmap) {
	d := m.dict(field)
	if m.err != nil {
		return
	}
	list, err := d.PostingsList(term, nil, nil)
	if err != nil {
		m.err = err
		return
	}
	if p, ok := list.(interface{ OrInto(*roaring.Bitmap) }); ok {
		p.OrInto(into)
	}
}

// each calls f with the terms of a field that begin so, until f returns false.
func (m *matcher) each(field string, begin []byte, f func(term []byte) bool) {
	d := m.dict(field)
	if m.err != nil {
		return
	}
	it := d.AutomatonIterator(nil, begin, nil)
	for {
		entry, err := it.Next()
		if err != nil {
			m.err = err
			return
		}
		if entry == nil || !bytes.HasPrefix([]byte(entry.Term), begin) || !f([]byte(entry.Term)) {
			return
		}
	}
}

// readable finds the conversations that an agent may read by what the index has: those that they took part in, and those that
// they see by their scope.
func (m *matcher) readable(tookPart lookup, sees func(scope string) bool) *roaring.Bitmap {
	found := roaring.New()
	m.find(tookPart, found)
	m.each(fieldScopes, nil, func(term []byte) bool {
		if sees(string(term)) {
			m.term(fieldScopes, term, found)
		}
		return true
	})
	return found
}

// page collects the first hits behind a position, and one more that shows whether there are others.
type page struct {
	search  *listing.Search
	shards  [id.MaxShards]bool
	most    int
	records []record
	total   int
}

func (r *record) position() *listing.Position {
	return &listing.Position{Rank: -r.active, Conversation: r.id.Bytes()}
}

func compare(a, b record) int {
	return cmp.Or(cmp.Compare(b.active, a.active), bytes.Compare(a.id[:], b.id[:]))
}

func (p *page) add(r *record) {
	if !p.shards[r.shard] || r.active < p.search.Since || p.search.Until > 0 && r.started >= p.search.Until {
		return
	}
	p.total++
	if a := p.search.After; a != nil && compare(*r, record{active: -a.Rank, id: id.FromBytes(a.Conversation)}) <= 0 {
		return
	}
	if len(p.records) == p.most {
		if compare(*r, p.records[p.most-1]) > 0 {
			return
		}
		p.records = p.records[:p.most-1]
	}
	at, _ := slices.BinarySearchFunc(p.records, *r, compare)
	p.records = slices.Insert(p.records, at, *r)
}

// summary has what a result shows of a conversation, because a page must fit into one response of a node.
func summary(v *conv.View) *conv.View {
	return &conv.View{Id: v.Id, Number: v.Number, Contact: v.Contact, Name: v.Name, Email: v.Email, Record: v.Record, Queue: v.Queue, Inbox: v.Inbox, Status: v.Status, Kind: v.Kind, Agent: v.Agent, LastAgent: v.LastAgent}
}
