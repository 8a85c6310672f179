package calls_test

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/internal/threenodes"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

// leadOn makes a node the leader of an entity's shard.
func leadOn(c *threenodes.Cluster, r id.Ref, n *threenodes.Node) {
	shard, _ := c.Nodes[0].Actors.Config().Shard(r, c.Shards())
	c.Lead(shard, n)
}

// Contact, conversation, queue and agent are each led by another node. Commands are sent from all three nodes.
func TestConversationAcrossNodes(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 2}, func(c *threenodes.Cluster) {
		x, y, z := c.Nodes[0], c.Nodes[1], c.Nodes[2]
		c.Lead(0, y)
		x.Seed(2)
		if v := x.Actors.Config().Version; v != 6 {
			t.Errorf("what was just configured is known as version %d", v)
		}
		leadOn(c, threenodes.ContactRef(1), x)
		leadOn(c, threenodes.Queue, y)
		leadOn(c, threenodes.AgentRef(0), z)
		talk := y.Starts(1)
		leadOn(c, talk, z)
		if got := x.Conversation(talk).Route; got != conv.Route_QUEUED {
			t.Fatal(got)
		}
		x.Accepts(0)
		c.Eventually("offered", 2*time.Second, func() bool { return x.Conversation(talk).Route == conv.Route_OFFERED })
		agent := event.Agent(threenodes.AgentRef(0).ID)
		y.Must(talk, agent, &conv.Command{Body: &conv.Command_Accept{Accept: &conv.Accept{R: x.Conversation(talk).R}}})
		x.Must(talk, agent, &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "good day"}}})
		z.Must(talk, agent, &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}})
		c.Eventually("left the queue", 2*time.Second, func() bool {
			v, err := x.Actors.View(context.Background(), threenodes.Queue)
			return err == nil && v.(*que.Digest).Waiting == 0 && v.(*que.Digest).Assigned == 1
		})
		found(t, c, talk)
	})
}

// found reads the conversation by its number, and its history, on each node.
func found(t *testing.T, c *threenodes.Cluster, talk id.Ref) {
	t.Helper()
	var first string
	for _, n := range c.Nodes {
		r, err := n.Actors.Find(context.Background(), n.Conversation(talk).Number)
		if err != nil || r != talk {
			t.Errorf("node %d found %v: %v", n.Index, r, err)
		}
		list, err := n.Actors.History(context.Background(), actors.History{Target: talk, Limit: 1000})
		if err != nil {
			t.Fatal(err)
		}
		all := written(list)
		first = cmp.Or(first, all)
		if all != first || !strings.Contains(all, "good day") {
			t.Errorf("node %d read\n%s\nthe first\n%s", n.Index, all, first)
		}
		if ok, err := n.Actors.RetryEffect(context.Background(), talk, 1); ok || err != nil {
			t.Errorf("retry of an effect that is not parked: %v %v", ok, err)
		}
		if ok, err := n.Actors.Release(context.Background(), talk); ok || err != nil {
			t.Errorf("let out of no quarantine: %v %v", ok, err)
		}
		s, err := n.Actors.EntityStatus(context.Background(), talk)
		if err != nil || s.Entity != talk.String() || s.Version == 0 || len(s.Events) == 0 || s.Events[len(s.Events)-1].Seq != s.Version {
			t.Errorf("stands %+v, %v", s, err)
		}
		if _, err := n.Actors.View(context.Background(), id.Ref{Kind: id.Conversation, ID: threenodes.Named("nobody")}); !errors.Is(err, entity.ErrUnknownEntity) {
			t.Errorf("view of nobody: %v", err)
		}
	}
}

// written is a log as text.
func written(list []event.Event) string {
	var b strings.Builder
	for i := range list {
		data, err := event.Encode(&list[i])
		if err != nil {
			return err.Error()
		}
		b.Write(data)
		b.WriteByte('\n')
	}
	return b.String()
}

// A node that has just started has no configuration yet. Commands wait until it has read it, because without it no agent and
// no inbox is known.
func TestNothingIsDecidedWithoutTheConfiguration(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 12}, func(c *threenodes.Cluster) {
		c.Nodes[0].Seed(1)
		for range 5 {
			for _, n := range c.Nodes {
				n.Kill()
			}
			for _, n := range c.Nodes {
				n.Start()
			}
			comes := &agt.Command{Body: &agt.Command_Connected{Connected: &agt.Connected{Session: threenodes.AgentSession(0).Bytes()}}}
			answered := map[int]bool{} // by the node's index
			c.Eventually("every node answered", time.Minute, func() bool {
				for _, n := range c.Nodes {
					switch a := n.Ask(threenodes.AgentRef(0), event.Agent(threenodes.AgentRef(0).ID), comes); {
					case a.Refusal != nil:
						t.Fatalf("node %d refused: %v", n.Index, a.Refusal)
					case a.Err == nil:
						answered[n.Index] = true
					}
				}
				return len(answered) == len(c.Nodes)
			})
		}
	})
}
