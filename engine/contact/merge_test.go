package contact_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"parley/engine/bans"
	"parley/engine/centre"
	"parley/engine/contact"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

func mergeWith(other string, change ...func(*ctc.Merge)) *ctc.Command {
	m := &ctc.Merge{Contact: name(other).Bytes()}
	for _, f := range change {
		f(m)
	}
	return &ctc.Command{Body: &ctc.Command_Merge{Merge: m}}
}

func separateFrom(other string) *ctc.Command {
	return &ctc.Command{Body: &ctc.Command_Separate{Separate: &ctc.Separate{Contact: name(other).Bytes()}}}
}

func followTo(into string, asked bool) *ctc.Command {
	f := &ctc.Follow{Asked: asked, Name: "Anna", Email: "anna@example.org"}
	if into != "" {
		f.Into = name(into).Bytes()
	}
	return &ctc.Command{Body: &ctc.Command_Follow{Follow: f}}
}

func recordOf(e entity.Send) *conv.Record {
	c, _ := e.Body.(*conv.Command)
	return c.GetSetContact().GetRecord()
}

// The record has the chosen values until the merge is undone. What an agent has changed meanwhile stays.
func TestF80AMergeIsUndone(t *testing.T) {
	k := newCard(t)
	k.do(customer, startIn(shop, "k1"))
	k.do(event.Agent(ana), relabel(vip))
	before := k.s.View()
	out := k.do(event.Agent(ana), mergeWith("laptop", func(m *ctc.Merge) {
		m.Name, m.Email = "Anna", "anna@example.org"
		m.Labels = &centre.LabelChange{Add: [][]byte{name("refund").Bytes(), vip.Bytes()}}
		m.Attributes = &centre.ValueChange{Values: []*centre.Value{{Key: "since", Value: &centre.Value_Text{Text: "2020-01-01"}}}}
	}))
	asked := k.last[0]
	if out.Await == 0 || asked.Target.ID != name("laptop") || id.FromBytes(asked.Body.(*ctc.Command).GetFollow().Into) != self.ID {
		t.Fatalf("asked %v", k.last)
	}
	k.answered(asked, "", nil)
	if r := recordOf(k.last[0]); r.GetName() != "Anna" || id.FromBytes(r.GetContact()) != self.ID || k.last[len(k.last)-1].Target != bans.All {
		t.Fatalf("told %v", k.last)
	}
	if v := k.s.View(); v.Name != "Anna" || v.Email != "anna@example.org" || len(v.Labels) != 2 || len(v.Attributes) != 1 || len(v.Merged) != 1 {
		t.Fatalf("merged: %v", v)
	}
	k.do(event.Agent(ana), updateCard("Anna Nowak", ""))
	k.do(event.Agent(ana), separateFrom("laptop"))
	k.answered(k.last[0], "", nil)
	if r := recordOf(k.last[0]); r == nil || len(r.Contact) != 0 {
		t.Errorf("the conversations still show a merged record: %v", k.last)
	}
	if v := k.s.View(); v.Name != "Anna Nowak" || v.Email != before.Email || !slices.EqualFunc(v.Labels, before.Labels, slices.Equal) || len(v.Attributes)+len(v.Merged) != 0 {
		t.Errorf("undone: %v", v)
	}
}

// The merged record keeps its conversations, and tells each that agents see the other one.
func TestF80AMergedRecordShowsTheOther(t *testing.T) {
	k := newCard(t)
	k.do(customer, startIn(shop, "k1"))
	k.do(from(id.Contact, name("main")), followTo("main", true))
	if r := recordOf(k.last[0]); r.GetName() != "Anna" || k.s.View().Name != "Cy" {
		t.Fatalf("told %v", k.last)
	}
	k.do(customer, startIn(desk, "k2"))
	start := k.last[0]
	k.answered(start, "", &conv.Reply{Number: 2})
	if r := recordOf(k.last[0]); k.last[0].Target != start.Target || r.GetEmail() != "anna@example.org" {
		t.Errorf("a later conversation: %v", k.last)
	}
	k.do(customer, since("2026-12-31"))
	if m := k.last[0]; m.Target.ID != name("main") || len(m.Body.(*ctc.Command).GetMerge().Attributes.Values) != 1 {
		t.Errorf("what the site tells of the customer goes nowhere: %v", k.last)
	}
	k.do(from(id.Contact, name("stranger")), followTo("", false))
	if k.s.View().Into == nil {
		t.Error("separated by another record")
	}
	k.do(from(id.Contact, name("main")), followTo("", true))
	if r := recordOf(k.last[0]); r == nil || len(r.Contact) != 0 || k.s.View().Into != nil {
		t.Errorf("separated, told %v", k.last)
	}
}

