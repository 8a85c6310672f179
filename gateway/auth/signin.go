package auth

import (
	"context"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/protocol"
	"parley/service/wire"
)

// Login checks a password and opens a session. from is the caller's network, empty for loopback, which is not counted. A wrong
// password and an unknown name get the same answer after the same work.
// Errors: wrong_password, sso_required, rate_limited, busy, and those of secondFactor and of the agent.
func (a *Auth) Login(ctx context.Context, from string, b *protocol.Login) (*protocol.TokenOK, *protocol.Error) {
	login, password := b.Login, b.Password
	if wait := a.wait(from, login); wait > 0 {
		return nil, protocol.NewError(protocol.RateLimited).After(wait)
	}
	conf := a.Backend.Config().ByLogin(login)
	encoded, known := a.dummy(), false
	var factor *agt.SecondFactor
	if conf != nil && !conf.Deactivated {
		v, err := a.view(ctx, id.FromBytes(conf.Id))
		if err != nil {
			return nil, err
		}
		if v.GetPassword() != "" {
			encoded, known, factor = v.Password, true, v.SecondFactor
		}
	}
	right, err := a.check(ctx, from, login, password, encoded, known)
	if err != nil {
		return nil, err
	}
	if !right {
		return nil, protocol.NewError(protocol.WrongPassword)
	}
	a.accounts.forget(within(from, login))
	a.networks.forget(from)
	if !a.Backend.Config().SignIn.AllowsPassword(id.FromBytes(conf.Id)) {
		return nil, protocol.NewError(protocol.SSORequired)
	}
	recoveryCodes, err := a.secondFactor(ctx, from, conf, factor, b)
	if err != nil {
		return nil, err
	}
	ok, err := a.open(ctx, conf, id.ID{}, &agt.OpenToken{Address: from})
	if err == nil {
		ok.RecoveryCodes = recoveryCodes
	}
	return ok, err
}

// Redeem opens a session for a one-time link. If the answer of the agent is lost, the link may be used up although nobody has
// the token: another request with the same link within redeemAgain repeats the same command and returns that token.
// Errors: link_invalid (wrong, used or too old), rate_limited, and those of the backend and of the agent.
func (a *Auth) Redeem(ctx context.Context, from, link string) (*protocol.TokenOK, *protocol.Error) {
	now := a.Now()
	if wait := a.networks.wait(from, now); wait > 0 {
		return nil, protocol.NewError(protocol.RateLimited).After(wait)
	}
	conf, linkHash, err := a.parseLink(ctx, link)
	if err != nil {
		return nil, err
	}
	if conf == nil {
		a.networks.failed(from, now)
		a.failures.add(id.ID{}, from)
		return nil, protocol.NewError(protocol.LinkInvalid)
	}
	agent := id.FromBytes(conf.Id)
	try, bad := a.tries.begin(linkHash, now, func() (attempt, error) { return a.attempt(conf, from) })
	if bad != nil {
		return nil, protocol.NewError(protocol.Internal)
	}
	err = a.ask(ctx, agent, try.key, &agt.Command{Body: &agt.Command_RedeemLink{
		RedeemLink: &agt.RedeemLink{Hash: linkHash, TokenHash: try.hash, ValidMs: a.TokenLife.Milliseconds(), Address: try.from}}})
	switch {
	case err == nil:
		a.tries.end(linkHash)
		session := &protocol.TokenOK{Token: try.token, Agent: wire.Person(conf)}
		if a.isInvitation(link) {
			session.Invitation = &protocol.AccountInvitation{Login: conf.Login}
		}
		return session, nil
	case err.Row().Do == protocol.Retry:
		return nil, err
	}
	a.tries.end(linkHash)
	a.networks.failed(from, now)
	a.failures.add(agent, from)
	return nil, protocol.NewError(protocol.LinkInvalid)
}

// open opens a session for an agent who is authenticated. It completes how with the token.
func (a *Auth) open(ctx context.Context, conf *centre.Agent, key id.ID, how *agt.OpenToken) (*protocol.TokenOK, *protocol.Error) {
	agent := id.FromBytes(conf.Id)
	token, hash, bad := a.token(conf)
	if bad != nil {
		return nil, protocol.NewError(protocol.Internal)
	}
	how.TokenHash, how.ValidMs = hash, a.TokenLife.Milliseconds()
	if err := a.ask(ctx, agent, key, &agt.Command{Body: &agt.Command_OpenToken{OpenToken: how}}); err != nil {
		return nil, err
	}
	return &protocol.TokenOK{Token: token, Agent: wire.Person(conf)}, nil
}

// check compares a password. Only a few are compared at the same time, because each takes 19 MiB. The rate limit is checked
// again afterwards, because many simultaneous attempts may have failed meanwhile.
// Errors: busy, rate_limited.
func (a *Auth) check(ctx context.Context, from, login, password, encoded string, known bool) (bool, *protocol.Error) {
	if err := a.enter(ctx); err != nil {
		return false, err
	}
	defer a.leave()
	if wait := a.wait(from, login); wait > 0 {
		return false, protocol.NewError(protocol.RateLimited).After(wait)
	}
	a.checked.Inc()
	right, err := a.matches(password, encoded)
	if err != nil {
		return false, protocol.NewError(protocol.Internal)
	}
	if !right || !known {
		now := a.Now()
		a.accounts.failed(within(from, login), now)
		a.networks.failed(from, now)
		a.failures.add(id.FromBytes(a.Backend.Config().ByLogin(login).GetId()), from)
		return false, nil
	}
	return true, nil
}

// within is the name under which failures of an account from a network are counted.
func within(from, login string) string { return from + " " + fold(login) }

// wait returns how long the account and the network must wait for their next attempt.
func (a *Auth) wait(from, login string) time.Duration {
	now := a.Now()
	return max(a.accounts.wait(within(from, login), now), a.networks.wait(from, now))
}

func (a *Auth) enter(ctx context.Context) *protocol.Error {
	select {
	case a.hashing <- struct{}{}:
		return nil
	case <-ctx.Done():
		return protocol.NewError(protocol.Busy).After(busyFor)
	}
}

func (a *Auth) leave() { <-a.hashing }
