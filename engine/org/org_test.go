package org_test

import (
	"errors"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/engine/stage"
)

var (
	pool  = stage.ID(1)
	sales = stage.ID(2)
	site  = stage.ID(3)
	boss  = stage.ID(4)
	ana   = stage.ID(5)

	refund = stage.ID(6)
	order  = stage.ID(7)
)

func aLabel() *centre.Label { return &centre.Label{Id: refund.Bytes(), Name: "Refund", Color: "red"} }
func anAttribute() *centre.Attribute {
	return &centre.Attribute{Id: order.Bytes(), Key: "order", Name: "Order", Type: centre.AttributeType_NUMBER, Subject: centre.Subject_CONVERSATION}
}
func anIdentityKey() *centre.IdentityKey {
	return &centre.IdentityKey{Id: site.Bytes(), Secret: strings.Repeat("s", centre.MinIdentitySecret)}
}

func aPool() *centre.Pool { return &centre.Pool{Id: pool.Bytes(), Name: "All"} }
func aQueue() *centre.Queue {
	return &centre.Queue{Id: sales.Bytes(), Name: "Sales", Pool: pool.Bytes()}
}
func anInbox() *centre.Inbox {
	return &centre.Inbox{Id: site.Bytes(), Name: "Shop", Queue: sales.Bytes(), Style: centre.Style_LIVE, Brand: "#0a66C2", Origins: []string{"https://shop.example:8443"}}
}
func aBoss() *centre.Agent {
	return &centre.Agent{Id: boss.Bytes(), Name: "Boss", Login: "boss", Role: centre.Role_ADMINISTRATOR}
}
func anAgent() *centre.Agent {
	return &centre.Agent{Id: ana.Bytes(), Name: "Ana", Login: "ana", Role: centre.Role_AGENT, Limit: -1, Queues: []*centre.Member{{Queue: sales.Bytes(), Rank: 1}}}
}

func put(o any) *cfg.Command {
	switch o := o.(type) {
	case *centre.Settings:
		return &cfg.Command{Body: &cfg.Command_PutSettings{PutSettings: o}}
	case *centre.Pool:
		return &cfg.Command{Body: &cfg.Command_PutPool{PutPool: o}}
	case *centre.Queue:
		return &cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: o}}
	case *centre.Inbox:
		return &cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: o}}
	case *centre.Agent:
		return &cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: o}}
	case *centre.CustomRole:
		return &cfg.Command{Body: &cfg.Command_PutRole{PutRole: o}}
	case *centre.Team:
		return &cfg.Command{Body: &cfg.Command_PutTeam{PutTeam: o}}
	case *centre.Label:
		return &cfg.Command{Body: &cfg.Command_PutLabel{PutLabel: o}}
	case *centre.Attribute:
		return &cfg.Command{Body: &cfg.Command_PutAttribute{PutAttribute: o}}
	case *centre.Mailbox:
		return &cfg.Command{Body: &cfg.Command_PutMailbox{PutMailbox: o}}
	case *centre.IdentityKey:
		return &cfg.Command{Body: &cfg.Command_PutIdentityKey{PutIdentityKey: o}}
	}
	return &cfg.Command{}
}

func seeded(t testing.TB) *stage.Stage {
	s := stage.New(org.Type(), org.Self, nil)
	for _, o := range []any{&centre.Settings{Name: "Acme", Limit: 4, BreakReasons: []string{"lunch"}}, aPool(), aQueue(), anInbox(), aBoss(), anAgent()} {
		if _, err := s.Command(event.System, put(o)); err != nil {
			t.Fatalf("%v: %v", o, err)
		}
	}
	return s
}

