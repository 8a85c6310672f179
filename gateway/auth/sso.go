package auth

import (
	"context"
	"io"

	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/protocol"
	"parley/service/accounts"
)

// BeginSSO begins a sign-in at the identity provider. Errors: those of accounts.Service.BeginSSO.
func (a *Auth) BeginSSO(svc *accounts.Service) (*protocol.BeginSSOOK, *protocol.Error) {
	var r [26]byte
	if _, err := io.ReadFull(a.Rand, r[:]); err != nil {
		return nil, protocol.NewError(protocol.Internal)
	}
	return svc.BeginSSO(id.V7(a.Now(), [10]byte(r[:10])), id.ID(r[10:]))
}

// FinishSSO opens a session for the agent who has signed in at the provider. The attempt is the key of that command, so it opens one
// session even if the provider accepts its code twice.
// Errors: rate_limited, and those of accounts.Service.FinishSSO and of the agent.
func (a *Auth) FinishSSO(ctx context.Context, svc *accounts.Service, from string, b *protocol.FinishSSO) (*protocol.TokenOK, *protocol.Error) {
	// Failures are counted apart from those of passwords, so that an outage of the provider does not delay the emergency administrator.
	if wait := a.ssoNetworks.wait(from, a.Now()); wait > 0 {
		return nil, protocol.NewError(protocol.RateLimited).After(wait)
	}
	conf, err := svc.FinishSSO(ctx, b)
	if err != nil {
		a.ssoNetworks.failed(from, a.Now())
		a.failures.add(id.ID{}, from)
		return nil, err
	}
	a.ssoNetworks.forget(from)
	ok, err := a.open(ctx, conf, accounts.AttemptKey(b.Attempt), &agt.OpenToken{Address: from, Sso: true})
	if err != nil && err.Code == protocol.KeyReused {
		err = protocol.NewError(protocol.LinkInvalid).Say("This sign-in was used before. Sign in again.")
	}
	return ok, err
}
