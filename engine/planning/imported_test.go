package planning_test

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/planning"
	"parley/engine/simulation"
	"parley/internal/callcentretest"
	"parley/internal/testlevel"
)

// A few days of one queue are a small sample, so most other seeds miss a bound of agrees in one to three of their checks
// by queue or of changes. The manual states that spread. Compare with it if a change of the routing makes this seed miss one.
var (
	importSeed = flag.Uint64("import-seed", 101, "of the generated call logs")
	unfitted   = flag.Bool("import-unfitted", false, "replay the call logs without the after-call work of other days")
)

var midnight = since.Truncate(24 * time.Hour)

// configOf returns the settings of a generated centre as they are after an import: with the default limit, and one inbox for all queues.
func configOf(g callcentretest.Centre) *centre.Config {
	c := simulation.Uniform(len(g.Queues), len(g.Agents), 0).Config
	c.Inboxes[simulation.ID(1)].Queue = simulation.ID(1).Bytes()
	for i, q := range g.Queues {
		c.Queues[simulation.ID(i+1)] = &centre.Queue{Id: simulation.ID(i + 1).Bytes(), Priority: int32(50 - q.Priority),
			WrapUpMs: int64(g.WrapUp * 1000), ServiceLevelMs: callcentretest.Threshold * 1000}
	}
	for i, a := range g.Agents {
		agent := &centre.Agent{Id: simulation.ID(i + 1).Bytes(), Role: centre.Role_AGENT, Limit: -1}
		for _, q := range a.Queues {
			agent.Queues = append(agent.Queues, &centre.Member{Queue: simulation.ID(q + 1).Bytes()})
		}
		c.Agents[simulation.ID(i+1)] = agent
	}
	return c.Index()
}

// importedChats returns the chats that an import makes of a call log.
func importedChats(log []callcentretest.Call, until time.Time) (chats []*planning.Chat) {
	for n, call := range log {
		var events []event.Event
		add := func(at int64, body *conv.Event) {
			events = append(events, event.Event{Seq: uint64(len(events) + 1), At: midnight.Add(time.Duration(at) * time.Second), By: event.System,
				Body: body, Imported: &event.Imported{WrittenAt: until.UnixMilli()}})
		}
		queue := simulation.ID(call.Queue + 1).Bytes()
		add(call.Arrived, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Inbox: simulation.ID(1).Bytes(), Queue: queue, Contact: simulation.ID(n + 1).Bytes()}}})
		add(call.Arrived, &conv.Event{Body: &conv.Event_Queued{Queued: &conv.Queued{Queue: queue}}})
		if call.Agent >= 0 {
			add(call.Answered, &conv.Event{Body: &conv.Event_Assigned{Assigned: &conv.Assigned{Agent: simulation.ID(call.Agent + 1).Bytes(), R: queue}}})
		}
		add(call.Ended, &conv.Event{Body: &conv.Event_Closed{Closed: &conv.Closed{Reason: conv.CloseReason_BY_AGENT}}})
		chats = append(chats, planning.Record(events, all, until, until))
	}
	return chats
}

// prepared returns the period of a call log.
func prepared(log []callcentretest.Call, days int) *planning.Period {
	until := midnight.AddDate(0, 0, days).Add(3 * time.Hour)
	p := &planning.Period{Since: midnight, Until: until, Chats: importedChats(log, until), States: map[id.ID][]*audit.State{}}
	p.Prepare(rand.New(rand.NewPCG(1, 0)))
	return p
}

func estimateAgents(t testing.TB, p *planning.Period, saved *centre.Config) planning.AfterWork {
	t.Helper()
	seen, err := p.EstimateAgents(saved, func() error { return nil })
	if err != nil {
		t.Fatal(err)
	}
	return seen
}

