package moving_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/cmd/parley/internal/moving"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
	"parley/node/nodetest"
)

func TestAnExportSurvivesTheRoundTrip(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		a, b := newRig(t), newOtherRig(t)
		label := ask[protocol.VersionOK](a, "put_label", object{"name": "Refund", "color": "red"}).ID
		ask[any](a, "put_attribute", object{"key": "orders", "name": "Orders", "type": "number", "subject": "contact"})
		ask[any](a, "put_answer", object{"short": "hi", "text": "Hello", "scope": "everyone", "actions": []object{{"do": "add_label", "value": label}}})
		ask[any](a, "put_article", object{"title": "Returns", "text": "Within 30 days.", "inbox": id.Format(id.Inbox, gatewaytest.Inbox)})
		a.node.Connect(gatewaytest.Ana)
		cy := id.ID{1: 9}
		c := a.node.Begin(cy, "Cy", "My <tent> leaks")
		name := id.Format(id.Conversation, c)
		ask[any](a, "label", object{"conv": name, "add": []string{label}})
		ask[any](a, "set_attributes", object{"contact": id.Format(id.Contact, cy), "values": object{"orders": 3}})
		a.node.Assign(c, gatewaytest.Ana)
		a.node.Answer(gatewaytest.Ana, c, "Sorry")
		a.node.Note(gatewaytest.Ana, c, "Ask @"+id.Format(id.Agent, gatewaytest.Bo))
		ask[any](a, "delete_message", object{"conv": name, "seq": a.node.Write(c, "my password")})
		ask[any](a, "resolve", object{"conv": name})
		a.node.Converse(event.Customer(cy), c, &conv.Command{Body: &conv.Command_Rate{Rate: &conv.Rate{Score: 3, Comment: "Quick"}}})
		a.node.Begin(id.ID{1: 10}, "Di", "Still waiting")
		ask[any](a, "delete", object{"conv": id.Format(id.Conversation, a.node.Begin(id.ID{1: 11}, "Ed", "Cheap pills"))})
		ask[any](a, "put_label", object{"id": ask[protocol.VersionOK](a, "put_label", object{"name": "Old"}).ID, "name": "Old", "archived": true})
		a.imports(history{pastChat("fay", day)})
		a.imports(customers([]protocol.ArchivedCustomer{{ID: "gil", Name: "Gil", Email: "gil@example.org", Labels: []string{"Lead"}}}))
		inbox, queue := id.Format(id.Inbox, gatewaytest.Inbox), id.Format(id.Queue, gatewaytest.Queue)
		telegram := ask[protocol.VersionOK](a, "put_inbox", object{"name": "Telegram", "style": "messaging", "queue": queue}).ID
		trainee := object{"name": "Trainee", "base": "agent", "scope": "own"}
		trainee["id"] = ask[protocol.VersionOK](a, "put_role", trainee).ID
		ask[any](a, "put_agent", object{"name": "Ida", "login": "ida", "role": "agent", "custom_role": trainee["id"]})
		trainee["archived"] = true
		ask[any](a, "put_role", trainee)
		ask[any](a, "put_role", object{"id": id.Format(id.Role, centre.FallbackRole), "name": "No permissions", "base": "agent", "scope": "own"})
		ask[any](a, "put_webhook", object{"url": "https://crm.test/events", "events": []string{"message.created"}})
		ask[any](a, "put_channel", object{"inbox": telegram, "kind": "api", "url": "https://connector.test/"})
		ask[any](a, "put_panel", object{"name": "Orders", "url": "https://crm.test/panel", "inboxes": []string{inbox}})
		ask[any](a, "put_sign_in", object{"issuer": "https://sso.test", "client_id": "parley", "client_secret": "of the client",
			"mappings": []object{{"group": "support", "queues": []string{queue}}}})

		folder, first := a.export()
		has(t, first, "My <tent> leaks", "Ask @Bo", `"orders":3`, `"comment":"Quick"`, `"value":"Refund"`, "Within 30 days.", "name: Old", "order.txt")
		has(t, first, "gil@example.org", "crm.test/events", `"inbox":"Telegram","kind":"api"`, `"inboxes":["Shop"]`, `"group":"support","queues":["Support"]`)
		lacks(t, first, "my password", "Cheap pills", "of the client", "whsec_")
		has(t, fmt.Sprint(ask[any](a, "audit", object{})), "all-conversations.json")

		empty := b.exported()
		out, err := b.tryImport(folder, moving.Options{DryRun: true})
		must(t, err)
		has(t, out, "conversations: 3 created", `+ label "Refund"`, "agents: 1 created", "inboxes: 1 created")
		equal(t, b.exported(), empty)

		b.imports(folder, out, "conversations: 3 created\n", "files: 1 created", "problems: 0")
		equal(t, b.exported(), first)
		equal(t, b.node.Config().Roles[centre.FallbackRole].GetName(), "No permissions")
		for _, r := range []*rig{a, b} {
			r.imports(folder, "The settings are not applied", "conversations: 3 unchanged", "articles: 1 unchanged", "canned responses: 1 unchanged")
			equal(t, r.exported(), first)
		}
	})
}

