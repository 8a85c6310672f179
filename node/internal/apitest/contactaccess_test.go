package apitest_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/contact"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
	"parley/service"
	"parley/service/channels"
)

var hrQueue, hrInbox = id.ID{1: 2, 15: 9}, id.ID{1: 1, 15: 9}

// hrCentre has the queue HR beside Support. agent and apiKey have access to Support only.
type hrCentre struct {
	*rig
	t                    *testing.T
	admin, agent, apiKey string // Authorization headers
	createOnly           string // a key for all queues that can only create tickets
}

// withHR has cluster version 4, in which every ticket is put on the record of its address, as in the data of releases up to 0.4.0.
func withHR(t *testing.T, f func(h *hrCentre)) { withHRAt(t, 4, f) }

// withHRAt is withHR at another cluster version; 0 is the newest.
func withHRAt(t *testing.T, version uint32, f func(h *hrCentre)) {
	nodetest.Bubble(t, func(t *testing.T) { f(newHRCentre(t, version)) })
}

func newHRCentre(t *testing.T, version uint32) *hrCentre {
	r := newRigWith(t, nodetest.Options{Node: gatewaytest.Options{Lists: true, ClusterVersion: version}})
	r.configure(&cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: hrQueue.Bytes(), Name: "HR", Pool: gatewaytest.Pool.Bytes()}}})
	r.configure(&cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{
		Id: hrInbox.Bytes(), Name: "HR", Queue: hrQueue.Bytes(), Anonymous: true, Style: centre.Style_LIVE_RETURN}}})
	bo := gatewaytest.People()[1]
	bo.Queues[0].Queue = hrQueue.Bytes()
	r.Node.Put(bo)
	h := &hrCentre{rig: r, t: t, admin: r.as(service.Administrator), agent: r.as(service.Agent)}
	_, h.apiKey = r.program(t, protocol.CreateAPIKey{Name: "Orders", Role: "agent", Queues: []string{id.Format(id.Queue, gatewaytest.Queue)}})
	_, h.createOnly = r.program(t, protocol.CreateAPIKey{Name: "Form", Role: "agent", Permissions: []string{"conversation.create"}})
	return h
}

// supervisorKey creates a key that supervises Support.
func (h *hrCentre) supervisorKey() string {
	support := id.Format(id.Queue, gatewaytest.Queue)
	_, key := h.program(h.t, protocol.CreateAPIKey{Name: "Lead", Role: "supervisor", Queues: []string{support}})
	return key
}

// ask waits first, so that effects have arrived and no rate limit applies.
func (h *hrCentre) ask(who, cmd string, body any) answer {
	time.Sleep(100 * time.Millisecond)
	return h.call(who, cmd, body)
}

func (h *hrCentre) expect(code, who, cmd string, body any) {
	h.t.Helper()
	if a := h.ask(who, cmd, body); a.code() != code {
		h.t.Fatalf("%s %+v: %s, want the code %q", cmd, body, a.body, code)
	}
}

func (h *hrCentre) record(address string) id.Ref {
	return id.Ref{Kind: id.Contact, ID: contact.ByEmail(h.Node.Derive, address)}
}

func (h *hrCentre) newKey() id.ID { return h.Node.Derive("key", []byte(h.key())) }

func (h *hrCentre) sender(inbox id.ID, address string) *channels.Sender {
	h.t.Helper()
	s, err := h.App.Channels.Sender(h.t.Context(), channels.Envelope{Inbox: inbox, Address: address})
	if err != nil {
		h.t.Fatal(err)
	}
	return s
}

// mail begins a ticket as the e-mail channel does. people may be nil.
func (h *hrCentre) mail(inbox id.ID, address, name string, people *conv.MailPeople) string {
	h.t.Helper()
	c, err := h.sender(inbox, address).Ticket(h.t.Context(), h.newKey(), name, "Question", &conv.Post{Text: "Hello", Via: channel.Email.Via, People: people})
	if err != nil {
		h.t.Fatal(err)
	}
	return id.Format(id.Conversation, c)
}