func TestConfigHoldsWhatWasPut(t *testing.T) {
	s := seeded(t)
	m := s.Machine.(*org.Machine)
	before := m.Config()
	if before.Version != 6 || before.ByLogin(" Ana ") == nil || before.Inbox(site).Name != "Shop" || before.Settings.Name != "Acme" || before.PoolOf(sales) != pool {
		t.Fatalf("config %+v", before)
	}
	renamed := anAgent()
	renamed.Login = "ana.b"
	out, err := s.Command(event.Agent(boss), put(renamed))
	if err != nil || out.Reply.(*cfg.Reply).Version != 7 {
		t.Fatalf("%v %v", out.Reply, err)
	}
	if m.Config().ByLogin("ana") != nil || m.Config().ByLogin("ana.b") == nil || before.ByLogin("ana") == nil || before.Version != 6 {
		t.Fatal("the earlier version changed, or the new one did not")
	}
	out, err = s.Command(event.Agent(boss), put(renamed))
	if err != nil || len(out.Events) != 0 || out.Reply.(*cfg.Reply).Version != 7 {
		t.Fatalf("the same again: %+v %v", out, err)
	}
	for _, o := range []any{aLabel(), anAttribute(), anIdentityKey(), aMailbox()} {
		if _, err := s.Command(event.Agent(boss), put(o)); err != nil {
			t.Fatalf("%v: %v", o, err)
		}
	}
	if c := m.Config(); c.Labels[refund].GetName() != "Refund" || c.Attribute("order").GetName() != "Order" || c.Attribute("none") != nil || !c.Identities[site].Valid() || c.Mailboxes[site].GetSmtp().GetFrom() == "" {
		t.Fatalf("config %+v", c)
	}
	key := stage.ID(8)
	create := &centre.APIKey{Id: key.Bytes(), Name: "Script", Role: centre.Role_AGENT, Permissions: []string{"conversation.read"}, Queues: [][]byte{sales.Bytes()}, TokenHash: "00"}
	if _, err := s.Command(event.Agent(boss), &cfg.Command{Body: &cfg.Command_CreateApiKey{CreateApiKey: create}}); err != nil || !m.Config().Sees(key, sales) {
		t.Fatalf("a new key does not see its queue: %v", err)
	}
	if _, err := s.Command(event.Agent(boss), &cfg.Command{Body: &cfg.Command_RevokeApiKey{RevokeApiKey: key.Bytes()}}); err != nil || m.Config().Sees(key, sales) {
		t.Fatalf("a revoked key sees its queue: %v", err)
	}
	if _, err := s.Command(event.Agent(boss), putRule(aRule(9))); err != nil || m.Config().ActiveRules().Rule(stage.ID(9)) == nil {
		t.Fatalf("a new rule is not on: %v", err)
	}
	provisionEachKind(t, s)
	hook := &centre.Integration{Id: stage.ID(10).Bytes(), Name: "CRM", Url: "https://crm.example", Salts: &centre.Salts{Current: []byte{1}},
		Kind: &centre.Integration_Webhook{Webhook: &centre.Webhook{Events: []string{"*"}, Notes: true}}}
	if _, err := s.Command(event.Agent(boss), &cfg.Command{Body: &cfg.Command_PutIntegration{PutIntegration: hook}, Create: true}); err != nil || m.Config().Integration(hook.Ref()) == nil {
		t.Fatalf("a new webhook is missing: %v", err)
	}
	role := &centre.CustomRole{Id: stage.ID(45).Bytes(), Name: "Trainee", Base: centre.Role_AGENT, Scope: centre.ScopeOwn, Permissions: []string{"conversation.note"}, MaskContacts: true}
	if _, err := s.Command(event.Agent(boss), put(role)); err != nil || len(m.Config().Roles) != 1 {
		t.Fatalf("a new role is missing: %v", err)
	}
	if _, err := s.Command(event.Agent(boss), put(aTeam())); err != nil || len(m.Config().TeamsOf(ana)) != 1 {
		t.Fatalf("a new team lacks its member: %v", err)
	}
	rotate := &cfg.RotateSecretKey{Version: 2, Key: strings.Repeat("k", centre.MinSecretKey), OverlapMs: 1000}
	if _, err := s.Command(event.Author{Kind: event.Actor_OPERATOR}, &cfg.Command{Body: &cfg.Command_RotateSecretKey{RotateSecretKey: rotate}}); err != nil {
		t.Fatal(err)
	}
	server := &centre.Embeddings{Url: "https://model.example/v1", Model: "small", Key: "key"}
	putServer := &cfg.Command{Body: &cfg.Command_PutEmbeddings{PutEmbeddings: server}}
	if _, err := s.Command(event.Agent(boss), putServer); err != nil || !m.Config().Embeddings.Enabled() {
		t.Fatalf("the embeddings server is missing: %v", err)
	}
	if err := s.Check(); err != nil {
		t.Fatal(err)
	}
	s.Golden(t, "org")
}

