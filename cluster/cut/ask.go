package cut

import (
	"bytes"
	"context"
	"encoding/gob"
	"encoding/json"
	"errors"
	"fmt"

	"parley/cluster/journal"
	"parley/cluster/replica"
	"parley/engine/id"
)

// Requests between nodes. A request is JSON, and an answer is gob, because it may have many entries.
const (
	askRecord  = "cut-record"
	askConfirm = "cut-confirm"
	askEntries = "cut-entries"
)

type request struct {
	Cut    cutID           `json:"cut,omitzero"`
	Note   Note            `json:"note,omitzero"`
	Claims []replica.Claim `json:"claims,omitempty"`
	Spans  []span          `json:"spans,omitempty"`
	To     []byte          `json:"to,omitempty"` // the node to which the receiver passes the request on; empty: it is for the receiver
}

type answer struct {
	Claims   []replica.Claim
	Runs     []journal.Run
	Gone     []uint16 // shards of which the node does not have the entries
	Diverged []uint16 // those of Gone in which the node has another entry at the position that the entries should follow
}

// reply is the answer of a node, or the reason why there is none.
type reply struct {
	answer
	node id.ID
	err  error
}

// ask sends a request to a node, which may be this one.
func (c *Cutter) ask(ctx context.Context, node id.ID, question string, r request) reply {
	got := reply{node: node}
	if node == c.opts.Host.NodeID() {
		got.answer, got.err = c.handle(ctx, question, r)
		return got
	}
	next := node
	if relay, ok := c.opts.Relayed()[node]; ok {
		next, r.To = relay, node[:]
	}
	body, err := c.send(ctx, next, question, r)
	if err == nil {
		err = errors.Join(gob.NewDecoder(bytes.NewReader(body)).Decode(&got.answer), ctx.Err()) // a late node may have got messages without a mark
	}
	if err != nil {
		return reply{node: node, err: fmt.Errorf("node %s: %w", node, err)}
	}
	return got
}

func (c *Cutter) send(ctx context.Context, node id.ID, question string, r request) ([]byte, error) {
	body, err := json.Marshal(r)
	if err != nil {
		return nil, err
	}
	return c.opts.Requests.Ask(ctx, node, question, body)
}

// answer answers another node.
func (c *Cutter) answer(question string, body []byte) ([]byte, error) {
	var r request
	if err := json.Unmarshal(body, &r); err != nil {
		return nil, err
	}
	if to := id.FromBytes(r.To); !to.IsZero() {
		ctx, cancel := context.WithTimeout(context.Background(), pageWithin)
		defer cancel()
		r.To = nil
		return c.send(ctx, to, question, r)
	}
	ctx, cancel := context.WithTimeout(context.Background(), confirmWithin)
	defer cancel()
	a, err := c.handle(ctx, question, r)
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	err = gob.NewEncoder(&out).Encode(a)
	return out.Bytes(), err
}

func (c *Cutter) handle(ctx context.Context, question string, r request) (answer, error) {
	switch question {
	case askRecord:
		return answer{Claims: c.record(r)}, nil
	case askConfirm:
		return answer{}, c.stillLeads(ctx, r)
	default:
		return c.entries(r.Spans)
	}
}
