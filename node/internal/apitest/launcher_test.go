package apitest_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// The place and colour of the launcher come with the module for which the loader waits. Links and logos that could run a script are refused.
func TestAppearanceOfAnInbox(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		admin := "Bearer " + h.token(3)
		key := id.Format(id.Inbox, demo.OpenInbox)
		module := func(query string) string {
			return h.getPage("/widget-page.js?key=" + key + query).Body.String()
		}
		put := func(name string, value any) int {
			h.pass(time.Second) // the number of commands per second is limited
			all := must[struct{ Inboxes []map[string]any }](t, h.rest("config", protocol.Empty{}, "", admin)).Inboxes
			inbox := all[slices.IndexFunc(all, func(i map[string]any) bool { return i["id"] == key })]
			inbox[name] = value
			return h.rest("put_inbox", inbox, "", admin).status
		}
		if status := put("brand", ""); status != http.StatusOK {
			t.Fatalf("no colour is refused: %d", status)
		}
		if s := module(""); strings.Contains(s, "--x") || !strings.Contains(s, "keep(attach, show, 'wait')") {
			t.Errorf("a place that nobody has set, or not that customers wait: %s", s)
		}
		for name, value := range map[string]any{"side": "left", "gap_below": 80, "brand": "#ffdd00", "notice": "Closed", "logo": "data:image/png;base64,iVBORw0KGgo=", "links": []string{"Size chart https://shop.example/sizes"}} {
			if status := put(name, value); status != http.StatusOK {
				t.Errorf("%s is refused: %d", name, status)
			}
		}
		s := module("")
		for _, want := range []string{"import keep from './widget-page.js?key=" + key + "&bare'", "attach('#ffdd00')", "toggle('left', true)", "'--x', '24px'", "'--y', '80px'"} {
			if !strings.Contains(s, want) {
				t.Errorf("%s is not in %s", want, s)
			}
		}
		if s := module("&bare"); strings.Contains(s, "--x") {
			t.Errorf("the module imports itself: %s", s)
		}
		const hugeLogo = "data:image/webp;base64,UklGRhIAAABXRUJQVlA4TAUAAAAv////DwA=" // 268 megapixels
		for name, values := range map[string][]any{
			"logo":      {"https://shop.example/logo.png", "data:image/svg+xml;base64,PHN2Zz4=", "data:image/png;base64,", "data:image/png;base64,<", hugeLogo},
			"links":     {[]string{"x javascript:alert(1)"}, []string{"https://shop.example"}, []string{"Home shop.example"}},
			"side":      {"top"},
			"gap_below": {-1, 301},
		} {
			for _, value := range values {
				if status := put(name, value); status != http.StatusUnprocessableEntity {
					t.Errorf("%s %v: %d", name, value, status)
				}
			}
		}
	})
}
