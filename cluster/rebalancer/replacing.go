package rebalancer

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"parley/cluster/member"
	"parley/engine/id"
)

// questionReplaced informs a node that another node will not come back. The body is the record of that node. The leader of shard
// 0 writes it to the log.
const questionReplaced = "steward-replaced"

// replacedRequest is the body of questionReplaced. If Write is set, the receiver leads shard 0 and must write the record to the
// log.
type replacedRequest struct {
	member.Record
	Write bool `json:",omitempty"`
}

// Replace immediately moves the replicas of a node that is permanently lost to other nodes, instead of after Limits.Gone. If dry
// is set, it only returns the plan.
//
// Errors: ErrNoSuchNode, ErrStillAlive, ErrLastCopy (the Replacement lists the obstacles), ErrNotReplaced.
func (s *Rebalancer) Replace(ctx context.Context, asks *member.PeerRequests, name string, dry bool) (Replacement, error) {
	view, reports := s.gather(ctx, asks)
	r, err := PlanReplacement(s.opts.Host.Shards(), view, reports, name)
	if err != nil || dry {
		return r, err
	}
	if len(r.Stands) > 0 {
		return r, fmt.Errorf("%s is not replaced: %s: %w", name, strings.Join(r.Stands, "; "), ErrLastCopy)
	}
	r.Unsaid, err = s.recordReplaced(ctx, asks, view, reports, r.record)
	r.Done = err == nil
	return r, err
}

// recordReplaced writes the record of a node that will not come back, and informs the others. It returns the names of
// those that did not answer. Errors: ErrNotReplaced.
func (s *Rebalancer) recordReplaced(ctx context.Context, asks *member.PeerRequests, view member.View, reports []Report, k member.Record) (unsaid []string, _ error) {
	tell := func(node id.ID, write bool) error {
		body, err := json.Marshal(replacedRequest{k, write})
		if err != nil {
			return err
		}
		ctx, cancel := context.WithTimeout(ctx, raiseWithin)
		defer cancel()
		if node == s.self {
			_, err := s.answerReplaced(ctx, s.self, body)
			return err
		}
		_, err = asks.Ask(ctx, node, questionReplaced, body)
		return err
	}
	writer := leaders(reports)[0].by
	if err := tell(writer, true); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrNotReplaced, err)
	}
	for _, m := range view.Members {
		if m.Alive && !m.Replaced && m.ID != writer && m.ID != k.ID && m.State != member.Joining && tell(m.ID, false) != nil {
			unsaid = append(unsaid, m.Name)
		}
	}
	return unsaid, nil
}

// lastAnswerWithin is how long a node that has reported its own decommission stays connected. It needs the answers of
// all nodes, and has to pass the result on to the operator before it ends.
const lastAnswerWithin = 2 * time.Second

// answerReplaced marks a node as replaced, and records it on the leader of shard 0.
func (s *Rebalancer) answerReplaced(ctx context.Context, from id.ID, body []byte) ([]byte, error) {
	var k replacedRequest
	if err := json.Unmarshal(body, &k); err != nil || k.ID.IsZero() || k.ID == s.self {
		return nil, fmt.Errorf("rebalancer: not a node to replace: %w", errors.Join(err, ErrNoSuchNode))
	}
	k.Replaced = true
	switch term := s.opts.Host.Term(0); {
	case term != 0:
		row := nodeIs(k.ID, record{Name: k.Name, Link: k.Link, Gossip: k.Gossip, Replaced: true, Newest: k.Newest})
		if err := s.records.put(ctx, term, row); err != nil {
			return nil, err
		}
	case k.Write:
		return nil, ErrNotLed // the leader has changed; without a row, the node would be accepted again after a restart
	}
	refuse := func() { s.opts.Members.AddRecorded([]member.Record{k.Record}) }
	if from == k.ID {
		time.AfterFunc(lastAnswerWithin, refuse)
	} else {
		refuse()
	}
	return nil, nil
}
