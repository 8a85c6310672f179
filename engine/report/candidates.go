package report

import (
	"cmp"
	"slices"
)

// candidate is a Counted whose conversation has not been looked up.
type candidate struct {
	value, at int64
	ordinal   uint32
	abandoned bool
}

// compareCandidates is compareCounted without the conversation.
func compareCandidates(a, b candidate) int {
	if a.value != b.value {
		return cmp.Compare(b.value, a.value)
	}
	return cmp.Compare(b.at, a.at)
}

// candidates keeps the conversations of a shard that may be on the page that a query asks for.
// Their ids decide between equal ones, so it keeps all that are equal to the first or the last of the page.
type candidates struct {
	query  *Query
	all    []candidate
	trimAt int
	last   candidate // of the page, if it is full
	full   bool
}

func (c *candidates) add(one candidate) {
	if c.full && compareCandidates(one, c.last) > 0 || c.compareWithCursor(one) < 0 {
		return
	}
	c.all = append(c.all, one)
	if len(c.all) >= c.trimAt {
		c.trim()
	}
}

func (c *candidates) compareWithCursor(one candidate) int {
	after := c.query.After
	if after == nil {
		return 1
	}
	return compareCandidates(one, candidate{value: after.Value, at: after.At})
}

func (c *candidates) trim() {
	slices.SortFunc(c.all, func(a, b candidate) int {
		return cmp.Or(compareCandidates(a, b), cmp.Compare(a.ordinal, b.ordinal))
	})
	c.all = slices.CompactFunc(c.all, func(a, b candidate) bool {
		return compareCandidates(a, b) == 0 && a.ordinal == b.ordinal
	})
	first := slices.IndexFunc(c.all, func(one candidate) bool { return c.compareWithCursor(one) > 0 })
	end := first + int(c.query.Conversations)
	if first >= 0 && end <= len(c.all) {
		c.last, c.full = c.all[end-1], true
		c.all = slices.DeleteFunc(c.all, func(one candidate) bool { return compareCandidates(one, c.last) > 0 })
	}
	c.trimAt = 16 + 2*len(c.all)
}

// moveTo looks the conversations up and gives them to a table. Errors: those of the shard.
func (c *candidates) moveTo(t *Table, shard Shard) error {
	if len(c.all) == 0 {
		return nil
	}
	c.trim()
	for _, one := range c.all {
		conversation, err := shard.Conversation(one.ordinal)
		if err != nil {
			return err
		}
		t.find(&Counted{Conversation: conversation.Bytes(), At: one.at, Value: one.value, Abandoned: one.abandoned})
	}
	c.all = c.all[:0] // last still holds for the next shard
	return nil
}
