package wire_test

import (
	"slices"
	"strings"
	"testing"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service/wire"
)

var (
	marta, shop = id.Format(id.Agent, id.ID{1}), id.Format(id.Inbox, id.ID{2})

	withAliases = &centre.Config{
		Agents:  map[id.ID]*centre.Agent{{1}: {Name: "Marta Kowalczyk", Alias: "Mia"}},
		Inboxes: map[id.ID]*centre.Inbox{{2}: {Name: "Shop (internal)", PublicName: "Shop"}},

		Attributes: map[id.ID]*centre.Attribute{{4}: {Key: "city", Subject: centre.Subject_CONTACT}},
	}
)

func encoded(t *testing.T, v any) string {
	t.Helper()
	text, err := protocol.AppendJSON(nil, v)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// forgotten has fields without tags.
type forgotten struct {
	Text   string            `json:"text,omitempty"`
	Score  int               `json:"score,omitempty"`
	List   []string          `json:"list,omitempty"`
	ByKey  map[string]any    `json:"by_key,omitempty"`
	Raw    []byte            `json:"raw,omitempty"`
	Author *protocol.Named   `json:"author,omitempty"`
	Typo   map[string]string `json:"typo,omitempty" class:"plane" public:"yes"`
}

func TestProject(t *testing.T) {
	const customer, masked = centre.CustomerReader, centre.MaskedReader
	const address, phone = "a@b.example", "+49 171 1234567"
	untagged := &forgotten{
		Text: "a", Score: 1, List: []string{"b"}, ByKey: map[string]any{"k": "c"}, Raw: []byte("d"),
		Author: &protocol.Named{Name: "e"}, Typo: map[string]string{"k": "f"},
	}
	named := &protocol.Named{ID: marta, Name: "Marta Kowalczyk"}
	for _, tt := range []struct {
		name   string
		reader centre.Reader
		in     any
		want   string // a part of the result
	}{
		{"no tags, for a customer", customer, untagged, `{}`},
		{"no tags, for a masked agent", masked, untagged,
			`{"text":"•••","score":1,"list":["•••"],"by_key":{"k":"•••"},"author":{"id":"","name":"e"},"typo":{"k":"•••"}}`},

		{"a real name", customer, protocol.PublicJoined{Agent: *named}, `"name":"Mia"}`},
		{"the name of an inbox", customer, &protocol.Inbox{ID: shop, Name: "Shop (internal)"}, `"name":"Shop",`},
		{"the customer's own name", customer, protocol.Who{Name: address}, `"name":"a@b.example"`},
		{"fields for agents", customer, &protocol.Conv{Last: &protocol.Line{Text: "Hi", By: named, Via: "email"}},
			`"last":{"text":"Hi","at":0,"from":""}`},
		{"a type for agents", customer, protocol.MessageBody{Quoted: "a", Note: true, To: named},
			`{"from":{"kind":"","id":"","name":""},"text":""}`},

		{"details", masked,
			protocol.Contact{Name: "Anna " + phone, SiteID: "7", Attributes: protocol.Values{"mobile": 1}},
			`{"id":"","name":"Anna •••","email_proven":false,"site_id":"•••","since":0}`},
		{"the page", masked,
			protocol.StartedBody{Email: address, Page: "https://a.example"}, `"email":"•••","contact"`},
		{"visited pages", masked, protocol.VisitsPush{Pages: make([]protocol.VisitedPage, 1)}, `{"pages":[]}`},
		{"copies", masked, protocol.MailPeople{Cc: []string{address}}, `{"cc":["•••"]}`},
		{"the alias of a customer", masked, protocol.Messaging{Alias: "anna_b"}, `"alias":"•••"`},
		{"the alias of an agent", masked, protocol.AgentConfig{Alias: new("Mia")}, `"alias":"Mia"`},
		{"an inbox", masked, protocol.Named{ID: shop, Name: address}, `"name":"a@b.example"`},
		{"a rule", masked, protocol.Named{ID: id.Format(id.Rule, id.ID{3}), Name: address}, `"name":"•••"`},
		{"a message", masked, protocol.PublicMessage{Text: address, Files: []protocol.File{{Name: "logo@2x.png"}}},
			`"text":"a@b.example","files":[{"hash":"","name":"logo@2x.png"`},
		{"a quotation", masked, protocol.MessageBody{Quoted: "ä@b.de wrote"}, `"quoted":"•••••• wrote"`},
		{"a refused reply", masked,
			protocol.DeliveryBody{Reason: "Anna_B (77) is gone.", ExternalID: "77", Alias: "@anna_b"},
			`"reason":"••• (•••) is gone.","external_id":"•••","alias":"•••"`},
		{"a form", masked,
			protocol.AttributesSetBody{Values: protocol.Values{"page": address}, Form: []protocol.FormAnswer{{Value: 1}}},
			`{"values":{"page":"a@b.example"},"form":[{"key":"","label":"","value":"•••"}]}`},
		{"a condition", masked,
			protocol.AuditChange{To: []protocol.Condition{{Field: "email", Op: "contains", Value: "anna"}}},
			`"value":"•••"`},
		{"a shared view", masked,
			protocol.SavedView{Shared: true, Query: "queue=que_0123456789&text=a%40b.example+0171+1234567"},
			`text=%E2%80%A2%E2%80%A2%E2%80%A2+%E2%80%A2%E2%80%A2%E2%80%A2"`},
		{"the ids in a shared view", masked,
			protocol.SavedView{Shared: true, Query: "queue=que_0123456789"}, `"queue=que_0123456789"`},
		{"a customer's attribute in a shared view", masked,
			protocol.SavedView{Shared: true, Query: "attribute=city&value=Kiel"}, `value=%E2%80%A2%E2%80%A2%E2%80%A2"`},
		{"one's own view", masked, protocol.SavedView{Query: "text=" + address}, `"text=a@b.example"`},
		{"an action", masked,
			protocol.Rule{Actions: []protocol.Action{{Do: "note", Value: "@" + marta + " call " + phone}}},
			`"value":"@` + marta + ` call •••"`},
	} {
		t.Run(tt.name, func(t *testing.T) {
			whole := encoded(t, tt.in)
			if got := encoded(t, wire.Project(tt.reader, withAliases, tt.in)); !strings.Contains(got, tt.want) {
				t.Errorf("got %s, want %s", got, tt.want)
			}
			for _, r := range []centre.Reader{centre.AgentReader, centre.ProgramReader} {
				if got := encoded(t, wire.Project(r, withAliases, tt.in)); got != whole {
					t.Errorf("reader %d gets %s afterwards, want %s", r, got, whole)
				}
			}
		})
	}
}

func TestProjectCopiesNothingThatStaysTheSame(t *testing.T) {
	var message any = protocol.PublicMessage{From: protocol.Who{Kind: "agent", ID: marta, Name: "Mia"}, Text: "Hello"}
	conv := &protocol.Conv{Agent: &protocol.Named{ID: marta, Name: "Mia"}, Last: &protocol.Line{Text: "Hello"}}
	for r := range centre.Readers {
		allocations := testing.AllocsPerRun(10, func() {
			message, conv = wire.Project(r, withAliases, message), wire.Project(r, withAliases, conv)
		})
		if allocations > 0 {
			t.Errorf("reader %d: %v allocations", r, allocations)
		}
	}
}

// BenchmarkMaskedProjection measures what is paid once for a value that masked agents get.
func BenchmarkMaskedProjection(b *testing.B) {
	named := protocol.Named{ID: marta, Name: "Marta Kowalczyk"}
	row := protocol.ListRow{
		Name: "Anna Berg", Email: "anna@example.org", Queue: named, Owner: &named,
		Last: &protocol.Line{Text: "Hello, my order 4711-0815 has not arrived.", By: &named},
	}
	for name, v := range map[string]any{
		"message": protocol.Event{Body: protocol.MessageBody{PublicMessage: protocol.PublicMessage{Text: row.Last.Text}}},
		"50 rows": &protocol.ListOK{Rows: slices.Repeat([]protocol.ListRow{row}, 50)},
	} {
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				wire.Project(centre.MaskedReader, withAliases, v)
			}
		})
	}
}
