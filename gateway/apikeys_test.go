package gateway_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/org"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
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

func TestAProgramWorksWithoutOwningTheConversation(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRigWithLists(t)
		key, bot := r.program(t, protocol.CreateAPIKey{Name: "Order desk", Role: "agent"})
		admin, want := r.as(service.Administrator), protocol.Named{ID: key, Name: "Order desk"}
		must[protocol.VersionOK](t, r.call(admin, "put_label", protocol.PutLabel{Label: protocol.Label{Name: "Late"}}))
		conv := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Where is my parcel?"})).Conv
		if rows := must[protocol.ListOK](t, r.call(bot, "list", protocol.List{})).Rows; len(rows) != 1 || rows[0].Conv != conv {
			t.Fatalf("the program lists %+v", rows)
		}
		must[protocol.Empty](t, r.call(bot, "label", protocol.Relabel{Described: protocol.Described{Conv: conv}, Add: []string{"Late"}}))
		must[protocol.SendOK](t, r.call(bot, "note", protocol.Send{Conv: conv, Text: "secret"}))
		must[protocol.SendOK](t, r.call(bot, "send", protocol.Send{Conv: conv, Text: "On Monday."}))
		row := must[protocol.RowOK](t, r.call(bot, "view", protocol.OfConv{Conv: conv})).Row
		if l := row.Last; row.Status != "new" || row.Owner != nil || len(row.Labels) != 1 || l.From != "system" || l.By != nil || *l.Program != want {
			t.Errorf("after the answer: %+v, last %+v", row, l)
		}
		r.backend.Connect(gatewaytest.Ana)
		must[protocol.Empty](t, r.call(bot, "assign", protocol.Assign{Conv: conv, Agent: id.Format(id.Agent, gatewaytest.Ana)}))
		must[protocol.SendOK](t, r.call(bot, "send", protocol.Send{Conv: conv, Text: "Ana helps you."}))
		must[protocol.ResolveOK](t, r.call(bot, "resolve", protocol.Resolve{Conv: conv, AfterMS: 1000}))
		time.Sleep(2 * time.Second)
		if a := r.call(bot, "send", protocol.Send{Conv: conv, Text: "Too late"}); a.code() != "conversation_ended" {
			t.Errorf("a message after the end: %s", a.body)
		}

		var byProgram []string
		for _, e := range must[struct{ Events []protocol.Event }](t, r.call(admin, "history", protocol.History{Conv: conv})).Events {
			if e.By != nil && e.By.Program != nil && e.By.Kind == "system" && *e.By.Program == want {
				byProgram = append(byProgram, e.Ev)
			}
		}
		for _, ev := range []string{"labelled", "assigned", "resolved"} {
			if !slices.Contains(byProgram, ev) {
				t.Errorf("the timeline names the program in %v, and not in %s", byProgram, ev)
			}
		}
		public := string(r.call(visitor(1), "history", protocol.History{Conv: conv}).body)
		from := `"from":{"kind":"system","id":"` + key + `","name":"Order desk","program":{"id":"` + key + `","name":"Order desk"}},"text":"On Monday."`
		if !strings.Contains(public, from) || strings.Contains(public, "secret") {
			t.Errorf("the customer reads %s", public)
		}
		var did []string
		for _, e := range must[protocol.AuditOK](t, r.call(admin, "audit", protocol.Audit{Who: key})).Entries {
			did = append(did, fmt.Sprint(e.By.Kind, " ", e.By.Program.Name, " ", e.Did))
		}
		if want := []string{"system Order desk resolved", "system Order desk assigned"}; !slices.Equal(did, want) {
			t.Errorf("the audit log has %q, want %q", did, want)
		}

		must[protocol.Empty](t, r.call(bot, "reopen", protocol.OfConv{Conv: conv}))
		synctest.Wait()
		if row := must[protocol.RowOK](t, r.call(bot, "view", protocol.OfConv{Conv: conv})).Row; row.Status == "resolved" || row.Owner != nil && row.Owner.ID == key {
			t.Errorf("after reopening: %+v", row)
		}
	})
}