func TestACannedResponseKeepsTheChoicesThatStillExist(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		a, b := newRig(t), newOtherRig(t)
		reason := object{"key": "reason", "name": "Reason", "type": "choice", "subject": "conversation", "choices": []string{"Late", "=1+1"}}
		reason["id"] = ask[protocol.VersionOK](a, "put_attribute", reason).ID
		for short, value := range map[string]string{"late": "reason=Late", "sum": "reason==1+1"} {
			actions := []object{{"do": "set_attribute", "value": value}}
			ask[any](a, "put_answer", object{"short": short, "text": "Sorry", "scope": "everyone", "actions": actions})
		}
		reason["choices"] = []string{"Delayed", "=1+1"}
		ask[any](a, "put_attribute", reason)

		folder, _ := a.export()
		b.imports(folder, "canned responses: 2 created", `"late" no longer sets "reason=Late"`, "problems: 1")
		has(t, b.exported(), `"value":"reason==1+1"`)
	})
}

func TestSettingsThatCannotWorkHereAreReported(t *testing.T) {
	bot := httptest.NewServer(http.NotFoundHandler()) // on loopback, as that of the demo
	defer bot.Close()
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		ready := time.Now().Add(5 * time.Second) // the lists of a new centre are partial at first
		r.API = func(ctx context.Context, command string, body, ok any) error {
			if list, is := ok.(*protocol.ListOK); is && time.Now().Before(ready) {
				list.Partial = true
				return nil
			}
			return r.send(ctx, command, body, ok)
		}
		r.imports(recordList{
			{Settings: "bots: [{name: Robin, url: '" + bot.URL + "'}]\ninboxes: [{name: Bot, style: live, queue: Support, bot: Robin}]"},
			{Integrations: &moving.Integrations{Channels: []protocol.PutChannel{{Inbox: "Bot", Name: "Phone", WhatsApp: &protocol.PutWhatsApp{}}}}},
			{SignIn: &protocol.SignInSettings{Issuer: "https://sso.test", ClientID: "parley", Enabled: true, Required: true}},
		}, `"Robin" is disabled`, `"Phone" is left out`, "single sign-on is turned off", "inboxes: 1 created", "problems: 3")
		has(t, r.exported(), "bot: Robin", `{"sign_in":{"issuer":"https://sso.test","client_id":"parley"}}`)
	})
}

func TestACustomerWithoutConversationsIsFoundAndErased(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		r.imports(recordList{{Inbox: "Masks cards"}})
		all := customers([]protocol.ArchivedCustomer{{ID: "gil", Name: "Gil 4242 4242 4242 4242", Email: "gil@example.org"}, {ID: "nobody", Name: "No address"}, {}})
		r.imports(all, "customers: 1 created, 2 refused", "customer nobody: nobody could find")
		r.imports(all, "customers: 2 refused, 1 unchanged")
		search := protocol.FindContacts{Query: "Gil@example.org"}
		gil := protocol.OfContact{Contact: ask[protocol.ContactsOK](r, "contacts", search).Contacts[0].Contact}
		equal(t, ask[protocol.CardOK](r, "card", gil).Contact.Name, "Gil ▇▇▇▇ ▇▇▇▇ ▇▇▇▇ 4242")

		agent := *r
		agent.Token = r.node.Token(gatewaytest.Ana, 0, time.Hour)
		equal(t, ask[protocol.ContactsOK](&agent, "contacts", search).Contacts, "[]")
		has(t, fmt.Sprint(agent.send(t.Context(), "card", gil, &object{})), "not_found")

		limited := *r
		key := object{"name": "Some", "role": "administrator", "queues": []string{id.Format(id.Queue, gatewaytest.Queue)}}
		limited.Token = ask[struct{ Token string }](r, "create_api_key", key).Token
		for _, command := range []string{"card", "export_contact", "erase"} {
			has(t, fmt.Sprint(command, limited.send(t.Context(), command, gil, &object{})), "not_found")
		}

		ask[any](r, "erase", gil)
		r.imports(all, "customers: 1 erased")
		equal(t, ask[protocol.ContactsOK](r, "contacts", search).Contacts, "[]")
		lacks(t, r.exported(), "gil@")
	})
}

