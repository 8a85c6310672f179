package moving_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

func differ(t *testing.T, a, b string) {
	t.Helper()
	if a == b || a == "" || b == "" {
		t.Errorf("got %q and %q, want two customers", a, b)
	}
}

func whatsApp(number string) []protocol.ArchivedAddress {
	return []protocol.ArchivedAddress{{Channel: "whatsapp", Inbox: "Shop", ID: number}}
}

func TestAMovedCustomerIsTheSameCustomer(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		a := newRig(t)
		user := a.signsIn("Shop", "u-17")
		self, _ := id.Parse(id.Contact, user)
		a.node.Begin(self, "Una", "Signed in")
		mail := a.mails("Help", "mia@example.org", "By e-mail").Contact
		corrected := a.mails("Help", "old@example.org", "From the old address").Contact
		ask[any](a, "edit_contact", object{"contact": corrected, "email": "new@example.org"})
		phone := a.writesByWhatsApp("Help", "DE.17", "4915550101", "By WhatsApp")
		ask[any](a, "delete_integration", object{"id": a.node.Config().ChannelOf(gatewaytest.Other).Ref().String()})
		folder, first := a.export()
		has(t, first, `"site_id":"u-17","site_inboxes":["Shop"],"verified":true`, `{"channel":"whatsapp","inbox":"Help","id":"DE.17","alias":"4915550101"}`)

		b := newOtherRig(t)
		b.imports(folder, "problems: 0")
		equal(t, b.exported(), first)
		b.imports(folder, "conversations: 4 unchanged", "problems: 0")
		equal(t, b.signsIn("Shop", "u-17"), user)
		differ(t, b.signsIn("Help", "u-17"), user) // another site has other users
		equal(t, b.mails("Help", "mia@example.org", "Again by e-mail").Contact, mail)
		equal(t, b.mails("Help", "old@example.org", "Again from the old address").Contact, corrected)
		differ(t, b.writesByWhatsApp("Help", "DE.18", "4915550101", "The number is mine now").Contact, phone.Contact)
		again := b.writesByWhatsApp("Help", "DE.17", "", "Again by WhatsApp")
		equal(t, []string{again.Contact, again.Conv}, []string{phone.Contact, phone.Conv})
	})
}

func TestAMovedEnteredTicketIsErasedWithItsCustomer(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		a := newRig(t)
		mia := a.mails("Help", "mia@example.org", "By e-mail").Contact
		ticket := &conv.CreateTicket{Subject: "Entered", Text: "She has called.", Email: "mia@example.org"}
		create := &ctc.CreateTicket{Ticket: ticket, Inbox: gatewaytest.Inbox.Bytes(), Entered: true}
		done := make(chan actors.Answer, 1)
		a.node.Ask(actors.Ask{
			Target: id.Ref{Kind: id.Contact, ID: id.ID{1: 7}}, By: event.Agent(gatewaytest.Ana), Key: id.ID{1: 8},
			Body: &ctc.Command{Body: &ctc.Command_CreateTicket{CreateTicket: create}}, Done: func(a actors.Answer) { done <- a },
		})
		<-done
		folder, first := a.export()
		has(t, first, `"entered":true`, "She has called.")

		b := newOtherRig(t)
		b.imports(folder, "problems: 0")
		equal(t, b.exported(), first)
		ask[any](b, "erase", protocol.Erase{Contact: mia})
		time.Sleep(10 * time.Second)
		lacks(t, b.exported(), "mia@", "She has called.")
	})
}

func TestACustomerOfAnotherProductIsReachedInEveryChannel(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, c := newRig(t), pastChat("mia", day)
		c.Customer.SiteID, c.Customer.SiteInboxes, c.Customer.Verified, c.Customer.EmailVerified = "u-17", []string{"Shop"}, true, true
		c.Customer.Addresses = whatsApp("+49 155 50101")
		r.imports(history{c}, "problems: 0")
		mia := r.rows()[0].Contact
		equal(t, r.signsIn("Shop", "u-17"), mia)
		equal(t, r.mails("Shop", "Mia@example.org", "By e-mail").Contact, mia)
		equal(t, r.writesByWhatsApp("Help", "DE.17", "4915550101", "To a channel in another inbox").Contact, mia)
		differ(t, r.writesByWhatsApp("Shop", "DE.17", "4915550101", "To a second number of the shop").Contact, mia)
		has(t, fmt.Sprint(ask[object](r, "export_contact", object{"contact": mia})), "4915550101", "u-17")

		ask[any](r, "erase", protocol.Erase{Contact: mia})
		r.imports(history{c}, "conversations: 1 erased")
		lacks(t, r.exported(), "u-17", "mia@")
	})
}

