package service

import (
	"cmp"

	"parley/engine/answers"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// Masked reports whether the contact details of customers are hidden from the caller, who may be nil. A transport then passes all that
// it sends through contactmask.AppendJSON.
func (c *Caller) Masked() bool { return c != nil && c.CustomRole.GetMaskContacts() }

// checkRestrictions makes the checks of custom roles and API keys that depend on the body of a command.
func (x *Exec) checkRestrictions(c *Command, body any) *protocol.Error {
	switch who := x.Caller; {
	case !who.Limited():
		return nil
	case who.Masked() && (c.Kind == Export || bypassesMask(body)):
		return protocol.NewError(protocol.Forbidden).With("reason", "masked").Say("This is not possible with a role that masks contact details.")
	case who.CustomRole != nil:
		return cmp.Or(who.Needs(furtherPermission(c, body, who.ID)), x.mayActFor(c, body))
	}
	return x.mayActFor(c, body)
}

// bypassesMask reports whether a command would send the customer's address elsewhere, replace it, or sort by it.
func bypassesMask(body any) bool {
	switch b := body.(type) {
	case *protocol.Send:
		return len(b.Cc) > 0
	case *protocol.Transcript:
		return b.To != "" && b.To != "customer"
	case *protocol.Ticket:
		return b.Email != ""
	case *protocol.List:
		return b.Column == "email"
	}
	return false
}

// furtherPermission returns what a command of account.use needs if it changes more than the caller's account. Otherwise it returns
// account.use, which every role has.
func furtherPermission(c *Command, body any, caller id.ID) *Permission {
	shared := func(view string) bool {
		i, err := id.Parse(id.View, view)
		return err == nil && answers.Home(i, caller) == answers.Shared
	}
	switch c.Name {
	case "accept", "pick":
		return ConversationReply
	case "put_view":
		if b := body.(*protocol.PutView); b.Shared || shared(b.View) {
			return QueueManage
		}
	case "delete_view":
		if shared(body.(*protocol.OfView).View) {
			return QueueManage
		}
	}
	return AccountUse
}
