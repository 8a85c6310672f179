package list

import (
	"context"
	"maps"
	"slices"

	"parley/engine/id"
	"parley/engine/listing"
	"parley/internal/cpushare"
)

// Query returns a page, and the shards of the query that this index contains completely. The result is a snapshot of each shard.
// Counts may go beyond the limit of the query, which listing.Merge applies. The views of the rows must not be modified.
// Errors: those of the store, of Options.Events and of ctx. A closed index contains nothing.
func (x *Index) Query(ctx context.Context, q *listing.Query) (*listing.Page, error) {
	waiting, cancel := context.WithTimeout(ctx, catchUpWithin)
	behind := x.opts.CatchUp(waiting)
	cancel()
	x.open.RLock()
	defer x.open.RUnlock()
	if x.open.closed {
		return &listing.Page{}, nil
	}
	for _, n := range q.Shards {
		if n < id.MaxShards {
			x.shards[n].refresh(q.NeedsDue()) // gives numbers to what the filter may name
		}
	}
	p, s := &listing.Page{Version: listing.FieldsVersion}, x.newScan(q)
	for _, n := range q.Shards {
		if err := cpushare.Yield(ctx); err != nil {
			return nil, err
		}
		if n >= id.MaxShards {
			continue
		}
		known, err := s.shard(ctx, &x.shards[n])
		if err != nil {
			return nil, err
		}
		if known && !slices.Contains(behind, uint16(n)) {
			p.Shards = append(p.Shards, n)
		}
	}
	rows := s.page.rows
	if s.config != nil && !s.beyondScope && !q.SelectsEnded() {
		p.WithinScopeAt = s.config.Version
	}
	p.Backlog = slices.Collect(maps.Values(s.backlog))
	p.Total, p.Mine, p.Unassigned, p.All, p.More = s.total(), s.mine, s.unassigned, s.all, len(rows) > int(q.Limit)
	for _, r := range rows[:min(len(rows), int(q.Limit))] {
		v, err := x.shards[r.shard].view(id.FromBytes(r.Conversation))
		if err != nil {
			return nil, err
		}
		if v == nil { // the shard is being read again
			p.Shards = slices.DeleteFunc(p.Shards, func(n uint32) bool { return n == uint32(r.shard) })
			continue
		}
		row := &listing.Row{View: v, Owner: listing.Owner(v), Rank: r.Rank, Key: r.Key, Missed: r.missed}
		if q.Durations {
			row.Durations, err = x.durations(ctx, r.shard, id.FromBytes(v.Id), v.Seq)
			if err != nil {
				return nil, err
			}
		}
		p.Rows = append(p.Rows, row)
	}
	return p, nil
}
