package gateway

import (
	"context"
	"net/http"
	"net/netip"
	"strconv"
	"time"

	"parley/gateway/protocol"
	"parley/gateway/session"
	"parley/service/articles"
	"parley/service/limit"
)

// pictureWithin is how long a request for a picture may wait.
const pictureWithin = 10 * time.Second

// picturesPerPage is how many more pictures than public pages an address may request.
const picturesPerPage = 20

// pictures serves the pictures of articles at the URLs of articles.PictureURLs.
type pictures struct {
	svc      *articles.Service
	requests limit.Buckets[netip.Addr]
}

func newPictures(svc *articles.Service, pagesPerMinute int) *pictures {
	p := &pictures{svc: svc}
	p.requests.Rate = picturesPerPage * float64(pagesPerMinute) / 60
	p.requests.Burst = picturesPerPage * max(1, pagesPerMinute/6)
	return p
}

// ServeHTTP implements http.Handler.
func (p *pictures) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	// Browsers keep a picture but ask before each use, so that access ends with the article.
	h.Set("Cache-Control", "private, no-cache")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Content-Security-Policy", "default-src 'none'; sandbox")
	h.Set("Cross-Origin-Resource-Policy", "cross-origin")
	if err := p.serve(w, r); err != nil {
		protocol.SetRetryAfter(h, err)
		http.Error(w, err.Message, err.Row().Status)
	}
}

func (p *pictures) serve(w http.ResponseWriter, r *http.Request) *protocol.Error {
	from, loopback := session.AddressOf(r.RemoteAddr)
	if !loopback {
		if wait, ok := p.requests.Take(from, p.svc.Now()); !ok {
			return protocol.NewError(protocol.RateLimited).After(wait)
		}
	}
	ctx, cancel := context.WithTimeout(r.Context(), pictureWithin)
	defer cancel()
	name := r.PathValue("name")
	hash, err := p.svc.PictureAt(ctx, r.PathValue("article"), name, r.URL.Query().Get("token"))
	if err != nil {
		return err
	}
	etag := strconv.Quote(name)
	if r.Header.Get("If-None-Match") == etag { // saves a request to the store or another node
		w.Header().Set("ETag", etag)
		w.WriteHeader(http.StatusNotModified)
		return nil
	}
	f, mediaType, err := p.svc.Pictures.OpenPicture(hash)
	if err != nil {
		return err
	}
	defer f.Close()
	w.Header().Set("ETag", etag)
	w.Header().Set("Content-Type", mediaType)
	http.ServeContent(w, r, "", time.Time{}, f)
	return nil
}
