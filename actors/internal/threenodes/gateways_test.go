package threenodes_test

import (
	"bytes"
	"context"
	"sync"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/internal/threenodes"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/hub"
)

// screen is a session that keeps its pushes.
type screen struct {
	sync.Mutex
	who    event.Author
	pushes []byte
}

func (s *screen) Event(*hub.Follow, uint64, []byte) {}
func (s *screen) Changed(*hub.Follow)               {}
func (s *screen) Gone(*hub.Follow)                  {}
func (s *screen) Author() event.Author              { return s.who }

func (s *screen) Behind(f *hub.Follow) {
	go func() { _ = f.Fill(context.Background(), func([]byte) error { return nil }) }()
}

func (s *screen) Push(_ *hub.Follow, frame []byte) {
	s.Lock()
	defer s.Unlock()
	s.pushes = append(s.pushes, frame...)
}

// count returns how often the pushes since the last call contain a text.
func (s *screen) count(text string) int {
	time.Sleep(100 * time.Millisecond)
	s.Lock()
	defer s.Unlock()
	defer func() { s.pushes = nil }()
	return bytes.Count(s.pushes, []byte(text))
}

// gateways is a centre with a hub on each node. Its customers are at the first node, and the agent who accepts
// conversations is at the second.
type gateways struct {
	*threenodes.Cluster
	hubs     []*hub.Hub
	agent    event.Author
	contacts int
}

// chat is an accepted conversation.
type chat struct {
	id.Ref
	customer            event.Author
	ofCustomer, ofAgent *hub.Follow
}

func withGateways(t *testing.T, play func(g *gateways)) {
	threenodes.Run(t, threenodes.Options{}, func(c *threenodes.Cluster) {
		shareShards(c)
		c.Nodes[0].Seed(2)
		g := &gateways{Cluster: c, agent: event.Agent(threenodes.AgentRef(0).ID)}
		for _, n := range c.Nodes {
			h := hub.New(hub.Options{Backend: n.Actors, Now: time.Now, Workers: 2})
			defer h.Close()
			g.hubs = append(g.hubs, h)
		}
		c.Nodes[1].Accepts(0)
		connected, disconnect := context.WithCancel(context.Background())
		defer disconnect()
		go g.keepAgentConnected(connected)
		play(g)
	})
}

func (g *gateways) keepAgentConnected(ctx context.Context) {
	node := g.Nodes[1].Actors
	for ctx.Err() == nil {
		node.Beat([]actors.SessionPair{{Entity: threenodes.AgentRef(0), Session: threenodes.AgentSession(0)}})
		select {
		case <-ctx.Done():
		case <-time.After(5 * time.Second):
		}
	}
}

// route starts a conversation, and lets the agent accept it.
func (g *gateways) route() chat {
	g.contacts++
	c := chat{Ref: g.Nodes[0].Starts(g.contacts), customer: event.Customer(threenodes.ContactRef(g.contacts).ID)}
	c.ofCustomer = g.hubs[0].Follow(c.ID, false, hub.Cursor{}, &screen{who: c.customer})
	g.Eventually("the offer", time.Second, func() bool { return !c.ofCustomer.Offer().R.IsZero() })
	c.ofAgent = g.hubs[1].Follow(c.ID, true, hub.Cursor{Last: c.ofCustomer.View().Seq}, &screen{who: g.agent})
	accept := &conv.Accept{R: c.ofCustomer.Offer().R.Bytes()}
	g.Nodes[1].Must(c.Ref, g.agent, &conv.Command{Body: &conv.Command_Accept{Accept: accept}})
	time.Sleep(20 * time.Millisecond)
	return c
}

// The gateway of an owner tells nobody what the page shows, until a colleague follows the conversation on any node.
func TestViewingReachesAColleagueOnAnotherNode(t *testing.T) {
	const viewing = `"ev":"viewing"`
	withGateways(t, func(g *gateways) {
		c, session := g.route(), threenodes.AgentSession(0)
		colleague := &screen{who: event.Agent(threenodes.AgentRef(1).ID)}
		c.ofAgent.Viewing(true, session)
		g.hubs[2].Follow(c.ID, true, hub.Cursor{}, colleague)
		time.Sleep(time.Second)
		c.ofAgent.Close()
		if n := colleague.count(viewing); n != 2 {
			g.T.Errorf("the colleague was told %d times that the owner came or left", n)
		}

		time.Sleep(time.Second) // the owner's node subscribes again, after the colleague's node has announced itself
		c.ofAgent = g.hubs[1].Follow(c.ID, true, hub.Cursor{}, &screen{who: g.agent})
		colleague.count(viewing)
		c.ofAgent.Viewing(true, session)
		if n := colleague.count(viewing); n != 1 {
			g.T.Errorf("the colleague was told %d times that the owner is back", n)
		}
	})
}

// A leader delays the writing of marks, so those who follow the conversation send them to the next one.
func TestMarksSurviveTheirLeader(t *testing.T) {
	for name, depose := range map[string]func(g *gateways, shard uint16){
		"killed":      func(g *gateways, _ uint16) { g.Nodes[2].Kill() },
		"handed over": func(g *gateways, shard uint16) { g.Lead(shard, g.Nodes[0]) },
	} {
		t.Run(name, func(t *testing.T) {
			withGateways(t, func(g *gateways) {
				c := g.route()
				shard := id.ShardOf(c.Kind, c.ID, g.Shards())
				g.Lead(shard, g.Nodes[2])
				time.Sleep(time.Second)
				seen := c.ofAgent.View().Seq
				g.Nodes[1].Actors.Mark(c.ID, actors.Volatile{By: g.agent, Kind: actors.KindMarks, Delivered: seen, Seen: seen})
				time.Sleep(time.Second)
				depose(g, shard)
				time.Sleep(3 * time.Second)
				if marks := g.Nodes[0].Conversation(c.Ref).Marks; marks.GetOf()[g.agent.ID.String()].GetSeen() != seen {
					g.T.Errorf("the agent has seen %d, and the new leader has %v", seen, marks)
				}
			})
		})
	}
}
