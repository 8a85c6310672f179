package gateway_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/demo"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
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

func TestAnExportHasWhatIsStoredAboutACustomer(t *testing.T) {
	withLists(t, func(r *rig) {
		customer, agent, supervisor, admin := visitor(1), r.as(service.Agent), r.as(service.Supervisor), r.as(service.Administrator)
		version := func() protocol.Expected { return protocol.Expected{Expect: r.backend.Config().Version} }
		must[protocol.VersionOK](t, r.call(admin, "put_label", protocol.PutLabel{Label: protocol.Label{ID: id.Format(id.Label, id.ID{1: 1}), Name: "VIP"}, Expected: version()}))
		must[protocol.VersionOK](t, r.call(admin, "put_attribute", protocol.PutAttribute{Attribute: protocol.Attribute{ID: id.Format(id.Attribute, id.ID{1: 1}), Key: "plan", Name: "Plan", Type: "text", Subject: "contact"}, Expected: version()}))
		r.backend.Connect(gatewaytest.Ana)
		must[protocol.StartOK](t, r.call(visitor(2), "start", protocol.Start{Text: "Somebody else"}))
		conv := must[protocol.StartOK](t, r.call(customer, "start", protocol.Start{Text: "<script>alert(1)</script>", Name: "Anna", Email: "anna@example.org", Language: "de-AT"})).Conv
		of := protocol.OfConv{Conv: conv}
		must[protocol.Empty](t, r.call(agent, "pick", of))
		contact := must[protocol.RowOK](t, r.call(agent, "view", of)).Row.Contact
		for _, plan := range []string{"basic", "gold"} {
			must[protocol.Empty](t, r.call(agent, "set_attributes", map[string]any{"contact": contact, "values": map[string]any{"plan": plan}}))
		}
		must[protocol.Empty](t, r.call(agent, "label", protocol.Relabel{Described: protocol.Described{Contact: contact}, Add: []string{"VIP"}}))
		must[protocol.Empty](t, r.call(agent, "edit_contact", protocol.EditContact{Contact: contact, Name: "Anna Vogel"}))
		must[protocol.SendOK](t, r.call(agent, "note", protocol.Send{Conv: conv, Text: "Ask @" + id.Format(id.Agent, gatewaytest.Bo)}))
		for _, m := range [][2]string{{agent, "For another customer"}, {customer, "Taken back"}} {
			sent := must[protocol.SendOK](t, r.call(m[0], "send", protocol.Send{Conv: conv, Text: m[1]}))
			must[protocol.Empty](t, r.call(m[0], "delete_message", protocol.OfMessage{Conv: conv, Seq: sent.Seq}))
		}
		must[protocol.Empty](t, r.call(customer, "end", of))
		must[protocol.Empty](t, r.call(customer, "rate", protocol.Rate{Conv: conv, Score: "good", Comment: "Thanks"}))
		for _, reason := range []string{"spam", "insults"} {
			time.Sleep(time.Second)
			must[protocol.BanOK](t, r.call(supervisor, "ban", protocol.PutBan{Contact: contact, Reason: reason}))
		}
		must[protocol.Empty](t, r.call(supervisor, "delete", of))

		d := must[protocol.CustomerData](t, r.call(supervisor, "export_contact", protocol.ExportContact{Contact: contact}))
		c := d.Customer
		if got := fmt.Sprintln(c.Name, c.Email, c.Labels, c.Attributes, c.EarlierNames, c.EarlierAttributes); got != "Anna Vogel anna@example.org [VIP] [{plan Plan gold}] [Anna] [{plan Plan basic}]\n" {
			t.Errorf("the record: %s", got)
		}
		if len(d.Bans) != 2 || d.Bans[0].Reason != "spam" || d.Bans[0].EndedAt == 0 || d.Bans[1].EndedAt != 0 {
			t.Errorf("bans: %+v", d.Bans)
		}
		if got := exportedTexts(d); !slices.Equal(got, []string{"customer: <script>alert(1)</script>", "agent: ", "customer: Taken back"}) {
			t.Fatalf("messages: %q", got)
		}
		if one := d.Conversations[0]; one.DeletedAt == 0 || len(one.Ratings) != 1 || one.Ratings[0].Comment != "Thanks" {
			t.Errorf("the conversation: %+v", one)
		}
		d = must[protocol.CustomerData](t, r.call(supervisor, "export_contact", protocol.ExportContact{Contact: contact, Notes: true}))
		if got := exportedTexts(d); len(got) != 4 || got[1] != "agent: Ask @Bo" || got[2] != "agent: For another customer" {
			t.Errorf("with notes: %q", got)
		}

		a := r.call(supervisor, "export_contact", protocol.ExportContact{Contact: contact, Format: "html"})
		if page := string(a.body); !strings.Contains(page, `lang="de"`) || !strings.Contains(page, "&lt;script&gt;") || strings.Contains(page, "<script") ||
			a.header.Get("Content-Disposition") != "attachment; filename="+contact+".html" {
			t.Errorf("the page: %v\n%s", a.header, page)
		}
		var files []string
		for _, e := range must[protocol.AuditOK](t, r.call(admin, "audit", protocol.Audit{Kind: "export"})).Entries {
			files = append(files, e.By.Name+" "+strings.TrimPrefix(e.File, contact))
		}
		if slices.Sort(files); !slices.Equal(files, []string{"Sofia -notes.json", "Sofia .html", "Sofia .json"}) {
			t.Errorf("the audit log has %q", files)
		}

		for _, bad := range []protocol.ExportContact{{}, {Contact: conv}, {Contact: contact, Format: "pdf"}, {Contact: contact, Language: "xx"}} {
			if a := r.call(supervisor, "export_contact", bad); a.code() != protocol.Invalid {
				t.Errorf("%+v: %s", bad, a.body)
			}
		}
		if a := r.call(supervisor, "export_contact", protocol.ExportContact{Contact: id.Format(id.Contact, id.ID{1: 99})}); a.code() != protocol.NotFound {
			t.Errorf("an unknown customer: %s", a.body)
		}
		r.backend.Fail(actors.ErrBusy)
		if a := r.call(supervisor, "export_contact", protocol.ExportContact{Contact: contact}); a.code() != protocol.Busy {
			t.Errorf("without an entry in the audit log: %s", a.body)
		}
		r.backend.Fail(nil)
	})
}