// ticket creates a ticket in Support.
func (h *hrCentre) ticket(who string, b protocol.Ticket) string {
	h.t.Helper()
	b.Subject, b.Text, b.Queue = "Call", "Hello", id.Format(id.Queue, gatewaytest.Queue)
	return must[protocol.StartOK](h.t, h.ask(who, "ticket", b)).Conv
}

func (h *hrCentre) pick(c string) {
	h.t.Helper()
	synctest.Wait()
	h.Node.Connect(gatewaytest.Ana) // without a page, the connection ends when time passes
	must[protocol.Empty](h.t, h.call(h.agent, "pick", protocol.OfConv{Conv: c}))
}

func (h *hrCentre) card(who, address string) protocol.Contact {
	h.t.Helper()
	return must[protocol.CardOK](h.t, h.ask(who, "card", protocol.OfContact{Contact: h.record(address).String()})).Contact
}

const eva = "eva@example.org"

func TestAnEnteredTicketGivesNoAccessToTheCustomer(t *testing.T) {
	withHR(t, func(h *hrCentre) {
		t, hr, her := h.t, h.mail(hrInbox, eva, "Eva Secret", nil), h.record(eva).String()
		file := must[protocol.FileOK](t, h.upload(h.admin, hr, "pay.txt", []byte("Secret"))).File
		h.expect("", h.admin, "note", protocol.Send{Conv: hr, Text: "Secret", Files: []protocol.File{file}})
		label := must[protocol.VersionOK](t, h.ask(h.admin, "put_label", protocol.PutLabel{Name: "Ill"})).ID
		h.expect("", h.admin, "label", protocol.Relabel{Contact: her, Add: []string{label}})

		own := h.ticket(h.agent, protocol.Ticket{Email: eva})
		h.pick(own)
		h.expect("", h.agent, "send", protocol.Send{Conv: own, Text: "You have called."})
		h.ticket(h.createOnly, protocol.Ticket{Email: eva, Name: "Other"})
		h.expect(protocol.Forbidden, h.supervisorKey(), "export_contact", protocol.ExportContact{Contact: her})
		for _, who := range []string{h.agent, h.apiKey} {
			h.expect(protocol.NotFound, who, "history", protocol.History{Conv: hr})
			h.ticket(who, protocol.Ticket{Conv: own, Email: "other@example.org"})
			h.ticket(who, protocol.Ticket{Contact: her, Email: "other@example.org"})
			for cmd, body := range map[string]any{
				"card": protocol.OfContact{Contact: her}, "list": protocol.List{Contact: her}, "search": protocol.Search{Query: "Secret"},
				"contacts": protocol.FindContacts{}, "history": protocol.History{Conv: own},
			} {
				a := h.ask(who, cmd, body)
				if s := string(a.body); a.code() != "" || strings.Contains(s, "Secret") || strings.Contains(s, hr) || strings.Contains(s, label) {
					t.Errorf("%s: %s", cmd, s)
				}
			}
			if a := h.download(who, hr, file.Hash); a.code() != protocol.NotFound {
				t.Errorf("the file: %s", a.body)
			}
			h.expect(protocol.Forbidden, who, "edit_contact", protocol.EditContact{Contact: her, Email: "other@example.org"})
			h.expect(protocol.Forbidden, who, "label", protocol.Relabel{Contact: her, Remove: []string{label}})
			h.expect(protocol.Forbidden, who, "ban", protocol.PutBan{Contact: her, Reason: "Spam"})
		}
		if c := h.card(h.admin, eva); c.Name != "Eva Secret" || c.Email != eva {
			t.Errorf("the card has changed: %+v", c)
		}

		h.pick(h.mail(gatewaytest.Inbox, eva, "", nil))
		h.expect("", h.agent, "history", protocol.History{Conv: hr})
		if c, a := h.card(h.agent, eva), h.download(h.agent, hr, file.Hash); len(c.Labels) != 1 || a.status != 200 {
			t.Errorf("while serving a ticket that she began: %+v, the file: %s", c, a.body)
		}
	})
}

