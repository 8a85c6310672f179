package report

import (
	"math"
	"slices"
	"sync"

	"parley/engine/id"
	"parley/engine/report"
)

const (
	maxEdges = 32   // of a shard; the oldest is dropped
	maxEdge  = 1024 // measurements; a longer edge is read from the store
)

// edges caches the measurements of a shard for the seconds at the ends of reports, which summaries do not cover. An iterator for each shard
// and kind would cost more than all the rest of a report.
type edges struct {
	mu struct {
		sync.Mutex // held while an edge is read, so that invalidate waits for it
		all        []edge
	}
}

type edge struct {
	period
	kind     report.Kind
	measured []measurement // never modified
	tooLong  bool          // then measured is empty
}

// edge returns the period of the edge that contains p, if there is one. The edge of the present has no end.
func (p period) edge(now int64) (period, bool) {
	if present := now - now%shortestPeriod; p.from >= present {
		return period{present, math.MaxInt64}, true
	}
	from := p.from - p.from%shortestPeriod
	return period{from, from + shortestPeriod}, p.before <= from+shortestPeriod
}

func (p period) contains(at int64) bool { return p.from <= at && at < p.before }

// edge returns the measurements of an edge, or false if there are too many.
func (x *Index) edge(shard uint16, kind report.Kind, p period) (measured []measurement, ok bool, err error) {
	c := &x.edges[shard]
	c.mu.Lock()
	defer c.mu.Unlock()
	if n := slices.IndexFunc(c.mu.all, func(e edge) bool { return e.kind == kind && e.period == p }); n >= 0 {
		return c.mu.all[n].measured, !c.mu.all[n].tooLong, nil
	}
	from, tooLong := timeKey(shard, kind, p.from), false
	for e, err := range x.store.Range(from, timeKey(shard, kind, p.before)) {
		if err != nil {
			return nil, false, err
		}
		if len(measured) == maxEdge {
			measured, tooLong = nil, true
			break
		}
		m := &report.Measurement{}
		if err := m.UnmarshalVT(e.Value); err != nil {
			return nil, false, err
		}
		measured = append(measured, measurement{id.FromBytes(e.Key[len(from) : len(from)+16]), m})
	}
	if len(c.mu.all) == maxEdges {
		c.mu.all = slices.Delete(c.mu.all, 0, 1)
	}
	c.mu.all = append(c.mu.all, edge{p, kind, measured, tooLong})
	return measured, !tooLong, nil
}

// invalidate drops the edges to which measurements belong that were just written.
func (c *edges) invalidate(written []measurement) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, m := range written {
		c.mu.all = slices.DeleteFunc(c.mu.all, func(e edge) bool { return !e.tooLong && e.kind == m.Kind && e.contains(m.At) })
	}
}

func (c *edges) clear() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.mu.all = nil
}
