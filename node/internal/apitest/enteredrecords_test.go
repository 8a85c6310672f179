package apitest_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/channel"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/service/channels"
)

func convsOf(rows []protocol.Row) (convs []string) {
	for _, r := range rows {
		convs = append(convs, r.Conv)
	}
	slices.Sort(convs)
	return convs
}

func (h *hrCentre) isErased(conversation string) bool {
	c, _ := id.Parse(id.Conversation, conversation)
	return h.Node.Conversation(c).ErasedAt != 0
}

// enterEverywhere returns a ticket for each way in which Support can get one for an address.
func (h *hrCentre) enterEverywhere(address string) []string {
	forwarded, err := h.admit(h.forwarded(address))
	if err != nil {
		h.t.Fatal(err)
	}
	unconfirmed, err := h.admit(channels.Envelope{Inbox: gatewaytest.Inbox, Address: address, Unconfirmed: true})
	if err != nil {
		h.t.Fatal(err)
	}
	return []string{
		h.ticket(h.agent, protocol.Ticket{Email: address}),
		h.ticket(h.apiKey, protocol.Ticket{Email: address}),
		h.ticket(h.createOnly, protocol.Ticket{Email: address}),
		h.write(forwarded, &conv.Post{People: &conv.MailPeople{From: "ana@acme.example"}}),
		h.write(unconfirmed, &conv.Post{Doubt: conv.DoubtForged}),
	}
}

func TestEnteredTicketsAreFoundExportedAndErasedWithTheCustomer(t *testing.T) {
	customers := map[string]func(h *hrCentre) string{
		"she has written": func(h *hrCentre) string { return h.contactOf(h.mail(hrInbox, eva, "Eva", nil)) },
		"her address was changed": func(h *hrCentre) string {
			her := h.contactOf(h.mail(hrInbox, eva, "Eva", nil))
			h.expect("", h.admin, "edit_contact", protocol.EditContact{Contact: her, Email: "new@example.org"})
			return her
		},
		"her site has signed her address": func(h *hrCentre) string {
			her := id.Ref{Kind: id.Contact, ID: h.newKey()}
			signIn := &ctc.SignIn{
				Browser: her.ID.Bytes(), Token: []byte("token"), ValidMs: 60_000, Email: eva, SiteId: "7",
			}
			h.Node.Do(event.Customer(her.ID), her, &ctc.Command{Body: &ctc.Command_SignIn{SignIn: signIn}})
			return her.String()
		},
		"she was imported under another id": func(h *hrCentre) string {
			her := id.Ref{Kind: id.Contact, ID: h.newKey()}
			addresses := []*ctc.Address{{Channel: conv.Channel_EMAIL, Id: eva}}
			identified := &ctc.Identified{Addresses: addresses}
			imported := &ctc.Import{Name: "Eva", Email: "new@example.org", Identified: identified}
			h.Node.Do(event.System, her, &ctc.Command{Body: &ctc.Command_Import{Import: imported}})
			joined := &ctc.Import{Into: her.ID.Bytes()}
			h.Node.Do(event.System, h.record(eva), &ctc.Command{Body: &ctc.Command_Import{Import: joined}})
			return her.String()
		},
	}
	for name, create := range customers {
		t.Run(name, func(t *testing.T) {
			withHRAt(t, 0, func(h *hrCentre) {
				t, her, entered := h.t, create(h), h.enterEverywhere(eva)
				merge := protocol.MergeContacts{Contact: h.contactOf(entered[0]), With: h.contactOf(entered[1])}
				h.expect("", h.agent, "merge_contacts", merge)
				mistyped := h.ticket(h.supervisorKey(), protocol.Ticket{Email: eva})
				edit := protocol.EditContact{Contact: h.contactOf(mistyped), Email: "eve@example.org"}
				h.expect("", h.admin, "edit_contact", edit)

				card := must[protocol.CardOK](t, h.ask(h.admin, "card", protocol.OfContact{Contact: her}))
				export := h.ask(h.admin, "export_contact", protocol.ExportContact{Contact: her, Notes: true})
				h.expect("", h.admin, "erase", protocol.Erase{Contact: her})
				time.Sleep(10 * time.Second)
				for i, ticket := range append(entered, mistyped) {
					found := slices.Contains(convsOf(card.Conversations), ticket)
					exported := strings.Contains(string(export.body), ticket)
					erased := h.isErased(ticket)
					if want := ticket != mistyped; found != want || exported != want || erased != want {
						t.Errorf("ticket %d: found %v, exported %v, erased %v, want %v",
							i, found, exported, erased, want)
					}
					record, _ := id.Parse(id.Contact, h.contactOf(ticket))
					if ticket != mistyped && h.Node.Keeps(id.Ref{Kind: id.Contact, ID: record}, eva) {
						t.Errorf("the record of ticket %d keeps her address", i)
					}
				}
			})
		})
	}
}

