package search

import (
	"slices"

	"parley/cluster/feed"
	"parley/engine/id"
)

// Reset implements feed.Index. Every conversation is read again, because text may have been erased since the index has
// seen it.
func (x *Index) Reset(shard uint16, at feed.Pinned) error {
	var all []id.ID
	for e, err := range at.Entities(id.Conversation) {
		if err != nil {
			return err
		}
		all = append(all, e.ID)
	}
	x.change(shard, func(c *changes) {
		c.history, c.unbuilt, c.historySince = all, len(all), x.opts.Now()
		if c.written == 0 { // the index has nothing of the shard, which searches report at once
			c.historySince = c.historySince.Add(-behindAfter)
		}
		c.drafts, c.outdated = nil, false
		c.known, c.at, c.erased = true, at.Index(), c.erased || len(all) > 0
	})
	return nil
}

// Invalidate implements feed.Deferred.
func (x *Index) Invalidate(shard uint16) {
	x.change(shard, func(c *changes) { c.outdated = true })
}

// takeHistory lets at most limit conversations of a rebuild wait for the writer, and returns their number.
func (c *changes) takeHistory(limit int) int {
	n := min(limit, len(c.history))
	if n == 0 {
		return 0
	}
	c.wait(c.historySince, c.history[:n]...)
	if c.historySince.Before(c.since) {
		c.since = c.historySince
	}
	c.history = c.history[n:]
	if len(c.history) == 0 {
		c.history = nil
	}
	return n
}

// continuesRebuild reports whether the writer has more history to write into the present store.
func (x *Index) continuesRebuild() bool {
	x.changes.Lock()
	defer x.changes.Unlock()
	return x.changes.broken == nil &&
		slices.ContainsFunc(x.changes.shards[:], func(c changes) bool { return len(c.history) > 0 })
}

// Backlog implements feed.Deferred.
func (x *Index) Backlog(shard uint16) int {
	loading := true
	select {
	case <-x.loaded:
		loading = false
	default:
	}
	x.changes.Lock()
	defer x.changes.Unlock()
	c := &x.changes.shards[shard]
	if loading || x.changes.broken != nil || !c.known {
		return max(1, c.unbuilt)
	}
	return c.unbuilt
}
