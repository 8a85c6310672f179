package articles

import (
	"sync"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/internal/cache"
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
// Its version is ArticleChanges, and each of its lookups runs once.
type pictureCache = cache.Cache[publicPicture, uint64, pictureLookup]

// publicPictureHash returns the cached result of lookUp. Concurrent callers share one call.
func (svc *Service) publicPictureHash(
	p publicPicture, lookUp pictureLookup,
) ([32]byte, *protocol.Error) {
	changes := svc.ArticleChanges()
	shared := svc.publicPictures.Get(p, changes, svc.Now())
	if shared == nil {
		shared = svc.publicPictures.Add(p, changes, sync.OnceValues(lookUp), 0)
	}
	hash, err := shared()
	if err != nil {
		svc.publicPictures.Remove(p)
	}
	return hash, err
}
