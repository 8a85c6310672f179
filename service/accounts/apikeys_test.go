package accounts_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/org"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

func TestAProgramWorksWithoutOwningTheConversation(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		key, bot := r.Program(protocol.CreateAPIKey{Name: "Order desk", Role: "agent"})
		admin, want := r.As(service.Administrator), protocol.Named{ID: key, Name: "Order desk"}
		Do[protocol.VersionOK](admin, "put_label", protocol.PutLabel{Name: "Late"})
		conv := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Where is my parcel?"}).Conv
		if rows := Do[protocol.ListOK](bot, "list", protocol.List{}).Rows; len(rows) != 1 || rows[0].Conv != conv {
			t.Fatalf("the program lists %+v", rows)
		}
		Do[protocol.Empty](bot, "label", protocol.Relabel{Conv: conv, Add: []string{"Late"}})
		Do[protocol.SendOK](bot, "note", protocol.Send{Conv: conv, Text: "secret"})
		Do[protocol.SendOK](bot, "send", protocol.Send{Conv: conv, Text: "On Monday."})
		row := Do[protocol.RowOK](bot, "view", protocol.OfConv{Conv: conv}).Row
		if l := row.Last; row.Status != "new" || row.Owner != nil || len(row.Labels) != 1 || l.From != "system" || l.By != nil || *l.Program != want {
			t.Errorf("after the answer: %+v, last %+v", row, l)
		}
		r.Node.Connect(gatewaytest.Ana)
		Do[protocol.Empty](bot, "assign", protocol.Assign{Conv: conv, Agent: id.Format(id.Agent, gatewaytest.Ana)})
		Do[protocol.SendOK](bot, "send", protocol.Send{Conv: conv, Text: "Ana helps you."})
		Do[protocol.ResolveOK](bot, "resolve", protocol.Resolve{Conv: conv, AfterMS: 1000})
		r.Pass(2 * time.Second)
		if a := bot.Call("send", protocol.Send{Conv: conv, Text: "Too late"}); a.Code() != "conversation_ended" {
			t.Errorf("a message after the end: %s", a.Body)
		}

		var byProgram []string
		for _, e := range Do[struct{ Events []protocol.Event }](admin, "history", protocol.History{Conv: conv}).Events {
			if e.By != nil && e.By.Program != nil && e.By.Kind == "system" && *e.By.Program == want {
				byProgram = append(byProgram, e.Ev)
			}
		}
		for _, ev := range []string{"labelled", "assigned", "resolved"} {
			if !slices.Contains(byProgram, ev) {
				t.Errorf("the timeline names the program in %v, and not in %s", byProgram, ev)
			}
		}
		public := string(r.Visitor(1).Call("history", protocol.History{Conv: conv}).Body)
		from := `"from":{"kind":"system","id":"` + key + `","name":"Order desk","program":{"id":"` + key + `","name":"Order desk"}},"text":"On Monday."`
		if !strings.Contains(public, from) || strings.Contains(public, "secret") {
			t.Errorf("the customer reads %s", public)
		}
		var did []string
		for _, e := range Do[protocol.AuditOK](admin, "audit", protocol.Audit{Who: key}).Entries {
			did = append(did, fmt.Sprint(e.By.Kind, " ", e.By.Program.Name, " ", e.Did))
		}
		if want := []string{"system Order desk resolved", "system Order desk assigned"}; !slices.Equal(did, want) {
			t.Errorf("the audit log has %q, want %q", did, want)
		}

		Do[protocol.Empty](bot, "reopen", protocol.OfConv{Conv: conv})
		synctest.Wait()
		if row := Do[protocol.RowOK](bot, "view", protocol.OfConv{Conv: conv}).Row; row.Status == "resolved" || row.Owner != nil && row.Owner.ID == key {
			t.Errorf("after reopening: %+v", row)
		}
	})
}

