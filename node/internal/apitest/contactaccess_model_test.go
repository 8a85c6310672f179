package apitest_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/synctest"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
)

// modelCustomer is what one customer has done. Access follows from that alone, whatever Support enters or merges.
type modelCustomer struct {
	address string
	hr      string   // her ticket in HR
	began   string   // her ticket in Support
	served  bool     // the agent has that ticket
	entered []string // tickets that Support has created for her
	merged  bool
}

// foreign reports whether the customer has written to HR only.
func (c *modelCustomer) foreign() bool { return c.hr != "" && c.began == "" }

func TestTicketsAndMergesNeverWidenAccess(t *testing.T) {
	for seed := range testlevel.RaceSize(1, testlevel.Size(6, 100)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			withHR(t, func(h *hrCentre) {
				random := rand.New(rand.NewPCG(uint64(seed), 1))
				h.expect("", h.admin, "put_settings", map[string]any{"name": "Acme", "limit": 4, "ticket_limit": 30})
				var all []*modelCustomer
				for i := range 3 {
					all = append(all, &modelCustomer{address: fmt.Sprintf("c%d@example.org", i)})
				}
				for range 30 {
					order := random.Perm(len(all))
					c, other := all[order[0]], all[order[1]]
					if random.IntN(3) == 0 {
						h.customerStep(random, c)
					} else {
						before := h.foreignDetails(all)
						h.supportStep(random, c, other)
						if after := h.foreignDetails(all); after != before {
							h.t.Fatalf("customers of HR have changed from\n%sto\n%s", before, after)
						}
					}
					for _, c := range all {
						h.checkAccess(c)
					}
				}
			})
		})
	}
}

func (h *hrCentre) customerStep(random *rand.Rand, c *modelCustomer) {
	switch {
	case c.hr == "" && random.IntN(4) > 0:
		c.hr = h.mail(hrInbox, c.address, "Eva", nil)
	case c.address == "c0@example.org": // never writes to Support
	case c.began == "":
		c.began = h.mail(gatewaytest.Inbox, c.address, "Eva", nil)
	case !c.served:
		h.pick(c.began)
		c.served = true
	default:
		h.expect("", h.agent, "unassign", protocol.OfConv{Conv: c.began})
		c.served = false
	}
	h.t.Logf("customer: %+v", *c)
}

func (h *hrCentre) supportStep(random *rand.Rand, c, other *modelCustomer) {
	who := []string{h.agent, h.apiKey}[random.IntN(2)]
	her, with := h.record(c.address), h.record(other.address)
	step, created := random.IntN(10), ""
	h.t.Logf("step %d for %s and %s, by the agent: %v", step, c.address, other.address, who == h.agent)
	switch {
	case step == 0:
		created = h.ticket(h.createOnly, protocol.Ticket{Email: c.address, Name: "By a key"})
	case step == 1:
		created = h.mail(gatewaytest.Inbox, c.address, "Forwarded", &conv.MailPeople{From: "ana@acme.example"})
	case step == 2:
		created = h.releasedTicket(c.address)
	case step == 3 || len(c.entered) == 0:
		created = h.ticket(who, protocol.Ticket{Email: c.address, Name: "Entered"})
	case step == 4:
		created = h.ticket(who, protocol.Ticket{Conv: c.entered[random.IntN(len(c.entered))], Email: other.address})
	case step == 5:
		created = h.ticket(who, protocol.Ticket{Contact: her.String(), Name: "By id", Email: other.address})
	case step == 6:
		a := h.ask(who, "edit_contact", protocol.EditContact{Contact: her.String(), Name: "Edited", Email: other.address})
		if !c.merged && (a.code() != "") != c.foreign() {
			h.t.Fatalf("edit_contact of %+v: %s", *c, a.body)
		}
	case step == 7 && !c.merged && !other.merged && len(other.entered) > 0: // as release 0.3.0 allowed it
		merge := &ctc.Merge{Contact: with.ID.Bytes()}
		h.Node.Do(event.Agent(gatewaytest.Ana), her, &ctc.Command{Body: &ctc.Command_Merge{Merge: merge}})
		c.merged, other.merged = true, true
	case step == 8 && c.merged:
		h.ask(who, "separate_contacts", protocol.SeparateContacts{Contact: her.String(), From: with.String()})
	case h.ask(who, "merge_contacts", protocol.MergeContacts{Contact: her.String(), With: with.String(), Name: true, Email: true}).code() == "":
		if c.merged, other.merged = true, true; c.foreign() || other.foreign() {
			h.t.Fatalf("merged %+v and %+v", *c, *other)
		}
	}
	if created != "" {
		c.entered = append(c.entered, created)
		h.pick(created)
	}
}

// foreignDetails returns the names and addresses of the foreign customers, in their records and in their tickets in HR.
func (h *hrCentre) foreignDetails(all []*modelCustomer) (details string) {
	synctest.Wait()
	for _, c := range all {
		if !c.foreign() {
			continue
		}
		m, err := h.Node.View(h.t.Context(), h.record(c.address))
		if err != nil {
			h.t.Fatal(err)
		}
		hr, _ := id.Parse(id.Conversation, c.hr)
		record, ticket := m.(*ctc.View), h.Node.Conversation(hr)
		details += fmt.Sprintln(record.Name, record.Email, ticket.Name, ticket.Email)
	}
	return details
}

func (h *hrCentre) checkAccess(c *modelCustomer) {
	if c.hr == "" {
		return
	}
	her := h.record(c.address).String()
	for _, who := range []string{h.agent, h.apiKey} {
		shows := func(cmd string, body any) bool { return strings.Contains(string(h.ask(who, cmd, body).body), c.hr) }
		want := c.served && who == h.agent
		history := h.ask(who, "history", protocol.History{Conv: c.hr}).code() == ""
		card, list := shows("card", protocol.OfContact{Contact: her}), shows("list", protocol.List{Contact: her})
		if history != want || card != want || list != want && (list || !c.merged) {
			h.t.Fatalf("%+v: history %v, card %v, list %v, want %v", *c, history, card, list, want)
		}
		if c.foreign() && h.ask(who, "ban", protocol.PutBan{Contact: her, Reason: "Spam"}).code() == "" {
			h.t.Fatalf("%+v was banned", *c)
		}
	}
}
