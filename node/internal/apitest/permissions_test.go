package apitest_test

import (
	"encoding/base64"
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/demo"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
	"parley/service"
	"parley/service/commands"
)

// readers are the people of this test: one for each role, and those with access only to their own queues.
var readers = []struct {
	name   string
	letter string
	role   centre.Role
	access string
}{
	{"agent", "a", centre.Role_AGENT, ""},
	{"supervisor", "s", centre.Role_SUPERVISOR, ""},
	{"supervisor of own queues", "o", centre.Role_SUPERVISOR, "own_queues"},
	{"administrator", "d", centre.Role_ADMINISTRATOR, "all_queues"},
	{"administrator of own queues", "w", centre.Role_ADMINISTRATOR, "own_queues"},
}

// relations are the possible relations of a person to a conversation in the queue Support, and who can then read it
// (docs/internals/rules.md 2.5). At the end everybody is a member of Sales.
var relations = []struct {
	name  string
	reads string
	make  func(p *reader)
}{
	{"none", "sd", func(*reader) {}},
	{"member of the queue", "asodw", func(p *reader) { p.serves("Support", "Sales") }},
	{"had it last", "asodw", func(p *reader) {
		p.serves("Support")
		done[protocol.Empty](p.page, "pick", protocol.OfConv{Conv: p.conv})
		p.serves("Sales")
	}},
	{"had it earlier", "asodw", func(p *reader) {
		p.serves("Support")
		done[protocol.Empty](p.page, "pick", protocol.OfConv{Conv: p.conv})
		done[protocol.Empty](p.page, "unassign", protocol.OfConv{Conv: p.conv})
		p.serves("Sales")
	}},
	{"left a note", "asodw", func(p *reader) {
		p.serves("Support")
		done[protocol.SendOK](p.page, "note", protocol.Send{Conv: p.conv, Text: "A regular"})
		p.serves("Sales")
	}},
	{"is mentioned in a note", "asodw", func(p *reader) {
		c, err := id.Parse(id.Conversation, p.conv)
		p.ok(err)
		p.node.Do(event.Agent(demo.People[2].ID), id.Ref{Kind: id.Conversation, ID: c}, &conv.Command{Body: &conv.Command_Post{
			Post: &conv.Post{Text: "@" + id.Format(id.Agent, id.FromBytes(p.agent.Id)), Note: true}}})
	}},
	{"is in a team that a note mentions", "asodw", func(p *reader) {
		c, err := id.Parse(id.Conversation, p.conv)
		p.ok(err)
		p.node.Note(demo.People[2].ID, c, "@"+p.putTeam(1, id.ID{}, id.FromBytes(p.agent.Id)))
	}},
	{"is in the owner's team", "sd", func(p *reader) { p.putTeam(1, id.ID{}, p.resolveByOwner(), id.FromBytes(p.agent.Id)) }},
	{"supervises the owner's team", "sodw", func(p *reader) {
		role := p.agent.Role
		p.agent.Role = centre.Role_SUPERVISOR // an agent stays listed after losing this role
		p.serves("Sales")
		p.team = p.putTeam(1, id.FromBytes(p.agent.Id), p.resolveByOwner())
		p.agent.Role = role
		p.serves("Sales")
	}},
	{"serves the customer", "asodw", func(p *reader) { p.serveElsewhere() }},
	{"served the customer", "sd", func(p *reader) {
		done[protocol.Empty](p.page, "resolve", protocol.OfConv{Conv: p.serveElsewhere()})
	}},
	{"any, in an open centre", "asodw", func(p *reader) { p.open(true) }},
}

// reader is a person and a conversation in the queue Support.
type reader struct {
	*testCentre
	agent   *centre.Agent
	page    *wsClient
	bearer  string
	conv    string
	number  uint64
	contact string
	file    string
	team    string // by which lists are filtered
}

// resolveByOwner lets a new agent resolve the conversation, and returns that agent.
func (p *reader) resolveByOwner() id.ID {
	c, err := id.Parse(id.Conversation, p.conv)
	p.ok(err)
	p.node.Put(&centre.Agent{Id: c.Bytes(), Name: "Owner", Login: p.conv, Role: centre.Role_AGENT, Limit: -1, Queues: []*centre.Member{{Queue: p.queue("Support")}}})
	p.pass(time.Second)
	p.node.Connect(c)
	p.node.Converse(event.Agent(c), c, &conv.Command{Body: &conv.Command_Assign{Assign: &conv.Assign{Agent: c.Bytes()}}})
	p.node.Converse(event.Agent(c), c, &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}})
	p.pass(time.Minute) // an open one would lose its owner, who has no page
	return c
}

