package apitest_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/gateway/rest/openapitest"
	"parley/internal/testlevel"
	"parley/service"
	"parley/service/commands"
)

// firstBodies are sent first, in this order, so that the centre has an object of each kind. Words that begin with $ are filled in.
var firstBodies = [][2]string{
	{"put_webhook", `{"url":"http://crm.test/","events":["*"]}`},
	{"put_bot", `{"name":"Ada","model":{"url":"http://model.test/v1","name":"small"},"helps_agents":true}`},
	{"put_bot", `{"name":"Robin","url":"http://bot.test/"}`},
	{"put_panel", `{"name":"Shop","url":"http://shop.test/"}`},
	{"put_channel", `{"inbox":"$inbox","kind":"api","url":"http://connector.test/"}`},
	{"receive", `{"inbox":"$inbox","id":"1","from":{"id":"7"},"text":"Hello"}`},
	{"put_rule", `{"name":"Note","on":"started","all":[{"field":"text","op":"contains","value":"Hello"}],"actions":[{"do":"note","value":"Hi"}]}`},
	{"put_policy", `{"name":"Gold","resolve_ms":60000}`},
	{"put_role", `{"name":"Trainee","base":"agent","scope":"own"}`},
	{"put_team", `{"name":"Night shift"}`},
	{"put_article", `{"title":"Hello","text":"Hello"}`},
	{"put_view", `{"name":"Late","query":"status=open"}`},
	{"create_api_key", `{"name":"Script","role":"agent"}`},
	{"import_customers", `{"customers":[{"id":"1","email":"cy@example.org"}]}`},
	{"import_conversations", `{"conversations":[{"id":"1","revision":"1","customer":{"id":"1"},"inbox":"Messenger","queue":"Sales","kind":"ticket",
		"started_at":$since,"events":[{"type":"message","at":$since,"by":"customer","text":"Hello"}]}]}`},
	{"what_if", `{"since":$since,"until":$until}`},
	{"report", `{"metric":"volume","since":$since,"until":$until}`},
	{"reports", `{"metrics":["volume"],"since":$since,"until":$until}`},
	{"states", `{"since":$since,"until":$until}`},
	{"events", `{}`},
	{"export_conversations", `{}`},
	{"export_customers", `{}`},
	{"export_views", `{}`},
	{"export_tables", `{}`},
	{"import_views", `{"views":[{"name":"Sales","query":"queue=Sales"}]}`},
}

// exampleBodies replace those of bodyOf that this centre would refuse.
var exampleBodies = map[string]string{
	"ban":            `{"contact":"$contact","reason":"spam"}`,
	"merge_contacts": `{"contact":"$contact","with":"$ctc"}`,
	"lock_import":    `{"run":"a"}`,
	"lock_tables":    `{"run":"a"}`,
	"record_tables":  `{"path":"s3://bi/parley"}`,
	"import_file":    `{"conv":"$conv","name":"a.txt","content":"YQ=="}`,
	"set_status":     `{"conv":"$conv","status":"snoozed","until":$tomorrow}`,
	"staffing":       `{"queue":"$que"}`,
	"transcript":     `{"conv":"$conv","to":"cy@example.org"}`,
	"forward":        `{"conv":"$conv","to":["desk@carrier.example"],"subject":"Parcel","text":"Where is it?"}`,
}

// generatedRun sends generated bodies to one centre.
type generatedRun struct {
	*testCentre
	gen      *bodyGenerator
	since    int64
	explored byte             // counts commands
	places   map[string]any   // values of the words with $; other words are prefixes of ids
	accepted map[string][]any // bodies by command
}

