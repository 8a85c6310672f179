package service

import (
	"context"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/protocol"
)

// accounts are the commands about signing in.
var accounts = []*Command{
	ask[protocol.IssueLink, protocol.LinkOK](Command{Name: "issue_link", Needs: agentManage, Summary: "Create a link that signs an agent in once."}, issueLink),
	ask[protocol.InviteAgent, protocol.Empty](Command{Name: "invite_agent", Needs: agentManage, Within: inviteWithin + 5*time.Second,
		Summary: "Send an agent a link that signs in once within 7 days, by the e-mail account of the inbox in the setting `invitation_inbox`."}, inviteAgent),
	blocking(ask[protocol.SetPassword, protocol.Empty](Command{Name: "set_password", Needs: accountUse, Or: agentManage,
		Summary: "Set one's own password."}, setPassword)),
	read[protocol.Empty, protocol.PushKeyOK](Command{Name: "push_key", Needs: accountUse, Summary: "Return the key with which a browser subscribes to notifications."}, pushKey),
	ask[protocol.SubscribePush, protocol.Empty](Command{Name: "subscribe_push", Needs: accountUse,
		Summary: "Notify this browser while no page is open, until the session ends. A second call replaces the subscription."}, subscribePush),
	ask[protocol.Empty, protocol.Empty](Command{Name: "unsubscribe_push", Needs: accountUse, Summary: "Stop notifying this browser."}, unsubscribePush),
}

// How long a one-time link is valid: the default and the bounds.
const (
	linkLife    = time.Hour
	shortestMS  = int64(time.Minute / time.Millisecond)
	longestDays = 7
	longestMS   = int64(longestDays * 24 * time.Hour / time.Millisecond)
)

func issueLink(_ context.Context, x *Exec, b *protocol.IssueLink) (plan, *protocol.Error) {
	var r reader
	agent := r.id(id.Agent, "agent", b.Agent)
	valid := b.ValidMS
	if valid == 0 {
		valid = linkLife.Milliseconds()
	}
	if valid < shortestMS || valid > longestMS {
		r.fail("valid_ms")
	}
	if r.err == nil && x.Backend.Config().Agent(agent) == nil {
		r.err = protocol.NewError("unknown_agent")
	}
	if r.err != nil {
		return plan{}, r.err
	}
	link, hash := x.Link(agent, x.Key, b.Invitation)
	c := &agt.Command{Body: &agt.Command_IssueLink{IssueLink: &agt.IssueLink{Hash: hash, ValidMs: valid}}}
	return plan{target: id.Ref{Kind: id.Agent, ID: agent}, body: c, ok: func(event.Message) any { return &protocol.LinkOK{Link: link} }}, nil
}

func setPassword(ctx context.Context, x *Exec, b *protocol.SetPassword) (plan, *protocol.Error) {
	var r reader
	agent := x.agentOrSelf(&r, b.Agent).ID
	switch {
	case r.err != nil:
		return plan{}, r.err
	case agent != x.Caller.ID && !x.Caller.can(agentManage):
		return plan{}, x.Caller.lacks(agentManage)
	case x.Backend.Config().Agent(agent) == nil:
		return plan{}, protocol.NewError("unknown_agent")
	}
	encoded, err := x.Password(ctx, x.Backend.Config().Agent(agent), x.Key, b.Password)
	if err != nil {
		return plan{}, err
	}
	set := &agt.SetPassword{Encoded: encoded}
	if agent == x.Caller.ID {
		set.Keep = x.Caller.TokenHash
		if err := x.Confirm(ctx, agent, set.Keep, b.Present, encoded); err != nil {
			return plan{}, err
		}
	}
	c := &agt.Command{Body: &agt.Command_SetPassword{SetPassword: set}}
	return plan{target: id.Ref{Kind: id.Agent, ID: agent}, body: c}, nil
}

// agentOrSelf reads the field agent of a command that people can use for themselves by leaving it out. A program must name an agent.
func (x *Exec) agentOrSelf(r *reader, agent string) id.Ref {
	if agent == "" && x.Caller.Key == nil {
		return x.Caller.Own()
	}
	return id.Ref{Kind: id.Agent, ID: r.id(id.Agent, "agent", agent)}
}

// blocking marks a command whose preparation may take a while: it computes, or reads an entity.
func blocking(c *Command) *Command {
	c.blocks = func(*Exec, any) bool { return true }
	return c
}
