package conversations_test

import (
	"strings"
	"testing"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ctc"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
)

// mistake is a merge of Anna's record into Ben's, which takes her address and her plan.
type mistake struct {
	*sideRig
	anna, ben   string // records
	first, late string // Ben's chats; the second has begun during the merge
	annasChat   string
}

func (r *sideRig) mergeRecordsByMistake() *mistake {
	m := &mistake{sideRig: r}
	putAttribute(r.Centre, protocol.Attribute{Key: "plan", Subject: "contact", Type: "text"})
	Do[any](r.admin, "put_rule", protocol.Rule{
		Name: "Gold", On: "started", Actions: []protocol.Action{{Do: "set_priority", Value: "high"}},
		All: []protocol.Condition{{Field: "attribute.plan", Op: "is", Value: "gold"}},
	})
	start := protocol.Start{Name: "Anna Quist", Email: "anna@example.org", Text: "Hi"}
	m.annasChat = Do[protocol.StartOK](r.Visitor(2), "start", start).Conv
	ben := r.Visitor(3)
	m.first = Do[protocol.StartOK](ben, "start", protocol.Start{Name: "Ben Zorn", Text: "Tent"}).Conv
	m.anna, m.ben = r.admin.Row(m.annasChat).Contact, r.admin.Row(m.first).Contact
	plan := map[string]any{"contact": m.anna, "values": map[string]any{"plan": "annas-plan"}}
	Do[any](r.admin, "set_attributes", plan)
	plan = map[string]any{"contact": m.ben, "values": map[string]any{"plan": "bens-plan"}}
	Do[any](r.admin, "set_attributes", plan)
	Do[any](r.admin, "merge_contacts", protocol.MergeContacts{
		Contact: m.ben, With: m.anna, Email: true, Attributes: []string{"plan"},
	})
	r.Pass(time.Second)
	Do[any](ben, "end", protocol.OfConv{Conv: m.first})
	r.Pass(time.Second)
	m.late = Do[protocol.StartOK](ben, "start", protocol.Start{Text: "Stove"}).Conv
	return m
}

func (m *mistake) separate() {
	Do[any](m.admin, "separate_contacts", protocol.SeparateContacts{Contact: m.ben, From: m.anna})
	m.Pass(time.Second)
}

func (m *mistake) erase(contact string) {
	m.T.Helper()
	Do[any](m.admin, "erase", protocol.Erase{Contact: contact})
	m.Pass(time.Minute)
	m.expectText(m.admin.Call("erasures", protocol.Empty{}), `"done":true`)
}

// anyKeeps reports whether a record or one of the conversations has a text.
func (m *mistake) anyKeeps(text, contact string, conversations ...string) bool {
	card, _ := id.Parse(id.Contact, contact)
	kept := m.Node.Keeps(id.Ref{Kind: id.Contact, ID: card}, text)
	for _, c := range conversations {
		kept = kept || m.keeps(c, text)
	}
	return kept
}

func TestAChatGivesUpTheAddressOfASeparatedRecord(t *testing.T) {
	withSides(t, func(t *testing.T, r *sideRig) {
		m := r.mergeRecordsByMistake()
		late, _ := id.Parse(id.Conversation, m.late)
		if got := r.Node.Conversation(late).Email; got != "anna@example.org" {
			t.Fatalf("during the merge, the address is %q", got)
		}
		m.separate()
		if v := r.Node.Conversation(late); v.Email != "" || v.Name != "Ben Zorn" {
			t.Errorf("afterwards, the chat is of %q, %q", v.Name, v.Email)
		}
	})
}

func TestAnErasureRemovesWhatAnUndoneMergeHasCopied(t *testing.T) {
	withSides(t, func(t *testing.T, r *sideRig) {
		r.Pass(time.Second) // the event stream begins
		m := r.mergeRecordsByMistake()
		m.separate()
		annas := []string{"anna@example.org", "annas-plan"}
		for _, text := range annas {
			if !m.anyKeeps(text, m.ben) || !m.keeps(m.first, text) || !m.keeps(m.late, text) {
				t.Fatalf("%q was not copied", text)
			}
		}
		m.erase(m.anna)
		for _, text := range annas {
			if m.anyKeeps(text, m.ben, m.first, m.late) {
				t.Errorf("Ben keeps %q", text)
			}
		}
		for _, text := range []string{"Ben Zorn", "bens-plan"} {
			if !m.anyKeeps(text, m.ben) || !m.keeps(m.first, text) || !m.keeps(m.late, text) {
				t.Errorf("Ben has lost %q", text)
			}
		}
		started := protocol.ReadEvents{Types: []string{"conversation.started"}}
		stream := r.admin.Call("events", started).String()
		if n := strings.Count(stream, `"data":{"conv":"`+m.late); n != 1 {
			t.Errorf("the event stream has the masked start %d times", n)
		}
	})
}

