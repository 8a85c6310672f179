package report

import (
	"slices"
	"sync/atomic"

	"parley/engine/report"
	"parley/index/store"
)

// recentDays is the number of days in UTC whose blocks are cached. Today lies within two in any time zone.
const recentDays = 2

// recentBlocks caches the blocks of a shard from one day on, as the store had them after one commit.
// It has all such days, so a day that it lacks is empty. A commit makes a new one, which shares what is unchanged.
type recentBlocks struct {
	firstDay int64
	days     []recentDay // in the order of their keys
}

type recentDay struct {
	day
	*dayBlocks
}

// dayBlocks is the stored blocks of a day. It is immutable once it is in a recentBlocks.
type dayBlocks struct {
	tail   []byte // nil if the day is empty
	sealed []*sealedBlock
}

// sealedBlock is one version of a block. A column is added when it is first read.
type sealedBlock struct {
	key, head []byte
	columns   [report.Columns]atomic.Pointer[[]byte]
}

// column returns a column. One that is not cached is read with get, which must find this version of the block.
func (b *sealedBlock) column(col int, get func(key []byte) ([]byte, error)) ([]byte, error) {
	if cached := b.columns[col].Load(); cached != nil {
		return *cached, nil
	}
	data, err := get(columnKey(b.key, col))
	if err != nil {
		return nil, err
	}
	cached := slices.Clone(data)
	b.columns[col].Store(&cached)
	return cached, nil
}

// readDays returns the days of a shard from one on and before another. Errors: those of the store.
func readDays(s *store.Sharded, shard uint16, first, end day) (days []recentDay, err error) {
	for e, err := range s.Range(first.key(shard), end.key(shard)) {
		if err != nil {
			return nil, err
		}
		if isTail(e.Key) { // each day begins with one
			days = append(days, recentDay{dayOfKey(e.Key), &dayBlocks{tail: slices.Clone(e.Value)}})
			continue
		}
		blocks := days[len(days)-1]
		blocks.sealed = append(blocks.sealed, &sealedBlock{key: slices.Clone(e.Key), head: slices.Clone(e.Value)})
	}
	return days, nil
}

// recentOf returns the cache of a shard. It reads it from the store if there is none, or if a new day has begun.
// Only the feed's goroutine calls it. Errors: those of the store.
func (x *Index) recentOf(shard uint16) (*recentBlocks, error) {
	firstDay := x.opts.Now().UnixMilli()/dayMS + 1 - recentDays
	r := x.recent[shard].Load()
	if r != nil && r.firstDay == firstDay {
		return r, nil
	}
	r = &recentBlocks{firstDay: firstDay}
	for kind := range report.Kind_name {
		first := day{report.Kind(kind), max(firstDay, 0)}
		days, err := readDays(x.store, shard, first, day{kind: first.kind + 1})
		if err != nil {
			return nil, err
		}
		r.days = append(r.days, days...)
	}
	slices.SortFunc(r.days, func(a, b recentDay) int { return a.compare(b.day) })
	return r, nil
}

func (r *recentBlocks) search(d day) (n int, found bool) {
	return slices.BinarySearchFunc(r.days, d, recentDay.compare)
}

// between returns the days from one on and before another.
func (r *recentBlocks) between(first, end day) []recentDay {
	from, _ := r.search(first)
	before, _ := r.search(end)
	return r.days[from:max(from, before)]
}

// clone returns a copy that can be changed until it is published.
func (r *recentBlocks) clone() *recentBlocks {
	return &recentBlocks{firstDay: r.firstDay, days: slices.Clone(r.days)}
}

// set replaces the blocks of a day, unless it is too old for the cache.
func (r *recentBlocks) set(d day, blocks *dayBlocks) {
	n, found := r.search(d)
	switch {
	case found:
		r.days[n].dayBlocks = blocks
	case d.n >= r.firstDay:
		r.days = slices.Insert(r.days, n, recentDay{d, blocks})
	}
}

// view returns a view of the store, and for each of some shards the cache that has the same blocks.
// The cache is nil if the shard has none, or if its blocks were written meanwhile.
func (x *Index) view(held *store.Query, shards []uint32) (*store.View, []*recentBlocks, error) {
	recent := make([]*recentBlocks, len(shards))
	for n, shard := range shards {
		recent[n] = x.recent[shard].Load()
	}
	view, err := held.View()
	for n, shard := range shards {
		if recent[n] != x.recent[shard].Load() {
			recent[n] = nil
		}
	}
	return view, recent, err
}
