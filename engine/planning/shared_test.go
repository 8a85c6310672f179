package planning_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/planning"
	"parley/engine/simulation"
	"parley/internal/seedtest"
	"parley/internal/testlevel"
)

// centreOf returns a centre with an agent for each word. The letters of a word are the agent's queues, from a to c.
func centreOf(concurrency int, members []string) simulation.Scenario {
	sc := simulation.Uniform(3, len(members), concurrency)
	c := &centre.Config{Settings: sc.Config.Settings, Inboxes: sc.Config.Inboxes, Queues: sc.Config.Queues}
	c.Agents = map[id.ID]*centre.Agent{}
	for n, word := range members {
		agent := &centre.Agent{Id: simulation.ID(n + 1).Bytes(), Role: centre.Role_AGENT, Limit: -1}
		for _, letter := range word {
			agent.Queues = append(agent.Queues, &centre.Member{Queue: simulation.ID(int(letter-'a') + 1).Bytes()})
		}
		c.Agents[simulation.ID(n+1)] = agent
	}
	sc.Config = c.Index()
	return sc
}

var threeQueues = []id.ID{simulation.ID(1), simulation.ID(2), simulation.ID(3)}

// letters returns the queues of a group as a word.
func letters(g *planning.Group) (word string) {
	for n, queue := range threeQueues {
		if slices.Contains(g.Queues, queue) {
			word += string(rune('a' + n))
		}
	}
	return word
}

func TestGroups(t *testing.T) {
	for _, test := range []struct {
		name     string
		members  []string
		limitOfC int32
		want     []string
	}{
		{"one team", []string{"abc", "abc"}, 0, []string{"abc"}},
		{"no shared agents", []string{"a", "b", "c"}, 0, []string{"a", "b", "c"}},
		{"no members", nil, 0, []string{"a", "b", "c"}},
		{"a supervisor joins no teams", []string{"abc", "ab", "c"}, 0, []string{"ab", "c"}},
		{"a specialist divides no team", []string{"abc", "abc", "b"}, 0, []string{"abc"}},
		{"a few of a large team", []string{"ab", "ab", "a", "a", "a"}, 0, []string{"a", "b", "c"}},
		{"a chain", []string{"abc", "ab", "ab", "bc", "b"}, 0, []string{"ab", "c"}},
		{"another capacity", []string{"abc", "abc"}, 1, []string{"ab", "c"}},
	} {
		c := centreOf(4, test.members).Config
		c.Queue(threeQueues[2]).Limit = test.limitOfC
		var got []string
		for _, g := range planning.Groups(c, threeQueues) {
			got = append(got, letters(g))
		}
		slices.Sort(got)
		if !slices.Equal(got, test.want) {
			t.Errorf("%s: %q, want %q", test.name, got, test.want)
		}
	}
}

func load(perHour float64, handle, within time.Duration, target float64, priority int32) planning.Load {
	s := &planning.Staffing{Concurrency: 2, Slowdown: planning.UsualSlowdown, Handle: handle, Within: within, Target: target}
	return planning.Load{Staffing: s, PerHour: perHour, Priority: priority}
}

func TestEqualQueuesNeedTheAgentsOfOne(t *testing.T) {
	for perHour := 0.1; perHour < 50_000; perHour *= 1.7 {
		l := load(perHour, 6*time.Minute, 20*time.Second, 0.8, 50)
		if got, want := planning.SharedAgents([]planning.Load{l, l, l}), l.Agents(3*perHour); got != want {
			t.Errorf("three times %v an hour: %d agents, want %d", perHour, got, want)
		}
	}
}

// serviceLevels simulates about so many chats of some queues, and returns the service level of each queue.
func serviceLevels(t *testing.T, seed uint64, chats float64, loads []planning.Load, online []string) []float64 {
	t.Helper()
	sc := centreOf(loads[0].Concurrency, online)
	sc.Slowdown = loads[0].Slowdown
	var perHour float64
	for _, l := range loads {
		perHour += l.PerHour
	}
	var arrivals []simulation.Arrival
	all, inTime := make([]float64, len(loads)), make([]float64, len(loads))
	for n, l := range loads {
		sc.Config.Queue(threeQueues[n]).Priority = l.Priority
		random := rand.New(rand.NewPCG(seed, uint64(n)))
		traffic := simulation.Traffic{PerHour: l.PerHour, Handle: l.Handle, Exp: random.ExpFloat64}
		for a := range traffic.Poisson(threeQueues[n], time.Duration(chats/perHour*float64(time.Hour))) {
			var began time.Time
			a.Observe = func(e *event.Event) {
				body := e.Body.(*conv.Event)
				if body.GetStarted() != nil {
					began = e.At
				}
				if len(body.GetAssigned().GetR()) > 0 && e.At.Sub(began) <= l.Within {
					inTime[n]++
				}
			}
			all[n]++
			arrivals = append(arrivals, a)
		}
	}
	slices.SortStableFunc(arrivals, func(a, b simulation.Arrival) int { return cmp.Compare(a.At, b.At) })
	sc.Arrivals = slices.Values(arrivals)
	if _, err := simulation.Run(sc); err != nil {
		t.Fatal(err)
	}
	for n := range inTime {
		inTime[n] /= all[n]
	}
	return inTime
}

