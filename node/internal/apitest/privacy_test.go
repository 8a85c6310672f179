package apitest_test

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"
	"google.golang.org/protobuf/reflect/protoreflect"

	"parley/actors"
	"parley/demo"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
)

var privacyFrames = flag.Int("privacy.frames", testlevel.RaceSize(1_000, testlevel.Size(20_000, 80_000)), "frames that customers get in TestNothingPrivateReachesCustomers")

// framesPerCentre bounds the log of one centre, which is in memory.
const framesPerCentre = 10_000

// The markers. Private texts begin with private, private identifiers contain privateID, and everything that a customer writes or is
// answered contains own with the number of the customer.
const (
	private   = "zq7private-"
	privateID = "feedface"
	own       = "zq7own-%d-"
)

// unmarked are fields of events that hold no marker: a word of the engine or a text that the inbox shows to everybody.
var unmarked = []string{"Started.greeting", "Started.proactive", "Started.language", "Started.consent", "Started.topic", "Attachment.type", "SeekEnded.code",
	"Posted.via", "Posted.doubt", "Mail.why", "ActionRefused.code", "Action.status", "Action.priority", "Value.label", "Overflow.when",
	"ExternalAddress.id", "ExternalAddress.alias", "Delivery.code", "Delivery.detail", "Posted.template", "Addition.excerpt", // no session of a customer reads a messaging channel
	"ArticleCard.title", "ArticleCard.url", // of a published article
	"RatingRequest.via", "RatingRequest.reason", "RatingState.excluded", "RatingState.language",
	"Posted.detected_language",
	"MergeChanges.attributes", // keys, which are configuration
	// Of notes by an assistant, which integration/bot tests:
	"ToolStep.name", "ToolStep.reason", "ToolStep.email", "ModelReasoning.text", "ModelReasoning.signature",
}

// Customers and agents act at random, and every text that they write has a marker. Customers never receive a private one, nor one of
// another customer, nor that of a deleted message.
func TestNothingPrivateReachesCustomers(t *testing.T) {
	testlevel.Slow(t)
	var marked sync.Map
	t.Run("centres", func(t *testing.T) {
		for seed := range max(1, *privacyFrames/framesPerCentre) {
			t.Run(fmt.Sprint(seed), func(t *testing.T) {
				inCentre(t, func(h *testCentre) { newWalk(h, uint64(seed)).run(min(*privacyFrames, framesPerCentre), &marked) })
			})
		}
	})
	if *privacyFrames < framesPerCentre {
		return // too few steps to reach every field
	}
	walkStrings((&conv.Event{}).ProtoReflect().Descriptor(), map[protoreflect.FullName]bool{}, func(field string) {
		if _, ok := marked.Load(field); !ok && !slices.Contains(unmarked, field) {
			t.Errorf("no event has a marker in %s: write one there in a step of this test", field)
		}
	})
}

// walkStrings calls f for every field with text that a message can have.
func walkStrings(m protoreflect.MessageDescriptor, seen map[protoreflect.FullName]bool, f func(field string)) {
	if seen[m.FullName()] {
		return
	}
	seen[m.FullName()] = true
	for i := range m.Fields().Len() {
		switch field := m.Fields().Get(i); {
		case field.Kind() == protoreflect.StringKind:
			f(string(m.Name()) + "." + string(field.Name()))
		case field.Message() != nil:
			walkStrings(field.Message(), seen, f)
		}
	}
}

// markedFields records the fields of a message in which there is a marker.
func markedFields(m protoreflect.Message, to *sync.Map) {
	m.Range(func(f protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		switch {
		case f.IsList() && f.Message() != nil:
			for i := range v.List().Len() {
				markedFields(v.List().Get(i).Message(), to)
			}
		case f.IsList() && f.Kind() == protoreflect.StringKind && strings.Contains(v.List().Get(0).String(), "zq7"):
			to.Store(string(m.Descriptor().Name())+"."+string(f.Name()), true)
		case f.Message() != nil && !f.IsMap():
			markedFields(v.Message(), to)
		case f.Kind() == protoreflect.StringKind && !f.IsList() && strings.Contains(v.String(), "zq7"):
			to.Store(string(m.Descriptor().Name())+"."+string(f.Name()), true)
		}
		return true
	})
}

