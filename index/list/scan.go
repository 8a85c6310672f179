package list

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"math"
	"slices"

	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/index/store"
	"parley/internal/cpushare"
)

// scan is a query while it reads the shards.
type scan struct {
	filter
	page        *page
	byScopeOnly bool
	narrowed    [][]term // each has all tracked conversations that the filter selects
	terms       []term   // the buffer of queueTerms

	// What is selected: without regard to who has it, of the viewer, of nobody, and of both at once.
	all, mine, unassigned, both uint64
	countLimit                  uint64

	backlog map[[2]uint32]*listing.Backlog // by queue and inbox; nil if the query does not ask for it

	beyondScope bool // the viewer sees a selected conversation only for having taken part

	read, steps int // postings; these and the seeks
	tested      int // tracked conversations
}

func (x *Index) newScan(q *listing.Query) *scan {
	s := &scan{filter: x.filter(q), page: x.newPage(q), countLimit: uint64(q.CountLimit)}
	s.byScopeOnly = q.SelectsEnded() && q.ByScopeOnly()
	s.narrowed = s.narrowing(false)
	if !s.contact.IsZero() {
		s.narrowed = append(s.narrowed, []term{{byContact, s.contact}})
	}
	if s.deletedFor != 0 && !s.everything {
		s.narrowed = append(s.narrowed, []term{{kind: deleted}})
	}
	if q.Backlog {
		s.backlog = map[[2]uint32]*listing.Backlog{}
	}
	s.countLimit = cmp.Or(s.countLimit, math.MaxUint64)
	return s
}

func (s *scan) total() uint64 {
	switch {
	case s.onlyMine && s.onlyUnassigned:
		return s.both
	case s.onlyMine:
		return s.mine
	case s.onlyUnassigned:
		return s.unassigned
	}
	return s.all
}

// shard reads a shard, and reports whether its conversations are known.
func (s *scan) shard(ctx context.Context, sh *shard) (known bool, err error) {
	c, known, err := s.inMemory(sh)
	if c == nil {
		return known, err
	}
	defer func() { err = errors.Join(err, c.close()) }()
	for _, p := range c.passes {
		for _, t := range p.terms {
			for class := range spans {
				if err := c.walk(ctx, &p, t, class); err != nil {
					return false, err
				}
			}
		}
	}
	return known, nil
}

// inMemory reads the tracked conversations of a shard. It returns how to read the others as they are at that moment, nil if there is no need.
func (s *scan) inMemory(sh *shard) (c *postingScan, known bool, err error) {
	sh.mu.Lock()
	defer sh.mu.Unlock()
	if !sh.mu.known {
		return nil, false, nil
	}
	known = !sh.mu.partial
	sh.update()
	sh.mu.scans++
	var ended []*tracked // their postings are written before they leave memory
	for group := range sh.mu.groups.matching(s) {
		for _, t := range group {
			if t.scanned == sh.mu.scans {
				continue
			}
			t.scanned = sh.mu.scans
			s.tested++
			if s.matches(&t.entry, &t.wait) {
				if s.take(sh.number, t); t.entry.ended() {
					ended = append(ended, t)
				}
			}
		}
	}
	if !s.page.query.SelectsEnded() {
		return nil, known, nil
	}
	passes := s.planPostings(sh)
	if !slices.ContainsFunc(passes, s.needs) {
		return nil, known, nil
	}
	c = &postingScan{scan: s, shard: sh.number, passes: passes, inMemory: map[id.ID]bool{}, entry: entry{contact: s.contact}}
	for _, t := range append(ended, sh.mu.groups.of(term{kind: superseded})...) {
		c.inMemory[t.id] = true
	}
	if c.postings, err = sh.index.store.Iterator(key(keyPosting, sh.number)); err != nil {
		return nil, false, err
	}
	return c, known, nil
}

