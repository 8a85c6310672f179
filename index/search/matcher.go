package search

import (
	"iter"
	"strings"

	"github.com/RoaringBitmap/roaring/v2"
	segmentapi "github.com/blevesearch/scorch_segment_api/v2"
)

// maxContinuations is how many words of a segment the beginning of a word stands for, the first ones of the alphabet.
const maxContinuations = 1000

// largestArray is the size up to which roaring keeps a set as a sorted array.
const largestArray = 4096

// matcher finds documents of one segment. After an error it finds nothing more.
type matcher struct {
	segment *segment
	dicts   map[string]segmentapi.TermDictionary
	err     error

	// What add has collected. Small sets are added as bits, because a union of arrays copies both of them.
	small []uint64
	large *roaring.Bitmap

	// add uses these for every term.
	list segmentapi.PostingsList
	docs roaring.Bitmap
}

func newMatcher(s *segment) *matcher {
	return &matcher{segment: s, dicts: map[string]segmentapi.TermDictionary{}, large: roaring.New()}
}

func (m *matcher) dict(field string) segmentapi.TermDictionary {
	d := m.dicts[field]
	if d == nil && m.err == nil {
		d, m.err = m.segment.Segment().Dictionary(field)
		m.dicts[field] = d
	}
	return d
}

// add collects the documents of a term for sum.
func (m *matcher) add(field string, term []byte) {
	d := m.dict(field)
	if m.err != nil {
		return
	}
	if m.list, m.err = d.PostingsList(term, nil, m.list); m.err != nil {
		return
	}
	m.docs.Clear()
	m.list.(interface{ OrInto(*roaring.Bitmap) }).OrInto(&m.docs)
	switch count := m.docs.GetCardinality(); {
	case count > largestArray:
		m.large.Or(&m.docs)
	case count > 0:
		if m.small == nil {
			m.small = make([]uint64, (m.segment.Segment().Count()+63)/64)
		}
		m.docs.WriteDenseTo(m.small)
	}
}

// sum returns the documents that were added since its last call.
func (m *matcher) sum() *roaring.Bitmap {
	all := m.large
	all.Or(roaring.FromDense(m.small, false))
	m.large, m.small = roaring.New(), nil
	return all
}

// union returns the documents that one of the lookups finds.
func (m *matcher) union(all ...lookup) *roaring.Bitmap {
	for _, l := range all {
		if !l.begins {
			m.add(l.field, []byte(l.term))
			continue
		}
		most := maxContinuations
		for term := range m.terms(l.field, []byte(l.term), len(l.term)) {
			m.add(l.field, []byte(term))
			if most--; most == 0 {
				break
			}
		}
	}
	return m.sum()
}

// terms returns the terms of a field in their order, from one on, as long as they have its first bytes.
func (m *matcher) terms(field string, from []byte, bytes int) iter.Seq[string] {
	return func(yield func(string) bool) {
		d, prefix := m.dict(field), string(from[:bytes])
		if m.err != nil {
			return
		}
		for it := d.AutomatonIterator(nil, from, nil); m.err == nil; {
			entry, err := it.Next()
			if m.err = err; entry == nil || !strings.HasPrefix(entry.Term, prefix) || !yield(entry.Term) {
				return
			}
		}
	}
}

// records reads the records of some documents. Each is valid until the next one.
func (m *matcher) records(docs *roaring.Bitmap) iter.Seq2[uint32, *record] {
	return func(yield func(uint32, *record) bool) {
		var r record
		for it := docs.ReverseIterator(); it.HasNext() && m.err == nil; { // the newest documents are at the end, and most often stay on a page
			n := it.Next()
			if m.err = m.segment.readRecord(n, &r); m.err != nil || !yield(n, &r) {
				return
			}
		}
	}
}

// live removes the documents that are deleted or were written anew.
func (m *matcher) live(docs *roaring.Bitmap) *roaring.Bitmap {
	if deleted := m.segment.Deleted(); deleted != nil {
		docs.AndNot(deleted)
	}
	return docs
}

// findable returns the documents of the conversations that somebody can find.
func (m *matcher) findable() *roaring.Bitmap {
	return m.live(m.segment.findable.Clone())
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
		if n == 0 {
			all = m.union(w...)
		} else if !all.IsEmpty() {
			all.And(m.union(w...))
		}
	}
	all.Or(m.union(c.traits...))
	return all
}
