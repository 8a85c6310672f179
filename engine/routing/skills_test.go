package routing_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/que"
	"parley/engine/routing"
	"parley/engine/stage"
)

func requiring(w routing.Waiting, skills ...*centre.Requirement) routing.Waiting {
	w.Rank.Skills = skills
	return w
}

func TestLacksFollowsTheMembers(t *testing.T) {
	p := routing.NewPool()
	p.PutWaiting(requiring(waits(101, sales, 1), &centre.Requirement{Name: "German"}))
	for _, step := range []struct {
		name   string
		change func(*routing.Candidate)
		want   int
	}{
		{"busy", func(c *routing.Candidate) { c.Room = 0 }, 0},
		{"not accepting", func(c *routing.Candidate) { c.Accepting = false }, 1},
		{"without the skill", func(c *routing.Candidate) { c.Skills = nil }, 1},
		{"with the skill again", func(*routing.Candidate) {}, 0},
		{"in no queue", func(c *routing.Candidate) { c.Queues = nil }, 1},
	} {
		c := free(1, sales)
		c.Skills = centre.Levels{"german": 1}
		step.change(&c)
		if p.PutCandidate(c); len(p.Lacks(sales)) != step.want {
			t.Errorf("%s: it lacks %v", step.name, p.Lacks(sales))
		}
	}
}

// A conversation that nobody can take lets those behind it pass, and its circle of agents grows on time.
func TestRequirementsAreDroppedInSteps(t *testing.T) {
	p := routing.NewPool()
	first, second := now.Add(30*time.Second), now.Add(10*time.Minute)
	p.PutWaiting(requiring(waits(101, sales, 1),
		&centre.Requirement{Name: "German", Level: 4, Until: first.UnixMilli()}, &centre.Requirement{Name: "German", Level: 3, Until: second.UnixMilli()}))
	p.PutWaiting(waits(102, sales, 2))
	for a := range uint64(2) {
		c := free(1+a, sales)
		c.Skills = centre.Levels{"german": 2}
		p.PutCandidate(c)
	}
	if pair, _ := p.Next(now); pair.Waiting.Conversation != stage.ID(102) {
		t.Fatalf("first pair: %+v", pair)
	}
	p.RemoveWaiting(stage.ID(102), 1)
	for at := now; ; at = p.NextChange() {
		pair, ok := p.Next(at)
		if ok != at.Equal(second) || at.After(second) || at.IsZero() {
			t.Fatalf("at %s: %v, %+v", at, ok, pair)
		}
		if ok {
			break
		}
		level := int32(3)
		if at.Before(first) {
			level = 4
		}
		if l := p.Lacks(sales); len(l) != 1 || l[0].Waiting != 1 || len(l[0].Skills) != 1 || l[0].Skills[0].Name != "German" || l[0].Skills[0].Level != level {
			t.Fatalf("at %s it lacks %v", at, l)
		}
		if !p.Starved(sales) {
			t.Fatal("the distributor would not ask the members again")
		}
	}
	if l := p.Lacks(sales); l != nil || p.RequiresSkills(sales) {
		t.Errorf("it still lacks %v", l)
	}
}

func TestRecordOfSkillsAndStrategy(t *testing.T) {
	for want, loads := range map[routing.Rule][2]int{routing.Rule_LEAST_LOADED: {1, 0}, routing.Rule_MOST_ROOM: {-1, -2}} {
		p := routing.NewPool()
		p.PutWaiting(requiring(waits(101, sales, 1), &centre.Requirement{Name: "Billing"}))
		p.PutCandidate(free(1, sales))
		for i, load := range loads {
			c := free(uint64(2+i), sales)
			c.Skills, c.Queues[0].Load = centre.Levels{"billing": 1}, load
			p.PutCandidate(c)
		}
		pair, _ := p.Next(now)
		r := pair.Record
		if pair.Agent != stage.ID(3) || r.Rule != want || r.Members != 3 || r.Candidates != 2 ||
			len(r.Excluded) != 1 || id.FromBytes(r.Excluded[0].Agent) != stage.ID(1) || r.Excluded[0].Reason != routing.Reason_LACKS_SKILL {
			t.Errorf("%v: %v", want, r)
		}
	}
}

// The next attempt may reach the distributor before the state of the agent who has let the offer lapse.
func TestRecordNamesAMissedOfferAndNotItsSlot(t *testing.T) {
	p, w, missed := routing.NewPool(), waits(101, sales, 1), free(1, sales)
	w.Exclude, missed.Room = []*que.Exclusion{{Agent: missed.Agent.Bytes(), Until: now.UnixMilli() + 1}}, 0
	p.PutWaiting(w)
	p.PutCandidate(missed)
	p.PutCandidate(free(2, sales))
	pair, _ := p.Next(now)
	if r := pair.Record; r.Candidates != 1 || len(r.Excluded) != 1 || r.Excluded[0].Reason != routing.Reason_PASSED_OVER {
		t.Errorf("%v", r)
	}
}

