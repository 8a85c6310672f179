package helpcentre

import (
	"crypto/sha256"
	"fmt"
	"sync"
	"time"
)

const (
	// pagesFor is how long public pages are kept, and so how late they show an article that was changed at another node.
	pagesFor = 10 * time.Second
	// pageCacheBytes bounds the pages that are kept. Each counts with pageOverhead more than its texts.
	pageCacheBytes = 16 << 20
	pageOverhead   = 256
)

// pageVersion has what this node knows of the changes that pages depend on.
type pageVersion struct{ config, articles uint64 }

// renderedPage is never modified.
type renderedPage struct {
	body []byte
	etag string
	name string // of an article, the last part of its canonical address
}

func newRenderedPage(body []byte) *renderedPage {
	sum := sha256.Sum256(body)
	return &renderedPage{body: body, etag: fmt.Sprintf(`"%x"`, sum[:12])}
}

// pageCache keeps public pages. All of them are removed together: when they are too old or too many, and when the version changes.
type pageCache struct {
	mu struct {
		sync.Mutex
		pages   map[request]*renderedPage
		version pageVersion
		since   time.Time
		bytes   int
	}
}

// get returns nil if the page is not kept.
func (c *pageCache) get(k request, v pageVersion, now time.Time) *renderedPage {
	c.mu.Lock()
	defer c.mu.Unlock()
	if v != c.mu.version || now.Sub(c.mu.since) >= pagesFor || c.mu.bytes >= pageCacheBytes {
		c.mu.pages, c.mu.version, c.mu.since, c.mu.bytes = map[request]*renderedPage{}, v, now, 0
	}
	return c.mu.pages[k]
}

// put keeps a page that get has missed, unless the version has changed since.
func (c *pageCache) put(k request, v pageVersion, p *renderedPage) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if v == c.mu.version {
		c.mu.pages[k] = p
		c.mu.bytes += pageOverhead + k.size() + cap(p.body)
	}
}
