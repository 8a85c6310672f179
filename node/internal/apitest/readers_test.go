package apitest_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

// everything returns all that a client has received, as text.
func everything(l *wsClient) string {
	frames, _ := l.received()
	var all strings.Builder
	for _, f := range frames {
		fmt.Fprintf(&all, "%s %s %s %s\n", f.Ev, f.Conv, f.Body, f.OK)
	}
	return all.String()
}

// A ticket that an agent creates does not exist for its customer until an agent writes to them in it (F32).
func TestATicketWithOnlyNotesIsInternal(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		window := func() *wsClient {
			l, _, err := h.dial("")
			h.ok(err)
			done[protocol.HelloOK](l, "hello", protocol.Hello{Role: "customer", Inbox: id.Format(id.Inbox, demo.OpenInbox), Secret: gatewaytest.Secret(77)})
			return l
		}
		first, ana := window(), h.agent(0)
		chat := done[protocol.StartOK](first, "start", protocol.Start{Text: "Hello"}).Conv
		done[protocol.Empty](ana, "pick", protocol.OfConv{Conv: chat})
		ticket := done[protocol.StartOK](ana, "ticket", protocol.Ticket{
			Conv: chat, Subject: "Check fraud suspicion", Text: "Third card today", Agent: id.Format(id.Agent, demo.People[0].ID)}).Conv
		second := window()
		for _, cmd := range []string{"history", "send", "end", "live", "typing"} {
			if f := second.call(cmd, bodyOf(cmd, ticket, "")); f.Error == nil || f.Error.Code != protocol.NotFound {
				t.Errorf("%s: %+v", cmd, f.Error)
			}
		}
		done[protocol.Empty](first, "end", protocol.OfConv{Conv: chat})
		h.pass(time.Second)
		next := done[protocol.StartOK](first, "start", protocol.Start{Text: "One more thing"}).Conv
		h.ends = append(h.ends, func() { first.call("end", protocol.OfConv{Conv: next}) })
		h.pass(time.Second)
		for _, l := range []*wsClient{first, second} {
			if got := everything(l); strings.Contains(got, ticket) || strings.Contains(got, "fraud") {
				t.Errorf("the customer knows the ticket:\n%s", got)
			}
		}

		done[protocol.SendOK](ana, "send", protocol.Send{Conv: ticket, Text: "Please call us"})
		for _, l := range []*wsClient{first, second} {
			l.until(func(f frame) bool { return f.Conv == ticket && f.Ev == "message" })
			if got := about(l, ticket, 0); got[0] != "started" || strings.Contains(everything(l), "Third card") {
				t.Errorf("the customer got %q", got)
			}
		}
		if !strings.Contains(everything(window()), ticket) {
			t.Error("hello lacks the ticket")
		}
		done[protocol.SendOK](second, "send", protocol.Send{Conv: ticket, Text: "I will"})
	})
}

// The agent does not notice a supervisor who observes (F72). Another supervisor does.
func TestObservingIsNotShownToTheAgent(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		_, conv := h.talk()
		ana, supervisor, administrator := h.agent(0), h.agent(2), h.agent(3)
		done[protocol.Empty](ana, "pick", protocol.OfConv{Conv: conv})
		done[protocol.RowOK](administrator, "open", protocol.OfConv{Conv: conv})
		seq := done[protocol.RowOK](supervisor, "open", protocol.OfConv{Conv: conv}).Row.Seq
		h.pass(time.Second)
		done[protocol.Empty](supervisor, "viewing", protocol.Viewing{Conv: conv, On: true})
		done[protocol.Empty](supervisor, "marks", protocol.Marks{Conv: conv, Delivered: seq, Seen: seq})
		administrator.until(func(f frame) bool { return f.Ev == "viewing" })
		done[protocol.Empty](supervisor, "typing", protocol.Typing{Conv: conv, On: true, Note: true})
		administrator.until(func(f frame) bool { return f.Ev == "typing" })
		h.ok(supervisor.ws.Close())
		h.pass(time.Second)
		frames, _ := ana.received()
		for _, f := range frames {
			if f.Conv == conv && strings.Contains(string(f.Body), id.Format(id.Agent, demo.People[2].ID)) {
				t.Errorf("the agent got %s %s", f.Ev, f.Body)
			}
		}
	})
}

// An agent of another queue who is invited reads the messages and the note of the invitation, and the other notes only after accepting.
func TestAnInvitedAgentReadsNotesAfterAccepting(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		guest, ana := newReader(h, 0), h.agent(0)
		conv := guest.conv
		done[protocol.Empty](guest.page, "presence", protocol.SetPresence{State: "accepting"})
		done[protocol.Empty](ana, "pick", protocol.OfConv{Conv: conv})
		done[protocol.SendOK](ana, "note", protocol.Send{Conv: conv, Text: "Earlier note"})
		done[protocol.Empty](ana, "invite", protocol.Invite{Conv: conv, Agent: id.Format(id.Agent, id.FromBytes(guest.agent.Id)), Note: "Can you help?"})
		guest.page.until(func(f frame) bool { return f.Ev == "row" && f.Conv == conv })
		done[protocol.SendOK](ana, "note", protocol.Send{Conv: conv, Text: "Later note"})
		h.pass(time.Second)
		reads := func() []string {
			done[json.RawMessage](guest.page, "history", protocol.History{Conv: conv})
			got := everything(guest.page)
			return slices.DeleteFunc([]string{"Hello", "Earlier note", "Can you help?", "Later note"}, func(text string) bool { return !strings.Contains(got, text) })
		}
		if got := reads(); !slices.Equal(got, []string{"Hello", "Can you help?"}) {
			t.Errorf("before accepting: %q", got)
		}
		if a := h.rest("original_mail", protocol.OriginalMail{Conv: conv, Seq: 2},
			"", guest.bearer); a.code() != protocol.Forbidden {
			t.Errorf("an original before accepting: %s", a.body)
		}
		offer := done[protocol.RowOK](guest.page, "view", protocol.OfConv{Conv: conv}).Row.Invited[0].Offer
		done[protocol.Empty](guest.page, "accept", protocol.OfOffer{Conv: conv, Offer: offer})
		if got := reads(); len(got) != 4 {
			t.Errorf("after accepting: %q", got)
		}
	})
}
