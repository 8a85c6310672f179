package answers_test

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"parley/engine/answers"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/msg/ans"
	"parley/engine/stage"
)

var (
	sales, support = stage.ID(1), stage.ID(2)
	ana, bo        = stage.ID(11), stage.ID(12) // agents, of sales and of support
	sofia          = stage.ID(13)               // supervisor of sales, with access to her own queues
	susi           = stage.ID(14)               // supervisor of sales, with access to all queues
	adam           = stage.ID(15)               // administrator without a queue
	gone           = stage.ID(16)               // was an administrator
)

func config() *centre.Config {
	person := func(i id.ID, role centre.Role, access string, queues ...id.ID) *centre.Agent {
		a := &centre.Agent{Id: i.Bytes(), Role: role, Access: access}
		for _, q := range queues {
			a.Queues = append(a.Queues, &centre.Member{Queue: q.Bytes()})
		}
		return a
	}
	return (&centre.Config{
		Queues: map[id.ID]*centre.Queue{sales: {Id: sales.Bytes(), Name: "Sales"}, support: {Id: support.Bytes(), Name: "Support"}},
		Attributes: map[id.ID]*centre.Attribute{
			stage.ID(21): {
				Key: "reason", Type: centre.AttributeType_CHOICE, Subject: centre.Subject_CONVERSATION,
				Choices: []string{"Late"},
			},
			stage.ID(22): {Key: "parcel", Type: centre.AttributeType_NUMBER, Subject: centre.Subject_CONVERSATION},
			stage.ID(23): {Key: "plan", Type: centre.AttributeType_TEXT, Subject: centre.Subject_CONTACT},
		},
		Agents: map[id.ID]*centre.Agent{
			ana: person(ana, centre.Role_AGENT, "", sales), bo: person(bo, centre.Role_AGENT, "", support),
			sofia: person(sofia, centre.Role_SUPERVISOR, "own_queues", sales), susi: person(susi, centre.Role_SUPERVISOR, "", sales),
			adam: person(adam, centre.Role_ADMINISTRATOR, "own_queues"), gone: {Id: gone.Bytes(), Role: centre.Role_ADMINISTRATOR, Deactivated: true},
		},
	}).Index()
}

func newStage(self id.Ref) *stage.Stage { return stage.New(answers.Type(), self, config()) }

func put(all ...*ans.Answer) *ans.Command {
	return &ans.Command{Body: &ans.Command_Put{Put: &ans.Put{Answers: all}}}
}

func find(f *ans.Find) *ans.Command {
	f.Limit = cmp.Or(f.Limit, 50)
	return &ans.Command{Body: &ans.Command_Find{Find: f}}
}

func used(answer []byte, n uint64) *ans.Command {
	return &ans.Command{Body: &ans.Command_Use{Use: &ans.Use{Uses: []*ans.Uses{{Id: answer, Count: n}}}}}
}

func remove(answer []byte) *ans.Command {
	return &ans.Command{Body: &ans.Command_Remove{Remove: &ans.Remove{Id: answer}}}
}

// do sends a command that has to succeed.
func do(t rapid.TB, s *stage.Stage, by event.Author, c *ans.Command) *ans.Reply {
	t.Helper()
	out, err := s.Command(by, c)
	if err != nil {
		t.Fatalf("%v: %v", c, err)
	}
	r, _ := out.Reply.(*ans.Reply)
	return r
}

func names(r *ans.Reply) string {
	var all []string
	for _, f := range r.Found {
		all = append(all, f.Answer.Short)
	}
	return strings.Join(all, " ")
}

