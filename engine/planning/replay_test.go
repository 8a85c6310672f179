package planning_test

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/planning"
	"parley/engine/rules"
	"parley/engine/simulation"
	"parley/internal/seedtest"
	"parley/internal/testlevel"
)

var (
	since          = time.Date(2026, 3, 2, 8, 0, 0, 0, time.UTC)
	sales, support = simulation.ID(1), simulation.ID(2)

	post     = &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "Hello"}}}
	park     = &conv.Command{Body: &conv.Command_SetStatus{SetStatus: &conv.SetStatus{Status: conv.Status_ON_HOLD}}}
	transfer = &conv.Command{Body: &conv.Command_Transfer{Transfer: &conv.Transfer{Queue: support.Bytes()}}}
)

const agents = 5

// seeds returns the number of histories of a test that runs every day.
func seeds() int { return testlevel.Size(5, 21) }

// settings returns a centre whose inbox leads to sales, and its topic "Repair" to support.
func settings(change func(*centre.Config)) *centre.Config {
	c := simulation.Uniform(2, agents, 1).Config
	inbox := c.Inboxes[simulation.ID(1)]
	inbox.Queue, inbox.Topics = sales.Bytes(), []*centre.Topic{{Name: "Repair", Queue: support.Bytes()}}
	for _, q := range c.Queues {
		q.ReplyMs = 60_000
	}
	if change != nil {
		change(c)
	}
	return c.Index()
}

// history simulates a centre in which agents decline, miss offers, park, transfer and take breaks, and customers leave. It returns the
// period that is recorded from the events. The customers are the same for all settings.
func history(t testing.TB, seed uint64, c *centre.Config, hours int, sees func(id.ID) bool) *planning.Period {
	t.Helper()
	return slowedHistory(t, seed, c, hours, sees, 0)
}

// slowedHistory is history with agents whom further chats slow down.
func slowedHistory(
	t testing.TB, seed uint64, c *centre.Config, hours int, sees func(id.ID) bool, slowdown float64,
) *planning.Period {
	t.Helper()
	random := rand.New(rand.NewPCG(seed, 0))
	exp := func(mean time.Duration) time.Duration { return time.Duration(random.ExpFloat64() * float64(mean)) }
	p := &planning.Period{Since: since, Until: since.Add(time.Duration(hours) * time.Hour), States: map[id.ID][]*audit.State{}, Slowdown: slowdown}
	sc := simulation.Scenario{Config: c, Begin: since, Until: p.Until.Sub(since), Cut: true, Offline: true, Slowdown: slowdown}
	for hour := range hours {
		for n := range agents {
			for i, presence := range []agt.Presence{agt.Presence_ACCEPTING, []agt.Presence{agt.Presence_BREAK, agt.Presence_OFFLINE}[hour%2]} {
				at, agent := time.Duration(hour*60+n*10+i*50)*time.Minute+time.Duration(n)*time.Second, simulation.ID(n+1)
				sc.Presence = append(sc.Presence, simulation.PresenceChange{At: at, Agent: agent, Presence: presence})
				p.States[agent] = append(p.States[agent], &audit.State{At: since.Add(at).UnixMilli(), Presence: presence})
			}
		}
	}
	var arrivals []simulation.Arrival
	logs := map[int][]event.Event{}
	for at := exp(90 * time.Second); at < sc.Until; at += exp(90 * time.Second) {
		n := len(arrivals)
		a := simulation.Arrival{At: at, Handle: exp(time.Minute), Patience: exp(5 * time.Minute), AcceptAfter: exp(5 * time.Second),
			Start:   &conv.Start{Inbox: simulation.ID(1).Bytes(), Queue: sales.Bytes(), Message: post.GetPost()},
			Steps:   []simulation.Step{{After: exp(20 * time.Second), Command: post}, {After: exp(time.Minute), ByCustomer: true, Command: post}},
			Observe: func(e *event.Event) { logs[n] = append(logs[n], *e) }}
		switch n % 10 {
		case 0:
			a.Answers = []simulation.Answer{{After: 3 * time.Second, Decline: true}, {After: time.Hour}}
		case 1:
			a.Steps = append(a.Steps, simulation.Step{Command: park}, simulation.Step{After: exp(5 * time.Minute), ByCustomer: true, Command: post})
		case 2:
			a.Steps = append(a.Steps, simulation.Step{After: time.Second, Command: transfer})
		case 3, 4, 5:
			a.Start.Topic, a.Start.Queue = "Repair", support.Bytes()
		case 6:
			a.Start.CustomerAttributes = tier("gold")
		}
		a.Steps = append(a.Steps, simulation.Step{After: exp(2 * time.Minute), Command: post})
		arrivals = append(arrivals, a)
	}
	sc.Arrivals = slices.Values(arrivals)
	if _, err := simulation.Run(sc); err != nil {
		t.Fatal(err)
	}
	for n := range arrivals {
		if chat := planning.Record(logs[n], sees, p.Until, p.Until); chat != nil {
			p.Chats = append(p.Chats, chat)
		}
	}
	if !p.Prepare(random) {
		t.Fatal("no chats")
	}
	return p
}

