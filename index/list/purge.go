package list

import (
	"slices"

	"parley/index/store"
)

// formerKey returns the key that records where a conversation had its posting with text. That posting moves with each activity after the
// end, and the files may keep the old ones.
func formerKey(shard uint16, posting []byte) []byte {
	return append(key(keyFormer, shard, conversationOf(posting)), posting...)
}

// textKeys returns the keys under which the store has or had texts of a conversation.
func (s *shard) textKeys(t *tracked) ([][]byte, error) {
	keys := [][]byte{key(keyOpen, s.number, t.id), key(keyEnded, s.number, t.id)}
	if e := t.posted; e != nil {
		keys = append(keys, appendPosting(nil, s.number, term{kind: withText}, classOf(e), e.times.Active, e.id))
	}
	prefix := key(keyFormer, s.number, t.id)
	for former, err := range s.index.store.Prefix(prefix) {
		if err != nil {
			return nil, err
		}
		keys = append(keys, slices.Clone(former.Key[len(prefix):]))
	}
	return keys, nil
}

// eraseShard has the texts of a shard purged that a batch deletes, unless it has none.
func (x *Index) eraseShard(b *store.Batch, shard uint16) {
	for _, kind := range [...]byte{keyOpen, keyEnded} {
		for range x.store.Prefix(key(kind, shard)) {
			b.Erase(key(keyOpen, shard))
			b.Erase(key(keyEnded, shard))
			b.Erase(append(key(keyPosting, shard), byte(withText)))
			return
		}
	}
}

// Erasing reports whether the files may contain the text of a conversation that is erased, or whose shard this node does not hold any more.
func (x *Index) Erasing() bool { return x.store.Erasing() }
