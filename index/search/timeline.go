package search

import (
	"encoding/binary"
	"iter"

	"github.com/RoaringBitmap/roaring/v2"
)

// timeline selects and sorts documents by one of their times. The index has a term for each period that contains the time, at three levels:
// periods of 50 days, of 19 hours and of 17 minutes. A search descends into the periods that it needs, and reads the records of few documents.
type timeline byte

const (
	byStarted timeline = 's'
	byActive  timeline = 'a'
)

// periodBits are the binary logarithms of the lengths of periods in milliseconds, by level.
var periodBits = [...]int{32, 26, 20}

// fewDocuments is the number of documents whose records are read rather than narrowed down by further periods.
const fewDocuments = 64

func (l timeline) of(r *record) int64 {
	if l == byStarted {
		return r.started
	}
	return r.active
}

// term names the period of a level that contains a time. Later periods come first in the order of terms.
func (l timeline) term(level int, at int64) []byte {
	last := uint64(max(0, at)) | (1<<periodBits[level] - 1)
	return binary.BigEndian.AppendUint64(append(make([]byte, 0, 10), byte(l), byte(level)), ^last)
}

func (l timeline) addTerms(to *terms, at int64) {
	for level := range periodBits {
		to.add(string(l.term(level, at)))
	}
}

// period is a span of a timeline. Its limits are in milliseconds and belong to it.
type period struct {
	timeline
	level       int // -1 for all time
	first, last int64
}

func (l timeline) whole() period { return period{l, -1, 0, 1<<63 - 1} }

func (p period) isShortest() bool { return p.level == len(periodBits)-1 }

// parts returns the periods of the next level in which the segment has documents, the latest first.
func (m *matcher) parts(p period) iter.Seq[period] {
	return func(yield func(period) bool) {
		level := p.level + 1
		for term := range m.terms(fieldTimes, p.term(level, p.last), 2) {
			last := int64(^binary.BigEndian.Uint64([]byte(term[2:])))
			if last < p.first || !yield(period{p.timeline, level, last - (1<<periodBits[level] - 1), last}) {
				return
			}
		}
	}
}

// within returns those of some documents that belong to a period.
func (m *matcher) within(p period, docs *roaring.Bitmap) *roaring.Bitmap {
	m.add(fieldTimes, p.term(p.level, p.last))
	found := m.sum()
	found.And(docs)
	return found
}

// since returns those of a period's documents whose time is not before at.
func (m *matcher) since(at int64, p period, docs *roaring.Bitmap) *roaring.Bitmap {
	found := roaring.New()
	if p.isShortest() || docs.GetCardinality() <= fewDocuments {
		for n, r := range m.records(docs) {
			if p.of(r) >= at {
				found.Add(n)
			}
		}
		return found
	}
	for part := range m.parts(p) {
		if part.first >= at {
			found.Or(m.within(part, docs))
			continue
		}
		if part.last >= at {
			found.Or(m.since(at, part, m.within(part, docs)))
		}
		break
	}
	return found
}

// offerLatest offers a page those of a period's documents that may belong on it.
func (m *matcher) offerLatest(top *page, p period, docs *roaring.Bitmap) {
	if docs.GetCardinality() <= fewDocuments {
		for _, r := range m.records(docs) {
			top.offer(r)
		}
		return
	}
	if p.isShortest() {
		m.offerByBlocks(top, docs)
		return
	}
	for part := range m.parts(p) {
		if top.isFullAfter(part.last) {
			return
		}
		if after := top.search.After; after == nil || part.first <= -after.Rank {
			m.offerLatest(top, part, m.within(part, docs))
		}
	}
}