func TestAKeyFromCreationToRevocation(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		admin, body := r.As(service.Administrator), protocol.CreateAPIKey{Name: "Script", Role: "agent", Until: time.Now().Add(time.Hour).UnixMilli()}
		created := Must[protocol.CreateAPIKeyOK](t, admin.CallKey("deploy 7", "create_api_key", body))
		if again := Must[protocol.CreateAPIKeyOK](t, admin.CallKey("deploy 7", "create_api_key", body)); again != created {
			t.Errorf("a repetition gives %+v after %+v", again, created)
		}
		if a := admin.CallKey("deploy 7", "create_api_key", protocol.CreateAPIKey{Name: "Script", Role: "administrator"}); a.Code() != protocol.KeyReused {
			t.Errorf("the same idempotency key with another body: %s", a.Body)
		}
		events, err := r.Node.History(t.Context(), actors.History{Target: org.Self, Limit: 100})
		if err != nil {
			t.Fatal(err)
		}
		last := events[len(events)-1]
		stored, _ := event.Encode(&last)
		seed, _ := (&service.Env{Backend: r.Node}).ParseKey(&service.Caller{ID: last.By.ID}, "deploy 7")
		if bytes.Contains(stored, []byte(created.Token[36:])) || last.Key == seed {
			t.Error("the log has the token, or the key from which it is derived")
		}
		if e := Do[protocol.AuditOK](admin, "audit", protocol.Audit{Kind: "rights"}).Entries[0]; gatewaytest.AuditLine(e) !=
			fmt.Sprintf(`rights Adam api_key "Script" new=true role:<nil>>agent until:<nil>>%v token:<nil>><nil>secret`, float64(body.Until)) {
			t.Errorf("the audit log has %s", gatewaytest.AuditLine(e))
		}

		other := r.NewApp(r.Node)
		lastUse := func(at *App) int64 {
			synctest.Wait()
			return Do[protocol.APIKeysOK](admin.At(at), "api_keys", protocol.Empty{}).Keys[0].LastUsedAt
		}
		if at := lastUse(r.App); at != 0 {
			t.Errorf("a new key was used at %d", at)
		}
		bot, first := r.WithToken(created.Token), time.Now().UnixMilli()
		Do[protocol.ConfigOK](bot, "config", protocol.Empty{})
		r.Pass(time.Minute)
		Do[protocol.ConfigOK](bot, "config", protocol.Empty{})
		here, there := lastUse(r.App), lastUse(other)
		if here != time.Now().UnixMilli() || there < first || there >= here {
			t.Errorf("used at %d and now; the gateways say %d and %d", first, here, there)
		}

		refused := func(token string, reason any) {
			t.Helper()
			if a := r.WithToken(token).At(other).Call("config", protocol.Empty{}); a.Code() != protocol.NotSignedIn || a.Detail("reason") != reason {
				t.Errorf("want the reason %v: %s", reason, a.Body)
			}
		}
		refused(created.Token[:len(created.Token)-1], nil)
		refused("pak_", nil)
		r.Skip(time.Hour)
		refused(created.Token, "expired")
		for range 2 {
			Do[protocol.Empty](admin, "revoke_api_key", protocol.OfAPIKey{ID: created.ID})
		}
		refused(created.Token, "revoked")
		if keys := Do[protocol.APIKeysOK](admin, "api_keys", protocol.Empty{}).Keys; len(keys) != 0 {
			t.Errorf("revoked and listed: %+v", keys)
		}
		r.Skip(25 * time.Hour)
		if a := r.As(service.Administrator).CallKey("deploy 7", "create_api_key", protocol.CreateAPIKey{Name: "Script", Role: "agent"}); a.Code() != protocol.KeyReused {
			t.Errorf("the idempotency key of a revoked key, a day later: %s", a.Body)
		}
		refused(created.Token, "revoked")
	})
}

func TestAKeyHasNoMoreThanItsCreator(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		queue, until := id.Format(id.Queue, gatewaytest.Queue), time.Now().Add(time.Hour).UnixMilli()
		sales := Do[protocol.VersionOK](r.As(service.Administrator), "put_queue", protocol.PutQueue{Name: "Sales"}).ID
		_, creator := r.Program(protocol.CreateAPIKey{Name: "Deployment", Role: "administrator", Permissions: []string{"api_key.manage", "conversation.read"}, Queues: []string{queue}, Until: until})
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
			if a := creator.Call("create_api_key", body); a.Code() != test.code || !strings.Contains(string(a.Body), test.says) {
				t.Errorf("%s: %s", test.name, a.Body)
			}
		}
	})
}

// A customer's record knows the key of each start. Another caller, or the same one a day later, must still get a ticket.
func TestAnIdempotencyKeyIsOfOneCallerAndOneDay(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		_, shop := r.Program(protocol.CreateAPIKey{Name: "Shop", Role: "agent"})
		_, billing := r.Program(protocol.CreateAPIKey{Name: "Billing", Role: "agent"})
		ticket := func(bot *Client, text string) string {
			return Must[protocol.StartOK](t, bot.CallKey("order-4711", "ticket", protocol.Ticket{Email: "cy@example.org", Subject: "Order", Text: text})).Conv
		}
		first := ticket(shop, "Late")
		if ticket(billing, "Unpaid") == first {
			t.Error("another program gets the first ticket")
		}
		r.Skip(23 * time.Hour)
		if ticket(shop, "Late") != first {
			t.Error("a repetition gets another ticket")
		}
		r.Skip(2 * time.Hour)
		if ticket(shop, "Lost") == first {
			t.Error("a new request on the next day gets the first ticket")
		}
	})
}

