// Package conversation implements the conversation entity: messages, status, offer, owner and deadlines.
package conversation

import (
	"parley/engine/entity"
	"parley/engine/msg/conv"
)

// Decide handles a command, a verdict or a wake-up. It does not change the state.
//
// Errors: the sentinels of this package, entity.ErrUnknownEntity (also for a customer of another conversation, who must not
// learn that this one exists), entity.ErrUnknownCommand, entity.ErrForbidden, entity.ErrInvalid.
func (s *State) Decide(in entity.Input, env *entity.Env) (entity.Outcome, error) {
	d := s.draft(in, env)
	if c, _ := in.Body.(*conv.Command); c.GetImport() != nil { // starts none of what follows a decision
		return d.importHistory(c.GetImport())
	}
	err := d.decide()
	if err != nil {
		return entity.Outcome{}, err
	}
	d.releaseStranded()
	d.automate()
	d.settleToolCall(&s.core)
	d.settleUnattended(&s.core)
	d.releaseInvited(s.invitations)
	d.settleRating()
	d.sendReplies(s.seq)
	d.planMail()
	d.settleUnread()
	d.tellLinked(s.status)
	d.tellBot(&s.core)
	return d.out, nil
}

func (d *draft) decide() error {
	switch {
	case d.in.Wake:
		d.wake()
		return nil
	case d.in.Answered != nil:
		return d.verdict(d.in.Answered)
	}
	cmd, ok := d.in.Body.(*conv.Command)
	if !ok || cmd.GetBody() == nil {
		return entity.ErrUnknownCommand
	}
	if start := cmd.GetStart(); start != nil {
		return d.start(start)
	}
	switch {
	case d.seq == 0:
		return entity.ErrUnknownEntity
	case d.in.By.IsCustomer():
		return d.customer(cmd)
	case d.in.By.IsBot():
		return d.botCommand(cmd)
	case d.in.By.IsStaff():
		return d.agent(cmd)
	}
	return d.effect(cmd)
}

// customer handles the commands of the customer.
func (d *draft) customer(cmd *conv.Command) error {
	// An internal ticket takes a reply to its transcript, and the end of a session that has connected to an earlier release.
	internal := d.internal() && cmd.GetPost().GetVia() == "" && cmd.GetDisconnected() == nil
	if d.in.By.ID != d.contact || internal {
		return entity.ErrUnknownEntity
	}
	switch c := cmd.Body.(type) {
	case *conv.Command_Post: // after a deletion it begins a new conversation, as after every end
		return d.customerPost(c.Post)
	case *conv.Command_Connected:
		return d.connected(c.Connected)
	case *conv.Command_Disconnected:
		return d.disconnected(c.Disconnected)
	}
	if d.deletedAt != 0 {
		return entity.ErrUnknownEntity
	}
	switch c := cmd.Body.(type) {
	case *conv.Command_End:
		return d.end()
	case *conv.Command_HandOver:
		return d.handOverForCustomer(conv.Handover_HANDOVER_CUSTOMER)
	case *conv.Command_Live:
		return d.becomeLive(c.Live)
	case *conv.Command_Rate:
		return d.rate(c.Rate)
	case *conv.Command_Label:
		return d.label(c.Label)
	case *conv.Command_SetAttributes:
		return d.setAttributes(c.SetAttributes)
	case *conv.Command_DeleteMessage:
		return d.deleteMessage(c.DeleteMessage)
	case *conv.Command_Transcript:
		return d.transcript(nil, c.Transcript)
	}
	return entity.ErrForbidden
}