func TestWhoMayWriteAndRead(t *testing.T) {
	people := []struct {
		name string
		who  event.Author
		own  bool   // responses in the entity of ana
		may  string // writes e those for everyone, s of sales, p of support
		sees string
	}{
		{"an agent", event.Agent(ana), true, "", "everyone sales"},
		{"an agent of another queue", event.Agent(bo), false, "", "everyone support"},
		{"a supervisor of own queues", event.Agent(sofia), false, "s", "everyone sales"},
		{"a supervisor of all queues", event.Agent(susi), false, "sp", "everyone sales support"},
		{"an administrator", event.Agent(adam), false, "esp", "everyone sales support"},
		{"somebody deactivated", event.Agent(gone), false, "", "forbidden"},
		{"a customer", event.Customer(ana), false, "", "forbidden"},
	}
	for _, p := range people {
		shared, own := newStage(answers.Shared), newStage(answers.Own(ana))
		for letter, queue := range map[string][]byte{"e": nil, "s": sales.Bytes(), "p": support.Bytes()} {
			_, err := shared.Command(p.who, put(&ans.Answer{Short: "hi", Text: "Hello", Queue: queue}))
			if may := strings.Contains(p.may, letter); may != (err == nil) || !may && !errors.Is(err, entity.ErrForbidden) {
				t.Errorf("%s writes %s: %v", p.name, letter, err)
			}
		}
		if _, err := own.Command(p.who, put(&ans.Answer{Short: "hi", Text: "Hello"})); p.own != (err == nil) {
			t.Errorf("%s writes what is ana's own: %v", p.name, err)
		}
		shared = newStage(answers.Shared)
		do(t, shared, event.Agent(adam), put(&ans.Answer{Short: "everyone", Text: "x"}, &ans.Answer{Short: "sales", Text: "x", Queue: sales.Bytes()}, &ans.Answer{Short: "support", Text: "x", Queue: support.Bytes()}))
		out, err := shared.Command(p.who, find(&ans.Find{}))
		sees := "forbidden"
		if err == nil {
			sees = names(out.Reply.(*ans.Reply))
		}
		if sees != p.sees {
			t.Errorf("%s sees %s, want %s", p.name, sees, p.sees)
		}
		for _, f := range do(t, shared, event.Agent(adam), find(&ans.Find{})).Found {
			_, err := shared.Command(p.who, remove(f.Answer.Id))
			if may := strings.Contains(p.may, f.Answer.Short[:1]) && f.Answer.Short != "support" || f.Answer.Short == "support" && strings.Contains(p.may, "p"); may != (err == nil) {
				t.Errorf("%s removes that of %s: %v", p.name, f.Answer.Short, err)
			}
		}
	}
}

func TestRefusals(t *testing.T) {
	s := newStage(answers.Shared)
	boss := event.Agent(adam)
	first := do(t, s, boss, put(&ans.Answer{Short: "Refund", Text: "Money back"})).Ids[0]
	old := *s
	tests := []struct {
		name string
		cmd  *ans.Command
		want string
	}{
		{"another one of that name", put(&ans.Answer{Short: "refund", Text: "x"}), "short_taken: another response has this short name"},
		{"a name twice", put(&ans.Answer{Short: "a", Text: "x"}, &ans.Answer{Short: "A", Text: "x"}), "short_taken: another response has this short name"},
		{"no name", put(&ans.Answer{Text: "x"}), "invalid: short"},
		{"a name of two words", put(&ans.Answer{Short: "my refund", Text: "x"}), "invalid: short"},
		{"a long name", put(&ans.Answer{Short: strings.Repeat("ä", 51), Text: "x"}), "invalid: short"},
		{"no text", put(&ans.Answer{Short: "x", Text: " \n"}), "invalid: text"},
		{"a long text", put(&ans.Answer{Short: "x", Text: strings.Repeat("ä", 10_001)}), "invalid: text"},
		{"bytes that are no text", put(&ans.Answer{Short: "x", Text: "\xff"}), "invalid: text"},
		{"an unknown queue", put(&ans.Answer{Short: "x", Text: "x", Queue: ana.Bytes()}), "forbidden: not allowed for this participant"},
		{"an unknown label", put(&ans.Answer{Short: "x", Text: "x", Actions: []*act.Action{{Do: act.Do_ADD_LABEL, Id: ana.Bytes()}}}), "invalid: actions"},
		{"an unknown queue", put(&ans.Answer{Short: "x", Text: "x", Actions: []*act.Action{{Do: act.Do_TRANSFER, Id: ana.Bytes()}}}), "invalid: actions"},
		{"an unknown priority", put(&ans.Answer{Short: "x", Text: "x", Actions: []*act.Action{{Do: act.Do_SET_PRIORITY, Priority: "higher"}}}), "invalid: actions"},
		{"a status that ends nothing", put(&ans.Answer{Short: "x", Text: "x", Actions: []*act.Action{{Do: act.Do_SET_STATUS, Status: "new"}}}), "invalid: actions"},
		{"an unknown response", put(&ans.Answer{Id: ana.Bytes(), Short: "x", Text: "x"}), "not_found: no such entity"},
		{"nothing to remove", remove(ana.Bytes()), "not_found: no such entity"},
		{"a count by an agent", used(first, 1), "forbidden: not allowed for this participant"},
		{"nothing", &ans.Command{}, "unknown_command: the entity does not know this command"},
	}
	for _, tt := range tests {
		if _, err := s.Command(boss, tt.cmd); err == nil || err.Error() != tt.want {
			t.Errorf("%s: %v, want %s", tt.name, err, tt.want)
		}
	}
	if len(s.Log) != len(old.Log) {
		t.Error("a refusal has written something")
	}
	var refusal *entity.Refusal
	_, err := s.Command(boss, put(&ans.Answer{Short: "REFUND", Text: "x"}))
	if !errors.As(err, &refusal) || refusal.Reply.(*ans.Reply).Taken != "REFUND" {
		t.Errorf("the name that is taken: %v", err)
	}
	env := s.Env()
	env.ClusterVersion = 2
	if _, err := s.Machine.Decide(entity.Input{By: boss, Body: put(&ans.Answer{Short: "x", Text: "x"})}, env); !errors.Is(err, entity.ErrClusterVersion) {
		t.Errorf("in a cluster of the previous version: %v", err)
	}
	if out, err := s.Machine.Decide(entity.Input{By: event.System, Body: used(first, 1)}, env); err != nil || len(out.Events) > 0 {
		t.Errorf("a count in a cluster of the previous version: %v, %v", out, err)
	}
}

