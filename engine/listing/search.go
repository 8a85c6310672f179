package listing

import (
	"bytes"
	"cmp"
	"slices"
)

// CloneFor returns the same search for other shards.
func (x *Search) CloneFor(shards []uint32) *Search {
	return &Search{Viewer: x.Viewer, Clauses: x.Clauses, Excluded: x.Excluded, Since: x.Since, Until: x.Until, After: x.After, Limit: x.Limit, Shards: shards,
		Inboxes: x.Inboxes, ExcludedInboxes: x.ExcludedInboxes}
}

// ByInbox reports whether the search leaves out some inboxes.
func (x *Search) ByInbox() bool { return len(x.Inboxes)+len(x.ExcludedInboxes) > 0 }

// Covers reports whether the search includes the conversations of an inbox.
func (x *Search) Covers(inbox []byte) bool {
	same := func(other []byte) bool { return bytes.Equal(inbox, other) }
	return (len(x.Inboxes) == 0 || slices.ContainsFunc(x.Inboxes, same)) && !slices.ContainsFunc(x.ExcludedInboxes, same)
}

// MergeFound combines the pages of several nodes into one of at most limit hits. A conversation that two nodes know, because its
// shard moved from one to the other, is found once.
func MergeFound(limit int, pages ...*Found) *Found {
	all := &Found{}
	for _, p := range pages {
		all.Hits = append(all.Hits, p.Hits...)
		all.Shards = append(all.Shards, p.Shards...)
		all.Total += p.Total
		all.Missing += p.Missing
		all.More, all.AtMost = all.More || p.More, all.AtMost || p.AtMost
		if p.Behind > 0 && (all.Behind == 0 || p.Behind < all.Behind) {
			all.Behind = p.Behind
		}
		if p.More && (all.Last == nil || comparePositions(p.Last, all.Last) < 0) {
			all.Last = p.Last // this node has more hits behind it, which come before those of the others
		}
	}
	slices.SortFunc(all.Hits, func(a, b *Hit) int { return comparePositions(a.position(), b.position()) })
	all.Hits = slices.CompactFunc(all.Hits, func(a, b *Hit) bool { return bytes.Equal(a.View.Id, b.View.Id) })
	if all.Last != nil {
		all.Hits = slices.DeleteFunc(all.Hits, func(h *Hit) bool { return comparePositions(h.position(), all.Last) > 0 })
	}
	if len(all.Hits) > limit {
		all.Hits, all.More = all.Hits[:limit:limit], true
		all.Last = all.Hits[limit-1].position()
	}
	return all
}

func (x *Hit) position() *Position { return &Position{Rank: x.Rank, Conversation: x.View.Id} }

func comparePositions(a, b *Position) int {
	return cmp.Or(cmp.Compare(a.Rank, b.Rank), bytes.Compare(a.Conversation, b.Conversation))
}
