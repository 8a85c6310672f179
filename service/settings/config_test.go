package settings_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"parley/demo"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
)

// settingsClient changes and reads objects of the configuration with plain JSON and without types of this
// repository, like a script.
type settingsClient struct {
	*Centre
	admin  *Client
	config protocol.ConfigOK // as it was at first
}

func (d *settingsClient) put(kind string, body map[string]any) Answer {
	d.T.Helper()
	return d.admin.Call("put_"+kind, body)
}

// read returns an object of the configuration.
func (d *settingsClient) read(o *centre.Object, self any) map[string]any {
	d.T.Helper()
	config := Do[map[string]any](d.admin, "config", protocol.Empty{})
	if o.ID == 0 {
		return config[o.Kind].(map[string]any)
	}
	name := o.Kind + "s"
	if o == &centre.Inboxes {
		name = "inboxes"
	}
	list, _ := config[name].([]any) // teams are left out while there are none
	for _, one := range list {
		if one := one.(map[string]any); one["id"] == self {
			return one
		}
	}
	return nil
}

var deskBot = id.ID{1: 51}

func atDesk(t *testing.T, f func(d *settingsClient)) {
	t.Helper()
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		d := &settingsClient{h, admin, Do[protocol.ConfigOK](admin, "config", protocol.Empty{})}
		for i, key := range []string{"order", "plan"} { // attributes that a queue can require
			a := map[string]any{"id": id.Format(id.Attribute, id.ID{15: byte(i + 1)}), "key": key, "name": key, "type": "text", "subject": "conversation"}
			if answer := d.put("attribute", a); answer.Error != nil {
				t.Fatalf("%s", answer.Body)
			}
		}
		bot := &centre.Integration{Id: deskBot.Bytes(), Name: "Robin", Url: "http://bot.test/", Kind: &centre.Integration_Bot{Bot: &centre.Bot{}}}
		h.Node.Do(event.System, org.Self, &cfg.Command{Body: &cfg.Command_PutIntegration{PutIntegration: bot}, Create: true})
		f(d)
	})
}

// base returns a valid object with the required fields.
func (d *settingsClient) base(o *centre.Object) map[string]any {
	body := map[string]any{"name": "New"}
	if o.ID != 0 {
		body["id"] = id.Format(o.ID, id.ID{15: 200})
	}
	switch o {
	case &centre.Queues:
		body["pool"] = d.config.Pools[0].ID
	case &centre.Inboxes:
		body["style"], body["queue"] = "live", d.config.Queues[0].ID
	case &centre.Agents:
		body["login"], body["role"] = "new", "agent"
	case &centre.Roles:
		body["base"], body["scope"] = "agent", "own"
	case &centre.Attributes:
		body["key"], body["type"], body["subject"] = "new", "text", "conversation"
	}
	return body
}

// samples are valid values of texts and list entries that have their own rule.
var samples = map[string][]string{
	"permissions": {"conversation.reply", "conversation.note"}, "base": {"agent", "supervisor"},
	"login": {"new", "new.name"}, "email": {"new@example.org"}, "form_senders": {"form@forms.example", "shop@platform.example"}, "brand": {"#0a66C2", "#000000"}, "origins": {"https://shop.example", "http://localhost:8080"},
	"logo": {"data:image/png;base64,iVBORw0KGgo="}, "links": {"Returns https://shop.example/returns", "Size chart http://localhost/sizes"},
	"forward_domains":     {"carrier.example", "post.example"},
	"redact":              {"card", "iban"},
	"language":            {"de", "zh-Hant"},
	"required_attributes": {"order", "plan"}, "form": {"name", "order", "plan"}, "form_required": {"email", "order"}, "ticket_form": {"email", "subject", "order"}, "ticket_required": {"subject"}, "consent_link": {"https://shop.example/privacy", "http://localhost/p?q=1"}, "mail_text": {"{messages}", "Hello, {messages}"}, "mail_page": {"https://shop.example/help"}, "zone": {"Europe/Berlin", "America/Sao_Paulo"}, "key": {"new"}, "type": {"text"}, "subject": {"conversation"},
}

