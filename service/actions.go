package service

import (
	"context"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

// withActions returns the command for a message with actions. The conversation runs them. It may block if one of them is a transfer.
//
// Errors: invalid and forbidden, with the action that is the reason.
func (x *Exec) withActions(ctx context.Context, target id.ID, p *conv.Post, b *protocol.Send) (*conv.PostWithActions, *protocol.Error) {
	switch {
	case len(b.Actions) > conversation.MaxActions:
		return nil, invalid("actions")
	case b.ResolveAfterMS < 0 || b.ResolveAfterMS > conversation.MaxUndo.Milliseconds():
		return nil, invalid("resolve_after_ms")
	}
	c := &conv.PostWithActions{Post: p, ResolveAfterMs: b.ResolveAfterMS}
	for _, named := range b.Actions {
		var r reader
		a := r.action(named)
		if r.err == nil {
			r.err = x.mayRun(a)
		}
		if r.err != nil {
			return nil, becauseOf(named, r.err)
		}
		c.Actions = append(c.Actions, a)
		if a.Do != act.Do_TRANSFER {
			continue
		}
		if err := x.takesTransfer(ctx, target, id.FromBytes(a.Id)); err != nil {
			c.Refused = append(c.Refused, &conv.ActionRefused{Action: a, Code: err.Code})
		}
	}
	return c, nil
}

// mayRun refuses an action unless the caller may use the command that the action equals. Customers run no actions.
func (x *Exec) mayRun(a *act.Action) *protocol.Error {
	if x.Caller.Role == Customer {
		return protocol.NewError(protocol.Forbidden)
	}
	return x.Caller.needs(commandOf(a).Needs)
}

// commandOf returns the command that an action equals.
func commandOf(a *act.Action) *Command {
	switch {
	case a.Do == act.Do_ADD_LABEL, a.Do == act.Do_REMOVE_LABEL:
		return Find("label")
	case a.Do == act.Do_SET_STATUS && a.Status == "resolved":
		return Find("resolve")
	}
	return Find(protocol.Word(a.Do.String()))
}

// becauseOf adds to the refusal of a message the action that is the reason.
func becauseOf(a protocol.Action, e *protocol.Error) *protocol.Error {
	return e.With("action", a.Do).With("value", a.Value).Say("Nothing was sent, because the action %s was refused. %s", a.Do, e.Message)
}

// actionWords are the actions as clients write them.
var actionWords = map[string]act.Do{"add_label": act.Do_ADD_LABEL, "remove_label": act.Do_REMOVE_LABEL, "assign": act.Do_ASSIGN, "set_status": act.Do_SET_STATUS,
	"transfer": act.Do_TRANSFER, "set_priority": act.Do_SET_PRIORITY}

func (r *reader) actions(all []protocol.Action) (out []*act.Action) {
	for _, a := range all {
		out = append(out, r.action(a))
	}
	return out
}

// ruleActionWords are the actions that only rules have.
var ruleActionWords = map[string]act.Do{"require_skill": act.Do_REQUIRE_SKILL, "set_style": act.Do_SET_STYLE, "set_attribute": act.Do_SET_ATTRIBUTE,
	"reply": act.Do_REPLY, "note": act.Do_NOTE, "notify": act.Do_NOTIFY}

func (r *reader) ruleAction(a protocol.Action) *act.Action {
	switch do, ofRule := ruleActionWords[a.Do]; {
	case !ofRule:
		return r.action(a)
	case do == act.Do_NOTIFY && a.Value != centre.NotifyAssignee && a.Value != centre.NotifySupervisors:
		return &act.Action{Do: do, Id: r.idBytes(id.Agent, "actions", a.Value)}
	default:
		return &act.Action{Do: do, Text: a.Value}
	}
}

func (r *reader) action(a protocol.Action) *act.Action {
	does := &act.Action{Do: word(r, "actions", a.Do, actionWords)}
	switch does.Do {
	case act.Do_SET_STATUS:
		does.Status = a.Value
	case act.Do_SET_PRIORITY:
		does.Priority = a.Value
	case act.Do_TRANSFER:
		does.Id = r.idBytes(id.Queue, "actions", a.Value)
	case act.Do_ASSIGN:
		does.Id = r.idBytes(id.Agent, "actions", a.Value)
	default:
		does.Id = r.idBytes(id.Label, "actions", a.Value)
	}
	return does
}
