package conversations_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

const carrier = "desk@carrier.example"

// sideRig has Ana's ticket of cy@example.org, in an inbox that sends e-mail.
type sideRig struct {
	*Centre
	ana, admin, customer *Client
	conv                 string
	id                   id.ID
}

func withSides(t *testing.T, test func(*testing.T, *sideRig)) {
	t.Helper()
	withSidesAt(t, 0, test)
}

// withSidesAt is withSides at a cluster version; 0 is that of this build.
func withSidesAt(t *testing.T, version uint32, test func(*testing.T, *sideRig)) {
	t.Helper()
	o := gatewaytest.Options{Lists: true, Handlers: gatewaytest.DiscardMail(), ClusterVersion: version}
	RunWith(t, o, func(t *testing.T, c *Centre) {
		r := &sideRig{
			Centre: c, ana: c.As(service.Agent), admin: c.As(service.Administrator), customer: c.Visitor(1),
		}
		Do[any](r.admin, "put_mail", gatewaytest.SendingAccount())
		ticket := protocol.Ticket{Email: "cy@example.org", Subject: "Boots", Text: "Where are they?"}
		r.conv = Do[protocol.StartOK](r.customer, "ticket", ticket).Conv
		r.id, _ = id.Parse(id.Conversation, r.conv)
		c.Node.Connect(gatewaytest.Ana)
		c.Node.Assign(r.id, gatewaytest.Ana)
		test(t, r)
	})
}

// body returns a valid body of forward with some fields replaced.
func (r *sideRig) body(changes map[string]any) map[string]any {
	body := map[string]any{"conv": r.conv, "to": carrier, "subject": "Parcel 7", "text": "Any news?"}
	maps.Copy(body, changes)
	return body
}

func (r *sideRig) setInbox(name string, value any) {
	Do[any](r.admin, "put_inbox", map[string]any{
		"id": id.Format(id.Inbox, gatewaytest.Inbox), "queue": id.Format(id.Queue, gatewaytest.Queue),
		"name": "Shop", "style": "live", name: value,
	})
}

// answer adds an e-mail of the carrier, and returns the conversation that has it.
func (r *sideRig) answer(text string, automatic bool) string {
	svc, ctx := r.App.Channels, r.T.Context()
	target, err := svc.LocateSide(ctx, r.id, 1, automatic)
	if err == nil {
		people := &conv.MailPeople{From: carrier, To: []string{"help@shop.example"}}
		err = svc.AddSideReply(ctx, id.ID{}, target, &conv.Post{Text: text, People: people})
	}
	if err != nil {
		r.T.Error(err)
		return ""
	}
	return id.Format(id.Conversation, id.FromBytes(target.View.Id))
}

func (r *sideRig) expectCode(a Answer, want string) {
	r.T.Helper()
	if a.Code() != want {
		r.T.Errorf("got %s, want %q", a, want)
	}
}

func (r *sideRig) expectText(a Answer, wanted ...string) {
	r.T.Helper()
	for _, want := range wanted {
		if !strings.Contains(a.String(), want) {
			r.T.Errorf("%s is missing in %s", want, a)
		}
	}
}

