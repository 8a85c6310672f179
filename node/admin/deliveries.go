package admin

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
func (s *Server) deliveries(ctx context.Context, o deliveriesRequest) (a deliveriesAnswer, err error) {
	if s.opts.Cluster == nil || s.opts.Replicas.Term(o.Shard) != 0 {
		return s.deliveriesHere(o), nil
	}
	body, err := json.Marshal(o)
	if err != nil {
		return a, err
	}
	leader, _ := s.opts.Cluster.Leader(o.Shard)
	if body, err = s.opts.Cluster.Requests.Ask(ctx, leader, questionDeliveries, body); err != nil {
		return a, err
	}
	return a, json.Unmarshal(body, &a)
}

func (s *Server) deliveriesHere(o deliveriesRequest) (a deliveriesAnswer) {
	if o.Release != "" {
		a.Released = s.opts.Core.Feed.Release(o.Shard, o.Entity, o.Release)
	}
	a.Held = s.opts.Core.Feed.Held(o.Shard, o.Entity)
	return a
}

func (s *Server) answerDeliveries(_ id.ID, body []byte) ([]byte, error) {
	var o deliveriesRequest
	if err := json.Unmarshal(body, &o); err != nil {
		return nil, err
	}
	return json.Marshal(s.deliveriesHere(o))
}
