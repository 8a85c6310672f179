package service

import (
	"bytes"
	"context"
	"slices"
	"time"

	"parley/engine/msg/agt"
	"parley/gateway/protocol"
)

// CheckConfig refuses a caller while the node cannot know whether access was revoked. A connection that outlasts its
// first answer, and is no session, calls it before it reads on. It may block.
//
// Errors: busy.
func (e *Env) CheckConfig(ctx context.Context) *protocol.Error {
	if e.ConfigConfirmed == nil || e.ConfigConfirmed(ctx) {
		return nil
	}
	const text = "This server has no contact with its cluster. Trying again."
	return protocol.NewError(protocol.Busy).Say(text).After(time.Second)
}

// Recheck returns the refusal that an agent or a program would get for the command now. A command
// that has waited calls it before it reads on. It may block.
//
// Errors: not_signed_in, forbidden, and those of CheckConfig and of the backend.
func (x *Exec) Recheck(ctx context.Context) *protocol.Error {
	if err := x.CheckConfig(ctx); err != nil {
		return err
	}
	config, who, now := x.Backend.Config(), x.Caller, x.Now().UnixMilli()
	expired := who.Key.GetUntil() != 0 && who.Key.Until <= now
	switch {
	case who.Revoked(config), expired:
		return protocol.NewError(protocol.NotSignedIn)
	case who.Key != nil:
		return nil // its permissions never change
	}
	v, err := ViewOf[*agt.View](ctx, x.Backend, who.Own())
	if err != nil {
		return err
	}
	open := func(t *agt.Token) bool { return bytes.Equal(t.TokenHash, who.TokenHash) && t.Until > now }
	if !slices.ContainsFunc(v.GetTokens(), open) {
		return protocol.NewError(protocol.NotSignedIn)
	}
	return x.command.Check(new(PersonOf(config.Agent(who.ID), config)))
}