// planPostings chooses the passes over a shard's postings, and counts what the sizes of its terms tell. The caller holds the shard's lock.
func (s *scan) planPostings(sh *shard) (passes []pass) {
	var whole, partly plan
	planned := false
	scoped := func() plan {
		if !planned {
			whole, partly = s.scoped(&sh.mu.sizes)
			planned = true
		}
		return whole
	}
	add := func(p pass) {
		if p.lists = s.lists(p.mine); p.lists || s.counts(&p) {
			p.plan = s.choose(&sh.mu.sizes, scoped, p.mine)
			passes = append(passes, p)
		}
	}
	if s.byScopeOnly && s.all < s.countLimit { // only what the sizes do not tell is counted
		scoped()
		s.all += uint64(whole.postings - partly.postings)
		for _, t := range sh.mu.groups.of(term{kind: superseded}) {
			if s.matches(t.posted, nil) {
				s.all -= uint64(bit(s.sees(t.posted)))
			}
		}
		add(pass{})
		passes = append(passes, pass{plan: partly, count: &s.all})
	} else {
		add(pass{count: &s.all})
	}
	if !s.everything {
		add(pass{count: &s.mine, mine: true})
	}
	return passes
}

// take counts a tracked conversation that matches and offers it to the page, if the viewer may read it and its text matches too.
func (s *scan) take(shard uint16, t *tracked) {
	e := &t.entry
	readable, mine := s.relation(e)
	if !readable {
		return
	}
	var text []byte
	if s.needsText(true) {
		if text = t.searchText(); !s.matchesText(text) {
			return
		}
	}
	s.beyondScope = s.beyondScope || !s.inScope(e)
	unassigned := !e.ended() && e.owner == 0 && e.status != conv.Status_BOT
	s.all++
	s.mine += uint64(bit(mine))
	s.unassigned += uint64(bit(unassigned))
	s.both += uint64(bit(mine && unassigned))
	if (!s.onlyMine || mine) && (!s.onlyUnassigned || unassigned) {
		if s.page.add(shard, e, text); s.backlog != nil && !e.ended() {
			s.addToBacklog(e)
		}
	}
}

func (s *scan) addToBacklog(e *entry) {
	of := [2]uint32{e.queue, e.inbox}
	if s.backlog[of] == nil {
		s.backlog[of] = &listing.Backlog{Queue: s.index.ids.id(e.queue).Bytes(), Inbox: s.index.ids.id(e.inbox).Bytes()}
	}
	one := listing.Backlog{Total: 1, Overdue: uint32(bit(listing.Overdue(e.due, s.now)))}
	switch {
	case e.status == conv.Status_NEW && e.ticket:
		one.Tickets = 1
	case e.status == conv.Status_NEW:
		one.Waiting, one.OldestSince = 1, e.waitsSince
	case e.status == conv.Status_OPEN && !e.ticket:
		one.Assigned = 1
	}
	s.backlog[of].Add(&one)
}

// postingScan reads the postings of one shard.
type postingScan struct {
	*scan
	shard           uint16
	passes          []pass
	inMemory        map[id.ID]bool // conversations whose postings are skipped
	postings, texts store.Iterator // texts is opened when it is needed

	entry        entry
	key, textKey []byte
}

func (c *postingScan) close() error {
	if c.texts.Iterator == nil {
		return c.postings.Close()
	}
	return errors.Join(c.postings.Close(), c.texts.Close())
}

// pass finds either all conversations or the viewer's own, because each of the two has a count and a cheapest plan.
type pass struct {
	plan
	mine  bool
	count *uint64 // nil: it counts nothing
	lists bool    // it offers what it finds to the page
}

func (s *scan) counts(p *pass) bool { return p.count != nil && *p.count < s.countLimit }

// wanted returns the period in which a pass still needs the postings of a term and class. When counting is over, it needs only those that
// can enter the page.
func (s *scan) wanted(p *pass, t *sizedTerm, class int) period {
	if t.classes&(1<<class) == 0 || !p.lists && !s.counts(p) {
		return period{1, 0}
	}
	selected := s.activeIn(spans[class]).within(period{0, t.newest})
	if s.counts(p) {
		return selected
	}
	return selected.within(s.page.activeIn(t.term, spans[class]))
}