func TestAMutedEnteredTicketTakesNoEmail(t *testing.T) {
	withHR(t, func(h *hrCentre) {
		h.mail(hrInbox, eva, "Eva", nil)
		own := h.ticket(h.agent, protocol.Ticket{Email: eva, Inbox: id.Format(id.Inbox, hrInbox)})
		h.pick(own)
		h.expect("", h.agent, "mute", protocol.OfConv{Conv: own})
		if muted := h.sender(hrInbox, eva).Muted; muted != nil {
			h.t.Errorf("her next e-mail to HR goes to %v", muted)
		}
	})
}

func TestAChangedAddressIsNotProvenByEarlierEmails(t *testing.T) {
	withHR(t, func(h *hrCentre) {
		const ben = "ben@example.org"
		h.mail(hrInbox, eva, "Eva", nil)
		own, him := h.mail(gatewaytest.Inbox, ben, "Ben", nil), h.record(ben).String()
		h.pick(own)
		h.expect("", h.agent, "edit_contact", protocol.EditContact{Contact: him, Email: eva})
		h.expect("", h.agent, "mute", protocol.OfConv{Conv: own})
		if muted := h.sender(gatewaytest.Inbox, eva).Muted; muted != nil {
			h.t.Errorf("her next e-mail goes to %v", muted)
		}
		h.expect("", h.apiKey, "ban", protocol.PutBan{Contact: him, Reason: "Spam"})
		h.mail(hrInbox, eva, "Eva", nil) // fails if she is banned
	})
}

func TestAnUnconfirmedEmailGivesNoAccessToTheCustomer(t *testing.T) {
	withHR(t, func(h *hrCentre) {
		hr := h.mail(hrInbox, eva, "Eva", nil)
		post := &conv.Post{Text: "Hello", Via: channel.Email.Via, Doubt: conv.DoubtForged}
		own, err := h.sender(gatewaytest.Inbox, eva).Ticket(h.t.Context(), h.newKey(), "Other", "Question", post)
		if err != nil {
			h.t.Fatal(err)
		}
		h.pick(id.Format(id.Conversation, own))
		h.expect(protocol.NotFound, h.agent, "history", protocol.History{Conv: hr})
		if c := h.card(h.admin, eva); c.Name != "Eva" {
			h.t.Errorf("the card has changed: %+v", c)
		}
	})
}

func TestAnEnteredAddressOfAnotherRecordCannotBeBanned(t *testing.T) {
	withHR(t, func(h *hrCentre) {
		browser := fmt.Sprintf("Visitor %s:%s", id.Format(id.Inbox, hrInbox), gatewaytest.Secret(1))
		h.expect("", browser, "ticket", protocol.Ticket{Email: eva, Subject: "Pay", Text: "Hello"})
		own := h.ticket(h.apiKey, protocol.Ticket{Email: eva})
		h.expect("", h.apiKey, "send", protocol.Send{Conv: own, Text: "You have called."})
		h.expect(protocol.NotFound, browser, "history", protocol.History{Conv: own})
		h.ticket(h.apiKey, protocol.Ticket{Email: "new@example.org"})
		her, other := h.record(eva).String(), h.record("new@example.org").String()
		h.expect("", h.apiKey, "ban", protocol.PutBan{Contact: other, Reason: "Spam"})
		h.expect(protocol.Forbidden, h.apiKey, "ban", protocol.PutBan{Contact: her, Reason: "Spam"})
		h.expect(protocol.Forbidden, h.apiKey, "merge_contacts", protocol.MergeContacts{Contact: other, With: her})
	})
}

func TestACardWithoutItsEarlierConversationsStaysProtected(t *testing.T) {
	withHR(t, func(h *hrCentre) {
		const imported = "ida@example.org"
		ida := &ctc.Import{Name: "Ida", Email: imported}
		h.Node.Do(event.System, h.record(imported), &ctc.Command{Body: &ctc.Command_Import{Import: ida}})
		h.mail(hrInbox, eva, "Eva", nil)
		h.ticket(h.apiKey, protocol.Ticket{Email: imported})
		for range 200 { // as many as a card lists
			h.releasedTicket(eva)
		}
		for _, address := range []string{imported, eva} {
			h.expect(protocol.Forbidden, h.apiKey, "edit_contact", protocol.EditContact{Contact: h.record(address).String(), Name: "Other"})
		}
		h.expect(protocol.Forbidden, h.supervisorKey(), "erase", protocol.Erase{Contact: h.record(imported).String()})
	})
}

