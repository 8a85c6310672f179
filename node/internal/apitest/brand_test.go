package apitest_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
	"parley/service"
)

// The names of the centre, the inbox and the agents are markers here. A customer finds none of them in anything, and colleagues keep them.
func TestCustomersReadOnlyPublicNames(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		admin, key := h.agent(3), id.Format(id.Inbox, demo.OpenInbox)
		first, second := id.Format(id.Agent, demo.People[0].ID), id.Format(id.Agent, demo.People[1].ID)
		config := done[protocol.ConfigOK](admin, "config", protocol.Empty{})
		config.Settings.Name = "MARKER centre"
		done[any](admin, "put_settings", config.Settings)
		for _, a := range config.Agents {
			if alias := map[string]string{first: "Mia", second: "Max"}[a.ID]; alias != "" {
				a.Name, a.Alias = "MARKER "+alias, &alias
				done[any](admin, "put_agent", a)
			}
		}
		inbox := config.Inboxes[slices.IndexFunc(config.Inboxes, func(i protocol.InboxConfig) bool { return i.ID == key })]
		inbox.Name, inbox.PublicName, inbox.Greeting = "MARKER inbox", new("Nordlicht"), "Welcome to {{inbox.name}}"
		inbox.Proactive, inbox.ProactiveAgent = "Need help, {{customer.name|friend}}?", first
		done[any](admin, "put_inbox", inbox)
		const text = "{{agent.name}} of {{inbox.name}}"
		done[any](admin, "put_rule", protocol.Rule{Name: "Introduce", On: "assigned", Actions: []protocol.Action{{Do: "reply", Value: text}, {Do: "note", Value: "Note: " + text}}})
		done[any](admin, "put_rule", protocol.Rule{Name: "Invite", On: "visit", Actions: []protocol.Action{{Do: "reply", Value: "Ask {{inbox.name}}"}}})
		h.pass(time.Second)

		agent, customer := h.agent(0), h.customer()
		conv := done[protocol.StartOK](customer, "start", protocol.Start{Text: "Hello", Proactive: "Need help, friend?"}).Conv
		of := protocol.OfConv{Conv: conv}
		done[any](agent, "pick", of)
		h.pass(time.Second)
		agent.write(fmt.Sprintf(`{"cmd":"typing","body":{"conv":%q,"on":true}}`, conv))
		agent.write(fmt.Sprintf(`{"cmd":"stream","body":{"conv":%q,"text":"One mom"}}`, conv))
		h.pass(time.Second)
		done[any](agent, "send", protocol.Send{Conv: conv, Text: "One moment"})
		done[any](agent, "unassign", of)
		h.pass(time.Second)
		done[any](h.agent(1), "presence", protocol.SetPresence{State: "not_accepting"})
		done[any](admin, "assign", protocol.Assign{Conv: conv, Agent: second, Forced: true})
		h.pass(time.Second)
		done[any](customer, "history", protocol.History{Conv: conv})
		again, _ := h.hello(protocol.Hello{Role: "customer", Inbox: key, Secret: gatewaytest.Secret(3)})

		asJSON := func(v any) string {
			raw, err := json.Marshal(v)
			h.ok(err)
			return string(raw)
		}
		frames := func(l *wsClient) string {
			got, _ := l.received()
			return asJSON(got)
		}
		page := func(path string) string {
			return h.getPage(path).Body.String()
		}
		contact := done[protocol.RowOK](admin, "view", of).Row.Contact
		export := must[protocol.CustomerData](h.t, h.rest("export_contact", protocol.ExportContact{Contact: contact}, "", "Bearer "+h.token(3)))
		for _, c := range []struct {
			way, got string
			want     []string
		}{
			{"frames", frames(customer), []string{
				`"centre":"Nordlicht"`, "Welcome to Nordlicht", "Mia of Nordlicht", "Max of Nordlicht", `"name":"Max"`, `"transferred":true`, `"proactive_agent"`, `"ev":"typing"`, `"ev":"stream"`,
			}},
			{"a second tab", frames(again), []string{`"name":"Max"`}},
			{"the proactive card", page("/proactive.js?key=" + key), []string{`"from":"Mia"`}},
			{"the articles", page("/articles/" + key), []string{"<title>Help centre · Nordlicht</title>"}},
			{"the export", asJSON(export.Conversations), []string{`"inbox":"Nordlicht"`, `"name":"Mia"`, `"name":"Nordlicht"`}},
		} {
			if strings.Contains(c.got, "MARKER") || slices.ContainsFunc(c.want, func(s string) bool { return !strings.Contains(c.got, s) }) {
				t.Errorf("%s: want %q and no marker in %s", c.way, c.want, c.got)
			}
		}
		history := asJSON(done[any](admin, "history", protocol.History{Conv: conv}))
		if strings.Contains(history, `"name":"Mia"`) || !strings.Contains(history, "Note: MARKER Mia of Nordlicht") {
			t.Errorf("colleagues read %s", history)
		}
	})
}

// A node of the earlier release would send the variable to customers as it is.
func TestTheVariableOfTheInboxWaitsForTheCluster(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRigWith(t, nodetest.Options{Node: gatewaytest.Options{ClusterVersion: 4}})
		for text, want := range map[string]string{"{{queue.name}}": "", "{{ Inbox.Name }}": "cluster_version"} {
			rule := protocol.Rule{Name: text, On: "assigned", Actions: []protocol.Action{{Do: "reply", Value: text}}}
			if a := r.call(r.as(service.Administrator), "put_rule", rule); a.code() != want {
				t.Errorf("%s: %s", text, a.body)
			}
		}
	})
}

func TestAgentsFindTheArticlesOfAnInbox(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		admin, own := r.as(service.Administrator), id.Format(id.Inbox, gatewaytest.Inbox)
		other := must[protocol.ConfigOK](t, r.call(admin, "config", protocol.Empty{})).Inboxes[0]
		other.ID, other.Name = id.Format(id.Inbox, id.ID{1: 77}), "Other"
		must[any](t, r.call(admin, "put_inbox", other))
		for n, inbox := range []string{other.ID, other.ID, other.ID, own, other.ID, "", own, other.ID} {
			must[any](t, r.call(admin, "put_article", protocol.Article{Title: fmt.Sprint(n), Text: "Returns", Inbox: inbox}))
		}
		var pages []string
		for find, more := (protocol.FindArticles{Query: "returns", Inbox: own, Limit: 2}), true; more; {
			ok, titles := must[protocol.ArticlesOK](t, r.call(r.as(service.Agent), "articles", find)), ""
			for _, a := range ok.Articles {
				titles, find.After = titles+a.Title, a.Cursor
			}
			pages, more = append(pages, titles), ok.More
		}
		if !slices.Equal(pages, []string{"35", "6"}) {
			t.Errorf("pages %q", pages)
		}
	})
}
