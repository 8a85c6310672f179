package actornode_test

import (
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
)

// Conversations of a pull-only queue are not offered. An agent picks one, and the others are offered as soon as the setting is
// turned off.
func TestPullOnlyQueue(t *testing.T) {
	centreBubble(t, 2, func(s *testCentre) {
		pullOnly := func(only bool) {
			s.org(&cfg.Command{Given: []string{"pull_only"}, Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{
				Id: s.queue.Bytes(), Name: "support", Pool: s.pool.Bytes(), PullOnly: only}}})
		}
		pullOnly(true)
		s.accepting(0)
		s.accepting(1)
		stop := s.beat(pair(id.Agent, agentID(0), key(9000)), pair(id.Agent, agentID(1), key(9001)))
		defer stop()
		picked, rest := s.begin(1), s.begin(2)
		synctest.Sleep(30 * time.Second)
		want(t, "route of the first", s.talk(picked).Route, conv.Route_QUEUED)
		want(t, "route of the second", s.talk(rest).Route, conv.Route_QUEUED)

		s.must(picked, event.Agent(agentID(1)), &conv.Command{Body: &conv.Command_Assign{Assign: &conv.Assign{Agent: agentID(1).Bytes()}}})
		want(t, "owner of the picked one", id.FromBytes(s.talk(picked).Agent), agentID(1))
		want(t, "route of the second", s.talk(rest).Route, conv.Route_QUEUED)

		pullOnly(false)
		s.eventually("the second is offered", time.Second, func() bool { return s.talk(rest).Route == conv.Route_OFFERED })
	})
}

// Conversations of an inbox without automatic assignment wait until an agent picks them. Those of other inboxes in the same queue are
// offered (F57).
func TestPullOnlyInbox(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		inbox := func(only bool) {
			s.org(&cfg.Command{Given: []string{"pull_only"}, Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{
				Id: s.inbox.Bytes(), Name: "site", Style: centre.Style_LIVE_RETURN, Queue: s.queue.Bytes(), Anonymous: true, PullOnly: only}}})
		}
		inbox(true)
		s.accepting(0)
		defer s.beat(pair(id.Agent, agentID(0), key(9000)))()
		picked := s.begin(1)
		synctest.Sleep(30 * time.Second)
		want(t, "route", s.talk(picked).Route, conv.Route_QUEUED)
		inbox(false)
		other := s.begin(2)
		s.eventually("the next one is offered", time.Second, func() bool { return s.talk(other).Route == conv.Route_OFFERED })
		want(t, "route of the first", s.talk(picked).Route, conv.Route_QUEUED)
		s.must(picked, event.Agent(agentID(0)), &conv.Command{Body: &conv.Command_Assign{Assign: &conv.Assign{Agent: agentID(0).Bytes()}}})
		want(t, "owner", id.FromBytes(s.talk(picked).Agent), agentID(0))
	})
}
