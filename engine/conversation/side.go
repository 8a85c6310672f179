package conversation

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
)

// A side conversation is an e-mail thread with a third party. Its messages are notes, so customers,
// bots and transcripts never get them.

// SidesSince is the cluster version that has side conversations and blind copies.
const SidesSince = 6

// BlindCopySide stands for the blind copies of replies where a side conversation is named. An answer
// to one becomes a side conversation if it arrives after the conversation has closed.
const BlindCopySide = 0

// Limits of side conversations.
const (
	MaxSideSubject = 200 // code points
	MaxQuoted      = 100 // messages in one e-mail
	MaxSides       = 40  // including those that have come from merged conversations
	maxBegunSides  = 20  // with this many, agents can begin no further one
)

// sidePost sends an e-mail to a third party, also after the end of the conversation.
//
// Errors: ErrNotMember, ErrMailOff, entity.ErrClusterVersion, entity.ErrInvalid, and those of
// CheckPost, outgoingSide and checkRecipients.
func (d *draft) sidePost(who *centre.Agent, c *conv.SidePost) error {
	switch {
	case d.env.ClusterVersion < SidesSince:
		return entity.ErrClusterVersion
	case !d.mayHandle(who):
		return ErrNotMember
	case !d.sendsMail():
		return ErrMailOff
	}
	if err := CheckPost(c.Message); err != nil {
		return err
	}
	side, err := d.outgoingSide(c)
	if err != nil {
		return err
	}
	people := SideRecipients(c.Message.People, SideByID(d.sides, c.Side))
	all := slices.Concat(people.To, people.Cc, people.Bcc)
	if len(people.To) == 0 || len(all) > MaxRecipients {
		return entity.Invalid("to")
	}
	if err := d.checkRecipients(all); err != nil {
		return err
	}
	d.emit(&conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{
		Text: c.Message.Text, Attachments: c.Message.Attachments, Note: true, People: people, Side: side,
	}}})
	d.out.Reply = &conv.Reply{Side: side.Id, Seq: d.seq, At: d.now()}
	d.reportSideMessage(side)

	// The effect has its own subject, so that a slow server delays no e-mail to the customer.
	mail := &conv.Mail{Kind: conv.MailKind_SIDE, Side: side.Id, Seq: d.seq, To: all[0], At: d.now()}
	d.mailEffect(mail, d.env.NewID())
	forwarded := &agt.AuditAction_Forwarded{Forwarded: d.auditedRecipients(all)}
	d.noteAuditAction(d.in.By.ID, id.ID{}, &agt.AuditAction{Body: forwarded})
	return nil
}

// outgoingSide returns the side conversation and the subject of an agent's e-mail.
//
// Errors: ErrTooManySides, entity.ErrInvalid.
func (d *draft) outgoingSide(c *conv.SidePost) (*conv.Side, error) {
	thread := SideByID(d.sides, c.Side)
	subject := cmp.Or(c.Subject, thread.GetSubject())
	switch {
	case thread == nil && c.Side != 0:
		return nil, entity.Invalid("side")
	case thread == nil && len(d.sides) >= maxBegunSides:
		return nil, ErrTooManySides
	case spelling.Blank(subject), !short(subject, MaxSideSubject),
		strings.ContainsFunc(subject, unicode.IsControl):
		return nil, entity.Invalid("subject")
	case len(c.Messages)+len(c.MergedMessages) > MaxQuoted:
		return nil, entity.Invalid("messages")
	}
	return &conv.Side{
		Id: cmp.Or(c.Side, d.nextSide()), Subject: subject,
		Messages: c.Messages, MergedMessages: c.MergedMessages, MergedFrom: thread.GetMergedFrom(),
	}, nil
}

// sideReply adds the e-mail of a third party. Unless a program has written it, it tells the agent
// and reopens a parked or resolved conversation. A closed one keeps it too: the sender of the
// command decides whether it goes to a ticket instead. A merged one has its target show it.
//
// Errors: entity.ErrInvalid, and those of checkSideIntake, CheckPost and incomingSide.
func (d *draft) sideReply(c *conv.SideReply) error {
	if err := cmp.Or(d.checkSideIntake(), CheckPost(c.Message)); err != nil {
		return err
	}
	p := c.Message
	if p.People.GetFrom() == "" {
		return entity.Invalid("from")
	}
	side, err := d.incomingSide(c)
	if err != nil {
		return err
	}
	people := &conv.MailPeople{
		From: p.People.From, FromName: p.People.FromName, ReplyTo: p.People.ReplyTo,
		To: p.People.To, Cc: p.People.Cc,
	}
	people.Copies = d.replyToAll(c)
	if people.Copies == nil && side.Origin != nil { // it continues here with its recipients
		people.Copies = d.thirdParties(c, slices.Concat(c.Thread.GetTo(), c.Thread.GetCc()))
	}
	answer := &conv.Posted{
		Text: p.Text, Quoted: p.Quoted, Attachments: p.Attachments, Additions: p.Additions,
		MailId: p.MailId, Doubt: p.Doubt, Via: channel.Email.Via, Note: true, People: people, Side: side,
		Awaits: d.needsReply(c), WhileMerged: d.isMerged() && d.env.ClusterVersion >= ReferencesSince,
	}
	if answer.Awaits && d.status == conv.Status_OPEN && d.unansweredSince == 0 {
		answer.ReplyUntil = d.replyBy(d.queue)
	}
	d.emitAs(&conv.Event{Body: &conv.Event_Posted{Posted: answer}}, event.System, d.in.Key)
	d.out.Reply = &conv.Reply{Side: side.Id, Seq: d.seq, At: d.now()}
	d.reportSideMessage(side)
	if answer.WhileMerged {
		d.showInTarget(answer, p)
	}
	if c.Automatic {
		return nil
	}
	if !c.Further {
		asker := cmp.Or(idOf(SideByID(d.sides, side.Id).Author), idOf(c.Thread.GetAuthor()))
		d.notifyOfSide(asker, ReasonSideReply)
	}
	d.returnToWork(&conv.Reopened{SideReply: true})
	return nil
}

