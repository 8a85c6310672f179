package conversation

import (
	"cmp"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/hook"
)

// This file has the status bot (F25): how a conversation gets there, what its bot may do, and which events the bot gets.
// handover.go has the way from there to agents.

// maxBotMessages is how many messages a bot can send until the customer writes again.
const maxBotMessages = 20

// maxBotTotal is after how many messages of a bot the customer's next one goes to agents. It ends an exchange with another automatic sender.
const maxBotTotal = 200

// maxBotTimeouts is how many timeouts a bot has at most for an answer, if its customer keeps writing.
const maxBotTimeouts = 3

// botResolvedFor is how long a conversation that its bot has resolved is not closed, so that the customer can still ask for a person.
const botResolvedFor = 5 * time.Minute

// How long a conversation stays with its bot while the customer does not answer. Then it is resolved.
const (
	botIdleLive      = 30 * time.Minute
	botIdleMessaging = 24 * time.Hour
)

// HasBot reports whether a conversation is with this bot at the moment.
func HasBot(v *conv.View, bot id.ID) bool {
	return v.GetStatus() == conv.Status_BOT && idOf(v.Bot.GetId()) == bot
}

// BotOf returns the bot that has a conversation, or had it when it ended; zero = none.
func BotOf(v *conv.View) id.ID {
	if v.GetBot() == nil {
		return id.ID{}
	}
	c := core{status: v.Status, bot: v.Bot, reopenedAt: v.ReopenedAt, lastAgent: idOf(v.LastAgent)}
	if c.withBot() || c.endedWithBot() {
		return idOf(c.bot.Id)
	}
	return id.ID{}
}

// BotNeedsEvent reports whether an event is still of use to a bot: it has had the conversation since then, or has lost it with that event.
func BotNeedsEvent(v *conv.View, bot id.ID, seq uint64) bool {
	return HasBot(v, bot) && seq >= v.Bot.From || seq == v.GetBot().GetUntil()
}

func (c *core) withBot() bool { return c.status == conv.Status_BOT }

// lastByBot reports whether the last message is the bot's.
func (c *core) lastByBot() bool { return c.bot != nil && c.last.by == idOf(c.bot.Id) }

// endedWithBot reports whether the conversation has ended while a bot had it, and was neither reopened nor assigned afterwards.
func (c *core) endedWithBot() bool {
	return c.bot != nil && c.ended() && c.bot.Handover == conv.Handover_HANDOVER_UNSET && c.reopenedAt <= c.bot.Since && c.lastAgent.IsZero()
}

// justResolvedByBot reports whether the conversation has to stay resolved for now, see botResolvedFor.
func (d *draft) justResolvedByBot() bool {
	return d.reason == conv.CloseReason_BY_BOT && d.now() < d.endedAt+botResolvedFor.Milliseconds()
}

// inboxBot returns the bot that could get the conversation now, or nil. Tickets get none, because their customers do not wait, and
// an automatic answer to an e-mail may cause another one.
func (d *draft) inboxBot() *centre.Integration {
	if d.ticket() {
		return nil
	}
	return d.env.Config.InboxBot(d.env.Config.Inbox(d.inbox))
}

// giveToBot records that a bot has the conversation. a has all but the bot's own fields.
func (d *draft) giveToBot(bot *centre.Integration, a *conv.BotAssigned) {
	a.Bot, a.TimeoutMs = bot.Id, bot.GetBot().AnswerWithin().Milliseconds()
	by := event.System
	if a.Returned {
		by = event.Author{}
	}
	d.emitAs(&conv.Event{Body: &conv.Event_BotAssigned{BotAssigned: a}}, by, id.ID{})
}