func TestForwardRefusesInvalidInput(t *testing.T) {
	withSides(t, func(t *testing.T, r *sideRig) {
		r.setInbox("forward_domains", []string{"Carrier.example"})
		deleted := Do[protocol.SendOK](r.ana, "note", protocol.Send{Conv: r.conv, Text: "Oops"}).Seq
		Do[any](r.ana, "delete_message", protocol.OfMessage{Conv: r.conv, Seq: deleted})
		for _, tt := range []struct {
			field string
			value any
			want  string
		}{
			{"to", []string{}, "invalid"},
			{"to", "nobody", "email_invalid"},
			{"to", carrier + ", b@carrier.example", "email_invalid"},
			{"to", slices.Repeat([]string{carrier}, 21), "invalid"},
			{"to", "Help+x@Shop.example", "recipient_own"},
			{"cc", []string{"Cy <CY@example.org>"}, "recipient_customer"},
			{"to", "Cy+x@example.org", "recipient_customer"},
			{"bcc", []string{"a@notcarrier.example"}, "recipient_domain"},
			{"subject", " ", "invalid"},
			{"subject", "Two\nlines", "invalid"},
			{"text", "", "text_empty"},
			{"side", 1, "invalid"},
			{"messages", []uint64{1}, "invalid"},
			{"messages", []uint64{999}, "invalid"},
			{"messages", []uint64{deleted}, "invalid"},
			{"messages", []uint64{2}, ""},
			{"to", "a@depot.carrier.example", ""},
		} {
			a := r.ana.Call("forward", r.body(map[string]any{tt.field: tt.value}))
			if a.Code() != tt.want {
				t.Errorf("%s %v: %s, want %q", tt.field, tt.value, a, tt.want)
			}
		}
		whisper := protocol.Send{Conv: r.conv, Text: "Psst", To: id.Format(id.Agent, gatewaytest.Ana)}
		seq := Do[protocol.SendOK](r.As(service.Supervisor), "note", whisper).Seq
		_, program := r.Program(protocol.CreateAPIKey{Name: "Script", Role: "agent"})
		r.expectCode(program.Call("forward", r.body(map[string]any{"messages": []uint64{seq}})), "invalid")
	})
}

func TestThirdPartyRecipientsAreLimited(t *testing.T) {
	withSides(t, func(_ *testing.T, r *sideRig) {
		r.setInbox("forward_recipients_per_hour", 2)
		r.expectCode(r.ana.Call("forward", r.body(map[string]any{"subject": ""})), "invalid")
		key, two := r.Key(), r.body(map[string]any{"cc": []string{"b@carrier.example"}})
		for range 2 {
			r.expectText(r.ana.CallKey(key, "forward", two), `"side":1`)
		}
		r.expectCode(r.ana.Call("forward", r.body(nil)), "forward_limit")
		blind := protocol.Send{Conv: r.conv, Text: "Hi", Bcc: []string{carrier}}
		r.expectCode(r.ana.Call("send", blind), "forward_limit")
		r.Skip(31 * time.Minute)
		r.expectCode(r.admin.Call("forward", r.body(nil)), "")
		r.expectCode(r.ana.Call("forward", r.body(nil)), "")
	})
}

func TestAddedCopiesNeedThePermissionAndAreAudited(t *testing.T) {
	withSides(t, func(t *testing.T, r *sideRig) {
		_, limited := r.Program(protocol.CreateAPIKey{
			Name: "Script", Role: "agent", Permissions: []string{"conversation.reply"},
		})
		cc := protocol.Send{Conv: r.conv, Text: "Hi", Cc: []string{"per@example.net"}}
		bcc := protocol.Send{Conv: r.conv, Text: "Hi", Bcc: []string{"files@archive.example"}}
		r.expectCode(limited.Call("forward", r.body(nil)), "forbidden")
		r.expectCode(limited.Call("send", cc), "forbidden")
		r.expectCode(r.ana.Call("note", bcc), "invalid")
		r.expectCode(r.customer.Call("send", bcc), "invalid")
		Do[any](r.ana, "send", cc)
		Do[any](r.ana, "send", bcc)
		Do[any](r.ana, "forward", r.body(nil))
		r.expectCode(limited.Call("send", cc), "")
		r.expectCode(limited.Call("send", bcc), "forbidden")
		row := r.ana.Row(r.conv)
		if !slices.Equal(row.Copies, cc.Cc) {
			t.Errorf("a reply to all goes to %v", row.Copies)
		}
		read := r.customer.Call("history", protocol.History{Conv: r.conv}).String() +
			r.admin.Call("export_contact", protocol.ExportContact{Contact: row.Contact, Notes: true}).String()
		if strings.Contains(read, "archive.example") {
			t.Errorf("the customer reads %s", read)
		}
		r.Pass(time.Second)
		var got []string
		for _, e := range Do[protocol.AuditOK](r.admin, "audit", protocol.Audit{Kind: "export"}).Entries {
			if e.By.Name == "Ana" {
				got = append(got, fmt.Sprint(e.Did, e.Domains))
			}
		}
		want := []string{"forwarded[carrier.example]", "added_copies[archive.example]", "added_copies[example.net]"}
		if !slices.Equal(got, want) {
			t.Errorf("the audit log has %q", got)
		}
	})
}