// agent handles the commands of agents, supervisors and programs.
func (d *draft) agent(cmd *conv.Command) error {
	who, err := d.agentInput()
	if err != nil {
		return err
	}
	if !d.inScope(who) {
		return ErrNotMember
	}
	if err := d.checkOwner(cmd.ExpectOwner); err != nil {
		return err
	}
	switch cmd.Body.(type) {
	case *conv.Command_Delete:
		return d.remove(who)
	case *conv.Command_Restore:
		return d.restore(who)
	case *conv.Command_Erase:
		return d.eraseByHand(who)
	}
	if d.deletedAt != 0 {
		return entity.ErrUnknownEntity
	}
	switch c := cmd.Body.(type) {
	case *conv.Command_Post:
		return d.agentPost(who, c.Post)
	case *conv.Command_PostWithActions:
		return d.postWithActions(who, c.PostWithActions)
	case *conv.Command_Accept:
		return d.accept(idOf(c.Accept.R))
	case *conv.Command_Decline:
		return d.decline(idOf(c.Decline.R), c.Decline.Reason)
	case *conv.Command_Resolve:
		return d.resolve(who, c.Resolve)
	case *conv.Command_Reopen:
		return d.reopen(who)
	case *conv.Command_Assign:
		return d.assign(who, c.Assign)
	case *conv.Command_Unassign:
		return d.unassign(who)
	case *conv.Command_Transfer:
		return d.transfer(who, c.Transfer)
	case *conv.Command_HandOver:
		return d.handOverByAgent(who, c.HandOver)
	case *conv.Command_ReviewToolCall:
		return d.reviewToolCall(who, c.ReviewToolCall)
	case *conv.Command_Invite:
		return d.invite(who, c.Invite)
	case *conv.Command_Leave:
		return d.leave(who, c.Leave)
	case *conv.Command_Label:
		return d.label(c.Label)
	case *conv.Command_SetAttributes:
		return d.setAttributes(c.SetAttributes)
	case *conv.Command_SetStatus:
		return d.setStatus(who, c.SetStatus)
	case *conv.Command_DeleteMessage:
		return d.deleteMessage(c.DeleteMessage)
	case *conv.Command_RedactMessage:
		return d.redactByHand(who, c.RedactMessage)
	case *conv.Command_SetPriority:
		return d.setPriority(who, c.SetPriority)
	case *conv.Command_SetSkills:
		return d.setSkills(who, c.SetSkills)
	case *conv.Command_Rate:
		return d.rateByProgram(who, c.Rate)
	case *conv.Command_Mute:
		return d.mute(who, c.Mute)
	case *conv.Command_Merge:
		return d.merge(who, c.Merge)
	case *conv.Command_Unmerge:
		return d.unmerge(who)
	case *conv.Command_Transcript:
		return d.transcript(who, c.Transcript)
	case *conv.Command_Resend:
		return d.resend(who, c.Resend)
	case *conv.Command_SendMail:
		return d.sendMail(who)
	case *conv.Command_SidePost:
		return d.sidePost(who, c.SidePost)
	case *conv.Command_CreateTicket:
		return d.createTicket(who, c.CreateTicket)
	}
	return entity.ErrForbidden
}

// effect handles the commands of other entities and of the cluster itself. The shard reports the end of a customer's session
// when its gateway has failed.
func (d *draft) effect(cmd *conv.Command) error {
	if d.erasedAt != 0 && bringsText(cmd) {
		return nil
	}
	switch c := cmd.Body.(type) {
	case *conv.Command_Offer:
		return d.offer(c.Offer)
	case *conv.Command_Holds:
		return d.holds(idOf(c.Holds.R))
	case *conv.Command_Withdraw:
		return d.withdraw(idOf(c.Withdraw.R), idOf(c.Withdraw.Agent))
	case *conv.Command_AgentGone:
		return d.agentGone(c.AgentGone)
	case *conv.Command_OwnerBack:
		return d.ownerBack(idOf(c.OwnerBack.Agent))
	case *conv.Command_Banned:
		return d.banned(c.Banned)
	case *conv.Command_Rate:
		return d.rateByLink(c.Rate)
	case *conv.Command_CancelRating:
		d.cancelRating(c.CancelRating.Reason)
		return nil
	case *conv.Command_Link:
		return d.link(c.Link)
	case *conv.Command_Ticket:
		return d.becomeTicket(c.Ticket)
	case *conv.Command_AddSource, *conv.Command_UpdateSource, *conv.Command_RemoveSource,
		*conv.Command_ReleaseSource, *conv.Command_Relay, *conv.Command_Relayed, *conv.Command_Show:
		return d.mergeCommand(cmd)
	case *conv.Command_DeleteMessage:
		return d.deleteMessage(c.DeleteMessage)
	case *conv.Command_CustomerAttributes:
		d.copyCustomerAttributes(c.CustomerAttributes.Values, c.CustomerAttributes.Labels)
		return nil
	case *conv.Command_Reroute:
		d.reroute()
		return nil
	case *conv.Command_SetContact:
		return d.setContact(c.SetContact)
	case *conv.Command_Erase:
		return d.eraseFor(c.Erase.Why)
	case *conv.Command_EraseOutdated:
		return d.eraseOutdated(c.EraseOutdated)
	case *conv.Command_RedactMessage:
		return d.redactForCluster(c.RedactMessage)
	case *conv.Command_Announce:
		return d.announce(c.Announce)
	case *conv.Command_Receive:
		return d.receive(c.Receive)
	case *conv.Command_ReportDelivery:
		return d.reportDelivery(c.ReportDelivery)
	case *conv.Command_MailFailed:
		return d.mailFailed(c.MailFailed)
	case *conv.Command_SideReply:
		return d.sideReply(c.SideReply)
	case *conv.Command_SideTicket:
		return d.requestSideTicket(c.SideTicket)
	case *conv.Command_KeepOriginal:
		return d.keepOriginal(c.KeepOriginal)
	case *conv.Command_Quoted:
		return d.recordQuoted(c.Quoted)
	case *conv.Command_Connected:
		return d.connected(c.Connected)
	case *conv.Command_Disconnected:
		return d.disconnected(c.Disconnected)
	}
	return entity.ErrForbidden
}