func TestListsTellMessagesWithTheSameTimeApart(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, c := newRig(t), pastChat("hal", day)
		c.Events = append(c.Events, c.Events[3])
		c.Events[4].Text = "Goodbye"
		r.imports(history{c})
		for i, want := range []string{"Goodbye", "▇▇odbye"} {
			ask[any](r, "redact_message", object{"conv": r.rows()[0].Conv, "seq": 5 + i, "ranges": []object{{"start": 0, "end": 2}}})
			equal(t, r.rows()[0].Last.Text, want)
		}
	})
}

func TestAnIncompleteExportWritesNothing(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		a, b := newRig(t), newRig(t)
		a.imports(history{pastChat("fay", day)})
		folder, records := a.export()
		must(t, os.RemoveAll(filepath.Join(string(folder), "files")))
		lines := strings.SplitAfter(records, "\n")
		for content, want := range map[string]string{
			"": "cut off", records[:len(records)-60]: "cut off", lines[0] + lines[1] + lines[2]: "cut off", lines[0] + lines[2] + lines[len(lines)-2]: "has 2 records",
			`{"export":{"format":2}}`: "no export in format 1", records: "only 0 of its 1 files",
		} {
			must(t, os.WriteFile(filepath.Join(string(folder), "centre.ndjson"), []byte(content), 0o600))
			_, err := b.tryImport(folder, moving.Options{})
			has(t, fmt.Sprint(err), want)
		}
		equal(t, len(b.rows()), 0)
	})
}

func TestImportedHistoryCountsAndStartsNothing(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		ask[any](r, "put_rule", protocol.Rule{Name: "Note", On: "started", Actions: []protocol.Action{{Do: "note", Value: "by a rule"}}})
		cursor := ask[protocol.EventsOK](r, "events", protocol.ReadEvents{After: protocol.AfterNow}).Cursor
		waiting := pastChat("wes", time.Hour)
		waiting.Events, waiting.EndedAt = waiting.Events[:2], 0
		h := history{waiting}
		for n := range 24 {
			h = append(h, pastChat(fmt.Sprint("c", n), day+time.Duration(n)*8*time.Hour))
		}
		r.imports(h, "conversations: 25 created\n")

		equal(t, ask[object](r, "events", protocol.ReadEvents{After: cursor})["events"], "[]")
		equal(t, ask[protocol.SearchOK](r, "search", protocol.Search{Query: "tent"}).Total, 25)
		equal(t, ask[protocol.SearchOK](r, "search", protocol.Search{Query: "rule"}).Total, 0)
		since, until := time.Now().Add(-10*day).UnixMilli(), time.Now().Add(-2*time.Hour).UnixMilli()
		waits := ask[protocol.ReportOK](r, "report", protocol.Report{Metric: "waiting", Since: since, Until: until}).Rows[0]
		equal(t, []any{waits.Count, waits.MeanMS}, "[24 20000]")
		equal(t, ask[protocol.StaffingOK](r, "staffing", protocol.Staffing{Queue: id.Format(id.Queue, gatewaytest.Queue)}).HandleMS, 100_000)
		replay := ask[protocol.WhatIfOK](r, "what_if", protocol.WhatIf{Since: since, Until: until}).Total
		equal(t, []int{replay.Actual.Answered, replay.Unchanged.Answered}, "[24 24]")

		// An agent takes over the open one, and later imports leave it alone.
		open := r.rows()[0]
		equal(t, []any{open.Status, ask[protocol.RowOK](r, "view", protocol.OfConv{Conv: open.Conv}).Row.Unreachable}, "[on_hold true]")
		c, _ := id.Parse(id.Conversation, open.Conv)
		r.node.Connect(gatewaytest.Bo)
		r.node.Converse(event.Agent(gatewaytest.Bo), c, &conv.Command{Body: &conv.Command_Reopen{Reopen: &conv.Reopen{}}})
		r.node.Answer(gatewaytest.Bo, c, "Here I am")
		waiting.EndedAt = waiting.StartedAt + 1
		r.imports(history{waiting}, "conversations: 1 continued")
		equal(t, r.rows()[0].Status, "open")
	})
}

