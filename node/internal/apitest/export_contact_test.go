package apitest_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
	"parley/service"
)

// exportedTexts returns the messages of an export as `from: text`.
func exportedTexts(d protocol.CustomerData) (all []string) {
	for _, c := range d.Conversations {
		for _, m := range c.Messages {
			all = append(all, m.From+": "+m.Text)
		}
	}
	return all
}

// A card lists 200 conversations. The export has all, and counts those that are erased or that the supervisor may not read.
func TestAnExportSaysWhatItLeavesOut(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		supervisor, admin := r.as(service.Supervisor), r.as(service.Administrator)
		contact := id.Ref{Kind: id.Contact, ID: id.ID{1: 9}}
		begin := func(n byte, text string) id.Ref { // past the gateway, which limits starts
			start := &ctc.Start{Key: id.ID{1: 1, 15: n}.Bytes(), Inbox: gatewaytest.Inbox.Bytes(), Message: &conv.Post{Text: text}}
			command := &ctc.Command{Body: &ctc.Command_Start{Start: start}}
			reply, _ := r.Node.Do(event.Customer(contact.ID), contact, command).(*ctc.Reply)
			return id.Ref{Kind: id.Conversation, ID: id.FromBytes(reply.GetConversation())}
		}
		var all []protocol.OfConv
		for n := range byte(202) {
			c := begin(n, "Hello")
			r.Node.Do(event.Customer(contact.ID), c, &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
			all = append(all, protocol.OfConv{Conv: id.Format(id.Conversation, c.ID)})
			time.Sleep(100 * time.Millisecond) // until the contact knows of the end
		}
		export := protocol.ExportContact{Contact: id.Format(id.Contact, contact.ID)}
		must[protocol.Empty](t, r.call(admin, "erase", all[1]))
		if d := must[protocol.CustomerData](t, r.call(supervisor, "export_contact", export)); len(d.Conversations) != 201 || d.Conversations[0].Conv != all[0].Conv || d.Erased != 1 || d.LeftOut != 0 {
			t.Errorf("%d conversations, %d erased, %d left out", len(d.Conversations), d.Erased, d.LeftOut)
		}

		sofia := protocol.PutAgent{ID: id.Format(id.Agent, gatewaytest.Sofia), Name: "Sofia", Login: "sofia",
			Role: "supervisor", Access: new("own_queues")}
		sofia.Expect = r.Node.Config().Version
		must[protocol.VersionOK](t, r.call(admin, "put_agent", sofia))
		if a := r.call(supervisor, "export_contact", export); a.code() != protocol.NotFound {
			t.Errorf("a customer of another queue: %.200s", a.body)
		}
		open := id.Format(id.Conversation, begin(202, "Again").ID)
		must[protocol.SendOK](t, r.call(admin, "note", protocol.Send{Conv: open, Text: "@" + sofia.ID}))
		a := r.call(supervisor, "export_contact", export)
		if d := must[protocol.CustomerData](t, a); !slices.Equal(exportedTexts(d), []string{"customer: Again"}) || d.LeftOut != 201 || a.header.Get("Parley-Left-Out") != "201" {
			t.Errorf("she reads %q, and %d are left out", exportedTexts(d), d.LeftOut)
		}
	})
}

// Each record of the customer leads to the same export. A record whose merge was undone is another person's.
func TestAnExportHasMergedRecordsAndThoseFromBeforeSigningIn(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		inbox, admin, agent := id.Format(id.Inbox, demo.OpenInbox), "Bearer "+h.token(3), h.agent(0)
		must[protocol.VersionOK](t, h.rest("put_identity_key", protocol.PutIdentityKey{Inbox: inbox, Secret: siteSecret}, "", admin))
		var convs, records []string
		for i, name := range []string{"Ann", "A. Vogel", "Zofia"} {
			visitor, _ := h.hello(protocol.Hello{Inbox: inbox, Secret: gatewaytest.Secret(200 + byte(i))})
			convs = append(convs, done[protocol.StartOK](visitor, "start", protocol.Start{Text: "I am " + name, Name: name, Email: fmt.Sprint(i, "@example.org")}).Conv)
			done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: convs[i]})
			records = append(records, agent.row(convs[i]).Contact)
		}
		h.hello(protocol.Hello{Inbox: inbox, Secret: gatewaytest.Secret(210), Former: gatewaytest.Secret(200), Identity: identity(t, inbox, "u-1842", 1)})
		h.pass(time.Second)
		main := agent.row(convs[0]).Contact
		done[protocol.Empty](agent, "merge_contacts", protocol.MergeContacts{Contact: main, With: records[1]})
		done[protocol.Empty](agent, "merge_contacts", protocol.MergeContacts{Contact: main, With: records[2], Email: true})
		done[protocol.Empty](agent, "separate_contacts", protocol.SeparateContacts{Contact: main, From: records[2]})
		h.pass(time.Second)

		for _, contact := range []string{main, records[0], records[1]} {
			a := h.rest("export_contact", protocol.ExportContact{Contact: contact}, "", admin)
			d := must[protocol.CustomerData](t, a)
			if d.Customer.Contact != main || len(d.Records) != 2 || d.Records[0].Relation != "signed_in" || d.Records[0].Name != "Ann" || d.Records[1].Relation != "merged" ||
				!slices.Equal(exportedTexts(d), []string{"customer: I am Ann", "customer: I am A. Vogel"}) || strings.Contains(string(a.body), "2@example.org") {
				t.Errorf("%s: %s", contact, a.body)
			}
		}
		page := h.rest("export_contact", protocol.ExportContact{Contact: main, Format: "html"}, "", admin)
		if page.header.Get("Content-Disposition") != "attachment; filename="+main+".html" || !strings.Contains(string(page.body), "<html") {
			t.Errorf("the page: %v\n%s", page.header, page.body)
		}
		if f := agent.call("export_contact", protocol.ExportContact{Contact: main}); codeOf(f) != protocol.UnknownCommand {
			t.Errorf("over the WebSocket: %+v", f)
		}
	})
}
