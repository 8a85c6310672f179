package apitest_test

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

// visitor opens the widget of an inbox without starting a conversation.
func (h *testCentre) visitor(inbox id.ID, secret byte) (*wsClient, protocol.HelloOK) {
	h.t.Helper()
	page, _, err := h.dial("")
	h.ok(err)
	return page, done[protocol.HelloOK](page, "hello", protocol.Hello{Role: "customer", Inbox: id.Format(id.Inbox, inbox), Secret: gatewaytest.Secret(secret)})
}

// available returns the last push about the availability, or the zero value.
func (l *wsClient) available() (last protocol.Availability) {
	for _, f := range l.frames() {
		if f.Ev == "availability" {
			last = protocol.Availability{}
			l.h.ok(json.Unmarshal(f.Body, &last))
		}
	}
	return last
}

// A page without a conversation is told within 2 s whether somebody answers (F16).
func TestAvailabilityReachesOpenPages(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		h.pass(10 * time.Second)
		page, hello := h.visitor(demo.OpenInbox, 77)
		if hello.Availability == nil || hello.Availability.State != "wait" {
			t.Fatalf("hello says %+v without agents, want wait", hello.Availability)
		}
		expect := func(when, state string, opens time.Time) {
			t.Helper()
			h.pass(2 * time.Second)
			got := page.available()
			if got.State != state || opens.IsZero() != (got.OpensAt == 0) || !opens.IsZero() && got.OpensAt != opens.UnixMilli() {
				t.Errorf("%s: %+v, want %s, opens %v", when, got, state, opens)
			}
		}
		desk := h.agent(0)
		done[protocol.Empty](desk, "presence", protocol.SetPresence{State: "accepting"})
		expect("an agent accepts", "chat", time.Time{})
		done[protocol.Empty](desk, "presence", protocol.SetPresence{State: "not_accepting"})
		expect("the agent stops", "wait", time.Time{})
		done[protocol.Empty](desk, "presence", protocol.SetPresence{State: "accepting"})
		expect("the agent is back", "chat", time.Time{})

		opens := time.Now().UTC().Truncate(time.Minute).Add(2 * time.Minute)
		closes := opens.Add(time.Minute)
		ticket, span := "ticket", opens.Format("15:04")+"-"+closes.Format("15:04")
		h.changeQueue("Sales", func(q *protocol.Queue) {
			day := []string{span}
			q.Nobody, q.Hours = &ticket, &protocol.Hours{Zone: "UTC", Week: &protocol.Week{Mon: day, Tue: day, Wed: day, Thu: day, Fri: day, Sat: day, Sun: day}}
		})
		expect("closed", "message", opens)
		if !page.available().Ticket {
			t.Error("the queue takes tickets, which the page was not told")
		}
		h.pass(time.Until(opens))
		expect("opening time", "chat", time.Time{})
		h.pass(time.Until(closes))
		expect("closing time", "message", opens.AddDate(0, 0, 1))
	})
}

// An inbox gets a queue that no customer of the node has used.
func TestAvailabilityOfALaterQueue(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		page, _ := h.visitor(demo.OpenInbox, 77)
		done[protocol.Empty](h.agent(0), "presence", protocol.SetPresence{State: "accepting"})
		admin := h.agent(3)
		config := done[protocol.ConfigOK](admin, "config", protocol.Empty{})
		for _, i := range config.Inboxes {
			if i.ID != id.Format(id.Inbox, demo.OpenInbox) {
				continue
			}
			for _, q := range config.Queues {
				if i.Queue != q.ID {
					i.Queue = q.ID
					break
				}
			}
			done[protocol.VersionOK](admin, "put_inbox", protocol.PutInbox{InboxConfig: i})
		}
		h.pass(5 * time.Second)
		if got := page.available(); got.State != "chat" {
			t.Errorf("an agent is free, and the page shows %+v", got)
		}
	})
}

// An open page gets its inbox again when that has changed, and not for other changes of the configuration.
func TestChangedInboxReachesOpenPages(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		page, hello := h.visitor(demo.OpenInbox, 77)
		h.changeQueue("Sales", func(q *protocol.Queue) { q.MaxWaiting = new(int32(50)) })
		h.pass(2 * time.Second)
		admin := h.agent(3)
		for _, inbox := range done[struct{ Inboxes []map[string]any }](admin, "config", protocol.Empty{}).Inboxes {
			inbox["notice"] = inbox["id"]
			done[protocol.VersionOK](admin, "put_inbox", inbox)
		}
		later, _ := h.visitor(demo.OpenInbox, 78)
		h.pass(2 * time.Second)
		for client, want := range map[*wsClient][]string{page: {hello.Inbox.ID}, later: nil} {
			var notices []string
			for _, f := range client.frames() {
				if f.Ev == "inbox" {
					var inbox protocol.Inbox
					h.ok(json.Unmarshal(f.Body, &inbox))
					notices = append(notices, inbox.Notice)
				}
			}
			if !slices.Equal(notices, want) {
				t.Errorf("pushed notices are %q, want %q", notices, want)
			}
		}
	})
}