// A card lists 200 conversations. The export has all, and counts those that are erased or that the supervisor may not read.
func TestAnExportSaysWhatItLeavesOut(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRig(t)
		supervisor, admin := r.as(service.Supervisor), r.as(service.Administrator)
		contact := id.Ref{Kind: id.Contact, ID: id.ID{1: 9}}
		begin := func(n byte, text string) id.Ref { // past the gateway, which limits starts
			start := &ctc.Start{Key: id.ID{1: 1, 15: n}.Bytes(), Inbox: gatewaytest.Inbox.Bytes(), Message: &conv.Post{Text: text}}
			reply, _ := r.backend.Do(event.Customer(contact.ID), contact, &ctc.Command{Body: &ctc.Command_Start{Start: start}}).(*ctc.Reply)
			return id.Ref{Kind: id.Conversation, ID: id.FromBytes(reply.GetConversation())}
		}
		var all []protocol.OfConv
		for n := range byte(202) {
			c := begin(n, "Hello")
			r.backend.Do(event.Customer(contact.ID), c, &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
			all = append(all, protocol.OfConv{Conv: id.Format(id.Conversation, c.ID)})
			time.Sleep(100 * time.Millisecond) // until the contact knows of the end
		}
		export := protocol.ExportContact{Contact: id.Format(id.Contact, contact.ID)}
		must[protocol.Empty](t, r.call(admin, "erase", all[1]))
		if d := must[protocol.CustomerData](t, r.call(supervisor, "export_contact", export)); len(d.Conversations) != 201 || d.Conversations[0].Conv != all[0].Conv || d.Erased != 1 || d.LeftOut != 0 {
			t.Errorf("%d conversations, %d erased, %d left out", len(d.Conversations), d.Erased, d.LeftOut)
		}

		sofia := protocol.PutAgent{AgentConfig: protocol.AgentConfig{ID: id.Format(id.Agent, gatewaytest.Sofia), Name: "Sofia", Login: "sofia", Role: "supervisor", Access: new("own_queues")}}
		sofia.Expect = r.backend.Config().Version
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

// The erasure of one customer removes the reasons of all bans from their log. The export of another customer still has the one that applies.
func TestAnExportAfterAnErasure(t *testing.T) {
	withLists(t, func(r *rig) {
		supervisor := r.as(service.Supervisor)
		var contacts []string
		for n, name := range []string{"Anna", "Berta"} {
			began := must[protocol.StartOK](t, r.call(visitor(byte(n)), "start", protocol.Start{Text: "I am " + name, Name: name}))
			contacts = append(contacts, must[protocol.RowOK](t, r.call(supervisor, "view", protocol.OfConv{Conv: began.Conv})).Row.Contact)
			must[protocol.BanOK](t, r.call(supervisor, "ban", protocol.PutBan{Contact: contacts[n], Reason: name + " sends spam"}))
		}
		must[protocol.Empty](t, r.call(supervisor, "erase", protocol.Erase{Contact: contacts[0]}))
		time.Sleep(time.Minute)
		a := r.call(supervisor, "export_contact", protocol.ExportContact{Contact: contacts[0], Notes: true})
		if d := must[protocol.CustomerData](t, a); strings.Contains(string(a.body), "Anna") || d.Erased != 1 || len(d.Bans) != 1 {
			t.Errorf("the erased customer: %s", a.body)
		}
		if d := must[protocol.CustomerData](t, r.call(supervisor, "export_contact", protocol.ExportContact{Contact: contacts[1]})); len(d.Bans) != 1 || d.Bans[0].Reason != "Berta sends spam" {
			t.Errorf("the other one: %+v", d.Bans)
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
		if f := agent.call("export_contact", protocol.ExportContact{Contact: main}); codeOf(f) != protocol.UnknownCommand {
			t.Errorf("over the WebSocket: %+v", f)
		}
	})
}

func TestAnExportLacksTheNameAndAddressOfAMergeThatWasUndone(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		inbox, agent := id.Format(id.Inbox, demo.OpenInbox), h.agent(0)
		ann, _ := h.hello(protocol.Hello{Inbox: inbox, Secret: gatewaytest.Secret(200)})
		zofia, _ := h.hello(protocol.Hello{Inbox: inbox, Secret: gatewaytest.Secret(201)})
		first := protocol.OfConv{Conv: done[protocol.StartOK](ann, "start", protocol.Start{Text: "First", Name: "Ann", Email: "ann@example.org"}).Conv}
		other := protocol.OfConv{Conv: done[protocol.StartOK](zofia, "start", protocol.Start{Text: "Other", Name: "Zofia", Email: "zofia@example.org"}).Conv}
		done[protocol.Empty](agent, "pick", first)
		done[protocol.Empty](agent, "pick", other)
		main, merged := agent.row(first.Conv).Contact, agent.row(other.Conv).Contact
		done[protocol.Empty](agent, "merge_contacts", protocol.MergeContacts{Contact: main, With: merged, Name: true, Email: true})
		done[protocol.Empty](ann, "end", first)
		h.pass(time.Second)
		done[protocol.StartOK](ann, "start", protocol.Start{Text: "Second"})
		done[protocol.Empty](agent, "separate_contacts", protocol.SeparateContacts{Contact: main, From: merged})
		h.pass(time.Second)

		a := h.rest("export_contact", protocol.ExportContact{Contact: main}, "", "Bearer "+h.token(3))
		all := must[protocol.CustomerData](t, a).Conversations
		if len(all) != 2 || all[0].Name != "Ann" || all[0].Email != "ann@example.org" || strings.Contains(strings.ToLower(string(a.body)), "zofia") {
			t.Errorf("%s", a.body)
		}
	})
}