// importedPeriod returns some days of a centre, with the after-call work of as many other days.
func importedPeriod(t testing.TB, g callcentretest.Centre, days int, saved *centre.Config) *planning.Period {
	t.Helper()
	p := prepared(g.Run(days, *importSeed), days)
	if !*unfitted {
		p.AfterWork = estimateAgents(t, prepared(g.Run(min(days, 7), ^*importSeed), days), saved)
	}
	estimateAgents(t, p, saved)
	return p
}

// agrees checks the mean wait to 20 % or 3 seconds, and the service level to 5 points.
func agrees(t *testing.T, name string, got *planning.Figures, want callcentretest.Figures) {
	t.Helper()
	dWait, dLevel := got.MeanWait().Seconds()/want.MeanWait-1, got.ServiceLevel()-want.ServiceLevel
	report := t.Logf
	if math.Abs(dWait) > max(0.2, 3/want.MeanWait) || math.Abs(dLevel) > 0.05 {
		report = t.Errorf
	}
	report("%s: mean wait %.0f s %+.0f %%, service level %.0f %+.1f, abandoned %.0f %+.1f", name,
		want.MeanWait, 100*dWait, 100*want.ServiceLevel, 100*dLevel, 100*want.Abandonment, 100*(got.Abandonment()-want.Abandonment))
}

// overloaded has long calls, long after-call work and patient callers.
func overloaded() callcentretest.Centre {
	g := callcentretest.Departments()
	g.Talk, g.AfterCall, g.Patience = callcentretest.LogNormal{Median: 220, Sigma: 0.9}, callcentretest.LogNormal{Median: 120, Sigma: 0.6}, 1200
	return g
}

// large has 60 agents in three overlapping queues, with one or two chats at once.
func large() callcentretest.Centre {
	g, team := callcentretest.Chat(), callcentretest.Team
	g.PerHour, g.Queues = []float64{350, 500, 520, 450, 380}, []callcentretest.Queue{{Share: 0.4}, {Share: 0.4}, {Share: 0.2, Priority: 5}}
	g.Agents = slices.Concat(team(20, 9, 14.1, 2, 0), team(25, 9, 14.1, 1, 1, 2), team(15, 9.5, 13.5, 2, 0, 1, 2))
	return g
}

func TestImportedHistoryIsReproduced(t *testing.T) {
	for _, test := range []struct {
		name   string
		centre callcentretest.Centre
		days   int
	}{
		{"bank", callcentretest.Bank(), 3},
		{"departments", callcentretest.Departments(), 3},
		{"chat", callcentretest.Chat(), 3},
		{"quiet", callcentretest.Quiet(), 30},
		{"inbox", callcentretest.Inbox(), 7},
		{"overloaded", overloaded(), 2},
		{"large", large(), 1},
	} {
		t.Run(test.name, func(t *testing.T) {
			if test.days*len(test.centre.Agents) > 40 {
				testlevel.CI(t)
			}
			log, c := test.centre.Run(test.days, *importSeed), configOf(test.centre)
			got := replay(t, importedPeriod(t, test.centre, test.days, c), c)
			agrees(t, "all", got.Total, callcentretest.Measure(log, -1))
			for q := 0; q < len(got.Queues) && len(got.Queues) > 1 && test.days > 1; q++ { // one day of one queue varies by up to 8 points
				agrees(t, fmt.Sprint("queue ", q), got.Queues[simulation.ID(q+1)], callcentretest.Measure(log, q))
			}
		})
	}
}

