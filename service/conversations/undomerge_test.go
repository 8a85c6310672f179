package conversations_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"time"

	"parley/engine/conversation"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
	. "parley/node/nodetest"
)

// person is one of two customers whom an agent mistakes for the same one.
type person struct {
	*Client
	name   string // it is part of all their data
	conv   string
	texts  []string
	before protocol.Row
	wrote  bool // during the merge
}

// newPerson begins a chat or a ticket with random details, and leaves it in a random status.
func (r *sideRig) newPerson(dice *rand.Rand, visitor byte, name string) *person {
	p := &person{Client: r.Visitor(visitor), name: name, texts: []string{name + " 0"}}
	email := strings.ToLower(name) + "@example.org"
	shownName := []string{name, name, ""}[dice.IntN(3)]
	if dice.IntN(2) == 0 {
		ticket := protocol.Ticket{Name: shownName, Email: email, Subject: name, Text: p.texts[0]}
		p.conv = Do[protocol.StartOK](p.Client, "ticket", ticket).Conv
	} else {
		start := protocol.Start{Name: shownName, Email: []string{email, ""}[dice.IntN(2)], Text: p.texts[0]}
		p.conv = Do[protocol.StartOK](p.Client, "start", start).Conv
	}
	Do[any](r.admin, "put_label", map[string]any{"name": name})
	for key, of := range map[string]map[string]any{
		"topic": {"conv": p.conv}, "plan": {"contact": r.admin.Row(p.conv).Contact},
	} {
		if name == "Anna" || visitor%2 == 0 {
			Do[any](r.admin, "label", with(of, "add", []string{name}))
			Do[any](r.admin, "set_attributes", with(of, "values", map[string]any{key: name}))
		}
	}
	conv, _ := id.Parse(id.Conversation, p.conv)
	r.Node.Assign(conv, gatewaytest.Ana)
	priority := []string{"low", "normal", "urgent"}[dice.IntN(3)]
	Do[any](r.admin, "set_priority", map[string]any{"conv": p.conv, "priority": priority})
	if dice.IntN(3) > 0 {
		Do[any](r.ana, "send", protocol.Send{Conv: p.conv, Text: "We are on it."})
	}
	statuses := []string{"open", "pending", "on_hold", "resolved"}
	if r.admin.Row(p.conv).Kind != "ticket" { // a resolved chat closes at once
		statuses = statuses[:3]
	}
	Do[any](r.ana, "set_status", map[string]any{"conv": p.conv, "status": statuses[dice.IntN(len(statuses))]})
	r.Pass(time.Second)
	return p
}

func with(body map[string]any, key string, value any) map[string]any {
	more := map[string]any{key: value}
	for k, v := range body {
		more[k] = v
	}
	return more
}

func (p *person) write() {
	p.texts, p.wrote = append(p.texts, fmt.Sprint(p.name, " ", len(p.texts))), true
	Do[any](p.Client, "send", protocol.Send{Conv: p.conv, Text: p.texts[len(p.texts)-1]})
}

// mergeWithRecords merges as the console does after "This is the same person".
func (r *sideRig) mergeWithRecords(source, target string, keepsSourceRecord bool) {
	stays, goes := r.admin.Row(target).Contact, r.admin.Row(source).Contact
	if keepsSourceRecord {
		stays, goes = goes, stays
	}
	Do[any](r.admin, "merge_contacts", protocol.MergeContacts{Contact: stays, With: goes})
	Do[any](r.admin, "merge_conversations", protocol.MergeConversations{Conv: source, Into: target, MergedContact: goes})
	r.Pass(time.Second)
}

// expectOnlyOwnData checks what agents, the customer and an export get after the undo.
func (r *sideRig) expectOnlyOwnData(p, other *person) {
	t, row, was := r.T, r.admin.Row(p.conv), p.before
	got := []any{
		row.Contact, row.Name, row.Email, row.Labels, row.Attributes, row.Priority, len(row.Merged), row.MergedInto,
	}
	want := []any{was.Contact, was.Name, was.Email, was.Labels, was.Attributes, was.Priority, 0, ""}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("%s's conversation has %v, want %v", p.name, got, want)
	}
	switch {
	case p.wrote && (row.UnansweredSince == 0 || row.Status != "new" && row.Status != "open"):
		t.Errorf("%s has written, and is nobody's work: %+v", p.name, row)
	case !p.wrote && (row.UnansweredSince != was.UnansweredSince || row.Status != was.Status):
		t.Errorf("%s's conversation is %s and unanswered since %d, want %s and %d",
			p.name, row.Status, row.UnansweredSince, was.Status, was.UnansweredSince)
	}
	history := protocol.History{Conv: p.conv}
	export := protocol.ExportContact{Contact: row.Contact, Notes: true}
	for reader, answer := range map[string]Answer{
		"an agent": r.admin.Call("history", history), "the customer": p.Call("history", history),
		"the export": r.admin.Call("export_contact", export),
	} {
		for _, text := range p.texts {
			if !strings.Contains(answer.String(), text) {
				t.Errorf("%s lacks %q", reader, text)
			}
		}
		for _, text := range other.texts {
			if strings.Contains(answer.String(), text) {
				t.Errorf("%s has %q among the data of %s", reader, text, p.name)
			}
		}
	}
	for _, answer := range []Answer{
		r.admin.Call("export_contact", export), p.Call("history", history),
	} {
		if answer.Error != nil || strings.Contains(strings.ToLower(answer.String()), strings.ToLower(other.name)) {
			t.Errorf("%s has data of %s: %s %v", p.name, other.name, answer, answer.Error)
		}
	}
}

