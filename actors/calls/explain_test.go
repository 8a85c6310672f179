package calls_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"parley/actors/actornode"
	"parley/actors/internal/threenodes"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/engine/org"
	"parley/engine/routing"

	"google.golang.org/protobuf/proto"
)

// The asker, the distributor and the agent are on three nodes. The distributor knows the agent's skills although they are not sent.
func TestExplainAcrossNodes(t *testing.T) {
	var version atomic.Uint32
	version.Store(3)
	before := func(_ *threenodes.Node, o *actornode.Options) { o.ClusterVersion = version.Load }
	threenodes.Run(t, threenodes.Options{Seed: 2, Before: before}, func(c *threenodes.Cluster) {
		x, y, z := c.Nodes[0], c.Nodes[1], c.Nodes[2]
		x.Seed(1)
		leadOn(c, threenodes.Queue, y)
		leadOn(c, threenodes.AgentRef(0), z)
		x.Accepts(0)
		w := routing.NewWaiting(threenodes.Queue.ID, &que.Entry{Rank: &conv.Rank{Skills: []*centre.Requirement{{Name: "German"}}}})
		if _, err := x.Actors.Explain(context.Background(), w); !errors.Is(err, entity.ErrClusterVersion) {
			t.Errorf("a node that may be older was asked: %v", err)
		}
		version.Store(4)
		expect := func(want routing.Explanation_Cause) {
			c.Eventually(want.String(), 2*time.Second, func() bool {
				e, err := x.Actors.Explain(context.Background(), w)
				return err == nil && e.Cause == want
			})
		}
		expect(routing.Explanation_NOBODY_ACCEPTS)
		agent := proto.CloneOf(x.Actors.Config().Agent(threenodes.AgentRef(0).ID))
		agent.Skills = []*centre.Skill{{Name: "German", Level: 1}}
		x.Must(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: agent}})
		expect(routing.Explanation_ITS_TURN)
	})
}
