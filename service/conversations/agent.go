package conversations

import (
	"context"
	"strings"

	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/wire"
)

func (svc *Service) note(ctx context.Context, x *service.Exec, b *protocol.Send) (service.Plan, *protocol.Error) {
	return svc.post(ctx, x, b, true)
}

func accept(_ context.Context, _ *service.Exec, b *protocol.OfOffer) (service.Plan, *protocol.Error) {
	var r service.Reader
	target := r.Conv(b.Conv)
	c := &conv.Command{Body: &conv.Command_Accept{Accept: &conv.Accept{R: r.Offer(b.Offer)}}}
	return service.Plan{Target: target, Body: c, OK: func(reply event.Message) any {
		a, _ := reply.(*conv.Reply)
		return &protocol.SeqOK{Seq: a.GetSeq()}
	}}, r.Err
}

func decline(_ context.Context, _ *service.Exec, b *protocol.Decline) (service.Plan, *protocol.Error) {
	var r service.Reader
	target := r.Conv(b.Conv)
	return service.Plan{Target: target, Body: &conv.Command{Body: &conv.Command_Decline{Decline: &conv.Decline{R: r.Offer(b.Offer), Reason: strings.TrimSpace(b.Reason)}}}}, r.Err
}

// plain returns the function of a command that has no fields besides the conversation. The message is shared and must not be changed.
func plain(c *conv.Command) func(context.Context, *service.Exec, *protocol.OfConv) (service.Plan, *protocol.Error) {
	return func(_ context.Context, _ *service.Exec, b *protocol.OfConv) (service.Plan, *protocol.Error) {
		var r service.Reader
		return service.Plan{Target: r.Conv(b.Conv), Body: c}, r.Err
	}
}

// expectedOwner returns nil if the command has no condition.
func expectedOwner(r *service.Reader, c protocol.OwnerCondition) *conv.ExpectOwner {
	switch c.ExpectOwner {
	case "":
		return nil
	case "none":
		return &conv.ExpectOwner{}
	}
	return &conv.ExpectOwner{Agent: r.IDBytes(id.Agent, "expect_owner", c.ExpectOwner)}
}

func deleteConversation(_ context.Context, _ *service.Exec, b *protocol.Delete) (service.Plan, *protocol.Error) {
	var r service.Reader
	c := &conv.Command{Body: &conv.Command_Delete{Delete: &conv.Delete{}}, ExpectOwner: expectedOwner(&r, b.OwnerCondition)}
	return service.Plan{Target: r.Conv(b.Conv), Body: c}, r.Err
}

func unassign(_ context.Context, _ *service.Exec, b *protocol.Unassign) (service.Plan, *protocol.Error) {
	var r service.Reader
	c := &conv.Command{Body: &conv.Command_Unassign{Unassign: &conv.Unassign{}}, ExpectOwner: expectedOwner(&r, b.OwnerCondition)}
	return service.Plan{Target: r.Conv(b.Conv), Body: c}, r.Err
}

func reviewToolCall(_ context.Context, _ *service.Exec, b *protocol.ReviewToolCall) (service.Plan, *protocol.Error) {
	var r service.Reader
	review := &conv.ReviewToolCall{Call: b.Call, Approve: b.Approve}
	c := &conv.Command{Body: &conv.Command_ReviewToolCall{ReviewToolCall: review}}
	return service.Plan{Target: r.Conv(b.Conv), Body: c}, r.Err
}

func resolve(_ context.Context, x *service.Exec, b *protocol.Resolve) (service.Plan, *protocol.Error) {
	var r service.Reader
	service.InRange(&r, "after_ms", b.AfterMS, 0, conversation.MaxUndo.Milliseconds())
	if b.ReplyToSeq != 0 && !x.Caller.IsBot() {
		r.Fail("reply_to_seq")
	}
	c := &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{AfterMs: b.AfterMS, ReplyToSeq: b.ReplyToSeq}}, ExpectOwner: expectedOwner(&r, b.OwnerCondition)}
	return service.Plan{Target: r.Conv(b.Conv), Body: c, OK: func(reply event.Message) any {
		a, _ := reply.(*conv.Reply)
		return &protocol.ResolveOK{ResolveAt: a.GetResolveAt()}
	}}, r.Err
}

// setStatus leaves what the status and the end of a snooze mean to the conversation.
func setStatus(_ context.Context, _ *service.Exec, b *protocol.SetStatus) (service.Plan, *protocol.Error) {
	var r service.Reader
	target := r.Conv(b.Conv)
	status := service.Parsed(&r, "status", b.Status, wire.StatusOf)
	c := &conv.SetStatus{Status: status, Until: r.LimitText("until", string(b.Until), 40)}
	return service.Plan{Target: target, Body: &conv.Command{Body: &conv.Command_SetStatus{SetStatus: c}}}, r.Err
}