// value returns a random valid value in JSON.
func (d *settingsClient) value(t *rapid.T, s *centre.Setting) any {
	text := rapid.StringMatching(`[a-zé👋][a-zé👋 ]{0,8}`)
	if all := samples[s.Name]; all != nil {
		text = rapid.SampledFrom(all)
	}
	switch s.Type {
	case centre.Number, centre.Length:
		return float64(rapid.Int64Range(s.Min, s.Max).Draw(t, s.Name))
	case centre.Flag:
		return rapid.Bool().Draw(t, s.Name)
	case centre.Choice:
		if samples[s.Name] != nil {
			return text.Draw(t, s.Name)
		}
		return rapid.SampledFrom(s.Words).Draw(t, s.Name).Word
	case centre.List:
		var list []any
		for _, one := range rapid.SliceOfNDistinct(text, 1, 2, rapid.ID[string]).Draw(t, s.Name) {
			list = append(list, one)
		}
		return list
	case centre.Reference:
		return d.reference(t, s)
	case centre.References:
		return []any{id.Format(id.Agent, rapid.SampledFrom(demo.People[2:]).Draw(t, s.Name).ID)} // who can be supervisors
	case centre.Members:
		return []any{map[string]any{"queue": d.config.Queues[0].ID, "rank": float64(rapid.IntRange(1, centre.MaxRank).Draw(t, s.Name))}}
	case centre.Topics:
		return []any{map[string]any{"name": "Invoices", "queue": d.config.Queues[0].ID, "style": "messaging", "priority": "high"}, map[string]any{"name": "Other", "queue": d.config.Queues[0].ID}}
	case centre.Skills:
		return []any{map[string]any{"name": "German", "level": float64(rapid.IntRange(1, centre.MaxLevel).Draw(t, s.Name))}}
	case centre.Overflow:
		return []any{map[string]any{"queue": d.config.Queues[0].ID, "after_ms": 30_000.0, "when": "full"}, map[string]any{"queue": d.config.Queues[1].ID}}
	case centre.Opening:
		return map[string]any{"zone": "Europe/Berlin", "week": map[string]any{"mon": []any{"09:00-12:30", "13:00-17:00"}, "sat": []any{"22:00-06:00"}, "sun": []any{"00:00-24:00"}},
			"holidays": []any{map[string]any{"date": "2026-12-24", "hours": []any{"09:00-12:00"}}, map[string]any{"date": "2026-12-25", "name": "Christmas"}}}
	default:
		return text.Draw(t, s.Name)
	}
}

func (d *settingsClient) reference(t *rapid.T, s *centre.Setting) any {
	switch s.Refers {
	case id.Pool:
		return d.config.Pools[0].ID
	case id.Queue:
		return rapid.SampledFrom(d.config.Queues).Draw(t, s.Name).ID
	case id.Inbox:
		return rapid.SampledFrom(d.config.Inboxes).Draw(t, s.Name).ID
	case id.Role:
		return "" // it must fit the random role; roles_test.go sets it
	case id.Bot:
		return id.Format(id.Bot, deskBot)
	default:
		return rapid.SampledFrom(d.config.Agents).Draw(t, s.Name).ID
	}
}

// unset returns the value that a setting has if it was never set.
func unset(s *centre.Setting) any {
	if s.Unset != 0 {
		return float64(s.Unset)
	}
	return nil
}

// Every setting is read back with the value that was set, after passing through command, log and configuration. If it is left
// out, it gets its default, or keeps its value if it is newer than the first release.
func TestEverySettingReadsBackAsItWasPut(t *testing.T) {
	atDesk(t, func(d *settingsClient) {
		for _, o := range centre.Objects {
			last := map[string]any{}
			rapid.Check(t, func(t *rapid.T) {
				body := d.base(o)
				want := maps.Clone(body)
				for i := range o.Settings {
					s := &o.Settings[i]
					switch {
					case s.Must || rapid.Bool().Draw(t, "with "+s.Name):
						body[s.Name] = d.value(t, s)
						want[s.Name] = body[s.Name]
					case s.Optional():
						want[s.Name] = last[s.Name]
					default:
						want[s.Name] = unset(s)
					}
				}
				if a := d.put(o.Kind, body); a.Error != nil {
					t.Fatalf("%s %v: %s", o.Kind, body, a.Body)
				}
				got := d.read(o, body["id"])
				for name, value := range want {
					if !same(got[name], value) {
						t.Fatalf("%s.%s is %v, want %v", o.Kind, name, got[name], value)
					}
				}
				last = got
			})
		}
	})
}

