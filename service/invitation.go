package service

import (
	"context"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// inviteWithin limits the sending of an invitation.
const inviteWithin = 20 * time.Second

// inviteAgent sends the e-mail itself, and answers when the mail server has taken it. An effect would be repeated after a failure, but
// it would put the link into the log, and the administrator would not learn that an address is wrong.
func inviteAgent(ctx context.Context, x *Exec, b *protocol.InviteAgent) (plan, *protocol.Error) {
	p, err := issueLink(ctx, x, &protocol.IssueLink{Agent: b.Agent, ValidMS: longestMS, Invitation: true})
	if err != nil {
		return plan{}, err
	}
	c := x.Backend.Config()
	agent, inbox := c.Agent(p.target.ID), id.FromBytes(c.Settings.GetInvitationInbox())
	switch {
	case c.Mailboxes[inbox].GetSmtp() == nil || x.Mail.Invite == nil:
		return plan{}, notInvited("mail_off").Say("The setting invitation_inbox must name an inbox that can send e-mail.")
	case agent.Email == "":
		return plan{}, invalid("agent").Say("The agent has no e-mail address.")
	case agent.Deactivated:
		return plan{}, invalid("agent").Say("The agent is deactivated.")
	}
	link := x.PublicURL + "/login#link=" + p.ok(nil).(*protocol.LinkOK).Link
	p.ok, p.then = nil, func(event.Message) func() *protocol.Error {
		return func() *protocol.Error {
			ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), inviteWithin)
			defer cancel()
			if failed := x.Mail.Invite(ctx, inbox, agent, link, b.Language); failed != nil {
				return notInvited(failed.Code).With("detail", failed.Detail).Say("The invitation was not sent: %s", failed.Detail)
			}
			return nil
		}
	}
	return p, nil
}

// notInvited is the error for an invitation that was not sent. reason is the code of a protocol.MailFinding.
func notInvited(reason string) *protocol.Error {
	return protocol.NewError("invitation_not_sent").With("reason", reason)
}

// mayChangeMail guards the e-mail account that sends invitations and password resets. Whoever chooses its server can read their links,
// and so enter the accounts of others.
func (x *Exec) mayChangeMail(inbox id.ID) *protocol.Error {
	if inbox != id.FromBytes(x.Backend.Config().Settings.GetInvitationInbox()) || x.Caller.can(signInManage) {
		return nil
	}
	return x.Caller.lacks(signInManage).Say("This e-mail account sends sign-in links, so changing it needs the permission %s.", signInManage.Name)
}

// guardInvitationInbox refuses another invitation_inbox, for the reason of mayChangeMail. It removes an unchanged one from the settings,
// because this node's copy of the configuration may be old.
func (x *Exec) guardInvitationInbox(s *protocol.Settings) *protocol.Error {
	if s.InvitationInbox == nil || x.Caller.can(signInManage) {
		return nil
	}
	present := ""
	if inbox := id.FromBytes(x.Backend.Config().Settings.GetInvitationInbox()); !inbox.IsZero() {
		present = id.Format(id.Inbox, inbox)
	}
	if *s.InvitationInbox != present {
		return x.Caller.lacks(signInManage).With("field", "invitation_inbox").
			Say("Choosing the inbox that sends sign-in links needs the permission %s.", signInManage.Name)
	}
	s.InvitationInbox = nil
	return nil
}