// The same short name is free in another queue, and an import replaces what has it.
func TestNames(t *testing.T) {
	s, boss := newStage(answers.Shared), event.Agent(adam)
	first := do(t, s, boss, put(&ans.Answer{Short: "hi", Text: "Hello"}, &ans.Answer{Short: "hi", Text: "Hello from sales", Queue: sales.Bytes()})).Ids
	resolved := []*act.Action{{Do: act.Do_SET_STATUS, Status: "resolved"}}
	do(t, s, boss, put(&ans.Answer{Id: first[0], Short: "hi", Text: "Hello", Actions: resolved}))
	again := put(&ans.Answer{Short: "Hi", Text: "Good day"}, &ans.Answer{Short: "bye", Text: "Good bye"})
	again.GetPut().Replace = true
	if r := do(t, s, boss, again); r.Added != 1 || r.Changed != 1 || !slices.Equal(r.Ids[0], first[0]) {
		t.Errorf("an import: %v", r)
	}
	if f := do(t, s, boss, find(&ans.Find{Query: "hi", ByName: true})).Found[0]; len(f.Answer.Actions) != 1 {
		t.Errorf("an import has removed the actions: %v", f)
	}
	log := len(s.Log)
	again.GetPut().Answers[0].Id = nil
	if r := do(t, s, boss, again); r.Added != 0 || r.Changed != 0 || len(s.Log) != log {
		t.Errorf("the same import: %v", r)
	}
	do(t, s, boss, put(&ans.Answer{Id: first[0], Short: "hello", Text: "Hello"}))
	do(t, s, boss, put(&ans.Answer{Short: "hi", Text: "The name is free again"}))
	if got := names(do(t, s, boss, find(&ans.Find{ByName: true}))); got != "bye hello hi hi" {
		t.Error(got)
	}
	if answers.Home(id.FromBytes(first[0]), ana) != answers.Shared {
		t.Error("a shared response is taken for somebody's own")
	}
	own := do(t, newStage(answers.Own(ana)), event.Agent(ana), put(&ans.Answer{Short: "hi", Text: "Hey"})).Ids[0]
	if answers.Home(id.FromBytes(own), ana) != answers.Own(ana) {
		t.Error("an agent's own response is taken for a shared one")
	}
}

