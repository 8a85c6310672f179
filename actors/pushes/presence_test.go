package pushes_test

import (
	"context"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/internal/threenodes"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
)

// lists makes a gateway list its sessions every 5 s until its node is down.
func lists(n *threenodes.Node, live ...actors.SessionPair) (stop func()) {
	done := make(chan struct{})
	go func() {
		tick := time.NewTicker(5 * time.Second)
		defer tick.Stop()
		for {
			n.Actors.Beat(live)
			select {
			case <-tick.C:
			case <-done:
				return
			}
		}
	}()
	return func() { close(done) }
}

func signIn(n *threenodes.Node, agent int, session id.ID) actors.SessionPair {
	a := threenodes.AgentRef(agent)
	n.Must(a, event.Agent(a.ID), &agt.Command{Body: &agt.Command_Connected{Connected: &agt.Connected{Session: session.Bytes()}}})
	n.Must(a, event.Agent(a.ID), &agt.Command{Body: &agt.Command_SetPresence{SetPresence: &agt.SetPresence{Presence: agt.Presence_ACCEPTING}}})
	return actors.SessionPair{Entity: a, Session: session}
}

func agentOn(t *testing.T, n *threenodes.Node, agent int) *agt.View {
	t.Helper()
	v, err := n.Actors.View(context.Background(), threenodes.AgentRef(agent))
	if err != nil {
		t.Fatal(err)
	}
	return v.(*agt.View)
}

// An agent is connected as long as any gateway lists a session. When the node dies that is the agent's gateway and leads the
// agent's shard, the agent goes offline once, after the timeout and the grace period. An agent with a session at another
// gateway stays connected.
func TestPresenceAcrossNodes(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 9}, func(c *threenodes.Cluster) {
		x, y, z := c.Nodes[0], c.Nodes[1], c.Nodes[2]
		x.Seed(3)
		for i := range 3 {
			leadOn(c, threenodes.AgentRef(i), z)
		}
		session := func(s string) id.ID { return threenodes.Named(s) }
		stop := []func(){
			lists(z, signIn(z, 0, session("zero")), signIn(z, 1, session("one"))), // agent 0 and 1 on z
			lists(x, signIn(x, 1, session("other")), signIn(x, 2, session("two"))),
		}
		time.Sleep(time.Minute)
		for i := range 3 {
			want(t, "connected", agentOn(t, y, i).Connected, true)
		}
		stop[0]()
		z.Kill()
		c.Settle()
		time.Sleep(8 * time.Second)
		want(t, "unproven, but not gone yet", agentOn(t, y, 0).Presence, agt.Presence_ACCEPTING)
		time.Sleep(time.Minute)
		want(t, "its only gateway is dead", agentOn(t, y, 0).Presence, agt.Presence_OFFLINE)
		want(t, "listed by another", agentOn(t, y, 1).Presence, agt.Presence_ACCEPTING)
		want(t, "listed by another", agentOn(t, y, 1).Connected, true)
		want(t, "not concerned", agentOn(t, y, 2).Connected, true)
		gone := 0
		list, err := y.Actors.History(context.Background(), actors.History{Target: threenodes.AgentRef(0), Limit: 1000})
		if err != nil {
			t.Fatal(err)
		}
		for i := range list {
			if list[i].Body.(*agt.Event).GetSessionDisconnected() != nil {
				gone++
			}
		}
		want(t, "told that it is gone", gone, 1)
		stop[1]()
	})
}

// A gateway was paused and listed no sessions, so its agents and customers count as disconnected although their connections
// are open. They are connected again when the gateway lists them.
func TestWhoIsListedAgainIsThereAgain(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 12}, func(c *threenodes.Cluster) {
		x := c.Nodes[0]
		x.Seed(1)
		pair := signIn(x, 0, threenodes.Named("one"))
		stop := lists(x, pair)
		time.Sleep(time.Minute)
		stop()
		time.Sleep(16 * time.Second)
		want(t, "silent", agentOn(t, x, 0).Connected, false)
		defer lists(x, pair)()
		time.Sleep(12 * time.Second)
		want(t, "listed again", agentOn(t, x, 0).Connected, true)
		want(t, "still accepting", agentOn(t, x, 0).Presence, agt.Presence_ACCEPTING)
	})
}

// The leader of the agent's shard learns of an outage that another node has, and the grace begins again 30 s after it.
func TestAnOutageElsewhereExtendsTheGrace(t *testing.T) {
	for name, outage := range map[string]func(c *threenodes.Cluster){
		"a killed gateway": func(c *threenodes.Cluster) { c.Nodes[1].Kill() },
		"refused hellos":   func(c *threenodes.Cluster) { c.Nodes[1].Actors.Beat([]actors.SessionPair{actors.TurnedAway}) },
		"a lost majority": func(c *threenodes.Cluster) {
			c.Nodes[1].Kill()
			c.Nodes[2].Kill()
			time.Sleep(40 * time.Second)
			c.Nodes[1].Start()
			c.Settle()
		},
	} {
		t.Run(name, func(t *testing.T) {
			threenodes.Run(t, threenodes.Options{Seed: 9}, func(c *threenodes.Cluster) {
				x := c.Nodes[0]
				x.Seed(1)
				leadOn(c, threenodes.AgentRef(0), x)
				signIn(c.Nodes[1], 0, threenodes.Named("one"))
				outage(c)
				time.Sleep(55 * time.Second)
				want(t, "after 55 s", agentOn(t, x, 0).Presence, agt.Presence_ACCEPTING)
				time.Sleep(15 * time.Second)
				want(t, "after 70 s", agentOn(t, x, 0).Presence, agt.Presence_OFFLINE)
			})
		})
	}
}
