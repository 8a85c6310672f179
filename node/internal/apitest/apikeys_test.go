package apitest_test

import (
	"bytes"
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
	"parley/service"
	"parley/service/commands"
)

// program creates an API key as the administrator, and returns its id and its Authorization header.
func (r *rig) program(t *testing.T, key protocol.CreateAPIKey) (name, authorization string) {
	t.Helper()
	ok := must[protocol.CreateAPIKeyOK](t, r.callKey(r.as(service.Administrator), "", "create_api_key", key))
	return ok.ID, "Bearer " + ok.Token
}

func (a answer) detail(name string) any {
	var p struct{ Details map[string]any }
	_ = json.Unmarshal(a.body, &p)
	return p.Details[name]
}

// A key with one permission can use the commands of that permission, and every other refusal names what is missing.
func TestEachPermissionAllowsItsCommandsOnly(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRigWithLists(t)
		for n, p := range service.Permissions {
			if p.Personal {
				continue
			}
			_, bot := r.program(t, protocol.CreateAPIKey{Name: p.Name, Role: p.Role.String(), Permissions: []string{p.Name}})
			conv := id.Format(id.Conversation, r.Node.Begin(id.ID{1: 9, 15: byte(n)}, "Cy", "Hello"))
			contact := id.Format(id.Contact, id.ID{1: 9, 15: byte(n)})
			for _, c := range commands.Reference.All {
				if c.Kind == service.Session || c.Or == p { // the test below has the second uses of commands
					continue
				}
				time.Sleep(time.Second) // stays below the limit of commands
				a := r.call(bot, c.Name, bodyOf(c.Name, conv, contact))
				switch {
				case c.Needs != p && (a.code() != protocol.Forbidden || c.Needs != nil && a.detail("permission") == nil):
					t.Errorf("%s with %s: %s", c.Name, p.Name, a.body)
				case c.Needs == p && c.Name == "customer_questions" && a.detail("permission") == "conversation.read":
				case c.Needs == p && p.Name == "agent.manage" && a.detail("permission") == "conversation.read": // the account has more than the key
				case c.Needs == p && c.Name != "create_api_key" && (a.code() == protocol.Forbidden || a.code() == "not_member" || a.status == http.StatusUnauthorized || a.status >= 500):
					t.Errorf("%s is refused with %s: %s", c.Name, p.Name, a.body)
				}
			}
		}
	})
}

func TestTheBodyDecidesWhichPermissionIsNeeded(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRigWithLists(t)
		conv := id.Format(id.Conversation, r.Node.Begin(id.ID{1: 9}, "Cy", "Hello"))
		contact, ana := id.Format(id.Contact, id.ID{1: 9}), id.Format(id.Agent, gatewaytest.Ana)
		r.Node.Connect(gatewaytest.Ana)
		away := &agt.SetPresence{Presence: agt.Presence_NOT_ACCEPTING}
		r.Node.Agent(gatewaytest.Ana, &agt.Command{Body: &agt.Command_SetPresence{SetPresence: away}})
		for _, test := range []struct {
			has, cmd    string
			body        any
			code, lacks string
		}{
			{"conversation.label", "label", protocol.Relabel{Contact: contact}, protocol.Forbidden, "contact.edit"},
			{"contact.edit", "label", protocol.Relabel{Conv: conv}, protocol.Forbidden, "conversation.label"},
			{"contact.edit", "label", protocol.Relabel{Contact: contact}, "", ""},
			{"conversation.reply", "send", protocol.Send{Conv: conv, Text: "Done", Actions: []protocol.Action{{Do: "set_status", Value: "resolved"}}}, protocol.Forbidden, "conversation.resolve"},
			{"conversation.read", "list", protocol.List{Deleted: true}, protocol.Forbidden, "conversation.delete"},
			{"conversation.read", "presence", protocol.SetPresence{State: "call", Agent: ana}, protocol.Forbidden, "agent.supervise"},
			{"agent.supervise", "presence", protocol.SetPresence{State: "call"}, protocol.Invalid, ""},
			{"agent.supervise", "presence", protocol.SetPresence{State: "call", Agent: ana, Call: "4711"}, "", ""},
			{"agent.supervise", "sign_out", protocol.SignOut{Agent: ana}, "", ""},
			{"agent.manage", "set_password", protocol.SetPassword{Agent: ana, Password: "a long enough password"}, protocol.Forbidden, "conversation.read"}, // which Ana has
			{"conversation.erase", "erase", protocol.Erase{Contact: contact}, protocol.Forbidden, "contact.erase"},
			{"contact.erase", "erase", protocol.Erase{Conv: conv}, protocol.Forbidden, "conversation.erase"},
			{"contact.erase", "erase", protocol.Erase{Contact: contact}, "", ""},
		} {
			_, bot := r.program(t, protocol.CreateAPIKey{Name: "Script", Role: "administrator", Permissions: []string{test.has}})
			a := r.call(bot, test.cmd, test.body)
			if lacks, _ := a.detail("permission").(string); a.code() != test.code || lacks != test.lacks {
				t.Errorf("%s %+v with %s: %s", test.cmd, test.body, test.has, a.body)
			}
		}
		_, bot := r.program(t, protocol.CreateAPIKey{Name: "Script", Role: "agent", Permissions: []string{"config.read"}})
		for method, path := range map[string]string{http.MethodPost: "/api/v1/files", http.MethodGet: "/api/v1/files/" + conv + "/" + strings.Repeat("0", 64)} {
			if a := r.do(r.request(method, path, bot, nil)); a.code() != protocol.Forbidden {
				t.Errorf("%s of a file: %s", method, a.body)
			}
		}
	})
}