func TestOnlyThePermissionToReadShowsMessages(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		conv, contact := id.Format(id.Conversation, r.Node.Begin(id.ID{1: 9}, "Cy", "Hello")), id.Format(id.Contact, id.ID{1: 9})
		for reads, permissions := range map[bool][]string{false: nil, true: {"conversation.read"}} {
			_, bot := r.Program(protocol.CreateAPIKey{Name: "Script", Role: "agent", Permissions: append(permissions, "contact.read", "conversation.reply")})
			if a := bot.Call("card", protocol.OfContact{Contact: contact}); a.Error != nil || bytes.Contains(a.Body, []byte("Hello")) != reads {
				t.Errorf("the card with %v: %s", permissions, a.Body)
			}
			for to, allowed := range map[string]bool{"": true, "customer": true, "agent": true, "script@example.org": reads} {
				if a := bot.Call("transcript", protocol.Transcript{Conv: conv, To: to}); (a.Detail("permission") == nil) != allowed {
					t.Errorf("a transcript to %q with %v: %s", to, permissions, a.Body)
				}
			}
		}
	})
}

// The members and the fallback of a queue decide who sees its conversations.
func TestAnAdministratorsKeyChangesItsQueuesOnly(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		support, ana := id.Format(id.Queue, gatewaytest.Queue), id.Format(id.Agent, gatewaytest.Ana)
		sales := Do[protocol.VersionOK](r.As(service.Administrator), "put_queue", protocol.PutQueue{Name: "Sales"}).ID
		_, bot := r.Program(protocol.CreateAPIKey{Name: "Roster", Role: "administrator", Permissions: []string{"queue.manage"}, Queues: []string{sales}})
		for queue, want := range map[string]string{sales: "", support: protocol.Forbidden} {
			for cmd, body := range map[string]any{
				"put_queue":  protocol.PutQueue{Queue: protocol.Queue{ID: queue, Name: "Shop"}},
				"put_member": protocol.PutMember{Queue: queue, Agent: ana},
				"shut_queue": protocol.ShutQueue{Queue: queue},
			} {
				if a := bot.Call(cmd, body); a.Code() != want {
					t.Errorf("%s: %s, want %q", cmd, a.Body, want)
				}
			}
		}
	})
}

func TestATicketWithoutAnInboxGoesToAQueueOfTheKey(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		admin := r.As(service.Administrator)
		sales := Do[protocol.VersionOK](admin, "put_queue", protocol.PutQueue{Name: "Sales"}).ID
		Do[protocol.VersionOK](admin, "put_inbox", []byte(`{"name":"Sales","style":"live","queue":"`+sales+`"}`))
		for _, queue := range []string{sales, id.Format(id.Queue, gatewaytest.Queue)} {
			_, bot := r.Program(protocol.CreateAPIKey{Name: "Script", Role: "agent", Queues: []string{queue}})
			Do[protocol.StartOK](bot, "ticket", protocol.Ticket{Email: "cy@example.org", Subject: "Offer", Text: "Has asked"})
		}
	})
}

func TestAnAgentStillOwesTheReplyAfterAProgram(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		_, bot := r.Program(protocol.CreateAPIKey{Name: "Greeter", Role: "agent"})
		conv := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello"}).Conv
		unanswered := func() int64 {
			return Do[protocol.RowOK](bot, "view", protocol.OfConv{Conv: conv}).Row.UnansweredSince
		}
		asked := time.Now().UnixMilli()
		r.Pass(time.Second)
		Do[protocol.SendOK](bot, "send", protocol.Send{Conv: conv, Text: "An agent will be with you soon."})
		if since := unanswered(); since != asked {
			t.Errorf("unanswered since %d, want %d", since, asked)
		}
		Do[protocol.ResolveOK](bot, "resolve", protocol.Resolve{Conv: conv})
		if public := r.Visitor(1).Call("history", protocol.History{Conv: conv}).Body; bytes.Count(public, []byte(`"program":`)) != 2 {
			t.Errorf("the customer is not told that the program wrote and resolved: %s", public)
		}
		r.Pass(time.Second)
		Do[protocol.SendOK](r.Visitor(1), "send", protocol.Send{Conv: conv, Text: "One more thing"})
		if since := unanswered(); since != time.Now().UnixMilli() {
			t.Errorf("after the resolution, unanswered since %d and not since the new message", since)
		}
	})
}