// Closing time changes nothing for those who wait.
func TestClosingTimeWithWaitingCustomers(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		page, _ := h.visitor(demo.OpenInbox, 250)
		ticket, most := "ticket", int32(50)
		closes := time.Now().UTC().Truncate(time.Hour).Add(time.Hour)
		h.changeQueue("Sales", func(q *protocol.Queue) {
			q.Nobody, q.MaxWaiting = &ticket, &most
			q.Hours = &protocol.Hours{Holidays: []protocol.Holiday{{Date: closes.Format(time.DateOnly), Hours: []string{"00:00-" + closes.Format("15:04")}}}}
		})
		desk := h.agent(0)
		done[protocol.Empty](desk, "presence", protocol.SetPresence{State: "not_accepting"})
		var talks []string
		for range most {
			_, conv := h.talk()
			talks = append(talks, conv)
			h.pass(4 * time.Second) // not too many from one address
		}
		if got := page.available(); got.State != "message" || !got.Ticket || got.OpensAt != 0 {
			t.Errorf("nobody is available: %+v, want a ticket", got)
		}
		h.pass(time.Until(closes) + time.Minute)
		for _, conv := range talks {
			if row := done[protocol.RowOK](desk, "open", protocol.OfConv{Conv: conv}).Row; row.Status != "new" {
				t.Fatalf("after closing time a conversation is %s", row.Status)
			}
			done[protocol.Empty](desk, "close", protocol.OfConv{Conv: conv})
			h.pass(time.Second)
		}
		done[protocol.Empty](desk, "presence", protocol.SetPresence{State: "accepting"})
		desk.offered(talks[0])
	})
}

// A topic whose queue never opens does not hide when the others do.
func TestAvailabilityOfTopicsNamesTheNextOpening(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		opens := time.Now().UTC().Truncate(time.Hour).Add(2 * time.Hour)
		hours := func(spans ...string) func(*protocol.Queue) {
			return func(q *protocol.Queue) {
				q.Hours = &protocol.Hours{Zone: "UTC", Week: &protocol.Week{Mon: spans, Tue: spans, Wed: spans, Thu: spans, Fri: spans, Sat: spans, Sun: spans}}
			}
		}
		h.changeQueue("Support", hours())
		h.changeQueue("Sales", hours(opens.Format("15:04")+"-"+opens.Add(time.Hour).Format("15:04")))
		admin := h.agent(3)
		config := done[protocol.ConfigOK](admin, "config", protocol.Empty{})
		topics := func(names ...string) (all []protocol.Topic) {
			for _, name := range names {
				for _, q := range config.Queues {
					if q.Name == name {
						all = append(all, protocol.Topic{Name: name, Queue: q.ID})
					}
				}
			}
			return all
		}
		for i, order := range [][]string{{"Support", "Sales"}, {"Sales", "Support"}} {
			for _, inbox := range done[protocol.ConfigOK](admin, "config", protocol.Empty{}).Inboxes {
				if inbox.ID == id.Format(id.Inbox, demo.OpenInbox) {
					list := topics(order...)
					inbox.Topics = &list
					done[protocol.VersionOK](admin, "put_inbox", protocol.PutInbox{InboxConfig: inbox})
				}
			}
			h.pass(2 * time.Second)
			if _, hello := h.visitor(demo.OpenInbox, byte(77+i)); hello.Availability.OpensAt != opens.UnixMilli() {
				t.Errorf("%v: %+v, want opening at %v", order, hello.Availability, opens)
			}
		}
	})
}

func TestABotIsAvailableWhileAgentsAreNot(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		admin := h.agent(3)
		bot := done[protocol.Credentials](admin, "put_bot", protocol.Bot{Name: "Robin", URL: "http://bot.test/"})
		for _, inbox := range done[protocol.ConfigOK](admin, "config", protocol.Empty{}).Inboxes {
			inbox.Bot = &bot.ID
			done[protocol.VersionOK](admin, "put_inbox", protocol.PutInbox{InboxConfig: inbox})
		}
		h.pass(10 * time.Second)
		_, hello := h.visitor(demo.OpenInbox, 77)
		if got := hello.Availability; got.State != "chat" || got.Agents == nil || got.Agents.State != "wait" {
			t.Errorf("hello says %+v", got)
		}
	})
}
