package gateway

import (
	"cmp"
	"fmt"
	"net/http"

	"parley/engine/centre"
	"parley/engine/id"
)

// place is where the launcher of an inbox stands, unless the page sets another side. The zero value is the loader's own place.
type place struct {
	Left bool  `json:"left,omitempty"`
	X    int32 `json:"x,omitempty"` // distance from the side in pixels; 0 means the loader's own
	Y    int32 `json:"y,omitempty"` // distance from the bottom
}

func placeOf(b *centre.Inbox) place {
	return place{b.GetSide() == "left", b.GetGapSide(), b.GetGapBelow()}
}

// bare names the parameter with which widget-page.js is requested without the place and colour of the launcher.
const bare = "bare"

// placed serves a module in place of widget-page.js that moves and colours the launcher before it is drawn, and says whether somebody
// answers. The loader waits for this module anyway, and the policy of a page may allow our scripts but no requests. It reports false for an
// unknown inbox, and when the module itself is requested.
func (g *Gateway) placed(w http.ResponseWriter, r *http.Request) bool {
	b := g.inboxOf(r)
	if b == nil || r.URL.Query().Has(bare) {
		return false
	}
	inbox, at, attach := id.FromBytes(b.Id), placeOf(b), "attach"
	if at != (place{}) || b.Brand != "" {
		attach = fmt.Sprintf(`() => {
  const chat = attach('%s')
  chat.classList.toggle('left', %t)
  chat.style.setProperty('--x', '%dpx')
  chat.style.setProperty('--y', '%dpx')
  return chat
}`, b.Brand, at.Left, cmp.Or(at.X, centre.DefaultGap), cmp.Or(at.Y, centre.DefaultGap))
	}
	w.Header().Set("Content-Type", "text/javascript; charset=utf-8")
	w.Header().Set("Cache-Control", "no-cache")
	_, _ = fmt.Fprintf(w, "import keep from './widget-page.js?key=%s&%s'\nexport default (attach, show) => keep(%s, show, '%s')\n",
		id.Format(id.Inbox, inbox), bare, attach, g.options.Hub.Availability(r.Context(), inbox).State)
	return true
}

// withoutChat serves a module in place of widget-page.js with which the loader draws nothing. reason is an expression.
func withoutChat(w http.ResponseWriter, reason string) {
	w.Header().Set("Content-Type", "text/javascript; charset=utf-8")
	w.Header().Set("Cache-Control", "no-cache")
	_, _ = fmt.Fprintf(w, "console.warn('parley: no chat here, because its inbox ' + %s)\n", reason)
}
