package service

import (
	"context"
	"strings"

	"parley/engine/agent"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service/wire"
)

// agents are the commands of agents about conversations and themselves.
var agents = []*Command{
	withFiles(ask[protocol.Send, protocol.SendOK](Command{Name: "note", Needs: conversationNote, Summary: "Write an internal note. Customers never see it."}, note)),
	ask[protocol.OfOffer, protocol.SeqOK](Command{Name: "accept", Needs: accountUse, Summary: "Accept an offered conversation."}, accept),
	ask[protocol.Decline, protocol.Empty](Command{Name: "decline", Needs: accountUse, Summary: "Decline an offered conversation."}, decline),
	ask[protocol.Resolve, protocol.ResolveOK](Command{Name: "resolve", Needs: conversationResolve, Summary: "Resolve a conversation."}, resolve),
	ask[protocol.OfConv, protocol.Empty](Command{Name: "reopen", Needs: conversationResolve, Summary: "Reopen a resolved conversation."},
		plain(&conv.Command{Body: &conv.Command_Reopen{Reopen: &conv.Reopen{}}})),
	ask[protocol.Unassign, protocol.Empty](Command{Name: "unassign", Needs: conversationAssign, Summary: "Return a conversation to its queue."}, unassign),
	ask[protocol.SetStatus, protocol.Empty](Command{Name: "set_status", Needs: conversationResolve, Summary: "Set the status by hand: pending, on hold and snoozed conversations use no slot."}, setStatus),
	ask[protocol.SetPriority, protocol.Empty](Command{Name: "set_priority", Needs: conversationLabel, Summary: "Set which conversations of a queue come first."}, setPriority),
	ask[protocol.SetSkills, protocol.SetSkillsOK](Command{Name: "set_skills", Needs: conversationLabel, Summary: "Set the skills that an agent needs to be offered a conversation."}, setSkills),
	read[protocol.OfConv, protocol.WhyOK](Command{Name: "why", Needs: reportRead, Summary: "Explain to whom a conversation was offered, why not to others, and why it still waits."}, why),
	ask[protocol.OfConv, protocol.Empty](Command{Name: "mute", Needs: conversationResolve, Summary: "Resolve a conversation that the customer's messages do not reopen. The customer is not told."},
		plain(&conv.Command{Body: &conv.Command_Mute{Mute: &conv.Mute{}}})),
	ask[protocol.OfConv, protocol.Empty](Command{Name: "unmute", Needs: conversationResolve, Summary: "Let the customer's messages reopen the conversation again."},
		plain(&conv.Command{Body: &conv.Command_Mute{Mute: &conv.Mute{Off: true}}})),
	ask[protocol.Delete, protocol.Empty](Command{Name: "delete", Needs: conversationDelete, Summary: "Delete a conversation. One that is open ends. Supervisors can restore it for 30 days."},
		deleteConversation),
	ask[protocol.OfConv, protocol.Empty](Command{Name: "restore", Needs: conversationDelete, Summary: "Restore a deleted conversation. It stays closed."},
		plain(&conv.Command{Body: &conv.Command_Restore{Restore: &conv.Restore{}}})),
	blocking(ask[protocol.Erase, protocol.Empty](Command{Name: "erase", Needs: conversationErase, Or: contactErase,
		Summary: "Erase a conversation, or a customer with all conversations, for good: texts, names, addresses and files. Open conversations end."}, erase)),
	read[protocol.Erasures, protocol.ErasuresOK](Command{Name: "erasures", Needs: conversationErase, Or: contactErase,
		Summary: "List the receipts of erasures: which nodes have not finished, and which backups contain the data."}, receipts),
	ask[protocol.OfConv, protocol.Empty](Command{Name: "send_mail", Needs: conversationReply, Summary: "Send the e-mails of a conversation now that are late, and again the replies whose e-mail has failed."},
		plain(&conv.Command{Body: &conv.Command_SendMail{SendMail: &conv.SendMail{}}})),
	blocking(ask[protocol.Transfer, protocol.Empty](Command{Name: "transfer", Needs: conversationAssign, Summary: "Move a conversation to another queue, or ask another agent to take it over."}, transfer)),
	ask[protocol.Invite, protocol.Empty](Command{Name: "invite", Needs: conversationAssign, Summary: "Ask another agent to take part in a conversation."}, invite),
	ask[protocol.Leave, protocol.Empty](Command{Name: "leave", Needs: accountUse, Summary: "Stop taking part in a conversation, or take back an invitation or an open transfer."}, leave),
	ask[protocol.OfConv, protocol.Empty](Command{Name: "pick", Needs: accountUse, Summary: "Take a waiting conversation from its queue."}, pick),
	ask[protocol.Assign, protocol.Empty](Command{Name: "assign", Needs: conversationAssign, Summary: "Assign a conversation to an agent."}, assign),
	ask[protocol.OfConv, protocol.Empty](Command{Name: "end_wrap_up", Needs: accountUse, Summary: "End one's wrap-up after a chat, which frees its slot."}, endWrapUp),
	ask[protocol.OfConv, protocol.Empty](Command{Name: "read_mention", Needs: accountUse, Summary: "Mark the mention of oneself in a conversation as read."}, readMention),
	ask[protocol.Exported, protocol.Empty](Command{Name: "exported", Needs: accountUse, Summary: "Note in the audit log that one has saved data as a file."}, exported),
	ask[protocol.SetPresence, protocol.Empty](Command{Name: "presence", Needs: accountUse, Or: agentSupervise, Summary: "Set one's own presence. Supervisors also set that of their agents."}, presence),
	ask[protocol.SignOut, protocol.Empty](Command{Name: "sign_out", Needs: accountUse, Or: agentSupervise, Summary: "Sign out of this session, or of all one's sessions. Supervisors also sign out their agents."}, signOut),
}

