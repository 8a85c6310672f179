package actornode

import (
	"errors"
	"time"

	"parley/actors"
	"parley/actors/calls/wire"
	"parley/actors/entityactor"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/routing"
)

// arrived stores the result of another node's read in r.
func (n *Node) arrived(r *entityactor.Read, target id.Ref, from actors.Response) actors.Answer {
	r.Seq = from.Seq
	switch r.Kind {
	case actors.View:
		v := n.emptyView(target.Kind)
		if v == nil || v.UnmarshalVT(from.Body) != nil {
			return actors.Answer{Err: actors.ErrInternal}
		}
		return actors.Answer{Reply: v}
	case actors.Candidate:
		c, err := readCandidate(from.Body)
		if err != nil {
			return actors.Answer{Err: actors.ErrInternal}
		}
		r.Candidate = c
	case actors.Configuration:
		r.Piece = from.Body
	}
	return actors.Answer{}
}

// emptyView returns an empty view for decoding, or nil if the kind has no views.
func (n *Node) emptyView(k id.Kind) event.Message {
	if t := n.types[k]; t != nil && t.EmptyView != nil {
		return t.EmptyView()
	}
	return nil
}

var errBroken = errors.New("actors: bytes from another node that this program cannot read")

func encodeCandidate(c routing.Candidate) []byte {
	w := wire.Candidate{Agent: c.Agent.Bytes(), Connected: c.Connected, Accepting: c.Accepting, Room: int64(c.Room), TicketRoom: int64(c.TicketRoom), IdleSince: c.IdleSince, Version: c.Version, Config: c.Config}
	w.WrappingUp = c.WrappingUp
	w.RoomAfterOffer = int64(c.RoomAfterOffer)
	for _, p := range c.Queues {
		w.Places = append(w.Places, &wire.Place{Queue: p.Queue.Bytes(), Rank: int64(p.Rank), Room: int64(p.Room), Load: int64(p.Load), TicketLoad: int64(p.TicketLoad)})
	}
	data, _ := w.MarshalVT() // encoding cannot fail
	return data
}

func readCandidate(data []byte) (routing.Candidate, error) {
	var w wire.Candidate
	if err := w.UnmarshalVT(data); err != nil {
		return routing.Candidate{}, errBroken
	}
	c := routing.Candidate{Agent: id.FromBytes(w.Agent), Connected: w.Connected, Accepting: w.Accepting, Room: int(w.Room), TicketRoom: int(w.TicketRoom), IdleSince: w.IdleSince, Version: w.Version, Config: w.Config}
	c.WrappingUp = w.WrappingUp
	c.RoomAfterOffer = int(w.RoomAfterOffer)
	for _, p := range w.Places {
		c.Queues = append(c.Queues, routing.Membership{Queue: id.FromBytes(p.Queue), Rank: int(p.Rank), Room: int(p.Room), Load: int(p.Load), TicketLoad: int(p.TicketLoad)})
	}
	return c, nil
}

// newsWait is how long the state of an agent may take to arrive at another node.
const newsWait = 2 * time.Second

// sendCandidateToPools sends an agent's state to the distributor of each pool that the agent serves.
func (n *Node) sendCandidateToPools(c routing.Candidate) {
	cfg := n.Config()
	told := map[id.ID]bool{}
	for _, q := range c.Queues {
		pool := cfg.PoolOf(q.Queue)
		if told[pool] || pool.IsZero() {
			continue
		}
		told[pool] = true
		shard := id.ShardOf(id.Pool, pool, n.Shards())
		if l := n.shards[shard].Load(); l != nil {
			l.AgentChanged(pool, c)
		} else if n.options.Calls != nil {
			n.options.Calls.Call(actors.Request{Kind: actors.News, Shard: shard, Target: id.Ref{Kind: id.Pool, ID: pool}, Inner: true, Body: encodeCandidate(c), Within: newsWait})
		}
	}
}