func tier(name string) []*centre.Value {
	return []*centre.Value{{Key: "tier", Value: &centre.Value_Text{Text: name}}}
}

func all(id.ID) bool { return true }

func replay(t testing.TB, p *planning.Period, c *centre.Config) planning.Summary {
	t.Helper()
	s, err := p.Replay(c, nil)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func describe(f *planning.Figures) []any {
	return []any{f.Answered, f.Abandoned, f.Tickets, f.Waiting, f.MeanWait(), f.P90Wait(), f.ServiceLevel(), f.Occupancy(), f.MeanHandle()}
}

func TestUnchangedSettingsReproduceThePeriod(t *testing.T) {
	silent := withLimit(4)
	silent.Queues[sales].InactiveMs, silent.Queues[sales].WrapUpMs = 120_000, 30_000
	for slowdown, c := range map[float64]*centre.Config{0: settings(nil), planning.UsualSlowdown: withLimit(3), 0.5: silent} {
		seedtest.CheckMedians(t, seeds(), func(seed uint64, expect seedtest.Expect) {
			p := slowedHistory(t, seed, c, 4, all, slowdown)
			actual, replayed := p.Actual(c), replay(t, p, c)
			for q, want := range actual.Queues {
				got := replayed.Queues[q]
				if !slices.Equal(describe(got), describe(want)) || planning.FitOf(want, got) != planning.Good {
					t.Errorf("slowdown %v, seed %d: got %v, want %v", slowdown, seed, describe(got), describe(want))
				}
			}
			// An idle centre would be easy to reproduce.
			expect("abandonment", actual.Total.Abandonment(), 0.04, 1)
			expect("occupancy", actual.Total.Occupancy(), 0.3, 1)
		})
	}
}

// The replay does not know the patience of those who were answered, nor the work of those who left. It still predicts what the same
// customers get under other settings.
func TestReplayPredictsTheEffectOfAChange(t *testing.T) {
	testlevel.Slow(t)
	const good, fair, poor = float64(planning.Good), float64(planning.Fair), float64(planning.Poor)
	for _, test := range []struct {
		name   string
		hours  int
		change func(*centre.Config)
	}{
		{"two at once", 8, func(c *centre.Config) { c.Settings.Limit = 2 }},
		{"two agents fewer", 24, func(c *centre.Config) { // long waits vary more, so they need a longer history
			c.Agents[simulation.ID(1)].Limit, c.Agents[simulation.ID(3)].Limit = 0, 0
		}},
	} {
		t.Run(test.name, func(t *testing.T) {
			if test.hours > 8 {
				testlevel.CI(t)
			}
			c := settings(test.change)
			seedtest.CheckMedians(t, seeds(), func(seed uint64, expect seedtest.Expect) {
				p := history(t, seed, settings(nil), test.hours, all)
				want := history(t, seed, c, test.hours, all).Actual(c).Total
				got, before := replay(t, p, c).Total, p.Actual(settings(nil)).Total
				expect("fit of the replay", float64(planning.FitOf(want, got)), good, good)
				expect("fit of the time before", float64(planning.FitOf(want, before)), fair, poor)
			})
		})
	}
}

func TestReplayFollowsTheSettingsOfInboxAndQueue(t *testing.T) {
	unskilled := settings(func(c *centre.Config) {
		c.Inboxes[simulation.ID(1)].Topics[0].Skills = []*centre.Requirement{{Name: "Welding"}}
	})
	halfClosed := settings(func(c *centre.Config) {
		week := &centre.Week{Open: []*centre.Span{{Day: 1, From: 600, To: 1440}}}
		c.Queues[support].Nobody, c.Queues[support].Hours = centre.Ticket, &centre.BusinessHours{Week: week}
	})
	manual := settings(func(c *centre.Config) {
		c.Queues[support].PullOnly, c.Queues[support].RequiredAttributes = true, []string{"order"}
		c.Settings.BreakReasons = []string{"Lunch"}
	})
	seedtest.CheckMedians(t, seeds(), func(seed uint64, expect seedtest.Expect) {
		p := history(t, seed, settings(nil), 4, all)
		actual := p.Actual(settings(nil))
		repairs := actual.Queues[support].Chats()

		f := replay(t, p, unskilled).Queues[support]
		if f.Chats() != repairs || f.Answered != 0 || f.ServiceLevel() != 0 {
			t.Errorf("seed %d, a skill that nobody has: %v", seed, describe(f))
		}
		expect("abandoned for lack of a skill", float64(f.Abandoned)/float64(repairs), 0.9, 1)

		f = replay(t, p, halfClosed).Queues[support]
		if f.Chats() != repairs {
			t.Errorf("seed %d, closed for half of the time: %v", seed, describe(f))
		}
		expect("tickets if closed for half of the time", float64(f.Tickets)/float64(repairs), 0.35, 0.65)

		f = replay(t, p, manual).Total
		if !slices.Equal(describe(f), describe(actual.Total)) {
			t.Errorf("seed %d, settings for manual work: %v, want %v", seed, describe(f), describe(actual.Total))
		}
	})
}

func TestReplayShowsTheEffectOfRoutingSettings(t *testing.T) {
	seedtest.CheckMedians(t, seeds(), func(seed uint64, expect seedtest.Expect) {
		p := history(t, seed, settings(nil), 8, all)
		with := func(change func(*centre.Queue)) *planning.Figures {
			return replay(t, p, settings(func(c *centre.Config) { change(c.Queues[sales]) })).Queues[sales]
		}
		before := p.Actual(settings(nil)).Queues[sales]

		f := with(func(q *centre.Queue) { q.AutoAccept = true })
		expect("auto-accept, mean wait", (f.MeanWait() - before.MeanWait()).Seconds(), -20, -2)

		f = with(func(q *centre.Queue) { q.WrapUpMs = 120_000 })
		expect("wrap-up, service level", f.ServiceLevel()-before.ServiceLevel(), -0.2, -0.06)
		expect("wrap-up, occupancy", f.Occupancy()-before.Occupancy(), 0.08, 0.15)

		f = with(func(q *centre.Queue) { q.InactiveMs = 30_000 })
		expect("silent customers, occupancy", f.Occupancy()-before.Occupancy(), -0.13, -0.06)

		f = with(func(q *centre.Queue) {
			q.Nobody, q.Hours = centre.Ticket, &centre.BusinessHours{Week: &centre.Week{}}
			q.Overflow = []*centre.OverflowStep{{Queue: support.Bytes(), When: "closed"}}
		})
		expect("overflow to the same agents, tickets", float64(f.Tickets), 0, 0)
		expect("overflow to the same agents, fit", float64(planning.FitOf(before, f)), 0, float64(planning.Good))
	})
}

func TestChatsOfOtherQueuesAreNotRecorded(t *testing.T) {
	s := history(t, seedtest.First(), settings(nil), 2, func(q id.ID) bool { return q == sales }).Actual(settings(nil))
	if len(s.Queues) != 1 || s.Total.Chats() != s.Queues[sales].Chats() {
		t.Errorf("%d queues, %d chats", len(s.Queues), s.Total.Chats())
	}
}

// Every tenth chat has recorded the tier gold. All customers have the tier silver by now.
func TestRulesSeeTheAttributesOfCustomers(t *testing.T) {
	seedtest.CheckMedians(t, seeds(), func(seed uint64, expect seedtest.Expect) {
		p := history(t, seed, settings(nil), 3, all)
		for _, chat := range p.Chats {
			chat.AddCustomer(tier("silver"), nil)
		}
		gold := (len(p.Chats) + 3) / 10
		for value, want := range map[string]int{"gold": gold, "silver": len(p.Chats) - gold, "bronze": 0} {
			f := replay(t, p, settings(func(c *centre.Config) {
				c.Rules = map[id.ID]*rules.Rule{sales: {Id: sales.Bytes(), On: rules.Trigger_STARTED,
					All:     []*rules.Condition{{Field: "attribute.tier", Op: "is_not", Value: value}},
					Actions: []*act.Action{{Do: act.Do_REQUIRE_SKILL, Text: "Welding"}}}}
				welder := c.Agents[simulation.ID(1)]
				c.Settings.Limit, welder.Limit, welder.Skills = 20, 0, []*centre.Skill{{Name: "Welding", Level: 1}}
			})).Total
			if f.Answered > want {
				t.Errorf("seed %d: only %d %s customers can be served, but %d were", seed, want, value, f.Answered)
			}
			if want > 0 { // some leave during an offer
				expect("share served of "+value, float64(f.Answered)/float64(want), 0.75, 1)
			}
		}
	})
}

// BenchmarkReplay replays as many conversations as what_if accepts, without its pauses. A what_if with changes takes two replays.
func BenchmarkReplay(b *testing.B) {
	c := settings(nil)
	p := history(b, seedtest.First(), c, 50_000/40, all)
	for b.Loop() {
		replay(b, p, c)
	}
	b.ReportMetric(float64(len(p.Chats)*b.N)/b.Elapsed().Seconds(), "chats/s")
}
