package moving_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"parley/cmd/parley/internal/moving"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

// folderOf writes an export with some records.
func folderOf(t *testing.T, records ...string) moving.Folder {
	t.Helper()
	dir := t.TempDir()
	text := fmt.Sprintf("{\"export\":{\"format\":1}}\n%s\n{\"end\":{\"records\":%d,\"files\":0}}\n", strings.Join(records, "\n"), len(records)+1)
	must(t, os.WriteFile(filepath.Join(dir, "centre.ndjson"), []byte(text), 0o600))
	return moving.Folder(dir)
}

// as returns the centre as an agent uses it.
func (r *rig) as(agent id.ID) *rig {
	other := *r
	other.Token = r.node.Token(agent, 0, time.Hour)
	return &other
}

// noteFields records for each field of a value, also in its parts, whether it is set anywhere.
func noteFields(v reflect.Value, set map[string]bool) {
	switch v = reflect.Indirect(v); v.Kind() {
	case reflect.Slice:
		for i := range v.Len() {
			noteFields(v.Index(i), set)
		}
	case reflect.Struct:
		for f, value := range v.Fields() {
			name := v.Type().Name() + "." + f.Name
			set[name] = set[name] || !value.IsZero()
			noteFields(value, set)
		}
	}
}

func supplierAnswer(at int64) protocol.ArchivedEvent {
	const carrier = "desk@carrier.example"
	return protocol.ArchivedEvent{
		Type: "note", At: at, By: "system", Text: "Found it.", Via: "email",
		Side: &protocol.Side{ID: 1, Subject: "Parcel", Incoming: true, Automatic: true, CustomerInCopy: true},
		People: &protocol.MailPeople{
			From: carrier, FromName: "Desk", ReplyTo: "depot@carrier.example",
			To: []string{"help@shop.example"}, Cc: []string{"mia@example.org"}, Bcc: []string{"legal@shop.example"},
		},
	}
}

// A new field of a conversation or a customer fails this test until it is in the example, and an import keeps it.
func TestAnImportKeepsEveryFieldOfAnExport(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, c, muted := newRig(t), pastChat("mia", day), pastChat("max", 2*day)
		r.imports(recordList{{Settings: `{agents: [{name: Ida, login: ida, role: agent, skills: [German]}], bots: [{name: Robin, url: "https://bot.test/"}],
attributes: [{key: plan, name: Plan, type: text, subject: contact}, {key: order, name: Order, type: text, subject: conversation}]}`}})
		at, tomorrow := c.EndedAt, time.Now().Add(day).UnixMilli()
		c.ID, c.EndedAt, c.Snoozed, c.SnoozedUntil, c.Verified = id.Format(id.Conversation, id.ID{1}), 0, true, tomorrow, true
		c.Style, c.Channel, c.Subject, c.Topic, c.Page, c.Language, c.Consent = "live", "web", "Tent", "Orders", "https://shop.example/", "de", "I agree"
		c.Priority, c.Agent, c.Labels, c.Attributes = "high", "ana", []string{"Refund"}, protocol.Values{"order": "17"}
		c.Rating, c.Skills = &protocol.ArchivedRating{Score: "good", Comment: "Quick"}, []protocol.Requirement{{Name: "German", Level: 1, ForMS: 1000, Until: at}}
		c.Customer = protocol.ArchivedCustomer{
			ID: id.Format(id.Contact, id.ID{1}), Name: "Mia", Email: "mia@example.org", Labels: []string{"VIP"}, Attributes: protocol.Values{"plan": "gold"},
			SiteID: "u-17", SiteInboxes: []string{"Help", "Shop"}, Verified: true, EmailVerified: true,
			Addresses: []protocol.ArchivedAddress{{Channel: "email", ID: "mia@example.org"}, {Channel: "api", Inbox: "Help", ID: "17", Alias: "mia"}},
			Ban:       &protocol.ArchivedBan{Reason: "Rude", Until: tomorrow, Range: "203.0.113.0/24"},
		}
		c.Events[0].Files, c.Events[0].Quoted, c.Events[0].Via, c.Events[0].Doubt = nil, "Your order", "email", "forged"
		c.Events[3].OriginalText, c.Events[3].Failed = "Unterwegs.", true
		c.Events = append(c.Events, protocol.ArchivedEvent{Type: "bot_assigned", At: at, By: "system", Bot: "Robin", Value: "returned"})
		c.Events = append(c.Events, supplierAnswer(at),
			protocol.ArchivedEvent{Type: "resolved", At: at, By: "system", Value: "agent", Survey: true, UndoMS: 9000},
			protocol.ArchivedEvent{Type: "reopened", At: at, By: "system"},
			protocol.ArchivedEvent{Type: "resolved", At: at, By: "system", Value: "agent", UndoMS: 9000, Restored: true},
			protocol.ArchivedEvent{Type: "reopened", At: at, By: "system"})
		muted.ID, muted.Customer, muted.Muted, muted.Style, muted.Agent = id.Format(id.Conversation, id.ID{2}), c.Customer, true, "live", "ana"
		muted.Events[0].Files = nil
		muted.Kind, muted.Origin = "ticket", "entered"

		set := map[string]bool{}
		for other := range strings.FieldsSeq(
			`ArchivedConversation.Number ArchivedConversation.Revision ArchivedConversation.More ArchivedEvent.N
			ArchivedConversation.MergedInto ArchivedConversation.Merged ArchivedEvent.MergedFrom
			ArchivedEvent.Files ArchivedEvent.Additions ArchivedCustomer.Entered`) { // the centre gives the number, the import sets the next three, and the others have tests of their own
			set[other] = true
		}
		set["Side.Messages"], set["MailPeople.InCopy"] = true, true // an export never has these
		set["Side.MergedMessages"], set["Side.Question"], set["Side.MergedID"] = true, true, true
		noteFields(reflect.ValueOf(history{c, muted}), set)
		for field, isSet := range set {
			if !isSet {
				t.Errorf("the example lacks %s", field)
			}
		}
		r.imports(history{c, muted}, "problems: 0")
		records := r.exported()
		for _, one := range (history{c, muted}) {
			want, err := json.Marshal(one)
			must(t, err)
			has(t, records, string(want))
		}
	})
}

