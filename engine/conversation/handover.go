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
	"parley/engine/msg/conv"
	"parley/engine/spelling"
)

// handOverWithSummary hands the conversation over at the request of its bot, an agent, a program or a rule (T6).
//
// Errors: entity.ErrInvalid for a queue that does not exist, what CheckPost returns for the summary.
func (d *draft) handOverWithSummary(c *conv.HandOver) error {
	queue := idOf(c.Queue)
	if !queue.IsZero() && d.env.Config.Queue(queue) == nil {
		return entity.Invalid("queue")
	}
	if c.Summary != "" {
		if err := CheckPost(&conv.Post{Text: c.Summary}); err != nil {
			return err
		}
	}
	why := conv.Handover_HANDOVER_AGENT
	if d.in.By.IsRule() {
		why = conv.Handover_HANDOVER_RULE
	}
	switch {
	case d.in.By.IsBot():
		why = conv.Handover_HANDOVER_BOT
		d.postSummary(c.Summary)
	case c.Summary != "":
		d.emit(posted(&conv.Post{Text: c.Summary, Note: true}))
	}
	d.handOver(why, d.env.Config.Serving(queue)) // if nobody serves that queue, the customer waits in the own one
	return nil
}

// handOverByAgent handles the command handover of an agent or a program. A conversation that no bot has stays as it is.
//
// Errors: ErrEnded, ErrNotMember, those of handOverWithSummary.
func (d *draft) handOverByAgent(who *centre.Agent, c *conv.HandOver) error {
	switch {
	case d.ended():
		return ErrEnded
	case !d.mayHandle(who):
		return ErrNotMember
	case !d.withBot():
		return nil
	}
	return d.handOverWithSummary(c)
}

// handOverForCustomer hands the conversation over because of a request or a message of its customer. It reopens one that has ended with the
// bot, which could otherwise keep its customer from agents by resolving it. A conversation that agents have stays as it is.
//
// Errors: ErrEnded.
func (d *draft) handOverForCustomer(why conv.Handover) error {
	switch {
	case d.status == conv.Status_RESOLVED && d.endedWithBot() && !d.muted:
		d.emit(&conv.Event{Body: &conv.Event_Reopened{Reopened: &conv.Reopened{ByCustomer: true, Resolved: true}}})
	case d.ended():
		return ErrEnded
	case !d.withBot():
		return nil
	}
	d.handOver(why, id.ID{})
	return nil
}

// agentWords ask for a person in the languages of the widget, if one of them is the last line of a message.
var agentWords = strings.Fields(spelling.Phrase("agent human person Mensch Mitarbeiter agente humano persona conseiller humain konsultant człowiek موظف"))

// asksForAgent reports whether a message stands for the button that asks for a person, which only the chat has: a typed word in a messaging
// channel, or any e-mail.
func (d *draft) asksForAgent(p *conv.Post) bool {
	if !channel.Of(p.Via).Live || p.Note { // a bot reads no note
		return true
	}
	if d.messaging == nil || p.Value != "" || slices.ContainsFunc(p.Additions, func(a *conv.Addition) bool { return a.Kind == conv.Addition_FORM }) {
		return false // the words of a button and the answers in a form are for the bot
	}
	isSign := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	text := strings.TrimRightFunc(OwnLines(&conv.Posted{Text: p.Text, Additions: p.Additions}), isSign)
	last := text[strings.LastIndexByte(text, '\n')+1:] // a connector may put a quotation before it
	return slices.Contains(agentWords, spelling.Phrase(strings.TrimLeftFunc(last, isSign)))
}

// botFailed hands the conversation over because its bot does not answer.
func (d *draft) botFailed(why conv.Handover) {
	if d.env.Config.ActiveBot(idOf(d.bot.Id)) == nil {
		why = conv.Handover_HANDOVER_DISABLED
	}
	actor := d.actor
	d.actor = event.System
	d.handOver(why, id.ID{})
	d.actor = actor
}

// handOver takes the conversation from its bot and adds it to the end of a queue; zero = the one that serves it.
func (d *draft) handOver(why conv.Handover, queue id.ID) {
	saidByBot := why == conv.Handover_HANDOVER_BOT && d.lastByBot() && !d.bot.Owes
	d.leaveBot(why, event.Author{})
	if !saidByBot {
		d.announceHandover()
	}
	d.restartSkills()
	if !queue.IsZero() && queue != d.queue {
		d.endSeek("transferred")
	}
	d.enqueue(enqueueOptions{queue: queue, prefer: d.search.agent, lastAgent: idOf(d.bot.LastAgent)})
	if d.customerGone() {
		d.askToAbandon()
	}
}

// handoverText is the automatic text of an inbox that has no handover message of its own, in the languages of the widget.
const handoverText = `A person will take over and answer you here.
[de]
Ein Mensch übernimmt und antwortet Ihnen hier.
[es]
Una persona le atenderá y le responderá aquí.
[fr]
Une personne va prendre le relais et vous répondra ici.
[pl]
Rozmowę przejmie człowiek i odpowie tutaj.
[ar]
سيتابع معك شخص ويرد عليك هنا.`

// announceHandover tells the customer of a messaging channel that a person takes over. The chat shows the event instead. A text that the
// channel would refuse is left out, because agents would be alerted to its failure.
func (d *draft) announceHandover() {
	if d.messaging == nil || d.muted {
		return
	}
	p := &conv.Post{Text: d.render(centre.CustomerReader, cmp.Or(d.env.Config.Inbox(d.inbox).GetHandoverText(), handoverText))}
	if e := posted(p); CheckPost(p) == nil && d.checkReply(e.GetPosted()) == nil {
		d.emitAs(e, event.System, id.ID{})
	}
}

// leaveBot records the handover, after a summary of any calls. by is zero for the actor of the draft.
func (d *draft) leaveBot(why conv.Handover, by event.Author) {
	d.postSummary("")
	d.emitAs(&conv.Event{Body: &conv.Event_HandedOver{HandedOver: &conv.HandedOver{Bot: d.bot.Id, Why: why}}}, by, id.ID{})
}

// takeFromBot records the handover of a conversation that is being assigned by hand (T19, T29). by is the agent, program or rule.
func (d *draft) takeFromBot(by id.ID) {
	who, why := d.env.Config.Author(by), conv.Handover_HANDOVER_AGENT
	if who.IsRule() {
		why = conv.Handover_HANDOVER_RULE
	}
	d.leaveBot(why, who)
}

// restartSkills lets the skills that are required for a time count from now, because the wait for an agent begins only now.
func (d *draft) restartSkills() {
	if !slices.ContainsFunc(d.rank.Skills, func(r *centre.Requirement) bool { return r.ForMs > 0 }) {
		return
	}
	var required []*centre.Requirement
	for _, r := range d.rank.Skills {
		if r = event.Clone(r); r.ForMs > 0 {
			r.Until = d.now() + r.ForMs
		}
		required = append(required, r)
	}
	d.emitAs(&conv.Event{Body: &conv.Event_SkillsSet{SkillsSet: &conv.Skills{Required: required}}}, event.System, id.ID{})
}

// applyHandedOver begins the wait for an agent and for the agent's reply, whoever has written last.
func (c *core) applyHandedOver(b *conv.HandedOver, at int64) {
	c.changeBot(func(s *conv.BotState) { s.Handover, s.HandedOverAt = b.Why, at })
	c.status, c.unansweredSince, c.awaiting = conv.Status_NEW, at, []int64{at}
	c.rank = c.reranked(func(r *conv.Rank) { r.SinceMs, r.AheadMs, r.Head = at, 0, false })
}