// A log can have two responses whose names fold alike. Removing the first does not free the name of the second.
func TestRemovalKeepsTheNameOfAnother(t *testing.T) {
	s, first, second := answers.New(), stage.ID(21).Bytes(), stage.ID(22).Bytes()
	s.Evolve(&event.Event{Body: &ans.Event{Body: &ans.Event_AnswersPut{AnswersPut: &ans.AnswersPut{Answers: []*ans.Answer{
		{Id: first, Short: "maße", Text: "30 by 40 cm"}, {Id: second, Short: "masse", Text: "2 kg"}}}}}})
	s.Evolve(&event.Event{Body: &ans.Event{Body: &ans.Event_AnswerRemoved{AnswerRemoved: &ans.AnswerRemoved{Id: first}}}})
	_, err := s.Decide(entity.Input{By: event.Agent(adam), Body: put(&ans.Answer{Short: "masse", Text: "3 kg"})}, newStage(answers.Shared).Env())
	if !errors.Is(err, answers.ErrShortTaken) {
		t.Errorf("a second /masse: %v", err)
	}
}

func TestFind(t *testing.T) {
	s, boss := newStage(answers.Shared), event.Agent(adam)
	ids := do(t, s, boss, put(
		&ans.Answer{Short: "hours", Text: "We are open from nine to five."}, &ans.Answer{Short: "refund", Text: "Your money is back in five days."},
		&ans.Answer{Short: "no-refund", Text: "It was in use."}, &ans.Answer{Short: "zwrot", Text: "Zwrot pieniędzy: Ihr Geld kommt zurück."},
		&ans.Answer{Short: "return", Text: "Send it back. The refund follows."})).Ids
	do(t, s, event.System, used(ids[3], 2))
	do(t, s, event.System, used(ids[0], 5))
	for query, want := range map[string]string{
		"": "hours zwrot no-refund refund return", "re": "refund return no-refund hours", "REFUND": "refund no-refund return", "five open": "hours",
		"zuruck": "zwrot", "Zurück": "zwrot", "nothing": "", " hours ": "hours",
	} {
		if got := names(do(t, s, boss, find(&ans.Find{Query: query}))); got != want {
			t.Errorf("%q finds %s, want %s", query, got, want)
		}
	}
	var all []string
	for f := (&ans.Find{Limit: 2}); ; {
		r := do(t, s, boss, find(f))
		all = append(all, names(r))
		if !r.More {
			break
		}
		f = &ans.Find{Limit: 2, After: r.Found[len(r.Found)-1].Place}
	}
	if got := strings.Join(all, " | "); got != "hours zwrot | no-refund refund | return" {
		t.Error("pages:", got)
	}
	do(t, s, boss, remove(ids[0]))
	if got := names(do(t, s, boss, find(&ans.Find{}))); strings.Contains(got, "hours") {
		t.Error("a removed response is found")
	}
}

// A page of long texts ends before it is too large for a frame.
func TestPagesAreBounded(t *testing.T) {
	s, boss := newStage(answers.Shared), event.Agent(adam)
	for n := range 20 {
		do(t, s, boss, put(&ans.Answer{Short: fmt.Sprint("long", n), Text: strings.Repeat("x", 10_000)}))
	}
	if r := do(t, s, boss, find(&ans.Find{})); len(r.Found) != 6 || !r.More {
		t.Errorf("%d found, more: %v", len(r.Found), r.More)
	}
}

// Random changes: the state equals one that was loaded, and the names are those of a plain list.
func TestModel(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s, model := newStage(answers.Own(ana)), map[string]string{}
		ids := map[string][]byte{}
		short := rapid.SampledFrom([]string{"a", "b", "c", "d"})
		t.Repeat(map[string]func(*rapid.T){
			"put": func(t *rapid.T) {
				name, text := short.Draw(t, "short"), rapid.SampledFrom([]string{"one", "two"}).Draw(t, "text")
				_, err := s.Command(event.Agent(ana), put(&ans.Answer{Id: ids[name], Short: name, Text: text}))
				if err != nil {
					t.Fatal(err)
				}
				model[name] = text
			},
			"rename": func(t *rapid.T) {
				from, to := short.Draw(t, "from"), short.Draw(t, "to")
				if ids[from] == nil {
					t.Skip()
				}
				_, err := s.Command(event.Agent(ana), put(&ans.Answer{Id: ids[from], Short: to, Text: model[from]}))
				if taken := from != to && ids[to] != nil; taken != errors.Is(err, answers.ErrShortTaken) {
					t.Fatal(err)
				}
				if text := model[from]; err == nil {
					delete(model, from)
					model[to] = text
				}
			},
			"remove": func(t *rapid.T) {
				name := short.Draw(t, "short")
				_, err := s.Command(event.Agent(ana), remove(ids[name]))
				if (ids[name] == nil) != errors.Is(err, entity.ErrUnknownEntity) {
					t.Fatal(err)
				}
				delete(model, name)
			},
			"use": func(t *rapid.T) { do(t, s, event.System, used(ids[short.Draw(t, "short")], 1)) },
			"": func(t *rapid.T) {
				if err := s.Check(); err != nil {
					t.Fatal(err)
				}
				clear(ids)
				for _, f := range do(t, s, event.Agent(ana), find(&ans.Find{})).Found {
					ids[f.Answer.Short] = f.Answer.Id
					if model[f.Answer.Short] != f.Answer.Text {
						t.Fatalf("%v, want %v", f, model)
					}
				}
				if len(ids) != len(model) {
					t.Fatalf("%d responses, want %d", len(ids), len(model))
				}
			},
		})
	})
}

