package conversation

import (
	"slices"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// customerPost handles a message of the customer, connected or not. It reopens a resolved or parked conversation (T14, T15), begins a
// new one after a closed one (T18), and takes the conversation from an owner who was lost (T21).
//
// An e-mail of somebody in copy is a note if the customer has not got it. It needs an agent like a message, and cannot begin a conversation.
//
// Errors: what CheckPost returns, entity.ErrForbidden for any other note, ErrEnded.
func (d *draft) customerPost(p *conv.Post) error {
	switch {
	case !p.GetNote(), p.MergedFrom != nil:
	case !p.People.GetInCopy() || d.env.ClusterVersion < 4:
		return entity.ErrForbidden
	case d.status == conv.Status_CLOSED && !d.relays():
		return ErrEnded
	}
	if d.relays() {
		return d.relay(p, d.in.Key)
	}
	if err := CheckPost(p); err != nil {
		return err
	}
	if d.status == conv.Status_CLOSED {
		d.moveOn(p)
		return nil
	}
	oldButton := d.isOldButton(p)
	d.emitAs(d.fromCustomer(p), event.Author{}, d.in.Key)
	d.answer()
	d.noteForward(p)
	d.reposition()
	switch {
	case d.muted:
	case (d.withBot() || d.endedWithBot()) && d.asksForAgent(p):
		return d.handOverForCustomer(conv.Handover_HANDOVER_CUSTOMER)
	case (d.withBot() || d.endedWithBot()) && d.bot.Messages >= maxBotTotal:
		return d.handOverForCustomer(conv.Handover_HANDOVER_LIMIT)
	case d.withBot() && d.env.Config.ActiveBot(idOf(d.bot.Id)) == nil:
		d.botFailed(conv.Handover_HANDOVER_DISABLED)
	case d.toolCall.GetState() == conv.ToolState_TOOL_PROPOSED:
		d.answerProposal(p)
	case d.status == conv.Status_RESOLVED || d.parked():
		d.comeBack(&conv.Reopened{ByCustomer: true})
	case d.lost:
		d.giveUpOwner()
		d.seekReturn()
	}
	if oldButton {
		d.refuseOldButton()
	}
	return nil
}

// moveOn asks the contact for a new conversation that follows this one, and awaits its verdict. It writes no event. The
// contact counts resolved conversations as open, so the sender of the message names those that it has considered.
func (d *draft) moveOn(p *conv.Post) {
	kind := conv.Kind_KIND_LIVE
	if !channel.Of(p.Via).Live {
		kind = conv.Kind_KIND_TICKET
	}
	d.out.Await = d.send(id.Contact, d.contact, &ctc.Command{Body: &ctc.Command_Start{Start: &ctc.Start{
		Inbox: d.inbox.Bytes(), Message: &conv.Post{Text: p.Text, Additions: p.Additions, Value: p.Value, Attachments: p.Attachments, Via: p.Via, Quoted: p.Quoted, Doubt: p.Doubt, Automatic: p.Automatic, MailId: p.MailId, People: p.People, Forward: p.Forward, MergedFrom: p.MergedFrom}, Key: d.in.Key.Bytes(),
		After: d.env.Self.ID.Bytes(), Beside: p.Beside, Language: d.language, Topic: d.topic, Kind: kind, Subject: d.subject,
		LastAgent: d.lastAgentForNext(),
	}}})
}

// moved handles the verdict on moveOn.
func (d *draft) moved(a *entity.Answered) error {
	var r ctc.Reply
	if err := r.UnmarshalVT(a.Reply); err != nil {
		return entity.ErrInvalid
	}
	if a.Code == "" {
		d.cancelRating(ratingReopened)
	}
	d.out.Reply = &conv.Reply{Moved: a.Code == "", Conversation: r.Conversation, Number: r.Number, Pub: r.Pub, Seq: r.Seq, At: r.At}
	return nil
}

// agentPost handles an agent's message or note. The assignee, invited agents, programs and the bot write to the customer. Members and supervisors write notes,
// also after the end of the conversation (F43).
//
// Errors: what checkStaffPost returns, ErrNotOwner, ErrNotMember, ErrEnded, those of withArticleLink,
// checkWhisper, checkChoices and copiesOf.
func (d *draft) agentPost(who *centre.Agent, p *conv.Post) error {
	p, err := d.withArticleLink(p)
	if err != nil {
		return err
	}
	if err := checkStaffPost(p, d.env.Config); err != nil {
		return err
	}
	me, program := d.in.By.ID, d.in.By.IsProgram() || d.in.By.IsBot()
	switch {
	case (p.Note || program) && !d.mayNote(who):
		return ErrNotMember
	case !p.Note && program && d.ended():
		return ErrEnded
	case !p.Note && !program && d.assignee() != me && !d.takesPart(me):
		return ErrNotOwner.With(&conv.Reply{Agent: d.assignee().Bytes()})
	}
	if err := d.checkWhisper(who, p); err != nil {
		return err
	}
	if err := d.checkChoices(p); err != nil {
		return err
	}
	copies, err := d.copiesOf(p)
	if err != nil {
		return err
	}
	e := posted(p)
	e.GetPosted().People, e.GetPosted().Choices, e.GetPosted().Template = copies, p.Choices, p.Template
	e.GetPosted().Article = p.Article
	if d.env.ClusterVersion >= 3 {
		e.GetPosted().Answer = idOf(p.Answer).Bytes()
		e.GetPosted().Mailed = !p.Note && d.expectsMail()
	}
	if d.env.ClusterVersion >= 4 {
		e.GetPosted().OriginalText = p.OriginalText
	}
	e.GetPosted().Reply = !p.Note && d.env.ClusterVersion >= replyFailedSince
	if !p.Note && !program {
		e.GetPosted().SilentUntil = d.silentBy()
	}
	if refusal := d.checkReply(e.GetPosted()); refusal != nil {
		return refusal
	}
	d.auditAddedCopies(copies)
	if !p.Note {
		d.releaseUnreadBySender()
	}
	d.emit(e)
	d.answer()
	return nil
}

// checkWhisper checks a note to one agent (F72): a supervisor writes it to the agent who has the conversation, or takes part in it.
//
// Errors: entity.ErrForbidden, entity.ErrInvalid, entity.ErrClusterVersion, ErrNotInvited.
func (d *draft) checkWhisper(who *centre.Agent, p *conv.Post) error {
	to := idOf(p.To)
	switch {
	case to.IsZero():
		return nil
	case !d.supervises(who):
		return entity.ErrForbidden
	case !p.Note || to == d.in.By.ID:
		return entity.ErrInvalid
	case d.env.ClusterVersion < 3:
		return entity.ErrClusterVersion
	case d.assignee() != to && !d.takesPart(to):
		return ErrNotInvited
	}
	return nil
}

// ReadsNote reports whether an agent who may read the conversation may read an event. A note to one agent is for that agent, its author and
// supervisors. An agent who is only invited reads no note but that of the invitation, and a bot only its own.
func ReadsNote(e *event.Event, v *conv.View, reader id.ID, config *centre.Config) bool {
	m, _ := e.Body.(*conv.Event)
	to := idOf(m.GetPosted().GetTo())
	switch {
	case m.GetMail().GetKind() == conv.MailKind_SIDE:
		return !OnlyInvited(v, config, reader)
	case !m.GetPosted().GetNote() || to == reader || e.By.IsStaff() && e.By.ID == reader:
		return true
	case config.APIKeys[reader].OfBot():
		return false
	case OnlyInvited(v, config, reader):
		return e.Seq == Invited(v, reader).NoteSeq
	}
	return to.IsZero() || config.Principal(reader).Leads()
}

// mayNote reports whether an agent may write notes. Agents who were only mentioned may do nothing else (F44).
func (d *draft) mayNote(who *centre.Agent) bool {
	return d.mayHandle(who) || slices.Contains(d.mentioned, d.in.By.ID)
}

// mayHandle reports whether an agent may label a conversation, set its attributes and priority, and transfer it while it waits.
func (d *draft) mayHandle(who *centre.Agent) bool {
	me := d.in.By.ID
	return d.leads(who) || d.senderServes() || d.assignee() == me || d.takesPart(me)
}