// walk is a centre in which people act at random.
type walk struct {
	*testCentre
	*rand.Rand
	agents    []*walker
	customers []*walker
	queues    []string
	convs     map[string]bool
	texts     int
	began     int
	frames    atomic.Int64
}

// walker is an agent or a customer with open pages.
type walker struct {
	w             *walk
	number        int // of a customer
	authorization string
	hello         protocol.Hello
	pages         []*websocket.Conn
	conv          string
	last          message

	mu   sync.Mutex
	gone []string // texts of deleted messages
}

// message is the last one of a person.
type message struct {
	conv, text string
	seq        uint64
	customer   *walker
}

func newWalk(h *testCentre, seed uint64) *walk {
	w := &walk{testCentre: h, Rand: rand.New(rand.NewPCG(seed, 7)), convs: map[string]bool{}}
	var queues []*centre.Member
	for q := range h.node.Config().Queues {
		queues, w.queues = append(queues, &centre.Member{Queue: q.Bytes(), Rank: 1}), append(w.queues, id.Format(id.Queue, q))
	}
	people := []id.ID{{0xfe, 0xed, 0xfa, 0xce, 15: 1}} // only looks, declines and writes notes
	h.node.Put(&centre.Agent{Id: people[0].Bytes(), Name: private + "agent", Login: private + "login", Role: centre.Role_AGENT, Limit: -1, Queues: queues,
		Skills: []*centre.Skill{{Name: private + "skill", Level: 1}}})
	for _, p := range demo.People {
		people = append(people, p.ID)
	}
	for _, p := range people {
		token := h.node.Token(p, 1, 1000*time.Hour)
		a := &walker{w: w, authorization: "Bearer " + token, hello: protocol.Hello{Role: "agent", Token: token}}
		a.open()
		w.agents = append(w.agents, a)
	}
	admin := w.agents[4]
	for n := range byte(4) {
		label := protocol.Label{ID: id.Format(id.Label, id.ID{0xfe, 0xed, 0xfa, 0xce, 15: n}), Name: fmt.Sprint(private, "label", n), Color: "red", Group: private + "group"}
		attribute := protocol.Attribute{ID: id.Format(id.Attribute, id.ID{0xfe, 0xed, 0xfa, 0xce, 15: n}), Key: fmt.Sprint("zq7private_", n), Name: private + "attribute", Type: "text",
			Subject: []string{"conversation", "contact"}[n%2], Website: n > 1}
		admin.ask("put_label", protocol.PutLabel{Label: label})
		admin.ask("put_attribute", protocol.PutAttribute{Attribute: attribute})
	}
	admin.ask("put_rule", protocol.Rule{Name: private + "rule", On: "label", Actions: []protocol.Action{{Do: "reply", Value: "Noted"}, {Do: "note", Value: private + "note"}, {Do: "notify", Value: "supervisors"}}})
	admin.ask("put_rule", protocol.Rule{Name: private + "delay", On: "attribute", AfterMS: 1000, Actions: []protocol.Action{{Do: "assign", Value: id.Format(id.Agent, people[1])}},
		All: []protocol.Condition{{Field: "attribute.zq7private_1", Op: "present"}}})
	admin.ask("put_rule", protocol.Rule{Name: private + "refused", On: "rated", Actions: []protocol.Action{{Do: "set_status", Value: "closed"}}})
	admin.ask("put_rule", protocol.Rule{Name: private + "late", On: "rated", Actions: []protocol.Action{{Do: "reply", Value: private + "after the end"}}})
	admin.ask("put_policy", protocol.Policy{Name: private + "policy", FirstReplyMS: 10_000})
	account := gatewaytest.SendingAccount()
	account.Inbox = id.Format(id.Inbox, demo.ShopInbox)
	admin.ask("put_mail", account)
	for range 30 {
		w.customers = append(w.customers, w.newCustomer())
	}
	return w
}

