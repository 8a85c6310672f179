package admin

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"

	"parley/cluster/journal"
	"parley/cluster/replica"
	"parley/engine/id"
)

// questionAttachments passes a filesRequest to the leader of its shard.
const questionAttachments = "attachments"

// AttachmentStatus is the answer of GET /attachments. It counts the attachments of messages, and no unsent uploads.
type AttachmentStatus struct {
	Store   string `json:"store,omitempty"` // where the node puts new attachments; empty: on the nodes
	Problem string `json:"problem,omitempty"`
	Warning string `json:"warning,omitempty"`
	Shards  uint16 `json:"shards"`
	Local   int    `json:"on_nodes"`
	Stored  int    `json:"in_store"`
}

// filesRequest asks for the numbers of a shard's attachments, or for one step of their move.
type filesRequest struct {
	Shard uint16          `json:"shard"`
	Move  bool            `json:"move"`
	After journal.FileRef `json:"after"`
}

type filesAnswer struct {
	Local, Stored int
	Step          replica.MoveStep
}

func (s *Server) attachmentPages() map[string]http.HandlerFunc {
	if c := s.opts.Cluster; c != nil {
		c.Requests.Answer(questionAttachments, func(_ id.ID, body []byte) ([]byte, error) {
			var q filesRequest
			if err := json.Unmarshal(body, &q); err != nil {
				return nil, err
			}
			answer, err := s.filesHere(context.Background(), q)
			if err != nil {
				return nil, err
			}
			return json.Marshal(answer)
		})
	}
	reply := func(w http.ResponseWriter, answer any, err error) {
		if err != nil {
			writeError(w, err)
			return
		}
		writeJSON(w, answer)
	}
	return map[string]http.HandlerFunc{
		"GET /attachments": func(w http.ResponseWriter, r *http.Request) {
			status, err := s.attachmentStatus(r.Context())
			reply(w, status, err)
		},
		"POST /attachments/move": func(w http.ResponseWriter, r *http.Request) {
			var q filesRequest
			if readRequest(w, r, &q) {
				answer, err := s.files(r.Context(), q)
				reply(w, answer.Step, err)
			}
		},
	}
}

func (s *Server) attachmentStatus(ctx context.Context) (AttachmentStatus, error) {
	status := AttachmentStatus{Shards: s.opts.Replicas.Shards()}
	if store := s.opts.FileStore; store != nil {
		warning, err := store.Check(ctx)
		if err == nil && s.opts.ClusterVersion() < journal.ObjectsSince {
			err = replica.ErrOldVersion
		}
		if status.Store, status.Warning = store.String(), warning; err != nil {
			status.Problem = err.Error()
		}
	}
	for shard := range status.Shards {
		answer, err := s.files(ctx, filesRequest{Shard: shard})
		if err != nil {
			return status, err
		}
		status.Local, status.Stored = status.Local+answer.Local, status.Stored+answer.Stored
	}
	return status, nil
}

// files answers a request on this node if it holds the shard, and otherwise asks the leader.
func (s *Server) files(ctx context.Context, q filesRequest) (answer filesAnswer, err error) {
	if q.Shard >= s.opts.Replicas.Shards() {
		return answer, errors.New("no such shard")
	}
	c := s.opts.Cluster
	if c == nil || s.opts.Replicas.Group(q.Shard).State == journal.Held {
		return s.filesHere(ctx, q)
	}
	leader, _ := c.Leader(q.Shard)
	if leader.IsZero() {
		return answer, fmt.Errorf("shard %d has no leader: check the cluster with parley cluster status", q.Shard)
	}
	body, err := json.Marshal(q)
	if err == nil {
		body, err = c.Requests.Ask(ctx, leader, questionAttachments, body)
	}
	if err != nil {
		return answer, fmt.Errorf("node %s: %w", cmp.Or(s.nameOf(leader), leader.String()), err)
	}
	err = json.Unmarshal(body, &answer)
	return answer, err
}

func (s *Server) filesHere(ctx context.Context, q filesRequest) (answer filesAnswer, err error) {
	if q.Move {
		answer.Step, err = s.opts.Replicas.MoveFiles(ctx, q.Shard, q.After)
	} else {
		answer.Local, answer.Stored, err = s.opts.Replicas.CountFiles(q.Shard)
	}
	return answer, err
}

// Attachments returns where the attachments of the cluster are.
func (c Client) Attachments(ctx context.Context) (status AttachmentStatus, err error) {
	err = c.callWithin(ctx, 15*time.Minute, http.MethodGet, "/attachments", nil, &status)
	return status, err
}

// MoveAttachments moves the attachments of all shards to the store, and calls progress after each step.
func (c Client) MoveAttachments(ctx context.Context, shards uint16, progress func(shard uint16, step replica.MoveStep)) error {
	for shard := range shards {
		for step := (replica.MoveStep{}); !step.Done; progress(shard, step) {
			q := filesRequest{Shard: shard, Move: true, After: step.Last}
			step = replica.MoveStep{}
			if err := c.callWithin(ctx, 2*time.Hour, http.MethodPost, "/attachments/move", q, &step); err != nil {
				return err
			}
		}
	}
	return nil
}