func note(ctx context.Context, x *Exec, b *protocol.Send) (plan, *protocol.Error) {
	return post(ctx, x, b, true)
}

func accept(_ context.Context, _ *Exec, b *protocol.OfOffer) (plan, *protocol.Error) {
	var r reader
	target := r.conv(b.Conv)
	c := &conv.Command{Body: &conv.Command_Accept{Accept: &conv.Accept{R: r.offer(b.Offer)}}}
	return plan{target: target, body: c, ok: func(reply event.Message) any {
		a, _ := reply.(*conv.Reply)
		return &protocol.SeqOK{Seq: a.GetSeq()}
	}}, r.err
}

func decline(_ context.Context, _ *Exec, b *protocol.Decline) (plan, *protocol.Error) {
	var r reader
	target := r.conv(b.Conv)
	return plan{target: target, body: &conv.Command{Body: &conv.Command_Decline{Decline: &conv.Decline{R: r.offer(b.Offer), Reason: strings.TrimSpace(b.Reason)}}}}, r.err
}

// plain returns the function of a command that has no fields besides the conversation. The message is shared and must not be changed.
func plain(c *conv.Command) func(context.Context, *Exec, *protocol.OfConv) (plan, *protocol.Error) {
	return func(_ context.Context, _ *Exec, b *protocol.OfConv) (plan, *protocol.Error) {
		var r reader
		return plan{target: r.conv(b.Conv), body: c}, r.err
	}
}

// expectedOwner returns nil if the command has no condition.
func (r *reader) expectedOwner(c protocol.OwnerCondition) *conv.ExpectOwner {
	switch c.ExpectOwner {
	case "":
		return nil
	case "none":
		return &conv.ExpectOwner{}
	}
	return &conv.ExpectOwner{Agent: r.idBytes(id.Agent, "expect_owner", c.ExpectOwner)}
}

func deleteConversation(ctx context.Context, x *Exec, b *protocol.Delete) (plan, *protocol.Error) {
	var r reader
	c := &conv.Command{Body: &conv.Command_Delete{Delete: &conv.Delete{}}, ExpectOwner: r.expectedOwner(b.OwnerCondition)}
	if r.err != nil {
		return plan{}, r.err
	}
	return plain(c)(ctx, x, &protocol.OfConv{Conv: b.Conv})
}

