package store

import (
	"context"
	"encoding/binary"
	"slices"

	"parley/internal/pebblepurge"
)

// A mark is a row that has a prefix of keys which are to be purged. Its key is markPrefix and a number that no other mark has.
var markPrefix = []byte{0, 1}

// readMarks continues the numbers of the marks that the last run has left.
func (s *Store) readMarks() error {
	for e, err := range s.Prefix(markPrefix) {
		if err != nil {
			return err
		}
		s.marks.Store(binary.BigEndian.Uint64(e.Key[len(markPrefix):]))
	}
	return nil
}

// Erase has the next Purge remove from the files what this batch and earlier ones have deleted or overwritten in the keys with a prefix.
func (b *Batch) Erase(prefix []byte) {
	b.Set(binary.BigEndian.AppendUint64(slices.Clone(markPrefix), b.store.marks.Add(1)), prefix)
}

// Erasing reports whether a committed batch has called Erase, and no Purge has followed, also before a restart.
func (s *Store) Erasing() bool {
	for range s.Prefix(markPrefix) { // also an error
		return true
	}
	return false
}

// Purge does what batches have asked for with Erase. The other methods can be used meanwhile.
func (s *Store) Purge(ctx context.Context) error {
	var spans []pebblepurge.Span
	var marks [][]byte
	for e, err := range s.Prefix(markPrefix) {
		if err != nil {
			return err
		}
		marks = append(marks, slices.Clone(e.Key))
		spans = append(spans, pebblepurge.Span{Start: slices.Clone(e.Value), End: after(e.Value)})
	}
	if len(spans) == 0 {
		return nil
	}
	if err := s.purger.Purge(ctx, s.db, spans); err != nil {
		return err
	}
	b := s.Batch()
	for _, key := range marks {
		b.Delete(key)
	}
	return b.Commit()
}
