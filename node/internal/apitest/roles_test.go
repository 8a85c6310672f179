package apitest_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/centre"
	"parley/engine/contactmask"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/commands"
)

// roleHolder is a member of the queue Support who gets custom roles.
type roleHolder struct {
	*reader
	admin string
	self  string
	role  protocol.RoleConfig
}

func withRoleHolder(t *testing.T, f func(p *roleHolder)) {
	t.Helper()
	inCentreWith(t, true, func(h *testCentre) {
		p := &roleHolder{reader: newReader(h, 0), admin: "Bearer " + h.token(3)}
		p.self = id.Format(id.Agent, id.FromBytes(p.agent.Id))
		p.serves("Support")
		f(p)
	})
}

func (p *roleHolder) as(bearer, cmd string, body any) answer {
	p.pass(time.Second) // the number of commands per second is limited
	return p.rest(cmd, body, "", bearer)
}

func (p *roleHolder) options() protocol.RoleOptionsOK {
	return must[protocol.RoleOptionsOK](p.t, p.as(p.admin, "role_options", protocol.Empty{}))
}

// give stores a role, and gives it to the person.
func (p *roleHolder) give(role protocol.RoleConfig) {
	p.t.Helper()
	role.ID = must[protocol.VersionOK](p.t, p.as(p.admin, "put_role", role)).ID
	p.role = role
	must[protocol.VersionOK](p.t, p.as(p.admin, "put_agent", protocol.AgentConfig{ID: p.self, Name: "Rita", Login: "rita", Role: role.Base, CustomRole: &role.ID,
		Queues: []protocol.Member{{Queue: id.Format(id.Queue, id.FromBytes(p.queue("Support"))), Rank: 1}}}))
	p.pass(time.Second)
}

// widest returns a role with every permission that it can have, so that new permissions are tested too.
func (p *roleHolder) widest(base, scope string, masked bool) protocol.RoleConfig {
	var names []string
	for _, o := range p.options().Permissions {
		if service.RoleOf(o.Role) <= service.RoleOf(base) && !(masked && o.Unmasked) && (!o.Queues || scope == "all") {
			names = append(names, o.Name)
		}
	}
	return protocol.RoleConfig{Name: "Widest", Base: base, Scope: scope, Permissions: &names, MaskContacts: &masked}
}

// walk sends every command of the table over both transports, with the objects in each of its fields. Reads come first, because a write
// may erase the objects. check gets the answers and refusals of each command.
func (p *roleHolder) walk(objects map[string][]string, check func(cmd, got string)) {
	for _, writes := range []bool{false, true} {
		for _, c := range commands.Reference.All {
			if writes != (c.Kind == service.Write) {
				continue
			}
			var got strings.Builder
			for _, body := range bodiesNaming(p.t, c, objects) {
				if c.Name == "sign_out" && body["agent"] == nil {
					continue
				}
				for _, ask := range []asks{throughREST, throughSocket} {
					refusal, ok := ask(p.reader, c.Name, body)
					if refusal.code == protocol.NotSignedIn {
						p.t.Fatalf("signed out before %s", c.Name)
					}
					fmt.Fprintln(&got, refusal.body, string(ok))
				}
			}
			check(c.Name, got.String())
		}
	}
}

func (p *roleHolder) files() *rig { return &rig{t: p.t, Rig: p.node} }

func (p *roleHolder) view() *conv.View {
	c, err := id.Parse(id.Conversation, p.conv)
	p.ok(err)
	return p.node.Conversation(c)
}

func framesOf(l *wsClient) string {
	all, _ := l.received()
	raw, _ := json.Marshal(all)
	return string(raw)
}

// Nothing of the other conversations in the own queue is revealed or changed, even if the centre opens its conversations to all agents.
func TestTheScopeOwnHoldsForEveryCommand(t *testing.T) {
	withRoleHolder(t, func(p *roleHolder) {
		foreign := foreignObjects(p.reader, p.admin)
		p.open(true)
		p.changeQueue("Support", func(q *protocol.Queue) { q.PullOnly = new(true) }) // an offer would make the conversation an own one
		p.give(p.widest("supervisor", "own", false))
		p.pass(time.Minute) // the indexes follow
		done[protocol.Empty](p.page, "watch", protocol.Watch{View: "queues"})
		seq := p.view().Seq
		check := func(what, got string) {
			if strings.Contains(got, "Secret") || strings.Contains(got, p.conv) {
				p.t.Errorf("%s reveals %s", what, got)
			}
			if now := p.view().Seq; now != seq {
				p.t.Errorf("%s has changed the conversation", what)
				seq = now
			}
		}
		p.walk(foreign, check)
		check("a push", framesOf(p.page))
		for _, a := range []answer{p.files().download(p.bearer, p.conv, p.file), p.files().upload(p.bearer, p.conv, "a.txt", []byte("a"))} {
			if a.code() != protocol.NotFound {
				p.t.Errorf("a file: %d %s", a.status, a.body)
			}
		}
	})
}

