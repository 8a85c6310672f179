package apitest_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/gateway/protocol"
)

// pocket signs a person in on a phone and closes the page there, so that only its push subscription is left.
func (h *testCentre) pocket(person int, name string) *closedBrowser {
	h.t.Helper()
	return h.pocketFor(person, name, func(*protocol.SubscribePush) {})
}

// pocketFor is pocket with other kinds of notifications.
func (h *testCentre) pocketFor(person int, name string, wants func(*protocol.SubscribePush)) *closedBrowser {
	h.t.Helper()
	return h.subscribe("Bearer "+h.token(person), name, wants)
}

func (h *testCentre) subscribe(bearer, name string, wants func(*protocol.SubscribePush)) *closedBrowser {
	h.t.Helper()
	key := must[protocol.PushKeyOK](h.t, h.rest("push_key", protocol.Empty{}, "", bearer)).Key
	p := h.pushServices.phone(name, key)
	s := p.subscription()
	wants(&s)
	must[protocol.Empty](h.t, h.rest("subscribe_push", s, "", bearer))
	h.pass(2 * time.Second)
	return p
}

// changeQueue changes the settings of a queue.
func (h *testCentre) changeQueue(name string, change func(*protocol.Queue)) {
	h.t.Helper()
	admin := h.agent(3)
	for _, q := range done[protocol.ConfigOK](admin, "config", protocol.Empty{}).Queues {
		if q.Name == name {
			change(&q)
			done[protocol.VersionOK](admin, "put_queue", protocol.PutQueue{Queue: q})
		}
	}
}

// offered returns the first offer of a conversation to an agent on a connection.
func (l *wsClient) offered(conv string) string {
	l.h.t.Helper()
	return l.until(func(f frame) bool { return f.offer(conv) != "" }).offer(conv)
}

func TestOfferReachesAClosedPage(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		phone := h.pocket(0, "marta")
		desk := h.agent(0)
		done[protocol.Empty](desk, "presence", protocol.SetPresence{State: "accepting"})
		_, conv := h.talk()
		offer := desk.offered(conv)
		h.pass(5 * time.Second)
		if got := phone.heard(); len(got) != 0 {
			t.Fatalf("the open page rings first, and the phone was told %+v", got)
		}
		h.pass(3 * time.Second)
		got := phone.heard()
		if len(got) != 1 {
			t.Fatalf("the phone was told %+v", got)
		}
		n := got[0]
		if n.Tag != offer || !strings.HasPrefix(n.Title, "Offer from Nordlicht advice · Sales, ") || n.Body != "Anonymous: Hello" || n.URL != "/work" || n.Accept != "/work?accept="+offer {
			t.Errorf("told %+v", n)
		}
		if ttl := n.header.Get("TTL"); n.header.Get("Urgency") != "high" || len(ttl) != 2 || n.header.Get("Topic") == "" {
			t.Errorf("sent with %v", n.header)
		}
		if left := time.Duration(n.Lasts) * time.Millisecond; left < 20*time.Second || left > 25*time.Second {
			t.Errorf("lasts %s", left)
		}
		h.pass(5 * time.Second)
		if again := phone.heard(); len(again) != 0 {
			t.Errorf("told again: %+v", again)
		}
	})
}

// Agents with an open page see a message there. The phone is notified of messages that were not seen for a minute, or at once
// if no page is open, and once until the agent has read them.
func TestUnseenLinesReachAClosedPage(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		phone := h.pocket(0, "marta")
		desk := h.agent(0)
		done[protocol.Empty](desk, "presence", protocol.SetPresence{State: "accepting"})
		customer, conv := h.talk()
		done[protocol.SeqOK](desk, "accept", protocol.OfOffer{Conv: conv, Offer: desk.offered(conv)})
		say := func(text string) uint64 {
			t.Helper()
			done[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: text})
			return desk.until(func(f frame) bool { return f.Ev == "message" && strings.Contains(string(f.Body), text) }).Seq
		}
		see := func(seq uint64) {
			done[protocol.Empty](desk, "marks", protocol.Marks{Conv: conv, Seen: seq, Delivered: seq})
		}
		told := func(when string, want ...string) {
			t.Helper()
			var bodies []string
			for _, n := range phone.heard() {
				if n.Tag != conv || n.URL == "" || n.Accept != "" {
					t.Errorf("%s: %+v", when, n)
				}
				bodies = append(bodies, n.Body)
			}
			if strings.Join(bodies, "|") != strings.Join(want, "|") {
				t.Errorf("%s: told %q, want %q", when, bodies, want)
			}
		}
		phone.heard() // the offer
		see(say("seen at once"))
		h.pass(2 * time.Minute)
		told("a line that was seen")
		say("first")
		h.pass(50 * time.Second)
		told("before a minute")
		say("second")
		h.pass(15 * time.Second)
		told("after a minute", "second")
		last := say("third")
		h.pass(2 * time.Minute)
		told("told already")
		see(last)
		done[protocol.SendOK](desk, "note", protocol.Send{Conv: conv, Text: "between us"})
		_ = desk.ws.Close()
		done[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: "anybody there?"})
		h.pass(10 * time.Second)
		told("somebody who loads a page again is away for a moment")
		h.pass(10 * time.Second)
		told("no page is open", "anybody there?")
	})
}

