package helpcentre

import (
	"crypto/sha256"
	"fmt"
	"time"

	"parley/internal/cache"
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

type pageCache = cache.Cache[request, pageVersion, *renderedPage]