// releasedTicket creates a ticket of the agent with the command that release 0.3.0 sent, which writes the same events as then.
func (h *hrCentre) releasedTicket(address string) string {
	done := make(chan actors.Answer, 1)
	create := &ctc.CreateTicket{Inbox: gatewaytest.Inbox.Bytes(), Ticket: &conv.CreateTicket{Subject: "Call", Text: "Hello", Email: address}}
	h.Node.Ask(actors.Ask{Target: h.record(address), By: event.Agent(gatewaytest.Ana), Key: h.newKey(),
		Body: &ctc.Command{Body: &ctc.Command_CreateTicket{CreateTicket: create}}, Done: func(a actors.Answer) { done <- a }})
	return id.Format(id.Conversation, id.FromBytes((<-done).Reply.(*ctc.Reply).Conversation))
}

// A reply to a closed ticket gives the access that the closed one gave, also after that is erased.
func TestAContinuedTicketKeepsItsOrigin(t *testing.T) {
	withHR(t, func(h *hrCentre) {
		hr := h.mail(hrInbox, eva, "Eva", nil)
		for _, tt := range []struct{ conv, want string }{
			{h.ticket(h.agent, protocol.Ticket{Email: eva}), protocol.NotFound},
			{h.mail(gatewaytest.Inbox, eva, "Eva", nil), ""},
		} {
			h.expect("", h.apiKey, "send", protocol.Send{Conv: tt.conv, Text: "Done."})
			closed, _ := id.Parse(id.Conversation, tt.conv)
			h.expect("", h.admin, "delete", protocol.OfConv{Conv: tt.conv}) // closes it
			h.expect("", h.admin, "restore", protocol.OfConv{Conv: tt.conv})
			next, err := h.sender(gatewaytest.Inbox, eva).Send(h.t.Context(), h.newKey(), closed, h.record(eva).ID, &conv.Post{Text: "Hello", Via: channel.Email.Via})
			if err != nil || next == closed {
				h.t.Fatalf("no new ticket: %v", err)
			}
			h.pick(id.Format(id.Conversation, next))
			h.expect(tt.want, h.agent, "history", protocol.History{Conv: hr})
			h.expect("", h.admin, "erase", protocol.OfConv{Conv: tt.conv})
			time.Sleep(10 * time.Second)
			h.expect(tt.want, h.agent, "history", protocol.History{Conv: hr})
		}
	})
}

func TestAPanelBesideAnEnteredTicketGetsNoCard(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		admin, sales := h.agent(3), h.queueNamed("Sales").ID
		shop := h.panel(admin, "shop", refundable)
		form := protocol.Ticket{Queue: h.queueNamed("Support").ID, Name: "Eva Secret", Email: eva, Subject: "Call", Text: "Hello"}
		done[protocol.StartOK](admin, "ticket", form)
		key := "Bearer " + done[protocol.CreateAPIKeyOK](admin, "create_api_key", protocol.CreateAPIKey{Name: "Sales", Role: "agent", Queues: []string{sales}}).Token
		form.Queue, form.Name = sales, "Entered"
		own := must[protocol.StartOK](h.t, h.rest("ticket", form, "", key)).Conv
		must[protocol.PanelOK](h.t, h.rest("panel", protocol.OfPanel{ID: shop.ID, Conv: own}, "", key))
		if c := shop.take()[0].Data.Customer; c.Name != "Entered" || c.Email != eva {
			h.t.Errorf("the panel gets %+v", c)
		}
	})
}

