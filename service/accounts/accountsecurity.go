package accounts

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"slices"

	"parley/engine/agent"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/secondfactor"
)

// accountOf returns the caller's own account, or another one that the caller may manage.
func accountOf(x *service.Exec, b *protocol.OfAccount) (id.Ref, *protocol.Error) {
	var r service.Reader
	agent := agentOrSelf(x, &r, b.Agent)
	switch {
	case r.Err != nil:
		return agent, r.Err
	case agent.ID != x.Caller.ID && !x.Caller.Can(service.SignInManage):
		return agent, x.Caller.Lacks(service.SignInManage)
	case x.Backend.Config().Agent(agent.ID) == nil:
		return agent, protocol.NewError("unknown_agent")
	}
	return agent, nil
}

// accountView reads an agent. It may return nil for one who has never signed in.
func accountView(ctx context.Context, x *service.Exec, agent id.ID) (*agt.View, *protocol.Error) {
	m, err := x.Backend.View(ctx, id.Ref{Kind: id.Agent, ID: agent})
	if err != nil && !errors.Is(err, entity.ErrUnknownEntity) {
		return nil, service.Fault(err)
	}
	v, _ := m.(*agt.View)
	return v, nil
}

// confirmPassword checks the caller's password before a change of how the caller signs in, unless the session is new.
func (svc *Service) confirmPassword(ctx context.Context, x *service.Exec, present string) *protocol.Error {
	return svc.Confirm(ctx, x.Caller.ID, x.Caller.TokenHash, present, "")
}

func readAccount(ctx context.Context, x *service.Exec, b *protocol.OfAccount) (*protocol.AccountOK, *protocol.Error) {
	agent, err := accountOf(x, b)
	if err != nil {
		return nil, err
	}
	v, err := accountView(ctx, x, agent.ID)
	if err != nil {
		return nil, err
	}
	c := x.Backend.Config()
	issuer := c.Accounts[agent.ID].GetIssuer()
	ok := &protocol.AccountOK{
		SSO: c.SignIn.GetEnabled(), Linked: issuer != "" && issuer == c.SignIn.GetIssuer(), Password: v.GetPassword() != "" && c.SignIn.AllowsPassword(agent.ID),
		SecondFactor: v.GetSecondFactor() != nil, RecoveryCodes: secondfactor.RecoveryCodesLeft(v.GetSecondFactor()), Sessions: []protocol.AccountSession{},
		SecondFactorRequired: c.SignIn.NeedsSecondFactor(c.Agent(agent.ID)),
	}
	for _, t := range v.GetTokens() {
		if t.Until > x.Now().UnixMilli() && !isDisplay(t.TokenHash) {
			ok.Sessions = append(ok.Sessions, protocol.AccountSession{
				ID: hex.EncodeToString(t.TokenHash), Since: t.Since, Address: t.Address, Current: bytes.Equal(t.TokenHash, x.Caller.TokenHash)})
		}
	}
	slices.SortStableFunc(ok.Sessions, func(a, b protocol.AccountSession) int { return cmp.Compare(b.Since, a.Since) })
	return ok, nil
}

func endSession(_ context.Context, x *service.Exec, b *protocol.EndSession) (service.Plan, *protocol.Error) {
	hash, err := hex.DecodeString(b.ID)
	if err != nil || len(hash) != sha256.Size {
		return service.Plan{}, service.Invalid("id")
	}
	return service.Plan{Target: x.Caller.Own(), Body: &agt.Command{Body: &agt.Command_SignOut{SignOut: &agt.SignOut{TokenHash: hash}}}}, nil
}

func beginSecondFactor(_ context.Context, x *service.Exec, _ *protocol.Empty) (*protocol.SecondFactorSetup, *protocol.Error) {
	return secondfactor.Account{Backend: x.Backend, Agent: x.Caller.ID}.Setup(x.Unique())
}

func (svc *Service) setSecondFactor(ctx context.Context, x *service.Exec, b *protocol.SetSecondFactor) (service.Plan, *protocol.Error) {
	if err := svc.confirmPassword(ctx, x, b.Present); err != nil {
		return service.Plan{}, err
	}
	set, codes := secondfactor.Account{Backend: x.Backend, Agent: x.Caller.ID}.Confirm(b.Setup, b.Code, x.Now())
	if set == nil {
		return service.Plan{}, protocol.NewError(protocol.WrongCode)
	}
	return service.Plan{Target: x.Caller.Own(), Body: set, OK: func(event.Message) any { return &protocol.RecoveryCodesOK{RecoveryCodes: codes} }}, nil
}

func (svc *Service) removeSecondFactor(ctx context.Context, x *service.Exec, b *protocol.RemoveSecondFactor) (service.Plan, *protocol.Error) {
	agent, err := accountOf(x, &b.OfAccount)
	if err == nil && agent.ID == x.Caller.ID {
		err = svc.confirmPassword(ctx, x, b.Present)
	}
	return service.Plan{Target: agent, Body: &agt.Command{Body: &agt.Command_SetSecondFactor{SetSecondFactor: &agt.SecondFactor{}}}}, err
}

func isDisplay(tokenHash []byte) bool {
	return bytes.HasPrefix(tokenHash, []byte(agent.DisplayTokenPrefix))
}
