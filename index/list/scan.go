package list

import (
	"bytes"
	"context"
	"errors"
	"math"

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

	// What is selected: without regard to who has it, of the viewer, of nobody, and of both at once.
	all, mine, unassigned, both uint64
	countLimit                  uint64

	read, steps int // postings; these and the seeks
}

func (x *Index) newScan(q *listing.Query) *scan {
	s := &scan{filter: x.filter(q), page: x.newPage(q), countLimit: uint64(q.CountLimit)}
	s.byScopeOnly = q.SelectsEnded() && q.ByScopeOnly()
	if s.countLimit == 0 {
		s.countLimit = math.MaxUint64
	}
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
	defer func() { err = errors.Join(err, c.postings.Close(), c.texts.Close()) }()
	for _, p := range c.passes {
		for _, t := range p.terms {
			for class := range spans {
				if err := c.walk(ctx, &p, t, class); err != nil {
					return false, err
				}
			}
		}
	}
	return true, nil
}

// inMemory reads the tracked conversations of a shard. It returns how to read the others as they are at that moment, nil if there is no need.
func (s *scan) inMemory(sh *shard) (c *postingScan, known bool, err error) {
	sh.mu.Lock()
	defer sh.mu.Unlock()
	if !sh.mu.known {
		return nil, false, nil
	}
	sh.update()
	for group := range sh.mu.groups.matching(&s.filter) {
		for _, t := range group {
			if s.matches(&t.entry, &t.wait) && s.matchesText(t.text) {
				s.take(sh.number, &t.entry, t.text)
			}
		}
	}
	if !s.page.query.SelectsEnded() {
		return nil, true, nil
	}
	c = s.planPostings(sh)
	if c.postings, err = sh.index.store.Iterator(key(keyPosting, sh.number)); err != nil {
		return nil, false, err
	}
	if c.texts, err = c.postings.Clone(); err != nil {
		return nil, false, errors.Join(err, c.postings.Close())
	}
	return c, true, nil
}

// planPostings chooses the passes over a shard's postings, and counts what the sizes of its terms tell. The caller holds the shard's lock.
func (s *scan) planPostings(sh *shard) *postingScan {
	c := &postingScan{scan: s, shard: sh.number, inMemory: map[id.ID]bool{}, entry: entry{contact: s.contact}}
	scoped, partly := s.scoped(&sh.mu.sizes)
	c.passes = []pass{{plan: s.choose(&sh.mu.sizes, scoped, false), count: &s.all, lists: s.lists(false)}}
	if s.byScopeOnly { // only what the sizes do not tell is counted
		s.all += uint64(scoped.postings - partly.postings)
		c.passes[0].count = nil
		c.passes = append(c.passes, pass{plan: partly, count: &s.all})
	}
	for self, t := range sh.mu.changed {
		if t.posted != nil || t.entry.ended() { // it has postings, or gets them before it leaves memory
			c.inMemory[self] = true
		}
		if s.byScopeOnly && t.posted != nil && s.matches(t.posted, nil) {
			_, all := s.seesScope(t.posted)
			s.all -= uint64(bit(all))
		}
	}
	if !s.everything {
		c.passes = append(c.passes, pass{plan: s.choose(&sh.mu.sizes, scoped, true), count: &s.mine, mine: true, lists: s.lists(true)})
	}
	return c
}

// take counts a tracked conversation that matches, and offers it to the page.
func (s *scan) take(shard uint16, e *entry, text []byte) {
	readable, mine := s.relation(e)
	if !readable {
		return
	}
	unassigned := !e.ended() && e.owner == 0 && e.status != conv.Status_BOT
	s.all++
	s.mine += uint64(bit(mine))
	s.unassigned += uint64(bit(unassigned))
	s.both += uint64(bit(mine && unassigned))
	if (!s.onlyMine || mine) && (!s.onlyUnassigned || unassigned) {
		s.page.add(shard, e, text)
	}
}

// postingScan reads the postings of one shard.
type postingScan struct {
	*scan
	shard           uint16
	passes          []pass
	inMemory        map[id.ID]bool // conversations whose postings are skipped
	postings, texts store.Iterator

	entry        entry
	key, textKey []byte
}

// pass finds either all conversations or the viewer's own, because each of the two has a count and a cheapest plan.
type pass struct {
	plan
	mine  bool
	count *uint64 // nil: it counts nothing
	lists bool    // it offers what it finds to the page
}

// walk reads the postings of a term and class in the direction of the page. When counting is over, it reads only those that can enter the page.
func (c *postingScan) walk(ctx context.Context, p *pass, t sizedTerm, class int) error {
	selected, newestFirst := c.activeIn(spans[class]).within(period{0, t.newest}), !c.page.oldestFirst
	ok := false
	for first := true; first || ok; first = false {
		counts, wanted := p.count != nil && *p.count < c.countLimit, selected
		switch {
		case counts:
		case p.lists:
			wanted = wanted.within(c.page.activeIn(spans[class]))
		default:
			return nil
		}
		if wanted.from > wanted.to {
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
