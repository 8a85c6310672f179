package accounts

import (
	"cmp"
	"context"
	"time"

	"parley/engine/event"
	"parley/engine/msg/agt"
	"parley/gateway/protocol"
	"parley/service"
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