func TestHistoryJoinsWhatTheCustomerHasWrittenHere(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, h := newRig(t), history{pastChat("una", day), pastChat("wim", day)}
		user, phone := r.signsIn("Shop", "u-17"), r.writesByWhatsApp("Shop", "", "4915550101", "Hello").Contact
		h[0].Customer.SiteID, h[0].Customer.SiteInboxes = "u-17", []string{"Shop"}
		h[1].Customer.Email, h[1].Customer.Addresses = "", whatsApp("4915550101")
		h[0].Events[3].Text, h[1].Events[3].Text = "To Una", "To Wim"
		r.imports(h, "problems: 0")
		equal(t, []string{r.rowWith("To Una").Contact, r.rowWith("To Wim").Contact}, []string{user, phone})
	})
}

// Anybody can type any address, and whoever signs in reads all conversations of the record.
func TestAnImportGivesNoAccessToTheMailOfAnUnverifiedAddress(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		claims := func(name, address string) protocol.ArchivedConversation {
			c := pastChat(name, day)
			c.Customer.Email, c.Customer.SiteID, c.Customer.SiteInboxes, c.Customer.Verified = address, name, []string{"Shop"}, true
			return c
		}
		wrote := r.mails("Shop", "vera@example.org", "Before the import").Contact
		insists := claims("second", "walt@example.org")
		insists.Customer.Addresses = []protocol.ArchivedAddress{{Channel: "email", ID: "walt@example.org"}}
		r.imports(history{claims("first", "vera@example.org"), insists}, "it is not verified, and the customer can sign in", "problems: 1")
		differ(t, r.signsIn("Shop", "first"), wrote)
		differ(t, r.signsIn("Shop", "second"), r.mails("Shop", "walt@example.org", "After the import").Contact)

		later := claims("third", "xena@example.org")
		later.Customer.SiteID = ""
		r.imports(history{later})
		r.imports(history{claims("third", "xena@example.org")}, "user id is left out")
		differ(t, r.signsIn("Shop", "third"), r.mails("Shop", "xena@example.org", "After the second run").Contact)

		owner, typed := claims("fourth", "yara@example.org"), pastChat("visitor", day)
		owner.Customer.EmailVerified, typed.Customer.Email, typed.Events[3].Text = true, "yara@example.org", "To the visitor"
		r.imports(history{owner}, "problems: 0")
		r.imports(history{typed}, "it belongs to the customer")
		differ(t, r.signsIn("Shop", "fourth"), r.rowWith("To the visitor").Contact)
	})
}

// An erasure empties the record, but the user id and the e-mail address still lead to it.
func TestAnErasedRecordIsGivenToNobodyElse(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, owner := newRig(t), pastChat("yara", day)
		owner.Customer.SiteID, owner.Customer.SiteInboxes, owner.Customer.EmailVerified = "u-17", []string{"Shop"}, true
		r.imports(history{owner})
		yara := r.rows()[0].Contact
		ask[any](r, "erase", protocol.Erase{Contact: yara})
		time.Sleep(time.Hour)

		user, visitor, earlier := pastChat("user", time.Minute*5), pastChat("visitor", time.Minute*5), pastChat("user", day)
		user.Customer.Email, user.Customer.SiteID, user.Customer.SiteInboxes = "yara@example.org", "u-18", []string{"Shop"}
		visitor.Customer.Email, visitor.Events[3].Text, earlier.Customer = "yara@example.org", "To the visitor", user.Customer
		r.imports(history{user, visitor}, "conversations: 2 created")
		differ(t, r.signsIn("Shop", "u-18"), yara)
		differ(t, r.rowWith("To the visitor").Contact, yara)
		r.imports(history{earlier}, "conversations: 1 erased")
	})
}

func TestAnErasedCustomerWhoHasReturnedCanBeMovedAgain(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		a := newRig(t)
		user, mail := a.signsIn("Shop", "u-17"), a.mails("Help", "mia@example.org", "By e-mail").Contact
		folder, _ := a.export()
		b := newOtherRig(t)
		b.imports(folder)
		ask[any](b, "erase", protocol.Erase{Contact: user})
		ask[any](b, "erase", protocol.Erase{Contact: mail})
		time.Sleep(time.Minute)
		equal(t, []string{b.signsIn("Shop", "u-17"), b.mails("Help", "mia@example.org", "Again").Contact}, []string{user, mail})
		has(t, b.exported(), `"site_id":"u-17","site_inboxes":["Shop"]`, `{"channel":"email","id":"mia@example.org"}`)
	})
}