func TestAnErasureReachesMoreEnteredRecordsThanACardShows(t *testing.T) {
	withHRAt(t, 0, func(h *hrCentre) {
		her := h.contactOf(h.mail(hrInbox, eva, "Eva", nil))
		var tickets []string
		for i := range 25 {
			_, key := h.program(h.t, protocol.CreateAPIKey{
				Name: fmt.Sprint("Form ", i), Role: "agent", Permissions: []string{"conversation.create"},
			})
			tickets = append(tickets, h.ticket(key, protocol.Ticket{Email: eva}))
		}
		key := h.key()
		for range 2 { // the repetition finds no entered records
			time.Sleep(10 * time.Second)
			must[protocol.Empty](h.t, h.callKey(h.admin, key, "erase", protocol.Erase{Contact: her}))
		}
		if left := slices.DeleteFunc(tickets, h.isErased); len(left) > 0 {
			h.t.Errorf("%d tickets are left", len(left))
		}
	})
}

func TestASupervisorOfTheCustomerDoesNotReachHiddenEnteredTickets(t *testing.T) {
	withHRAt(t, 0, func(h *hrCentre) {
		her := h.contactOf(h.mail(hrInbox, eva, "Eva", nil))
		h.ticket(h.apiKey, protocol.Ticket{Email: eva, Name: "Of Support"})
		_, hr := h.program(h.t, protocol.CreateAPIKey{
			Name: "HR", Role: "supervisor", Queues: []string{id.Format(id.Queue, hrQueue)},
		})
		a := h.ask(hr, "export_contact", protocol.ExportContact{Contact: her, Notes: true})
		data := must[protocol.CustomerData](h.t, a)
		if data.LeftOut != 1 || strings.Contains(string(a.body), "Of Support") {
			h.t.Errorf("the export is %s", a.body)
		}
		h.expect(protocol.Forbidden, hr, "erase", protocol.Erase{Contact: her})
	})
}

func TestATicketIsPutOnTheRecordOfACustomerToWhomItsCreatorHasAccess(t *testing.T) {
	withHRAt(t, 0, func(h *hrCentre) {
		her := h.contactOf(h.mail(gatewaytest.Inbox, eva, "Eva", nil))
		var onHers []bool
		for _, ticket := range h.enterEverywhere(eva) {
			onHers = append(onHers, h.contactOf(ticket) == her)
		}
		if want := []bool{true, true, false, true, false}; !slices.Equal(onHers, want) {
			h.t.Errorf("on her record: %v, want %v", onHers, want)
		}
		const newcomer = "ben@example.org"
		if got := h.contactOf(h.ticket(h.admin, protocol.Ticket{Email: newcomer})); got != h.record(newcomer).String() {
			h.t.Errorf("the administrator's ticket is on %s", got)
		}
	})
}

func TestACallerKeepsAnEnteredRecordUntilItIsLost(t *testing.T) {
	withHRAt(t, 0, func(h *hrCentre) {
		form := protocol.Ticket{Email: eva, Subject: "Call", Text: "Hello"}
		create := func(key string) string {
			time.Sleep(time.Second)
			return must[protocol.StartOK](h.t, h.callKey(h.apiKey, key, "ticket", form)).Conv
		}
		first, second := create("1"), create("2")
		if h.contactOf(first) != h.contactOf(second) {
			h.t.Error("two tickets have two records")
		}
		for _, ticket := range []string{first, second} {
			transfer := protocol.Transfer{Conv: ticket, Queue: id.Format(id.Queue, hrQueue), Anyway: true}
			h.expect("", h.admin, "transfer", transfer)
		}
		third := create("3")
		if h.contactOf(third) == h.contactOf(first) {
			h.t.Error("the address leads to the record that HR has now")
		}
		h.mail(gatewaytest.Inbox, eva, "Eva", nil)
		if create("1") != first || create("3") != third {
			h.t.Error("a repetition has begun another ticket after the caller's access had changed")
		}
	})
}

