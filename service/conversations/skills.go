package conversations

import (
	"context"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/wire"
)

func setSkills(ctx context.Context, x *service.Exec, b *protocol.SetSkills) (service.Plan, *protocol.Error) {
	var r service.Reader
	target, required := r.Conv(b.Conv), wire.ReadRequirements(b.Skills)
	if b.Skills == nil {
		r.Fail("skills")
	}
	ok := &protocol.SetSkillsOK{}
	if r.Err == nil && len(required) > 0 && centre.ValidRequirements(required) {
		if v, bad := x.View(ctx, target.ID); bad == nil { // without access, the conversation refuses the command itself
			ok.Warnings = service.AppendSkillWarnings(nil, x.Backend.Config(), id.FromBytes(v.Queue), required)
		}
	}
	body := &conv.Command{Body: &conv.Command_SetSkills{SetSkills: &conv.Skills{Required: required}}}
	return service.Plan{Target: target, Body: body, OK: func(event.Message) any { return ok }}, r.Err
}
