package accounts

import (
	"context"
	"time"

	"parley/engine/event"
	"parley/engine/id"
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
	var r service.Reader
	agent := r.ID(id.Agent, "agent", b.Agent)
	valid := b.ValidMS
	if valid == 0 {
		valid = linkLife.Milliseconds()
	}
	if valid < shortestMS || valid > longestMS {
		r.Fail("valid_ms")
	}
	if r.Err == nil && x.Backend.Config().Agent(agent) == nil {
		r.Err = protocol.NewError("unknown_agent")
	}
	if r.Err != nil {
		return service.Plan{}, r.Err
	}
	link, hash := svc.Link(agent, x.Key, b.Invitation)
	c := &agt.Command{Body: &agt.Command_IssueLink{IssueLink: &agt.IssueLink{Hash: hash, ValidMs: valid}}}
	return service.Plan{Target: id.Ref{Kind: id.Agent, ID: agent}, Body: c, OK: func(event.Message) any { return &protocol.LinkOK{Link: link} }}, nil
}

func (svc *Service) setPassword(ctx context.Context, x *service.Exec, b *protocol.SetPassword) (service.Plan, *protocol.Error) {
	var r service.Reader
	agent := agentOrSelf(x, &r, b.Agent).ID
	switch {
	case r.Err != nil:
		return service.Plan{}, r.Err
	case agent != x.Caller.ID && !x.Caller.Can(service.AgentManage):
		return service.Plan{}, x.Caller.Lacks(service.AgentManage)
	case x.Backend.Config().Agent(agent) == nil:
		return service.Plan{}, protocol.NewError("unknown_agent")
	}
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
	return service.Plan{Target: id.Ref{Kind: id.Agent, ID: agent}, Body: c}, nil
}

// agentOrSelf reads the field agent of a command that people can use for themselves by leaving it out. A program must name an agent.
func agentOrSelf(x *service.Exec, r *service.Reader, agent string) id.Ref {
	if agent == "" && x.Caller.Key == nil {
		return x.Caller.Own()
	}
	return id.Ref{Kind: id.Agent, ID: r.ID(id.Agent, "agent", agent)}
}