func TestSnoozesMutesAndSkillsHoldAfterTheMove(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		a := newRig(t)
		ask[any](a, "put_agent", object{"name": "Ida", "login": "ida", "role": "agent", "skills": []object{{"name": "German", "level": 1}}})
		a.node.Connect(gatewaytest.Ana)
		c := a.node.Begin(id.ID{1: 9}, "Cy", "Call me tomorrow")
		snoozed := id.Format(id.Conversation, c)
		a.node.Assign(c, gatewaytest.Ana)
		ask[any](a, "set_skills", object{"conv": snoozed, "skills": []object{{"name": "German"}}})
		ask[any](a, "set_status", object{"conv": snoozed, "status": "snoozed", "until": time.Now().Add(10 * time.Minute).UnixMilli()})
		muted := a.mails("Shop", "news@example.org", "Offer of the week").Conv
		ask[any](a, "mute", object{"conv": muted})
		folder, _ := a.export()

		b := newOtherRig(t)
		b.imports(folder, "problems: 0")
		equal(t, b.node.Conversation(c).Status, conv.Status_SNOOZED)
		next := b.mails("Shop", "news@example.org", "Offer of the day")
		equal(t, []string{next.Conv, next.Status}, []string{muted, "resolved"})
		time.Sleep(11 * time.Minute)
		v := b.node.Conversation(c)
		equal(t, []any{v.Route, v.Rank.Skills[0].Name}, "[QUEUED German]")
	})
}