// plantDetails begins a conversation whose customer has the word zebra in each contact detail. The person follows it meanwhile.
func (p *roleHolder) plantDetails() {
	must[protocol.VersionOK](p.t, p.as(p.admin, "put_attribute", protocol.Attribute{Key: "mobile", Name: "Mobile", Type: "text", Subject: "contact"}))
	customer, _ := p.visitor(demo.ShopInbox, 77)
	p.conv = done[protocol.StartOK](customer, "start", protocol.Start{Text: "Hello thermos", Name: "Zoe zebra@name.example", Email: "zebra@example.org", Page: "https://shop.example/zebra"}).Conv
	p.contact = done[protocol.RowOK](p.page, "open", protocol.OfConv{Conv: p.conv}).Row.Contact
	done[protocol.Empty](p.page, "pick", protocol.OfConv{Conv: p.conv})
	done[protocol.Empty](customer, "visit", protocol.Visit{Conv: p.conv, Page: "https://shop.example/zebra/2", Title: "Account of zebra"})
	must[protocol.Empty](p.t, p.as(p.admin, "edit_contact", protocol.EditContact{Contact: p.contact, Email: "zebra@new.example"}))
	must[protocol.Empty](p.t, p.as(p.admin, "set_attributes",
		protocol.SetAttributes{Contact: p.contact, Values: protocol.Values{"mobile": "zebra"}}))
	v, copies := p.view(), []string{"zebra@copy.example"}
	mail := &conv.Post{Text: "Hello", Via: "email", Quoted: "zebra@quote.example wrote", People: &conv.MailPeople{Cc: copies, Copies: copies, ReplyTo: "zebra@reply.example"}}
	p.node.Do(event.Customer(id.FromBytes(v.Contact)), convRef(id.FromBytes(v.Id)), &conv.Command{Body: &conv.Command_Post{Post: mail}})
	c, raw := id.FromBytes(v.Id), strings.NewReader("From: zebra@example.org")
	if err := p.node.App.Channels.KeepOriginal(p.t.Context(), id.ID{1: 8}, c, []uint64{2}, raw); err != nil {
		p.t.Fatal(err)
	}
	p.pass(time.Minute) // the indexes follow
}

func TestMaskingHoldsForEveryCommandAndPush(t *testing.T) {
	withRoleHolder(t, func(p *roleHolder) {
		p.give(p.widest("administrator", "all", true)) // while the page is open
		p.plantDetails()
		for _, q := range []struct {
			cmd           string
			body          any
			plain, masked bool // whether the customer is found
		}{
			{"search", protocol.Search{Query: "zoe thermos"}, true, true},
			{"search", protocol.Search{Query: "zebr"}, true, false},
			{"search", protocol.Search{Query: "from:zebra@new.example"}, true, false},
			{"search", protocol.Search{Query: "thermos -zebra"}, false, true},
			{"search", protocol.Search{Query: "thermos -zebra@new.example"}, false, true},
			{"search", protocol.Search{Query: "thermos -status:open"}, false, false},
			{"list", protocol.List{Text: "zoe"}, true, true},
			{"list", protocol.List{Text: "zebr"}, true, false},
			{"list", protocol.List{Column: "email"}, true, false},
			{"contacts", protocol.FindContacts{Query: "zebr"}, true, false},
		} {
			for bearer, want := range map[string]bool{p.admin: q.plain, p.bearer: q.masked} {
				if got := string(p.as(bearer, q.cmd, q.body).body); want != (strings.Contains(got, p.contact) || strings.Contains(got, `"total":1`)) {
					p.t.Errorf("%s %+v, masked %t: %s", q.cmd, q.body, bearer == p.bearer, got)
				}
			}
		}
		for cmd, body := range map[string]any{
			"send":       protocol.Send{Conv: p.conv, Text: "Hi", Cc: []string{"rita@example.org"}},
			"transcript": protocol.Transcript{Conv: p.conv, To: "rita@example.org"},
		} {
			if a := p.as(p.bearer, cmd, body); a.detail("reason") != "masked" {
				p.t.Errorf("%s to the own address: %s", cmd, a.body)
			}
		}
		resumed, _, err := p.dial("")
		p.ok(err)
		done[protocol.HelloOK](resumed, "hello", protocol.Hello{Role: "agent", Token: strings.TrimPrefix(p.bearer, "Bearer "), Resume: []protocol.Cursor{{Conv: p.conv}}})
		resumed.until(func(f frame) bool { return f.Ev == "started" })
		unseen := []string{
			"view", "history", "list", "search", "card", "contacts", "open",
			"an export", "pushes", "the log",
		}
		check := func(what, got string) {
			if strings.Contains(got, "zebra") {
				p.t.Errorf("%s reveals %s", what, got)
			}
			unseen = slices.DeleteFunc(unseen, func(s string) bool { return s == what && strings.Contains(got, contactmask.Placeholder) })
		}
		p.walk(map[string][]string{"conv": {p.conv}, "contact": {p.contact}}, check)
		check("an export", string(p.as(p.bearer, "list", protocol.List{Details: true}).body))
		check("pushes", framesOf(p.page))
		check("the log", framesOf(resumed))
		if len(unseen) > 0 {
			p.t.Errorf("nothing was masked in %v", unseen)
		}
	})
}

