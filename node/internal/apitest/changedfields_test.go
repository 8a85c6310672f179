package apitest_test

import (
	"encoding/json"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

// answered is a conversation of Marta's, which is open on her page, a supervisor's and the customer's.
func answered(h *testCentre) (marta, ines *pageClient[protocol.Row], anna *pageClient[protocol.Conv], conv string) {
	h.t.Helper()
	marta = openTab[protocol.Row](h, protocol.Hello{Role: "agent", Token: h.token(0)})
	ines = openTab[protocol.Row](h, protocol.Hello{Role: "agent", Token: h.token(2)})
	anna = openTab[protocol.Conv](h, protocol.Hello{Role: "customer", Inbox: id.Format(id.Inbox, demo.OpenInbox), Secret: gatewaytest.Secret(200)})
	done[protocol.Empty](marta.wsClient, "presence", protocol.SetPresence{State: "accepting"})
	conv = done[protocol.StartOK](anna.wsClient, "start", protocol.Start{Text: "Hello", Name: "Anna"}).Conv
	ines.opens[ines.next+1] = true
	done[protocol.RowOK](ines.wsClient, "open", protocol.OfConv{Conv: conv})
	done[protocol.SeqOK](marta.wsClient, "accept", protocol.OfOffer{Conv: conv, Offer: marta.offered(conv)})
	return marta, ines, anna, conv
}

// event returns the last event of a kind on a connection.
func (l *wsClient) event(ev string) (last frame) {
	l.h.t.Helper()
	for _, f := range l.frames() {
		if f.Ev == ev && f.Seq > 0 {
			last = f
		}
	}
	if last.Ev == "" {
		l.h.t.Fatalf("no event %s", ev)
	}
	return last
}

// If a supervisor assigns a resolved conversation, it stays resolved until the customer writes (T29).
func TestAssigningAResolvedConversationDoesNotOpenIt(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		marta, ines, anna, conv := answered(h)
		done[protocol.Empty](marta.wsClient, "resolve", protocol.OfConv{Conv: conv})
		done[protocol.Empty](ines.wsClient, "assign", protocol.Assign{Conv: conv, Agent: id.Format(id.Agent, demo.People[1].ID)})
		anna.event("assigned")
		ines.take()
		anna.take()
		if row, c := ines.views[conv], anna.views[conv]; row.Status != "resolved" || row.Owner == nil || row.Owner.Name != demo.People[1].Name || c.Status != "resolved" || c.Agent == nil || c.Agent.Name != demo.People[1].Name {
			t.Errorf("the supervisor holds %s of %v, the customer %s of %v; want resolved, and the last agent's for both", row.Status, row.Owner, c.Status, c.Agent)
		}
	})
}

// If a customer writes again while the agent is on a break, the conversation is new and waits for the agent (T15).
func TestWritingToAnAgentOnABreakIsNew(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		marta, ines, anna, conv := answered(h)
		done[protocol.Empty](marta.wsClient, "resolve", protocol.OfConv{Conv: conv})
		done[protocol.Empty](marta.wsClient, "presence", protocol.SetPresence{State: "break", Reason: "Lunch"})
		done[protocol.SendOK](anna.wsClient, "send", protocol.Send{Conv: conv, Text: "One more thing"})
		ines.event("return_waits")
		ines.take()
		anna.take()
		if row, c := ines.views[conv], anna.views[conv]; row.Status != "new" || row.Owner != nil || c.Status != "new" || c.Agent != nil {
			t.Errorf("the supervisor holds %s of %v, the customer %s of %v; want new of nobody", row.Status, row.Owner, c.Status, c.Agent)
		}
	})
}