// needs reports whether a pass would read anything.
func (s *scan) needs(p pass) bool {
	for _, t := range p.terms {
		for class := range spans {
			if !s.wanted(&p, &t, class).empty() {
				return true
			}
		}
	}
	return false
}

// walk reads the postings of a term and class in the direction of the page.
func (c *postingScan) walk(ctx context.Context, p *pass, t sizedTerm, class int) error {
	newestFirst, ok := !c.page.oldestFirst, false
	for first := true; first || ok; first = false {
		counts, wanted := c.counts(p), c.wanted(p, &t, class)
		if wanted.empty() {
			return nil
		}
		if !first && !bytes.HasPrefix(c.postings.Key(), c.key[:postingPrefixBytes]) {
			return nil
		}
		if c.steps++; c.steps%256 == 0 {
			if err := cpushare.Yield(ctx); err != nil {
				return err
			}
		}
		if first || wanted.ahead(activeOf(c.postings.Key()), newestFirst) {
			ok = c.seek(t.term, class, wanted)
			continue
		}
		if wanted.ahead(activeOf(c.postings.Key()), !newestFirst) {
			return nil
		}
		c.read++
		if err := c.visit(p, t.term, class, counts); err != nil {
			return err
		}
		if newestFirst {
			ok = c.postings.Next()
		} else {
			ok = c.postings.Prev()
		}
	}
	return c.postings.Error()
}

// seek moves to the first posting of a period.
func (c *postingScan) seek(t term, class int, p period) bool {
	if c.page.oldestFirst {
		c.key = appendPosting(c.key[:0], c.shard, t, class, p.from, id.ID{})
		return c.postings.SeekLT(append(c.key[:postingPrefixBytes+8], afterEveryID...))
	}
	c.key = appendPosting(c.key[:0], c.shard, t, class, p.to, id.ID{})
	return c.postings.SeekGE(c.key)
}

var afterEveryID = bytes.Repeat([]byte{0xff}, len(id.ID{})+1)

// visit counts and lists the conversation of the present posting, if it is selected.
func (c *postingScan) visit(p *pass, t term, class int, counts bool) error {
	e, posting, r := &c.entry, c.postings.Key(), reader{c.postings.Value()}
	var text []byte
	if t.kind == withText {
		if text = r.text(); !c.matchesText(text) || !counts && c.sortsByText && c.page.isBehind(text) {
			return nil
		}
	}
	e.id = conversationOf(posting)
	if e.read(&r, activeOf(posting)); r.rest == nil {
		return errRecord
	}
	if !c.matches(e, nil) || c.repeats(&p.plan, t, e) {
		return nil
	}
	if readable, mine := c.relation(e); !readable || p.mine && !mine || c.inMemory[e.id] {
		return nil
	}
	if t.kind != withText && c.needsText(p.lists) {
		c.textKey = appendPosting(c.textKey[:0], c.shard, term{kind: withText}, class, e.times.Active, e.id)
		if c.texts.Iterator == nil {
			var err error
			if c.texts, err = c.postings.Clone(); err != nil {
				return err
			}
		}
		if !c.texts.SeekGE(c.textKey) || !bytes.Equal(c.texts.Key(), c.textKey) {
			return errors.Join(errRecord, c.texts.Error())
		}
		if text = (&reader{c.texts.Value()}).text(); !c.matchesText(text) {
			return nil
		}
	}
	if counts {
		*p.count++
	}
	if p.lists {
		c.page.add(c.shard, e, text)
	}
	return nil
}

// period is a range of unix milliseconds that includes both ends.
type period struct{ from, to int64 }

func (p period) empty() bool { return p.from > p.to }

func (p period) within(o period) period { return period{max(p.from, o.from), min(p.to, o.to)} }

// ahead reports whether a walk that is at a time has yet to reach the period.
func (p period) ahead(at int64, newestFirst bool) bool {
	if newestFirst {
		return at > p.to
	}
	return at < p.from
}

// clamp bounds a time that a caller has sent.
func clamp(at int64) int64 { return min(max(at, 0), endOfTime) }