func TestViewsAndMentionsNameTheSamePeopleAfterTheMove(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		a, b := newRig(t), newOtherRig(t)
		ida := ask[protocol.VersionOK](a, "put_agent", object{"name": "Ida", "login": "ida", "role": "agent"}).ID
		team := ask[protocol.VersionOK](a, "put_team", object{"name": "Night (DE)", "members": []string{ida}}).ID
		ask[any](a, "put_rule", protocol.Rule{Name: "Tell", On: "started", Actions: []protocol.Action{{Do: "note", Value: "Look, @" + ida + "\nand @" + team}}})
		ask[any](a, "put_answer", object{"short": "ask", "text": "Please check, @" + ida, "scope": "everyone"})
		ask[any](a.as(gatewaytest.Sofia), "put_view", protocol.PutView{Name: "Of Ida", Query: "owner=" + ida + "&status=snoozed&team=" + team, Shared: true})
		ask[any](a.as(gatewaytest.Ana), "put_view", protocol.PutView{Name: "Tents", Query: "text=tent"})
		folder, first := a.export()
		lacks(t, first, ida, team)

		b.imports(folder, "views: 2 created", "problems: 0")
		b.imports(folder, "views: 2 unchanged", "problems: 0")
		equal(t, b.exported(), first)
		config := ask[protocol.ConfigOK](b, "config", object{})
		ida, team = id.Format(id.Agent, id.FromBytes(b.node.Config().ByLogin("ida").Id)), config.Teams[0].ID
		ofAna, ofBo := ask[protocol.ViewsOK](b.as(gatewaytest.Ana), "views", object{}).Views, ask[protocol.ViewsOK](b.as(gatewaytest.Bo), "views", object{}).Views
		equal(t, []any{ofAna[0].Query, ofAna[1].Name, len(ofBo)}, []any{"owner=" + ida + "&status=snoozed&team=" + team, "Tents", 1})
		b.imports(recordList{{View: &protocol.ArchivedView{Name: "Of Ida"}}, {View: &protocol.ArchivedView{Name: "Gone", Query: "queue=Old"}}},
			"another view has that name", `unknown queue "Old"`)
		equal(t, ask[protocol.AnswersOK](b, "answers", object{}).Answers[0].Text, "Please check, @"+ida)
		c := id.Format(id.Conversation, b.node.Begin(id.ID{1: 9}, "Cy", "Hello"))
		has(t, fmt.Sprint(ask[object](b, "history", object{"conv": c})), "id:"+ida+" name:Ida", "id:"+team+" name:Night (DE)")
	})
}

func TestNeitherAnExportNorAPlanHasThePasswordOfAnAddress(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		const url = "https://shop:hunter2@crm.test/"
		a, b := newRig(t), newOtherRig(t)
		settings := fmt.Sprintf("bots: [{name: Robin, url: '%s'}, {name: Aida, model: {name: small, url: '%[1]s'}}]", url)
		out, err := a.tryImport(recordList{{Settings: settings}}, moving.Options{}) // as an earlier release has exported them
		must(t, err)
		has(t, fmt.Sprint(ask[object](a, "bots", object{})), url)
		ask[any](a, "put_webhook", object{"url": url, "events": []string{"message.created"}})
		ask[any](a, "put_channel", object{"inbox": id.Format(id.Inbox, gatewaytest.Other), "kind": "api", "url": url})
		ask[any](a, "put_panel", object{"name": "Orders", "url": url})
		folder, records := a.export()
		lacks(t, out+records+fmt.Sprint(ask[object](a, "audit", object{}), ask[object](a, "config", object{})), "hunter2")

		a.imports(folder, "No changes.", "problems: 0")
		has(t, fmt.Sprint(ask[object](a, "bots", object{})), url)
		b.imports(folder, `webhooks: "crm.test" does not work until you enter`, `bots: "Aida" does not work`, "problems: 5")
		equal(t, strings.Count(b.exported(), `"disabled":true`)+strings.Count(b.exported(), "disabled: true"), 4)
	})
}

func TestTheExportOfAnEarlierRelease(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r, mia := newRig(t), id.Format(id.Contact, id.ID{1})
		r.imports(folderOf(t, `{"canned_response":{"short":"ask","text":"Ask @`+id.Format(id.Agent, id.ID{7})+`"}}`,
			`{"conversation":{"id":"`+id.Format(id.Conversation, id.ID{1})+`","customer":{"id":"`+mia+`","email":"mia@example.org"},"inbox":"Shop",`+
				`"queue":"Support","kind":"ticket","channel":"email","started_at":1000,"ended_at":2000,"events":[{"type":"message","at":1000,"by":"customer","text":"Hello"}]}}`,
		), "which is nobody in this centre", "problems: 1")
		equal(t, r.mails("Shop", "mia@example.org", "Hello again").Contact, mia)
	})
}

func TestUnknownFieldsOfAnExportAreNamedOnce(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		const customer = `{"customer":{"id":"%s","email":"%[1]s@example.org","name":"","shoe":44,"hat":null,"addresses":[{"channel":"whatsapp","id":"49%d","kind":"mobile"}]}}`
		r.imports(folderOf(t, fmt.Sprintf(customer, "a", 1), fmt.Sprintf(customer, "b", 2), `{"macro":{"name":"Refund"}}`),
			`"customer.shoe" is left out`, `"customer.addresses.kind" is left out`, `"macro" is left out`, "customers: 2 created", "problems: 3")
		_, err := r.tryImport(folderOf(t, `{"label":"Refund","inbox":"Old shop"}`), moving.Options{})
		has(t, fmt.Sprint(err), "centre.ndjson:2: a line must be one JSON object")
	})
}
