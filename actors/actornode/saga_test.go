package actornode_test

import (
	"math/rand/v2"
	"testing"
	"testing/synctest"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// Agents accept and resolve the conversations of many customers while the disk is slow and the power fails repeatedly. No
// agent exceeds the limit, no conversation is stuck, and no reservation is left over.
func TestCentreOverKills(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const agents, customers = 2, 12
		s := &testCentre{rig: &rig{t: t, fs: newFS(), opts: realKinds, jopt: slowCommit}, queue: named("queue"), inbox: named("inbox"), pool: named("pool")}
		s.start()
		defer func() { s.stop() }()
		s.seed(agents)
		var pairs []actors.SessionPair
		for n := range agents {
			s.accepting(n)
			pairs = append(pairs, pair(id.Agent, agentID(n), key(9000+n)))
		}
		rng := rand.New(rand.NewPCG(8, 9))
		var talks []id.Ref
		for n := range customers {
			talks = append(talks, s.begin(n))
			pairs = append(pairs, pair(id.Conversation, talks[n].ID, key(5000+n)))
		}
		kills := 0
		for turn := range 400 {
			open := s.serve(talks, rng)
			if open == 0 {
				break
			}
			if turn%3 == 1 && kills < 3 {
				kills++
				s.kill()
			}
			if turn%50 == 0 {
				s.node.Beat(pairs)
			}
			time.Sleep(time.Duration(5+rng.IntN(60)) * time.Millisecond)
		}
		time.Sleep(2 * time.Second)
		for _, c := range talks {
			want(t, "status", s.talk(c).Status, conv.Status_RESOLVED)
		}
		for n := range agents {
			want(t, "workload", s.agent(n).Workload, 0)
		}
		want(t, "unfinished effects", s.metric("parley_effects"), 0)
		want(t, "kills", kills, 3)
	})
}

// serve does one step for each conversation and returns how many are not resolved yet.
func (s *testCentre) serve(talks []id.Ref, rng *rand.Rand) (open int) {
	for n := 0; ; n++ {
		v, err := s.node.View(s.t.Context(), id.Ref{Kind: id.Agent, ID: agentID(n)})
		if err != nil {
			break
		}
		if w := v.(interface{ GetWorkload() int32 }).GetWorkload(); w > 4 {
			s.t.Fatalf("agent %d holds %d", n, w)
		}
	}
	for _, c := range talks {
		v := s.talk(c)
		if v.Status != conv.Status_RESOLVED {
			open++
		}
		if rng.IntN(3) > 0 {
			continue
		}
		switch v.Route {
		case conv.Route_OFFERED:
			s.send(c, event.Agent(id.FromBytes(v.OfferedTo)), &conv.Command{Body: &conv.Command_Accept{Accept: &conv.Accept{R: v.R}}})
		case conv.Route_ASSIGNED:
			s.send(c, event.Agent(id.FromBytes(v.Agent)), &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}})
		}
	}
	return open
}

// send sends a command without waiting for the answer.
func (s *testCentre) send(c id.Ref, by event.Author, body event.Message) {
	s.node.Ask(actors.Ask{Target: c, By: by, Body: body, Done: func(actors.Answer) {}})
}
