package apitest_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/channel"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/asd"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
	"parley/service"
	"parley/service/channels"
)

// Each history is played twice: with the customers of HR, and without them. Support enters their
// addresses wherever it can. It must see the same both times, and change nothing of theirs.
func TestHiddenCustomersMakeNoDifference(t *testing.T) {
	for seed := range testlevel.RaceSize(1, testlevel.Size(3, 50)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			with, without := playHistory(t, uint64(seed), true), playHistory(t, uint64(seed), false)
			for i := range min(len(with), len(without)) {
				if with[i] != without[i] {
					t.Fatalf("line %d with the customers of HR:\n%s\nand without them:\n%s", i, with[i], without[i])
				}
			}
			if len(with) != len(without) {
				t.Errorf("%d lines with the customers of HR, and %d without them", len(with), len(without))
			}
		})
	}
}

var hiddenAddresses = []string{"eva@example.org", "ida@example.org"}

// history is one run. Support and HR draw their own random numbers.
type history struct {
	*hrCentre
	support, hr *rand.Rand
	supervisor  string // Authorization header
	label       string // of customers; a rule and a policy test it

	tickets  []string // of Support
	contacts []string // of these tickets, and of Support's users
	hidden   []string // records of HR's customers

	seen  []string          // what Support has seen
	names map[string]string // of the ids in seen
}

// playHistory returns what Support has seen, without what differs between any two runs.
func playHistory(t *testing.T, seed uint64, withHR bool) (seen []string) {
	synctest.Test(t, func(t *testing.T) {
		h := &history{
			hrCentre: newHRCentre(t, 0), names: map[string]string{},
			support: rand.New(rand.NewPCG(seed, 1)), hr: rand.New(rand.NewPCG(seed, 2)),
		}
		h.supervisor = h.supervisorKey()
		h.label = h.putCustomerRule()
		h.ask(h.supervisor, "events", protocol.ReadEvents{}) // the feeds begin
		began := time.Now()
		for range 25 {
			if withHR {
				h.stepOfHR()
			}
			before := h.stateOfHR()
			h.stepOfSupport()
			after := h.stateOfHR()
			if after != before {
				t.Fatalf("%s\nhas changed HR's customers from\n%sto\n%s", h.seen[len(h.seen)-1], before, after)
			}
			h.look()
		}
		h.lookAtEvents(began)
		seen = h.seen
	})
	return seen
}

// putCustomerRule returns a label of customers for which a rule writes a note in each new conversation.
func (h *hrCentre) putCustomerRule() string {
	label := must[protocol.VersionOK](h.t, h.ask(h.admin, "put_label", protocol.Label{Name: "Ill"})).ID
	h.expect("", h.admin, "put_rule", protocol.Rule{
		Name: "Ill", On: "started",
		All:     []protocol.Condition{{Field: "customer_label", Op: "is", Value: label}},
		Actions: []protocol.Action{{Do: "note", Value: "She is ill."}},
	})
	return label
}

func anyOf(random *rand.Rand, all []string) string { return all[random.IntN(len(all))] }

func (h *history) stepOfHR() {
	address, step := anyOf(h.hr, hiddenAddresses), h.hr.IntN(10)
	if len(h.hidden) == 0 {
		step %= 4
	}
	inbox, record := id.Format(id.Inbox, hrInbox), h.record(address)
	switch step {
	case 0:
		s, err := h.admit(channels.Envelope{Inbox: hrInbox, Address: address})
		if err == nil { // unless she is banned
			h.hidden = append(h.hidden, h.contactOf(h.write(s, &conv.Post{})))
		}
	case 1:
		imported := &ctc.Import{Name: "Eva Secret", Email: address, Identified: &ctc.Identified{Verified: true}}
		h.Node.Do(event.System, record, &ctc.Command{Body: &ctc.Command_Import{Import: imported}})
		h.hidden = append(h.hidden, record.String())
	case 2:
		user := protocol.PutContact{Inbox: inbox, SiteID: address, Name: "Eva Secret", Email: address}
		h.hidden = append(h.hidden, must[protocol.PutContactOK](h.t, h.ask(h.admin, "put_contact", user)).Contact)
	case 3:
		browser := fmt.Sprintf("Visitor %s:%s", inbox, gatewaytest.Secret(byte(len(h.hidden))))
		form := protocol.Ticket{Name: "Eva Secret", Email: address, Subject: "Pay", Text: "Hello"}
		h.hidden = append(h.hidden, h.contactOf(must[protocol.StartOK](h.t, h.ask(browser, "ticket", form)).Conv))
	case 4:
		h.suspend(hrInbox, address)
	case 5, 6:
		her := protocol.Described{Contact: anyOf(h.hr, h.hidden)}
		h.expect("", h.admin, "label", protocol.Relabel{Described: her, Add: []string{h.label}})
	case 7:
		edit := protocol.EditContact{Contact: anyOf(h.hr, h.hidden), Name: "Eva Married", Email: "new." + address}
		h.expect("", h.admin, "edit_contact", edit)
	case 8: // refused if she has no conversation
		h.ask(h.admin, "ban", protocol.PutBan{Contact: anyOf(h.hr, h.hidden), Reason: "Secret"})
	case 9: // refused for some pairs
		merge := protocol.MergeContacts{Contact: anyOf(h.hr, h.hidden), With: anyOf(h.hr, h.hidden)}
		h.ask(h.admin, "merge_contacts", merge)
	}
}

