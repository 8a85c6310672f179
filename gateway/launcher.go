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
//
// An archived inbox keeps its chat for the visitors whom the loader knows. They can still write in their conversations,
// so they must be able to read the answers.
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
	start := fmt.Sprintf("keep(%s, show, '%s')", attach, g.options.Hub.Availability(r.Context(), inbox).State)
	if b.Archived {
		start = "known ? " + start + " : console.warn('parley: no chat here, because its inbox is archived')"
	}
	_, _ = fmt.Fprintf(w, "import keep from './widget-page.js?key=%s&%s'\n", id.Format(id.Inbox, inbox), bare)
	_, _ = fmt.Fprintf(w, "export default (attach, show, state, known) => %s\n", start)
	return true
}

// withoutChat serves a module in place of widget-page.js with which the loader draws nothing.
func withoutChat(w http.ResponseWriter) {
	w.Header().Set("Content-Type", "text/javascript; charset=utf-8")
	w.Header().Set("Cache-Control", "no-cache")
	_, _ = fmt.Fprintln(w,
		"console.warn('parley: no chat here, because its inbox does not allow the site ' + location.origin)")
}