func TestAnErasureRemovesTheSuspendedEmailOfAnAddressThatItsRequesterSees(t *testing.T) {
	withHRAt(t, 0, func(h *hrCentre) {
		h.suspend(hrInbox, eva)
		h.suspend(gatewaytest.Inbox, eva)
		for i, who := range []string{h.supervisorKey(), h.admin} {
			user := protocol.PutContact{Inbox: inbox, SiteID: "7", Email: eva}
			contact := must[protocol.PutContactOK](h.t, h.ask(who, "put_contact", user)).Contact
			h.expect("", who, "erase", protocol.Erase{Contact: contact})
			time.Sleep(10 * time.Second)
			left := string(h.ask(h.admin, "set_aside_mails", protocol.Empty{}).body)
			if strings.Contains(left, inbox) || strings.Count(left, eva) != 1-i {
				h.t.Errorf("after erasure %d: %s", i, left)
			}
		}
	})
}

func TestTheBanOfUnconfirmedEmailDoesNotRefuseTheCustomer(t *testing.T) {
	withHRAt(t, 0, func(h *hrCentre) {
		h.mail(hrInbox, eva, "Eva", nil)
		unconfirmed := channels.Envelope{Inbox: gatewaytest.Inbox, Address: eva, Unconfirmed: true}
		s, _ := h.admit(unconfirmed)
		forged := h.write(s, &conv.Post{Doubt: conv.DoubtForged})
		h.expect("", h.apiKey, "ban", protocol.PutBan{Contact: h.contactOf(forged), Reason: "Spam"})
		if _, err := h.admit(unconfirmed); err == nil || err.Code != protocol.Banned {
			h.t.Errorf("the next unconfirmed e-mail: %v", err)
		}
		h.mail(hrInbox, eva, "Eva", nil) // fails if she is banned
	})
}

func TestTheTicketsOfEachSignedAddressAreExportedAndErased(t *testing.T) {
	withHRAt(t, 0, func(h *hrCentre) {
		const married, writes = "eva.married@example.org", "eva.writes@example.org"
		her := id.Ref{Kind: id.Contact, ID: h.newKey()}
		want := map[string]bool{h.mail(hrInbox, writes, "Eva", nil): false} // that record is a customer of its own
		for _, address := range []string{eva, writes, married} {
			signIn := &ctc.SignIn{Browser: her.ID.Bytes(), Token: []byte(address), ValidMs: 60_000, Email: address}
			h.Node.Do(event.Customer(her.ID), her, &ctc.Command{Body: &ctc.Command_SignIn{SignIn: signIn}})
			want[h.ticket(h.apiKey, protocol.Ticket{Email: address})] = true
			want[h.ticket(h.admin, protocol.Ticket{Email: address})] = address != writes
			time.Sleep(time.Second)
		}
		want[h.ticket(h.createOnly, protocol.Ticket{Email: eva})] = false // somebody else may have the address now
		export := string(h.ask(h.admin, "export_contact", protocol.ExportContact{Contact: her.String(), Notes: true}).body)
		h.expect("", h.admin, "erase", protocol.Erase{Contact: her.String()})
		time.Sleep(10 * time.Second)
		for ticket, included := range want {
			exported, erased := strings.Contains(export, ticket), h.isErased(ticket)
			if exported != included || erased != included {
				h.t.Errorf("%s: exported %v, erased %v, want %v", ticket, exported, erased, included)
			}
		}
	})
}

func TestTheBanOfAStoredUserDoesNotDependOnTheCustomerOfTheAddress(t *testing.T) {
	withHRAt(t, 0, func(h *hrCentre) {
		h.mail(hrInbox, eva, "Eva", nil)
		support, user := h.supervisorKey(), protocol.PutContact{Inbox: inbox, SiteID: "7", Email: eva}
		contact := must[protocol.PutContactOK](h.t, h.ask(support, "put_contact", user)).Contact
		ticket, _ := id.Parse(id.Conversation, h.ticket(support, protocol.Ticket{Contact: contact}))
		record, _ := id.Parse(id.Contact, contact)
		answer := &conv.Post{Text: "Who are you?", Via: channel.Email.Via}
		if _, err := h.sender(gatewaytest.Inbox, eva).Send(h.t.Context(), h.newKey(), ticket, record, answer); err != nil {
			h.t.Fatal(err)
		}
		h.expect("", support, "ban", protocol.PutBan{Contact: contact, Reason: "Spam"})
		time.Sleep(time.Second)
		h.mail(hrInbox, eva, "Eva", nil) // fails if she is banned
	})
}