// What the customer of a merged record tells later reaches the other one, and from there all conversations.
func TestF80WhatACustomerTellsAfterAMerge(t *testing.T) {
	k := newCard(t)
	k.do(customer, startIn(desk, "k1", func(c *ctc.Start) { c.Name, c.Email = "", "" }))
	chat := k.last[0].Target.ID
	k.do(from(id.Contact, name("main")), followTo("main", true))
	k.do(customer, startIn(desk, "k2", func(c *ctc.Start) {
		c.Conversation, c.Kind, c.Name, c.Subject = chat.Bytes(), conv.Kind_KIND_TICKET, "", "Boots"
	}))
	told := k.last[len(k.last)-1]
	if m, ok := told.Body.(*ctc.Command); !ok || told.Target.ID != name("main") || m.GetMerge().GetEmail() != "cy@example.org" {
		t.Errorf("a chat that becomes a ticket tells %v", k.last)
	}

	k = newCard(t)
	k.do(customer, startIn(desk, "k1", func(c *ctc.Start) { c.Name, c.Email = "", "" }))
	k.do(event.Agent(ana), mergeWith("laptop"))
	k.do(from(id.Contact, name("laptop")), mergeWith("laptop", func(m *ctc.Merge) { m.Email = "cy@example.org" }))
	if len(k.last) != 2 || recordOf(k.last[0]).GetEmail() != "cy@example.org" || k.last[1].Body.(*ctc.Command).GetFollow().GetEmail() != "cy@example.org" {
		t.Errorf("agents still see the old address: %v", k.last)
	}
	k.do(from(id.Contact, name("laptop")), mergeWith("laptop", func(m *ctc.Merge) { m.Email = "other@example.org" }))
	if len(k.last) != 0 {
		t.Errorf("the record keeps its address, and tells %v", k.last)
	}
}

// A later change of the name reaches the newest conversations, the end of the merge all of them.
func TestF80ANewNameReachesTheNewestConversations(t *testing.T) {
	k := newCard(t)
	for n := range 30 {
		k.do(customer, startIn(shop, fmt.Sprint("k", n)))
		c := k.last[0].Target.ID
		k.do(from(id.Conversation, c), ended(c.Bytes()))
	}
	renamed := followTo("main", false)
	renamed.GetFollow().Name = "Anna Nowak"
	for _, step := range []struct {
		c    *ctc.Command
		told int
	}{{followTo("main", true), 30}, {renamed, 20}, {followTo("", true), 30}} {
		if k.do(from(id.Contact, name("main")), step.c); len(k.last) != step.told {
			t.Errorf("%v: %d conversations are told, want %d", step.c, len(k.last), step.told)
		}
	}
}

