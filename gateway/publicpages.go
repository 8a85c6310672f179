package gateway

import (
	"bytes"
	"cmp"
	"context"
	"net/http"
	"net/netip"
	"strconv"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"parley/gateway/protocol"
	"parley/gateway/session"
	"parley/service/conversations"
	"parley/service/limit"
)

// pageWithin is how long a public page may take, including the wait for its turn.
const pageWithin = 10 * time.Second

// publicPages serves the pages that are rendered for readers who have not signed in. They are cached and limited by address.
type publicPages struct {
	svc      *conversations.Service
	cache    pageCache
	requests limit.Buckets[netip.Addr]
	answers  *prometheus.CounterVec
}

// renderer returns the HTML of a page. It may use only those parts of the request that are in a pageKey.
// HTML that it returns with an error explains that error to the reader, and is not cached.
type renderer func(context.Context, *http.Request) ([]byte, *protocol.Error)

func newPublicPages(svc *conversations.Service, perMinute int, r prometheus.Registerer) *publicPages {
	p := &publicPages{svc: svc, answers: promauto.With(r).NewCounterVec(prometheus.CounterOpts{
		Name: "parley_public_pages_total", Help: "Requests for public pages of articles by how they ended: cached, rendered or the code of the error."}, []string{"result"})}
	p.requests.Rate, p.requests.Burst = float64(perMinute)/60, max(1, perMinute/6)
	return p
}

func (p *publicPages) handler(render renderer) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		page, result, err := p.page(r, render)
		if err != nil {
			result = err.Code
		}
		p.answers.WithLabelValues(result).Inc()
		if page == nil {
			if err.RetryAfterMS > 0 {
				h.Set("Retry-After", strconv.FormatInt((err.RetryAfterMS+999)/1000, 10))
			}
			http.Error(w, err.Message, err.Row().Status)
			return
		}
		h.Set("Content-Type", "text/html; charset=utf-8")
		h.Set("Cache-Control", "no-cache")
		h.Set("Vary", "Accept-Language")
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Referrer-Policy", "no-referrer")
		h.Set("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'; img-src 'self' data:; form-action 'self'; base-uri 'none'; frame-ancestors 'none'")
		if err != nil {
			w.WriteHeader(err.Row().Status)
			_, _ = w.Write(page.html) // the reader may have left
			return
		}
		h.Set("ETag", page.etag)
		http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(page.html))
	}
}

// page returns a page from the cache, or renders it as a query of the reader's address. result says which.
func (p *publicPages) page(r *http.Request, render renderer) (page *renderedPage, result string, err *protocol.Error) {
	from, loopback := session.AddressOf(r.RemoteAddr)
	if !loopback {
		if wait, ok := p.requests.Take(from, p.svc.Now()); !ok {
			return nil, "", protocol.NewError(protocol.RateLimited).After(wait)
		}
	}
	query := r.URL.Query()
	// The texts are copied, because they are parts of a request line that may be much longer.
	key := pageKey{strings.Clone(r.URL.Path), strings.Clone(query.Get("q")), strings.Clone(query.Get("lang")), r.Header.Get("Accept-Language")}
	if page = p.cache.get(key, p.version(), p.svc.Now()); page != nil {
		return page, "cached", nil
	}
	ctx, cancel := context.WithTimeout(r.Context(), pageWithin)
	defer cancel()
	refused := p.svc.InTurn(ctx, from.As16(), func(ctx context.Context) {
		version := p.version()
		if page, result = p.cache.get(key, version, p.svc.Now()), "cached"; page != nil { // another request has rendered it meanwhile
			return
		}
		var html []byte
		if html, err = render(ctx, r); err == nil {
			page, result = newRenderedPage(html), "rendered"
			p.cache.put(key, version, page)
		} else if html != nil {
			page = &renderedPage{html: html}
		}
	})
	return page, result, cmp.Or(refused, err)
}

func (p *publicPages) version() pageVersion {
	return pageVersion{config: p.svc.Backend.Config().Version, articles: p.svc.ArticleChanges()}
}
