package listing

import (
	"errors"
	"iter"

	"parley/engine/msg/conv"
)

// ErrPartial is returned when the conversations of some shards are missing.
var ErrPartial = errors.New("listing: part of the cluster did not answer")

// All returns all conversations of a query, the newest first. It sets the order and the position of q, and asks for no counts. Errors: ErrPartial.
func All(q *Query, list func(*Query) (p *Page, partial bool)) iter.Seq2[*conv.View, error] {
	return func(yield func(*conv.View, error) bool) {
		q.Sort, q.Limit, q.After, q.CountLimit = Sort_NEWEST_START, MaxLimit, nil, 1
		for {
			p, partial := list(q)
			if partial {
				yield(nil, ErrPartial)
				return
			}
			for _, r := range p.Rows {
				if !yield(r.View, nil) {
					return
				}
			}
			if !p.More || len(p.Rows) == 0 {
				return
			}
			q.After = After(p)
		}
	}
}

// After returns the position at which the page after p begins. p must have rows.
func After(p *Page) *Position {
	last := p.Rows[len(p.Rows)-1]
	return &Position{Rank: last.Rank, Conversation: last.View.Id, Key: last.Key}
}