func (p *reader) queue(name string) []byte {
	for q, of := range p.node.Config().Queues {
		if of.Name == name {
			return q.Bytes()
		}
	}
	p.t.Fatalf("no queue %s", name)
	return nil
}

func (p *reader) serves(queues ...string) {
	p.agent.Queues = nil
	for _, q := range queues {
		p.agent.Queues = append(p.agent.Queues, &centre.Member{Queue: p.queue(q), Rank: 1})
	}
	p.node.Put(proto.CloneOf(p.agent)) // the message stays in the log
	p.pass(time.Second)
}

func (p *reader) open(on bool) {
	s := &centre.Settings{Name: "Nordlicht", Limit: 4, OpenConversations: on}
	p.node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, &cfg.Command{Body: &cfg.Command_PutSettings{PutSettings: s}, Given: []string{"open_conversations"}})
	p.pass(time.Second)
}

// serveElsewhere lets the customer start another conversation in the queue Sales, which the person accepts.
func (p *reader) serveElsewhere() (other string) {
	contact, err := id.Parse(id.Contact, p.contact)
	p.ok(err)
	reply := p.node.Do(event.Customer(contact), id.Ref{Kind: id.Contact, ID: contact}, &ctc.Command{Body: &ctc.Command_Start{
		Start: &ctc.Start{Key: contact.Bytes(), Inbox: demo.OpenInbox.Bytes(), Message: &conv.Post{Text: "Something else"}}}})
	other = id.Format(id.Conversation, id.FromBytes(reply.(*ctc.Reply).Conversation))
	done[protocol.Empty](p.page, "pick", protocol.OfConv{Conv: other})
	return other
}

// newReader creates a person and a conversation without a relation.
func newReader(h *testCentre, n int) *reader {
	h.t.Helper()
	who := readers[n%len(readers)]
	p := &reader{testCentre: h, agent: &centre.Agent{
		Id: id.ID{0: 7, 14: byte(n >> 8), 15: byte(n)}.Bytes(), Name: who.name, Login: "reader" + strings.Repeat("i", n), Role: who.role, Access: who.access, Limit: -1}}
	p.serves("Sales")
	token := h.node.Token(id.FromBytes(p.agent.Id), 1, 24*time.Hour)
	p.page, p.bearer = h.page(token), "Bearer "+token

	secret := make([]byte, 32)
	secret[0], secret[1] = byte(n>>8)+1, byte(n)
	customer := "Visitor " + id.Format(id.Inbox, demo.ShopInbox) + ":" + base64.RawURLEncoding.EncodeToString(secret)
	began := must[protocol.StartOK](h.t, h.rest("start", protocol.Start{Text: "Hello", Name: "Anna", Email: "anna@example.org"}, "", customer))
	p.conv, p.number = began.Conv, began.Number
	c, err := id.Parse(id.Conversation, p.conv)
	h.ok(err)
	p.contact = id.Format(id.Contact, id.FromBytes(h.node.Conversation(c).Contact))
	r := &rig{t: h.t, Rig: h.node}
	file := must[protocol.FileOK](h.t, r.upload(customer, p.conv, "bill.txt", []byte("42"))).File
	must[protocol.SendOK](h.t, h.rest("send", protocol.Send{Conv: p.conv, Files: []protocol.File{file}}, "", customer))
	p.file = file.Hash
	return p
}

// keepOriginal makes the first message of the conversation one that came by e-mail.
func (p *reader) keepOriginal() {
	p.t.Helper()
	c, err := id.Parse(id.Conversation, p.conv)
	p.ok(err)
	raw := strings.NewReader("Subject: Secret e-mail")
	if err := p.node.App.Channels.KeepOriginal(p.t.Context(), id.ID{1: 7}, c, []uint64{2}, raw); err != nil {
		p.t.Fatal(err)
	}
}

// outcome is the error with which a command was refused; empty = it succeeded.
type outcome struct{ code, body string }

// asks sends a command and returns the outcome and the answer.
type asks func(p *reader, cmd string, body any) (outcome, json.RawMessage)

func throughREST(p *reader, cmd string, body any) (outcome, json.RawMessage) {
	p.pass(time.Second) // the number of commands per second is limited
	a := p.rest(cmd, body, "", p.bearer)
	if a.status == 200 {
		return outcome{}, a.body
	}
	return outcome{a.code(), string(a.body)}, nil
}

func throughSocket(p *reader, cmd string, body any) (outcome, json.RawMessage) {
	p.pass(time.Second)
	f := p.page.call(cmd, body)
	if f.Error == nil {
		return outcome{}, f.OK
	}
	raw, err := json.Marshal(f.Error)
	p.ok(err)
	return outcome{f.Error.Code, string(raw)}, nil
}