func TestF80MergesThatAreRefused(t *testing.T) {
	begun := func(more ...func(*card)) *card {
		k := newCard(t)
		k.do(customer, startIn(desk, "k1"))
		for _, f := range more {
			f(k)
		}
		return k
	}
	merged := func(k *card) { k.do(event.Agent(ana), mergeWith("a")) }
	follows := func(k *card) { k.do(from(id.Contact, name("main")), followTo("main", true)) }
	verified := func(k *card) { k.do(customer, signIn("phone", "t1", time.Minute)) }
	month := func(k *card) { k.now = k.now.Add(30*24*time.Hour + time.Second) }
	tests := []struct {
		name string
		k    *card
		by   event.Author
		cmd  *ctc.Command
		want error
	}{
		{"with itself", begun(), event.Agent(ana), mergeWith("contact"), contact.ErrSameContact},
		{"with nobody", begun(), event.Agent(ana), mergeWith(""), entity.ErrInvalid},
		{"by the customer", begun(), customer, mergeWith("a"), entity.ErrForbidden},
		{"into a merged record", begun(follows), event.Agent(ana), mergeWith("a"), contact.ErrMerged},
		{"a record that is merged elsewhere", begun(follows), from(id.Contact, name("b")), followTo("b", true), contact.ErrMerged},
		{"a record that has merged ones", begun(merged), from(id.Contact, name("b")), followTo("b", true), contact.ErrMerged},
		{"a verified customer", begun(verified), from(id.Contact, name("b")), followTo("b", true), contact.ErrVerified},
		{"undone after 30 days", begun(merged, month), event.Agent(ana), separateFrom("a"), contact.ErrMergeOver},
		{"undone by the customer", begun(merged), customer, separateFrom("a"), entity.ErrForbidden},
		{"undone twice", begun(), event.Agent(ana), separateFrom("a"), entity.ErrUnknownEntity},
	}
	for _, tt := range tests {
		if _, err := tt.k.try(tt.by, tt.cmd); !errors.Is(err, tt.want) {
			t.Errorf("%s: %v, want %v", tt.name, err, tt.want)
		}
	}
	k := begun()
	k.do(event.Agent(ana), mergeWith("a", func(m *ctc.Merge) { m.Name = "Anna" }))
	k.answered(k.last[0], contact.ErrVerified.Code, nil)
	if v := k.s.View(); v.Name != "Cy" || len(v.Merged) != 0 {
		t.Errorf("the other record has refused: %v", v)
	}
}

// The model keeps who wrote a name, newest last. Undoing a merge removes what came from that record.
func TestF80AnyOrderOfMergesAndUndos(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		k := newCard(rt)
		k.do(customer, startIn(shop, "k1"))
		type write struct{ by, name string }
		model, merged := []write{{"", "Cy"}}, []string{}
		for i := range rapid.IntRange(1, 20).Draw(rt, "steps") {
			other, text := rapid.SampledFrom([]string{"a", "b", "c"}).Draw(rt, "record"), fmt.Sprint("name ", i)
			switch {
			case rapid.IntRange(0, 3).Draw(rt, "edit") == 0:
				k.do(event.Agent(ana), updateCard(text, ""))
				model = []write{{"", text}}
			case slices.Contains(merged, other):
				k.do(event.Agent(ana), separateFrom(other))
				merged = slices.DeleteFunc(merged, func(m string) bool { return m == other })
				model = slices.DeleteFunc(model, func(w write) bool { return w.by == other })
			default:
				k.do(event.Agent(ana), mergeWith(other, func(m *ctc.Merge) { m.Name = text }))
				merged, model = append(merged, other), append(model, write{other, text})
			}
			if got, want := k.s.View().Name, model[len(model)-1].name; got != want {
				rt.Fatalf("%s, want %s of %v", got, want, model)
			}
		}
	})
}

// The restore of a backup brings back a merge that was undone before the other customer was erased.
func TestARecordThatIsErasedOnRequestTakesItsValuesAlong(t *testing.T) {
	for onRequest, kept := range map[bool]int{true: 0, false: 1} {
		k := newCard(t)
		k.do(customer, startIn(shop, "k1"))
		k.do(event.Agent(ana), mergeWith("laptop", func(m *ctc.Merge) {
			since := &centre.Value{Key: "since", Value: &centre.Value_Text{Text: "2020-01-01"}}
			m.Attributes = &centre.ValueChange{Values: []*centre.Value{since}}
		}))
		other := id.Ref{Kind: id.Contact, ID: name("laptop")}
		forget := &ctc.Forget{Contact: other.ID.Bytes(), OnRequest: onRequest}
		k.do(event.Entity(other), &ctc.Command{Body: &ctc.Command_Forget{Forget: forget}})
		if v := k.s.View(); len(v.Attributes) != kept || len(v.Merged) > 0 {
			t.Errorf("on request %v: %v", onRequest, v)
		}
	}
}
