package archive_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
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
	Run(t, func(t *testing.T, r *Centre) {
		customer, agent, supervisor, admin := r.Visitor(1), r.As(service.Agent), r.As(service.Supervisor), r.As(service.Administrator)
		version := func() protocol.Expected { return protocol.Expected{Expect: r.Node.Config().Version} }
		Do[protocol.VersionOK](admin, "put_label",
			protocol.PutLabel{ID: id.Format(id.Label, id.ID{1: 1}), Name: "VIP", Expected: version()})
		Do[protocol.VersionOK](admin, "put_attribute", protocol.PutAttribute{ID: id.Format(id.Attribute, id.ID{1: 1}),
			Key: "plan", Name: "Plan", Type: "text", Subject: "contact", Expected: version()})
		r.Node.Connect(gatewaytest.Ana)
		Do[protocol.StartOK](r.Visitor(2), "start", protocol.Start{Text: "Somebody else"})
		conv := Do[protocol.StartOK](customer, "start", protocol.Start{Text: "<script>alert(1)</script>", Name: "Anna", Email: "anna@example.org", Language: "de-AT"}).Conv
		of := protocol.OfConv{Conv: conv}
		Do[protocol.Empty](agent, "pick", of)
		contact := Do[protocol.RowOK](agent, "view", of).Row.Contact
		for _, plan := range []string{"basic", "gold"} {
			Do[protocol.Empty](agent, "set_attributes", map[string]any{"contact": contact, "values": map[string]any{"plan": plan}})
		}
		Do[protocol.Empty](agent, "label", protocol.Relabel{Contact: contact, Add: []string{"VIP"}})
		Do[protocol.Empty](agent, "edit_contact", protocol.EditContact{Contact: contact, Name: "Anna Vogel"})
		Do[protocol.SendOK](agent, "note", protocol.Send{Conv: conv, Text: "Ask @" + id.Format(id.Agent, gatewaytest.Bo)})
		for _, m := range []struct {
			by   *Client
			text string
		}{{agent, "For another customer"}, {customer, "Taken back"}} {
			sent := Do[protocol.SendOK](m.by, "send", protocol.Send{Conv: conv, Text: m.text})
			Do[protocol.Empty](m.by, "delete_message", protocol.OfMessage{Conv: conv, Seq: sent.Seq})
		}
		Do[protocol.Empty](customer, "end", of)
		Do[protocol.Empty](customer, "rate", protocol.Rate{Conv: conv, Score: "good", Comment: "Thanks"})
		for _, reason := range []string{"spam", "insults"} {
			r.Pass(time.Second)
			Do[protocol.BanOK](supervisor, "ban", protocol.PutBan{Contact: contact, Reason: reason})
		}
		Do[protocol.Empty](supervisor, "delete", of)

		d := Do[protocol.CustomerData](supervisor, "export_contact", protocol.ExportContact{Contact: contact})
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
		d = Do[protocol.CustomerData](supervisor, "export_contact", protocol.ExportContact{Contact: contact, Notes: true})
		if got := exportedTexts(d); len(got) != 4 || got[1] != "agent: Ask @Bo" || got[2] != "agent: For another customer" {
			t.Errorf("with notes: %q", got)
		}

		a := supervisor.Call("export_contact", protocol.ExportContact{Contact: contact, Format: "html"})
		if a.Error != nil {
			t.Fatal(a)
		}
		if page := string(a.File.Page); !strings.Contains(page, `lang="de"`) || !strings.Contains(page, "&lt;script&gt;") || strings.Contains(page, "<script") ||
			a.File.Name != contact+".html" {
			t.Errorf("the page: %v\n%s", a.File.Name, page)
		}
		var files []string
		for _, e := range Do[protocol.AuditOK](admin, "audit", protocol.Audit{Kind: "export"}).Entries {
			files = append(files, e.By.Name+" "+strings.TrimPrefix(e.File, contact))
		}
		if slices.Sort(files); !slices.Equal(files, []string{"Sofia -notes.json", "Sofia .html", "Sofia .json"}) {
			t.Errorf("the audit log has %q", files)
		}

		for _, bad := range []protocol.ExportContact{{}, {Contact: conv}, {Contact: contact, Format: "pdf"}, {Contact: contact, Language: "xx"}} {
			if a := supervisor.Call("export_contact", bad); a.Code() != protocol.Invalid {
				t.Errorf("%+v: %s", bad, a.Body)
			}
		}
		if a := supervisor.Call("export_contact", protocol.ExportContact{Contact: id.Format(id.Contact, id.ID{1: 99})}); a.Code() != protocol.NotFound {
			t.Errorf("an unknown customer: %s", a.Body)
		}
		r.Node.Fail(actors.ErrBusy)
		if a := supervisor.Call("export_contact", protocol.ExportContact{Contact: contact}); a.Code() != protocol.Busy {
			t.Errorf("without an entry in the audit log: %s", a.Body)
		}
		r.Node.Fail(nil)
	})
}

