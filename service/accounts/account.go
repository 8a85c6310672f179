package accounts

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"time"

	"parley/engine/agent"
	"parley/engine/event"
	"parley/engine/msg/agt"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/secondfactor"
	"parley/service/wire"
)

// How long a one-time link is valid: the default and the bounds.
const (
	linkLife    = time.Hour
	shortestMS  = int64(time.Minute / time.Millisecond)
	longestDays = 7
	longestMS   = int64(longestDays * 24 * time.Hour / time.Millisecond)
)

func (svc *Service) issueLink(_ context.Context, x *service.Exec, b *protocol.IssueLink) (service.Plan, *protocol.Error) {
	agent, valid := x.Target.ID, cmp.Or(b.ValidMS, linkLife.Milliseconds())
	if valid < shortestMS || valid > longestMS {
		return service.Plan{}, service.Invalid("valid_ms")
	}
	link, hash := svc.Link(agent, x.Key, b.Invitation)
	c := &agt.Command{Body: &agt.Command_IssueLink{IssueLink: &agt.IssueLink{Hash: hash, ValidMs: valid}}}
	return service.Plan{Target: x.Target, Body: c, OK: func(event.Message) any { return &protocol.LinkOK{Link: link} }}, nil
}

func (svc *Service) setPassword(ctx context.Context, x *service.Exec, b *protocol.SetPassword) (service.Plan, *protocol.Error) {
	agent := x.Target.ID
	encoded, err := svc.Password(ctx, x.Backend.Config().Agent(agent), x.Key, b.Password)
	if err != nil {
		return service.Plan{}, err
	}
	set := &agt.SetPassword{Encoded: encoded}
	if agent == x.Caller.ID {
		set.Keep = x.Caller.TokenHash
		if err := svc.Confirm(ctx, agent, set.Keep, b.Present, encoded); err != nil {
			return service.Plan{}, err
		}
	}
	c := &agt.Command{Body: &agt.Command_SetPassword{SetPassword: set}}
	return service.Plan{Target: x.Target, Body: c}, nil
}

// confirmPassword checks the caller's password before a change of how the caller signs in, unless the session is new.
func (svc *Service) confirmPassword(ctx context.Context, x *service.Exec, present string) *protocol.Error {
	return svc.Confirm(ctx, x.Caller.ID, x.Caller.TokenHash, present, "")
}

func readAccount(ctx context.Context, x *service.Exec, b *protocol.OfAccount) (*protocol.AccountOK, *protocol.Error) {
	v, err := service.ViewOf[*agt.View](ctx, x.Backend, x.Target)
	if err != nil {
		return nil, err
	}
	c := x.Backend.Config()
	ok := &protocol.AccountOK{
		SSO: c.SignIn.GetEnabled(), Linked: c.Linked(x.Target.ID), Password: v.GetPassword() != "" && c.SignIn.AllowsPassword(x.Target.ID),
		SecondFactor: v.GetSecondFactor() != nil, RecoveryCodes: secondfactor.RecoveryCodesLeft(v.GetSecondFactor()), Sessions: []protocol.AccountSession{},
		SecondFactorRequired: c.SignIn.NeedsSecondFactor(c.Agent(x.Target.ID)), SecondFactorUntil: wire.SecondFactorUntil(v, c),
	}
	for _, t := range v.GetTokens() {
		if t.Until > x.Now().UnixMilli() && !bytes.HasPrefix(t.TokenHash, []byte(agent.DisplayTokenPrefix)) {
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
	var err *protocol.Error
	if x.Target.ID == x.Caller.ID {
		err = svc.confirmPassword(ctx, x, b.Present)
	}
	return service.Plan{Target: x.Target, Body: &agt.Command{Body: &agt.Command_SetSecondFactor{SetSecondFactor: &agt.SecondFactor{}}}}, err
}
