package helpcentre

import (
	"net/http"
	"net/url"
	"strings"

	"parley/engine/locale"
)

// maxAccepted is the number of bytes that are read of Accept-Language.
const maxAccepted = 200

// request has everything that a page depends on, so it is also the key of the cache.
type request struct {
	inbox, article         string
	query, category, after string
	chosen                 string // the language in the address
	accepted               string // the languages of the browser
	voted                  string // the answer that the reader has just given
}

func requestOf(r *http.Request) request {
	req := request{inbox: clean(r.PathValue("inbox")), article: clean(r.PathValue("article"))}
	article, _, _ := strings.Cut(req.article, "-")
	if article != "" {
		req.article = clean(article) // the slug decides nothing
	}
	inbox, isSitemap := strings.CutSuffix(req.inbox, sitemapSuffix)
	if isSitemap && req.article == "" {
		req.inbox, req.article = inbox, sitemapName
	}
	if req.article == sitemapName {
		return req
	}
	values := r.URL.Query()
	accepted := r.Header.Get("Accept-Language")
	req.accepted = clean(accepted[:min(len(accepted), maxAccepted)])
	req.chosen = clean(locale.Normalize(values.Get("lang")))
	if req.article != "" {
		req.voted = clean(values.Get("voted"))
		return req
	}
	req.query = clean(strings.TrimSpace(values.Get("q")))
	req.category = clean(values.Get("category"))
	req.after = clean(values.Get("after"))
	return req
}

// clean returns a valid copy of a text, which may be part of a much longer request line.
func clean(s string) string { return strings.Clone(strings.ToValidUTF8(s, "\uFFFD")) }

// size returns the bytes of the texts.
func (r request) size() int {
	return len(r.inbox) + len(r.article) + len(r.query) + len(r.category) + len(r.after) +
		len(r.chosen) + len(r.accepted) + len(r.voted)
}

// withQuery adds pairs of names and values to a path. It leaves out the empty values.
func withQuery(path string, pairs ...string) string {
	values := url.Values{}
	for i := 0; i < len(pairs); i += 2 {
		if pairs[i+1] != "" {
			values.Set(pairs[i], pairs[i+1])
		}
	}
	if len(values) == 0 {
		return path
	}
	return path + "?" + values.Encode()
}
