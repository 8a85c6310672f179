package search

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/RoaringBitmap/roaring/v2"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/internal/cpushare"
)

const (
	// A search for a phrase checks up to maxChecked conversations against the log to fill its page, until checkWithin after its start. When
	// the page is full it continues up to maxCounted, so that small totals are exact.
	maxChecked  = 2000
	maxCounted  = 200
	checkWithin = 1500 * time.Millisecond
)

// Search returns a page of hits, and the shards of the query that this index contains. Errors: those of the log, and of a broken
// index, which is built again. After a start it waits up to loadWait for the scopes, and without them it contains no shard.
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
	p.masked = config.MasksContacts(id.FromBytes(q.Viewer))
	if p.parts == 0 && len(q.Clauses) > 0 { // only signs
		return found, nil
	}
	top := &page{search: q, most: int(q.Limit) + 1}
	if p.needsLog() {
		top.most = max(top.most, maxChecked+1)
	}
	for _, n := range found.Shards {
		top.shards[n] = true
	}
	if err := guarded(func() error { return x.scan(ctx, p.forIndex(), fresh, config, top) }); err != nil {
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
	viewer, phrase, checked := id.FromBytes(top.search.Viewer), p.needsLog(), 0
	known, giveBack := x.spare.borrow()
	defer giveBack()
	for _, r := range top.records[:min(len(top.records), top.most-1)] {
		if err := cpushare.Yield(ctx); err != nil {
			return err
		}
		full := len(found.Hits) == int(top.search.Limit)
		counted := checked >= maxCounted
		if p.masked { // all searches of such a viewer need the log, so they read no more than their page
			counted = found.More
		}
		if full && counted || phrase && checked > 0 && x.opts.Now().After(deadline) {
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
		d := newDialogue(r.id)
		d.masked = p.masked
		err = d.follow(events, config)
		readable := err == nil && len(events) > 0 &&
			(d.mayRead(config, viewer) || byCluster(top.search) && d.findable())
		notesHidden := readable && d.hideNotes(config, viewer)
		switch {
		case !readable, (phrase || notesHidden || d.lostText || d.view.Seq != uint64(r.seq)) && !d.matches(p, known):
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
	if p.masked { // a candidate that was not checked may match by an address
		found.Total, found.AtMost = found.Total-uint64(top.total-checked), false
	}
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
		if n >= id.MaxShards {
			continue
		}
		c := &x.changes.shards[n]
		if !c.known || c.outdated {
			continue
		}
		found.Shards = append(found.Shards, n)
		missing += len(c.history) + len(c.waiting) + c.writing
		if len(c.history) > 0 && (oldest.IsZero() || c.historySince.Before(oldest)) {
			oldest = c.historySince
		}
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
	may, seen := newAccess(top.search, config), map[string]bool{}
	for _, r := range fresh.documents {
		if _, known := seen[r.scope]; !known {
			seen[r.scope] = may.sees(r.scope)
		}
		if top.selects(&r.record) && (seen[r.scope] || r.has(may.tookPart)) && may.covers(r.scope) && p.matches(r.has, nil) {
			top.total++
			top.offer(&r.record)
		}
	}
	x.open.RLock()
	defer x.open.RUnlock()
	if x.open.store == nil {
		return nil
	}
	may.decide(x.open.store.view.scopes)
	for _, s := range slices.Backward(x.open.store.view.segments) { // the later ones tend to fill the page
		if ctx.Err() != nil {
			return nil
		}
		m := newMatcher(s)
		if m.scan(p, may, fresh, top); m.err != nil {
			return m.err
		}
	}
	return nil
}

// scan counts the segment's documents that match, and offers the latest of them to the page.
func (m *matcher) scan(p *plan, may *access, fresh *overlay, top *page) {
	found := m.matching(p, m.findable())
	if found.IsEmpty() {
		return
	}
	m.keepSelected(may.seen, found, may.tookPart)
	m.keepSelected(may.inboxes, found)
	for _, shard := range m.segment.shards {
		if !top.shards[shard] {
			m.add(fieldTraits, []byte(shardTrait(shard)))
		}
	}
	found.AndNot(m.sum())
	if since := top.search.Since; since > 0 {
		found = m.since(since, byActive.whole(), found)
	}
	if until := top.search.Until; until > 0 {
		found.AndNot(m.since(until, byStarted.whole(), found))
	}
	found.AndNot(m.replaced(fresh, found))
	top.total += int(found.GetCardinality())
	if top.sample != nil {
		m.offerSample(top.sample, found)
	} else if !top.isFullAfter(m.latest()) {
		m.offerLatest(top, byActive.whole(), found)
	}
}

// replaced returns the documents that have a draft, at least those among docs. It goes through the shorter of the two lists.
func (m *matcher) replaced(fresh *overlay, docs *roaring.Bitmap) *roaring.Bitmap {
	found, ids := roaring.New(), fresh.startedBy(m.latest())
	if int(docs.GetCardinality()) <= len(ids) {
		for n, r := range m.records(docs) {
			if fresh.documents[r.id] != nil {
				found.Add(n)
			}
		}
		return found
	}
	if len(ids) > 0 && m.err == nil {
		if all, err := m.segment.Segment().DocNumbers(ids); err != nil {
			m.err = err
		} else {
			found = all
		}
	}
	return found
}

// page collects the first hits behind a position, and one more that shows whether there are others.
type page struct {
	search  *listing.Search
	shards  [id.MaxShards]bool
	most    int
	records []record
	total   int
	sample  *sample // if it is set, it gets the hits, and records stays empty
}

func (r *record) position() *listing.Position {
	return &listing.Position{Rank: -r.active, Conversation: r.id.Bytes()}
}

func compare(a, b record) int {
	return cmp.Or(cmp.Compare(b.active, a.active), bytes.Compare(a.id[:], b.id[:]))
}

// selects reports whether a conversation has begun, and is in the shards and the time of the search.
func (p *page) selects(r *record) bool {
	return r.started != 0 && p.shards[r.shard] && r.active >= p.search.Since && (p.search.Until <= 0 || r.started < p.search.Until)
}

// isFullAfter reports whether the page is full of conversations that were active after a time.
func (p *page) isFullAfter(at int64) bool {
	return len(p.records) == p.most && p.records[p.most-1].active > at
}

// offer adds a hit if it belongs on the page.
func (p *page) offer(r *record) {
	if p.sample != nil {
		p.sample.offer(r)
		return
	}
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
	return &conv.View{
		Id: v.Id, Number: v.Number, Contact: v.Contact, Name: v.Name, Email: v.Email, Record: v.Record,
		Queue: v.Queue, Inbox: v.Inbox, Status: v.Status, Kind: v.Kind, MergedInto: v.MergedInto,
		Agent: v.Agent, LastAgent: v.LastAgent,
	}
}