// The customer is informed until when the conversation waits for an agent on a break (T15), also after loading the page, and
// then that it waits in the queue.
func TestACustomerKnowsThatTheAgentIsAway(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		marta, _, anna, conv := answered(h)
		done[protocol.Empty](marta.wsClient, "resolve", protocol.OfConv{Conv: conv})
		done[protocol.Empty](marta.wsClient, "presence", protocol.SetPresence{State: "break", Reason: "Lunch"})
		done[protocol.SendOK](anna.wsClient, "send", protocol.Send{Conv: conv, Text: "One more thing"})
		until := time.Now().Add(2 * time.Minute).UnixMilli()
		again := openTab[protocol.Conv](h, protocol.Hello{Role: "customer", Inbox: id.Format(id.Inbox, demo.OpenInbox), Secret: gatewaytest.Secret(200)})
		for name, page := range map[string]*wsClient{"the page": anna.wsClient, "a new page": again.wsClient} {
			if got := page.queued(); got.ReturnUntil < until-1000 || got.ReturnUntil > until {
				t.Errorf("%s was told %+v, want to wait for the agent until %d", name, got, until)
			}
		}
		time.Sleep(2 * time.Minute)
		for name, page := range map[string]*wsClient{"the page": anna.wsClient, "a new page": again.wsClient} {
			if got := page.queued(); !got.Unstaffed {
				t.Errorf("%s was told %+v after the wait, want that nobody is there", name, got)
			}
		}
	})
}

// queued returns the last push to a customer's page about the wait.
func (l *wsClient) queued() (last protocol.QueuePush) {
	for _, f := range l.frames() {
		if f.Ev == "queue" {
			last = protocol.QueuePush{}
			l.h.ok(json.Unmarshal(f.Body, &last))
		}
	}
	return last
}

// The timeline shows agents who caused an event. Customers do not get this.
func TestAgentsSeeWhoDidIt(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		_, ines, anna, conv := answered(h)
		done[protocol.Empty](ines.wsClient, "assign", protocol.Assign{Conv: conv, Agent: id.Format(id.Agent, demo.People[2].ID), Forced: true})
		done[protocol.SendOK](anna.wsClient, "send", protocol.Send{Conv: conv, Text: "Are you there?"})
		for ev, want := range map[string]string{"assigned": "Ines Vogt", "seeking": "Ines Vogt", "message": ""} {
			by := ines.event(ev).By
			if want == "" && by != nil || want != "" && (by == nil || by.Kind != "agent" || by.Name != want) {
				t.Errorf("%s by %+v, want %q", ev, by, want)
			}
		}
		done[protocol.Empty](ines.wsClient, "resolve", protocol.OfConv{Conv: conv})
		done[protocol.SendOK](anna.wsClient, "send", protocol.Send{Conv: conv, Text: "One more thing"})
		if by := ines.event("reopened").By; by == nil || by.Kind != "customer" || by.Name != "Anna" {
			t.Errorf("reopened by %+v, want Anna", by)
		}
		for _, f := range anna.frames() {
			if f.By != nil {
				t.Errorf("the customer is told who did %s: %+v", f.Ev, f.By)
			}
		}
	})
}

// Events include the number of messages that the customer has not read.
func TestEventsCountUnreadMessages(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		marta, _, anna, conv := answered(h)
		done[protocol.Empty](anna.wsClient, "marks", protocol.Marks{Conv: conv, Delivered: 3, Seen: 3})
		for want := range uint64(3) {
			done[protocol.SendOK](marta.wsClient, "send", protocol.Send{Conv: conv, Text: "Hello"})
			var set struct{ Unread uint64 }
			if h.ok(json.Unmarshal(anna.event("message").Set, &set)); set.Unread != want+1 {
				t.Errorf("%d unread, want %d", set.Unread, want+1)
			}
		}
	})
}

// A customer who has left before her first mark learns of the answer when she returns.
func TestAnAnswerBeforeTheFirstMarkIsUnread(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		marta, _, anna, conv := answered(h)
		done[protocol.SendOK](marta.wsClient, "send", protocol.Send{Conv: conv, Text: "Hello"})
		got := anna.connect(h).Conversations[0]
		if got.Seq == 0 || got.Unread != got.Seq {
			t.Errorf("%d of %d events are unread, want all", got.Unread, got.Seq)
		}
	})
}

// Pages derive the changes from an event without set, because it comes from the log. So an event that changes nothing, such as
// a note, has an empty set.
func TestALiveEventThatChangesNothingHasAnEmptySet(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		marta, ines, _, conv := answered(h)
		done[protocol.SendOK](marta.wsClient, "note", protocol.Send{Conv: conv, Text: "Parcel lost"})
		if set := ines.event("message").Set; string(set) != "{}" {
			t.Errorf("the note's set is %q, want {}", set)
		}
	})
}
