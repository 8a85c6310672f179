package articles

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"parley/engine/id"
	"parley/engine/msg/art"
)

const (
	hasArticlesTTL     = 10 * time.Second // until a change at another node is noticed
	hasArticlesTimeout = 300 * time.Millisecond
)

// HasArticles reports whether an inbox has a published article. Each customer's hello asks,
// so the answer is cached. If the knowledge base is slow or unavailable, the last answer stays.
func (svc *Service) HasArticles(ctx context.Context, inbox id.ID) bool {
	return svc.hasArticles.get(inbox, svc.ArticleChanges(), svc.Now(), func() (has, ok bool) {
		// Other customers use the result, also if this one leaves.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), hasArticlesTimeout)
		defer cancel()
		reply, err := findForInbox(ctx, svc.Backend, inbox, &art.Find{Limit: 1, Brief: true})
		return len(reply.GetFound()) > 0, err == nil
	})
}

// hasArticlesCache has an entry for each inbox. Its zero value is ready to use.
type hasArticlesCache struct {
	mu struct {
		sync.Mutex
		entries map[id.ID]*hasArticlesEntry
	}
}

type hasArticlesEntry struct {
	has    atomic.Bool
	loaded chan struct{} // closed when the first lookup has ended
	once   sync.Once     // closes loaded

	// The mutex of the cache guards these fields.
	changes uint64 // the value of ArticleChanges before the last lookup
	expires time.Time
}

// get returns the cached answer, or calls lookUp if that is outdated. Other callers get the
// previous answer meanwhile, and wait only if there is none.
func (c *hasArticlesCache) get(inbox id.ID, changes uint64, now time.Time, lookUp func() (has, ok bool)) bool {
	e, outdated := c.claim(inbox, changes, now)
	if !outdated {
		<-e.loaded
		return e.has.Load()
	}
	defer e.once.Do(func() { close(e.loaded) })
	if has, ok := lookUp(); ok {
		e.has.Store(has)
	}
	return e.has.Load()
}

// claim returns the entry of an inbox, and tells only one caller that it is outdated.
func (c *hasArticlesCache) claim(inbox id.ID, changes uint64, now time.Time) (e *hasArticlesEntry, outdated bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.mu.entries == nil {
		c.mu.entries = map[id.ID]*hasArticlesEntry{}
	}
	e = c.mu.entries[inbox]
	if e == nil {
		e = &hasArticlesEntry{loaded: make(chan struct{})}
		c.mu.entries[inbox] = e
	}
	if changes <= e.changes && now.Before(e.expires) {
		return e, false
	}
	e.changes = changes
	e.expires = now.Add(hasArticlesTTL)
	return e, true
}