// atTheLimit returns the loads with all rates raised as far as the same number of agents allows.
func atTheLimit(loads []planning.Load) []planning.Load {
	agents := planning.SharedAgents(loads)
	for {
		raised := slices.Clone(loads)
		for n := range raised {
			raised[n].PerHour *= 1.001
		}
		if planning.SharedAgents(raised) > agents {
			return loads
		}
		loads = raised
	}
}

// A plan must meet the goal of each queue. At the highest rates for which it stays the same, one queue must be close to
// its goal, or the formula is wrong. Near full load, one run varies by several points.
func TestSharedAgentsMeetEachGoalInTheSimulation(t *testing.T) {
	testlevel.CI(t)
	const s, m = time.Second, time.Minute
	for _, test := range []struct {
		name    string
		members []string
		loads   []planning.Load
		want    int
	}{
		{"the demo's priorities", []string{"abc"}, []planning.Load{
			load(5, 8*m, 30*s, 0.8, 40), load(12, 8*m, 30*s, 0.8, 50), load(3, 8*m, 30*s, 0.8, 60),
		}, 3},
		{"a strict goal behind a loose one", []string{"ab"}, []planning.Load{
			load(40, 6*m, 5*m, 0.5, 1), load(10, 6*m, 20*s, 0.9, 2),
		}, 5},
		{"a strict goal before a long threshold", []string{"ab"}, []planning.Load{
			load(40, 6*m, 1*m, 0.8, 1), load(15, 6*m, 6*m, 0.9, 2),
		}, 5},
		{"short and long chats", []string{"ab"}, []planning.Load{
			load(50, 2*m, 2*m, 0.85, 50), load(8, 20*m, 3*m, 0.8, 50),
		}, 4},
		{"a team with specialists, and a queue that shares one agent", []string{"abc", "ab", "ab", "ab", "a", "b", "c"}, []planning.Load{
			load(15, 6*m, 20*s, 0.9, 50), load(20, 6*m, 1*m, 0.8, 40), load(12, 6*m, 30*s, 0.8, 30),
		}, 6},
	} {
		t.Run(test.name, func(t *testing.T) {
			var online []string
			highest := slices.Clone(test.loads)
			for _, g := range planning.Groups(centreOf(2, test.members).Config, threeQueues[:len(test.loads)]) {
				var loads []planning.Load
				for _, letter := range letters(g) {
					loads = append(loads, test.loads[letter-'a'])
				}
				for n, l := range atTheLimit(loads) {
					highest[letters(g)[n]-'a'] = l
				}
				agents := planning.SharedAgents(loads)
				if !g.CanStaff(agents) {
					t.Fatalf("%s cannot have %d agents", letters(g), agents)
				}
				online = append(online, slices.Repeat([]string{letters(g)}, agents)...)
			}
			if len(online) != test.want {
				t.Errorf("agents: %q, want %d", online, test.want)
			}
			if !slices.Contains(online, test.members[0]) { // this agent serves two groups
				online[slices.Index(online, "ab")] = test.members[0]
			}
			seedtest.CheckMedians(t, 5, func(seed uint64, expect seedtest.Expect) {
				for n, level := range serviceLevels(t, seed, 3000, test.loads, online) {
					expect(fmt.Sprintf("service level of queue %c", 'a'+n), level, test.loads[n].Target, 1)
				}
				margin := 1.0
				for n, level := range serviceLevels(t, seed, 6000, highest, online) {
					margin = min(margin, level-test.loads[n].Target)
				}
				expect("smallest margin at the highest rates", margin, -0.07, 0.07)
			})
		})
	}
}
