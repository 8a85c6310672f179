package apitest_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

// about returns the names of the events and pushes about a conversation after the first n frames.
func about(l *wsClient, conv string, n int) (told []string) {
	got, _ := l.received()
	for _, f := range got[n:] {
		if f.Conv == conv {
			told = append(told, f.Ev)
		}
	}
	return told
}

// shopper is a customer with a conversation in an inbox that allows agents to see text while it is typed.
func (h *testCentre) shopper() (*wsClient, string) {
	h.t.Helper()
	l, _, err := h.dial("")
	h.ok(err)
	h.keys++
	done[protocol.HelloOK](l, "hello", protocol.Hello{Role: "customer", Inbox: id.Format(id.Inbox, demo.ShopInbox), Secret: gatewaytest.Secret(byte(h.keys))})
	return l, done[protocol.StartOK](l, "start", protocol.Start{Text: "Hello", Name: "Anna", Email: "anna@example.org"}).Conv
}

func mark(l *wsClient) int {
	got, _ := l.received()
	return len(got)
}

// An agent whose offer ended gets the event of that end, and nothing that is said afterwards (docs/internals/rules.md 2.5).
func TestWhoLostAnOfferHearsNothingMore(t *testing.T) {
	for _, way := range []struct {
		name string
		lose func(h *testCentre, loser, other *wsClient, conv, offer string)
	}{
		{"declined", func(_ *testCentre, loser, _ *wsClient, conv, offer string) {
			done[protocol.Empty](loser, "decline", protocol.OfOffer{Conv: conv, Offer: offer})
		}},
		{"lapsed", func(h *testCentre, _, _ *wsClient, _, _ string) { h.pass(31 * time.Second) }},
		{"picked by somebody else", func(_ *testCentre, _, other *wsClient, conv, _ string) {
			done[protocol.Empty](other, "pick", protocol.OfConv{Conv: conv})
		}},
	} {
		t.Run(way.name, func(t *testing.T) {
			inCentre(t, func(h *testCentre) {
				all := [2]*wsClient{h.agent(0), h.agent(1)}
				for _, l := range all {
					done[protocol.Empty](l, "presence", protocol.SetPresence{State: "accepting"})
				}
				anna, conv := h.shopper()
				who, offer := h.offer(conv, all, -1)
				loser, other := all[who], all[1-who]
				way.lose(h, loser, other, conv, offer)
				loser.until(func(f frame) bool { return f.Ev == "offer_ended" && f.Conv == conv })
				h.pass(100 * time.Millisecond)
				before := mark(loser)
				say := func() {
					done[protocol.Empty](anna, "typing", protocol.Typing{Conv: conv, On: true})
					done[protocol.Empty](anna, "peek", protocol.Peek{Conv: conv, Text: "My card is 4"})
					done[protocol.SendOK](anna, "send", protocol.Send{Conv: conv, Text: "My card is lost"})
					done[protocol.Empty](anna, "marks", protocol.Marks{Conv: conv, Delivered: 2, Seen: 2})
				}
				say()
				if way.name != "picked by somebody else" {
					_, again := h.offer(conv, all, who)
					done[protocol.SeqOK](other, "accept", protocol.OfOffer{Conv: conv, Offer: again})
				}
				say()
				done[protocol.SendOK](other, "send", protocol.Send{Conv: conv, Text: "I block it"})
				if told := about(loser, conv, before); len(told) > 0 {
					t.Errorf("told all the same: %q", told)
				}
				if told := about(other, conv, 0); len(told) == 0 {
					t.Error("whoever has it is told nothing")
				}
			})
		})
	}
}

// An agent who is offered the conversation again gets its row and all further events.
func TestWhoIsOfferedItAgainHearsAgain(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		marta := h.agent(0)
		done[protocol.Empty](marta, "presence", protocol.SetPresence{State: "accepting"})
		anna, conv := h.shopper()
		all := [2]*wsClient{marta, marta}
		_, offer := h.offer(conv, all, 1)
		done[protocol.Empty](marta, "decline", protocol.OfOffer{Conv: conv, Offer: offer})
		done[protocol.SendOK](anna, "send", protocol.Send{Conv: conv, Text: "Anybody?"})
		h.pass(100 * time.Millisecond)
		before := mark(marta)
		done[protocol.Empty](marta, "pick", protocol.OfConv{Conv: conv})
		done[protocol.SendOK](anna, "send", protocol.Send{Conv: conv, Text: "There you are"})
		marta.until(func(f frame) bool { return f.Ev == "message" && f.Conv == conv && string(f.Body) != "" && f.Seq > 6 })
		told := about(marta, conv, before)
		if len(told) == 0 || told[0] != "row" {
			t.Errorf("told %q, a row first would be right", told)
		}
	})
}

