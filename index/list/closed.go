package list

import (
	"slices"

	"parley/engine/id"
)

// closedSet has the closed conversations of a shard that are written to the store. It is divided into buckets, because a removal
// searches and moves the entries of a whole bucket, and a shard may have millions. A map would need 30 bytes more for each.
type closedSet [64]bucket

type bucket struct {
	entries []entry // in the order in which they were added
	texts   texts
}

// bucket uses the last byte of the id, which is random.
func (s *closedSet) bucket(c id.ID) *bucket { return &s[int(c[len(c)-1])%len(s)] }

func (s *closedSet) add(e entry, text []byte) {
	b := s.bucket(e.id)
	e.text = b.texts.add(text)
	b.entries = append(b.entries, e)
}

func (s *closedSet) remove(c id.ID) {
	b := s.bucket(c)
	if n := slices.IndexFunc(b.entries, func(e entry) bool { return e.id == c }); n >= 0 {
		text := b.entries[n].text
		b.entries = slices.Delete(b.entries, n, n+1)
		b.texts.remove(text, b.entries)
	}
}