// BenchmarkNextWithSkills has 10,000 agents with 3 of 100 queues and 5 of 200 skills each, and 100,000 waiting conversations. The first half
// requires a skill that only busy agents have. An operation is everything that the distributor does for one pair: the change that allows it,
// the choice with its record, the updates that follow, and a search that finds nothing.
func BenchmarkNextWithSkills(b *testing.B) {
	// One agent in ten is free, with skills that no conversation of the second half requires either.
	b.Run("an agent becomes free", func(b *testing.B) { benchmarkBacklog(b, false) })
	// The same, and every fifth of the second half is a ticket for which the busy agents have capacity. They are kept for live conversations.
	b.Run("beside tickets", func(b *testing.B) { benchmarkBacklog(b, true) })
	// Nine agents in ten are free, and all waiting conversations require the skill that only the others have. A new one requires two skills.
	b.Run("a conversation arrives", func(b *testing.B) {
		c := newLargeCentre()
		for i := range 100_000 {
			c.wait(i, c.dice.IntN(100), false, "0")
		}
		var idle []routing.Candidate
		for a := range 10_000 {
			if agent := c.agent(a, a%10 > 0, 1, 200); agent.Room > 0 {
				idle = append(idle, agent)
			}
		}
		c.pool.Next(now)
		for i := 0; b.Loop(); i++ {
			at := c.dice.IntN(len(idle))
			c.wait(100_000, int(idle[at].IdleSince), false, c.skills[idle[at].Agent][:2]...)
			pair := c.assign(b, uint64(2*i+2), false)
			again := c.agents[pair.Agent]
			again.Version, again.IdleSince = uint64(2*i+3), int64(10_000+i)
			c.pool.PutCandidate(again)
		}
		c.report(b)
	})
}

func benchmarkBacklog(b *testing.B, tickets bool) {
	c := newLargeCentre()
	for i := range 100_000 {
		if i < 50_000 {
			c.wait(i, c.dice.IntN(100), false, "0")
		} else {
			c.wait(i, c.dice.IntN(100), tickets && i%5 == 0, fmt.Sprint(1+c.dice.IntN(189)))
		}
	}
	var busy []routing.Candidate
	for a := range 10_000 {
		if a%10 == 0 {
			c.agent(a, true, 190, 200)
		} else if agent := c.agent(a, false, 1, 190); agent.Skills["0"] == 0 {
			busy = append(busy, agent)
		}
	}
	for _, ok := c.pool.Next(now); ok; _, ok = c.pool.Next(now) {
	}
	for i := 0; b.Loop(); i++ {
		agent := busy[i%len(busy)]
		agent.Room, agent.Version = 1, uint64(2*i+2)
		c.pool.PutCandidate(agent)
		c.assign(b, agent.Version+1, true)
	}
	c.report(b)
}

// largeCentre is the pool of BenchmarkNextWithSkills.
type largeCentre struct {
	dice   *rand.Rand
	pool   *routing.Pool
	agents map[id.ID]routing.Candidate
	skills map[id.ID][]string

	choosing time.Duration // spent in calls of Next that have returned a pair
}

func (c *largeCentre) report(b *testing.B) {
	b.ReportMetric(float64(c.choosing)/float64(b.N), "choice-ns/op")
}

func newLargeCentre() *largeCentre {
	return &largeCentre{rand.New(rand.NewPCG(1, 1)), routing.NewPool(), map[id.ID]routing.Candidate{}, map[id.ID][]string{}, 0}
}

func queueNumber(n int) id.ID { return stage.ID(uint64(20_000 + n%100)) }

func (c *largeCentre) wait(n, queue int, ticket bool, skills ...string) {
	w := waits(uint64(100_000+n), queueNumber(queue), int64(n))
	w.Rank.Ticket = ticket
	for _, s := range skills {
		w.Rank.Skills = append(w.Rank.Skills, &centre.Requirement{Name: s, Level: 1 + c.dice.Int32N(3)})
	}
	c.pool.PutWaiting(routing.NewWaiting(w.Queue, w.Entry))
}

// agent adds an agent with 5 skills whose numbers are at least low and less than high. One busy agent in seven has the skill 0 among them.
func (c *largeCentre) agent(n int, isFree bool, low, high int) routing.Candidate {
	a := free(uint64(1+n), queueNumber(n), queueNumber(n+1), queueNumber(n+2))
	if a.Skills, a.IdleSince = (centre.Levels{}), int64(n); !isFree {
		if a.Room = 0; n%7 == 0 {
			a.Skills["0"] = 5
		}
	}
	for len(a.Skills) < 5 {
		a.Skills[fmt.Sprint(low+c.dice.IntN(high-low))] = 3 + c.dice.Int32N(3)
	}
	c.agents[a.Agent], c.skills[a.Agent] = a, slices.Sorted(maps.Keys(a.Skills))
	c.pool.PutCandidate(a)
	return a
}

// assign takes the only pair, and makes its agent busy in a version. With again, an equal conversation takes the place of the one that has left.
func (c *largeCentre) assign(b *testing.B, version uint64, again bool) routing.Pair {
	began := time.Now()
	pair, ok := c.pool.Next(now)
	if !ok {
		b.Fatal("no pair")
	}
	c.choosing += time.Since(began)
	if _, ok := c.pool.Next(now); ok {
		b.Fatal("a second pair")
	}
	agent := c.agents[pair.Agent]
	agent.Room, agent.Version = 0, version
	c.pool.Granted(pair.Waiting.Conversation, pair.Agent, version, now)
	c.pool.RemoveWaiting(pair.Waiting.Conversation, 1)
	if again {
		c.pool.PutWaiting(pair.Waiting)
	}
	c.pool.PutCandidate(agent)
	return pair
}