func TestAnEventIsEncodedOnceForEachReaderWhoFollows(t *testing.T) {
	withRoleHolder(t, func(p *roleHolder) {
		customer, _ := p.visitor(demo.ShopInbox, 77)
		start := protocol.Start{Text: "Hello", Name: "Zoe +49 171 1234567", Email: "zoe@example.org"}
		c := protocol.OfConv{Conv: done[protocol.StartOK](customer, "start", start).Conv}
		token := strings.TrimPrefix(p.bearer, "Bearer ")
		admin, pages := p.testCentre.agent(3), []*wsClient{p.page, p.testCentre.page(token), p.testCentre.page(token)}
		for _, page := range append(pages, admin) {
			done[protocol.RowOK](page, "open", c)
		}
		p.pass(time.Second)
		encodings := func(text string) float64 {
			const metric = "parley_hub_encoded_events_total"
			before := p.counter(metric)
			done[protocol.SendOK](customer, "send", protocol.Send{Conv: c.Conv, Text: text})
			p.pass(time.Second)
			return p.counter(metric) - before
		}
		gets := func(page *wsClient, text, name string) {
			t.Helper()
			f := page.until(func(f frame) bool { return f.Ev == "message" && strings.Contains(string(f.Body), text) })
			if !strings.Contains(string(f.Body), `"name":"`+name+`"`) {
				t.Errorf("got %s, want the name %s", f.Body, name)
			}
		}
		if got := encodings("first"); got != 2 {
			t.Errorf("without a masked role, a message was encoded %v times", got)
		}
		p.give(p.widest("administrator", "all", true))
		if got := encodings("second"); got != 3 {
			t.Errorf("with three masked sessions, a message was encoded %v times", got)
		}
		gets(admin, "second", start.Name)
		for _, page := range pages {
			gets(page, "second", "Zoe •••")
		}
	})
}

func TestAnAuditorChangesNothing(t *testing.T) {
	withRoleHolder(t, func(p *roleHolder) {
		foreign := foreignObjects(p.reader, p.admin)
		p.give(p.options().Templates[0])
		p.pass(time.Minute)
		for _, cmd := range []string{"history", "audit", "report"} {
			must[json.RawMessage](p.t, p.as(p.bearer, cmd, bodyOf(cmd, p.conv, p.contact)))
		}
		seq, version := p.view().Seq, p.node.Config().Version
		for _, c := range commands.Reference.All {
			for _, body := range bodiesNaming(p.t, c, foreign) {
				own := c.Needs != nil && c.Needs.Name == "account.use" && body["agent"] == nil
				if c.Kind != service.Write || own && c.Name == "sign_out" {
					continue
				}
				if a := p.as(p.bearer, c.Name, body); !own && a.code() != protocol.Forbidden {
					p.t.Errorf("%s %v: %s", c.Name, body, a.body)
				}
			}
		}
		for _, a := range []answer{
			p.as(p.bearer, "put_view", protocol.PutView{Name: "Late", Query: "status=open", Shared: true}),
			p.files().upload(p.bearer, p.conv, "a.txt", []byte("a")),
		} {
			if a.code() != protocol.Forbidden {
				p.t.Errorf("not refused: %s", a.body)
			}
		}
		if p.view().Seq != seq || p.node.Config().Version != version {
			p.t.Error("something has changed, or the auditor got an offer")
		}

		// The permission to reply brings offers.
		p.role.Permissions = &[]string{centre.ReplyPermission}
		must[protocol.VersionOK](p.t, p.as(p.admin, "put_role", p.role))
		must[any](p.t, p.as(p.bearer, "presence", protocol.SetPresence{State: "accepting"}))
		p.page.offered(p.conv)
	})
}