func (w *walk) newCustomer() *walker {
	w.began++
	secret := make([]byte, 32)
	secret[0], secret[1], secret[2] = 1, byte(w.began>>8), byte(w.began)
	inbox, text := id.Format(id.Inbox, []id.ID{demo.ShopInbox, demo.OpenInbox}[w.IntN(2)]), base64.RawURLEncoding.EncodeToString(secret)
	c := &walker{w: w, number: w.began, authorization: "Visitor " + inbox + ":" + text, hello: protocol.Hello{Role: "customer", Inbox: inbox, Secret: text}}
	for range 4 {
		c.open()
	}
	c.start()
	return c
}

func (c *walker) start() {
	me := c.text()
	c.begun(c.ask("start", protocol.Start{Text: me, Name: me, Email: me + "@example.org", Page: "https://shop.example/" + me, Proactive: me}))
}

// begun notes the conversation that an answer names.
func (c *walker) begun(answer []byte) {
	var ok protocol.StartOK
	if json.Unmarshal(answer, &ok) == nil && ok.Conv != "" {
		c.conv, c.last, c.w.convs[ok.Conv] = ok.Conv, message{}, true
	}
}

// text returns a text of the customer or for the customer.
func (c *walker) text() string {
	c.w.texts++
	return fmt.Sprintf(own+"%d-", c.number, c.w.texts)
}

// open opens another page, which resumes at a random place.
func (c *walker) open() {
	d := websocket.Dialer{Subprotocols: []string{protocol.Subprotocol}, NetDial: func(string, string) (net.Conn, error) {
		return c.w.listener.Dial("127.0.0.1:4000") // has no limits
	}}
	ws, _, err := d.Dial("ws://parley.test/ws", nil)
	c.w.ok(err)
	go func() {
		for {
			_, frame, err := ws.ReadMessage()
			if err != nil {
				_ = ws.Close()
				return
			}
			c.check(frame)
		}
	}()
	c.pages = append(c.pages, ws)
	hello := c.hello
	if c.conv != "" && c.w.IntN(3) > 0 {
		hello.Resume = []protocol.Cursor{{Conv: c.conv, Seq: uint64(c.w.IntN(20))}}
	}
	c.write(ws, "hello", hello)
}

func (c *walker) write(ws *websocket.Conn, cmd string, body any) {
	raw, err := json.Marshal(body)
	c.w.ok(err)
	_ = ws.WriteMessage(websocket.TextMessage, fmt.Appendf(nil, `{"id":%d,"cmd":%q,"key":%q,"body":%s}`, c.w.IntN(1<<30)+1, cmd, c.w.key(), raw))
}

// tell sends a command on one of the pages.
func (c *walker) tell(cmd string, body any) { c.write(c.pages[c.w.IntN(len(c.pages))], cmd, body) }

// ask sends a command over REST and returns the answer. Refusals are part of the walk.
func (c *walker) ask(cmd string, body any) []byte {
	raw, err := json.Marshal(body)
	c.w.ok(err)
	req := httptest.NewRequest(http.MethodPost, "http://parley.test/api/v1/"+cmd, bytes.NewReader(raw))
	req.RemoteAddr = "127.0.0.1:4000"
	req.Header.Set("Idempotency-Key", c.w.key())
	req.Header.Set("Authorization", c.authorization)
	answer := httptest.NewRecorder()
	c.w.node.App.Gateway.ServeHTTP(answer, req)
	c.check(answer.Body.Bytes())
	return answer.Body.Bytes()
}