// Customers see only whether their own agent has read their messages, not whether agents have who are asked or only look at
// the conversation.
func TestCustomersHearOfTheirOwnAgentAlone(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		anna, conv := h.shopper()
		looker, marta := h.agent(2), h.agent(0)
		row := done[protocol.RowOK](looker, "open", protocol.OfConv{Conv: conv}).Row
		act := func(l *wsClient) {
			done[protocol.Empty](l, "marks", protocol.Marks{Conv: conv, Delivered: row.Seq, Seen: row.Seq})
			done[protocol.Empty](l, "typing", protocol.Typing{Conv: conv, On: true})
		}
		before := mark(anna)
		act(looker)
		if told := about(anna, conv, before); len(told) > 0 {
			t.Errorf("of who only looks the customer is told %q", told)
		}
		done[protocol.Empty](marta, "pick", protocol.OfConv{Conv: conv})
		marta.until(func(f frame) bool { return f.Ev == "row" })
		before = mark(anna)
		act(marta)
		if told := about(anna, conv, before); len(told) != 2 {
			t.Errorf("of their agent the customer is told %q", told)
		}
	})
}

// Text that is being typed is shown to the agent who has the conversation and to supervisors who have opened it (F46).
func TestPeekedTextIsForTheOwnerAndSupervisorsWhoLook(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		anna, conv := h.shopper()
		marta, jonas, supervisor, administrator := h.agent(0), h.agent(1), h.agent(2), h.agent(3)
		done[protocol.Empty](marta, "pick", protocol.OfConv{Conv: conv})
		marta.until(func(f frame) bool { return f.Ev == "row" })
		for _, l := range []*wsClient{jonas, supervisor, administrator} {
			done[protocol.RowOK](l, "open", protocol.OfConv{Conv: conv})
		}
		done[protocol.Empty](anna, "peek", protocol.Peek{Conv: conv, Text: "I wonder"})
		peeked := func(l *wsClient) bool {
			return slices.Contains(about(l, conv, 0), "peek")
		}
		for i, l := range []*wsClient{marta, jonas, supervisor, administrator} {
			if want := l != jonas; peeked(l) != want {
				t.Errorf("%s: %v, want %v", demo.People[i].Name, !want, want)
			}
		}
	})
}

// The pages that a customer visits are shown to those who answer and to supervisors, also if they come later, and not after the end (F80).
func TestVisitedPagesAreForThoseWhoAnswerAndSupervisors(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		anna, conv := h.shopper()
		marta, jonas, supervisor := h.agent(0), h.agent(1), h.agent(2)
		shown := func(l *wsClient) (titles []string) {
			received, _ := l.received()
			for _, f := range received {
				if f.Ev != "visits" || f.Conv != conv {
					continue
				}
				var last protocol.VisitsPush
				h.ok(json.Unmarshal(f.Body, &last))
				titles = nil
				for _, p := range last.Pages {
					titles = append(titles, p.Title)
				}
			}
			return titles
		}
		visit := func(title string) {
			h.pass(time.Second)
			done[protocol.Empty](anna, "visit", protocol.Visit{Conv: conv, Page: "https://shop.example/" + title + "?token=1#top", Title: title})
			h.pass(time.Second)
		}
		done[protocol.RowOK](jonas, "open", protocol.OfConv{Conv: conv})
		for i := range 11 {
			visit(fmt.Sprint("page", i))
		}
		visit("page9")
		done[protocol.Empty](marta, "pick", protocol.OfConv{Conv: conv})
		done[protocol.RowOK](supervisor, "open", protocol.OfConv{Conv: conv})
		h.pass(time.Second)
		want := "[page9 page10 page8 page7 page6 page5 page4 page3 page2 page1]"
		for _, l := range []*wsClient{marta, supervisor} {
			if got := fmt.Sprint(shown(l)); got != want {
				t.Errorf("pages %s, want %s; told %q", got, want, about(l, conv, 0))
			}
		}
		done[protocol.Empty](marta, "resolve", protocol.OfConv{Conv: conv})
		visit("later")
		if got := fmt.Sprint(shown(marta)); got != want {
			t.Errorf("after the end: pages %s, want %s", got, want)
		}
		if got := shown(jonas); len(got) > 0 {
			t.Errorf("an agent who only looks sees %s", got)
		}
	})
}