// The stream finds a time by a binary search in the log, in which imported events must not count as old.
func TestAnImportHidesNoEventFromTheStream(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		began := time.Now()
		r.imports(history{pastChat("fay", 30*day), pastChat("fay", 31*day), pastChat("fay", 32*day)})
		card, _ := id.Parse(id.Contact, r.rows()[0].Contact)
		shard := id.ShardOf(id.Contact, card, r.node.Shards())
		got, err := r.node.Feed.IndexBefore(shard, began.Add(-day))
		must(t, err)
		want, err := r.node.Feed.IndexBefore(shard, began.Add(-100*day))
		must(t, err)
		equal(t, got, want)
	})
}

func TestWhatWasErasedDoesNotComeBack(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		h := history{pastChat("alma", day), pastChat("boris", 2*day), pastChat("carla", 3*day), pastChat("dario", 40*day)}
		r.imports(h)
		rows := r.rows()
		ask[any](r, "erase", protocol.Erase{Conv: rows[0].Conv})
		ask[any](r, "erase", protocol.Erase{Contact: rows[1].Contact})
		ask[any](r, "put_inbox", object{"id": id.Format(id.Inbox, gatewaytest.Inbox), "name": "Shop", "style": "live", "queue": id.Format(id.Queue, gatewaytest.Queue), "retention_days": 30})
		_, err := r.node.Eraser.EraseExpired(t.Context())
		must(t, err)

		h[0].Events = append(h[0].Events, protocol.ArchivedEvent{Type: "message", At: h[0].EndedAt, By: "customer", Text: "alma again"})
		out, err := r.tryImport(append(h, pastChat("boris", 4*day), pastChat("edith", 50*day)), moving.Options{})
		must(t, err)
		has(t, out, "conversation alma24h0m0s: it is left out", "conversations: 4 erased, 1 expired, 1 unchanged\nproblems: 4\n")
		equal(t, ask[protocol.SearchOK](r, "search", protocol.Search{Query: "tent"}).Total, 1)
		var stored strings.Builder
		for _, row := range rows {
			for kind, name := range map[id.Kind]string{id.Conversation: row.Conv, id.Contact: row.Contact} {
				i, _ := id.Parse(kind, name)
				events, err := r.node.History(t.Context(), actors.History{Target: id.Ref{Kind: kind, ID: i}, Limit: 100})
				must(t, err)
				fmt.Fprint(&stored, events)
			}
		}
		has(t, stored.String(), "tent of carla")
		lacks(t, stored.String(), "alma", "boris", "dario")
	})
}

func TestAnImportMasksCardNumbers(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		const card = "4242 4242 4242 4242"
		r, c := newRig(t), pastChat("gus", day)
		c.Inbox, c.Customer.Name, c.Subject = "Old shop", "Gus "+card, strings.Repeat("x", 185)+" "+card
		c.Events[0].Text = strings.Repeat("word ", 1998) + card // the limit of a message is within the number
		c.Events[3].Quoted, c.Events[3].OriginalText, c.Topic, c.Language, c.Consent = card, card, card, card, card
		c.Events[0].Files[0].Name, c.Customer.Ban = card+".txt", &protocol.ArchivedBan{Reason: card}
		r.imports(history{c}, "conversations: 1 created")
		records := r.exported()
		lacks(t, records, "4242 4242")
		has(t, records, `"text":"word ▇▇▇▇ ▇▇▇▇ ▇▇▇▇ 4242"`)
	})
}