func TestReportsCountProgramsApart(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRigWithLists(t)
		key, bot := r.program(t, protocol.CreateAPIKey{Name: "Order desk", Role: "supervisor"})
		for n, answers := range []bool{true, false} {
			conv := must[protocol.StartOK](t, r.call(visitor(byte(n+1)), "start", protocol.Start{Text: "Hello"})).Conv
			if answers {
				must[protocol.SendOK](t, r.call(bot, "send", protocol.Send{Conv: conv, Text: "On Monday."}))
			}
			must[protocol.ResolveOK](t, r.call(bot, "resolve", protocol.Resolve{Conv: conv}))
		}
		for _, test := range []struct{ metric, by, want string }{
			{"program_replies", "agent", key + " Order desk 1;"},
			{"first_response", "agent", ""},
			{"abandoned", "queue", id.Format(id.Queue, gatewaytest.Queue) + " Support 1;"}, // the one that got no answer
		} {
			got := ""
			for _, row := range must[protocol.ReportOK](t, r.call(bot, "report", protocol.Report{Metric: test.metric, By: test.by, Until: time.Now().UnixMilli() + 1})).Rows {
				got += fmt.Sprint(row.Key, " ", row.Name, " ", row.Count, ";")
			}
			if got != test.want {
				t.Errorf("%s: %q, want %q", test.metric, got, test.want)
			}
		}
	})
}

// A key with one permission can use the commands of that permission, and every other refusal names what is missing.
func TestEachPermissionAllowsItsCommandsOnly(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRigWithLists(t)
		for n, p := range service.Permissions {
			if p.Personal {
				continue
			}
			_, bot := r.program(t, protocol.CreateAPIKey{Name: p.Name, Role: p.Role.String(), Permissions: []string{p.Name}})
			conv := id.Format(id.Conversation, r.backend.Begin(id.ID{1: 9, 15: byte(n)}, "Cy", "Hello"))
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
				case c.Needs == p && p.Name == "agent.manage" && a.detail("permission") == "conversation.read": // the account has more than the key
				case c.Needs == p && c.Name != "create_api_key" && (a.code() == protocol.Forbidden || a.code() == "not_member" || a.status == http.StatusUnauthorized || a.status >= 500):
					t.Errorf("%s is refused with %s: %s", c.Name, p.Name, a.body)
				}
			}
		}
	})
}