// returnToBot takes an open or parked conversation from its agents and gives it to the bot of its inbox (T12).
//
// Errors: ErrEnded, ErrNotOwner, ErrNoBot.
func (d *draft) returnToBot(who *centre.Agent) error {
	bot, owner, r := d.inboxBot(), d.assignee(), d.r
	switch {
	case d.ended():
		return ErrEnded
	case d.withBot() && d.mayHandle(who):
		return nil
	case d.status == conv.Status_NEW || owner != d.in.By.ID && !d.leads(who):
		return ErrNotOwner.With(&conv.Reply{Agent: owner.Bytes()})
	case bot == nil:
		return ErrNoBot
	}
	d.releaseSources(isUnanswered) // a bot cannot read them
	d.endSeek("transferred")
	for _, i := range d.invitations {
		d.endInvitation(i, conv.OfferEnd_OFFER_END_UNSET)
	}
	d.emit(&conv.Event{Body: &conv.Event_Unassigned{Unassigned: &conv.Unassigned{Agent: owner.Bytes(), R: r.Bytes()}}})
	if !r.IsZero() {
		d.release(owner, r, agt.ReleaseWhy_UNASSIGNED)
	}
	d.giveToBot(bot, &conv.BotAssigned{From: d.seq + 1, Returned: true})
	d.answer()
	return nil
}

// botCommand handles the commands of bots.
//
// Errors: entity.ErrUnknownEntity for a bot that the conversation does not know, ErrBotDone, entity.ErrForbidden, also for a disabled
// bot, and those of the command.
func (d *draft) botCommand(cmd *conv.Command) error {
	who := d.env.Config.Staff(d.in.By)
	switch {
	case idOf(d.bot.GetId()) != d.in.By.ID || d.deletedAt != 0:
		return entity.ErrUnknownEntity
	case who == nil || d.env.Config.ActiveBot(d.in.By.ID) == nil:
		return entity.ErrForbidden
	case !d.withBot():
		return ErrBotDone
	}
	switch c := cmd.Body.(type) {
	case *conv.Command_Post:
		return d.botPost(who, c.Post)
	case *conv.Command_CallTool:
		return d.callTool(c.CallTool)
	case *conv.Command_Verify:
		return d.verify(c.Verify)
	case *conv.Command_Label:
		return d.label(c.Label)
	case *conv.Command_SetAttributes:
		return d.setAttributes(c.SetAttributes)
	case *conv.Command_HandOver:
		if text := c.HandOver.GetText(); text != "" { // in the same decision, so that it cannot announce a handover that does not follow
			if err := d.botPost(who, &conv.Post{Text: text}); err != nil {
				return err
			}
		}
		return d.handOverWithSummary(c.HandOver)
	case *conv.Command_Resolve: // at once, and without the attributes that the queue requires of agents
		if err := d.checkReplyTo(c.Resolve.GetReplyToSeq()); err != nil {
			return err
		}
		d.finish(conv.CloseReason_BY_BOT, event.Author{})
		return nil
	}
	return entity.ErrForbidden
}

// checkReplyTo checks the seq to which a bot reacts; 0 = it names none. Its own messages overtake an answer as the customer's do, so a bot
// that gets an event twice answers once.
//
// Errors: entity.ErrInvalid, ErrOvertaken.
func (c *core) checkReplyTo(seq uint64) error {
	switch {
	case seq > c.seq:
		return entity.Invalid("reply_to_seq")
	case seq != 0 && seq < c.bot.Latest:
		return ErrOvertaken
	}
	return nil
}

// botPost handles a bot's message.
//
// Errors: entity.ErrForbidden for a note, ErrBotFloods, those of checkReplyTo and agentPost.
func (d *draft) botPost(who *centre.Agent, p *conv.Post) error {
	switch err := d.checkReplyTo(p.GetReplyToSeq()); {
	case p.GetNote():
		return entity.ErrForbidden
	case err != nil:
		return err
	case d.bot.InARow >= maxBotMessages:
		return ErrBotFloods
	}
	return d.agentPost(who, p)
}

// botWait returns how long the bot or the customer has for the next message.
func (c *core) botWait() time.Duration {
	switch {
	case c.bot.Owes:
		return time.Duration(c.bot.TimeoutMs) * time.Millisecond
	case c.style == centre.Style_MESSAGING:
		return botIdleMessaging
	}
	return botIdleLive
}