func TestAKeyReachesItsQueuesOnly(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRigWithLists(t)
		admin, support := r.as(service.Administrator), id.Format(id.Queue, gatewaytest.Queue)
		must[protocol.VersionOK](t, r.call(admin, "put_settings", protocol.PutSettings{OpenConversations: new(true)}))
		sales := must[protocol.VersionOK](t, r.call(admin, "put_queue", protocol.PutQueue{Name: "Sales"})).ID
		must[protocol.VersionOK](t, r.call(admin, "put_member", protocol.PutMember{Queue: sales, Agent: id.Format(id.Agent, gatewaytest.Bo)}))
		_, bot := r.program(t, protocol.CreateAPIKey{Name: "Sales desk", Role: "supervisor", Queues: []string{sales}})
		hidden := r.Node.Begin(id.ID{1: 9}, "Cy", "Hello")
		conv, contact := id.Format(id.Conversation, hidden), id.Format(id.Contact, id.ID{1: 9})
		before := r.Node.Conversation(hidden).Seq
		for _, c := range commands.Reference.All {
			body := bodyOf(c.Name, conv, contact)
			raw, _ := json.Marshal(body)
			if c.Needs == nil || c.Needs.Personal || c.Needs.Role > service.Supervisor || c.Name == "unban" ||
				!bytes.Contains(raw, []byte(conv)) && !bytes.Contains(raw, []byte(contact)) {
				continue
			}
			time.Sleep(time.Second) // stays below the limit of commands
			if a := r.call(bot, c.Name, body); a.code() != protocol.NotFound {
				t.Errorf("%s in another queue: %s", c.Name, a.body)
			}
		}
		if after := r.Node.Conversation(hidden).Seq; after != before {
			t.Errorf("the conversation went from seq %d to %d", before, after)
		}
		for cmd, body := range map[string]any{"list": protocol.List{}, "search": protocol.Search{Query: "hello"}, "contacts": protocol.FindContacts{}} {
			if a := r.call(bot, cmd, body); a.status != http.StatusOK || bytes.Contains(a.body, []byte("Cy")) {
				t.Errorf("%s: %s", cmd, a.body)
			}
		}
		for cmd, body := range map[string]any{
			"ticket":     protocol.Ticket{Queue: support, Email: "cy@example.org", Subject: "Invoice", Text: "Again"},
			"put_queue":  protocol.PutQueue{Queue: protocol.Queue{Name: "Third"}},
			"shut_queue": protocol.ShutQueue{Queue: support},
			"presence":   protocol.SetPresence{State: "call", Agent: id.Format(id.Agent, gatewaytest.Ana)},
		} {
			if a := r.call(bot, cmd, body); a.status != http.StatusForbidden {
				t.Errorf("%s outside its queues: %s", cmd, a.body)
			}
		}
		own := must[protocol.StartOK](t, r.call(bot, "ticket", protocol.Ticket{Queue: sales, Email: "di@example.org", Subject: "Offer", Text: "Has asked"})).Conv
		must[protocol.SendOK](t, r.call(bot, "send", protocol.Send{Conv: own, Text: "Here it is."}))
	})
}

func TestTheBoardNamesAProgramThatClosedAQueue(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		admin := h.agent(3)
		key := done[protocol.CreateAPIKeyOK](admin, "create_api_key", protocol.CreateAPIKey{Name: "Roster", Role: "supervisor"})
		queue := done[protocol.ConfigOK](admin, "config", protocol.Empty{}).Queues[0].ID
		h.pass(time.Second)
		must[protocol.VersionOK](h.t, h.rest("shut_queue", protocol.ShutQueue{Queue: queue}, "", "Bearer "+key.Token))
		h.pass(2 * time.Second)
		done[protocol.Empty](admin, "watch", protocol.Watch{View: "queues"})
		board := admin.until(func(f frame) bool { return f.Ev == "queues" }).Body
		if !bytes.Contains(board, []byte(`"by":{"id":"`+key.ID+`","name":"Roster"}`)) {
			h.t.Errorf("the board is %s", board)
		}
	})
}

func TestErrorsNameTheMistakesOfScripts(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		_, bot := r.program(t, protocol.CreateAPIKey{Name: "Script", Role: "administrator"})
		conv := `{"conv":"` + must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello"})).Conv + `",`
		for _, test := range []struct{ method, authorization, cmd, body, says string }{
			{"POST", bot, "send", conv + `"txt":"Hi"}`, `the field \"txt\"`},
			{"POST", bot, "send", conv + `"text":5}`, "text has the wrong type. It must be a string."},
			{"POST", bot, "label", conv + `"add":["vip"]}`, "put_label"},
			{"POST", bot, "set_status", conv + `"status":"pending"}`, "Assign it to an agent first"},
			{"POST", bot, "create_api_key", `{"name":"Other","role":"admin"}`, "agent | supervisor | administrator"},
			{"POST", bot, "create_api_key", `{"name":"Other","role":"agent","until":60}`, "unix milliseconds"},
			{"GET", bot, "list", "", "POST"},
			{"POST", strings.TrimPrefix(bot, "Bearer "), "list", "", "Bearer"},
		} {
			if a := r.do(r.request(test.method, "/api/v1/"+test.cmd, test.authorization, []byte(test.body))); !strings.Contains(string(a.body), test.says) {
				t.Errorf("%s %s: %s", test.cmd, test.body, a.body)
			}
		}
	})
}
