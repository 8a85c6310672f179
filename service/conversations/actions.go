package conversations

import (
	"context"

	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
)

// withActions returns the command for a message with actions. The conversation runs them. It may block if one of them is a transfer.
//
// Errors: invalid and forbidden, with the action that is the reason.
func withActions(ctx context.Context, x *service.Exec, target id.ID, p *conv.Post, b *protocol.Send) (*conv.PostWithActions, *protocol.Error) {
	switch {
	case len(b.Actions) > conversation.MaxActions:
		return nil, service.TooMany("actions", conversation.MaxActions)
	case b.ResolveAfterMS < 0 || b.ResolveAfterMS > conversation.MaxUndo.Milliseconds():
		return nil, service.Invalid("resolve_after_ms")
	}
	c := &conv.PostWithActions{Post: p, ResolveAfterMs: b.ResolveAfterMS}
	for _, named := range b.Actions {
		var r service.Reader
		a := r.Action(named)
		if r.Err == nil {
			r.Err = mayRun(x, a)
		}
		if r.Err != nil {
			return nil, service.BecauseOf(named, r.Err)
		}
		c.Actions = append(c.Actions, a)
		if a.Do != act.Do_TRANSFER {
			continue
		}
		if err := takesTransfer(ctx, x, target, id.FromBytes(a.Id)); err != nil {
			c.Refused = append(c.Refused, &conv.ActionRefused{Action: a, Code: err.Code})
		}
	}
	return c, nil
}

// mayRun refuses an action unless the caller may use the command that the action equals. Customers run no actions.
func mayRun(x *service.Exec, a *act.Action) *protocol.Error {
	if x.Caller.Role == service.Customer {
		return protocol.NewError(protocol.Forbidden)
	}
	return x.Caller.Needs(commandOf(x.Table, a).Needs)
}

// commandOf returns the command that an action equals.
func commandOf(t *service.Table, a *act.Action) *service.Command {
	switch {
	case a.Do == act.Do_ADD_LABEL, a.Do == act.Do_REMOVE_LABEL:
		return t.Find("label")
	case a.Do == act.Do_SET_ATTRIBUTE:
		return t.Find("set_attributes")
	case a.Do == act.Do_SET_STATUS && a.Status == "resolved":
		return t.Find("resolve")
	}
	return t.Find(protocol.Word(a.Do.String()))
}

func readActions(r *service.Reader, all []protocol.Action) (out []*act.Action) {
	for _, a := range all {
		out = append(out, r.Action(a))
	}
	return out
}
