package actornode

import (
	"context"
	"time"

	"parley/actors"
	"parley/engine/audit"
	"parley/engine/event"
	"parley/engine/id"
)

// AuditLog has the audit log of the shards that this node holds. It is implemented by index/audit.
type AuditLog interface {
	// Audit returns a page of entries, and the shards that it covers.
	Audit(q *audit.Query) (*audit.Page, error)
	// States returns the states of agents, and the shards that it covers.
	States(q *audit.StatesQuery) (*audit.States, error)
}

// auditWait is how long a query of the audit log waits for other nodes. Nodes that do not answer in this time are left out.
const auditWait = 10 * time.Second

// Audit returns a page of the audit log. partial reports that some shards are missing, because the shard has no leader or the leader did
// not answer. Audit blocks, so it must not be called from Done or a Sink.
func (n *Node) Audit(ctx context.Context, q *audit.Query) (p *audit.Page, partial bool) {
	p = audit.Merge(q, queryFrom(ctx, n, 0, auditWait, func(ctx context.Context, node id.ID, shards []uint32) *audit.Page {
		part := q.CloneFor(shards)
		if node.IsZero() {
			p, _ := n.auditLocal(part)
			return p
		}
		p := &audit.Page{}
		if !n.queryNode(ctx, actors.Audit, shards, part, p) {
			return nil
		}
		return p
	})...)
	return p, len(p.Shards) < id.Shards
}

// auditLocal queries the shards that this node leads. The page is nil if the index cannot be read, and empty as in listLocal.
func (n *Node) auditLocal(q *audit.Query) (*audit.Page, error) {
	if n.options.AuditLog == nil {
		return &audit.Page{}, nil
	}
	p, err := n.options.AuditLog.Audit(q.CloneFor(n.led(q.Shards)))
	if err != nil {
		n.log.Error("the index of the audit log cannot be read", "err", err)
	}
	return p, err
}

func (n *Node) serveAudit(r actors.Request) error {
	q := &audit.Query{}
	valid := q.UnmarshalVT(r.Body) == nil
	return n.serveQuery(r, valid, func() (event.Message, error) { return n.auditLocal(q) })
}

// States returns the states of agents in a time. partial is as in Audit. States blocks, so it must not be called from Done or a Sink.
func (n *Node) States(ctx context.Context, q *audit.StatesQuery) (all *audit.States, partial bool) {
	all = &audit.States{}
	for _, a := range queryLeaders(ctx, n, auditWait, func(ctx context.Context, node id.ID, shards []uint32) *audit.States {
		part := q.CloneFor(shards)
		if node.IsZero() {
			a, _ := n.statesLocal(part)
			return a
		}
		a := &audit.States{}
		if !n.queryNode(ctx, actors.States, shards, part, a) {
			return nil
		}
		return a
	}) {
		all.Agents, all.Shards = append(all.Agents, a.Agents...), append(all.Shards, a.Shards...)
	}
	return all, !covered(all.Shards)
}

// statesLocal is auditLocal for the states of agents.
func (n *Node) statesLocal(q *audit.StatesQuery) (*audit.States, error) {
	if n.options.AuditLog == nil {
		return &audit.States{}, nil
	}
	a, err := n.options.AuditLog.States(q.CloneFor(n.led(q.Shards)))
	if err != nil {
		n.log.Error("the index of the audit log cannot be read", "err", err)
	}
	return a, err
}

func (n *Node) serveStates(r actors.Request) error {
	q := &audit.StatesQuery{}
	valid := q.UnmarshalVT(r.Body) == nil
	return n.serveQuery(r, valid, func() (event.Message, error) { return n.statesLocal(q) })
}