// An agent's search among 5,000 responses ends before the next key is pressed. Measured: 2 ms.
func TestFiveThousand(t *testing.T) {
	s, boss := newStage(answers.Shared), event.Agent(adam)
	for n := range 25 {
		p := put()
		for i := range 200 {
			p.GetPut().Answers = append(p.GetPut().Answers, &ans.Answer{Short: fmt.Sprintf("s%d", n*200+i), Text: strings.Repeat("Thank you for your patience. ", 10) + fmt.Sprint(i)})
		}
		do(t, s, boss, p)
	}
	best := time.Hour
	for range 5 {
		start := time.Now()
		do(t, s, boss, find(&ans.Find{}))
		if r := do(t, s, boss, find(&ans.Find{Query: "patience 77"})); len(r.Found) != 50 {
			t.Fatalf("%d found", len(r.Found))
		}
		best = min(best, time.Since(start))
	}
	t.Log("two searches:", best)
	if best > 500*time.Millisecond {
		t.Errorf("two searches took %s", best)
	}
}

func TestGolden(t *testing.T) {
	s := newStage(answers.Shared)
	i := do(t, s, event.Agent(adam), put(&ans.Answer{Short: "hi", Text: "Hello {{customer.name|there}}",
		Actions: []*act.Action{{Do: act.Do_ASSIGN, Id: ana.Bytes()}, {Do: act.Do_SET_STATUS, Status: "pending"}}}, &ans.Answer{Short: "bye", Text: "Good bye", Queue: sales.Bytes()})).Ids
	do(t, s, event.System, used(i[0], 3))
	do(t, s, event.Agent(adam), remove(i[1]))
	view := do(t, s, event.Agent(adam), putView(&ans.View{Name: "Set aside", Query: "status=snoozed&by=-idle"})).Views[0]
	do(t, s, event.Agent(adam), removeView(view.Id))
	own := newStage(answers.Own(adam))
	do(t, own, event.Agent(adam), setColumns("idle", "name"))
	columns := own.Log[0]
	columns.Seq = s.Log[len(s.Log)-1].Seq + 1
	stage.Golden(t, answers.Type(), append(s.Log, columns), "answers")
}

func TestAResponseSetsAttributes(t *testing.T) {
	for _, tt := range []struct {
		text    string
		version uint32
		want    error
	}{
		{"reason=Late", 6, nil},
		{"reason=", 6, nil},
		{"parcel=7", 6, nil},
		{"reason=Late", 5, entity.ErrClusterVersion},
		{"reason=late", 6, entity.ErrInvalid},
		{"reason", 6, entity.ErrInvalid},
		{"parcel=00340434161094042557", 6, entity.ErrInvalid},
		{"plan=gold", 6, entity.ErrInvalid},
		{"unknown=1", 6, entity.ErrInvalid},
	} {
		s := newStage(answers.Shared)
		s.Version = tt.version
		actions := []*act.Action{{Do: act.Do_SET_ATTRIBUTE, Text: tt.text}}
		_, err := s.Command(event.Agent(adam), put(&ans.Answer{Short: "x", Text: "x", Actions: actions}))
		if !errors.Is(err, tt.want) {
			t.Errorf("%s in cluster version %d: %v, want %v", tt.text, tt.version, err, tt.want)
		}
	}
}