func TestAnOlderKeyCannotForwardAndStillManagesAgents(t *testing.T) {
	old := service.ProgramOf(&centre.APIKey{Role: centre.Role_ADMINISTRATOR})
	if old.Can(service.ConversationForward) {
		t.Error("it has gained the permission")
	}
	if err := old.Covers(&service.Caller{Role: service.Administrator}); err != nil {
		t.Error(err)
	}
}

func TestSideAnswersAfterClosingMakeOneTicket(t *testing.T) {
	withSides(t, func(t *testing.T, r *sideRig) {
		r.setInbox("close_messaging_ms", 1000)
		Do[any](r.admin, "put_rule", protocol.Rule{
			Name: "Receipt", On: "started", Actions: []protocol.Action{{Do: "reply", Value: "Received"}},
		})
		closeIt := func(c string) {
			Do[any](r.ana, "resolve", protocol.OfConv{Conv: c})
			r.Pass(2 * time.Second)
		}
		asked := Do[protocol.ForwardOK](r.ana, "forward", r.body(nil))
		question := fmt.Sprintf(`"question":{"conv":%q,"seq":%d}`, r.conv, asked.Seq)
		closeIt(r.conv)
		if r.answer("Out of office", true) != r.conv {
			t.Error("an automatic reply has made a ticket")
		}
		var tickets [3]string
		var answers sync.WaitGroup
		for i := range tickets {
			answers.Go(func() { tickets[i] = r.answer(fmt.Sprint("Answer ", i), false) })
		}
		answers.Wait()
		r.Pass(time.Second)
		ticket, linked := r.ana.Row(tickets[0]), r.ana.Row(r.conv).Linked
		if len(linked) != 1 || linked[0].Conv != ticket.Conv || ticket.Status != "open" ||
			ticket.Subject != "Boots" || ticket.UnansweredSince != 0 || len(ticket.Sides) != 1 {
			t.Fatalf("%+v is linked to %+v", ticket, linked)
		}
		Do[any](r.ana, "forward", protocol.Forward{Conv: ticket.Conv, Side: 1, Text: "Thanks"})
		history := protocol.History{Conv: ticket.Conv}
		r.expectText(r.ana.Call("history", history), "Answer 0", "Answer 1", "Answer 2", `"to":["`+carrier, question)
		r.expectCode(r.customer.Call("history", history), "not_found")
		r.expectText(r.admin.Call("search", map[string]any{"query": "Thanks"}), ticket.Conv)

		closeIt(ticket.Conv)
		second := r.answer("Later", false)
		Do[any](r.admin, "delete", protocol.OfConv{Conv: second})
		third := r.answer("Even later", false)
		if second == ticket.Conv || third == second || third == ticket.Conv || r.answer("Last", false) != third {
			t.Errorf("the tickets are %s, %s and %s", ticket.Conv, second, third)
		}
	})
}

func TestSideConversationsAreMaskedExportedImportedAndErased(t *testing.T) {
	withSides(t, func(t *testing.T, r *sideRig) {
		const card = "4000 0566 5566 5556"
		ref := id.Ref{Kind: id.Conversation, ID: r.id}
		r.setInbox("redact", []string{"card"})
		Do[any](r.ana, "forward", r.body(map[string]any{"subject": "Parcel 7 " + card, "text": card}))
		r.answer("Found it "+card, false)
		r.Pass(time.Second)
		if r.Node.Keeps(ref, card) {
			t.Error("the card number is stored")
		}
		contact, texts := r.ana.Row(r.conv).Contact, []string{"Parcel 7", "Found it", carrier}
		r.expectText(r.admin.Call("export_contact", protocol.ExportContact{Contact: contact, Notes: true}), texts...)

		all := Do[protocol.ExportConversationsOK](r.admin, "export_conversations", protocol.ExportPage{}).Conversations
		all[0].ID, all[0].Revision, all[0].Customer = "copy", "1", protocol.ArchivedCustomer{ID: "other"}
		for i := range all[0].Events {
			all[0].Events[i].N = uint32(i)
		}
		result := Do[protocol.ImportOK](r.admin, "import_conversations", protocol.ImportConversations{Conversations: all})
		imported := result.Results[0].Conv
		r.Pass(time.Second)
		history := r.admin.Call("history", protocol.History{Conv: imported})
		r.expectText(history, texts...)
		got, want := fmt.Sprint(r.admin.Row(imported).Sides), fmt.Sprint(r.admin.Row(r.conv).Sides)
		if got != want || strings.Contains(history.String(), `"ev":"mail"`) {
			t.Errorf("the import has %s, want %s without an e-mail: %s", got, want, history)
		}

		Do[any](r.admin, "erase", map[string]any{"contact": contact})
		r.Pass(time.Minute)
		for _, text := range texts {
			if r.Node.Keeps(ref, text) {
				t.Errorf("%s is not erased", text)
			}
		}
		if _, err := r.App.Channels.LocateSide(t.Context(), r.id, 1, false); err == nil {
			t.Error("an erased conversation takes answers")
		}
	})
}