func TestTheBodyDecidesWhichPermissionIsNeeded(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRigWithLists(t)
		conv, contact := id.Format(id.Conversation, r.backend.Begin(id.ID{1: 9}, "Cy", "Hello")), id.Format(id.Contact, id.ID{1: 9})
		ana := id.Format(id.Agent, gatewaytest.Ana)
		r.backend.Connect(gatewaytest.Ana)
		r.backend.Agent(gatewaytest.Ana, &agt.Command{Body: &agt.Command_SetPresence{SetPresence: &agt.SetPresence{Presence: agt.Presence_NOT_ACCEPTING}}})
		for _, test := range []struct {
			has, cmd    string
			body        any
			code, lacks string
		}{
			{"conversation.label", "label", protocol.Relabel{Described: protocol.Described{Contact: contact}}, protocol.Forbidden, "contact.edit"},
			{"contact.edit", "label", protocol.Relabel{Described: protocol.Described{Conv: conv}}, protocol.Forbidden, "conversation.label"},
			{"contact.edit", "label", protocol.Relabel{Described: protocol.Described{Contact: contact}}, "", ""},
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
	bubble(t, func(t *testing.T) {
		r := newRigWithLists(t)
		admin, support := r.as(service.Administrator), id.Format(id.Queue, gatewaytest.Queue)
		must[protocol.VersionOK](t, r.call(admin, "put_settings", protocol.PutSettings{Settings: protocol.Settings{OpenConversations: new(true)}}))
		sales := must[protocol.VersionOK](t, r.call(admin, "put_queue", protocol.PutQueue{Queue: protocol.Queue{Name: "Sales"}})).ID
		must[protocol.VersionOK](t, r.call(admin, "put_member", protocol.PutMember{Queue: sales, Agent: id.Format(id.Agent, gatewaytest.Bo)}))
		_, bot := r.program(t, protocol.CreateAPIKey{Name: "Sales desk", Role: "supervisor", Queues: []string{sales}})
		hidden := r.backend.Begin(id.ID{1: 9}, "Cy", "Hello")
		conv, contact := id.Format(id.Conversation, hidden), id.Format(id.Contact, id.ID{1: 9})
		before := r.backend.Conversation(hidden).Seq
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
		if after := r.backend.Conversation(hidden).Seq; after != before {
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

func TestAKeyFromCreationToRevocation(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRigWithLists(t)
		admin, body := r.as(service.Administrator), protocol.CreateAPIKey{Name: "Script", Role: "agent", Until: time.Now().Add(time.Hour).UnixMilli()}
		created := must[protocol.CreateAPIKeyOK](t, r.callKey(admin, "deploy 7", "create_api_key", body))
		if again := must[protocol.CreateAPIKeyOK](t, r.callKey(admin, "deploy 7", "create_api_key", body)); again != created {
			t.Errorf("a repetition gives %+v after %+v", again, created)
		}
		if a := r.callKey(admin, "deploy 7", "create_api_key", protocol.CreateAPIKey{Name: "Script", Role: "administrator"}); a.code() != protocol.KeyReused {
			t.Errorf("the same idempotency key with another body: %s", a.body)
		}
		events, err := r.backend.History(t.Context(), actors.History{Target: org.Self, Limit: 100})
		if err != nil {
			t.Fatal(err)
		}
		last := events[len(events)-1]
		stored, _ := event.Encode(&last)
		seed, _ := (&service.Env{Backend: r.backend}).ParseKey(&service.Caller{ID: last.By.ID}, "deploy 7")
		if bytes.Contains(stored, []byte(created.Token[36:])) || last.Key == seed {
			t.Error("the log has the token, or the key from which it is derived")
		}
		if e := must[protocol.AuditOK](t, r.call(admin, "audit", protocol.Audit{Kind: "rights"})).Entries[0]; said(e) !=
			fmt.Sprintf(`rights Adam api_key "Script" new=true role:<nil>>agent until:<nil>>%v token:<nil>><nil>secret`, float64(body.Until)) {
			t.Errorf("the audit log has %s", said(e))
		}

		other := newRigOn(t, r.backend)
		lastUse := func(on *rig) int64 {
			synctest.Wait()
			return must[protocol.APIKeysOK](t, on.call(admin, "api_keys", protocol.Empty{})).Keys[0].LastUsedAt
		}
		if at := lastUse(r); at != 0 {
			t.Errorf("a new key was used at %d", at)
		}
		bot, first := "Bearer "+created.Token, time.Now().UnixMilli()
		must[protocol.ConfigOK](t, r.call(bot, "config", protocol.Empty{}))
		time.Sleep(time.Minute)
		must[protocol.ConfigOK](t, r.call(bot, "config", protocol.Empty{}))
		if here, there := lastUse(r), lastUse(other); here != time.Now().UnixMilli() || there < first || there >= here {
			t.Errorf("used at %d and now; the gateways say %d and %d", first, here, there)
		}

		refused := func(authorization string, reason any) {
			t.Helper()
			if a := other.call(authorization, "config", protocol.Empty{}); a.code() != protocol.NotSignedIn || a.detail("reason") != reason {
				t.Errorf("want the reason %v: %s", reason, a.body)
			}
		}
		refused(bot[:len(bot)-1], nil)
		refused("Bearer pak_", nil)
		time.Sleep(time.Hour)
		refused(bot, "expired")
		for range 2 {
			must[protocol.Empty](t, r.call(admin, "revoke_api_key", protocol.OfAPIKey{ID: created.ID}))
		}
		refused(bot, "revoked")
		if keys := must[protocol.APIKeysOK](t, r.call(admin, "api_keys", protocol.Empty{})).Keys; len(keys) != 0 {
			t.Errorf("revoked and listed: %+v", keys)
		}
		time.Sleep(25 * time.Hour)
		if a := r.callKey(r.as(service.Administrator), "deploy 7", "create_api_key", protocol.CreateAPIKey{Name: "Script", Role: "agent"}); a.code() != protocol.KeyReused {
			t.Errorf("the idempotency key of a revoked key, a day later: %s", a.body)
		}
		refused(bot, "revoked")
	})
}

func TestAKeyHasNoMoreThanItsCreator(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRig(t)
		queue, until := id.Format(id.Queue, gatewaytest.Queue), time.Now().Add(time.Hour).UnixMilli()
		sales := must[protocol.VersionOK](t, r.call(r.as(service.Administrator), "put_queue", protocol.PutQueue{Queue: protocol.Queue{Name: "Sales"}})).ID
		_, creator := r.program(t, protocol.CreateAPIKey{Name: "Deployment", Role: "administrator", Permissions: []string{"api_key.manage", "conversation.read"}, Queues: []string{queue}, Until: until})
		for _, test := range []struct {
			name       string
			change     map[string]any
			code, says string
		}{
			{"what it has", nil, "", "pak_"},
			{"the whole role", map[string]any{"permissions": nil}, protocol.Forbidden, "conversation.create"},
			{"another permission", map[string]any{"permissions": []string{"conversation.reply"}}, protocol.Forbidden, "conversation.reply"},
			{"all queues", map[string]any{"queues": nil}, protocol.Forbidden, "queues"},
			{"another queue", map[string]any{"queues": []string{queue, sales}}, protocol.Forbidden, "queues"},
			{"for ever", map[string]any{"until": 0}, protocol.Forbidden, "until"},
			{"for longer", map[string]any{"until": until + 1}, protocol.Forbidden, "until"},
			{"in the past", map[string]any{"until": 1}, protocol.Invalid, "until"},
			{"more than its role", map[string]any{"permissions": []string{"api_key.manage"}}, protocol.Invalid, "needs the role administrator"},
			{"what only people have", map[string]any{"permissions": []string{"account.use"}}, protocol.Invalid, "account.use"},
			{"an unknown permission", map[string]any{"permissions": []string{"conversation.write"}}, protocol.Invalid, "conversation.write"},
			{"no permissions", map[string]any{"permissions": []string{}}, protocol.Invalid, "Leave it out"},
			{"no queues", map[string]any{"queues": []string{}}, protocol.Invalid, "Leave it out"},
			{"no name", map[string]any{"name": " "}, protocol.Invalid, "name"},
			{"an unknown role", map[string]any{"role": "customer"}, protocol.Invalid, "role"},
		} {
			body := map[string]any{"name": "Reader", "role": "agent", "permissions": []string{"conversation.read"}, "queues": []string{queue}, "until": until}
			for field, value := range test.change {
				if body[field] = value; value == nil {
					delete(body, field)
				}
			}
			if a := r.call(creator, "create_api_key", body); a.code() != test.code || !strings.Contains(string(a.body), test.says) {
				t.Errorf("%s: %s", test.name, a.body)
			}
		}
	})
}

func TestObjectsWithoutAnID(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRig(t)
		_, bot := r.program(t, protocol.CreateAPIKey{Name: "Deployment", Role: "administrator"})
		put := func(key, cmd, body string) answer { return r.callKey(bot, key, cmd, []byte(body)) }
		first := must[protocol.VersionOK](t, put("sales", "put_queue", `{"name":"Sales"}`))
		if again := must[protocol.VersionOK](t, put("sales", "put_queue", `{"name":"Sales"}`)); again != first || !strings.HasPrefix(first.ID, "que_") {
			t.Errorf("%+v, and repeated %+v", first, again)
		}
		time.Sleep(25 * time.Hour)
		if a := put("sales", "put_queue", `{"name":"Returns"}`); a.code() != protocol.KeyReused {
			t.Errorf("a key that is used again after a day must not replace the first queue: %s", a.body)
		}
		must[protocol.VersionOK](t, put("", "put_pool", `{"name":"Second"}`))
		if a := put("", "put_queue", `{"name":"Returns"}`); a.code() != protocol.Invalid || a.detail("field") != "pool" {
			t.Errorf("a new queue without a pool, of which there are two: %s", a.body)
		}
		must[protocol.VersionOK](t, put("", "put_queue", `{"id":"`+first.ID+`","name":"Shop"}`))
		queue, _ := id.Parse(id.Queue, first.ID)
		if c := r.backend.Config(); c.Queue(queue).GetName() != "Shop" || c.PoolOf(queue) != gatewaytest.Pool || len(c.Queues) != 2 {
			t.Errorf("the queues are %v", c.Queues)
		}
		for cmd, body := range map[string]string{
			"put_inbox": `{"name":"Sales","style":"live","queue":"` + first.ID + `"}`, "put_agent": `{"name":"Di","login":"di","role":"agent"}`,
			"put_label": `{"name":"VIP"}`, "put_attribute": `{"key":"plan","name":"Plan","type":"text","subject":"contact"}`,
		} {
			ok := must[protocol.VersionOK](t, put("", cmd, body))
			if config := r.call(bot, "config", protocol.Empty{}).body; ok.ID == "" || !bytes.Contains(config, []byte(ok.ID)) {
				t.Errorf("%s answers %+v, which the configuration lacks", cmd, ok)
			}
		}
	})
}