func TestAnErasureRemovesTheNameThatASeparatedRecordHasShown(t *testing.T) {
	withSides(t, func(t *testing.T, r *sideRig) {
		m := r.mergeRecordsByMistake()
		Do[any](r.admin, "ban", map[string]any{"contact": m.ben, "reason": "His threats"})
		r.Pass(time.Second)
		m.separate()
		if !m.keeps(m.annasChat, "His threats") || !m.anyKeeps("Ben Zorn", m.anna) || !m.keeps(m.annasChat, "Ben Zorn") {
			t.Fatal("the name was not copied")
		}
		m.erase(m.ben)
		if m.anyKeeps("Ben Zorn", m.anna, m.annasChat) || m.keeps(m.annasChat, "His threats") {
			t.Error("Anna keeps his name, or the reason of his ban")
		}
		for _, text := range []string{"Anna Quist", "anna@example.org", "annas-plan"} {
			if !m.anyKeeps(text, m.anna) || !m.keeps(m.annasChat, text) {
				t.Errorf("Anna has lost %q", text)
			}
		}
	})
}

// signIn joins a visitor's record to a new account, and returns that.
func (m *mistake) signIn(visitor, name string) string {
	account := id.ID{1: 77}
	as := func(record id.ID, c *ctc.Command) {
		m.Node.Do(event.Customer(record), id.Ref{Kind: id.Contact, ID: record}, c)
	}
	as(account, &ctc.Command{Body: &ctc.Command_SignIn{SignIn: &ctc.SignIn{
		Browser: account.Bytes(), Token: []byte("token"), Name: name,
		TokenUntil: time.Now().Add(time.Hour).UnixMilli(), ValidMs: time.Hour.Milliseconds(),
	}}})
	anonymous, _ := id.Parse(id.Contact, visitor)
	as(anonymous, &ctc.Command{Body: &ctc.Command_Join{Join: &ctc.Join{Into: account.Bytes()}}})
	m.Pass(time.Second)
	return id.Format(id.Contact, account)
}

func TestAnErasureFollowsTheCopiesThroughASignIn(t *testing.T) {
	for _, when := range []string{"before the undo", "after the undo"} {
		check := func(t *testing.T, r *sideRig) {
			m := r.mergeRecordsByMistake()
			visitor := m.ben
			if when == "before the undo" {
				m.ben = m.signIn(visitor, "Ben Zorn")
				m.separate()
			} else {
				m.separate()
				m.ben = m.signIn(visitor, "Ben Zorn")
			}
			m.erase(m.anna)
			for _, text := range []string{"anna@example.org", "annas-plan"} {
				if m.anyKeeps(text, visitor) || m.anyKeeps(text, m.ben, m.first, m.late) {
					t.Errorf("Ben keeps %q", text)
				}
			}
			if !m.anyKeeps("bens-plan", m.ben) || !m.keeps(m.first, "Ben Zorn") {
				t.Error("Ben has lost his own values")
			}
		}
		t.Run(when, func(t *testing.T) { withSides(t, check) })
	}
}

func TestAnErasureFollowsAShownNameThroughASignIn(t *testing.T) {
	withSides(t, func(t *testing.T, r *sideRig) {
		m := r.mergeRecordsByMistake()
		m.separate()
		m.signIn(m.anna, "Anna Quist")
		m.erase(m.ben)
		if m.anyKeeps("Ben Zorn", m.anna, m.annasChat) || !m.keeps(m.annasChat, "Anna Quist") {
			t.Error("her chat has his name, or lacks hers")
		}
	})
}

func TestAnErasureRemovesWhatAnUndoneMergeOfTicketsHasCopied(t *testing.T) {
	names, addresses := []string{"Anna Quist", "Ben Zorn"}, []string{"anna@example.org", "ben@example.org"}
	for erased, name := range names {
		check := func(t *testing.T, r *sideRig) {
			var tickets, records []string
			visitors := []*Client{r.Visitor(2), r.Visitor(3)}
			for i, v := range visitors {
				ticket := protocol.Ticket{Name: names[i], Email: addresses[i], Subject: "Tent", Text: "Hello?"}
				tickets = append(tickets, Do[protocol.StartOK](v, "ticket", ticket).Conv)
				records = append(records, r.admin.Row(tickets[i]).Contact)
			}
			Do[any](r.admin, "merge_contacts", protocol.MergeContacts{
				Contact: records[1], With: records[0], Email: true,
			})
			Do[any](r.admin, "merge_conversations", protocol.MergeConversations{
				Conv: tickets[0], Into: tickets[1], MergedContact: records[0],
			})
			Do[any](visitors[0], "send", protocol.Send{Conv: tickets[0], Text: "Any news?"})
			target, _ := id.Parse(id.Conversation, tickets[1])
			r.Node.Assign(target, gatewaytest.Ana)
			Do[any](r.ana, "send", protocol.Send{Conv: tickets[1], Text: "Soon."})
			r.Pass(time.Minute)
			Do[any](r.admin, "unmerge_conversation", protocol.OfConv{Conv: tickets[0]})
			r.Pass(time.Second)

			m, other := &mistake{sideRig: r}, 1-erased
			if !m.keeps(tickets[other], name) && !m.keeps(tickets[other], addresses[erased]) {
				t.Fatal("nothing was copied")
			}
			m.erase(records[erased])
			for _, text := range []string{name, addresses[erased]} {
				if m.anyKeeps(text, records[other], tickets...) {
					t.Errorf("%q is kept: %s", text, r.admin.Call("history", protocol.History{Conv: tickets[other]}))
				}
			}
			if !m.keeps(tickets[other], names[other]) || !m.keeps(tickets[other], addresses[other]) {
				t.Error("the other customer has lost their own name or address")
			}
		}
		t.Run(name, func(t *testing.T) { withSides(t, check) })
	}
}