// same compares two JSON values. A missing field has its zero value.
func same(a, b any) bool {
	zero := func(v any) bool { return v == nil || reflect.ValueOf(v).IsZero() || reflect.DeepEqual(v, []any{}) }
	return zero(a) && zero(b) || reflect.DeepEqual(a, b)
}

// beyond returns values just outside of a setting's bounds.
func (d *settingsClient) beyond(s *centre.Setting) (out []any) {
	switch s.Type {
	case centre.Number, centre.Length:
		below := s.Min - 1
		if below == s.Unset {
			below = min(s.Min, s.Unset) - 1
		}
		return []any{s.Max + 1, below, -(1 << 31)}
	case centre.Text:
		out = append(out, strings.Repeat("é", int(s.Max)+1), "a\x00b")
		if s.Min > 0 {
			out = append(out, "", "  ")
		}
		if s.Name == "alias" || s.Name == "public_name" {
			out = append(out, "  ")
		}
	case centre.Choice:
		out = append(out, "nonsense")
		if s.Must {
			out = append(out, "")
		}
	case centre.List:
		long := make([]string, s.Max+1)
		for i := range long {
			long[i] = fmt.Sprintf("https://%d.example", i)
		}
		out = append(out, long)
		if s.Each > 0 {
			out = append(out, []string{strings.Repeat("é", int(s.Each)+1)}, []string{""})
		}
		if s.Unique {
			out = append(out, []string{"a", "a"})
		}
	case centre.Topics:
		queue := d.config.Queues[0].ID
		out = append(out, []map[string]any{{"name": "A", "queue": queue}, {"name": "a", "queue": queue}}, []map[string]any{{"name": " ", "queue": queue}},
			[]map[string]any{{"name": "A", "queue": queue, "priority": "huge"}}, []map[string]any{{"name": "A", "queue": "cnv_1"}},
			[]protocol.Topic{{Name: "A", Queue: queue, Skills: []protocol.Requirement{{Name: "a", Level: 6}}}})
	case centre.Skills:
		out = append(out, []protocol.Skill{{Name: "a"}}, []protocol.Skill{{Name: "a", Level: 6}}, []protocol.Skill{{Name: " a", Level: 1}},
			[]protocol.Skill{{Name: "a", Level: 1}, {Name: "A", Level: 2}}, []protocol.Skill{{Name: strings.Repeat("é", 51), Level: 1}})
	case centre.Overflow:
		queue := d.config.Queues[0].ID
		for _, step := range []protocol.OverflowStep{{}, {Queue: "cnv_1"}, {Queue: queue, When: "busy"}, {Queue: queue, AfterMS: -1}, {Queue: queue, AfterMS: 999}, {Queue: queue, AfterMS: 1 << 62}} {
			out = append(out, []protocol.OverflowStep{step})
		}
		out = append(out, slices.Repeat([]protocol.OverflowStep{{Queue: queue}}, int(s.Max)+1))
	case centre.Opening:
		week := func(span string) any { return map[string]any{"week": map[string]any{"mon": []string{span}}} }
		day := func(dates ...string) any {
			var all []any
			for _, date := range dates {
				all = append(all, map[string]any{"date": date})
			}
			return map[string]any{"holidays": all}
		}
		out = append(out, week("09:00"), week("9:00-17:00"), week("09:00-25:00"), week("09:00-09:00"), week("24:00-09:00"), day("24.12.2026"), day("2026-02-30"), day("2026-12-24", "2026-12-24"),
			map[string]any{"zone": "Mars/Base", "week": map[string]any{}}, map[string]any{"zone": "Local", "week": map[string]any{}})
	case centre.References:
		agent := d.config.Agents[0].ID
		out = append(out, []string{agent, agent}, []string{""}, []string{d.config.Queues[0].ID}, slices.Repeat([]string{id.Format(id.Agent, id.ID{1: 1})}, int(s.Max)+1))
	case centre.Members:
		out = append(out, []map[string]any{{"queue": d.config.Queues[0].ID, "rank": centre.MaxRank + 1}})
	}
	return out
}

