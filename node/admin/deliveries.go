package main

import (
	"context"
	"encoding/json"

	"parley/cluster/feed"
	"parley/engine/id"
)

// questionDeliveries asks the leader of a shard about failed deliveries.
const questionDeliveries = "deliveries"

// deliveriesRequest names an entity, and the consumer whose deliveries are released. Without a consumer, they are only
// listed.
type deliveriesRequest struct {
	Shard   uint16 `json:"shard"`
	Entity  id.Ref `json:"entity"`
	Release string `json:"release,omitempty"`
}

type deliveriesAnswer struct {
	Held     []feed.Held `json:"held"`
	Released bool        `json:"released"`
}

// deliveries asks the leader of the shard, which may be this node.
func (n *node) deliveries(ctx context.Context, o deliveriesRequest) (a deliveriesAnswer, err error) {
	if n.peers == nil || n.replicas.Term(o.Shard) != 0 {
		return n.deliveriesHere(o), nil
	}
	body, err := json.Marshal(o)
	if err != nil {
		return a, err
	}
	leader, _ := n.peers.calls.Leader(o.Shard)
	if body, err = n.peers.requests.Ask(ctx, leader, questionDeliveries, body); err != nil {
		return a, err
	}
	return a, json.Unmarshal(body, &a)
}

func (n *node) deliveriesHere(o deliveriesRequest) (a deliveriesAnswer) {
	if o.Release != "" {
		a.Released = n.feed.Release(o.Shard, o.Entity, o.Release)
	}
	a.Held = n.feed.Held(o.Shard, o.Entity)
	return a
}

func (n *node) answerDeliveries(_ id.ID, body []byte) ([]byte, error) {
	var o deliveriesRequest
	if err := json.Unmarshal(body, &o); err != nil {
		return nil, err
	}
	return json.Marshal(n.deliveriesHere(o))
}
