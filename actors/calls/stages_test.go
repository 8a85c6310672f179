package calls_test

import (
	"maps"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/internal/networks"
	"parley/actors/internal/threenodes"
	"parley/actors/stages"
	"parley/cluster/link/linktest"
	"parley/cluster/memnet"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

type spent = map[stages.Stage]time.Duration

func startTimer() *stages.Timer {
	timer := new(stages.Timer)
	timer.Start(time.Now, stages.Service, time.Now())
	return timer
}

// checkStages compares the stages that took any time, rounded to unit, and returns the route.
func checkStages(t *testing.T, timer *stages.Timer, unit time.Duration, want spent) stages.Route {
	t.Helper()
	times, _, _ := timer.Stop()
	got := spent{}
	for stage, d := range times.All() {
		if d = d.Round(unit); d != 0 {
			got[stage] = d
		}
	}
	if !maps.Equal(got, want) {
		t.Errorf("stages %v, want %v", maps.Collect(times.All()), want)
	}
	return times.Route
}

func TestStagesAcrossNodes(t *testing.T) {
	const roundTrip = 20 * time.Millisecond
	threenodes.Run(t, threenodes.Options{Seed: 2, Shape: memnet.Shape{Delay: roundTrip / 2}}, func(c *threenodes.Cluster) {
		t, x, y := c.T, c.Nodes[0], c.Nodes[1]
		x.Seed(1)
		talk, contact := x.Starts(1), threenodes.ContactRef(1)
		leadOn(c, talk, y)
		time.Sleep(time.Second)
		ask := func(n *threenodes.Node, target id.Ref, body event.Message) *stages.Timer {
			timer, done := startTimer(), make(chan actors.Answer, 1)
			n.Actors.Ask(actors.Ask{Target: target, By: event.Customer(contact.ID), Key: c.Key(), Body: body, Timer: timer, Done: func(a actors.Answer) { done <- a }})
			if a := <-done; a.Err != nil || a.Refusal != nil {
				t.Fatal(a.Err, a.Refusal)
			}
			return timer
		}
		post := &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "hello"}}}
		shard, _ := x.Actors.Config().Shard(talk, c.Shards())
		remote := spent{stages.Link: roundTrip, stages.Commit: roundTrip}
		if r := checkStages(t, ask(x, talk, post), roundTrip, remote); r != (stages.Route{Entity: talk, Shard: shard, Leader: y.ID}) {
			t.Errorf("through another node: %+v", r)
		}
		if r := checkStages(t, ask(y, talk, post), roundTrip, spent{stages.Commit: roundTrip}); r != (stages.Route{Entity: talk, Shard: shard, Local: true}) {
			t.Errorf("at the leader: %+v", r)
		}

		read := startTimer()
		if _, err := x.Actors.View(stages.NewContext(t.Context(), read), talk); err != nil {
			t.Fatal(err)
		}
		checkStages(t, read, roundTrip, remote)

		contact = threenodes.ContactRef(2)
		if start, _, _ := ask(x, contact, c.StartCommand(2, "hello")).Stop(); start.Spent[stages.Effect] < roundTrip {
			t.Errorf("a start has not waited for its conversation: %v", maps.Collect(start.All()))
		}
	})
}

func TestStagesOfCallsThatTimeOut(t *testing.T) {
	networks.InMemory(t, func(t *testing.T, net linktest.Net) {
		leaders := map[uint16]id.ID{1: nodeID(2), 2: {}}
		a, b := join(t, net, 1, "", leaders, nil), join(t, net, 2, "", leaders, nil)
		connect(a, b)
		r := request("stuck", id.ID{})
		r.Within, r.Timer = 5*time.Second, startTimer()
		answer := a.ask(r)
		b.serves("stuck").Timer.Enter(stages.Commit)
		<-answer
		if route := checkStages(t, r.Timer, time.Second, spent{stages.Commit: 4 * time.Second, stages.Link: time.Second}); route.Leader != b.id {
			t.Errorf("with a leader: %+v", route)
		}

		r.Shard, r.Timer = 2, startTimer()
		<-a.ask(r)
		if route := checkStages(t, r.Timer, time.Second, spent{stages.Election: r.Within}); route != (stages.Route{Entity: r.Target, Shard: 2}) {
			t.Errorf("without a leader: %+v", route)
		}
	})
}
