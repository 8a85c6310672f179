package main

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"parley/cluster/member"
	"parley/cluster/steward"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// questionDrain asks a node to hand over its shards and clients; the body is 1 to begin and 0 to cancel.
const questionDrain = "drain"

// clusterPages adds the pages about the cluster for operators.
func (n *node) clusterPages() map[string]http.HandlerFunc {
	if n.peers == nil {
		return nil
	}
	pages := map[string]http.HandlerFunc{
		"GET /cluster": func(w http.ResponseWriter, r *http.Request) {
			tell(w, n.peers.steward.Status(r.Context(), n.peers.requests))
		},
		"GET /cluster/entities": func(w http.ResponseWriter, r *http.Request) { tell(w, n.leads(r.Context())) },
		"POST /cluster/drain":   n.drainPage,
		"POST /cluster/version": n.raisePage,
	}
	maps.Copy(pages, n.backups.pages())
	return pages
}

// drainRequest is the body of POST /cluster/drain.
type drainRequest struct {
	Node string `json:"node"` // its name
	Undo bool   `json:"undo,omitempty"`
}

// drainPage sends the request to the node that it names.
func (n *node) drainPage(w http.ResponseWriter, r *http.Request) {
	var o drainRequest
	if !order(w, r, &o) {
		return
	}
	if err := n.orderDrain(r.Context(), o); err != nil {
		refuseOrder(w, err)
		return
	}
	w.WriteHeader(http.StatusNoContent)
}

func (n *node) orderDrain(ctx context.Context, order drainRequest) error {
	view, _ := n.peers.members.Load().View()
	var names []string
	for _, m := range view.Members {
		if m.Replaced {
			continue
		}
		names = append(names, m.Name)
		if m.Name != order.Node {
			continue
		}
		if m.ID == n.peers.node {
			return n.drain(!order.Undo)
		}
		body := []byte{1}
		if order.Undo {
			body[0] = 0
		}
		ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
		defer cancel()
		_, err := n.peers.requests.Ask(ctx, m.ID, questionDrain, body)
		return err
	}
	return fmt.Errorf("%w: %s; the nodes are %s", steward.ErrNoSuchNode, order.Node, strings.Join(names, ", "))
}

// answerDrain handles the request of another node.
func (n *node) answerDrain() {
	n.peers.requests.Answer(questionDrain, func(_ id.ID, body []byte) ([]byte, error) {
		return nil, n.drain(len(body) == 1 && body[0] == 1)
	})
}

// drain makes this node hand over its shards and clients, or take part again.
func (n *node) drain(on bool) error {
	state := member.Serving
	if on {
		state = member.Draining
	}
	if err := n.peers.members.Load().Set(func(i *member.Info) { i.State = state }); err != nil {
		return err
	}
	if !on {
		n.checks.Drain("")
		n.gateway.Resume()
		return nil
	}
	n.checks.Drain("the node is drained; parley cluster drain --undo " + n.peers.keys.identity.Name() + " ends this")
	n.gateway.Drain()
	return nil
}

// otherGateways returns the public URLs of the other nodes that clients may connect to; nil for a node that is alone.
func (n *node) otherGateways() func() []string {
	if n.peers == nil {
		return nil
	}
	return func() (all []string) {
		view, _ := n.peers.members.Load().View()
		for _, m := range view.Members {
			if m.ID != n.peers.node && m.Alive && !m.Replaced && m.State == member.Serving && m.Client != "" {
				all = append(all, m.Client)
			}
		}
		return all
	}
}

// clusterGateways returns the public URLs of all nodes that the cluster has or had, because their pages may still be open. nil
// for a node that is alone.
func (n *node) clusterGateways() func() []string {
	if n.peers == nil {
		return nil
	}
	return func() (all []string) {
		view, _ := n.peers.members.Load().View()
		for _, m := range view.Members {
			if m.Client != "" {
				all = append(all, m.Client)
			}
		}
		return all
	}
}

// mostShown bounds the conversations that are listed for a node.
const mostShown = 40

// leads returns the shards that this node leads and their entities: every agent and queue, and the conversations in memory.
func (n *node) leads(ctx context.Context) entitiesAnswer {
	l := entitiesAnswer{Node: n.peers.keys.identity.Name(), Shards: []uint16{}, Entities: []namedEntity{}}
	c := n.actors.Config()
	here := func(r id.Ref) bool {
		shard, ok := c.Shard(r)
		return ok && n.replicas.Term(shard) != 0
	}
	for s := range uint16(id.Shards) {
		if n.replicas.Term(s) != 0 {
			l.Shards = append(l.Shards, s)
		}
	}
	for i, a := range c.Agents {
		if r := (id.Ref{Kind: id.Agent, ID: i}); here(r) {
			l.Entities = append(l.Entities, namedEntity{"agent", a.Name})
		}
	}
	for i, q := range c.Queues {
		if r := (id.Ref{Kind: id.Queue, ID: i}); here(r) {
			l.Entities = append(l.Entities, namedEntity{"queue", q.Name})
		}
	}
	for _, r := range n.actors.Awake(ctx, id.Conversation, mostShown) {
		if m, err := n.actors.View(ctx, r); err == nil {
			if v, ok := m.(*conv.View); ok && v.Status != conv.Status_CLOSED {
				l.Entities = append(l.Entities, namedEntity{"conversation", fmt.Sprintf("#%d", v.Number)})
			}
		}
	}
	slices.SortFunc(l.Entities, func(a, b namedEntity) int { return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name)) })
	return l
}

// entitiesAnswer is the answer of GET /cluster/entities.
type entitiesAnswer struct {
	Node     string        `json:"node"`
	Shards   []uint16      `json:"shards"`
	Entities []namedEntity `json:"entities"`
}

// namedEntity is an entity with the name that people know.
type namedEntity struct {
	Kind string `json:"kind"` // agent, queue or conversation
	Name string `json:"name"`
}
