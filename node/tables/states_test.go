package tables

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"

	"parley/actors"
	"parley/engine/audit"
	"parley/engine/event"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
)

// longHistory is a node at which each agent has so many states that only three agents fit into an answer.
type longHistory struct {
	*gatewaytest.Node
	answered, refused atomic.Int32 // agents, and queries
}

func (h *longHistory) Query(ctx context.Context, q actors.Query) []event.Message {
	asked, ofStates := q.For(nil).(*audit.StatesQuery)
	if !ofStates {
		return h.Node.Query(ctx, q)
	}
	answer := &audit.States{}
	for n, agent := range asked.Agents {
		one := &audit.AgentStates{Agent: agent}
		for at := range int64(audit.MaxStates * 3 / 10) {
			// They are offline, and so have no rows.
			one.States = append(one.States, &audit.State{At: at, Reason: fmt.Sprint(at % 2)})
		}
		answer.Agents = append(answer.Agents, one)
		if n == 3 {
			h.refused.Add(1)
			return []event.Message{answer}
		}
	}
	h.answered.Add(int32(len(asked.Agents)))
	for shard := q.FirstShard; shard < h.Shards(); shard++ {
		answer.Shards = append(answer.Shards, uint32(shard))
	}
	return []event.Message{answer}
}

func TestOnlyTheFirstPageAsksForTooManyStates(t *testing.T) {
	withRig(t, "csv", func(r *rig) {
		const added = 24
		for n := range added {
			agent := gatewaytest.People()[0]
			agent.Id, agent.Login = id.ID{1: 7, 15: byte(n)}.Bytes(), fmt.Sprint("agent", n)
			r.node.Put(agent)
		}
		history := &longHistory{Node: r.node.Node}
		r.node.App = r.node.NewApp(history)
		r.write()
		agents := int32(len(r.node.Config().Agents))
		if answered, refused := history.answered.Load(), history.refused.Load(); answered != agents || refused != 2 {
			r.t.Errorf("the states of %d of %d agents were read, and %d queries in vain", answered, agents, refused)
		}
	})
}
