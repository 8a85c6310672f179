package loadtest_test

import (
	"cmp"
	"slices"
	"time"

	"parley/actors"
	"parley/actors/internal/threenodes"
	"parley/engine/msg/agt"
)

// degradations are the faults that leave nodes running, but slow or refusing.
var degradations = []string{"slow disk", "slow CPU", "full disk", "overload", "overload and kill"}

// degrade causes one degradation, ends it, and checks that all conversations go on.
func (s *loadRound) degrade() {
	what := degradations[s.dice.IntN(len(degradations))]
	s.seen[what]++
	n := s.Nodes[s.dice.IntN(len(s.Nodes))]
	d := time.Duration(300+s.dice.IntN(4000)) * time.Millisecond
	switch what {
	case "slow disk":
		n.SlowDisk(d/5, 2*d)
	case "slow CPU":
		n.Starve(d/5, 2*d)
	case "full disk":
		n.FillDisk(2 * d)
	case "overload":
		s.overload(n, func(*threenodes.Node) {})
	case "overload and kill":
		s.overload(n, func(leader *threenodes.Node) { s.away(d, (*threenodes.Node).Kill, leader) })
	}
	s.checkProgress(what)
}

// progressWithin is the time after a fault in which each conversation must go on. It includes a customer's pause of 3 s, and a
// command's deadline of 5 s.
const progressWithin = 10 * time.Second

// checkProgress waits until each customer who has more to say has had another message acknowledged.
func (s *loadRound) checkProgress(fault string) {
	before := map[*customer]int64{}
	for _, c := range s.people {
		before[c] = c.sent.Load()
	}
	s.Eventually("every conversation goes on after "+fault, progressWithin, func() bool {
		return !slices.ContainsFunc(s.people, func(c *customer) bool { return c.sent.Load() == before[c] && before[c] < lines })
	})
}

// overload sends an agent's entity more commands than may wait for it, and calls meanwhile with its leader. Each must be answered.
func (s *loadRound) overload(through *threenodes.Node, meanwhile func(leader *threenodes.Node)) {
	s.Settle()
	agent := s.agents[s.dice.IntN(agents)]
	flood := newClient(s, "x", s.dice.IntN(1e7), agent.who)
	leader := cmp.Or(s.LeaderOf(agent.self), through)
	var answers []chan actors.Answer
	for range 1500 {
		accepting := &agt.Command{Body: &agt.Command_SetPresence{SetPresence: &agt.SetPresence{Presence: agt.Presence_ACCEPTING}}}
		answers = append(answers, through.Begin(agent.self, agent.who, flood.key(), accepting))
	}
	pass(time.Millisecond)
	meanwhile(leader)
	late := time.After(progressWithin)
	for _, answer := range answers {
		select {
		case a := <-answer:
			if a.Err == actors.ErrBusy {
				s.seen["refused as busy"]++
			} else if a.Err != nil && !threenodes.Again(a.Err) {
				s.T.Errorf("in an overload: %v", a.Err)
			}
		case <-late:
			s.T.Fatal("a command of an overload has no answer")
		}
	}
}