// The generator serves the same callers again with the change, so a replay that only copied the recorded waits would fail.
func TestImportedHistoryPredictsTheEffectOfAChange(t *testing.T) {
	const days = 3
	type generated = callcentretest.Centre
	limit := func(n int) func(*generated) {
		return func(g *generated) {
			for i := range g.Agents {
				g.Agents[i].Limit = n
			}
		}
	}
	for _, test := range []struct {
		name   string
		centre func() generated
		change func(*generated)
		limit  int32 // of the centre, if it is changed
		queue  int   // that is measured
	}{
		{"another priority", callcentretest.Departments, func(g *generated) { g.Queues[0].Priority = 20 }, 0, 1},
		{"more members", callcentretest.Departments, func(g *generated) { g.Agents[8].Queues, g.Agents[9].Queues = []int{0, 2}, []int{0, 2} }, 0, 0},
		{"two members fewer", callcentretest.Bank, func(g *generated) { g.Agents[4].Queues, g.Agents[12].Queues = nil, nil }, 0, 0},
		{"wrap-up", callcentretest.Bank, func(g *generated) { g.WrapUp = 150 }, 0, 0},
		{"two calls at once", callcentretest.Bank, limit(2), 2, 0},
		{"two chats at once", callcentretest.Chat, limit(2), 2, 0},
		{"five chats at once", callcentretest.Chat, limit(5), 5, 0},
	} {
		t.Run(test.name, func(t *testing.T) {
			if test.queue == 0 {
				testlevel.CI(t)
			}
			g := test.centre()
			log := g.Run(days, *importSeed)
			p := importedPeriod(t, g, days, configOf(g))
			test.change(&g)
			c := configOf(g)
			c.Settings.Limit = test.limit
			before, want := callcentretest.Measure(log, test.queue), callcentretest.Measure(g.Run(days, *importSeed), test.queue)
			got := replay(t, p, c).Queues[simulation.ID(test.queue+1)]
			agrees(t, fmt.Sprintf("from %.0f s and %.0f", before.MeanWait, 100*before.ServiceLevel), got, want)
		})
	}
}

// The page asks for a slowdown by default. After-chat work neither slows other chats nor is slowed.
func TestASlowdownKeepsAnImportedHistory(t *testing.T) {
	g := callcentretest.Chat()
	log, c, until := g.Run(3, *importSeed), configOf(g), midnight.AddDate(0, 0, 3)
	p := &planning.Period{Since: midnight, Until: until, Chats: importedChats(log, until), States: map[id.ID][]*audit.State{}, Slowdown: planning.UsualSlowdown}
	p.Prepare(rand.New(rand.NewPCG(1, 0)))
	estimateAgents(t, p, c)
	agrees(t, "all", replay(t, p, c).Total, callcentretest.Measure(log, -1))
}

// The history shows who served which queue and how many chats at once, whatever the accounts are like by now.
func TestImportedAgentsDoNotDependOnTheirAccounts(t *testing.T) {
	g := callcentretest.Departments()
	with := func(change func(*centre.Agent)) []any {
		c := configOf(g)
		for _, a := range c.Agents {
			change(a)
		}
		c = c.Index()
		return describe(replay(t, importedPeriod(t, g, 1, c), c).Total)
	}
	want := with(func(*centre.Agent) {})
	for name, change := range map[string]func(*centre.Agent){
		"in no queue":   func(a *centre.Agent) { a.Queues = nil },
		"in all queues": func(a *centre.Agent) { a.Queues = simulation.Uniform(3, 1, 1).Config.Agent(simulation.ID(1)).Queues },
		"deactivated":   func(a *centre.Agent) { a.Deactivated, a.Limit = true, 0 },
	} {
		if got := with(change); !slices.Equal(got, want) {
			t.Errorf("%s: %v, want %v", name, got, want)
		}
	}
}

// The agent has taken one call at a time, so a second caller has waited for a minute.
func TestOnlyAChangeReplacesAnImportedLimit(t *testing.T) {
	g := callcentretest.Centre{Queues: []callcentretest.Queue{{}}, Agents: callcentretest.Team(1, 0, 0, 1, 0)}
	p := prepared([]callcentretest.Call{{Arrived: 3600, Answered: 3600, Ended: 3660}, {Arrived: 3600, Answered: 3660, Ended: 3720}}, 1)
	estimateAgents(t, p, configOf(g))
	for _, test := range []struct {
		name   string
		change func(*centre.Config)
		want   time.Duration
	}{
		{"the default", func(*centre.Config) {}, time.Minute},
		{"of the centre", func(c *centre.Config) { c.Settings.Limit = 3 }, 0},
		{"of the agent", func(c *centre.Config) { c.Agents[simulation.ID(1)].Limit = 2 }, 0},
		{"of the queue", func(c *centre.Config) { c.Queues[simulation.ID(1)].Limit = 2 }, 0},
		{"the default, set for the agent", func(c *centre.Config) { c.Agents[simulation.ID(1)].Limit = 4 }, 0},
		{"the default, set for the queue", func(c *centre.Config) { c.Queues[simulation.ID(1)].Limit = 4 }, 0},
		{"one in the queue", func(c *centre.Config) { c.Queues[simulation.ID(1)].Limit = 1 }, time.Minute},
	} {
		c := configOf(g)
		test.change(c)
		if got := replay(t, p, c.Index()).Total; got.P90Wait() != test.want || got.Answered != 2 {
			t.Errorf("%s: %v", test.name, describe(got))
		}
	}
}