// No body makes a command panic or fail with internal, whoever sends it, and neither as a change of what_if.
func TestGeneratedBodiesFindNoInternalError(t *testing.T) {
	testlevel.Slow(t)
	for seed := range uint64(testlevel.Size(1, 3)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			inCentreWith(t, true, func(h *testCentre) {
				r := &generatedRun{testCentre: h, since: time.Now().UnixMilli(), accepted: map[string][]any{},
					gen: &bodyGenerator{Rand: rand.New(rand.NewPCG(seed, 0)), byField: map[string][]any{}, ids: map[string][]any{}}}
				r.populate()
				var refused []string
				for _, c := range r.order() {
					if r.explore(c, testlevel.Size(10, 25)); r.accepted[c.Name] == nil {
						refused = append(refused, c.Name)
					}
				}
				if len(refused) > len(commands.Reference.All)/4 {
					t.Errorf("too many commands have refused every body: %v", refused)
				}
				if n := h.counter("parley_request_panics_total"); n > 0 {
					t.Errorf("%v requests have panicked", n)
				}
			})
		})
	}
}

func (r *generatedRun) populate() {
	r.outside.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_, _ = io.WriteString(w, `{"choices":[{"message":{"content":"Hello"},"finish_reason":"stop"}]}`)
	})
	r.rushInSales(1, 1)
	r.node.Connect(demo.People[3].ID)
	admin := "Bearer " + r.token(3)
	messenger := protocol.InboxConfig{Name: "Messenger", Style: "messaging", Queue: r.queueNamed("Sales").ID}
	r.places = map[string]any{"tomorrow": r.since + 24*3600_000, "since": r.since, "until": r.since + 2000,
		"inbox": must[protocol.PutInboxOK](r.t, r.send(admin, "put_inbox", messenger)).ID}
	for _, e := range firstBodies {
		if a := r.send(admin, e[0], r.fill(e[1])); a.status != http.StatusOK {
			r.t.Errorf("%s: %s", e[0], a.body)
		}
	}
	config := must[protocol.ConfigOK](r.t, r.send(admin, "config", protocol.Empty{}))
	r.send(admin, "put_queue", config.Queues[0])
	r.send(admin, "put_inbox", config.Inboxes[0])
	r.send(admin, "put_agent", config.Agents[0])
	r.send(admin, "answers", protocol.Empty{})
}

func (r *generatedRun) fill(body string) json.RawMessage {
	return []byte(os.Expand(body, func(name string) string {
		if ids := r.gen.ids[name]; ids != nil {
			return fmt.Sprint(oneOf(r.gen, ids))
		}
		return fmt.Sprint(r.places[name])
	}))
}

// order returns the commands in random order, but those last that change or delete what the others need.
func (r *generatedRun) order() []*service.Command {
	all := slices.Clone(commands.Reference.All)
	r.gen.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	rank := func(c *service.Command) int {
		verb, _, _ := strings.Cut(c.Name, "_")
		return slices.Index([]string{"ban", "unban", "put", "shut", "delete", "erase"}, verb)
	}
	slices.SortStableFunc(all, func(a, b *service.Command) int { return rank(a) - rank(b) })
	return all
}

// send sends a command over REST, from an address that has no rate limit.
func (r *generatedRun) send(authorization, cmd string, body any) answer {
	raw, err := json.Marshal(body)
	r.ok(err)
	req, w := httptest.NewRequest(http.MethodPost, "/api/v1/"+cmd, bytes.NewReader(raw)), httptest.NewRecorder()
	req.Header.Set("Authorization", authorization)
	req.RemoteAddr = "127.0.0.1:1"
	r.node.App.Gateway.ServeHTTP(w, req)
	a := answer{w.Code, w.Header(), w.Body.Bytes()}
	// Only the answer has to follow the OpenAPI document. A command ignores odd values in the fields that it does not need.
	if a.header.Get("Content-Type") == "application/json" {
		if err := openapitest.Answer(cmd, a.body); err != nil {
			r.t.Error(err)
		}
	}
	r.check(cmd, body, a.code(), a.body)
	return a
}

// check fails the test for an internal error, and learns from an accepted command.
func (r *generatedRun) check(cmd string, body any, code string, ok json.RawMessage) {
	switch code {
	case protocol.Internal, protocol.Unknown, protocol.Quarantined:
		raw, _ := json.Marshal(body)
		r.t.Errorf("%s %.2000s: %s", cmd, raw, code)
	case "":
		r.accepted[cmd] = append(r.accepted[cmd], body)
		r.gen.learn("", asJSON([]any{body, asJSON(ok)}))
	}
}