// The erasure of one customer removes the reasons of all bans from their log. The export of another customer still has the one that applies.
func TestAnExportAfterAnErasure(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		supervisor := r.As(service.Supervisor)
		var contacts []string
		for n, name := range []string{"Anna", "Berta"} {
			began := Do[protocol.StartOK](r.Visitor(byte(n)), "start", protocol.Start{Text: "I am " + name, Name: name})
			contacts = append(contacts, Do[protocol.RowOK](supervisor, "view", protocol.OfConv{Conv: began.Conv}).Row.Contact)
			Do[protocol.BanOK](supervisor, "ban", protocol.PutBan{Contact: contacts[n], Reason: name + " sends spam"})
		}
		Do[protocol.Empty](supervisor, "erase", protocol.Erase{Contact: contacts[0]})
		r.Pass(time.Minute)
		a := supervisor.Call("export_contact", protocol.ExportContact{Contact: contacts[0], Notes: true})
		if d := Must[protocol.CustomerData](t, a); strings.Contains(string(a.Body), "Anna") || d.Erased != 1 || len(d.Bans) != 1 {
			t.Errorf("the erased customer: %s", a.Body)
		}
		if d := Do[protocol.CustomerData](supervisor, "export_contact", protocol.ExportContact{Contact: contacts[1]}); len(d.Bans) != 1 || d.Bans[0].Reason != "Berta sends spam" {
			t.Errorf("the other one: %+v", d.Bans)
		}
	})
}

func TestAnExportLacksTheNameAndAddressOfAMergeThatWasUndone(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		inbox, agent := id.Format(id.Inbox, demo.OpenInbox), h.Agent(0)
		ann := h.VisitorOf(inbox, 200)
		zofia := h.VisitorOf(inbox, 201)
		first := protocol.OfConv{Conv: Do[protocol.StartOK](ann, "start", protocol.Start{Text: "First", Name: "Ann", Email: "ann@example.org"}).Conv}
		other := protocol.OfConv{Conv: Do[protocol.StartOK](zofia, "start", protocol.Start{Text: "Other", Name: "Zofia", Email: "zofia@example.org"}).Conv}
		Do[protocol.Empty](agent, "pick", first)
		Do[protocol.Empty](agent, "pick", other)
		main, merged := agent.Row(first.Conv).Contact, agent.Row(other.Conv).Contact
		Do[protocol.Empty](agent, "merge_contacts", protocol.MergeContacts{Contact: main, With: merged, Name: true, Email: true})
		Do[protocol.Empty](ann, "end", first)
		h.Pass(time.Second)
		Do[protocol.StartOK](ann, "start", protocol.Start{Text: "Second"})
		Do[protocol.Empty](agent, "separate_contacts", protocol.SeparateContacts{Contact: main, From: merged})
		h.Pass(time.Second)

		a := h.Agent(3).Call("export_contact", protocol.ExportContact{Contact: main})
		all := Must[protocol.CustomerData](t, a).Conversations
		if len(all) != 2 || all[0].Name != "Ann" || all[0].Email != "ann@example.org" || strings.Contains(strings.ToLower(string(a.Body)), "zofia") {
			t.Errorf("%s", a.Body)
		}
	})
}

// A ticket that has only notes does not exist for its customer, so it counts as a note.
func TestAnInternalTicketIsExportedOnlyWithNotes(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		supervisor := r.As(service.Supervisor)
		chat := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello", Email: "anna@example.org"}).Conv
		contact := supervisor.Row(chat).Contact
		Do[protocol.StartOK](supervisor, "ticket", protocol.Ticket{Conv: chat, Subject: "Suspected fraud", Text: "Check her orders"})
		for notes, want := range map[bool]int{false: 1, true: 2} {
			a := supervisor.Call("export_contact", protocol.ExportContact{Contact: contact, Notes: notes})
			if d := Must[protocol.CustomerData](t, a); len(d.Conversations) != want || d.LeftOut != 0 || strings.Contains(string(a.Body), "fraud") != notes {
				t.Errorf("notes %v: %s", notes, a.Body)
			}
		}
	})
}
