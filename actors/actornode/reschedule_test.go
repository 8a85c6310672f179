package actornode_test

import (
	"testing"
	"time"

	"parley/actors"
	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/rules"
)

// delayBatches makes the log refuse the batches of an entity for a while, as it does when it has no room.
func (s *testCentre) delayBatches(of id.Ref, delay time.Duration) {
	until := time.Now().Add(delay)
	s.proxy.set(func(p journal.Proposal, pass func(journal.Proposal) error) error {
		if p.Batch.Entity == of && time.Now().Before(until) {
			return journal.ErrBusy
		}
		return pass(p)
	})
}

func TestADecisionThatASettingOvertakesGetsTheNewTarget(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		promise := func(limit time.Duration, create bool) {
			policy := &rules.Rule{
				Id: named("policy").Bytes(), Name: "All", On: rules.Trigger_POLICY, ResolveMs: limit.Milliseconds(),
			}
			s.org(&cfg.Command{Body: &cfg.Command_PutRule{PutRule: policy}, Create: create})
		}
		talk := s.begin(1)
		promise(time.Hour, true)
		time.Sleep(time.Second)

		s.delayBatches(talk, 3*time.Second)
		post := &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "Any news?"}}}
		s.node.Ask(actors.Ask{
			Target: talk, By: event.Customer(ref(id.Contact, 1).ID), Body: post, Done: func(actors.Answer) {},
		})
		time.Sleep(100 * time.Millisecond)
		promise(time.Minute, false)
		time.Sleep(4 * time.Second)

		v := s.talk(talk)
		if got := v.Targets.GetResolution().GetDue() - v.StartedAt; got != time.Minute.Milliseconds() {
			s.t.Errorf("the resolution is due %d ms after the start", got)
		}
	})
}
