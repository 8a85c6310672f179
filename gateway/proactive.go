package gateway

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/session"
)

// proactiveInbox is an inbox with its own proactive message, if it has one, in the form that web/loader/proactive.ts reads.
type proactiveInbox struct {
	proactiveMessage
	Key     string   `json:"key"`
	Pages   []string `json:"pages,omitempty"`
	Rules   bool     `json:"rules,omitempty"` // the page has to ask for the messages of rules
	Origins []string `json:"origins,omitempty"`
	Brand   string   `json:"brand,omitempty"`
	Place   place    `json:"place"`
}

type proactiveMessage struct {
	Rule    string `json:"rule,omitempty"`
	Text    string `json:"text"`
	From    string `json:"from"`
	AfterMS int64  `json:"after_ms,omitempty"`
}

// proactive serves the script that a site includes for proactive messages; ?key= names the inbox. The policy of a page may
// allow our scripts but no requests, so the message is delivered as a script. For an inbox without a message this is the only
// request.
func (g *Gateway) proactive(w http.ResponseWriter, r *http.Request) {
	scriptHeaders(w, "public, max-age=60")
	c, b := g.services.Backend.Config(), g.inboxOf(r)
	if b == nil {
		_, _ = io.WriteString(w, "console.warn('parley: no such inbox')\n")
		return
	}
	hasRules := c.HasProactiveRules(id.FromBytes(b.Id))
	if b.Archived || b.Proactive == "" && !hasRules {
		_, _ = io.WriteString(w, "// This inbox has no proactive message.\n")
		return
	}
	writeScript(w, "import(new URL('proactive-card.js', document.currentScript.src)).then((card) => card.default(%s), () => {})\n", proactiveInbox{
		Text: c.ProactiveText(b), From: authorName(c, b, c.Agent(id.FromBytes(b.ProactiveAgent))), AfterMS: b.ProactiveAfterMs,
		Key: r.URL.Query().Get("key"), Pages: b.ProactivePages, Rules: hasRules,
		Origins: session.Origins(b.Origins), Brand: b.Brand, Place: placeOf(b),
	})
}

// proactiveVisit serves a module with the messages of the rules that match ?page= and ?language=.
func (g *Gateway) proactiveVisit(w http.ResponseWriter, r *http.Request) {
	scriptHeaders(w, "no-store")
	all, query := []proactiveMessage{}, r.URL.Query()
	if b := g.inboxOf(r); b != nil && g.shownOn(r, r.Header.Get("Origin")) {
		for _, m := range g.services.Settings.ProactiveMessages(b, query.Get("page"), query.Get("language")) {
			author := authorName(g.services.Backend.Config(), b, m.Author)
			all = append(all, proactiveMessage{id.Format(id.Rule, m.Rule.ID), m.Text, author, m.Rule.AfterMs})
		}
	}
	writeScript(w, "export default %s\n", all)
}

// proactiveShown counts that the message of ?rule= was shown, and serves an empty module.
func (g *Gateway) proactiveShown(w http.ResponseWriter, r *http.Request) {
	scriptHeaders(w, "no-store")
	rule, err := id.Parse(id.Rule, r.URL.Query().Get("rule"))
	if b := g.inboxOf(r); b != nil && err == nil && g.shownOn(r, r.Header.Get("Origin")) {
		g.services.Settings.CountImpression(b, rule)
	}
}

// authorName returns in whose name a message is shown: that of the agent, who may be nil, or else that of the brand.
func authorName(c *centre.Config, b *centre.Inbox, a *centre.Agent) string {
	if a != nil && !a.Deactivated {
		return centre.CustomerReader.AgentName(a)
	}
	return c.BrandName(b)
}

func scriptHeaders(w http.ResponseWriter, cache string) {
	h := w.Header()
	h.Set("Content-Type", "text/javascript; charset=utf-8")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Cross-Origin-Resource-Policy", "cross-origin")
	h.Set("Access-Control-Allow-Origin", "*") // browsers require it of modules
	h.Set("Cache-Control", cache)
}

// writeScript writes a script with a value as JSON in place of its %s.
func writeScript(w http.ResponseWriter, script string, value any) {
	data, err := json.Marshal(value) // escapes what would end a script
	if err != nil {
		http.Error(w, "not encoded", http.StatusInternalServerError)
		return
	}
	_, _ = fmt.Fprintf(w, script, data)
}
