package apitest_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/demo"
	"parley/engine/articles"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// The proactive message of an inbox is served as a script. A customer who answers it sends it back, and no other text is
// accepted.
func TestProactiveMessage(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		key := id.Format(id.Inbox, demo.OpenInbox)
		script := func(key string) string {
			w := h.getPage("/proactive.js?key=" + key)
			if kind := w.Header().Get("Content-Type"); w.Code != http.StatusOK || !strings.HasPrefix(kind, "text/javascript") {
				t.Errorf("%d %s", w.Code, kind)
			}
			return w.Body.String()
		}
		if s := script(key); strings.Contains(s, "import") {
			t.Errorf("nothing is said, and yet: %s", s)
		}
		if s := script("inb_x"); !strings.Contains(s, "no such inbox") {
			t.Errorf("an unknown inbox: %s", s)
		}

		admin := h.agent(3)
		config := done[protocol.ConfigOK](admin, "config", protocol.Empty{})
		for _, b := range config.Inboxes {
			if b.ID == key {
				b.Proactive, b.ProactivePages, b.ProactiveAfterMS, b.ProactiveAgent = "Need help? </script>", []string{"/tents*"}, 5000, id.Format(id.Agent, demo.People[0].ID)
				done[protocol.VersionOK](admin, "put_inbox", protocol.PutInbox{InboxConfig: b})
			}
		}
		s := script(key)
		for _, want := range []string{`proactive-card.js`, `"from":"Marta Kowalczyk"`, `"pages":["/tents*"]`, `"after_ms":5000`, `Need help?`} {
			if !strings.Contains(s, want) {
				t.Errorf("%s is not in %s", want, s)
			}
		}
		if strings.Contains(s, "</script>") {
			t.Errorf("the text ends the script: %s", s)
		}

		for text, answers := range map[string]string{"Need help? </script>": "Need help? </script>", "You won": ""} {
			customer := h.customer()
			conv := done[protocol.StartOK](customer, "start", protocol.Start{Text: "Yes", Proactive: text}).Conv
			var began protocol.PublicStarted
			h.ok(json.Unmarshal(customer.until(func(f frame) bool { return f.Ev == "started" && f.Conv == conv }).Body, &began))
			if began.Proactive != answers || (began.ProactiveAgent != nil) != (answers != "") {
				t.Errorf("%q brought %q by %v", text, began.Proactive, began.ProactiveAgent)
			}
			customer.call("end", protocol.OfConv{Conv: conv})
		}
	})
}

func TestF13RulesShowMessagesAndCountThem(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		admin, key, marta := h.agent(3), id.Format(id.Inbox, demo.OpenInbox), id.Format(id.Agent, demo.People[0].ID)
		get := func(script, query string) string {
			w := h.getPage("/" + script + "?key=" + key + "&" + query)
			if w.Code != http.StatusOK || w.Header().Get("Access-Control-Allow-Origin") != "*" {
				t.Errorf("%s: %d %v", script, w.Code, w.Header())
			}
			return w.Body.String()
		}
		put := func(r protocol.Rule) string {
			r.Name, r.On = "Message", "visit"
			defer h.pass(time.Second)
			return done[protocol.PutRuleOK](admin, "put_rule", r).ID
		}
		elsewhere := put(protocol.Rule{All: conditions{{Field: "inbox", Op: "is_not", Value: key}}, Actions: replyWith("Elsewhere")})
		if s := get("proactive.js", ""); strings.Contains(s, "import") {
			t.Errorf("the inbox has no message: %s", s)
		}
		tents := protocol.Rule{On: "visit", AfterMS: 5000, Author: marta, All: conditions{{Field: "page", Op: "contains", Value: "/Tents"}},
			Actions: replyWith("I am {{agent.name}}\n[de]\nIch bin {{agent.name}}")}
		rule := put(tents)
		put(protocol.Rule{All: conditions{{Field: "open_hours", Op: "is", Value: "false"}}, Actions: replyWith("Closed")})
		put(protocol.Rule{Any: conditions{{Field: "language", Op: "is", Value: "de"}, {Field: "page", Op: "contains", Value: "hunter2"}}, Actions: replyWith("Hallo")})
		if s := get("proactive.js", ""); !strings.Contains(s, `"rules":true`) || !slices.Contains(done[protocol.ConfigOK](admin, "config", protocol.Empty{}).ProactiveInboxes, key) {
			t.Errorf("the inbox has rules: %s", s)
		}

		for _, tt := range []struct{ page, language, want string }{
			{"https://shop.example/tents", "en", "[{I am Marta Kowalczyk 5000}]"},
			{"https://shop.example/tents", "de-AT", "[{Ich bin Marta Kowalczyk 5000} {Hallo 0}]"},
			{"https://shop.example/?password=hunter2", "en", "[]"},
			{"https://shop.example/tents" + strings.Repeat("s", 2000), "en", "[]"},
		} {
			var got []struct {
				Text    string
				AfterMS int `json:"after_ms"`
			}
			module := get("proactive-visit.js", url.Values{"page": {tt.page}, "language": {tt.language}}.Encode())
			if h.ok(json.Unmarshal([]byte(strings.TrimPrefix(module, "export default")), &got)); fmt.Sprint(got) != tt.want {
				t.Errorf("%.50s in %s: %s, want %s", tt.page, tt.language, module, tt.want)
			}
		}

		for range 50 {
			for _, shown := range []string{rule, elsewhere, "rul_x"} {
				get("proactive-shown.js", "rule="+shown)
			}
		}
		writes := func() int {
			events, _ := h.node.App.Backend.History(h.t.Context(), actors.History{Target: articles.Base, Limit: 100})
			return len(events)
		}
		before := writes()
		if h.pass(5*time.Minute + time.Second); writes() != before+1 {
			t.Errorf("50 impressions took %d writes", writes()-before)
		}
		get("proactive-shown.js", "rule="+rule)

		admin, customer := h.agent(3), h.customer()
		conv := done[protocol.StartOK](customer, "start", protocol.Start{Text: "Ja", Page: "https://shop.example/tents", Proactive: "Ich bin Marta Kowalczyk"}).Conv
		var began protocol.PublicStarted
		h.ok(json.Unmarshal(customer.until(func(f frame) bool { return f.Ev == "started" && f.Conv == conv }).Body, &began))
		if began.Proactive != "Ich bin Marta Kowalczyk" || began.ProactiveAgent == nil {
			t.Errorf("started %+v", began)
		}
		h.talk()
		h.pass(time.Second)
		if listed := done[protocol.RulesOK](admin, "rules", protocol.Empty{}).Rules; listed[0].Shown != 0 || listed[1].Shown != 51 || listed[1].Acted != 1 || listed[1].Author != marta {
			t.Errorf("listed %+v", listed)
		}
		if got := done[protocol.TryRuleOK](admin, "try_rule", tents); got.Tried != 2 || got.Matched != 1 || got.Examples[0].Conv != conv {
			t.Errorf("the trial: %+v", got)
		}
		done[protocol.StartOK](h.customer(), "ticket", protocol.Ticket{Name: "Cy", Email: "cy@example.org", Subject: "Tents", Text: "Ja",
			Page: "https://shop.example/tents", Proactive: "Ich bin Marta Kowalczyk"})
		h.pass(time.Second)
		if listed := done[protocol.RulesOK](admin, "rules", protocol.Empty{}).Rules; listed[1].Acted != 2 {
			t.Errorf("after an answer by a ticket: %+v", listed[1])
		}
	})
}