// stateOfHR returns HR's customers and suspended e-mail as an administrator sees them,
// and whether their e-mail is taken.
func (h *history) stateOfHR() (state string) {
	time.Sleep(time.Second)
	for _, contact := range h.hidden {
		record, _ := id.Parse(id.Contact, contact)
		v, err := h.Node.View(h.t.Context(), id.Ref{Kind: id.Contact, ID: record})
		state += fmt.Sprintln(v, err)
		for _, l := range v.(*ctc.View).Conversations {
			state += fmt.Sprintln(h.Node.Conversation(id.FromBytes(l.Conversation)).Seq)
		}
	}
	for _, address := range hiddenAddresses {
		s, err := h.admit(channels.Envelope{Inbox: hrInbox, Address: address})
		state += fmt.Sprintln(err, s != nil && s.Muted != nil)
	}
	return state + string(h.ask(h.admin, "set_aside_mails", protocol.Empty{}).body)
}

func (h *history) stepOfSupport() {
	address, who := anyOf(h.support, hiddenAddresses), anyOf(h.support, []string{h.agent, h.apiKey, h.supervisor})
	form := protocol.Ticket{
		Subject: "Call", Text: "Hello", Email: address, Queue: id.Format(id.Queue, gatewaytest.Queue),
	}
	step := h.support.IntN(16)
	if len(h.tickets) == 0 {
		h.create(who, form)
		return
	}
	// The id of her record is not secret for somebody who had access once.
	contact := anyOf(h.support, slices.Concat(h.contacts, []string{h.record(address).String()}))
	ticket := anyOf(h.support, h.tickets)
	switch step {
	case 0, 1, 2:
		h.create(who, form)
	case 3:
		form.Name = "Entered"
		h.create(h.createOnly, form)
	case 4:
		form.Conv = ticket
		h.create(who, form)
	case 5:
		form.Contact = contact
		h.create(who, form)
	case 6:
		s, err := h.admit(h.forwarded(address))
		h.note("forward", fmt.Sprint(err))
		if err == nil {
			h.add(h.write(s, &conv.Post{People: &conv.MailPeople{From: "ana@acme.example"}}))
		}
	case 7:
		user := protocol.PutContact{Inbox: inbox, SiteID: "7", Email: address}
		var ok protocol.PutContactOK
		if json.Unmarshal(h.do(h.supervisor, "put_contact", user).body, &ok) == nil && ok.Contact != "" {
			h.contacts = append(h.contacts, ok.Contact)
		}
	case 8:
		h.do(who, "edit_contact", protocol.EditContact{Contact: contact, Name: "Edited", Email: address})
	case 9:
		h.do(who, "merge_contacts", protocol.MergeContacts{Contact: contact, With: anyOf(h.support, h.contacts)})
	case 10:
		h.do(h.supervisor, "ban", protocol.PutBan{Contact: contact, Reason: "Spam"})
	case 11:
		h.do(h.supervisor, "unban", protocol.Unban{Contact: contact})
	case 12:
		h.do(h.supervisor, "mute", protocol.OfConv{Conv: ticket})
	case 13:
		h.do(h.supervisor, "export_contact", protocol.ExportContact{Contact: contact, Notes: true})
	default:
		h.do(h.supervisor, "erase", protocol.Erase{Contact: contact})
	}
}

func (h *history) create(who string, form protocol.Ticket) {
	if a := h.do(who, "ticket", form); a.code() == "" {
		h.add(must[protocol.StartOK](h.t, a).Conv)
	}
}

func (h *history) add(ticket string) {
	h.tickets, h.contacts = append(h.tickets, ticket), append(h.contacts, h.contactOf(ticket))
}