// commandsAbout returns the commands that refer to a conversation. open is first, because others need it over a WebSocket, and original_mail
// comes before its message is deleted.
func commandsAbout(conv string) []string {
	names := []string{"open", "original_mail"}
	for _, c := range commands.Reference.All {
		raw, _ := json.Marshal(bodyOf(c.Name, conv, "ctc_1"))
		if c.May(service.Agent) && !slices.Contains(names, c.Name) && strings.Contains(string(raw), conv) {
			names = append(names, c.Name)
		}
	}
	return names
}

// Every command about a conversation is sent with every role and relation, over WebSocket and REST. For people who may not
// read the conversation, the answer is the same as if it did not exist, and nothing changes.
func TestWhoMayReadAConversation(t *testing.T) {
	for _, relation := range relations[:testlevel.RaceSize(2, len(relations))] {
		t.Run(relation.name, func(t *testing.T) {
			inCentreWith(t, true, func(h *testCentre) {
				panel := &centre.Integration{Id: id.ID{1: 1}.Bytes(), Name: "Shop", Url: "http://shop.test", Kind: &centre.Integration_Panel{Panel: &centre.Panel{}}} // as in bodyOf
				h.node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, &cfg.Command{Body: &cfg.Command_PutIntegration{PutIntegration: panel}, Create: true})
				for i, transport := range []struct {
					name string
					ask  asks
				}{{"REST", throughREST}, {"WebSocket", throughSocket}} {
					for n, who := range readers {
						p := newReader(h, i*len(readers)+n)
						relation.make(p)
						p.check(who.name+" over "+transport.name, strings.Contains(relation.reads, who.letter), transport.ask)
						if h.node.Config().Settings.OpenConversations {
							p.open(false)
						}
					}
				}
			})
		})
	}
}

// check sends every command and compares the answers with those for a conversation that does not exist.
func (p *reader) check(who string, reads bool, ask asks) {
	p.t.Helper()
	c, err := id.Parse(id.Conversation, p.conv)
	p.ok(err)
	p.keepOriginal()
	before, unknown := p.node.Conversation(c).Seq, id.Format(id.Conversation, id.ID{1: 99})

	listed := func(q protocol.List) bool {
		_, raw := ask(p, "list", q)
		var l protocol.ListOK
		p.ok(json.Unmarshal(raw, &l))
		return slices.ContainsFunc(l.Rows, func(r protocol.ListRow) bool { return r.Conv == p.conv })
	}
	if got := listed(protocol.List{Contact: p.contact, Team: p.team}); got != reads {
		p.t.Errorf("%s: listed among the customer's: %v, want %v", who, got, reads)
	}
	if listed(protocol.List{}) && !reads {
		p.t.Errorf("%s: listed", who)
	}
	found, _ := ask(p, "find", protocol.Find{Number: p.number})
	if want, _ := ask(p, "find", protocol.Find{Number: 1 << 40}); reads != (found.code == "") || !reads && found != want {
		p.t.Errorf("%s: find: %+v", who, found)
	}
	seen, raw := ask(p, "card", protocol.OfContact{Contact: p.contact})
	if got := strings.Contains(string(raw), p.conv); got != reads {
		p.t.Errorf("%s: on the customer's card: %v, want %v", who, got, reads)
	}
	for cmd, body := range map[string]any{"merge_contacts": protocol.MergeContacts{Contact: p.contact, With: p.contact}, "separate_contacts": protocol.SeparateContacts{Contact: p.contact, From: id.Format(id.Contact, id.ID{1: 1})}} {
		got, _ := ask(p, cmd, body)
		if want := map[bool]string{true: "same_contact", false: protocol.NotFound}[seen.code == "" && cmd == "merge_contacts"]; got.code != want {
			p.t.Errorf("%s: %s: %+v, want %s", who, cmd, got, want)
		}
	}
	r := &rig{t: p.t, Rig: p.node}
	if a := r.download(p.bearer, p.conv, p.file); reads != (a.status == 200) || !reads && a.code() != protocol.NotFound {
		p.t.Errorf("%s: the file of a message: %d %s", who, a.status, a.body)
	}
	if a := r.upload(p.bearer, p.conv, "a.txt", []byte("a")); reads != (a.status == 200) || !reads && a.code() != protocol.NotFound {
		p.t.Errorf("%s: an upload: %d %s", who, a.status, a.body)
	}
	for _, cmd := range commandsAbout(p.conv) {
		got, _ := ask(p, cmd, bodyOf(cmd, p.conv, p.contact))
		want, _ := ask(p, cmd, bodyOf(cmd, unknown, p.contact))
		switch {
		case !reads && got != want:
			p.t.Errorf("%s: %s: %+v, and %+v when there is none", who, cmd, got, want)
		case reads && got.code == protocol.NotFound:
			p.t.Errorf("%s: %s: not found", who, cmd)
		}
	}
	if after := p.node.Conversation(c).Seq; !reads && after != before {
		p.t.Errorf("%s: something happened to the conversation", who)
	}
}

