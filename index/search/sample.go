package search

import "github.com/RoaringBitmap/roaring/v2"

// sample takes hits at even steps, so that it covers all days and hours of a period. The newest
// hits of a large centre would cover a few minutes.
type sample struct {
	size, total int // it takes size of total hits; the zero value takes none
	offered     int
	records     []record
}

// next returns how many hits are left out before the next one is taken, and false if none is.
func (s *sample) next() (int, bool) {
	if len(s.records) >= s.size {
		return 0, false
	}
	return len(s.records)*max(s.total, s.size)/s.size - s.offered, true
}

func (s *sample) offer(r *record) {
	if skip, ok := s.next(); ok && skip == 0 {
		s.records = append(s.records, *r)
	}
	s.offered++
}

// offerSample offers documents to a sample, and reads only those that it takes.
func (m *matcher) offerSample(s *sample, docs *roaring.Bitmap) {
	count := int(docs.GetCardinality())
	for m.err == nil {
		skip, ok := s.next()
		if !ok || skip >= count {
			break
		}
		doc, _ := docs.Select(uint32(skip)) // it fails only beyond count
		var r record
		m.err = m.segment.readRecord(doc, &r)
		s.records = append(s.records, r)
	}
	s.offered += count
}
