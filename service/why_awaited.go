package service

import (
	"bytes"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/routing"
	"parley/gateway/protocol"
	"parley/service/wire"
)

// awaitedAgents finds the member for whom a conversation waits although others may be free: the customer's last agent, or one with a better rank.
type awaitedAgents struct {
	view   *conv.View
	config *centre.Config
	now    int64

	lastAccepts bool
	freeRank    int   // best rank of the free members; 0 = none is free
	offered     id.ID // the best-ranked member who has capacity beside an open offer
	offeredRank int
}

// add considers a member who has the required skills. reason is the member's obstacle.
func (w *awaitedAgents) add(c *routing.Candidate, reason routing.Reason) {
	i := slices.IndexFunc(c.Queues, func(q routing.Membership) bool { return bytes.Equal(w.view.Queue, q.Queue[:]) })
	if i < 0 || !c.Connected || !c.Accepting {
		return
	}
	w.lastAccepts = w.lastAccepts || bytes.Equal(w.view.Rank.GetWait().GetLastAgent(), c.Agent[:])
	switch q := c.Queues[i]; {
	case reason == routing.Reason_REASON_UNSET:
		if w.freeRank == 0 || q.Rank < w.freeRank {
			w.freeRank = q.Rank
		}
	case min(c.RoomAfterOffer, q.Room) > 0 && (w.offered.IsZero() || q.Rank < w.offeredRank):
		w.offered, w.offeredRank = c.Agent, q.Rank
	}
}

// explain sets for whom the conversation waits, and reports whether there is such an agent.
func (w *awaitedAgents) explain(ok *protocol.WhyOK) bool {
	switch wait := w.view.Rank.GetWait(); {
	case w.lastAccepts && w.now < wait.GetLastAgentUntil():
		ok.Waits, ok.WaitsFor, ok.Until = "last_agent", new(wire.Named(id.FromBytes(wait.LastAgent), w.config)), wait.LastAgentUntil
	case !w.offered.IsZero() && w.offeredRank < w.freeRank && w.now < wait.GetRankUntil():
		ok.Waits, ok.WaitsFor, ok.Until = "better_rank", new(wire.Named(w.offered, w.config)), wait.RankUntil
	}
	return ok.WaitsFor != nil
}
