package articles

import (
	"sync"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
)

const (
	publicPicturesTTL    = 10 * time.Second // until a change at another node is noticed
	pictureLookupTimeout = 10 * time.Second
)

// publicPicture identifies a picture of a published article.
type publicPicture struct {
	article id.ID
	name    string
}

// pictureLookup returns the hash of a picture's file.
type pictureLookup func() ([32]byte, *protocol.Error)

// pictureCache remembers which pictures are public, so that their readers do not queue at the one
// actor of the knowledge base. It keeps no failure, so the published articles bound its size.
// Its zero value is ready to use.
type pictureCache struct {
	mu struct {
		sync.Mutex
		lookups map[publicPicture]pictureLookup // each runs once
		changes uint64                          // ArticleChanges when lookups was emptied
		expires time.Time
	}
}

// get returns the cached result of lookUp. Concurrent callers share one call.
func (c *pictureCache) get(
	p publicPicture, changes uint64, now time.Time, lookUp pictureLookup,
) ([32]byte, *protocol.Error) {
	c.mu.Lock()
	if changes > c.mu.changes || !now.Before(c.mu.expires) {
		c.mu.lookups = map[publicPicture]pictureLookup{}
		c.mu.changes = changes
		c.mu.expires = now.Add(publicPicturesTTL)
	}
	shared, known := c.mu.lookups[p]
	if !known {
		shared = sync.OnceValues(lookUp)
		c.mu.lookups[p] = shared
	}
	c.mu.Unlock()

	hash, err := shared()
	if err != nil && !known {
		c.mu.Lock()
		delete(c.mu.lookups, p)
		c.mu.Unlock()
	}
	return hash, err
}
