package live

import (
	"slices"
	"time"

	"parley/engine/id"
	"parley/engine/listing"
	"parley/index"
	"parley/internal/backoff"
)

const (
	changesEvery = 400 * time.Millisecond
	// fallbackInterval is how often a shard counts as changed while its leader reports no changes, as one of release 0.3.0.
	fallbackInterval = 5 * time.Second
)

// changeCursor is the position of a gateway in the change logs of the nodes.
type changeCursor struct {
	logs  [id.MaxShards]uint64 // by shard, the log that had its changes last
	after map[uint64]uint64
}

// followChanges fetches the changes of the cluster as long as there are queries.
func (r *Registry) followChanges() {
	var cursor changeCursor
	for complete := r.env.Now(); r.ctx.Err() == nil; {
		changes, partial := index.Changes.Ask(r.ctx, r.env.Backend, &listing.ChangesQuery{After: cursor.after})
		b, more := cursor.advance(changes.Pages)
		r.mu.Lock()
		// Reading everything may take a tenth of the time.
		interval := max(fallbackInterval, 10*staggerBy*time.Duration(len(r.mu.queries)))
		if now := r.env.Now(); !partial || now.Sub(complete) >= interval {
			complete = now
			for shard := uint16(1); partial && shard < r.env.Backend.Shards(); shard++ {
				if !slices.Contains(changes.Shards, uint32(shard)) {
					b.addGap(shard)
				}
			}
		}
		r.invalidate(b)
		following := len(r.mu.queries) > 0
		r.mu.following = following
		r.mu.Unlock()
		if !following {
			return
		}
		if !more {
			backoff.Sleep(r.ctx, changesEvery)
		}
	}
}

// advance moves the cursor behind the pages, and returns their topics. The log of a new leader cannot continue that of the previous one,
// because each node names only the states that its own index had.
func (c *changeCursor) advance(pages []*listing.ChangePage) (b batch, more bool) {
	b, after := batch{}, map[uint64]uint64{}
	before := c.logs
	for _, p := range pages {
		for shard, log := range c.logs {
			if log == p.Log { // the cursor passes the changes of the shards that the page lacks
				c.logs[shard] = 0
			}
		}
	}
	for _, p := range pages {
		for _, shard := range p.Shards {
			if shard >= id.MaxShards {
				continue
			}
			if c.logs[shard] = p.Log; p.Gap || before[shard] != p.Log {
				b.addGap(uint16(shard))
			}
		}
		for _, change := range p.Changes {
			b.add(change)
		}
		if earlier, twice := after[p.Log]; !twice || p.Cursor < earlier {
			after[p.Log] = p.Cursor
		}
		more = more || p.More
	}
	for _, log := range c.logs {
		if _, answered := after[log]; !answered && log != 0 {
			after[log] = c.after[log]
		}
	}
	c.after = after
	return b, more
}
