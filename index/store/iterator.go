package store

import "github.com/cockroachdb/pebble/v2"

// Iterator moves over the keys of a store as they were when it was made. Keys and values are valid until it moves. It is for one goroutine.
type Iterator struct{ *pebble.Iterator }

// Iterator returns an iterator over the keys with the prefix. It must be closed.
func (s *Store) Iterator(prefix []byte) (Iterator, error) {
	it, err := s.db.NewIter(&pebble.IterOptions{LowerBound: prefix, UpperBound: after(prefix)})
	return Iterator{it}, err
}

// Clone returns a second iterator over the same keys. It must be closed too.
func (i Iterator) Clone() (Iterator, error) {
	it, err := i.Iterator.Clone(pebble.CloneOptions{})
	return Iterator{it}, err
}
