package report

import (
	"context"
	"slices"

	"parley/engine/id"
	"parley/engine/report"
	"parley/index/store"
	"parley/internal/zone"
)

// Report counts the measurements of the query's shards, and returns those that this index contains completely. The metric must be known.
// It stops counting when the report has too many rows. Errors: those of the store and of ctx. A closed index contains nothing.
func (x *Index) Report(ctx context.Context, q *report.Query) (*report.Answer, error) {
	a := &report.Answer{}
	if len(q.Bounds) < 2 || q.By == report.By_HOUR && len(q.Hours) != len(q.Bounds)-1 {
		return a, nil
	}
	err := x.store.Query(ctx, func(held *store.Query) error { return x.report(ctx, q, held, a) })
	if err != nil {
		return nil, err
	}
	return a, nil
}

func (x *Index) report(ctx context.Context, q *report.Query, held *store.Query, a *report.Answer) error {
	config, viewer := x.opts.Config(), id.FromBytes(q.Viewer)
	labels := map[id.ID][]id.ID{} // of the shard that is being counted
	table := report.NewTable(q, report.Scope{Config: config, Zone: zone.OrUTC, Sees: func(queue id.ID) bool { return config.Sees(viewer, queue) },
		Tags: func(conversation id.ID) report.Tags { return report.TagsOf(labels[conversation], nil) }})
	shards := slices.DeleteFunc(slices.Clone(q.Shards), func(n uint32) bool { return !held.Has(n) })
	now, kinds := x.opts.Now().UnixMilli(), report.Find(q.Metric).Kinds()
	summed, rest, err := x.sumRecent(ctx, held, q.CloneFor(shards), config, now)
	if err != nil {
		return err
	}
	for _, n := range shards {
		if q.By == report.By_LABEL {
			if labels, err = labelsOf(held, uint16(n)); err != nil {
				return err
			}
		}
		if q.Metric == report.Occupancy.Name {
			if err := x.countAgents(held, uint16(n), q, table); err != nil {
				return err
			}
		}
		for _, p := range rest {
			for _, kind := range kinds {
				if err := x.count(held, uint16(n), kind, p, now, table); err != nil {
					return err
				}
			}
		}
		if table.Len() > q.RowLimit() {
			break
		}
		if held.Complete(n) {
			a.Shards = append(a.Shards, n)
		}
	}
	counted := table.Answer()
	if len(summed) > 0 {
		counted = report.Merge(q, counted, &report.Answer{Rows: summed})
	}
	a.Conversations = counted.Conversations
	a.Rows = counted.Rows[:min(len(counted.Rows), q.RowLimit()+1)] // one more shows that there are too many
	return ctx.Err()
}

// labelsOf returns the present labels of a shard's conversations.
func labelsOf(held *store.Query, shard uint16) (map[id.ID][]id.ID, error) {
	of := map[id.ID][]id.ID{}
	for e, err := range held.Prefix(store.Key(keyLabels, shard)) {
		if err != nil {
			return nil, err
		}
		of[id.FromBytes(e.Key[len(e.Key)-16:])] = id.ListFromBytes(slices.Collect(slices.Chunk(slices.Clone(e.Value), 16)))
	}
	return of, nil
}

// count adds the measurements of a shard, a kind and a period to a table.
func (x *Index) count(held *store.Query, shard uint16, kind report.Kind, p period, now int64, table *report.Table) error {
	if around, isEdge := p.edge(now); isEdge {
		measured, ok, err := x.edge(shard, kind, around)
		for _, m := range measured {
			if p.contains(m.At) {
				table.Add(m.conversation, m.Measurement)
			}
		}
		if ok || err != nil {
			return err
		}
	}
	return measurements(held, shard, kind, p, table.Add)
}

// measurements reads those of a shard, a kind and a period from the store. add must not keep them.
func measurements(held *store.Query, shard uint16, kind report.Kind, p period, add func(conversation id.ID, m *report.Measurement)) error {
	m, from := &report.Measurement{}, timeKey(shard, kind, p.from)
	for e, err := range held.Range(from, timeKey(shard, kind, p.before)) {
		if err != nil {
			return err
		}
		*m = report.Measurement{Queue: m.Queue[:0], Agent: m.Agent[:0], Inbox: m.Inbox[:0], Policy: m.Policy[:0]}
		if err := m.UnmarshalVT(e.Value); err != nil {
			return err
		}
		add(id.FromBytes(e.Key[len(from):len(from)+16]), m)
	}
	return nil
}