// A merge and its undo, with both customers writing in between, leave each with only their own data.
func TestAnUndoRestoresAllThatAMergeHasChanged(t *testing.T) {
	for seed := range uint64(testlevel.Size(24, 400)) {
		check := func(t *testing.T, r *sideRig) {
			dice := rand.New(rand.NewPCG(seed, 103))
			Do[any](r.ana, "resolve", protocol.OfConv{Conv: r.conv}) // Ana needs the capacity
			choices := []string{"Anna", "Benno"}
			putAttribute(r.Centre, protocol.Attribute{Key: "topic", Type: "choice", Choices: choices})
			putAttribute(r.Centre, protocol.Attribute{Key: "plan", Subject: "contact", Type: "text"})
			anna, ben := r.newPerson(dice, 2, "Anna"), r.newPerson(dice, byte(3+dice.IntN(2)), "Benno")
			anna.before, ben.before = r.admin.Row(anna.conv), r.admin.Row(ben.conv)

			r.mergeWithRecords(anna.conv, ben.conv, dice.IntN(4) == 0)
			for range dice.IntN(5) {
				// Her message would leave a chat that cannot mail the reply at once, without an undo.
				if dice.IntN(3) == 0 || ben.before.Email == "" && anna.before.Kind == "ticket" {
					ben.write()
				} else {
					anna.write()
				}
				r.Pass(time.Duration(dice.IntN(3)) * time.Second)
			}
			r.Node.Connect(gatewaytest.Ana) // without a page, the connection ends when time passes
			undone := Do[protocol.UnmergeOK](r.admin, "unmerge_conversation", protocol.OfConv{Conv: anna.conv})
			if undone.StillMerged != nil {
				t.Errorf("still merged: %v", undone.StillMerged)
			}
			r.Pass(time.Second)
			r.expectOnlyOwnData(anna, ben)
			r.expectOnlyOwnData(ben, anna)
		}
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { withSides(t, check) })
	}
}

func TestAnUndoNamesTheRecordsThatStayMerged(t *testing.T) {
	for title, version := range map[string]uint32{"merged apart": 0, "in an upgrade": conversation.ReferencesSince} {
		check := func(t *testing.T, r *sideRig) {
			other := protocol.Ticket{Email: "di@example.org", Subject: "Tent", Text: "Hello?"}
			target := Do[protocol.StartOK](r.Visitor(2), "ticket", other).Conv
			records := protocol.MergedContacts{Contact: r.admin.Row(target).Contact, From: r.admin.Row(r.conv).Contact}
			Do[any](r.admin, "merge_contacts", protocol.MergeContacts{Contact: records.Contact, With: records.From})
			merge := protocol.MergeConversations{Conv: r.conv, Into: target, MergedContact: records.Contact}
			r.expectCode(r.admin.Call("merge_conversations", merge), "invalid")
			merge.MergedContact = ""
			if version != 0 {
				merge.MergedContact = records.From
			}
			Do[any](r.admin, "merge_conversations", merge)
			undone := Do[protocol.UnmergeOK](r.admin, "unmerge_conversation", protocol.OfConv{Conv: r.conv})
			r.Pass(time.Second)
			if !reflect.DeepEqual(undone.StillMerged, &records) || r.admin.Row(r.conv).Contact != records.Contact {
				t.Errorf("still merged: %v, want %v", undone.StillMerged, records)
			}
		}
		t.Run(title, func(t *testing.T) { withSidesAt(t, version, check) })
	}
}

func TestATicketKeepsOnlyAnAddressThatItsCustomerHasGiven(t *testing.T) {
	for title, typed := range map[string]string{"borrowed": "", "typed": "cy@example.org"} {
		check := func(t *testing.T, r *sideRig) {
			ben := r.Visitor(2)
			chat := Do[protocol.StartOK](ben, "start", protocol.Start{Text: "Tent"}).Conv
			r.mergeWithRecords(r.conv, chat, false)
			form := protocol.Ticket{Conv: chat, Email: typed, Subject: "Tent"}
			ticket := Do[protocol.StartOK](ben, "ticket", form).Conv
			if got := r.admin.Row(ticket).Email; got != "cy@example.org" {
				t.Fatalf("during the merge, the address is %q", got)
			}
			Do[any](r.admin, "unmerge_conversation", protocol.OfConv{Conv: r.conv})
			r.Pass(time.Second)
			if row := r.admin.Row(ticket); row.Email != typed || row.Recipient != nil {
				t.Errorf("replies go to %q, %v", row.Email, row.Recipient)
			}
		}
		t.Run(title, func(t *testing.T) { withSides(t, check) })
	}
}
