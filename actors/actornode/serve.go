package actornode

import (
	"bytes"
	"encoding/binary"

	"parley/actors"
	"parley/actors/calls/wire"
	"parley/actors/entityactor"
	"parley/actors/shardactor"
	"parley/engine/entity"
)

// Serve executes the request of another node for a shard that this node leads. It calls r.Done, unless that is nil, exactly
// once, possibly before it returns. ErrNotHere means that this node does not lead the shard and that the request was
// certainly not executed.
func (n *Node) Serve(r actors.Request) {
	if r.Done == nil {
		r.Done = func(actors.Response) {}
	}
	if err := n.serve(r); err != nil {
		r.Done(responseOf(err))
	}
}

func responseOf(err error) actors.Response {
	if refusal, ok := err.(*entity.Refusal); ok {
		return actors.Response{Code: refusal.Code, Detail: refusal.Detail}
	}
	return actors.Response{Err: err}
}

// serve starts a request. If it returns an error, the request was not started.
func (n *Node) serve(r actors.Request) error {
	cfg := n.Config()
	if r.Config > cfg.Version && r.Kind != actors.Configuration && !asksConfigVersion(r) {
		n.refreshConfig(nil)
		return actors.ErrBehind
	}
	if r.Within <= 0 && r.Kind != actors.News {
		return actors.ErrUnknown // the caller has stopped waiting
	}
	if r.Shard >= n.Shards() {
		return entity.ErrUnknownEntity
	}
	l := n.shards[r.Shard].Load()
	if l == nil {
		return actors.ErrNotHere
	}
	if asksConfigVersion(r) {
		n.answerConfigVersion(l, r.Done)
		return nil
	}
	switch r.Kind {
	case actors.Number:
		return n.serveNumber(r)
	case actors.News:
		return n.serveCandidate(l, r)
	}
	if h := n.queries[r.Kind]; h != nil {
		return n.serveQuery(h, r)
	}
	if shard, known := cfg.Shard(r.Target, n.Shards()); !known || n.types[r.Target.Kind] == nil {
		return entity.ErrUnknownEntity
	} else if shard != r.Shard {
		n.metrics.broken.Inc()
		return actors.ErrInternal
	}
	switch r.Kind {
	case actors.Command:
		return n.serveCommand(l, r)
	case actors.View, actors.Candidate, actors.Configuration:
		return n.serveReading(l, r)
	case actors.Log:
		return n.serveLog(r)
	case actors.Retry:
		return n.serveRetry(l, r)
	case actors.Status:
		n.serveEntityStatus(l, r)
		return nil
	case actors.Explain:
		return n.serveExplain(l, r)
	case actors.Release:
		n.serveRelease(r)
		return nil
	case actors.Purge:
		return n.servePurge(l, r)
	}
	n.metrics.broken.Inc()
	return entity.ErrUnknownCommand
}

func (n *Node) serveCommand(l *shardactor.Shard, r actors.Request) error {
	body := n.types[r.Target.Kind].Command()
	if body.UnmarshalVT(r.Body) != nil {
		n.metrics.broken.Inc()
		return entity.ErrInvalid
	}
	c := n.callOf(r)
	c.Input = entity.Input{By: r.By, Key: r.Key, Cause: r.Cause, Body: body}
	c.From = r.From
	if !r.Key.IsZero() {
		c.BodyHash = entityactor.BodyHash(body)
	}
	c.Done = func(a actors.Answer) { r.Done(n.respond(a)) }
	l.Take(c)
	return nil
}

// callOf converts a request of another node to a call.
func (n *Node) callOf(r actors.Request) *entityactor.Call {
	now := n.now()
	c := &entityactor.Call{Class: entityactor.ClientCall, Target: r.Target, Deadline: now.Add(r.Within), Timer: r.Timer}
	c.Arrived = now.UnixMilli()
	if r.Inner {
		c.Class = entityactor.InternalCall
	}
	return c
}

// respond converts an answer to the response for another node.
func (n *Node) respond(a actors.Answer) actors.Response {
	r := actors.Response{Err: a.Err, RetryAfter: a.RetryAfter}
	var reply entity.Replier = a.Reply
	if a.Refusal != nil {
		r.Code, r.Detail, reply = a.Refusal.Code, a.Refusal.Detail, a.Refusal.Reply
	}
	if reply == nil || a.Err != nil {
		return r
	}
	var err error
	if r.Body, err = reply.MarshalVT(); err != nil {
		return actors.Response{Err: actors.ErrInternal}
	}
	return r
}

func (n *Node) serveReading(l *shardactor.Shard, r actors.Request) error {
	c := n.callOf(r)
	c.Read = &entityactor.Read{Kind: r.Kind}
	c.Read.Unconfirmed = r.Kind == actors.View && bytes.Equal(r.Body, unconfirmedView)
	c.Done = func(a actors.Answer) {
		out := n.respond(a)
		out.Seq = c.Read.Seq
		if a.Err == nil && a.Refusal == nil {
			switch r.Kind {
			case actors.Candidate:
				out.Body = encodeCandidate(c.Read.Candidate)
			case actors.Configuration:
				out = n.configPiece(c.Read.Config, r.Body)
			}
		}
		r.Done(out)
	}
	l.Take(c)
	return nil
}

func (n *Node) serveCandidate(l *shardactor.Shard, r actors.Request) error {
	c, err := readCandidate(r.Body)
	if err != nil {
		n.metrics.broken.Inc()
		return actors.ErrInternal
	}
	l.AgentChanged(r.Target.ID, c)
	r.Done(actors.Response{})
	return nil
}

func (n *Node) serveNumber(r actors.Request) error {
	if len(r.Body) != 8 {
		n.metrics.broken.Inc()
		return entity.ErrInvalid
	}
	n.loaders.Do(func() {
		ref, _, ok := n.journal.Number(r.Shard, r.Body)
		if !ok {
			r.Done(responseOf(entity.ErrUnknownEntity))
			return
		}
		body, err := (&wire.Ref{Kind: uint32(ref.Kind), Id: ref.ID.Bytes()}).MarshalVT()
		r.Done(actors.Response{Body: body, Err: err})
	})
	return nil
}

func (n *Node) serveRetry(l *shardactor.Shard, r actors.Request) error {
	if len(r.Body) != 8 {
		n.metrics.broken.Inc()
		return entity.ErrInvalid
	}
	l.RetryEffect(r.Target, binary.BigEndian.Uint64(r.Body), func(there bool, err error) {
		if err != nil {
			r.Done(responseOf(err))
			return
		}
		body := []byte{0}
		if there {
			body[0] = 1
		}
		r.Done(actors.Response{Body: body})
	})
	return nil
}
