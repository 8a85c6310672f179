package search

import (
	"cmp"
	"slices"

	"github.com/RoaringBitmap/roaring/v2"

	"parley/engine/listing"
)

// blockDocuments is the number of neighbouring documents whose latest activity a segment remembers. Neighbours were written at about the same time.
const blockDocuments = 64

// latestOfBlock returns a time after which no document of a block was active.
func (m *matcher) latestOfBlock(block uint32) int64 {
	latest := m.segment.blocks[block].Load()
	if latest == 0 {
		docs, first := roaring.New(), uint64(block)*blockDocuments
		docs.AddRange(first, min(first+blockDocuments, m.segment.Segment().Count()))
		for _, r := range m.records(docs) {
			latest = max(latest, r.active)
		}
		if m.err == nil {
			m.segment.blocks[block].Store(latest)
		}
	}
	return latest
}

// latest returns a time after which no findable document of the segment was active.
func (m *matcher) latest() int64 {
	if m.segment.latest.Load() == 0 {
		top := &page{search: &listing.Search{}, most: 1}
		if m.offerLatest(top, byActive.whole(), m.findable()); m.err == nil && len(top.records) > 0 {
			m.segment.latest.Store(top.records[0].active)
		}
	}
	return m.segment.latest.Load()
}

// offerByBlocks offers documents to a page, the latest blocks first, until the others cannot enter it. In a busy centre the shortest period of
// the timeline has thousands of hits.
func (m *matcher) offerByBlocks(top *page, docs *roaring.Bitmap) {
	type block struct {
		first  uint32
		latest int64
	}
	var blocks []block
	for it := docs.Iterator(); it.HasNext(); {
		n := it.Next() / blockDocuments
		if latest := m.latestOfBlock(n); !top.isFullAfter(latest) {
			blocks = append(blocks, block{n * blockDocuments, latest})
		}
		it.AdvanceIfNeeded((n + 1) * blockDocuments)
	}
	slices.SortFunc(blocks, func(a, b block) int { return cmp.Compare(b.latest, a.latest) })
	for _, b := range blocks {
		if top.isFullAfter(b.latest) {
			return
		}
		some := roaring.New()
		some.AddRange(uint64(b.first), uint64(b.first)+blockDocuments)
		some.And(docs)
		for _, r := range m.records(some) {
			top.offer(r)
		}
	}
}