// A customer's record knows the key of each start. Another caller, or the same one a day later, must still get a ticket.
func TestAnIdempotencyKeyIsOfOneCallerAndOneDay(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRig(t)
		_, shop := r.program(t, protocol.CreateAPIKey{Name: "Shop", Role: "agent"})
		_, billing := r.program(t, protocol.CreateAPIKey{Name: "Billing", Role: "agent"})
		ticket := func(bot, text string) string {
			return must[protocol.StartOK](t, r.callKey(bot, "order-4711", "ticket", protocol.Ticket{Email: "cy@example.org", Subject: "Order", Text: text})).Conv
		}
		first := ticket(shop, "Late")
		if ticket(billing, "Unpaid") == first {
			t.Error("another program gets the first ticket")
		}
		time.Sleep(23 * time.Hour)
		if ticket(shop, "Late") != first {
			t.Error("a repetition gets another ticket")
		}
		time.Sleep(2 * time.Hour)
		if ticket(shop, "Lost") == first {
			t.Error("a new request on the next day gets the first ticket")
		}
	})
}

func TestOnlyThePermissionToReadShowsMessages(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRig(t)
		conv, contact := id.Format(id.Conversation, r.backend.Begin(id.ID{1: 9}, "Cy", "Hello")), id.Format(id.Contact, id.ID{1: 9})
		for reads, permissions := range map[bool][]string{false: nil, true: {"conversation.read"}} {
			_, bot := r.program(t, protocol.CreateAPIKey{Name: "Script", Role: "agent", Permissions: append(permissions, "contact.read", "conversation.reply")})
			if a := r.call(bot, "card", protocol.OfContact{Contact: contact}); a.status != http.StatusOK || bytes.Contains(a.body, []byte("Hello")) != reads {
				t.Errorf("the card with %v: %s", permissions, a.body)
			}
			for to, allowed := range map[string]bool{"": true, "customer": true, "agent": true, "script@example.org": reads} {
				if a := r.call(bot, "transcript", protocol.Transcript{Conv: conv, To: to}); (a.detail("permission") == nil) != allowed {
					t.Errorf("a transcript to %q with %v: %s", to, permissions, a.body)
				}
			}
		}
	})
}

