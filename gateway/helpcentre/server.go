// Package helpcentre serves the public pages of articles and ratings, and the files to which e-mails link.
// The pages have no scripts and set no cookies. Their links are relative, because a proxy may serve
// them below a path.
package helpcentre

import (
	"bytes"
	"cmp"
	"context"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"parley/engine/id"
	"parley/gateway/files"
	"parley/gateway/protocol"
	"parley/gateway/session"
	"parley/service/articles"
	"parley/service/filelink"
	"parley/service/limit"
)

// pageWithin is how long a public page may take, including the wait for its turn.
const pageWithin = 10 * time.Second

const policy = "default-src 'none'; style-src 'unsafe-inline'; img-src 'self' data:; " +
	"form-action 'self'; base-uri 'none'; frame-ancestors 'none'"

// server caches the pages, and limits the requests of each address.
type server struct {
	svc      *articles.Service
	files    *files.Store
	cache    pageCache
	voters   voters
	requests limit.Buckets[netip.Addr]
	ratings  limit.Buckets[id.ID] // by conversation
	answers  *prometheus.CounterVec
}

// Register adds the routes below /articles/, /rate/ and /files/.
// perMinute limits the requests of one address.
func Register(mux *http.ServeMux, svc *articles.Service, store *files.Store, perMinute int, r prometheus.Registerer) {
	s := &server{svc: svc, files: store, cache: pageCache{MaxAge: pagesFor, MaxCost: pageCacheBytes}}
	s.answers = promauto.With(r).NewCounterVec(prometheus.CounterOpts{
		Name: "parley_public_pages_total",
		Help: "Requests for public pages of articles and ratings, and for linked files, by how they ended: " +
			"cached, rendered, rated, file or the code of the error.",
	}, []string{"result"})
	s.requests.Rate = float64(perMinute) / 60
	s.requests.Burst = max(1, perMinute/6)
	s.ratings.Rate = 1.0 / 60
	s.ratings.Burst = ratingsAtOnce
	mux.HandleFunc("GET /articles/{inbox}", s.serve)
	mux.HandleFunc("GET /articles/{inbox}/{$}", redirectHome)
	mux.HandleFunc("GET /articles/{inbox}/{article}", s.serve)
	mux.HandleFunc("POST /articles/{inbox}/{article}", s.vote)
	mux.HandleFunc("GET /rate/{token...}", s.serveRating)
	mux.HandleFunc("POST /rate/{token...}", s.serveRating)
	mux.HandleFunc("GET "+filelink.Path+"{token...}", s.serveFile)
}

func (s *server) serve(w http.ResponseWriter, r *http.Request) {
	from, err := s.admit(r)
	if err != nil {
		s.refuse(w, err)
		return
	}
	req := requestOf(r)
	page, result, err := s.load(r.Context(), from, req)
	if page == nil {
		s.refuse(w, err)
		return
	}
	h := w.Header()
	h.Set("Content-Type", "text/html; charset=utf-8")
	if req.article == sitemapName {
		h.Set("Content-Type", "application/xml; charset=utf-8")
	}
	h.Set("Cache-Control", "no-cache")
	h.Set("Vary", "Accept-Language")
	setPolicies(h)
	if err != nil {
		s.answers.WithLabelValues(err.Code).Inc()
		w.WriteHeader(err.Row().Status)
		_, _ = w.Write(page.body) // the reader may have left
		return
	}
	s.answers.WithLabelValues(result).Inc()
	// An outdated slug is not redirected. For some seconds after a change of the title, two nodes
	// would send the reader back and forth.
	if r.PathValue("article") == req.article && strings.HasPrefix(page.name, req.article+"-") {
		h.Set("Location", strings.TrimSuffix(page.name+"?"+r.URL.RawQuery, "?"))
		w.WriteHeader(http.StatusMovedPermanently)
		return
	}
	h.Set("ETag", page.etag)
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(page.body))
}

// redirectHome removes a final slash. http.Redirect would drop the path that a proxy has added.
func redirectHome(w http.ResponseWriter, r *http.Request) {
	home := url.URL{Path: "../" + r.PathValue("inbox"), RawQuery: r.URL.RawQuery}
	home.RawPath = "../" + url.PathEscape(r.PathValue("inbox"))
	w.Header().Set("Location", home.String())
	w.WriteHeader(http.StatusMovedPermanently)
}

func setPolicies(h http.Header) {
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Content-Security-Policy", policy)
}

// admit returns the address of a request, or an error if it has sent too many.
func (s *server) admit(r *http.Request) (netip.Addr, *protocol.Error) {
	from, loopback := session.AddressOf(r.RemoteAddr)
	if loopback {
		return from, nil
	}
	wait, ok := s.requests.Take(from, s.svc.Now())
	if !ok {
		return from, protocol.NewError(protocol.RateLimited).After(wait)
	}
	return from, nil
}

func (s *server) refuse(w http.ResponseWriter, err *protocol.Error) {
	s.answers.WithLabelValues(err.Code).Inc()
	protocol.SetRetryAfter(w.Header(), err)
	http.Error(w, err.Message, err.Row().Status)
}

// load returns a page from the cache, or renders it as a query of the reader's address. result says
// which. A page that is returned with an error explains that error, and is not cached.
func (s *server) load(
	ctx context.Context, from netip.Addr, req request,
) (page *renderedPage, result string, err *protocol.Error) {
	result = "cached"
	page = s.cache.Get(req, s.version(), s.svc.Now())
	if page != nil {
		return page, result, nil
	}
	ctx, cancel := context.WithTimeout(ctx, pageWithin)
	defer cancel()
	refused := s.svc.InTurn(ctx, from.As16(), func(ctx context.Context) {
		version := s.version()
		page = s.cache.Get(req, version, s.svc.Now())
		if page != nil { // another request has rendered it meanwhile
			return
		}
		page, err = render(ctx, s.svc.Env, req)
		result = "rendered"
		if err == nil {
			s.cache.Add(req, version, page, pageOverhead+req.size()+cap(page.body))
		}
	})
	return page, result, cmp.Or(refused, err)
}

func (s *server) version() pageVersion {
	return pageVersion{config: s.svc.Backend.Config().Version, articles: s.svc.ArticleChanges()}
}