func TestWhoMayChange(t *testing.T) {
	s := seeded(t)
	for name, tt := range map[string]struct {
		by   event.Author
		want error
	}{
		"administrator": {event.Agent(boss), nil},
		"agent":         {event.Agent(ana), entity.ErrForbidden},
		"unknown agent": {event.Agent(stage.ID(99)), entity.ErrForbidden},
		"customer":      {event.Customer(boss), entity.ErrForbidden},
		"nobody":        {event.Author{}, entity.ErrForbidden},
		"entity":        {event.Entity(id.Ref{Kind: id.Agent, ID: boss}), entity.ErrForbidden},
		"operator":      {event.Author{Kind: event.Actor_OPERATOR}, nil},
	} {
		if _, err := s.Command(tt.by, put(aPool())); !errors.Is(err, tt.want) {
			t.Errorf("%s: %v, want %v", name, err, tt.want)
		}
	}
}

func TestValidation(t *testing.T) {
	long := strings.Repeat("x", 201)
	change := func(o any, f func()) any { f(); return o }
	q, b, a := aQueue, anInbox, anAgent
	tests := []struct {
		name string
		make func() any
		want error
	}{
		{"settings limit", func() any { return &centre.Settings{Limit: -1} }, entity.ErrInvalid},
		{"settings grace", func() any { return &centre.Settings{AgentGraceMs: 1} }, entity.ErrInvalid},
		{"settings customer grace", func() any { return &centre.Settings{CustomerGraceMs: -5} }, entity.ErrInvalid},
		{"settings reasons twice", func() any { return &centre.Settings{BreakReasons: []string{"a", "a"}} }, entity.ErrInvalid},
		{"settings empty reason", func() any { return &centre.Settings{BreakReasons: []string{" "}} }, entity.ErrInvalid},
		{"settings control", func() any { return &centre.Settings{Name: "a\x00b"} }, entity.ErrInvalid},
		{"settings", func() any { return &centre.Settings{} }, nil},
		{"pool id", func() any { return &centre.Pool{Name: "x"} }, entity.ErrInvalid},
		{"pool short id", func() any { return &centre.Pool{Id: []byte("x"), Name: "x"} }, entity.ErrInvalid},
		{"pool name", func() any { return &centre.Pool{Id: pool.Bytes(), Name: long} }, entity.ErrInvalid},
		{"pool utf-8", func() any { return &centre.Pool{Id: pool.Bytes(), Name: "\xff"} }, entity.ErrInvalid},
		{"queue pool unknown", func() any { x := q(); return change(x, func() { x.Pool = stage.ID(9).Bytes() }) }, org.ErrUnknownReference},
		{"queue name taken", func() any {
			x := q()
			return change(x, func() { x.Id, x.Name = stage.ID(30).Bytes(), " "+strings.ToUpper(x.Name) })
		}, org.ErrQueueNameTaken},
		{"queue priority", func() any { x := q(); return change(x, func() { x.Priority = 101 }) }, entity.ErrInvalid},
		{"queue offer", func() any { x := q(); return change(x, func() { x.OfferMs = 4_999 }) }, entity.ErrInvalid},
		{"queue offer long", func() any { x := q(); return change(x, func() { x.OfferMs = 300_001 }) }, entity.ErrInvalid},
		{"queue misses", func() any { x := q(); return change(x, func() { x.Misses = -1 }) }, entity.ErrInvalid},
		{"queue wait", func() any { x := q(); return change(x, func() { x.MaxWaitMs = -1 }) }, entity.ErrInvalid},
		{"queue limit", func() any { x := q(); return change(x, func() { x.Limit = -1 }) }, entity.ErrInvalid},
		{"queue exclude", func() any { x := q(); return change(x, func() { x.ExcludeMs = 1 }) }, entity.ErrInvalid},
		{"queue break return", func() any { x := q(); return change(x, func() { x.BreakReturnMs = 1 }) }, entity.ErrInvalid},
		{"queue agent lost", func() any { x := q(); return change(x, func() { x.AgentLost = "drop" }) }, entity.ErrInvalid},
		{"queue keeps", func() any { x := q(); return change(x, func() { x.AgentLost, x.OfferMs = "keep", 5_000 }) }, nil},
		{"queue fallback unknown", func() any { x := q(); return change(x, func() { x.Fallback = stage.ID(9).Bytes() }) }, org.ErrUnknownReference},
		{"queue fallback itself", func() any { x := q(); return change(x, func() { x.Fallback = x.Id }) }, org.ErrUnknownReference},
		{"queue greeting", func() any { x := q(); return change(x, func() { x.Greeting = strings.Repeat("x", 10_001) }) }, entity.ErrInvalid},
		{"inbox queue", func() any { x := b(); return change(x, func() { x.Queue = nil }) }, org.ErrUnknownReference},
		{"inbox style", func() any { x := b(); return change(x, func() { x.Style = 0 }) }, entity.ErrInvalid},
		{"inbox close immediately", func() any { x := b(); return change(x, func() { x.CloseAfterMs = -1 }) }, nil},
		{"inbox close before", func() any { x := b(); return change(x, func() { x.CloseAfterMs = -2 }) }, entity.ErrInvalid},
		{"inbox close", func() any { x := b(); return change(x, func() { x.CloseAfterMs = 29 * 86_400_000 }) }, entity.ErrInvalid},
		{"inbox brand", func() any { x := b(); return change(x, func() { x.Brand = "#12345g" }) }, entity.ErrInvalid},
		{"inbox origin path", func() any { x := b(); return change(x, func() { x.Origins = []string{"https://a.example/x"} }) }, entity.ErrInvalid},
		{"inbox origin scheme", func() any { x := b(); return change(x, func() { x.Origins = []string{"a.example"} }) }, entity.ErrInvalid},
		{"inbox proactive", func() any { x := b(); return change(x, func() { x.Proactive = strings.Repeat("a", 301) }) }, entity.ErrInvalid},
		{"inbox proactive spaces", func() any { x := b(); return change(x, func() { x.Proactive = "  " }) }, entity.ErrInvalid},
		{"inbox proactive page", func() any { x := b(); return change(x, func() { x.ProactivePages = []string{""} }) }, entity.ErrInvalid},
		{"inbox proactive after", func() any { x := b(); return change(x, func() { x.ProactiveAfterMs = 3_600_000 }) }, entity.ErrInvalid},
		{"inbox proactive agent", func() any { x := b(); return change(x, func() { x.ProactiveAgent = stage.ID(9).Bytes() }) }, org.ErrUnknownReference},
		{"inbox form", func() any { x := b(); return change(x, func() { x.Form = []string{"name", "none"} }) }, org.ErrUnknownReference},
		{"inbox required field", func() any { x := b(); return change(x, func() { x.FormRequired = []string{"none"} }) }, org.ErrUnknownReference},
		{"inbox ticket field", func() any { x := b(); return change(x, func() { x.TicketForm = []string{"email", "none"} }) }, org.ErrUnknownReference},
		{"inbox ticket form", func() any {
			x := b()
			return change(x, func() { x.TicketForm = []string{"text", "subject", "name", "email"} })
		}, nil},
		{"inbox consent link", func() any { x := b(); return change(x, func() { x.ConsentLink = "javascript:alert(1)" }) }, entity.ErrInvalid},
		{"inbox topic of an unknown queue", func() any {
			x := b()
			return change(x, func() { x.Topics = []*centre.Topic{{Name: "A", Queue: stage.ID(9).Bytes()}} })
		}, org.ErrUnknownReference},
		{"queue requires an unknown attribute", func() any { x := q(); return change(x, func() { x.RequiredAttributes = []string{"none"} }) }, org.ErrUnknownReference},
		{"label colour", func() any { x := aLabel(); return change(x, func() { x.Color = "#123456" }) }, entity.ErrInvalid},
		{"label name", func() any { x := aLabel(); return change(x, func() { x.Name = strings.Repeat("x", 10_000) }) }, entity.ErrInvalid},
		{"attribute key", func() any { x := anAttribute(); return change(x, func() { x.Key = "Order no." }) }, entity.ErrInvalid},
		{"attribute type", func() any { x := anAttribute(); return change(x, func() { x.Type = 0 }) }, entity.ErrInvalid},
		{"agent login upper", func() any { x := a(); return change(x, func() { x.Login = "Ana" }) }, entity.ErrInvalid},
		{"agent login empty", func() any { x := a(); return change(x, func() { x.Login = "" }) }, entity.ErrInvalid},
		{"agent login taken", func() any { x := a(); return change(x, func() { x.Login = "boss" }) }, org.ErrLoginTaken},
		{"agent role", func() any { x := a(); return change(x, func() { x.Role = 0 }) }, entity.ErrInvalid},
		{"agent limit", func() any { x := a(); return change(x, func() { x.Limit = -2 }) }, entity.ErrInvalid},
		{"agent queue unknown", func() any { x := a(); return change(x, func() { x.Queues[0].Queue = stage.ID(9).Bytes() }) }, org.ErrUnknownReference},
		{"agent queue twice", func() any { x := a(); return change(x, func() { x.Queues = append(x.Queues, x.Queues[0]) }) }, entity.ErrInvalid},
		{"agent rank", func() any { x := a(); return change(x, func() { x.Queues[0].Rank = -1 }) }, entity.ErrInvalid},
		{"last administrator", func() any { x := aBoss(); return change(x, func() { x.Deactivated = true }) }, org.ErrLastAdministrator},
		{"last administrator's role", func() any { x := aBoss(); return change(x, func() { x.Role = centre.Role_AGENT }) }, org.ErrLastAdministrator},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			s := seeded(t)
			before := len(s.Log)
			_, err := s.Command(event.System, put(tt.make()))
			if !errors.Is(err, tt.want) {
				t.Fatalf("%v, want %v", err, tt.want)
			}
			if err != nil && len(s.Log) != before {
				t.Fatal("a refusal changed something")
			}
		})
	}
	s := seeded(t)
	if _, err := s.Command(event.System, put(&centre.Pool{Id: stage.ID(9).Bytes(), Name: "other"})); err != nil {
		t.Fatal(err)
	}
	moved := aQueue()
	moved.Pool = stage.ID(9).Bytes()
	if _, err := s.Command(event.System, put(moved)); !errors.Is(err, org.ErrPoolFixed) {
		t.Fatalf("another pool: %v", err)
	}
	for _, o := range []any{aLabel(), anAttribute()} {
		if _, err := s.Command(event.System, put(o)); err != nil {
			t.Fatal(err)
		}
	}
	required, sameName, sameKey, otherType := aQueue(), aLabel(), anAttribute(), anAttribute()
	required.RequiredAttributes = []string{"order"}
	sameName.Id, sameName.Name = stage.ID(60).Bytes(), " refund"
	sameKey.Id = stage.ID(70).Bytes()
	otherType.Type = centre.AttributeType_TEXT
	for _, tt := range []struct {
		object any
		want   error
	}{{required, nil}, {sameName, org.ErrLabelNameTaken}, {sameKey, org.ErrAttributeKeyTaken}, {otherType, org.ErrAttributeFixed}} {
		if _, err := s.Command(event.System, put(tt.object)); !errors.Is(err, tt.want) {
			t.Errorf("%v: %v, want %v", tt.object, err, tt.want)
		}
	}
	for _, c := range []*cfg.Command{{Body: &cfg.Command_PutLabel{}}, {Body: &cfg.Command_PutAttribute{}}, {Body: &cfg.Command_PutAgent{}}, {Body: &cfg.Command_PutQueue{}}, {Body: &cfg.Command_PutInbox{}}, {Body: &cfg.Command_PutPool{}}, {Body: &cfg.Command_PutSettings{}}} {
		if _, err := s.Command(event.System, c); !errors.Is(err, entity.ErrInvalid) {
			t.Fatalf("%v: %v", c, err)
		}
	}
}