// A value outside of a setting's bounds is refused, the answer contains the field, and nothing changes.
func TestValuesOutOfBoundsAreRefused(t *testing.T) {
	atDesk(t, func(d *settingsClient) {
		for _, o := range centre.Objects {
			for i := range o.Settings {
				s := &o.Settings[i]
				for _, value := range d.beyond(s) {
					body := d.base(o)
					body[s.Name] = value
					a := d.put(o.Kind, body)
					if a.Code() != protocol.Invalid || a.Detail("field") != s.Name {
						t.Errorf("%s.%s of %.40v: %s", o.Kind, s.Name, value, a.Body)
					}
				}
			}
			if o.ID != 0 && d.read(o, d.base(o)["id"]) != nil {
				t.Errorf("a refused %s is there", o.Kind)
			}
		}
	})
}

// Bodies of the first release's pages and scripts are accepted. Missing fields get their defaults, and settings that they do
// not know keep their values.
func TestBodiesOfTheFirstRelease(t *testing.T) {
	atDesk(t, func(d *settingsClient) {
		pool, queue, agent := d.config.Pools[0].ID, id.Format(id.Queue, id.ID{15: 201}), d.config.Agents[0].ID
		inbox, person := id.Format(id.Inbox, id.ID{15: 202}), id.Format(id.Agent, id.ID{15: 203})
		if a := d.put("queue", map[string]any{"id": queue, "name": "Old", "pool": pool, "pull_only": true}); a.Error != nil {
			t.Fatalf("%s", a.Body)
		}
		for _, tt := range []struct {
			cmd, body, want string
		}{
			{"put_settings", `{"name":"Bench","limit":20}`, `{"name":"Bench","limit":20}`},
			{"put_settings", `{"name":"","agent_grace_ms":1000,"customer_grace_ms":3600000,"break_reasons":["lunch","screen pause"],"expect":0}`,
				`{"name":"","agent_grace_ms":1000,"customer_grace_ms":3600000,"break_reasons":["lunch","screen pause"]}`},
			{"put_pool", `{"id":"` + pool + `","name":"Everybody"}`, `{"id":"` + pool + `","name":"Everybody"}`},
			{"put_queue", `{"id":"` + queue + `","name":"Old","pool":"` + pool + `","priority":7,"greeting":"Hello","offer_ms":5000,"misses":3,"max_wait_ms":60000,"limit":2,` +
				`"exclude_ms":1000,"break_return_ms":1000,"agent_lost":"keep","pull_beyond_limit":true}`,
				`{"id":"` + queue + `","name":"Old","pool":"` + pool + `","priority":7,"greeting":"Hello","offer_ms":5000,"misses":3,"max_wait_ms":60000,"limit":2,` +
					`"exclude_ms":1000,"break_return_ms":1000,"agent_lost":"keep","pull_beyond_limit":true,"pull_only":true}`},
			{"put_queue", `{"id":"` + queue + `","name":"Old","pool":"` + pool + `"}`, `{"id":"` + queue + `","name":"Old","pool":"` + pool + `","pull_only":true}`},
			{"put_inbox", `{"id":"` + inbox + `","name":"Bench","queue":"` + queue + `","style":"live","anonymous":true}`,
				`{"id":"` + inbox + `","name":"Bench","style":"live","queue":"` + queue + `","anonymous":true}`},
			{"put_inbox", `{"id":"` + inbox + `","name":"Shop","style":"live_return","queue":"` + queue + `","peek":true,"rating":true,"greeting":"Hi","origins":["https://shop.example"],` +
				`"close_after_ms":7200000,"brand":"#0b6c80","proactive":"Questions?","proactive_pages":["/tents*"],"proactive_after_ms":5000,"proactive_agent":"` + agent + `"}`,
				`{"id":"` + inbox + `","name":"Shop","style":"live_return","queue":"` + queue + `","peek":true,"rating":true,"greeting":"Hi","origins":["https://shop.example"],` +
					`"close_after_ms":7200000,"brand":"#0b6c80","proactive":"Questions?","proactive_pages":["/tents*"],"proactive_after_ms":5000,"proactive_agent":"` + agent + `"}`},
			{"put_agent", `{"id":"` + person + `","name":"Seat 1","login":"seat1","role":"agent","limit":-1,"queues":[{"queue":"` + queue + `"}]}`,
				`{"id":"` + person + `","name":"Seat 1","login":"seat1","role":"agent","queues":[{"queue":"` + queue + `"}],"limit":-1}`},
			{"put_agent", `{"id":"` + person + `","name":"Seat 1","login":"seat1","role":"supervisor","deactivated":true}`,
				`{"id":"` + person + `","name":"Seat 1","login":"seat1","role":"supervisor","limit":-1,"deactivated":true}`},
		} {
			if a := d.admin.Call(tt.cmd, []byte(tt.body)); a.Error != nil {
				t.Errorf("%s %s: %s", tt.cmd, tt.body, a.Body)
				continue
			}
			var want map[string]any
			d.NoError(json.Unmarshal([]byte(tt.want), &want))
			o := centre.Objects[slices.IndexFunc(centre.Objects, func(o *centre.Object) bool { return "put_"+o.Kind == tt.cmd })]
			got := d.read(o, want["id"])
			for i := range o.Settings {
				if name := o.Settings[i].Name; !same(got[name], want[name]) {
					t.Errorf("%s %s: %s reads back as %v", tt.cmd, tt.body, name, got[name])
				}
			}
		}
	})
}