// Agents who have opened a conversation get nothing more about it once they may not read it, and cannot resume it with a
// cursor.
func TestAnOpenedConversationIsHidden(t *testing.T) {
	for name, lose := range map[string]func(p *reader){
		"the agent leaves the queue": func(p *reader) { p.serves("Sales") },
		"the centre closes":          func(p *reader) { p.serves("Sales"); p.open(false) },
		"the supervisor has own queues": func(p *reader) {
			p.agent.Access = "own_queues"
			p.serves("Sales")
		},
	} {
		t.Run(name, func(t *testing.T) {
			inCentre(t, func(h *testCentre) {
				n := 0
				if strings.Contains(name, "supervisor") {
					n = 1
				}
				p := newReader(h, n)
				p.open(strings.Contains(name, "centre"))
				p.serves("Support")
				seq := done[protocol.RowOK](p.page, "open", protocol.OfConv{Conv: p.conv}).Row.Seq
				c, err := id.Parse(id.Conversation, p.conv)
				p.ok(err)
				h.node.Write(c, "Anybody?")
				p.page.until(func(f frame) bool { return f.Ev == "message" && f.Conv == p.conv })
				lose(p)
				p.page.until(func(f frame) bool { return f.Ev == "hidden" && f.Conv == p.conv })
				before := mark(p.page)
				h.node.Write(c, "My card is 4")
				h.pass(time.Second)
				if told := about(p.page, p.conv, before); len(told) > 0 {
					t.Errorf("told all the same: %q", told)
				}
				again, _, err := h.dial("")
				h.ok(err)
				hello := done[protocol.HelloOK](again, "hello", protocol.Hello{Role: "agent", Token: strings.TrimPrefix(p.bearer, "Bearer "), Resume: []protocol.Cursor{{Conv: p.conv, Seq: seq}}})
				h.pass(time.Second)
				if told := about(again, p.conv, 0); len(told) > 0 || len(hello.Resumed) != 1 || !hello.Resumed[0].TooOld {
					t.Errorf("a cursor: told %q, %+v", told, hello.Resumed)
				}
			})
		})
	}
}

// Only agents who can see the conversations of a queue get its figures and its waiting conversations. They are told which queues are read only.
func TestQueuesAreWatchedByThoseWhoSeeThem(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		for n, want := range map[int]string{0: "Sales", 1: "Sales, Support (read only)", 2: "Sales"} {
			p := newReader(h, n)
			done[protocol.Empty](p.page, "watch", protocol.Watch{View: "queues"})
			f := p.page.until(func(f frame) bool { return f.Ev == "queues" })
			var push protocol.QueuesPush
			h.ok(json.Unmarshal(f.Body, &push))
			var names []string
			for _, q := range push.Queues {
				if q.ReadOnly {
					q.Name += " (read only)"
				}
				names = append(names, q.Name)
			}
			if got := strings.Join(names, ", "); got != want {
				t.Errorf("%s: %s, want %s", readers[n].name, got, want)
			}
		}
	})
}

// The number of logs that are read for the card of a customer is limited, also for agents who can read none of the
// conversations.
func TestACardLooksAtTheNewestConversations(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		p := newReader(h, 0)
		contact, err := id.Parse(id.Contact, p.contact)
		h.ok(err)
		c, err := id.Parse(id.Conversation, p.conv)
		h.ok(err)
		for n := range 60 {
			h.node.Converse(event.Customer(contact), c, &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
			h.pass(time.Second)
			reply, _ := h.node.Do(event.Customer(contact), id.Ref{Kind: id.Contact, ID: contact}, &ctc.Command{Body: &ctc.Command_Start{
				Start: &ctc.Start{Key: id.ID{1: 5, 15: byte(n)}.Bytes(), Inbox: demo.ShopInbox.Bytes(), Message: &conv.Post{Text: "Hello"}}}}).(*ctc.Reply)
			c = id.FromBytes(reply.GetConversation())
		}
		before := h.node.Reads()
		if a := h.rest("card", protocol.OfContact{Contact: p.contact}, "", p.bearer); a.code() != protocol.NotFound {
			t.Errorf("%d %s", a.status, a.body)
		}
		if reads := h.node.Reads() - before; reads != 50 {
			t.Errorf("the log was read %d times", reads)
		}
	})
}