// After any sequence of changes, logins are unique, references are valid, and loading returns the same state as replaying.
func TestOrgRules(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := stage.New(org.Type(), org.Self, nil)
		small := rapid.Uint64Range(1, 3)
		t.Repeat(map[string]func(*rapid.T){
			"pool": func(t *rapid.T) {
				_, _ = s.Command(event.System, put(&centre.Pool{Id: stage.ID(small.Draw(t, "id")).Bytes(), Name: "p"}))
			},
			"queue": func(t *rapid.T) {
				_, _ = s.Command(event.System, put(&centre.Queue{Id: stage.ID(10 + small.Draw(t, "id")).Bytes(), Name: "q", Pool: stage.ID(small.Draw(t, "pool")).Bytes()}))
			},
			"agent": func(t *rapid.T) {
				login := rapid.SampledFrom([]string{"ana", "bo", "cy"}).Draw(t, "login")
				role := centre.Role(rapid.Int32Range(1, 3).Draw(t, "role"))
				_, _ = s.Command(event.System, put(&centre.Agent{Id: stage.ID(20 + small.Draw(t, "id")).Bytes(), Name: "a", Login: login, Role: role,
					Queues: []*centre.Member{{Queue: stage.ID(10 + small.Draw(t, "queue")).Bytes()}}}))
			},
			"": func(t *rapid.T) {
				c := s.Machine.(*org.Machine).Config()
				logins := map[string]bool{}
				for _, a := range c.Agents {
					if logins[a.Login] || c.ByLogin(a.Login) != a || c.Queue(id.FromBytes(a.Queues[0].Queue)) == nil {
						t.Fatalf("agent %v", a)
					}
					logins[a.Login] = true
				}
				for _, q := range c.Queues {
					if c.Pools[id.FromBytes(q.Pool)] == nil {
						t.Fatalf("queue %v", q)
					}
				}
				if err := s.Check(); err != nil {
					t.Fatal(err)
				}
			},
		})
	})
}

