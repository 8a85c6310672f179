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
	err := x.store.Query(ctx, func(held *store.Query) error { return x.report(q, held, a) })
	if err != nil {
		return nil, err
	}
	return a, nil
}

func (x *Index) report(q *report.Query, held *store.Query, a *report.Answer) error {
	config, viewer := x.opts.Config(), id.FromBytes(q.Viewer)
	labels := map[id.ID][]id.ID{} // of the shard that is being counted
	table := report.NewTable(q, report.Scope{Config: config, Zone: zone.OrUTC, Sees: func(queue id.ID) bool { return config.Sees(viewer, queue) },
		Labels: func(conversation id.ID) []id.ID { return labels[conversation] }})
	for _, n := range q.Shards {
		if !held.Has(n) {
			continue
		}
		if q.By == report.By_LABEL {
			var err error
			if labels, err = labelsOf(held, uint16(n)); err != nil {
				return err
			}
		}
		if q.Metric == report.Occupancy.Name {
			if err := x.countAgents(held, uint16(n), q, table); err != nil {
				return err
			}
		}
		for _, kind := range report.Find(q.Metric).Kinds() {
			if err := count(held, uint16(n), kind, q.Bounds, table); err != nil {
				return err
			}
		}
		if table.Len() > report.MaxRows {
			break
		}
		if held.Complete(n) {
			a.Shards = append(a.Shards, n)
		}
	}
	counted := table.Answer()
	a.Conversations = counted.Conversations
	a.Rows = counted.Rows[:min(len(counted.Rows), report.MaxRows+1)] // one more shows that there are too many
	return nil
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

func count(held *store.Query, shard uint16, kind report.Kind, bounds []int64, table *report.Table) error {
	conversationAt := len(timeKey(shard, kind, 0))
	for e, err := range held.Range(timeKey(shard, kind, bounds[0]), timeKey(shard, kind, bounds[len(bounds)-1])) {
		if err != nil {
			return err
		}
		m := &report.Measurement{}
		if err := m.UnmarshalVT(e.Value); err != nil {
			return err
		}
		table.Add(id.FromBytes(e.Key[conversationAt:conversationAt+16]), m)
	}
	return nil
}
