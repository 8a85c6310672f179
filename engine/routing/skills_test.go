package routing_test

import (
	"fmt"
	"math/rand/v2"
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
// requires a skill that nobody has. One agent in ten is free, but can take none of the others either.
func BenchmarkNextWithSkills(b *testing.B) {
	dice, p := rand.New(rand.NewPCG(1, 1)), routing.NewPool()
	queue := func(n int) id.ID { return stage.ID(uint64(20_000 + n%100)) }
	for i := range 100_000 {
		skill := "0"
		if i >= 50_000 {
			skill = fmt.Sprint(1 + dice.IntN(198))
		}
		p.PutWaiting(requiring(waits(uint64(100_000+i), queue(dice.IntN(100)), int64(i)), &centre.Requirement{Name: skill, Level: 1 + dice.Int32N(3)}))
	}
	var busy []routing.Candidate
	for a := range 10_000 {
		c := free(uint64(1+a), queue(a), queue(a+1), queue(a+2))
		if c.Skills = (centre.Levels{"199": 5}); a%10 > 0 {
			for c.Room = 0; len(c.Skills) < 5; {
				c.Skills[fmt.Sprint(1+dice.IntN(198))] = 3 + dice.Int32N(3)
			}
			busy = append(busy, c)
		}
		p.PutCandidate(c)
	}
	p.Next(now)
	for i := 0; b.Loop(); i++ {
		c := busy[i%len(busy)]
		c.Room, c.Version = 1, uint64(2*i+2)
		p.PutCandidate(c)
		pair, ok := p.Next(now)
		if !ok {
			b.Fatal("no pair")
		}
		c.Room, c.Version = 0, c.Version+1
		p.Granted(pair.Waiting.Conversation, pair.Agent, c.Version, now)
		p.RemoveWaiting(pair.Waiting.Conversation, 1)
		p.PutCandidate(c)
		p.PutWaiting(pair.Waiting)
		if _, ok := p.Next(now); ok {
			b.Fatal("a second pair")
		}
	}
}
