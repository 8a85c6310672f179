package journal

import (
	"cmp"
	"slices"

	"parley/engine/id"
)

const (
	// maxFeedCache bounds the bytes in the feed caches of all shards together. It is reached only if a consumer falls behind.
	maxFeedCache = 16 << 20
	// cachedChangeBytes is the size of a change with one event, without the event's data.
	cachedChangeBytes = 100
	// Events and their data are copied into blocks of these sizes, so that a change needs no allocation of its own.
	blockEvents, blockBytes = 32, 4 << 10
)

// feedCache holds the changes of a shard that its consumers have not released yet, so that consumers that keep up read nothing
// from Pebble. Changes are never modified, so a reader may use a copy of the struct without the lock.
type feedCache struct {
	after, upTo uint64 // changes has all changes of the entries in (after, upTo]
	changes     []FeedEntry
}

// feedStage collects the changes of the entries that are being applied to a shard.
type feedStage struct {
	changes []FeedEntry
	events  []Event // the current blocks
	data    []byte
}

// add copies the events of a batch, whose memory belongs to the caller of Apply.
func (s *feedStage) add(t *Batch, index uint64) {
	if cap(s.events)-len(s.events) < len(t.Events) {
		s.events = make([]Event, 0, max(blockEvents, len(t.Events)))
	}
	first := len(s.events)
	for _, e := range t.Events {
		if cap(s.data)-len(s.data) < len(e.Data) {
			s.data = make([]byte, 0, max(blockBytes, len(e.Data)))
		}
		s.data = append(s.data, e.Data...)
		e.Data = slices.Clip(s.data[len(s.data)-len(e.Data):])
		s.events = append(s.events, e)
	}
	s.changes = append(s.changes, FeedEntry{Index: index, Entity: t.Entity, Events: slices.Clip(s.events[first:])})
}

// cacheChanges adds the staged changes to the cache. The caller holds g.mu, and has not published the new state yet.
func (s *Store) cacheChanges(g *group) {
	c, st, stage := &g.mu.feed, &g.applying.progress, &g.applying.staged
	if c.upTo != g.mu.state.index { // the state was opened or replaced
		s.uncache(c, c.upTo)
		c.after = g.mu.state.index
	}
	c.changes, c.upTo = append(c.changes, stage.changes...), st.state.index
	size := s.feedCached.Add(cachedBytes(stage.changes))
	clear(stage.changes)
	stage.changes = stage.changes[:0]
	if st.erased { // the cache and the blocks may have the erased text
		*stage = feedStage{}
	}
	if st.erased || size > maxFeedCache {
		s.uncache(c, c.upTo)
	}
}

// ReleaseChanges tells the store that no consumer is expected to ask for the changes of a shard up to an index. Changes still returns
// them, but reads them from Pebble.
func (s *Store) ReleaseChanges(shard uint16, upTo uint64) {
	if int(shard) >= len(s.groups) {
		return
	}
	g := &s.groups[shard]
	g.mu.Lock()
	defer g.mu.Unlock()
	s.uncache(&g.mu.feed, min(upTo, g.mu.feed.upTo))
}

func (s *Store) uncache(c *feedCache, upTo uint64) {
	rest := c.since(upTo)
	s.feedCached.Add(-cachedBytes(c.changes[:len(c.changes)-len(rest)]))
	if c.after, c.changes = max(c.after, upTo), rest; len(rest) == 0 {
		c.changes = nil
	}
}

func cachedBytes(changes []FeedEntry) (size int64) {
	for n := range changes {
		size += cachedChangeBytes
		for _, e := range changes[n].Events {
			size += int64(len(e.Data))
		}
	}
	return size
}

// since returns the changes after an index.
func (c *feedCache) since(index uint64) []FeedEntry {
	n, _ := slices.BinarySearchFunc(c.changes, index+1, func(e FeedEntry, index uint64) int { return cmp.Compare(e.Index, index) })
	return c.changes[n:]
}

// cachedChanges is Changes, if the cache has all changes after the index.
func (s *Store) cachedChanges(shard uint16, behind uint64, limit int, kinds []id.Kind) (changes []FeedEntry, upTo uint64, ok bool) {
	if int(shard) >= len(s.groups) {
		return nil, 0, false
	}
	g := &s.groups[shard]
	g.mu.Lock()
	c, state, held := g.mu.feed, g.mu.state, g.mu.replica.state == Held
	g.mu.Unlock()
	if !held || state.feed == 0 || c.upTo != state.index || behind < max(state.feed, c.after) || behind > c.upTo {
		return nil, 0, false
	}
	rest := c.since(behind)
	for n, change := range rest {
		if len(kinds) > 0 && !slices.Contains(kinds, change.Entity.Kind) {
			continue
		}
		if len(changes) == limit {
			return changes, changes[limit-1].Index, true
		}
		if changes == nil {
			changes = make([]FeedEntry, 0, min(limit, len(rest)-n))
		}
		changes = append(changes, change)
	}
	return changes, c.upTo, true
}
