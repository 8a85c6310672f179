package actornode

import (
	"cmp"
	"context"
	"errors"

	"parley/actors"
	"parley/actors/entityactor"
	"parley/actors/stages"
	"parley/engine/entity"
	"parley/internal/cpushare"
	"parley/internal/dispatch"
)

// forwardToLeader sends a call to the node that leads its shard. A call that cannot be sent was certainly not executed.
func (n *Node) forwardToLeader(c *entityactor.Call, shard uint16) {
	r, err := n.request(c, shard)
	if err != nil || n.options.Calls == nil {
		n.dispatcher.Go(dispatch.Func(func() { c.Fail(actors.ErrNotHere) }))
		return
	}
	r.Done = func(a actors.Response) { c.Finish(n.answered(c, a)) }
	n.options.Calls.Call(r)
}

// unconfirmedView is the body of a request for a view that needs no ReadIndex. Release 0.5.0 ignores it.
var unconfirmedView = []byte{1}

var errStays = errors.New("actors: this call does not travel")

func (n *Node) request(c *entityactor.Call, shard uint16) (actors.Request, error) {
	r := actors.Request{Kind: actors.Command, Shard: shard, Target: c.Target, Inner: c.Class != entityactor.ClientCall, By: c.Input.By, Key: c.Input.Key, Cause: c.Input.Cause,
		Within: defaultWait, Config: n.Config().Version, Doubt: c.InDoubt, Timer: c.Timer}
	if !c.Deadline.IsZero() {
		r.Within = c.Deadline.Sub(n.now())
	}
	switch {
	case c.Read != nil && c.Read.Transferable():
		r.Kind, r.Body = c.Read.Kind, c.Read.Part
		if c.Read.Unconfirmed {
			r.Body = unconfirmedView
		}
		return r, nil
	case c.Input.Body != nil:
		var err error
		r.Body, err = c.Input.Body.MarshalVT()
		return r, err
	}
	return r, errStays
}

// answered converts the response of another node to the answer of a call.
func (n *Node) answered(c *entityactor.Call, r actors.Response) actors.Answer {
	switch {
	case r.Err != nil:
		return actors.Answer{Err: r.Err, RetryAfter: r.RetryAfter}
	case c.Read != nil && r.Code == "":
		return n.arrived(c.Read, c.Target, r)
	}
	t := n.types[c.Target.Kind]
	if t == nil {
		return actors.Answer{Err: actors.ErrInternal}
	}
	return entityactor.VerdictAnswer(r.Code, r.Detail, r.Body, t.Reply)
}

// wait sends a request to another node and waits for the response. Errors: those of package actors, *entity.Refusal, and those of
// ctx.
func (n *Node) wait(ctx context.Context, r actors.Request) (answer actors.Response, err error) {
	cpushare.Wait(ctx, func() { answer, err = n.call(ctx, r) })
	return answer, err
}

func (n *Node) call(ctx context.Context, r actors.Request) (actors.Response, error) {
	if n.options.Calls == nil {
		return actors.Response{}, actors.ErrNotHere
	}
	r.Within, r.Config = cmp.Or(r.Within, defaultWait), n.Config().Version
	if !r.Query { // a query asks all nodes at once, and works here meanwhile
		var after stages.Stage
		r.Timer, after = stages.BeginCall(ctx)
		defer r.Timer.Enter(after)
	}
	got := make(chan actors.Response, 1)
	r.Done = func(a actors.Response) { got <- a }
	n.options.Calls.Call(r)
	select {
	case a := <-got:
		if a.Err == nil && a.Code != "" {
			return a, entity.Refuse(a.Code, a.Detail)
		}
		return a, a.Err
	case <-ctx.Done():
		return actors.Response{}, ctx.Err()
	}
}