func TestForwardQuotesMergedConversations(t *testing.T) {
	withSides(t, func(t *testing.T, r *sideRig) {
		ticket := func() string {
			again := protocol.Ticket{Email: "cy@example.org", Subject: "Boots again", Text: "Hello?"}
			return Do[protocol.StartOK](r.customer, "ticket", again).Conv
		}
		quote := func(c string, seq uint64) map[string]any {
			return r.body(map[string]any{"merged_messages": []protocol.MessageLink{{Conv: c, Seq: seq}}})
		}
		first, second := ticket(), ticket()
		deleted := Do[protocol.SendOK](r.admin, "note", protocol.Send{Conv: first, Text: "Oops"}).Seq
		Do[any](r.admin, "delete_message", protocol.OfMessage{Conv: first, Seq: deleted})
		Do[any](r.admin, "merge_conversations", map[string]any{"conv": first, "into": second})
		r.expectCode(r.ana.Call("forward", quote(first, 2)), "invalid")

		Do[any](r.admin, "merge_conversations", map[string]any{"conv": second, "into": r.conv})
		r.expectCode(r.ana.Call("forward", quote(first, 2)), "")
		r.expectText(r.ana.Call("history", protocol.History{Conv: r.conv}), `"merged_messages":[{"conv":"`+first)
		r.expectCode(r.ana.Call("forward", quote(first, deleted)), "invalid")
		r.expectCode(r.ana.Call("forward", quote(r.conv, 2)), "invalid")
		r.expectCode(r.ana.Call("forward", quote("nonsense", 2)), "invalid")
		_, blind := r.Program(protocol.CreateAPIKey{
			Name: "Script", Role: "agent", Permissions: []string{"conversation.forward"},
		})
		r.expectCode(blind.Call("forward", quote(first, 2)), "forbidden")
	})
}

func TestForwardQuotesNoSourceThatTheCallerCannotRead(t *testing.T) {
	withSides(t, func(t *testing.T, r *sideRig) {
		other := Do[protocol.VersionOK](r.admin, "put_queue", map[string]any{"name": "Legal"}).ID
		Do[any](r.admin, "put_member", protocol.PutMember{Queue: other, Agent: id.Format(id.Agent, gatewaytest.Sofia)})
		form := protocol.Ticket{Email: "cy@example.org", Subject: "Claim", Text: "Confidential"}
		source := Do[protocol.StartOK](r.customer, "ticket", form).Conv
		Do[any](r.admin, "transfer", protocol.Transfer{Conv: source, Queue: other, Anyway: true})
		Do[any](r.admin, "merge_conversations", map[string]any{"conv": source, "into": r.conv})
		body := r.body(map[string]any{"merged_messages": []protocol.MessageLink{{Conv: source, Seq: 2}}})
		_, program := r.Program(protocol.CreateAPIKey{
			Name: "Script", Role: "agent", Queues: []string{id.Format(id.Queue, gatewaytest.Queue)},
			Permissions: []string{"conversation.forward", "conversation.read"},
		})
		r.expectCode(program.Call("forward", body), "not_found")
		r.expectCode(r.admin.Call("forward", body), "")
	})
}
