package contact_test

import (
	"maps"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/rules"
)

// testedCard returns a card in a centre with a rule that tests the attribute "since".
func testedCard(t *testing.T) *card {
	k := newCard(t)
	k.config.Rules = map[id.ID]*rules.Rule{name("rule"): {Id: name("rule").Bytes(), On: rules.Trigger_CUSTOMER_MESSAGE,
		All: []*rules.Condition{{Field: "attribute.since", Op: "present"}}}}
	k.config.Index()
	return k
}

// begins starts a conversation and returns its id.
func (k *card) begins(inbox id.ID, key string) id.ID {
	k.do(customer, startIn(inbox, key))
	return k.last[0].Target.ID
}

// expectCopies checks what the last step has sent to each conversation, as a text.
func (k *card) expectCopies(t *testing.T, when string, want map[id.ID]string) {
	t.Helper()
	got := map[id.ID]string{}
	for _, e := range k.last {
		c, _ := e.Body.(*conv.Command)
		if c.GetCustomerAttributes() == nil && c.GetStart() == nil {
			continue
		}
		got[e.Target.ID] += "copy"
		for _, v := range append(c.GetStart().GetCustomerAttributes(), c.GetCustomerAttributes().GetValues()...) {
			got[e.Target.ID] += " " + v.Key + "=" + v.AsText()
		}
	}
	if !maps.Equal(got, want) {
		t.Errorf("%s: sent %q, want %q", when, got, want)
	}
}

func withValue(key, text string) func(*ctc.Merge) {
	return func(m *ctc.Merge) {
		m.Attributes = &centre.ValueChange{Values: []*centre.Value{{Key: key, Value: &centre.Value_Text{Text: text}}}}
	}
}

func TestOpenConversationsGetTheAttributesThatAreTested(t *testing.T) {
	k := testedCard(t)
	closed := k.begins(shop, "k1")
	k.do(from(id.Conversation, closed), ended(closed.Bytes()))
	open := k.begins(shop, "k2")
	k.do(event.Agent(ana), since("2020-01-01"))
	k.expectCopies(t, "a change", map[id.ID]string{open: "copy since=2020-01-01"})
	k.do(event.Agent(ana), relabel(vip))
	k.expectCopies(t, "another change", nil)
	next := k.begins(desk, "k3")
	k.expectCopies(t, "a start", map[id.ID]string{next: "copy since=2020-01-01"})

	k.config = centreConfig()
	k.do(event.Agent(ana), since("2021-01-01"))
	k.expectCopies(t, "without the rule", nil)
}

func TestATakeOverRenewsTheCopies(t *testing.T) {
	k := testedCard(t)
	k.do(customer, signIn("phone", "t1", time.Minute))
	own := k.begins(shop, "k1")
	k.do(from(id.Contact, name("a")), takeOver("a", "first"))
	k.expectCopies(t, "the card gains a value", map[id.ID]string{own: "copy since=2020-01-01", name("first"): "copy since=2020-01-01"})
	k.do(from(id.Contact, name("a")), takeOver("a", "first"))
	k.expectCopies(t, "a repetition", nil)

	k.do(event.Agent(ana), since("2010-01-01"))
	k.do(from(id.Contact, name("b")), takeOver("b", "second"))
	const kept = "copy since=2010-01-01"
	k.expectCopies(t, "the card keeps its value", map[id.ID]string{own: kept, name("first"): kept, name("second"): kept})

	visitor := testedCard(t)
	visitor.begins(desk, "k1")
	visitor.do(customer, joinTo(name("verified")))
	visitor.expectCopies(t, "handing over", nil)
	_, _ = visitor.try(event.Agent(ana), since("2030-01-01")) // whether or not it is refused
	visitor.expectCopies(t, "after handing over", nil)
}

func TestAMergeAndItsUndoingRenewTheCopies(t *testing.T) {
	k := testedCard(t)
	own := k.begins(shop, "k1")
	k.do(event.Agent(ana), mergeWith("tablet", withValue("shoe_size", "42")))
	k.expectCopies(t, "a merge of a value that is not tested", nil)
	next := k.effects + 1
	out := k.do(event.Agent(ana), mergeWith("laptop", withValue("since", "2020-01-01")))
	k.expectCopies(t, "a merge", map[id.ID]string{own: "copy since=2020-01-01"})
	if out.Await != next || k.last[0].Target.ID != name("laptop") {
		t.Errorf("the answer waits for effect %d of %v", out.Await, k.last)
	}
	k.do(from(id.Contact, name("laptop")), mergeWith("laptop", withValue("since", "2021-01-01")))
	k.expectCopies(t, "news of the merged record", map[id.ID]string{own: "copy since=2021-01-01"})
	k.do(event.Agent(ana), separateFrom("laptop"))
	k.expectCopies(t, "the undoing", map[id.ID]string{own: "copy"})
}

// Anybody can claim an address, so the replies of rules must not depend on what is known of the other record.
func TestAMergedRecordKeepsItsOwnCopies(t *testing.T) {
	k := testedCard(t)
	own := k.begins(shop, "k1")
	k.do(from(id.Contact, name("main")), followTo("main", true))
	k.expectCopies(t, "the merge", nil)
	k.do(customer, since("2020-01-01"))
	k.expectCopies(t, "a change", map[id.ID]string{own: "copy since=2020-01-01"})
}