func TestAnImportMasksIBANs(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		const iban = "GB82 WEST 1234 5698 7654 32"
		r, c := newRig(t), pastChat("gus", day)
		ask[any](r, "put_inbox", object{"name": "Bank", "style": "live", "queue": id.Format(id.Queue, gatewaytest.Queue), "redact": []string{"iban"}})
		c.Inbox, c.Events[0].Text = "Bank", strings.Repeat("word ", 1990)+iban+"\n"+strings.Repeat("word ", 20)
		c.Events[3].Text = strings.Repeat("word ", 1998) + iban
		r.imports(history{c}, "conversations: 1 created")
		r.imports(customers([]protocol.ArchivedCustomer{{ID: "gil", Name: "Gil " + iban, Email: "gil@example.org"}}), "customers: 1 created")
		lacks(t, r.exported(), "1234 5698")
	})
}

func TestALaterImportKeepsWhatWasMaskedAndReopens(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, c := newRig(t), pastChat("hal", day)
		r.imports(history{c})
		ask[any](r, "redact_message", object{"conv": r.rows()[0].Conv, "seq": 2, "ranges": []object{{"start": 13, "end": 17}}})
		c.EndedAt = 0
		r.imports(history{c}, "conversations: 1 updated")
		has(t, r.exported(), "Where is the ▇▇▇▇ of hal?")
		equal(t, r.rows()[0].Status, "on_hold")
	})
}

func TestALongConversationContinuesAfterAnInterruption(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, c, messages := newRig(t), pastChat("fay", day), testlevel.Size(700, 50_000)
		c.Events = append(c.Events, protocol.ArchivedEvent{Type: "bot_assigned", At: c.EndedAt, By: "system", Bot: "Robin"}) // whose time is long over
		for n := range messages {
			text := fmt.Sprint("line ", n, strings.Repeat("-", 2_000_000/messages)) // more than a page of an export
			c.Events = append(c.Events, protocol.ArchivedEvent{Type: "message", At: c.EndedAt, By: "customer", Text: text})
		}
		c.Events = append(c.Events, protocol.ArchivedEvent{Type: "note", At: c.EndedAt, By: "system", Text: strings.Repeat("ż", 25_000)})
		errLost, requests := errors.New("the answer is lost"), 0
		r.API = func(ctx context.Context, command string, body, ok any) error {
			err := r.send(ctx, command, body, ok)
			if command == "lock_import" {
				return err
			}
			if requests++; requests >= 10 {
				return errLost
			}
			return err
		}
		_, err := r.tryImport(history{c}, moving.Options{})
		equal(t, err, errLost)
		r.API = r.send
		time.Sleep(time.Minute)
		r.imports(history{c}, "conversations: 1 updated", "problems: 0")
		records := r.exported()
		equal(t, []int{strings.Count(records, `"line `), strings.Count(records, "ż"), strings.Count(records, `"inbox":"Shop","queue":"Support"`)}, []int{messages, 25_000, 1})
		equal(t, r.rows()[0].Status, "closed")
	})
}

func TestABadConversationDoesNotStopTheOthers(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		h := history{pastChat("a", -day), pastChat("b", day), pastChat("c", day), pastChat("d", day), pastChat("e", day)}
		h[1].Events[1].Type = "danced"
		h[2].Customer.ID = ""
		h[3].Customer.Email, h[3].Attributes = "nobody", protocol.Values{"plan": "gold"}
		h[4].Events[0].Files[0].Hash = ""
		r.imports(h, "conversations: 2 created, 3 refused", "started_at is missing or not allowed", `unknown type "danced"`, "customer.id",
			"address is left out", `"plan" is left out`, `"order.txt" is left out: The file is empty`)

		limited := object{"name": "Some", "role": "administrator", "queues": []string{id.Format(id.Queue, gatewaytest.Queue)}}
		r.Token = ask[struct{ Token string }](r, "create_api_key", limited).Token
		_, err := r.tryImport(h, moving.Options{})
		has(t, fmt.Sprint(err, r.send(t.Context(), "export_conversations", object{}, &object{})), "centre.import", "centre.export")
	})
}
