package listing

import (
	"bytes"
	"cmp"
	"slices"
)

// Add adds the counts of other conversations.
func (x *Backlog) Add(o *Backlog) {
	x.Total, x.Waiting, x.Tickets = x.Total+o.Total, x.Waiting+o.Waiting, x.Tickets+o.Tickets
	x.Assigned, x.Overdue = x.Assigned+o.Assigned, x.Overdue+o.Overdue
	x.OldestSince = min(cmp.Or(x.OldestSince, o.OldestSince), cmp.Or(o.OldestSince, x.OldestSince))
}

// mergeBacklog returns one sum for each queue and inbox, in the order of their ids.
func mergeBacklog(parts []*Backlog) (sums []*Backlog) {
	compare := func(a, b *Backlog) int {
		return cmp.Or(bytes.Compare(a.Queue, b.Queue), bytes.Compare(a.Inbox, b.Inbox))
	}
	for _, b := range slices.SortedFunc(slices.Values(parts), compare) {
		if len(sums) == 0 || compare(sums[len(sums)-1], b) != 0 {
			sums = append(sums, &Backlog{Queue: b.Queue, Inbox: b.Inbox})
		}
		sums[len(sums)-1].Add(b)
	}
	return sums
}
