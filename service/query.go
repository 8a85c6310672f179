package service

import (
	"context"
	"errors"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/internal/cpushare"
)

// QueryWithin is how long a query may take, including the wait for its turn. A report over years needs longer than any other read.
const QueryWithin = 30 * time.Second

// TakesTurns reports whether a command waits for its turn among the queries. A list of the caller's own open conversations does not: it reads
// only these, and every console asks for it. If thousands of them waited while a gateway's clients reconnect, their timeouts would cause further
// reconnections.
func (c *Command) TakesTurns(x *Exec, body any) bool {
	b, ok := body.(*protocol.List)
	if !ok {
		return c.Query
	}
	self := id.Format(id.Agent, x.Caller.ID)
	ownWork := b.ReturnsTo == self && b.Status == "new" || b.Owner == self && b.Sort == "" && (b.Parked || b.Ended != nil && !*b.Ended)
	return !ownWork
}

// InTurn runs work as a query of a caller, who is named by an id or a network address. Errors: rate_limited and busy; work has not run then.
func (e *Env) InTurn(ctx context.Context, caller [16]byte, work func(context.Context)) *protocol.Error {
	switch err := e.Queries.Run(ctx, caller, work); {
	case err == nil:
		return nil
	case errors.Is(err, cpushare.ErrTooMany):
		return protocol.NewError(protocol.RateLimited).After(time.Second).Say("Too many of your queries are waiting. Wait for their answers before you send more.")
	default:
		return protocol.NewError(protocol.Busy).After(time.Second).Say("The query did not get its turn in time. Send fewer queries at once, or try again in a moment.")
	}
}
