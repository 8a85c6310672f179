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
	"parley/internal/seedtest"
	"parley/internal/testlevel"
)

var unfitted = flag.Bool("import-unfitted", false, "replay the call logs without the after-call work of other days")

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
func importedPeriod(t testing.TB, seed uint64, g callcentretest.Centre, days int, saved *centre.Config) *planning.Period {
	t.Helper()
	p := prepared(g.Run(days, seed), days)
	if !*unfitted {
		p.AfterWork = estimateAgents(t, prepared(g.Run(min(days, 7), ^seed), days), saved)
	}
	estimateAgents(t, p, saved)
	return p
}

// addErrors adds the errors of a replay in units of their tolerance: 20 % or 3 seconds for the mean
// wait, and 5 points for the service level. It logs them as the manual quotes them.
func addErrors(t *testing.T, s seedtest.Samples, name string, got *planning.Figures, want callcentretest.Figures) {
	t.Helper()
	wait, level := got.MeanWait().Seconds()-want.MeanWait, got.ServiceLevel()-want.ServiceLevel
	s.Add(name+", mean wait", math.Abs(wait)/max(0.2*want.MeanWait, 3))
	s.Add(name+", service level", math.Abs(level)/0.05)
	t.Logf("%s: mean wait %.0f s %+.0f %%, service level %.0f %+.1f, abandoned %.0f %+.1f", name,
		want.MeanWait, 100*wait/want.MeanWait, 100*want.ServiceLevel, 100*level,
		100*want.Abandonment, 100*(got.Abandonment()-want.Abandonment))
}

// agrees checks that the median of each error is at most so many tolerances. A few days are a small
// sample, so single seeds have larger errors.
func agrees(t *testing.T, most float64, run func(seed uint64, s seedtest.Samples)) {
	t.Helper()
	seeds := 3
	if testlevel.InCI() {
		seeds = testlevel.Size(9, 21)
	}
	seedtest.Measure(seeds, run).Check(t, 0.5, 0, most)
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
			t.Parallel()
			if test.name != "chat" {
				testlevel.CI(t)
			}
			c := configOf(test.centre)
			agrees(t, 1, func(seed uint64, s seedtest.Samples) {
				log := test.centre.Run(test.days, seed)
				got := replay(t, importedPeriod(t, seed, test.centre, test.days, c), c)
				addErrors(t, s, "all", got.Total, callcentretest.Measure(log, -1))
				if len(got.Queues) == 1 || test.days == 1 { // one day of one queue varies by up to 8 points
					return
				}
				for q := range len(got.Queues) {
					addErrors(t, s, fmt.Sprint("queue ", q), got.Queues[simulation.ID(q+1)], callcentretest.Measure(log, q))
				}
			})
		})
	}
}

// The generator serves the same callers again with the change, so a replay that only copied the recorded waits would fail.
func TestImportedHistoryPredictsTheEffectOfAChange(t *testing.T) {
	testlevel.CI(t)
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
			t.Parallel()
			before, after := test.centre(), test.centre()
			test.change(&after)
			c := configOf(after)
			c.Settings.Limit = test.limit
			// A change tends to look too good: with more members, the median error is near the tolerance.
			agrees(t, 1.25, func(seed uint64, s seedtest.Samples) {
				got := replay(t, importedPeriod(t, seed, before, days, configOf(before)), c)
				want := callcentretest.Measure(after.Run(days, seed), test.queue)
				addErrors(t, s, "changed", got.Queues[simulation.ID(test.queue+1)], want)
			})
		})
	}
}

// The page asks for a slowdown by default. After-chat work neither slows other chats nor is slowed.
func TestASlowdownKeepsAnImportedHistory(t *testing.T) {
	g := callcentretest.Chat()
	c, until := configOf(g), midnight.AddDate(0, 0, 3)
	agrees(t, 1, func(seed uint64, s seedtest.Samples) {
		log := g.Run(3, seed)
		p := &planning.Period{Since: midnight, Until: until, Chats: importedChats(log, until),
			States: map[id.ID][]*audit.State{}, Slowdown: planning.UsualSlowdown}
		p.Prepare(rand.New(rand.NewPCG(1, 0)))
		estimateAgents(t, p, c)
		addErrors(t, s, "all", replay(t, p, c).Total, callcentretest.Measure(log, -1))
	})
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
		return describe(replay(t, importedPeriod(t, seedtest.First(), g, 1, c), c).Total)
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
	c.Queues[support].ServiceLevelMs = callcentretest.Threshold * 1000
	agrees(t, 1, func(seed uint64, s seedtest.Samples) {
		log := g.Run(1, seed)
		for i := range log {
			call := &log[i]
			call.Queue = 1
			call.Arrived, call.Answered, call.Ended = call.Arrived-86_400, call.Answered-86_400, call.Ended-86_400
		}
		live := slowedHistory(t, seed, c, 4, func(q id.ID) bool { return q == sales }, 0)
		p := &planning.Period{Since: midnight.AddDate(0, 0, -1), Until: live.Until, States: live.States,
			Chats: append(importedChats(log, live.Until), live.Chats...)}
		p.Prepare(rand.New(rand.NewPCG(1, 0)))
		estimateAgents(t, p, c)
		got, alone := replay(t, p, c), replay(t, live, c).Queues[sales]
		addErrors(t, s, "imported", got.Queues[support], callcentretest.Measure(log, -1))
		want := callcentretest.Figures{MeanWait: alone.MeanWait().Seconds(), ServiceLevel: alone.ServiceLevel()}
		addErrors(t, s, "live", got.Queues[sales], want)
	})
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
	if _, err := prepared(g.Run(1, seedtest.First()), 1).EstimateAgents(configOf(g), func() error { return context.Canceled }); !errors.Is(err, context.Canceled) {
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
