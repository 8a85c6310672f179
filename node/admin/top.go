package admin

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"

	"parley/actors/shardactor"
	"parley/cluster/member"
	"parley/engine/id"
	"parley/internal/panics"
)

// questionTop asks a node for the Top of its own actors. The body is the length of the lists, in decimal.
const questionTop = "entity-top"

// maxTop is the maximum length of the lists.
const maxTop = 1000

// Reasons of a MissingNode.
const (
	reasonGone   = "is gone"
	reasonSilent = "does not answer"
	reasonOlder  = "is starting, or runs an older release"
)

// Top is the answer of GET /entity/top?limit=N. It contains no text of a conversation.
type Top struct {
	Busiest []ActorLoad   `json:"busiest"`
	Delayed []ActorLoad   `json:"delayed"`
	Missing []MissingNode `json:"missing,omitempty"`
}

// ActorLoad is the load of one actor in the last 10 to 20 s.
type ActorLoad struct {
	Kind        string  `json:"kind"`
	Entity      string  `json:"entity,omitempty"` // empty for the actor of a shard
	Name        string  `json:"name,omitempty"`   // of a queue
	Shard       uint16  `json:"shard"`
	Node        string  `json:"node,omitempty"` // empty on a node that is alone
	Rate        float64 `json:"rate"`           // calls per second
	Mailbox     int     `json:"mailbox"`        // number of messages that wait now
	WaitSeconds float64 `json:"wait_seconds"`   // longest wait of a call
}

// MissingNode is a node whose actors are not in the lists.
type MissingNode struct {
	Node   string `json:"node"`
	Reason string `json:"reason"`
}

// topPage returns the handler of GET /entity/top, and registers the answer to other nodes.
func (s *Server) topPage() http.HandlerFunc {
	if s.opts.Cluster != nil {
		s.opts.Cluster.Requests.Answer(questionTop, func(_ id.ID, body []byte) ([]byte, error) {
			limit, err := parseLimit(string(body))
			if err != nil {
				return nil, err
			}
			return json.Marshal(s.topHere(context.Background(), limit))
		})
	}
	return func(w http.ResponseWriter, r *http.Request) {
		limit, err := parseLimit(r.URL.Query().Get("limit"))
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		if s.opts.Cluster == nil {
			writeJSON(w, s.topHere(r.Context(), limit))
			return
		}
		view, _ := s.opts.Cluster.Members.View()
		writeJSON(w, gatherTop(view.Members, limit, func(m member.Member) (Top, error) {
			return s.topOf(r.Context(), m.ID, limit)
		}))
	}
}

func parseLimit(text string) (int, error) {
	limit, err := strconv.Atoi(text)
	if err != nil || limit < 1 || limit > maxTop {
		return 0, fmt.Errorf("the limit must be a number from 1 to %d", maxTop)
	}
	return limit, nil
}

// topHere returns the lists of this node, without its name.
func (s *Server) topHere(ctx context.Context, limit int) Top {
	top := s.opts.Core.Actors.Top(ctx, limit)
	return Top{Busiest: s.describeActors(top.Busiest), Delayed: s.describeActors(top.Delayed)}
}

func (s *Server) describeActors(list []shardactor.ActorLoad) []ActorLoad {
	all := []ActorLoad{}
	for _, a := range list {
		load := ActorLoad{
			Kind: a.Entity.Kind.String(), Shard: a.Shard,
			Rate: math.Round(100*a.Rate) / 100, Mailbox: a.Mailbox, WaitSeconds: a.Wait.Seconds(),
		}
		if a.Entity.Kind != id.Shard {
			load.Entity = a.Entity.String()
		}
		if a.Entity.Kind == id.Queue {
			load.Name = s.opts.Core.Actors.Config().Queue(a.Entity.ID).GetName()
		}
		all = append(all, load)
	}
	return all
}

// topOf returns the lists of any node of the cluster.
func (s *Server) topOf(ctx context.Context, node id.ID, limit int) (top Top, err error) {
	if node == s.opts.Cluster.Self {
		return s.topHere(ctx, limit), nil
	}
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	answer, err := s.opts.Cluster.Requests.Ask(ctx, node, questionTop, []byte(strconv.Itoa(limit)))
	if err != nil {
		return top, err
	}
	err = json.Unmarshal(answer, &top)
	return top, err
}

// gatherTop asks the nodes at the same time, and merges their lists.
func gatherTop(nodes []member.Member, limit int, ask func(member.Member) (Top, error)) Top {
	all := Top{Busiest: []ActorLoad{}, Delayed: []ActorLoad{}}
	var mu sync.Mutex
	var asked panics.Group
	for _, m := range nodes {
		if m.Replaced || m.State == member.Joining {
			continue
		}
		asked.Go(func() {
			top := topOrReason(m, ask)
			mu.Lock()
			defer mu.Unlock()
			all.Busiest = append(all.Busiest, top.Busiest...)
			all.Delayed = append(all.Delayed, top.Delayed...)
			all.Missing = append(all.Missing, top.Missing...)
		})
	}
	asked.Wait()
	slices.SortFunc(all.Busiest, func(a, b ActorLoad) int { return cmp.Compare(b.Rate, a.Rate) })
	slices.SortFunc(all.Delayed, func(a, b ActorLoad) int {
		return cmp.Or(cmp.Compare(b.WaitSeconds, a.WaitSeconds), cmp.Compare(b.Mailbox, a.Mailbox))
	})
	slices.SortFunc(all.Missing, func(a, b MissingNode) int { return cmp.Compare(a.Node, b.Node) })
	all.Busiest = all.Busiest[:min(limit, len(all.Busiest))]
	all.Delayed = all.Delayed[:min(limit, len(all.Delayed))]
	return all
}

// topOrReason returns the lists of a node with its name in them, or why they are missing.
func topOrReason(m member.Member, ask func(member.Member) (Top, error)) Top {
	if !m.Alive {
		return Top{Missing: []MissingNode{{m.Name, reasonGone}}}
	}
	top, err := ask(m)
	switch {
	case err != nil && strings.Contains(err.Error(), member.ErrQuestion.Error()): // only its text travels
		return Top{Missing: []MissingNode{{m.Name, reasonOlder}}}
	case err != nil:
		return Top{Missing: []MissingNode{{m.Name, reasonSilent}}}
	}
	for _, list := range [][]ActorLoad{top.Busiest, top.Delayed} {
		for i := range list {
			list[i].Node = m.Name
		}
	}
	return top
}
