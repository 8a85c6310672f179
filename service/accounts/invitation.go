package accounts

import (
	"context"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service"
)

// inviteWithin limits the sending of an invitation.
const inviteWithin = 20 * time.Second

// inviteAgent sends the e-mail itself, and answers when the mail server has taken it. An effect would be repeated after a failure, but
// it would put the link into the log, and the administrator would not learn that an address is wrong.
func (svc *Service) inviteAgent(ctx context.Context, x *service.Exec, b *protocol.InviteAgent) (service.Plan, *protocol.Error) {
	p, err := svc.issueLink(ctx, x, &protocol.IssueLink{ValidMS: longestMS, Invitation: true})
	if err != nil {
		return service.Plan{}, err
	}
	c := x.Backend.Config()
	agent, inbox := c.Agent(p.Target.ID), id.FromBytes(c.Settings.GetInvitationInbox())
	switch {
	case c.Mailboxes[inbox].GetSmtp() == nil || svc.Mail.Invite == nil:
		return service.Plan{}, notInvited("mail_off").Say("The setting invitation_inbox must name an inbox that can send e-mail.")
	case c.Paused():
		return service.Plan{}, notInvited("paused").Say("The centre was restored from a backup, and sends no e-mail until an administrator ends the pause.")
	case agent.Email == "":
		return service.Plan{}, service.Invalid("agent").Say("The agent has no e-mail address.")
	case agent.Deactivated:
		return service.Plan{}, service.Invalid("agent").Say("The agent is deactivated.")
	}
	link := x.PublicURL + "/login#link=" + p.OK(nil).(*protocol.LinkOK).Link
	p.OK, p.Then = nil, func(event.Message) func() *protocol.Error {
		return func() *protocol.Error {
			ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), inviteWithin)
			defer cancel()
			if failed := svc.Mail.Invite(ctx, inbox, agent, link, b.Language); failed != nil {
				return notInvited(failed.Code).With("detail", failed.Detail).Say("The invitation was not sent: %s", failed.Detail)
			}
			return nil
		}
	}
	return p, nil
}

// notInvited is the error for an invitation that was not sent. reason is "paused" or the code of a protocol.MailFinding.
func notInvited(reason string) *protocol.Error {
	return protocol.NewError("invitation_not_sent").With("reason", reason)
}