func TestScopesApplyToOpenSessions(t *testing.T) {
	withRoleHolder(t, func(p *roleHolder) {
		colleague := newReader(p.testCentre, 5)
		colleague.serves("Support")
		done[protocol.Empty](colleague.page, "pick", protocol.OfConv{Conv: colleague.conv})
		p.putTeam(1, id.ID{}, id.FromBytes(p.agent.Id), id.FromBytes(colleague.agent.Id))
		elsewhere := must[protocol.StartOK](p.t, p.as("Visitor "+id.Format(id.Inbox, demo.OpenInbox)+":"+gatewaytest.Secret(9), "start", protocol.Start{Text: "Hello"})).Conv
		p.give(p.options().Templates[1])
		own := newReader(p.testCentre, 10).conv
		must[protocol.Empty](p.t, p.as(p.admin, "assign", protocol.Assign{Conv: own, Agent: p.self}))
		done[protocol.SendOK](p.page, "send", protocol.Send{Conv: own, Text: "How can I help?"})
		p.pass(time.Minute)
		convs := []string{elsewhere, p.conv, colleague.conv, own}
		for hidden, scope := range []string{"all", "queues", "team", "own"} {
			p.role.Scope = scope
			must[protocol.VersionOK](p.t, p.as(p.admin, "put_role", p.role))
			p.page.until(func(f frame) bool { return f.Ev == "role" && strings.Contains(string(f.Body), `"`+scope+`"`) })
			if hidden > 0 {
				p.page.until(func(f frame) bool { return f.Ev == "hidden" && f.Conv == convs[hidden-1] })
			}
			for i, c := range convs {
				for _, cmd := range []string{"open", "list", "search"} {
					if _, got := throughSocket(p.reader, cmd, bodyOf(cmd, c, "")); strings.Contains(string(got), c) != (i >= hidden) {
						p.t.Errorf("scope %s, %s of conversation %d: %s", scope, cmd, i, got)
					}
				}
			}
		}
		done[protocol.Empty](p.page, "presence", protocol.SetPresence{State: "accepting"})
		done[protocol.SeqOK](p.page, "accept", protocol.OfOffer{Conv: p.conv, Offer: p.page.offered(p.conv)})
		done[protocol.ResolveOK](p.page, "resolve", protocol.Resolve{Conv: p.conv})
	})
}

func TestARoleThatCannotReplyHasNoConversations(t *testing.T) {
	withRoleHolder(t, func(p *roleHolder) {
		colleague := newReader(p.testCentre, 5)
		colleague.serves("Support")
		done[any](colleague.page, "pick", protocol.OfConv{Conv: colleague.conv})
		p.changeQueue("Support", func(q *protocol.Queue) { q.PullOnly = new(true) })
		p.give(p.options().Templates[1])
		customer, _ := p.visitor(demo.ShopInbox, 77)
		parked := done[protocol.StartOK](customer, "start", protocol.Start{Text: "Hello", Name: "Zoe", Email: "zoe@example.org"}).Conv
		for _, c := range []string{p.conv, parked} {
			must[any](p.t, p.as(p.admin, "assign", protocol.Assign{Conv: c, Agent: p.self}))
		}
		done[any](p.page, "set_status", map[string]string{"conv": parked, "status": "pending"})

		p.role.Permissions = &[]string{"conversation.resolve"}
		must[any](p.t, p.as(p.admin, "put_role", p.role))
		p.pass(time.Second)
		done[any](customer, "send", protocol.Send{Conv: parked, Text: "I am back"})
		for _, c := range []string{p.conv, parked} {
			if row := must[protocol.RowOK](p.t, p.as(p.admin, "view", protocol.OfConv{Conv: c})).Row; row.Status != "new" {
				p.t.Errorf("it has not returned to the queue: %+v", row)
			}
		}
		to := map[string]string{"conv": colleague.conv, "agent": p.self}
		for what, a := range map[string]answer{
			"assign": p.as(p.admin, "assign", to), "transfer": p.as(colleague.bearer, "transfer", to), "invite": p.as(colleague.bearer, "invite", to),
			"ticket": p.as(colleague.bearer, "ticket", protocol.Ticket{Conv: colleague.conv, Agent: p.self, Subject: "Boots", Text: "Please call"}),
			"reopen": p.as(p.bearer, "reopen", protocol.OfConv{Conv: parked}),
		} {
			if a.code() != "cannot_reply" {
				p.t.Errorf("%s: %s", what, a.body)
			}
		}
		for query, want := range map[string]bool{`{}`: true, `{"can_reply":true}`: false, `{"supervisors":true}`: false} {
			found := must[protocol.AgentsOK](p.t, p.as(p.admin, "agents", []byte(query))).Agents
			if len(found) == 0 || slices.ContainsFunc(found, func(a protocol.Colleague) bool { return a.CannotReply }) != want {
				p.t.Errorf("%s finds %+v", query, found)
			}
		}
	})
}

