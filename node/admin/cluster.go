package admin

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"parley/cluster/member"
	"parley/cluster/rebalancer"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/node/status"
)

// questionDrain asks a node to hand over its shards and clients; the body is 1 to begin and 0 to cancel.
const questionDrain = "drain"

// clusterPages adds the pages about the cluster for operators.
func (s *Server) clusterPages() map[string]http.HandlerFunc {
	if s.opts.Cluster == nil {
		return nil
	}
	s.answerDrain()
	s.answerLeave()
	s.openBackups()
	s.problems = status.NewCollector(s.opts.Cluster.Status)
	s.opts.Cluster.Registerer.MustRegister(s.problems)
	pages := map[string]http.HandlerFunc{
		"GET /cluster": func(w http.ResponseWriter, r *http.Request) {
			writeJSON(w, s.opts.Cluster.Status(r.Context()))
		},
		"GET /cluster/entities":      func(w http.ResponseWriter, r *http.Request) { writeJSON(w, s.leads(r.Context())) },
		"POST /cluster/drain":        s.drainPage,
		"POST /cluster/decommission": s.decommissionPage,
		"POST /cluster/replace":      s.replacePage,
		"POST /cluster/version":      s.raisePage,
	}
	maps.Copy(pages, s.backups.pages())
	return pages
}

// DrainRequest is the body of POST /cluster/drain.
type DrainRequest struct {
	Node string `json:"node"` // its name
	Undo bool   `json:"undo,omitempty"`
}

// drainPage sends the request to the node that it names.
func (s *Server) drainPage(w http.ResponseWriter, r *http.Request) {
	var o DrainRequest
	if !readRequest(w, r, &o) {
		return
	}
	if err := s.requestDrain(r.Context(), o); err != nil {
		writeError(w, err)
		return
	}
	w.WriteHeader(http.StatusNoContent)
}

func (s *Server) requestDrain(ctx context.Context, o DrainRequest) error {
	view, _ := s.opts.Cluster.Members.View()
	var names []string
	for _, m := range view.Members {
		if m.Replaced {
			continue
		}
		names = append(names, m.Name)
		if m.Name != o.Node {
			continue
		}
		if err := s.drainMember(ctx, m, !o.Undo); err != nil || !o.Undo {
			return err
		}
		return s.opts.Cluster.Rebalancer.Keep(ctx, s.opts.Cluster.Requests, m.ID)
	}
	return fmt.Errorf("%w: %s; the nodes are %s", rebalancer.ErrNoSuchNode, o.Node, strings.Join(names, ", "))
}

// drainMember begins or ends the drain of a node.
func (s *Server) drainMember(ctx context.Context, m member.Member, on bool) error {
	if m.ID == s.opts.Cluster.Self {
		return s.opts.Cluster.Drain(on)
	}
	body := []byte{0}
	if on {
		body[0] = 1
	}
	ctx, cancel := context.WithTimeout(ctx, askWithin)
	defer cancel()
	_, err := s.opts.Cluster.Requests.Ask(ctx, m.ID, questionDrain, body)
	if err != nil && !m.Alive {
		return fmt.Errorf("%s is gone: start it, or see parley cluster replace", m.Name)
	}
	return err
}

// answerDrain handles the request of another node.
func (s *Server) answerDrain() {
	s.opts.Cluster.Requests.Answer(questionDrain, func(_ id.ID, body []byte) ([]byte, error) {
		return nil, s.opts.Cluster.Drain(len(body) == 1 && body[0] == 1)
	})
}

// mostShown bounds the conversations that are listed for a node.
const mostShown = 40

// leads returns the shards that this node leads and their entities: every agent and queue, and the conversations in memory.
func (s *Server) leads(ctx context.Context) LedEntities {
	l := LedEntities{Node: s.opts.Cluster.Keys.Identity.Name(), Shards: []uint16{}, Entities: []NamedEntity{}}
	c := s.opts.Core.Actors.Config()
	here := func(r id.Ref) bool {
		shard, ok := c.Shard(r, s.opts.Replicas.Shards())
		return ok && s.opts.Replicas.Term(shard) != 0
	}
	for shard := range s.opts.Replicas.Shards() {
		if s.opts.Replicas.Term(shard) != 0 {
			l.Shards = append(l.Shards, shard)
		}
	}
	for i, a := range c.Agents {
		if r := (id.Ref{Kind: id.Agent, ID: i}); here(r) {
			l.Entities = append(l.Entities, NamedEntity{"agent", a.Name})
		}
	}
	for i, q := range c.Queues {
		if r := (id.Ref{Kind: id.Queue, ID: i}); here(r) {
			l.Entities = append(l.Entities, NamedEntity{"queue", q.Name})
		}
	}
	for _, r := range s.opts.Core.Actors.Awake(ctx, id.Conversation, mostShown) {
		if m, err := s.opts.Core.Actors.View(ctx, r); err == nil {
			if v, ok := m.(*conv.View); ok && v.Status != conv.Status_CLOSED {
				l.Entities = append(l.Entities, NamedEntity{"conversation", fmt.Sprintf("#%d", v.Number)})
			}
		}
	}
	slices.SortFunc(l.Entities, func(a, b NamedEntity) int { return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name)) })
	return l
}

// LedEntities is the answer of GET /cluster/entities.
type LedEntities struct {
	Node     string        `json:"node"`
	Shards   []uint16      `json:"shards"`
	Entities []NamedEntity `json:"entities"`
}

// NamedEntity is an entity with the name that people know.
type NamedEntity struct {
	Kind string `json:"kind"` // agent, queue or conversation
	Name string `json:"name"`
}

// ReplaceRequest is the body of POST /cluster/replace.
type ReplaceRequest struct {
	Node   string `json:"node"` // its name
	DryRun bool   `json:"dry_run,omitempty"`
}

// replacePage replaces a lost node.
func (s *Server) replacePage(w http.ResponseWriter, r *http.Request) {
	var o ReplaceRequest
	if !readRequest(w, r, &o) {
		return
	}
	done, err := s.opts.Cluster.Rebalancer.Replace(r.Context(), s.opts.Cluster.Requests, o.Node, o.DryRun)
	if err != nil {
		writeError(w, err)
		return
	}
	writeJSON(w, done)
}

// raisePage asks the leader of shard 0 to raise the version.
func (s *Server) raisePage(w http.ResponseWriter, r *http.Request) {
	var o rebalancer.VersionRaise
	if !readRequest(w, r, &o) {
		return
	}
	leader, _ := s.opts.Cluster.Leader(0)
	done, err := s.opts.Cluster.Rebalancer.AskRaise(r.Context(), s.opts.Cluster.Requests, leader, o)
	if err != nil {
		writeError(w, err)
		return
	}
	writeJSON(w, done)
}

// aliveOthers returns the other nodes that are alive and may lead shards.
func (c *Cluster) aliveOthers() (all []member.Member) {
	view, _ := c.Members.View()
	for _, m := range view.Members {
		if m.ID != c.Self && m.Alive && !m.Replaced && m.State != member.Joining {
			all = append(all, m)
		}
	}
	return all
}