// check searches what a customer receives.
func (c *walker) check(data []byte) {
	if c.number == 0 {
		return
	}
	c.w.frames.Add(1)
	mine := fmt.Appendf(nil, own, c.number)
	bad := bytes.Contains(data, []byte(privateID))
	for rest := data; !bad; {
		i := bytes.Index(rest, []byte("zq7"))
		if i < 0 {
			break
		}
		bad, rest = !bytes.HasPrefix(rest[i:], mine), rest[i+3:]
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, text := range c.gone {
		bad = bad || bytes.Contains(data, []byte(text))
	}
	if bad {
		c.w.t.Errorf("customer %d receives %s", c.number, data)
	}
}

// run lets people act until the customers have received so many frames.
func (w *walk) run(frames int, marked *sync.Map) {
	steps := slices.Sorted(maps.Keys(walkSteps))
	for w.frames.Load() < int64(frames) && !w.t.Failed() {
		i := w.IntN(len(w.customers))
		if w.IntN(400) == 0 {
			w.customers[i] = w.newCustomer()
		}
		c, a := w.customers[i], w.agents[w.IntN(len(w.agents))]
		if c.conv == "" {
			c.start()
			continue
		}
		walkSteps[steps[w.IntN(len(steps))]](w, c, a)
		if w.IntN(20) == 0 {
			w.pass(time.Duration(w.IntN(60)) * time.Second)
		}
	}
	for c := range w.convs {
		i, err := id.Parse(id.Conversation, c)
		w.ok(err)
		events, err := w.node.History(w.t.Context(), actors.History{Target: id.Ref{Kind: id.Conversation, ID: i}, Limit: 1000})
		w.ok(err)
		for _, e := range events {
			markedFields(e.Body.(*conv.Event).ProtoReflect(), marked)
		}
	}
	for _, p := range append(w.customers, w.agents...) {
		for _, ws := range p.pages {
			_ = ws.Close()
		}
	}
	deleted := 0
	for _, c := range w.customers {
		deleted += len(c.gone)
	}
	w.t.Logf("%d frames and answers, %d conversations, %d deleted messages", w.frames.Load(), len(w.convs), deleted)
}

// serving returns who has the customer's conversation, who is the agent that acts most of the time.
func (w *walk) serving(c, a *walker) *walker {
	i, err := id.Parse(id.Conversation, c.conv)
	w.ok(err)
	v := w.node.Conversation(i)
	for n, p := range demo.People {
		if id.FromBytes(v.Agent) == p.ID && w.IntN(5) > 0 {
			return w.agents[n+1]
		}
	}
	return a
}

func (w *walk) label() string { return fmt.Sprint(private, "label", w.IntN(4)) }

// colleague returns an agent by id.
func (w *walk) colleague() string {
	n := w.IntN(len(demo.People) + 1)
	if n == len(demo.People) {
		return id.Format(id.Agent, id.ID{0xfe, 0xed, 0xfa, 0xce, 15: 1})
	}
	return id.Format(id.Agent, demo.People[n].ID)
}

func (c *walker) sent(text string, by *walker, answer []byte) {
	var ok protocol.SendOK
	if json.Unmarshal(answer, &ok) != nil || ok.Seq == 0 {
		return
	}
	if ok.Moved != nil {
		c.conv, c.w.convs[ok.Moved.Conv] = ok.Moved.Conv, true
	}
	by.last = message{c.conv, text, ok.Seq, c}
}

// drop deletes the last message of a person.
func (c *walker) drop() {
	m := c.last
	if m.text == "" || !bytes.HasPrefix(c.ask("delete_message", protocol.OfMessage{Conv: m.conv, Seq: m.seq}), []byte("{}")) {
		return
	}
	synctest.Wait() // what was sent before may contain it
	m.customer.mu.Lock()
	defer m.customer.mu.Unlock()
	m.customer.gone = append(m.customer.gone, m.text)
	c.last = message{}
}

var walkSteps = map[string]func(w *walk, c, a *walker){
	"customer writes": func(_ *walk, c, _ *walker) {
		text := c.text()
		c.sent(text, c, c.ask("send", protocol.Send{Conv: c.conv, Text: text}))
	},
	"customer presses a choice": func(w *walk, c, a *walker) {
		text := c.text()
		w.serving(c, a).ask("send", protocol.Send{Conv: c.conv, Text: text, Choices: []protocol.Choice{{Label: text}}})
		var page struct{ Events []protocol.SeqOK }
		if json.Unmarshal(c.ask("history", protocol.History{Conv: c.conv, Limit: 1}), &page) == nil && len(page.Events) > 0 {
			c.ask("send", protocol.Send{Conv: c.conv, Choice: &protocol.Chosen{Seq: page.Events[0].Seq, Value: text}})
		}
	},
	"customer types": func(_ *walk, c, _ *walker) {
		c.tell("typing", protocol.Typing{Conv: c.conv, On: true})
		c.tell("peek", protocol.Peek{Conv: c.conv, Text: private + "peek"})
	},
	"customer reads": func(w *walk, c, _ *walker) {
		c.tell("marks", protocol.Marks{Conv: c.conv, Delivered: uint64(w.IntN(30)), Seen: uint64(w.IntN(20))})
		c.ask("history", protocol.History{Conv: c.conv})
		c.tell("history", protocol.History{Conv: c.conv, Before: uint64(w.IntN(30)), Limit: 5})
	},
	"customer reloads": func(w *walk, c, _ *walker) {
		_ = c.pages[0].Close()
		c.pages = c.pages[1:]
		c.open()
	},
	"customer sets attributes": func(_ *walk, c, _ *walker) {
		c.ask("set_attributes", protocol.SetAttributes{Values: protocol.Values{"zq7private_3": private + "value"}})
	},
	"customer gives an address": func(_ *walk, c, _ *walker) { c.ask("give_email", protocol.GiveEmail{Email: c.text() + "@example.org"}) },
	"customer writes a ticket": func(w *walk, c, _ *walker) {
		me := c.text()
		form := protocol.Ticket{Name: me, Email: me + "@example.org", Subject: me, Text: me}
		if w.IntN(2) == 0 {
			form.Conv = c.conv // which becomes the ticket if it waits
		}
		c.begun(c.ask("ticket", form))
	},
	"customer writes an e-mail": func(w *walk, c, _ *walker) {
		by, err := id.Parse(id.Contact, w.contact(c))
		w.ok(err)
		w.tellConversation(c, event.Customer(by), &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: c.text(), Via: "email", Quoted: private + "quoted", MailId: private + "id@example.org",
			People: &conv.MailPeople{From: private + "from", FromName: private + "name", To: []string{private + "to"}, Cc: []string{private + "cc"}, ReplyTo: private + "reply", Copies: []string{private + "copy"}},
		}}})
	},
	"an e-mail comes back": func(w *walk, c, _ *walker) {
		w.tellConversation(c, event.System, &conv.Command{Body: &conv.Command_MailFailed{MailFailed: &conv.MailFailed{To: private + "to@example.org", Detail: private + "detail"}}})
	},
	"customer deletes": func(_ *walk, c, _ *walker) { c.drop() },
	"customer rates": func(w *walk, c, _ *walker) {
		if w.IntN(3) == 0 {
			c.ask("end", protocol.OfConv{Conv: c.conv})
		}
		c.ask("rate", protocol.Rate{Conv: c.conv, Score: "bad", Comment: c.text()})
	},

	"agent picks": func(w *walk, c, a *walker) {
		if a != w.agents[0] {
			a.ask("pick", protocol.OfConv{Conv: c.conv})
		}
	},
	"agent changes presence": func(w *walk, _, a *walker) {
		a.ask("presence", protocol.SetPresence{State: []string{"accepting", "accepting", "not_accepting", "call"}[w.IntN(4)]})
	},
	"agent answers an offer": func(w *walk, c, _ *walker) {
		i, err := id.Parse(id.Conversation, c.conv)
		w.ok(err)
		v := w.node.Conversation(i)
		offer, asked := v.R, v.OfferedTo
		if len(v.Invitations) > 0 {
			offer, asked = v.Invitations[0].R, v.Invitations[0].Agent
		}
		decline := protocol.Decline{Conv: c.conv, Offer: protocol.FormatOffer(id.FromBytes(offer)), Reason: private + "reason"}
		for n, p := range demo.People {
			if id.FromBytes(asked) == p.ID {
				if w.IntN(3) < 2 {
					w.agents[n+1].ask("accept", protocol.OfOffer{Conv: c.conv, Offer: decline.Offer})
				} else {
					w.agents[n+1].ask("decline", decline)
				}
				return
			}
		}
		w.agents[0].ask("decline", decline)
	},
	"agent writes": func(w *walk, c, a *walker) {
		a = w.serving(c, a)
		if a == w.agents[0] {
			return
		}
		text := c.text()
		a.tell("typing", protocol.Typing{Conv: c.conv, On: true})
		c.sent(text, a, a.ask("send", protocol.Send{Conv: c.conv, Text: text, OriginalText: private + "original", Answer: id.Format(id.Answers, id.ID{0xfe, 0xed, 0xfa, 0xce, 15: 9})}))
	},
	"agent looks": func(w *walk, c, a *walker) {
		a.tell("open", protocol.OfConv{Conv: c.conv})
		a.tell("viewing", protocol.Viewing{Conv: c.conv, On: true})
		a.tell("marks", protocol.Marks{Conv: c.conv, Delivered: uint64(w.IntN(40)), Seen: uint64(w.IntN(40))})
		a.tell("typing", protocol.Typing{Conv: c.conv, On: true, Note: true})
		a.tell("close", protocol.OfConv{Conv: c.conv})
	},
	"agent deletes": func(_ *walk, _, a *walker) { a.drop() },
	"note": func(w *walk, c, a *walker) {
		a.ask("note", protocol.Send{Conv: c.conv, Text: private + "note for @" + w.colleague()})
	},
	"note with a file": func(w *walk, c, a *walker) {
		r := &rig{t: w.t, Rig: w.node}
		if up := r.upload(a.authorization, c.conv, private+"file.txt", []byte("marker")); up.status == http.StatusOK {
			a.ask("note", protocol.Send{Conv: c.conv, Files: []protocol.File{must[protocol.FileOK](w.t, up).File}})
		}
	},
	"side conversation": func(w *walk, c, _ *walker) {
		carrier, blind := private+"to@carrier.example", []string{private + "bcc@carrier.example"}
		w.boss().ask("forward", protocol.Forward{
			Conv: c.conv, To: protocol.Addresses{carrier}, Bcc: blind,
			Subject: private + "subject", Text: private + "question",
		})
		asked, err := id.Parse(id.Conversation, c.conv)
		w.ok(err)
		reply := &conv.Command_SideReply{SideReply: &conv.SideReply{
			Origin:  &conv.SideOrigin{Conversation: asked.Bytes(), Id: 1},
			Message: &conv.Post{Text: private + "answer", People: &conv.MailPeople{From: carrier}},
		}}
		w.tellConversation(c, event.System, &conv.Command{Body: reply})
	},
	"transfer": func(w *walk, c, a *walker) {
		b := protocol.Transfer{Conv: c.conv, Note: private + "transfer", Anyway: w.IntN(2) == 0}
		if b.Agent = w.colleague(); w.IntN(2) == 0 {
			b.Agent, b.Queue = "", w.queues[w.IntN(len(w.queues))]
		}
		w.serving(c, a).ask("transfer", b)
	},
	"invite": func(w *walk, c, a *walker) {
		w.serving(c, a).ask("invite", protocol.Invite{Conv: c.conv, Agent: w.colleague(), Note: private + "invitation"})
	},
	"leave": func(_ *walk, c, a *walker) { a.ask("leave", protocol.Leave{Conv: c.conv}) },
	"label": func(w *walk, c, a *walker) {
		a.ask("label", protocol.Relabel{Conv: c.conv, Add: []string{w.label()}, Remove: []string{w.label()}})
	},
	"attributes": func(w *walk, c, a *walker) {
		a.ask("set_attributes", protocol.SetAttributes{Conv: c.conv,
			Values: protocol.Values{fmt.Sprint("zq7private_", 2*w.IntN(2)): private + "value"}})
	},
	"status": func(w *walk, c, a *walker) {
		s := []string{"pending", "on_hold", "snoozed", "open", "resolved"}[w.IntN(5)]
		if a = w.serving(c, a); a != w.agents[0] {
			a.ask("set_status", protocol.SetStatus{Conv: c.conv, Status: s})
		}
	},
	"priority": func(_ *walk, c, a *walker) {
		a.ask("set_priority", protocol.SetPriority{Conv: c.conv, Priority: "high"})
	},
	"skills": func(_ *walk, c, a *walker) {
		a.ask("set_skills", protocol.SetSkills{Conv: c.conv, Skills: []protocol.Requirement{{Name: private + "skill", ForMS: 1000}}})
	},
	"unassign": func(w *walk, c, a *walker) { w.serving(c, a).ask("unassign", protocol.OfConv{Conv: c.conv}) },
	"mute": func(w *walk, c, a *walker) {
		w.serving(c, a).ask([]string{"mute", "unmute", "unmute"}[w.IntN(3)], protocol.OfConv{Conv: c.conv})
	},
	"customer is renamed": func(w *walk, c, _ *walker) {
		w.boss().ask("edit_contact", protocol.EditContact{Contact: w.contact(c), Name: c.text()})
	},
	"two records are one for a while": func(w *walk, c, _ *walker) {
		other := w.customers[w.IntN(len(w.customers))]
		if other == c || other.conv == "" {
			return
		}
		main, with := w.contact(c), w.contact(other)
		w.boss().ask("merge_contacts", protocol.MergeContacts{Contact: main, With: with})
		w.boss().ask("merge_conversations", protocol.MergeConversations{Conv: other.conv, Into: c.conv})
		w.pass(time.Second)
		other.ask("send", protocol.Send{Conv: other.conv, Text: other.text()})
		for _, one := range []*walker{c, other} {
			one.ask("history", protocol.History{Conv: one.conv})
		}
		w.boss().ask("unmerge_conversation", protocol.OfConv{Conv: other.conv})
		w.boss().ask("separate_contacts", protocol.SeparateContacts{Contact: main, From: with})
		w.pass(time.Second)
	},
	"ban": func(w *walk, c, _ *walker) {
		if w.IntN(20) == 0 {
			w.boss().ask("ban", protocol.PutBan{Contact: w.contact(c), Reason: private + "ban", Until: time.Now().Add(time.Hour).UnixMilli()})
		}
	},
}

// tellConversation sends a command as the part of the node that reads e-mails does.
func (w *walk) tellConversation(c *walker, by event.Author, body *conv.Command) {
	i, err := id.Parse(id.Conversation, c.conv)
	w.ok(err)
	w.node.Ask(actors.Ask{Target: id.Ref{Kind: id.Conversation, ID: i}, By: by, Body: body, Done: func(actors.Answer) {}})
}

func (w *walk) boss() *walker { return w.agents[3] }

func (w *walk) contact(c *walker) string {
	i, err := id.Parse(id.Conversation, c.conv)
	w.ok(err)
	return id.Format(id.Contact, id.FromBytes(w.node.Conversation(i).Contact))
}