// botDeadline is when the conversation leaves the status bot unless somebody writes.
func (c *core) botDeadline() int64 {
	if !c.withBot() || c.importing() {
		return 0
	}
	return c.bot.Since + c.botWait().Milliseconds()
}

// botWaitOver hands over a conversation whose bot is silent, and resolves one whose customer is.
func (d *draft) botWaitOver() {
	if d.bot.Owes {
		d.botFailed(conv.Handover_HANDOVER_TIMEOUT)
		return
	}
	d.finish(conv.CloseReason_BY_TIMER, event.System)
}

// botVerdict hands the conversation over if its bot has not accepted an event that it needs. A bot that has answered since has got the event,
// even if the request has failed.
func (d *draft) botVerdict(a *entity.Answered, sent *hook.Delivery) {
	if sent.ToolCall != 0 {
		d.toolVerdict(a, sent)
		return
	}
	if a.Code == "" || !d.withBot() || a.Effect.Target.ID != idOf(d.bot.Id) {
		return
	}
	if seq := slices.Max(sent.Seqs); seq >= d.bot.From && (d.bot.Owes || seq >= d.bot.Latest) {
		d.botFailed(conv.Handover_HANDOVER_FAILED)
	}
}

// tellBot sends the public events of this decision to the bot, except for its own messages. A bot that loses the conversation gets
// only the event that says so. before is the state before the decision.
func (d *draft) tellBot(before *core) {
	if !d.withBot() && !before.withBot() {
		return
	}
	var seqs []uint64
	if !d.withBot() {
		seqs = []uint64{d.bot.Until}
	}
	for i, e := range d.out.Events {
		seq, own := before.seq+uint64(i)+1, cmp.Or(e.By, d.sender).IsBot()
		if d.withBot() && e.Pub && !own && (seq >= d.bot.From || before.seq == 0) {
			seqs = append(seqs, seq)
		}
	}
	if len(seqs) > 0 {
		d.send(id.Bot, idOf(d.bot.Id), &hook.Delivery{Seqs: seqs})
	}
}

// changeBot replaces the state of the bot by a changed copy.
func (c *core) changeBot(change func(*conv.BotState)) {
	c.bot = event.Clone(c.bot)
	change(c.bot)
}

func (c *core) applyBotAssigned(b *conv.BotAssigned, at int64) {
	c.stop()
	messages := c.bot.GetMessages() // a bot that resolves after each answer has the same limit
	if b.Returned {
		messages = 0
	}
	c.bot = &conv.BotState{
		Id: b.Bot, TimeoutMs: b.TimeoutMs, LastAgent: b.LastAgent, From: b.From, Until: c.bot.GetUntil(), Latest: b.From,
		Since: at, Owes: c.lastByCustomer, OwedSince: at, Messages: messages, Calls: c.bot.GetCalls(),
	}
	c.status, c.unansweredSince = conv.Status_BOT, 0
}

// applyPostedWithBot applies a message or a note in the status bot. No agent owes a reply meanwhile.
func (c *core) applyPostedWithBot(b *conv.Posted, e *event.Event, at int64) {
	c.unansweredSince = 0
	switch {
	case b.Kind() == conv.ToolNote && b.Tool.Call < c.bot.From: // it has begun before the conversation was returned
	case b.Kind() == conv.ToolNote, b.Kind() == conv.VerificationNote:
		c.applyBotStep(e.Seq, at)
	case b.Note:
	case e.By.IsBot():
		c.changeBot(func(s *conv.BotState) {
			s.Latest, s.Since, s.Owes, s.InARow, s.Messages, s.Wrote = e.Seq, at, false, s.InARow+1, s.Messages+1, true
		})
	case c.byCustomer(e.By):
		c.changeBot(func(s *conv.BotState) {
			if !s.Owes {
				s.OwedSince = at
			}
			s.Since = min(at, s.OwedSince+(maxBotTimeouts-1)*s.TimeoutMs) // the message overtakes the answer on which the bot is working
			s.Latest, s.Owes, s.InARow = e.Seq, true, 0
		})
	}
}