// Two administrators read the same version and both change it. The second one is refused, unless the change is already there.
func TestWhatWasNotReadIsNotPutOver(t *testing.T) {
	s := seeded(t)
	m := s.Machine.(*org.Machine)
	read := m.Config().Version
	named := func(name string, expect uint64) *cfg.Command {
		q := aQueue()
		q.Name = name
		c := put(q)
		c.Expect = expect
		return c
	}
	steps := []struct {
		name   string
		queue  string
		expect uint64
		want   error
	}{
		{"the first is taken", "Sales 1", read, nil},
		{"its repeat has nothing to put", "Sales 1", read, nil},
		{"the second has read too early", "Sales 2", read, org.ErrChanged},
		{"a version that is still to come", "Sales 2", read + 9, org.ErrChanged},
		{"read again", "Sales 2", read + 1, nil},
		{"whoever expects nothing", "Sales 3", 0, nil},
	}
	for _, step := range steps {
		if _, err := s.Command(event.Agent(boss), named(step.queue, step.expect)); !errors.Is(err, step.want) {
			t.Fatalf("%s: %v, want %v", step.name, err, step.want)
		}
	}
	if m.Config().Version != read+3 || m.Config().Queue(sales).Name != "Sales 3" {
		t.Fatalf("version %d, %q", m.Config().Version, m.Config().Queue(sales).Name)
	}
}