func unassign(ctx context.Context, x *Exec, b *protocol.Unassign) (plan, *protocol.Error) {
	var r reader
	c := &conv.Command{Body: &conv.Command_Unassign{Unassign: &conv.Unassign{}}, ExpectOwner: r.expectedOwner(b.OwnerCondition)}
	if r.err != nil {
		return plan{}, r.err
	}
	return plain(c)(ctx, x, &protocol.OfConv{Conv: b.Conv})
}

func resolve(_ context.Context, x *Exec, b *protocol.Resolve) (plan, *protocol.Error) {
	var r reader
	if b.AfterMS < 0 || b.AfterMS > conversation.MaxUndo.Milliseconds() {
		r.fail("after_ms")
	}
	if b.ReplyToSeq != 0 && !x.Caller.IsBot() {
		r.fail("reply_to_seq")
	}
	c := &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{AfterMs: b.AfterMS, ReplyToSeq: b.ReplyToSeq}}, ExpectOwner: r.expectedOwner(b.OwnerCondition)}
	return plan{target: r.conv(b.Conv), body: c, ok: func(reply event.Message) any {
		a, _ := reply.(*conv.Reply)
		return &protocol.ResolveOK{ResolveAt: a.GetResolveAt()}
	}}, r.err
}

// setStatus leaves what the status and the end of a snooze mean to the conversation.
func setStatus(_ context.Context, _ *Exec, b *protocol.SetStatus) (plan, *protocol.Error) {
	var r reader
	target := r.conv(b.Conv)
	status, ok := wire.StatusOf(b.Status)
	if !ok {
		r.fail("status")
	}
	c := &conv.SetStatus{Status: status, Until: r.limitText("until", string(b.Until), 40)}
	return plan{target: target, body: &conv.Command{Body: &conv.Command_SetStatus{SetStatus: c}}}, r.err
}

func setPriority(_ context.Context, _ *Exec, b *protocol.SetPriority) (plan, *protocol.Error) {
	var r reader
	target := r.conv(b.Conv)
	priority, ok := wire.PriorityOf(b.Priority)
	if !ok {
		r.fail("priority")
	}
	return plan{target: target, body: &conv.Command{Body: &conv.Command_SetPriority{SetPriority: &conv.SetPriority{Priority: priority}}}}, r.err
}

// pick assigns the conversation to the caller (docs/internals/rules.md, T10).
func pick(_ context.Context, x *Exec, b *protocol.OfConv) (plan, *protocol.Error) {
	var r reader
	c := &conv.Command{Body: &conv.Command_Assign{Assign: &conv.Assign{Agent: x.Caller.ID.Bytes()}}}
	return plan{target: r.conv(b.Conv), body: c}, r.err
}

// transfer refuses a queue that is closed or full, or that no agent serves at the moment, unless the sender insists. An agent's entity decides about that agent.
func transfer(ctx context.Context, x *Exec, b *protocol.Transfer) (plan, *protocol.Error) {
	var r reader
	target := r.conv(b.Conv)
	c, expected := &conv.Transfer{Note: b.Note, Anyway: b.Anyway}, r.expectedOwner(b.OwnerCondition)
	switch {
	case b.Agent != "" && b.Queue != "":
		r.fail("queue")
	case b.Agent != "":
		c.Agent = r.idBytes(id.Agent, "agent", b.Agent)
	default:
		c.Queue = r.idBytes(id.Queue, "queue", b.Queue)
	}
	if r.err != nil {
		return plan{}, r.err
	}
	if !b.Anyway && len(c.Queue) > 0 {
		if err := x.takesTransfer(ctx, target.ID, id.FromBytes(c.Queue)); err != nil {
			return plan{}, err
		}
	}
	return plan{target: target, body: &conv.Command{Body: &conv.Command_Transfer{Transfer: c}, ExpectOwner: expected}}, nil
}