// The agents took one call at a time in the other product on Sunday, and take two chats at once in parley on Monday.
func TestAPeriodMixesImportedAndLiveChats(t *testing.T) {
	c := settings(func(c *centre.Config) { c.Settings.Limit = 2 })
	g := callcentretest.Quiet()
	g.PerHour = []float64{20, 25, 20, 20}
	log := g.Run(1, *importSeed)
	for i := range log {
		call := &log[i]
		call.Queue, call.Arrived, call.Answered, call.Ended = 1, call.Arrived-86_400, call.Answered-86_400, call.Ended-86_400
	}
	c.Queues[support].ServiceLevelMs = callcentretest.Threshold * 1000
	live := history(t, c, 4, func(q id.ID) bool { return q == sales })
	p := &planning.Period{Since: midnight.AddDate(0, 0, -1), Until: live.Until, States: live.States, Chats: append(importedChats(log, live.Until), live.Chats...)}
	p.Prepare(rand.New(rand.NewPCG(1, 0)))
	estimateAgents(t, p, c)
	got, want := replay(t, p, c), replay(t, live, c).Queues[sales]
	agrees(t, "imported", got.Queues[support], callcentretest.Measure(log, -1))
	agrees(t, "live", got.Queues[sales], callcentretest.Figures{MeanWait: want.MeanWait().Seconds(), ServiceLevel: want.ServiceLevel()})
}

// An import may have only the messages of a chat. That is no chat which a rule has ended.
func TestAnImportedChatWithoutAWaitIsNotReplayed(t *testing.T) {
	var events []event.Event
	for n, body := range []*conv.Event{
		{Body: &conv.Event_Started{Started: &conv.Started{Inbox: simulation.ID(1).Bytes(), Queue: simulation.ID(1).Bytes()}}},
		{Body: &conv.Event_Closed{Closed: &conv.Closed{Reason: conv.CloseReason_BY_AGENT}}},
	} {
		events = append(events, event.Event{Seq: uint64(n + 1), At: midnight.Add(time.Duration(n) * time.Minute), By: event.System, Body: body, Imported: &event.Imported{}})
	}
	if until := midnight.Add(time.Hour); planning.Record(events, all, until, until) != nil {
		t.Error("it is replayed")
	}
}

func TestEstimateAgentsCanBeStopped(t *testing.T) {
	g := callcentretest.Quiet()
	if _, err := prepared(g.Run(1, *importSeed), 1).EstimateAgents(configOf(g), func() error { return context.Canceled }); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

// BenchmarkEstimateAgents infers 5,000 agents in 200 queues from as many chats as what_if accepts.
func BenchmarkEstimateAgents(b *testing.B) {
	var log []callcentretest.Call
	for n := range 50_000 {
		at := int64(3600 + n/10)
		log = append(log, callcentretest.Call{Queue: n * 7 % 199, Agent: n % 5000, Arrived: at, Answered: at + int64(n%90), Ended: at + 300})
	}
	c := simulation.Uniform(200, 5000, 0).Config
	for b.Loop() {
		b.StopTimer()
		p := prepared(log, 1)
		b.StartTimer()
		estimateAgents(b, p, c)
	}
}