// needsReply reports whether an answer is from the customer, to whom an agent then owes a reply.
func (d *draft) needsReply(c *conv.SideReply) bool {
	if c.Automatic || d.muted || d.withBot() || d.status == conv.Status_CLOSED && !d.isMerged() {
		return false
	}
	return c.Message.Doubt != conv.DoubtForged && d.isCustomerOf(c, c.Message.People.From)
}

// notifyOfSide tells the agent of the conversation, and the one who has written to the third party.
func (d *draft) notifyOfSide(asker id.ID, reason string) {
	d.notifyAgent(d.lastAgent, id.ID{}, reason)
	if asker != d.lastAgent && !asker.IsZero() && (d.seen(d.env.Config, asker) || d.takesPart(asker)) {
		d.notifyAgent(asker, id.ID{}, reason)
	}
}

// checkSideIntake checks a command of the intake of e-mails.
//
// Errors: entity.ErrForbidden, entity.ErrClusterVersion, entity.ErrUnknownEntity after a deletion.
func (d *draft) checkSideIntake() error {
	switch {
	case d.in.By.Kind != event.Actor_SYSTEM:
		return entity.ErrForbidden
	case d.env.ClusterVersion < SidesSince:
		return entity.ErrClusterVersion
	case d.deletedAt != 0:
		return entity.ErrUnknownEntity
	}
	return nil
}

// incomingSide returns the side conversation of an answer. One that began in another conversation
// or with a blind copy gets an id here with its first message.
//
// Errors: ErrTooManySides, entity.ErrInvalid.
func (d *draft) incomingSide(c *conv.SideReply) (*conv.Side, error) {
	people := c.Message.People
	everybody := slices.Concat([]string{people.From}, people.To, people.Cc)
	isCustomer := func(address string) bool { return d.isCustomerOf(c, address) }
	side := &conv.Side{
		Incoming: true, Automatic: c.Automatic, Source: c.Source,
		CustomerInCopy: slices.ContainsFunc(everybody, isCustomer),
	}
	began := idOf(c.Origin.GetConversation())
	own := began == d.env.Self.ID && c.Origin.Id != BlindCopySide
	thread := sideFrom(d.sides, c.Origin)
	if own {
		thread = SideByID(d.sides, c.Origin.GetId())
	}
	switch {
	case thread != nil:
		side.Id, side.MergedFrom = thread.Id, thread.MergedFrom
	case own || began.IsZero():
		return nil, entity.Invalid("side")
	case len(d.sides) >= MaxSides:
		return nil, ErrTooManySides
	default:
		side.Id, side.Origin, side.MergedFrom = d.nextSide(), c.Origin, c.MergedFrom
	}
	side.Subject = clip(cmp.Or(c.Subject, thread.GetSubject(), c.Thread.GetSubject()), MaxSideSubject)
	if idOf(c.AskedIn) != d.env.Self.ID && c.Thread.GetSent() != 0 && !c.Further {
		side.Question = &conv.MessageCopy{Conversation: c.AskedIn, Seq: c.Thread.Sent}
	}
	return side, nil
}

// recordSideMail records what became of an e-mail to a third party. The agent is told of a failure,
// because the conversation may be on hold for an answer that cannot come.
func (d *draft) recordSideMail(m *conv.Mail) {
	thread := SideByID(d.sides, m.Side)
	m.Kind, m.Seq = conv.MailKind_SIDE, cmp.Or(m.Seq, thread.GetSent())
	d.emit(&conv.Event{Body: &conv.Event_Mail{Mail: m}})
	if m.State == conv.MailState_MAIL_FAILED && d.deletedAt == 0 {
		d.notifyOfSide(idOf(thread.GetAuthor()), ReasonSideFailed)
	}
}
