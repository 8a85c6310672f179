package auth

import (
	"context"
	"io"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/protocol"
	"parley/service/secondfactor"
)

// A node checks codeTries codes of an account at once, and then one in codeEvery. The network does not matter, because only somebody who
// knows the password gets that far.
const (
	codeTries = 10
	codeEvery = 5 * time.Minute
)

// secondFactor checks the code of a sign-in whose password was right. f is nil if the agent has no second factor. If the role needs one,
// it is set up here, and the recovery codes are returned.
// Errors: code_needed, second_factor_needed, second_factor_expired, wrong_code, rate_limited, busy, and those of the agent.
func (a *Auth) secondFactor(ctx context.Context, from string, conf *centre.Agent, f *agt.SecondFactor, b *protocol.Login) ([]string, *protocol.Error) {
	account := secondfactor.Account{Backend: a.Backend, Agent: id.FromBytes(conf.Id)}
	switch {
	case f == nil && a.Backend.Config().SignIn.NeedsSecondFactor(conf):
		return a.enrol(ctx, account, b)
	case f == nil:
		return nil, nil
	}
	keys := a.Backend.Config().SecretKeys
	key, valid := keys.Find(a.Backend.Derive, f.KeyVersion, a.Now())
	switch {
	case f.KeyVersion > keys.CurrentVersion(): // this node does not have the newest configuration yet
		return nil, protocol.NewError(protocol.Busy).After(busyFor)
	case !valid: // the password alone does not set up another one, because a backup that has the old key also has its hash
		return nil, protocol.NewError(protocol.SecondFactorExpired)
	case b.Code == "":
		return nil, protocol.NewError(protocol.CodeNeeded)
	}
	if wait, ok := a.codes.Take(account.Agent, a.Now()); !ok {
		return nil, protocol.NewError(protocol.RateLimited).After(wait)
	}
	err := protocol.NewError(protocol.WrongCode)
	if use := account.Match(key, f.Salt, b.Code, a.Now()); use != nil {
		err = a.ask(ctx, account.Agent, id.ID{}, &agt.Command{Body: &agt.Command_UseCode{UseCode: use}})
	}
	if err != nil && err.Code == protocol.WrongCode {
		a.failures.add(account.Agent, from)
	}
	return nil, err
}

func (a *Auth) enrol(ctx context.Context, account secondfactor.Account, b *protocol.Login) ([]string, *protocol.Error) {
	if b.Setup != "" {
		set, codes := account.Confirm(b.Setup, b.Code, a.Now())
		if set == nil {
			return nil, protocol.NewError(protocol.WrongCode)
		}
		return codes, a.ask(ctx, account.Agent, id.ID{}, set)
	}
	var salt id.ID
	if _, err := io.ReadFull(a.Rand, salt[:]); err != nil {
		return nil, protocol.NewError(protocol.Internal)
	}
	s, err := account.Setup(salt)
	if err != nil {
		return nil, err
	}
	return nil, protocol.NewError(protocol.SecondFactorNeeded).With("setup", s.Setup).With("secret", s.Secret).With("qr", s.QR)
}