// The members and the fallback of a queue decide who sees its conversations.
func TestAnAdministratorsKeyChangesItsQueuesOnly(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRig(t)
		support, ana := id.Format(id.Queue, gatewaytest.Queue), id.Format(id.Agent, gatewaytest.Ana)
		sales := must[protocol.VersionOK](t, r.call(r.as(service.Administrator), "put_queue", protocol.PutQueue{Queue: protocol.Queue{Name: "Sales"}})).ID
		_, bot := r.program(t, protocol.CreateAPIKey{Name: "Roster", Role: "administrator", Permissions: []string{"queue.manage"}, Queues: []string{sales}})
		for queue, want := range map[string]string{sales: "", support: protocol.Forbidden} {
			for cmd, body := range map[string]any{
				"put_queue":  protocol.PutQueue{Queue: protocol.Queue{ID: queue, Name: "Shop"}},
				"put_member": protocol.PutMember{Queue: queue, Agent: ana},
				"shut_queue": protocol.ShutQueue{Queue: queue},
			} {
				if a := r.call(bot, cmd, body); a.code() != want {
					t.Errorf("%s: %s, want %q", cmd, a.body, want)
				}
			}
		}
	})
}

func TestATicketWithoutAnInboxGoesToAQueueOfTheKey(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRig(t)
		admin := r.as(service.Administrator)
		sales := must[protocol.VersionOK](t, r.call(admin, "put_queue", protocol.PutQueue{Queue: protocol.Queue{Name: "Sales"}})).ID
		must[protocol.VersionOK](t, r.call(admin, "put_inbox", []byte(`{"name":"Sales","style":"live","queue":"`+sales+`"}`)))
		for _, queue := range []string{sales, id.Format(id.Queue, gatewaytest.Queue)} {
			_, bot := r.program(t, protocol.CreateAPIKey{Name: "Script", Role: "agent", Queues: []string{queue}})
			must[protocol.StartOK](t, r.call(bot, "ticket", protocol.Ticket{Email: "cy@example.org", Subject: "Offer", Text: "Has asked"}))
		}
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

func TestAnAgentStillOwesTheReplyAfterAProgram(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRig(t)
		_, bot := r.program(t, protocol.CreateAPIKey{Name: "Greeter", Role: "agent"})
		conv := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello"})).Conv
		unanswered := func() int64 {
			return must[protocol.RowOK](t, r.call(bot, "view", protocol.OfConv{Conv: conv})).Row.UnansweredSince
		}
		asked := time.Now().UnixMilli()
		time.Sleep(time.Second)
		must[protocol.SendOK](t, r.call(bot, "send", protocol.Send{Conv: conv, Text: "An agent will be with you soon."}))
		if since := unanswered(); since != asked {
			t.Errorf("unanswered since %d, want %d", since, asked)
		}
		must[protocol.ResolveOK](t, r.call(bot, "resolve", protocol.Resolve{Conv: conv}))
		if public := r.call(visitor(1), "history", protocol.History{Conv: conv}).body; bytes.Count(public, []byte(`"program":`)) != 2 {
			t.Errorf("the customer is not told that the program wrote and resolved: %s", public)
		}
		time.Sleep(time.Second)
		must[protocol.SendOK](t, r.call(visitor(1), "send", protocol.Send{Conv: conv, Text: "One more thing"}))
		if since := unanswered(); since != time.Now().UnixMilli() {
			t.Errorf("after the resolution, unanswered since %d and not since the new message", since)
		}
	})
}

func TestErrorsNameTheMistakesOfScripts(t *testing.T) {
	bubble(t, func(t *testing.T) {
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