func TestTheReplyOfARuleLeavesAMessageUnread(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		done[protocol.PutRuleOK](h.agent(3), "put_rule", protocol.Rule{Name: "Refunds", On: "customer_message",
			All:     conditions{{Field: "text", Op: "contains", Value: "refund"}},
			Actions: actions{{Do: "reply", Value: "One moment"}, {Do: "notify", Value: "assignee"}}})
		phone, desk := h.pocket(0, "marta"), h.agent(0)
		done[protocol.Empty](desk, "presence", protocol.SetPresence{State: "accepting"})
		customer, conv := h.talk()
		done[protocol.SeqOK](desk, "accept", protocol.OfOffer{Conv: conv, Offer: desk.offered(conv)})
		phone.heard() // the offer
		done[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: "A refund, please"})
		h.pass(2 * time.Minute)
		told := phone.heard()
		if !slices.ContainsFunc(told, func(n pushed) bool { return n.Body == "A refund, please" }) ||
			!slices.ContainsFunc(told, func(n pushed) bool { return n.Title == "Refunds mentioned you" }) {
			t.Errorf("told %+v", told)
		}
	})
}

func TestPushServiceThatFails(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		phone := h.pocket(0, "marta")
		desk := h.agent(0)
		done[protocol.Empty](desk, "presence", protocol.SetPresence{State: "accepting"})
		phone.next(http.StatusServiceUnavailable, http.StatusTooManyRequests)
		_, conv := h.talk()
		desk.offered(conv)
		h.pass(15 * time.Second)
		if got := phone.heard(); len(got) != 1 {
			t.Fatalf("after two refusals the phone was told %+v", got)
		}
		h.endTalks()

		// A browser that no longer accepts notifications is forgotten.
		phone.next(http.StatusGone)
		_, conv = h.talk()
		desk.offered(conv)
		h.pass(10 * time.Second)
		if got := h.node.Subscribed(); len(got) != 0 {
			t.Errorf("still subscribed: %v", got)
		}
	})
}

func TestPushSubscriptionsThatAreRefused(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		bearer := "Bearer " + h.token(0)
		good := h.pushServices.phone("marta", "").subscription()
		for what, c := range map[string]struct {
			change func(*protocol.SubscribePush)
			code   string
		}{
			"another host":        {func(s *protocol.SubscribePush) { s.Endpoint = "https://intranet.example.com/" }, protocol.PushUnknown},
			"a host that ends so": {func(s *protocol.SubscribePush) { s.Endpoint = "https://evilpush.test/" }, protocol.PushUnknown},
			"no TLS":              {func(s *protocol.SubscribePush) { s.Endpoint = "http://eu.push.test/" }, protocol.PushUnknown},
			"a name and password": {func(s *protocol.SubscribePush) { s.Endpoint = "https://a:b@eu.push.test/" }, protocol.PushUnknown},
			"another port":        {func(s *protocol.SubscribePush) { s.Endpoint = "https://eu.push.test:8443/" }, protocol.PushUnknown},
			"no point":            {func(s *protocol.SubscribePush) { s.P256dh = strings.Repeat("B", 87) }, protocol.Invalid},
			"no secret":           {func(s *protocol.SubscribePush) { s.Auth = "" }, protocol.Invalid},
			"no site":             {func(s *protocol.SubscribePush) { s.Site = "javascript:alert(1)" }, protocol.Invalid},
			"of nothing":          {func(s *protocol.SubscribePush) { s.Offers, s.Messages = false, false }, protocol.Invalid},
		} {
			s := good
			c.change(&s)
			if a := h.rest("subscribe_push", s, "", bearer); a.code() != c.code {
				t.Errorf("%s: %d %s, want %s", what, a.status, a.body, c.code)
			}
		}
		if a := h.rest("subscribe_push", good, "", bearer); a.status != http.StatusOK {
			t.Errorf("%d %s", a.status, a.body)
		}
	})
}

