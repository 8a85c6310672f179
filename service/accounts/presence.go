package accounts

import (
	"context"

	"parley/engine/agent"
	"parley/engine/msg/agt"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/wire"
)

func presence(_ context.Context, x *service.Exec, b *protocol.SetPresence) (service.Plan, *protocol.Error) {
	var r service.Reader
	p := service.Parsed(&r, "state", b.State, wire.PresenceOf)
	target := x.AgentOrSelf(&r, b.Agent)
	if p != agt.Presence_CALL && (b.Call != "" || b.Ended) {
		r.Fail("state")
	}
	if b.Say != "" && (target == x.Caller.Own() || p == agt.Presence_CALL) {
		r.Fail("say")
	}
	c := &agt.SetPresence{Presence: p, Reason: r.LimitText("reason", b.Reason, 200), Call: r.LimitText("call", b.Call, 100), Ended: b.Ended, Say: r.LimitText("say", b.Say, agent.MaxSay)}
	return service.Plan{Target: target, Body: &agt.Command{Body: &agt.Command_SetPresence{SetPresence: c}}}, r.Err
}

func exported(_ context.Context, x *service.Exec, b *protocol.Exported) (service.Plan, *protocol.Error) {
	noted := &agt.AuditAction{Body: &agt.AuditAction_Exported{Exported: b.File}}
	if b.File == "" {
		return service.Plan{}, service.Invalid("file")
	}
	return service.Plan{Target: x.Caller.Own(), Body: &agt.Command{Body: &agt.Command_NoteDeed{NoteDeed: noted}}}, nil
}

func signOut(_ context.Context, x *service.Exec, b *protocol.SignOut) (service.Plan, *protocol.Error) {
	var r service.Reader
	target := x.AgentOrSelf(&r, b.Agent)
	c := &agt.SignOut{TokenHash: x.Caller.TokenHash, All: b.All, Say: r.LimitText("say", b.Say, agent.MaxSay)}
	switch {
	case target != x.Caller.Own():
		c.TokenHash = nil
	case b.Say != "":
		r.Fail("say")
	}
	return service.Plan{Target: target, Body: &agt.Command{Body: &agt.Command_SignOut{SignOut: c}}}, r.Err
}
