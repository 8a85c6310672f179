package gateway

import (
	"cmp"
	"fmt"
	"net/http"
	"strings"

	"parley/engine/id"
)

// hosted leads to the chat of an inbox as a page of its own. Its address is short enough for an e-mail signature. The target is relative,
// because a proxy may serve all of this below a path. The page itself explains that an inbox does not exist. The same address with .svg is an
// icon for links.
func (g *Gateway) hosted(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Cache-Control", "no-cache")
	key, icon := strings.CutSuffix(r.PathValue("inbox"), ".svg")
	if icon {
		g.icon(w, r, key)
		return
	}
	query := r.URL.Query()
	query.Set("key", key)
	query.Set("full", "")
	w.Header().Set("Location", "../widget/?"+query.Encode())
	w.WriteHeader(http.StatusFound)
}

// glyphs are drawn by the state of the chat, as web/loader draws them.
var glyphs = map[string]string{
	"chat":    "M4 11.5C4 7.4 7.4 4.5 12 4.5s8 2.9 8 7-3.4 7-8 7c-.9 0-1.7-.1-2.5-.3L5 20l.9-3.6C4.7 15.1 4 13.4 4 11.5zM7.5 10.8h1.7v1.7H7.5zM11.1 10.8h1.7v1.7h-1.7zM14.7 10.8h1.7v1.7h-1.7z",
	"wait":    "M12 4a8 8 0 100 16 8 8 0 000-16zM11.2 7.5h1.7v4.1l2.8 1.9-.9 1.4-3.6-2.4z",
	"message": "M5.5 6h13A1.5 1.5 0 0120 7.5v9a1.5 1.5 0 01-1.5 1.5h-13A1.5 1.5 0 014 16.5v-9A1.5 1.5 0 015.5 6zM5.5 8v1.7L12 14l6.5-4.3V8L12 12.3z",
}

// icon serves a picture that shows whether somebody answers: a speech bubble, a clock or an envelope in the colour of the inbox. It needs no
// script, so it also works in a page that forbids them.
func (g *Gateway) icon(w http.ResponseWriter, r *http.Request, key string) {
	i, err := id.Parse(id.Inbox, key)
	b := g.services.Backend.Config().Inbox(i)
	if err != nil || b == nil {
		http.NotFound(w, r)
		return
	}
	h := w.Header()
	h.Set("Content-Type", "image/svg+xml")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Cross-Origin-Resource-Policy", "cross-origin")
	_, _ = fmt.Fprintf(w, `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><path fill="%s" fill-rule="evenodd" d="%s"/></svg>`,
		cmp.Or(b.Brand, "#0b6c80"), glyphs[g.options.Hub.Availability(r.Context(), i).State])
}