// No notification is sent in these cases: it would be for somebody else, is not wanted, or is no longer useful.
func TestPushNobodyWants(t *testing.T) {
	for name, scene := range map[string]func(h *testCentre, desk, customer *wsClient, conv string){
		"answered": func(_ *testCentre, desk, customer *wsClient, conv string) {
			done[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: "Hello?"})
			done[protocol.SendOK](desk, "send", protocol.Send{Conv: conv, Text: "One moment"})
		},
		"on a break": func(h *testCentre, desk, customer *wsClient, conv string) {
			done[protocol.Empty](desk, "presence", protocol.SetPresence{State: "break", Reason: "Lunch"})
			done[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: "Hello?"})
		},
		"gone home": func(h *testCentre, desk, customer *wsClient, conv string) {
			_ = desk.ws.Close()
			h.pass(2 * time.Hour)
			done[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: "Hello?"})
		},
		"ended": func(_ *testCentre, _, customer *wsClient, conv string) {
			done[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: "Never mind"})
			done[protocol.Empty](customer, "end", protocol.OfConv{Conv: conv})
		},
	} {
		t.Run(name, func(t *testing.T) {
			inCentre(t, func(h *testCentre) {
				h.changeQueue("Sales", func(q *protocol.Queue) { q.AgentLost = "keep" })
				phone := h.pocket(0, "marta")
				desk := h.agent(0)
				done[protocol.Empty](desk, "presence", protocol.SetPresence{State: "accepting"})
				customer, conv := h.talk()
				seen := done[protocol.SeqOK](desk, "accept", protocol.OfOffer{Conv: conv, Offer: desk.offered(conv)}).Seq
				done[protocol.Empty](desk, "marks", protocol.Marks{Conv: conv, Seen: seen, Delivered: seen})
				scene(h, desk, customer, conv)
				h.pass(3 * time.Minute)
				if got := phone.heard(); len(got) != 0 {
					t.Errorf("told %+v", got)
				}
			})
		})
	}
}

// A phone is notified only of what it subscribed to, for its own agent, while the agent is signed in.
func TestPushIsForWhoAsked(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		h.changeQueue("Sales", func(q *protocol.Queue) { q.OfferMS = 300_000 })
		both, jonas := h.pocket(0, "marta"), h.pocket(1, "jonas")
		desk, other := h.agent(0), h.agent(1)
		lines := h.pocketFor(0, "only lines", func(s *protocol.SubscribePush) { s.Offers = false })
		out := "Bearer " + h.token(0)
		gone := h.subscribe(out, "signed out", func(*protocol.SubscribePush) {})
		must[protocol.Empty](t, h.rest("sign_out", protocol.SignOut{}, "", out))
		done[protocol.Empty](desk, "presence", protocol.SetPresence{State: "accepting"})
		customer, conv := h.talk()
		offer := desk.offered(conv)
		done[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: "Hello?"})
		h.pass(2 * time.Minute) // an offered conversation has no agent yet
		if n, m := len(both.heard()), len(lines.heard()); n != 1 || m != 0 {
			t.Errorf("of an offer %d and %d were told, want 1 and 0", n, m)
		}
		done[protocol.SeqOK](desk, "accept", protocol.OfOffer{Conv: conv, Offer: offer})
		h.pass(2 * time.Minute)
		if n, m := len(both.heard()), len(lines.heard()); n != 1 || m != 1 {
			t.Errorf("of a line %d and %d were told, want 1 each", n, m)
		}
		// A new subscription is also notified of this message, because it has not been read.
		late := h.pocket(0, "late")
		_ = other.ws.Close()
		h.pass(time.Minute)
		if n, m, o := len(jonas.heard()), len(gone.heard()), len(late.heard()); n != 0 || m != 0 || o != 0 {
			t.Errorf("a colleague was told %d times, a browser that is signed out %d, one that came later %d", n, m, o)
		}
	})
}

// A session that is not used ends after 12 hours, also without any event of the agent.
func TestPushEndsWithTheSession(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		phone := h.pocket(0, "marta")
		h.pass(11 * time.Hour)
		desk := h.agent(0)
		done[protocol.Empty](desk, "presence", protocol.SetPresence{State: "accepting"})
		customer, conv := h.talk()
		seen := done[protocol.SeqOK](desk, "accept", protocol.OfOffer{Conv: conv, Offer: desk.offered(conv)}).Seq
		done[protocol.Empty](desk, "marks", protocol.Marks{Conv: conv, Seen: seen, Delivered: seen})
		h.pass(65 * time.Minute)
		done[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: "Hello?"})
		h.pass(2 * time.Minute)
		if got := phone.heard(); len(got) != 0 {
			t.Errorf("told %+v", got)
		}
	})
}

// The previous leader of an agent may have died before it notified anybody. Unread messages are found nevertheless.
func TestUnseenLineFromBefore(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		desk := h.agent(0)
		done[protocol.Empty](desk, "presence", protocol.SetPresence{State: "accepting"})
		customer, conv := h.talk()
		done[protocol.SeqOK](desk, "accept", protocol.OfOffer{Conv: conv, Offer: desk.offered(conv)})
		done[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: "Hello?"})
		h.pass(2 * time.Minute)
		phone := h.pocket(0, "marta")
		h.pass(time.Second)
		if got := phone.heard(); len(got) != 1 || got[0].Body != "Hello?" {
			t.Errorf("told %+v", got)
		}
	})
}