// look reads what Support can read about its newest ticket and another one, and about an address.
func (h *history) look() {
	who, address := anyOf(h.support, []string{h.agent, h.supervisor}), anyOf(h.support, hiddenAddresses)
	for _, ticket := range []string{h.tickets[len(h.tickets)-1], anyOf(h.support, h.tickets)} {
		h.do(who, "view", protocol.OfConv{Conv: ticket})
		h.lookAtHistory(who, ticket)
		h.do(who, "card", protocol.OfContact{Contact: h.contactOf(ticket)})
	}
	h.do(who, "card", protocol.OfContact{Contact: h.record(address).String()})
	h.do(who, "contacts", protocol.FindContacts{Query: address})
	h.do(who, "list", protocol.List{Contact: h.record(address).String()})
	h.do(h.supervisor, "bans", protocol.Page{})
}

// lookAtHistory sorts the events, because linked tickets that are closed together tell each other in any order.
func (h *history) lookAtHistory(who, ticket string) {
	a := h.ask(who, "history", protocol.History{Conv: ticket})
	if a.code() != "" {
		h.note("history", string(a.body))
		return
	}
	var lines []string
	for _, e := range must[struct{ Events []json.RawMessage }](h.t, a).Events {
		lines = append(lines, h.normalise(anySeq.ReplaceAllString(string(e), "*")))
	}
	slices.Sort(lines)
	h.seen = append(h.seen, lines...)
}

// lookAtEvents sorts the events, because those of different shards have no order.
func (h *history) lookAtEvents(since time.Time) {
	time.Sleep(time.Second)
	var lines []string
	for read := (protocol.ReadEvents{Since: since.UnixMilli()}); ; {
		page := must[struct {
			Events []struct {
				Type string
				Data struct {
					Conv, Contact string
					Seq           uint64
				}
			}
			Cursor string
			More   bool
		}](h.t, h.ask(h.supervisor, "events", read))
		for _, e := range page.Events {
			if !strings.HasPrefix(e.Type, "agent.") {
				lines = append(lines, h.normalise(fmt.Sprint(e)))
			}
		}
		if !page.More {
			break
		}
		read = protocol.ReadEvents{After: page.Cursor}
	}
	slices.Sort(lines)
	h.seen = append(h.seen, lines...)
}

func (h *history) do(who, command string, body any) answer {
	a := h.ask(who, command, body)
	h.note(command, string(a.body))
	return a
}

func (h *history) note(what, answer string) {
	h.seen = append(h.seen, what+" "+h.normalise(answer))
}

var (
	anyID  = regexp.MustCompile(`\b[a-z]{3,4}_[0-9a-zA-Z]{20,}`)
	anySeq = regexp.MustCompile(`"seq":\d+`)
	// Times, the numbers of conversations and cursors depend on what else the centre does.
	varying = regexp.MustCompile(`\b\d{12,13}\b|"number":\d+|"(cursor|next|key)":"[^"]*"`)
)

// normalise numbers ids in the order in which Support sees them.
func (h *history) normalise(text string) string {
	return anyID.ReplaceAllStringFunc(varying.ReplaceAllString(text, "*"), func(i string) string {
		if h.names[i] == "" {
			h.names[i] = fmt.Sprint(i[:4], len(h.names))
		}
		return h.names[i]
	})
}

func (h *hrCentre) contactOf(conversation string) string {
	c, _ := id.Parse(id.Conversation, conversation)
	return id.Format(id.Contact, id.FromBytes(h.Node.Conversation(c).Contact))
}

func (h *hrCentre) admit(e channels.Envelope) (*channels.Sender, *protocol.Error) {
	return h.App.Channels.Sender(h.t.Context(), e)
}

// forwarded describes an e-mail that the agent has forwarded to Support.
func (h *hrCentre) forwarded(address string) channels.Envelope {
	agent := service.PersonOf(gatewaytest.People()[0], h.Node.Config())
	return channels.Envelope{Inbox: gatewaytest.Inbox, Address: address, EnteredBy: &agent, Key: h.newKey()}
}

// write begins a ticket with an e-mail that has the other fields of p.
func (h *hrCentre) write(s *channels.Sender, p *conv.Post) string {
	h.t.Helper()
	p.Text, p.Via = "Hello", channel.Email.Via
	c, err := s.Ticket(h.t.Context(), h.newKey(), "Eva", "Question", p)
	if err != nil {
		h.t.Fatal(err)
	}
	return id.Format(id.Conversation, c)
}

func (h *hrCentre) suspend(inbox id.ID, address string) {
	h.t.Helper()
	m := &asd.Mail{
		Id: h.newKey().Bytes(), Inbox: inbox.Bytes(), Address: address, Reason: asd.Reason_LIST,
		Contacts: [][]byte{h.record(address).ID.Bytes()}, Size: 1,
	}
	if _, err := h.App.Channels.SetAside(h.t.Context(), m, []byte("x"), false); err != nil {
		h.t.Fatal(err)
	}
}