// An older program accepted two spellings of a login for two agents. Both agents keep working and can be changed.
func TestLoginsThatWereTakenForTwo(t *testing.T) {
	s := seeded(t)
	first, second := anAgent(), anAgent()
	first.Login = "jos\u00e9"
	second.Id, second.Login = stage.ID(6).Bytes(), "jose\u0301"
	for _, a := range []*centre.Agent{first, second} {
		s.Machine.Evolve(&event.Event{Body: &cfg.Event{Body: &cfg.Event_AgentPut{AgentPut: a}}})
	}
	c := s.Machine.(*org.Machine).Config()
	if c.ByLogin(first.Login) != first || c.ByLogin(second.Login) != second {
		t.Error("a login leads to the other agent")
	}
	for _, a := range []*centre.Agent{first, second} {
		changed := anAgent()
		changed.Id, changed.Login, changed.Name = a.Id, a.Login, "Jos\u00e9"
		if _, err := s.Command(event.Agent(boss), put(changed)); err != nil {
			t.Errorf("%+q: %v", a.Login, err)
		}
	}
	third := anAgent()
	third.Id, third.Login = stage.ID(7).Bytes(), second.Login
	if _, err := s.Command(event.Agent(boss), put(third)); !errors.Is(err, org.ErrLoginTaken) {
		t.Errorf("a third one of the name: %v", err)
	}
}
