package conversations_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

const outage = "We know about the outage."

func expectAnnounced(t *testing.T, want string, by *Client, text string, convs ...string) {
	t.Helper()
	ok := Do[protocol.AnnounceOK](by, "announce", protocol.Announce{Convs: convs, Text: text})
	got := fmt.Sprintf("%d sent, %d repeated", ok.Sent, ok.Repeated)
	for _, f := range ok.Failed {
		got += fmt.Sprintf(", %d: %s", f.Index, f.Error.Code)
	}
	if got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

func TestAnnounceReachesEachConversationOnce(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		customer, sofia := r.Visitor(1), r.As(service.Supervisor)
		first := Do[protocol.StartOK](customer, "start", protocol.Start{Text: "Hello"}).Conv
		second := Do[protocol.StartOK](r.Visitor(2), "start", protocol.Start{Text: "Hello"}).Conv
		expectAnnounced(t, "1 sent, 1 repeated", sofia, outage, first, first)
		expectAnnounced(t, "1 sent, 1 repeated", r.As(service.Administrator), outage+"\n", first, second)
		expectAnnounced(t, "2 sent, 0 repeated", sofia, "It works again.", first, second)

		history := protocol.History{Conv: first}
		if got := customer.Call("history", history).String(); strings.Count(got, outage) != 1 || strings.Contains(got, "Sofia") || !strings.Contains(got, "Acme") {
			t.Errorf("the customer reads %s", got)
		}
		if got := sofia.Call("history", history).String(); !strings.Contains(got, `"sent_by":{"id":"`+id.Format(id.Agent, gatewaytest.Sofia)) {
			t.Errorf("agents read %s", got)
		}
	})
}

func TestAnnounceFillsInTheVariablesOfEachCustomer(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		const text = "Hello {{customer.first_name|there}}, this is {{agent.name}} of {{inbox.name}}."
		named, anonymous, sofia := r.Visitor(1), r.Visitor(2), r.As(service.Supervisor)
		form := protocol.Ticket{Name: "Cy Young", Email: "cy@example.org", Subject: "Down", Text: "Hello"}
		ticket := Do[protocol.StartOK](named, "ticket", form).Conv
		chat := Do[protocol.StartOK](anonymous, "start", protocol.Start{Text: "Hello"}).Conv
		expectAnnounced(t, "2 sent, 0 repeated", sofia, text, ticket, chat)
		expectAnnounced(t, "0 sent, 2 repeated", r.As(service.Administrator), text, ticket, chat)

		mistyped := protocol.Announce{Convs: []string{ticket, chat}, Text: "Hello {{customer.firstname}}"}
		if got := sofia.Call("announce", mistyped).String(); !strings.Contains(got, "invalid") {
			t.Errorf("a variable that does not exist: %s", got)
		}
		for c, want := range map[string]string{ticket: "Hello Cy, this is Sofia of Acme.", chat: "Hello there, this"} {
			got := sofia.Call("history", protocol.History{Conv: c}).String()
			if !strings.Contains(got, want) || strings.Contains(got, "{{") {
				t.Errorf("want %q in %s", want, got)
			}
		}
	})
}

func TestAnnounceReachesEachCustomerOnce(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		customer, sofia := r.Visitor(1), r.As(service.Supervisor)
		ticket := Do[protocol.StartOK](customer, "ticket", protocol.Ticket{Email: "cy@example.org", Subject: "Down", Text: "Hello"}).Conv
		chat := Do[protocol.StartOK](customer, "start", protocol.Start{Text: "Hello"}).Conv
		expectAnnounced(t, "1 sent, 1 repeated", sofia, outage, chat, ticket)
		expectAnnounced(t, "0 sent, 2 repeated", sofia, outage, chat, ticket)
		expectAnnounced(t, "0 sent, 2 repeated", sofia, outage, ticket, chat)
		Do[protocol.Empty](customer, "end", protocol.OfConv{Conv: chat})
		expectAnnounced(t, "0 sent, 1 repeated", sofia, outage, ticket)
		if got := customer.Call("history", protocol.History{Conv: ticket}).String(); strings.Count(got, `"ev":"message"`) != 1 {
			t.Errorf("the ticket has %s", got)
		}
		expectAnnounced(t, "1 sent, 0 repeated, 0: conversation_ended", sofia, "It works again.", chat, ticket)
	})
}

func TestAnnounceIsRefused(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		sofia, sales := r.As(service.Supervisor), id.ID{1: 2, 15: 9}
		conv := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello"}).Conv
		internal := Do[protocol.StartOK](sofia, "ticket", protocol.Ticket{Conv: conv, Email: "cy@example.org", Subject: "Refund", Text: "Please check"}).Conv
		expectAnnounced(t, "0 sent, 0 repeated, 0: forbidden", r.As(service.Agent), outage, conv)
		expectAnnounced(t, "1 sent, 0 repeated, 0: ticket_internal, 1: not_found", sofia, outage, internal, id.Format(id.Conversation, id.ID{9}), conv)

		r.Configure(&cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{Id: sales.Bytes(), Name: "Sales", Pool: gatewaytest.Pool.Bytes()}}})
		_, outsider := r.Program(protocol.CreateAPIKey{Name: "Sales", Role: "supervisor", Queues: []string{id.Format(id.Queue, sales)}})
		for _, text := range []string{outage, "Another text"} {
			if got := outsider.Call("announce", protocol.Announce{Convs: []string{conv}, Text: text}); got.Code() != protocol.NotFound {
				t.Errorf("%q in another queue: %s", text, got)
			}
		}

		for _, convs := range [][]string{nil, {conv, "7"}, slices.Repeat([]string{conv}, 51)} {
			if got := sofia.Call("announce", protocol.Announce{Convs: convs, Text: outage}); got.Detail("field") != "convs" {
				t.Errorf("%d conversations: %s", len(convs), got)
			}
		}
		if got := sofia.Call("announce", protocol.Announce{Convs: []string{conv}, Text: " "}); got.Code() != protocol.TextEmpty {
			t.Errorf("without text: %s", got)
		}
	})
}