// An export has neither the link of a continued ticket nor deleted messages, from which the origin follows.
func TestATicketGivesTheSameAccessAfterAMove(t *testing.T) {
	withHRAt(t, 0, func(h *hrCentre) {
		hr := h.mail(hrInbox, eva, "Eva", nil)
		shared := h.ticket(h.admin, protocol.Ticket{Contact: h.contactOf(hr)})
		h.expect("", h.admin, "resolve", protocol.OfConv{Conv: shared})
		h.expect("", h.admin, "delete", protocol.OfConv{Conv: shared}) // closes it
		h.expect("", h.admin, "restore", protocol.OfConv{Conv: shared})
		closed, _ := id.Parse(id.Conversation, shared)
		answer := &conv.Post{Text: "Hello", Via: channel.Email.Via}
		next, err := h.sender(gatewaytest.Inbox, eva).Send(h.t.Context(), h.newKey(), closed, h.record(eva).ID, answer)
		if err != nil || next == closed {
			h.t.Fatalf("no new ticket: %v", err)
		}
		continued := id.Format(id.Conversation, next)
		time.Sleep(10 * time.Second)
		exported := h.ask(h.admin, "export_conversations", protocol.ExportPage{})
		all := must[protocol.ExportConversationsOK](h.t, exported).Conversations
		for i := range all {
			all[i].Revision = "1"
			for n := range all[i].Events {
				all[i].Events[n].N = uint32(n)
			}
		}

		moved := newHRCentre(h.t, 0)
		imported := moved.ask(moved.admin, "import_conversations", protocol.ImportConversations{Conversations: all})
		for _, result := range must[protocol.ImportOK](h.t, imported).Results {
			if result.Outcome != protocol.ImportCreated || len(result.Problems) > 0 {
				h.t.Fatalf("the import: %+v", result)
			}
		}
		moved.Node.Connect(gatewaytest.Ana)
		ana := id.Format(id.Agent, gatewaytest.Ana)
		moved.expect("", moved.admin, "assign", protocol.Assign{Conv: continued, Agent: ana, Forced: true})
		moved.expect("", moved.agent, "set_status", protocol.SetStatus{Conv: continued, Status: "open"})
		moved.expect(protocol.NotFound, moved.agent, "history", protocol.History{Conv: hr})
	})
}

// I18: what a merge of records gives access to does not follow the later role of whoever has made it.
func TestAPromotionDoesNotWidenEarlierMerges(t *testing.T) {
	withHRAt(t, 0, func(h *hrCentre) {
		const ida = "ida@example.org"
		sofia := gatewaytest.People()[2]
		sofia.Access = "own_queues"
		sofia.Queues = append(sofia.Queues, &centre.Member{Queue: hrQueue.Bytes(), Rank: 1})
		h.Node.Put(sofia)
		secret := h.mail(hrInbox, eva, "Eva", nil)
		served := h.mail(gatewaytest.Inbox, ida, "Ida", nil)
		merge := protocol.MergeContacts{Contact: h.record(ida).String(), With: h.record(eva).String()}
		h.expect("", h.as(service.Supervisor), "merge_contacts", merge)
		h.pick(served)
		h.expect(protocol.NotFound, h.agent, "history", protocol.History{Conv: secret})

		h.Node.Put(gatewaytest.People()[2])
		h.expect(protocol.NotFound, h.agent, "history", protocol.History{Conv: secret})
	})
}

// I18: what a ticket gives access to does not follow the later role of whoever has created it.
func TestAPromotionDoesNotWidenEarlierTickets(t *testing.T) {
	withHRAt(t, 0, func(h *hrCentre) {
		sofia := gatewaytest.People()[2]
		sofia.Access = "own_queues"
		sofia.Queues = append(sofia.Queues, &centre.Member{Queue: hrQueue.Bytes(), Rank: 1})
		h.Node.Put(sofia)
		secret := h.mail(hrInbox, eva, "Eva", nil)
		h.pick(h.ticket(h.as(service.Supervisor), protocol.Ticket{Contact: h.contactOf(secret)}))
		h.expect(protocol.NotFound, h.agent, "history", protocol.History{Conv: secret})

		h.Node.Put(gatewaytest.People()[2])
		h.expect(protocol.NotFound, h.agent, "history", protocol.History{Conv: secret})
	})
}