func TestALaterRunFillsInEmptyDetails(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, c := newRig(t), pastChat("ivy", day)
		c.Customer.Name, c.Customer.Email, c.EndedAt = "", "", 0
		r.imports(history{c})
		c.Customer.Name, c.Customer.Email = "Ivy", "ivy@example.org"
		r.imports(history{c}, "conversations: 1 updated")
		row := r.rows()[0]
		equal(t, []string{row.Name, row.Email}, "[Ivy ivy@example.org]")
		c.Customer.Name = "Somebody else"
		r.imports(history{c}, "conversations: 1 unchanged")
		r.imports(history{c, {ID: "next", Customer: c.Customer, Inbox: "Shop", Queue: "Support", Kind: "live", StartedAt: c.StartedAt + 1}}, "1 created")
		equal(t, r.rows()[0].Contact, row.Contact)
		equal(t, ask[protocol.CardOK](r, "card", protocol.OfContact{Contact: row.Contact}).Contact.Name, "Ivy")
		equal(t, r.mails("Shop", "ivy@example.org", "By e-mail").Contact, row.Contact)

		r.imports(customers([]protocol.ArchivedCustomer{{ID: "gil", Email: "gil@example.org"}}), "customers: 1 created")
		r.imports(customers([]protocol.ArchivedCustomer{{ID: "gil", Name: "Gil", Email: "gil@example.org"}}), "customers: 1 updated")
	})
}

func TestABanHoldsAfterTheMoveUntilItIsLifted(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		a, until := newRig(t), time.Now().Add(day).UnixMilli()
		mail := a.mails("Shop", "spam@example.org", "Cheap pills").Contact
		ask[any](a, "ban", protocol.PutBan{Contact: mail, Reason: "Spam", Range: "203.0.113.0/24"})
		ask[any](a, "ban", protocol.PutBan{Contact: a.writesByWhatsApp("Help", "", "4915550101", "Insults").Contact, Reason: "Rude", Until: until})
		folder, first := a.export()

		b := newOtherRig(t)
		cursor := ask[protocol.EventsOK](b, "events", protocol.ReadEvents{After: protocol.AfterNow}).Cursor
		b.imports(folder)
		equal(t, ask[object](b, "events", protocol.ReadEvents{After: cursor})["events"], "[]")
		has(t, b.exported(), `"ban":{"reason":"Spam","range":"203.0.113.0/24"}`, first[strings.Index(first, `{"conversation"`):strings.Index(first, `{"end"`)])
		equal(t, b.mails("Shop", "spam@example.org", "More pills").Conv, "")
		equal(t, b.writesByWhatsApp("Help", "", "4915550101", "More insults").Conv, "")

		ask[any](b, "unban", protocol.Unban{Contact: mail})
		b.imports(folder)
		equal(t, b.mails("Shop", "spam@example.org", "Sorry").Contact, mail)
		time.Sleep(day)
		differ(t, b.writesByWhatsApp("Help", "", "4915550101", "Good morning").Contact, mail)
	})
}

func TestAClusterOfVersion4ReportsWhatItCannotKeep(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, c := newRigWith(t, gatewaytest.Options{ClusterVersion: 4}), pastChat("mia", day)
		c.Customer.Addresses, c.Customer.Ban, c.Muted, c.Events[3].Failed = whatsApp("4915550101"), &protocol.ArchivedBan{}, true, true
		c.Events = append(c.Events,
			protocol.ArchivedEvent{Type: "resolved", At: c.EndedAt, By: "system", Value: "agent", UndoMS: 9000})
		r.imports(history{c}, "conversations: 1 created", "addresses and ban are left out", "mutes and skills are left out",
			"failed replies are left out", "undoing resolutions are left out")
		lacks(t, r.exported(), "4915550101", `"ban"`, `"muted"`, `"failed"`, `"undo_ms"`)
		equal(t, r.mails("Shop", "mia@example.org", "By e-mail").Contact, r.rowWith("On its way.").Contact)
	})
}

func TestABotsWorkAndAFailedReplyAreCounted(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, solved, failed := newRig(t), pastChat("bea", day), pastChat("fay", day)
		at := solved.StartedAt
		solved.Events = []protocol.ArchivedEvent{
			solved.Events[0], {Type: "bot_assigned", At: at, By: "system", Bot: "Robin"},
			{Type: "message", At: at + 1000, By: "bot", Author: "Robin", Text: "It comes tomorrow."},
			{Type: "resolved", At: at + 2000, By: "bot", Author: "Robin", Value: "bot"},
		}
		failed.Events[3].Failed = true
		r.imports(history{solved, failed}, "problems: 0")
		report := func(metric string) protocol.ReportRow {
			return ask[protocol.ReportOK](r, "report", protocol.Report{Metric: metric, Since: at - 1, Until: time.Now().UnixMilli()}).Rows[0]
		}
		equal(t, []any{report("bot_resolved").Count, report("abandoned").Count}, "[1 0]")
		has(t, fmt.Sprint(ask[object](r, "history", object{"conv": r.rowWith("On its way.").Conv})), "failed:true")
	})
}
