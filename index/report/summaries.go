package report

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/report"
	"parley/internal/cpushare"
)

const (
	// keepUnused is how long a summary stays after its last use.
	keepUnused = 2 * time.Minute
	// maxSummaryBytes is the size at which all summaries are dropped.
	maxSummaryBytes = 32 << 20
	// cellBytes is the estimated size of a summary, a group or a cell.
	cellBytes = 320
)

// series identifies what a summary counts.
type series struct {
	metric          *report.Metric
	within, short   int64
	inbox           id.ID
	byTeam, byInbox bool
	entered         bool
	changedAt       int64 // the last change of a threshold that the query knows; a gateway may learn of one later than this node
	shards          [id.MaxShards / 64]uint64
}

func seriesOf(q *report.Query) series {
	s := series{metric: report.Find(q.Metric), within: q.Within, short: q.Short, inbox: id.FromBytes(q.Inbox), byTeam: len(q.Team) > 0,
		byInbox: q.By == report.By_INBOX, entered: q.Entered}
	if n := len(q.PastThresholds); n > 0 {
		s.changedAt = q.PastThresholds[n-1].Until
	}
	for _, n := range q.Shards {
		s.shards[n/64] |= 1 << (n % 64)
	}
	return s
}

// cells has the rows of a summary by group and queue. The group is a team or an inbox if the series is by one of these, and otherwise zero.
type cells map[id.ID]queueRows

type queueRows map[id.ID]*report.Row

// summary is the count of a series in a period.
type summary struct {
	ready chan struct{} // closed when the counting has ended
	cells cells         // nil if it has failed

	// Guarded by summaries.mu.
	used  int64 // unix ms
	bytes int
}

// summaries caches summaries for all viewers. A summary is entered before its measurements are read, and measurements invalidate it after they
// are written, so none that stays can lack one.
type summaries struct {
	mu struct {
		sync.Mutex
		of     map[period]map[series]*summary
		config *centre.Config    // by which they are counted
		queues map[id.ID][]id.ID // of all cells so far, by group; only appended to
		known  map[[2]id.ID]bool // the same as a set
		bytes  int
		swept  int64 // unix ms
	}
}

// get returns a summary. It calls count unless the summary is cached or another query is counting it. Errors: those of count and of ctx.
func (c *summaries) get(ctx context.Context, of series, p period, config *centre.Config, now int64, count func() (cells, error)) (*summary, error) {
	for ctx.Err() == nil {
		s, isNew := c.enter(of, p, config, now)
		if isNew {
			defer c.finish(of, p, s)
			var err error
			s.cells, err = count()
			return s, err
		}
		if s.await(ctx) && s.cells != nil {
			return s, nil
		}
	}
	return nil, ctx.Err()
}

// await reports whether the counting has ended before ctx.
func (s *summary) await(ctx context.Context) (ended bool) {
	select {
	case <-s.ready:
		return true
	default:
	}
	cpushare.Wait(ctx, func() {
		select {
		case <-s.ready:
			ended = true
		case <-ctx.Done():
		}
	})
	return ended
}

func (c *summaries) enter(of series, p period, config *centre.Config, now int64) (s *summary, isNew bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.mu.of == nil || c.mu.bytes > maxSummaryBytes || !countAlike(c.mu.config, config) {
		c.mu.of, c.mu.bytes = map[period]map[series]*summary{}, 0
	}
	if c.mu.config = config; now-c.mu.swept >= shortestPeriod {
		c.mu.swept = now
		for p := range c.mu.of {
			c.remove(p, func(_ series, s *summary) bool { return now-s.used > keepUnused.Milliseconds() })
		}
	}
	if s = c.mu.of[p][of]; s == nil {
		if c.mu.of[p] == nil {
			c.mu.of[p] = map[series]*summary{}
		}
		s, isNew = &summary{ready: make(chan struct{})}, true
		c.mu.of[p][of] = s
	}
	s.used = now
	return s, isNew
}

// countAlike reports whether two configurations have the same teams and thresholds of the service level.
func countAlike(a, b *centre.Config) bool {
	return a == b || maps.Equal(a.Teams, b.Teams) && maps.EqualFunc(a.Queues, b.Queues, func(a, b *centre.Queue) bool { return a.ServiceLevelThreshold() == b.ServiceLevelThreshold() })
}

// finish ends the counting of a summary.
func (c *summaries) finish(of series, p period, s *summary) {
	defer close(s.ready)
	c.mu.Lock()
	defer c.mu.Unlock()
	if s.cells == nil {
		c.remove(p, func(_ series, other *summary) bool { return other == s })
		return
	}
	if c.mu.known == nil {
		c.mu.known, c.mu.queues = map[[2]id.ID]bool{}, map[id.ID][]id.ID{}
	}
	s.bytes = cellBytes
	for group, rows := range s.cells {
		s.bytes += cellBytes
		for queue := range rows {
			s.bytes += cellBytes
			if cell := [2]id.ID{group, queue}; !c.mu.known[cell] {
				c.mu.known[cell], c.mu.queues[group] = true, append(c.mu.queues[group], queue)
			}
		}
	}
	if c.mu.of[p][of] == s {
		c.mu.bytes += s.bytes
	}
}

// remove drops some summaries of a period. The caller holds the lock.
func (c *summaries) remove(p period, drops func(series, *summary) bool) {
	all := c.mu.of[p]
	for of, s := range all {
		if drops(of, s) {
			c.mu.bytes -= s.bytes
			if delete(all, of); len(all) == 0 {
				delete(c.mu.of, p)
			}
		}
	}
}

// queues returns the queues of a group in all summaries that get has returned.
func (c *summaries) queues(group id.ID) []id.ID {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.mu.queues[group]
}

// invalidate drops the summaries to which measurements belong that were just written. A changed rating has the time of the first one.
func (c *summaries) invalidate(written []measurement) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.mu.of) == 0 {
		return
	}
	for _, m := range written {
		for _, length := range periodLengths {
			from := m.At - m.At%length
			c.remove(period{from, from + length}, func(of series, _ *summary) bool { return slices.Contains(of.metric.Kinds(), m.Kind) })
		}
	}
}

func (c *summaries) clear() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.mu.of = nil
}