func TestARoleThatCannotReplyDoesNotStaffAQueue(t *testing.T) {
	for name, pullOnly := range map[string]bool{"offers": false, "pull only": true} {
		t.Run(name, func(t *testing.T) {
			withRoleHolder(t, func(p *roleHolder) {
				p.changeQueue("Support", func(q *protocol.Queue) { q.PullOnly, q.Nobody = &pullOnly, new("ticket") })
				for _, a := range must[protocol.ConfigOK](p.t, p.as(p.admin, "config", protocol.Empty{})).Agents { // the administrator is connected too
					a.Queues = []protocol.Member{}
					must[any](p.t, p.as(p.admin, "put_agent", a))
				}
				p.give(p.options().Templates[1])
				accepting := protocol.SetPresence{State: "accepting"}
				done[any](p.page, "presence", accepting)
				for i, permission := range []string{"conversation.reply", "conversation.note"} {
					p.role.Permissions = &[]string{permission}
					must[any](p.t, p.as(p.admin, "put_role", p.role))
					p.pass(15 * time.Second)
					if _, hello := p.visitor(demo.ShopInbox, byte(77+i)); (hello.Availability.State == "message") != (i == 1) {
						p.t.Errorf("with %s, customers see %s", permission, hello.Availability.State)
					}
				}
				if a := p.as(p.bearer, "presence", accepting); a.code() != "cannot_reply" {
					p.t.Errorf("the person can accept offers: %s", a.body)
				}
			})
		})
	}
}

func TestTheScopeOwnIncludesMentionsAndInvitations(t *testing.T) {
	withRoleHolder(t, func(p *roleHolder) {
		p.changeQueue("Support", func(q *protocol.Queue) { q.PullOnly = new(true) })
		p.give(p.options().Templates[1])
		colleague := newReader(p.testCentre, 5)
		colleague.serves("Support")
		done[any](colleague.page, "pick", protocol.OfConv{Conv: colleague.conv})
		done[any](colleague.page, "invite", protocol.Invite{Conv: colleague.conv, Agent: p.self})
		done[any](colleague.page, "note", protocol.Send{Conv: p.conv, Text: "@" + p.self})
		p.pass(time.Minute) // the indexes follow
		for _, c := range []string{p.conv, colleague.conv} {
			for _, cmd := range []string{"view", "list", "search"} {
				if got := p.as(p.bearer, cmd, bodyOf(cmd, c, "")).body; !strings.Contains(string(got), c) {
					p.t.Errorf("%s lacks %s: %s", cmd, c, got)
				}
			}
		}
		for limit, want := range map[int]bool{1: true, 2: false} {
			if found := must[protocol.SearchOK](p.t, p.as(p.bearer, "search", protocol.Search{Query: "queue:support", Limit: limit})); found.AtLeast != want {
				p.t.Errorf("a page of %d: %+v", limit, found)
			}
		}
	})
}

func TestNotificationsAreMasked(t *testing.T) {
	withRoleHolder(t, func(p *roleHolder) {
		done[any](p.page, "pick", protocol.OfConv{Conv: p.conv})
		p.give(p.options().Templates[1])
		phone := p.subscribe(p.bearer, "rita", func(*protocol.SubscribePush) {})
		done[any](p.page, "presence", protocol.SetPresence{State: "accepting"})
		customer, _ := p.visitor(demo.ShopInbox, 77)
		c := done[protocol.StartOK](customer, "start", protocol.Start{Text: "Hello", Name: "Zoe +49 171 1234567", Email: "zoe@example.org"}).Conv
		offer := p.page.offered(c)
		p.pass(10 * time.Second)
		done[any](p.page, "accept", protocol.OfOffer{Conv: c, Offer: offer})
		done[any](customer, "send", protocol.Send{Conv: c, Text: "Anybody there?"})
		p.pass(2 * time.Minute)
		if got := phone.heard(); !slices.ContainsFunc(got, func(n pushed) bool { return n.Body == "Zoe •••: Hello" }) ||
			!slices.ContainsFunc(got, func(n pushed) bool { return n.Title == "Zoe •••" }) {
			p.t.Errorf("the phone got %+v", got)
		}
	})
}
