package report

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"
	"sync"

	"parley/engine/id"
	"parley/engine/report"
	"parley/index/store"
	"parley/internal/zone"
)

var scanBuffers = sync.Pool{New: func() any { return &report.Buffers{} }}

// Report counts the measurements of the query's shards, and returns those that this index contains completely. The metric must be known.
// It stops counting when the report has too many rows. Errors: those of the store and of ctx. A closed index contains nothing.
func (x *Index) Report(ctx context.Context, q *report.Query) (*report.Answer, error) {
	a := &report.Answer{}
	if len(q.Bounds) < 2 || !slices.IsSorted(q.Bounds) || q.By == report.By_HOUR && len(q.Hours) != len(q.Bounds)-1 {
		return a, nil
	}
	err := x.store.Query(ctx, func(held *store.Query) error { return x.report(q, held, a) })
	if err == nil {
		err = ctx.Err()
	}
	if err != nil {
		return nil, err
	}
	return a, nil
}

func (x *Index) report(q *report.Query, held *store.Query, a *report.Answer) (err error) {
	config, viewer := x.opts.Config(), id.FromBytes(q.Viewer)
	sees := func(queue id.ID) bool { return config.Sees(viewer, queue) }
	table := report.NewTable(q, report.Scope{Config: config, Zone: zone.OrUTC, Sees: sees})
	shards := slices.DeleteFunc(slices.Clone(q.Shards), func(n uint32) bool { return !held.Has(n) })
	view, recent, err := x.view(held, shards)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, view.Close()) }()
	buffers := scanBuffers.Get().(*report.Buffers)
	defer scanBuffers.Put(buffers)
	scanner := table.NewScanner(x.dictionary.published.Load(), buffers)
	shard := newShardView(view)
	for i, n := range shards {
		shard.shard, shard.recent = uint16(n), recent[i]
		if q.Metric == report.Occupancy.Name {
			err = x.countAgents(shard, q, table)
		} else {
			err = scanner.Scan(shard)
		}
		if err != nil {
			return err
		}
		if table.Len() > q.RowLimit() {
			break
		}
		if held.Complete(n) {
			a.Shards = append(a.Shards, n)
		}
	}
	scanner.Flush()
	counted := table.Answer()
	a.Conversations = counted.Conversations
	a.Rows = counted.Rows[:min(len(counted.Rows), q.RowLimit()+1)] // one more shows that there are too many
	return nil
}

// shardView implements report.Shard.
type shardView struct {
	view    *store.View
	shard   uint16
	recent  *recentBlocks // has the same blocks as the view; may be nil
	block   report.Block  // the one that is being read
	columns [report.Columns]*store.Seeker
	others  *store.Seeker
}

func newShardView(view *store.View) *shardView {
	s := &shardView{view: view, others: view.Seeker()}
	for col := range s.columns {
		s.columns[col] = view.Seeker()
	}
	return s
}

func (s *shardView) Blocks(kind report.Kind, from, before int64) iter.Seq2[*report.Block, error] {
	first, end := dayOf(kind, from), dayOf(kind, before-1)
	end.n++
	cached := end // the first day that is read from the cache
	if s.recent != nil {
		cached.n = min(max(first.n, s.recent.firstDay), end.n)
	}
	return func(yield func(*report.Block, error) bool) {
		if first.n < cached.n && !s.yieldStored(first, cached, yield) {
			return
		}
		if cached.n < end.n {
			s.yieldCached(s.recent.between(cached, end), yield)
		}
	}
}

// yieldStored reads the blocks of some days from the store, and reports whether the iteration continues.
func (s *shardView) yieldStored(first, end day, yield func(*report.Block, error) bool) bool {
	var key []byte
	load := func(col int) ([]byte, error) { return s.columns[col].Get(columnKey(key, col)) }
	for e, err := range s.view.Range(first.key(s.shard), end.key(s.shard)) {
		key = e.Key
		switch {
		case err != nil:
		case isTail(key):
			_, err = decodeTail(&s.block, e.Value)
		default:
			s.block.ReadHead(e.Value, load)
		}
		if !yield(&s.block, err) {
			return false
		}
	}
	return true
}

func (s *shardView) yieldCached(days []recentDay, yield func(*report.Block, error) bool) {
	var sealed *sealedBlock
	load := func(col int) ([]byte, error) { return sealed.column(col, s.columns[col].Get) }
	for _, d := range days {
		_, err := decodeTail(&s.block, d.tail)
		if !yield(&s.block, cmp.Or(err, s.view.Spend(len(d.tail)))) {
			return
		}
		for _, sealed = range d.sealed {
			s.block.ReadHead(sealed.head, load)
			if !yield(&s.block, s.view.Spend(s.block.Len()*bytesPerFact)) {
				return
			}
		}
	}
}

// bytesPerFact is how much a report typically reads of a fact.
const bytesPerFact = 4

func (s *shardView) TagPage(n uint32) ([]byte, error) {
	return s.others.Get(numberedKey(keyTags, s.shard, n))
}

func (s *shardView) Conversation(ordinal uint32) (id.ID, error) {
	value, err := s.others.Get(numberedKey(keyOrdinal, s.shard, ordinal))
	return id.FromBytes(value), err
}