func invite(_ context.Context, _ *Exec, b *protocol.Invite) (plan, *protocol.Error) {
	var r reader
	target := r.conv(b.Conv)
	c := &conv.Invite{Agent: r.idBytes(id.Agent, "agent", b.Agent), Note: b.Note}
	return plan{target: target, body: &conv.Command{Body: &conv.Command_Invite{Invite: c}}}, r.err
}

func leave(_ context.Context, _ *Exec, b *protocol.Leave) (plan, *protocol.Error) {
	var r reader
	target, c := r.conv(b.Conv), &conv.Leave{}
	if b.Agent != "" {
		c.Agent = r.idBytes(id.Agent, "agent", b.Agent)
	}
	return plan{target: target, body: &conv.Command{Body: &conv.Command_Leave{Leave: c}}}, r.err
}

func assign(_ context.Context, _ *Exec, b *protocol.Assign) (plan, *protocol.Error) {
	var r reader
	target := r.conv(b.Conv)
	c := &conv.Assign{Agent: r.idBytes(id.Agent, "agent", b.Agent), Forced: b.Forced}
	expected := r.expectedOwner(b.OwnerCondition)
	return plan{target: target, body: &conv.Command{Body: &conv.Command_Assign{Assign: c}, ExpectOwner: expected}}, r.err
}

func presence(_ context.Context, x *Exec, b *protocol.SetPresence) (plan, *protocol.Error) {
	var r reader
	p, ok := wire.PresenceOf(b.State)
	if !ok {
		r.fail("state")
	}
	target := x.agentOrSelf(&r, b.Agent)
	if p != agt.Presence_CALL && (b.Call != "" || b.Ended) {
		r.fail("state")
	}
	if b.Say != "" && (target == x.Caller.Own() || p == agt.Presence_CALL) {
		r.fail("say")
	}
	c := &agt.SetPresence{Presence: p, Reason: r.limitText("reason", b.Reason, 200), Call: r.limitText("call", b.Call, 100), Ended: b.Ended, Say: r.limitText("say", b.Say, agent.MaxSay)}
	return plan{target: target, body: &agt.Command{Body: &agt.Command_SetPresence{SetPresence: c}}}, r.err
}

func endWrapUp(_ context.Context, x *Exec, b *protocol.OfConv) (plan, *protocol.Error) {
	var r reader
	c := &agt.EndWrapUp{Conversation: r.conv(b.Conv).ID.Bytes()}
	return plan{target: x.Caller.Own(), body: &agt.Command{Body: &agt.Command_EndWrapUp{EndWrapUp: c}}}, r.err
}

func readMention(_ context.Context, x *Exec, b *protocol.OfConv) (plan, *protocol.Error) {
	var r reader
	c := &agt.ReadMention{Conversation: r.conv(b.Conv).ID.Bytes()}
	return plan{target: x.Caller.Own(), body: &agt.Command{Body: &agt.Command_ReadMention{ReadMention: c}}}, r.err
}

func exported(_ context.Context, x *Exec, b *protocol.Exported) (plan, *protocol.Error) {
	noted := &agt.AuditAction{Body: &agt.AuditAction_Exported{Exported: b.File}}
	if b.File == "" {
		return plan{}, invalid("file")
	}
	return plan{target: x.Caller.Own(), body: &agt.Command{Body: &agt.Command_NoteDeed{NoteDeed: noted}}}, nil
}

func signOut(_ context.Context, x *Exec, b *protocol.SignOut) (plan, *protocol.Error) {
	var r reader
	target := x.agentOrSelf(&r, b.Agent)
	c := &agt.SignOut{TokenHash: x.Caller.TokenHash, All: b.All, Say: r.limitText("say", b.Say, agent.MaxSay)}
	switch {
	case target != x.Caller.Own():
		c.TokenHash = nil
	case b.Say != "":
		r.fail("say")
	}
	return plan{target: target, body: &agt.Command{Body: &agt.Command_SignOut{SignOut: c}}}, r.err
}
