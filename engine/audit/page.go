package audit

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// MaxLimit is the largest number of entries on a page.
const MaxLimit = 200

// Kinds returns all kinds of entries.
func Kinds() (all []EntryKind) {
	for k := range EntryKind_name {
		if k != 0 {
			all = append(all, EntryKind(k))
		}
	}
	slices.Sort(all)
	return all
}

// Position returns what entries are sorted by, so that the newest comes first.
func (x *Entry) Position() []byte {
	p := binary.BigEndian.AppendUint64(nil, ^uint64(x.At))
	p = append(p, make([]byte, 16-len(x.Entity))...)
	p = append(p, x.Entity...)
	return binary.BigEndian.AppendUint64(p, ^x.Seq)
}

// PositionSize is the length of a position.
const PositionSize = 32

// CloneFor returns the query for other shards.
func (x *Query) CloneFor(shards []uint32) *Query {
	return &Query{Shards: shards, Kinds: x.Kinds, Who: x.Who, Since: x.Since, Until: x.Until, After: x.After, Limit: x.Limit, History: x.History}
}

// Merge returns one page of those of several nodes.
func Merge(q *Query, pages ...*Page) *Page {
	all := &Page{}
	for _, p := range pages {
		all.Entries = append(all.Entries, p.Entries...)
		all.Shards = append(all.Shards, p.Shards...)
	}
	slices.SortFunc(all.Entries, func(a, b *Entry) int { return bytes.Compare(a.Position(), b.Position()) })
	all.Entries = all.Entries[:min(len(all.Entries), int(q.Limit)+1)]
	return all
}
