package admin

import (
	"context"
	"net/http"
	"time"

	"parley/cluster/member"
	"parley/engine/id"
)

// questionLeave asks a node to give up its replicas and clients permanently.
const questionLeave = "leave"

// askWithin is how long a node has to answer a request to drain or to leave.
const askWithin = 5 * time.Second

// DecommissionRequest is the body of POST /cluster/decommission.
type DecommissionRequest struct {
	Node string `json:"node"` // its name
}

// decommissionPage takes one step, and answers with a rebalancer.Decommission.
func (s *Server) decommissionPage(w http.ResponseWriter, r *http.Request) {
	var o DecommissionRequest
	if !readRequest(w, r, &o) {
		return
	}
	c := s.opts.Cluster
	progress, err := c.Rebalancer.Decommission(r.Context(), c.Requests, o.Node, func(node id.ID, to member.State) error {
		if to == member.Draining {
			return s.requestDrain(r.Context(), DrainRequest{Node: o.Node})
		}
		if node == c.Self {
			return c.Leave()
		}
		ctx, cancel := context.WithTimeout(r.Context(), askWithin)
		defer cancel()
		_, err := c.Requests.Ask(ctx, node, questionLeave, nil)
		return err
	})
	if err != nil {
		writeError(w, err)
		return
	}
	writeJSON(w, progress)
}

func (s *Server) answerLeave() {
	s.opts.Cluster.Requests.Answer(questionLeave, func(id.ID, []byte) ([]byte, error) { return nil, s.opts.Cluster.Leave() })
}