func setPriority(_ context.Context, _ *service.Exec, b *protocol.SetPriority) (service.Plan, *protocol.Error) {
	var r service.Reader
	target := r.Conv(b.Conv)
	priority := service.Parsed(&r, "priority", b.Priority, wire.PriorityOf)
	return service.Plan{Target: target, Body: &conv.Command{Body: &conv.Command_SetPriority{SetPriority: &conv.SetPriority{Priority: priority}}}}, r.Err
}

// pick assigns the conversation to the caller (docs/internals/rules.md, T10).
func pick(_ context.Context, x *service.Exec, b *protocol.OfConv) (service.Plan, *protocol.Error) {
	var r service.Reader
	c := &conv.Command{Body: &conv.Command_Assign{Assign: &conv.Assign{Agent: x.Caller.ID.Bytes()}}}
	return service.Plan{Target: r.Conv(b.Conv), Body: c}, r.Err
}

// transfer refuses a queue that is closed or full, or that no agent serves at the moment, unless the sender insists. An agent's entity decides about that agent.
func transfer(ctx context.Context, x *service.Exec, b *protocol.Transfer) (service.Plan, *protocol.Error) {
	var r service.Reader
	target := r.Conv(b.Conv)
	c, expected := &conv.Transfer{Note: b.Note, Anyway: b.Anyway}, expectedOwner(&r, b.OwnerCondition)
	switch {
	case b.Agent != "" && b.Queue != "":
		r.Fail("queue")
	case b.Agent != "":
		c.Agent = r.IDBytes(id.Agent, "agent", b.Agent)
	default:
		c.Queue = r.IDBytes(id.Queue, "queue", b.Queue)
	}
	if r.Err != nil {
		return service.Plan{}, r.Err
	}
	if !b.Anyway && len(c.Queue) > 0 {
		if err := takesTransfer(ctx, x, target.ID, id.FromBytes(c.Queue)); err != nil {
			return service.Plan{}, err
		}
	}
	return service.Plan{Target: target, Body: &conv.Command{Body: &conv.Command_Transfer{Transfer: c}, ExpectOwner: expected}}, nil
}

func invite(_ context.Context, _ *service.Exec, b *protocol.Invite) (service.Plan, *protocol.Error) {
	var r service.Reader
	target := r.Conv(b.Conv)
	c := &conv.Invite{Agent: r.IDBytes(id.Agent, "agent", b.Agent), Note: b.Note}
	return service.Plan{Target: target, Body: &conv.Command{Body: &conv.Command_Invite{Invite: c}}}, r.Err
}

func leave(_ context.Context, _ *service.Exec, b *protocol.Leave) (service.Plan, *protocol.Error) {
	var r service.Reader
	target, c := r.Conv(b.Conv), &conv.Leave{Agent: r.OptionalID(id.Agent, "agent", b.Agent)}
	return service.Plan{Target: target, Body: &conv.Command{Body: &conv.Command_Leave{Leave: c}}}, r.Err
}

func assign(_ context.Context, _ *service.Exec, b *protocol.Assign) (service.Plan, *protocol.Error) {
	var r service.Reader
	target := r.Conv(b.Conv)
	c := &conv.Assign{Agent: r.IDBytes(id.Agent, "agent", b.Agent), Forced: b.Forced}
	expected := expectedOwner(&r, b.OwnerCondition)
	return service.Plan{Target: target, Body: &conv.Command{Body: &conv.Command_Assign{Assign: c}, ExpectOwner: expected}}, r.Err
}

func endWrapUp(_ context.Context, x *service.Exec, b *protocol.OfConv) (service.Plan, *protocol.Error) {
	var r service.Reader
	c := &agt.EndWrapUp{Conversation: r.Conv(b.Conv).ID.Bytes()}
	return service.Plan{Target: x.Caller.Own(), Body: &agt.Command{Body: &agt.Command_EndWrapUp{EndWrapUp: c}}}, r.Err
}

func readMention(_ context.Context, x *service.Exec, b *protocol.OfConv) (service.Plan, *protocol.Error) {
	var r service.Reader
	c := &agt.ReadMention{Conversation: r.Conv(b.Conv).ID.Bytes()}
	return service.Plan{Target: x.Caller.Own(), Body: &agt.Command{Body: &agt.Command_ReadMention{ReadMention: c}}}, r.Err
}

// handover takes a queue that is closed or full, unlike transfer, because the customer needs a person in any case.
func handover(_ context.Context, x *service.Exec, b *protocol.Handover) (service.Plan, *protocol.Error) {
	var r service.Reader
	target, c := r.Conv(b.Conv), &conv.HandOver{Summary: r.LimitText("summary", b.Summary, x.MessageLimit()), Text: r.LimitText("text", b.Text, x.MessageLimit())}
	if b.Text != "" && !x.Caller.IsBot() {
		return service.Plan{}, service.Invalid("text").Say("Only a bot can hand over with a text. Use send instead.")
	}
	c.Queue = r.OptionalID(id.Queue, "queue", b.Queue)
	return service.Plan{Target: target, Body: &conv.Command{Body: &conv.Command_HandOver{HandOver: c}}}, r.Err
}

func needsReply(*service.Caller, any) *service.Permission { return service.ConversationReply }
