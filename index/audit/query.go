package audit

import (
	"bytes"
	"context"
	"math"
	"slices"

	"parley/engine/audit"
	"parley/engine/id"
	"parley/index/store"
)

// Audit returns a page of the entries of the query's shards, and those shards that this index contains completely. Errors: those of the
// store and of ctx. A closed index contains nothing.
func (x *Index) Audit(ctx context.Context, q *audit.Query) (*audit.Page, error) {
	p := &audit.Page{}
	if q.Limit == 0 || q.Limit > audit.MaxLimit || len(q.After) != 0 && len(q.After) != audit.PositionSize {
		return p, nil
	}
	kinds := q.Kinds
	for k := 1; len(q.Kinds) == 0 && k <= int(audit.EntryKind_INTERVENTION); k++ {
		kinds = append(kinds, audit.EntryKind(k))
	}
	err := x.store.Query(ctx, func(held *store.Query) error {
		for _, shard := range q.Shards {
			if !held.Has(shard) {
				continue
			}
			for _, prefix := range prefixes(uint16(shard), kinds, q.History) {
				if err := find(held, prefix, q, p); err != nil {
					return err
				}
			}
			if held.Complete(shard) {
				p.Shards = append(p.Shards, shard)
			}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return p, nil
}

// States returns the states of agents, and the shards that this index contains completely. It stops reading when it has more
// than audit.MaxStates. Errors: those of the store and of ctx.
func (x *Index) States(ctx context.Context, q *audit.StatesQuery) (*audit.States, error) {
	a := &audit.States{}
	err := x.store.Query(ctx, func(held *store.Query) error {
		found := 0
		for _, agent := range q.Agents {
			shard := id.ShardOf(id.Agent, id.FromBytes(agent), x.opts.Shards())
			if !slices.Contains(q.Shards, uint32(shard)) {
				continue
			}
			states, err := statesOf(held, shard, agent, q)
			if err != nil {
				return err
			}
			if len(states) > 0 {
				one := &audit.AgentStates{Agent: agent, States: states}
				a.Agents, found = append(a.Agents, one), found+len(one.Within(q.Since))
			}
			if found > audit.MaxStates {
				return nil
			}
		}
		for _, shard := range q.Shards {
			if held.Complete(shard) {
				a.Shards = append(a.Shards, shard)
			}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return a, nil
}

// statesOf returns the states of an agent in the time of the query, and the one before it, the oldest first.
func statesOf(held *store.Query, shard uint16, agent []byte, q *audit.StatesQuery) (states []*audit.State, err error) {
	prefix := store.Key(keyState, shard, agent...)
	for e, err := range held.Range(stateKey(shard, agent, q.Until-1, math.MaxUint64), append(prefix, bytes.Repeat([]byte{0xff}, audit.PositionSize)...)) {
		if err != nil {
			return nil, err
		}
		s := &audit.State{}
		if err := s.UnmarshalVT(e.Value); err != nil {
			return nil, err
		}
		if states = append(states, s); s.At <= q.Since {
			break
		}
	}
	slices.Reverse(states)
	return states, nil
}

// prefixes returns where the entries of a history are stored, or without one, those of the kinds.
func prefixes(shard uint16, kinds []audit.EntryKind, history []byte) (all [][]byte) {
	if len(history) > 0 {
		return [][]byte{historyPrefix(shard, history)}
	}
	for _, k := range kinds {
		all = append(all, store.Key(keyEntry, shard, byte(k)))
	}
	return all
}

// find adds the entries below a prefix to a page that stays sorted and within its limit.
func find(held *store.Query, prefix []byte, q *audit.Query, p *audit.Page) error {
	from := prefix
	if q.Until > 0 {
		from = append(slices.Clone(prefix), (&audit.Entry{At: q.Until - 1}).Position()[:8]...)
	}
	if len(q.After) > 0 {
		from = slices.MaxFunc([][]byte{from, append(append(slices.Clone(prefix), q.After...), 0)}, bytes.Compare)
	}
	before := append(slices.Clone(prefix), (&audit.Entry{At: q.Since}).Position()[:8]...)
	before = append(before, bytes.Repeat([]byte{0xff}, audit.PositionSize)...) // behind all entries of that time
	most := int(q.Limit) + 1
	for e, err := range held.Range(from, before) {
		if err != nil {
			return err
		}
		position := e.Key[len(prefix):]
		if len(p.Entries) == most && bytes.Compare(position, p.Entries[most-1].Position()) > 0 {
			return nil // the rest is older still
		}
		if !bytes.Contains(e.Value, q.Who) { // decoding takes longer
			continue
		}
		one := &audit.Entry{}
		if err := one.UnmarshalVT(e.Value); err != nil {
			return err
		}
		if len(q.Who) > 0 && !bytes.Equal(one.By.GetId(), q.Who) {
			continue
		}
		at, _ := slices.BinarySearchFunc(p.Entries, position, func(o *audit.Entry, position []byte) int { return bytes.Compare(o.Position(), position) })
		p.Entries = slices.Insert(p.Entries, at, one)
		p.Entries = p.Entries[:min(len(p.Entries), most)]
	}
	return nil
}
