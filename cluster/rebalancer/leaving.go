package rebalancer

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"parley/cluster/member"
	"parley/cluster/placement"
	"parley/engine/id"
)

// questionLeaving asks the leader of shard 0 to decide a leavingRequest. The answer is the reason for a refusal, and
// empty if the log has the decision.
const questionLeaving = "steward-leaving"

// leavingRequest adds a node to those that are being decommissioned, or takes it from them.
type leavingRequest struct {
	Node id.ID `json:"node"`
	Undo bool  `json:"undo,omitempty"`
}

// Keep undoes the decision to decommission a node, if there is one. The node must have stopped leaving before.
// While shard 0 has no leader, Keep does nothing, and the status shows the decision afterwards.
func (s *Rebalancer) Keep(ctx context.Context, asks *member.PeerRequests, node id.ID) error {
	_, reports := s.gather(ctx, asks)
	if !slices.ContainsFunc(reports, func(r Report) bool { return slices.Contains(r.Leaving, node) }) {
		return nil
	}
	refusal, err := s.askLeaving(ctx, asks, reports, leavingRequest{Node: node, Undo: true})
	if refusal != "" {
		return fmt.Errorf("%s: %w", refusal, ErrStays)
	}
	return err
}

// askLeaving has the leader of shard 0 decide a request, and returns the reason if it is refused.
//
// Errors: ErrNotReplaced.
func (s *Rebalancer) askLeaving(
	ctx context.Context, asks *member.PeerRequests, reports []Report, r leavingRequest,
) (string, error) {
	leader, led := leaders(reports)[0]
	if !led {
		return "shard 0 has no leader that answered: see parley cluster status", nil
	}
	body, err := json.Marshal(r)
	if err != nil {
		return "", err
	}
	ctx, cancel := context.WithTimeout(ctx, raiseWithin)
	defer cancel()
	var refusal []byte
	if leader.by == s.self {
		refusal, err = s.answerLeaving(asks, body)
	} else {
		refusal, err = asks.Ask(ctx, leader.by, questionLeaving, body)
	}
	if err != nil {
		return "", fmt.Errorf("%w: %w", ErrNotReplaced, err)
	}
	return string(refusal), nil
}

// answerLeaving decides a request on the leader of shard 0. It checks a node that is in the list again, because the
// cluster may have changed while the clients of that node left.
func (s *Rebalancer) answerLeaving(asks *member.PeerRequests, body []byte) (refusal []byte, _ error) {
	var r leavingRequest
	if err := json.Unmarshal(body, &r); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(context.Background(), raiseWithin)
	defer cancel()
	status := s.Status(ctx, asks)

	select {
	case s.deciding <- struct{}{}:
		defer func() { <-s.deciding }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	term := s.opts.Host.Term(0) // the write fails in a later term, in which the list may be another one
	if term == 0 {
		return nil, ErrNotLed
	}
	known, err := readRecords(s.opts.Host.Load)
	if err != nil {
		return nil, err
	}
	leaving := without(known.leaving, []id.ID{r.Node})
	if !r.Undo {
		if why := status.whyStays(r.Node, leaving); why != "" {
			return []byte(why), nil
		}
		leaving = append(leaving, r.Node)
	}
	if len(leaving) == len(known.leaving) { // the list is unchanged
		return nil, nil
	}
	return nil, s.records.put(ctx, term, rowOf(leavingRow, leaving))
}

// whyStays returns why a node must not begin to leave while the others of the list do, or the empty string.
func (s *Status) whyStays(node id.ID, leaving []id.ID) string {
	if s.Led < s.Shards {
		return fmt.Sprintf("%d shards have no leader that answered: see parley cluster status", s.Shards-s.Led)
	}
	healthy := 0
	var unfit []string
	for _, n := range s.Nodes {
		switch {
		case n.ID == node || n.State == "replaced":
		case slices.Contains(leaving, n.ID):
			const text = "%s is being decommissioned, until that is finished or ended with parley cluster drain --undo"
			unfit = append(unfit, fmt.Sprintf(text, n.Name))
		case n.Degraded == member.DiskFull && !n.Recovering:
			return fmt.Sprintf("the disk of %s is full, and it would get more replicas: make room there first", n.Name)
		case n.Silent:
			unfit = append(unfit, n.Name+" does not answer")
		case n.Degraded != "":
			unfit = append(unfit, n.Name+" is degraded")
		case n.State != member.Serving.String():
			unfit = append(unfit, n.Name+" is "+n.State)
		default:
			healthy++
		}
	}
	if healthy >= placement.Copies {
		return ""
	}
	why := fmt.Sprintf("only %d healthy nodes would be left for %d copies", healthy, placement.Copies)
	if len(unfit) == 0 {
		return why + ": add a node first"
	}
	return why + ": " + strings.Join(unfit, "; ")
}