// explore sends variations of a command. It has a new conversation and new sessions, because the previous command may have ended them.
func (r *generatedRun) explore(c *service.Command, rounds int) {
	config := r.node.Config()
	defer func() { // the next command needs the same people
		for _, p := range slices.Backward(demo.People[:4]) {
			if was := config.Agent(p.ID); !proto.Equal(was, r.node.Config().Agent(p.ID)) {
				was = proto.CloneOf(was)
				was.Login += fmt.Sprint(r.explored) // another agent may have taken it
				r.node.Put(was)
			}
		}
	}()
	r.explored++
	token := func(person int) string { return r.node.Token(demo.People[person].ID, r.explored, time.Hour) }
	admin := "Bearer " + token(3)
	customer := "Visitor " + id.Format(id.Inbox, demo.OpenInbox) + ":" + gatewaytest.Secret(100+r.explored)
	var started protocol.StartOK
	var view protocol.RowOK
	r.ok(json.Unmarshal(r.send(customer, "start", protocol.Start{Text: "Hello", Email: "cy@example.org"}).body, &started))
	conv := protocol.OfConv{Conv: cmp.Or(started.Conv, r.gen.ids["cnv"][0].(string))} // the inbox may be shut by now
	r.send(admin, "assign", protocol.Assign{Conv: conv.Conv, Agent: id.Format(id.Agent, demo.People[3].ID)})
	r.pass(100 * time.Millisecond)
	defer r.send(admin, "resolve", conv)
	if c.Name == "rate" || c.Name == "reopen" {
		r.send(admin, "resolve", conv)
	}
	r.ok(json.Unmarshal(r.send(admin, "view", conv).body, &view))
	var callers []string
	if c.Customers {
		callers = append(callers, customer, customer)
	}
	if c.Needs != nil {
		callers = append(callers, admin, admin, admin, "Bearer "+token(oneOf(r.gen, []int{0, 2})))
	}
	var page *wsClient
	if c.Kind == service.Session {
		page = r.page(strings.TrimPrefix(admin, "Bearer "))
	}
	r.places["conv"], r.places["contact"] = conv.Conv, view.Row.Contact
	example := bodyOf(c.Name, conv.Conv, view.Row.Contact)
	if text, ok := exampleBodies[c.Name]; ok {
		example = r.fill(text)
	}
	for range rounds {
		body := r.body(c, example)
		if page != nil {
			f := page.call(c.Name, body)
			r.check(c.Name, body, codeOf(f), f.OK)
			r.pass(100 * time.Millisecond)
			continue
		}
		if strings.HasPrefix(c.Name, "put_") || strings.HasPrefix(c.Name, "delete_") || r.accepted[c.Name] == nil && r.gen.IntN(4) == 0 {
			r.send(admin, "what_if", protocol.WhatIf{Since: r.since, Until: r.since + 2000, Changes: []protocol.ConfigChange{change(c.Name, body)}})
		}
		r.send(oneOf(r.gen, callers), c.Name, body)
	}
	r.pass(time.Second) // effects and indexes follow
}

// body returns a variation of the example or of an accepted body, or a new body.
func (r *generatedRun) body(c *service.Command, example any) (body any) {
	switch n := r.gen.IntN(6); {
	case n == 0:
		return r.gen.vary(c.Body, "", nil)
	case n > 1 && r.accepted[c.Name] != nil:
		body = r.gen.vary(c.Body, "", asJSON(oneOf(r.gen, r.accepted[c.Name])))
	default:
		fields := asJSON(example).(map[string]any)
		delete(fields, "expect")
		if _, has := c.Body.FieldByName("Conv"); !has {
			delete(fields, "conv")
		}
		for _, name := range []string{"id", "agent", "queue", "inbox", "pool", "article", "answer", "view"} { // bodyOf has the ids of another centre
			if text, _ := fields[name].(string); anID.MatchString(text) && r.gen.ids[text[:3]] != nil {
				fields[name] = oneOf(r.gen, r.gen.ids[text[:3]])
			}
		}
		body = fields
	}
	for r.gen.IntN(2) == 0 {
		body = r.gen.vary(c.Body, "", body)
	}
	return body
}