func TestObjectsWithoutAnID(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		_, bot := r.Program(protocol.CreateAPIKey{Name: "Deployment", Role: "administrator"})
		put := func(key, cmd, body string) Answer { return bot.CallKey(key, cmd, []byte(body)) }
		first := Must[protocol.VersionOK](t, put("sales", "put_queue", `{"name":"Sales"}`))
		if again := Must[protocol.VersionOK](t, put("sales", "put_queue", `{"name":"Sales"}`)); again != first || !strings.HasPrefix(first.ID, "que_") {
			t.Errorf("%+v, and repeated %+v", first, again)
		}
		r.Skip(25 * time.Hour)
		if a := put("sales", "put_queue", `{"name":"Returns"}`); a.Code() != protocol.KeyReused {
			t.Errorf("a key that is used again after a day must not replace the first queue: %s", a.Body)
		}
		Must[protocol.VersionOK](t, put("", "put_pool", `{"name":"Second"}`))
		if a := put("", "put_queue", `{"name":"Returns"}`); a.Code() != protocol.Invalid || a.Detail("field") != "pool" {
			t.Errorf("a new queue without a pool, of which there are two: %s", a.Body)
		}
		Must[protocol.VersionOK](t, put("", "put_queue", `{"id":"`+first.ID+`","name":"Shop"}`))
		queue, _ := id.Parse(id.Queue, first.ID)
		if c := r.Node.Config(); c.Queue(queue).GetName() != "Shop" || c.PoolOf(queue) != gatewaytest.Pool || len(c.Queues) != 2 {
			t.Errorf("the queues are %v", c.Queues)
		}
		for cmd, body := range map[string]string{
			"put_inbox": `{"name":"Sales","style":"live","queue":"` + first.ID + `"}`, "put_agent": `{"name":"Di","login":"di","role":"agent"}`,
			"put_label": `{"name":"VIP"}`, "put_attribute": `{"key":"plan","name":"Plan","type":"text","subject":"contact"}`,
		} {
			ok := Must[protocol.VersionOK](t, put("", cmd, body))
			if config := bot.Call("config", protocol.Empty{}).Body; ok.ID == "" || !bytes.Contains(config, []byte(ok.ID)) {
				t.Errorf("%s answers %+v, which the configuration lacks", cmd, ok)
			}
		}
	})
}
