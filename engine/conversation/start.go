package conversation

import (
	"cmp"
	"time"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// start begins a conversation with its bot or in the queue, with its first message, in one batch (T1, T2). A repeated start gets the same
// answer.
//
// Errors: what CheckPost returns, ErrUnknownInbox, entity.ErrForbidden, entity.ErrInvalid.
func (d *draft) start(c *conv.Start) error {
	contact := idOf(c.Contact)
	if d.seq > 0 {
		if d.contact != contact {
			return entity.ErrForbidden
		}
		d.out.Reply = d.startReply()
		return nil
	}
	inbox, err := d.checkStart(c)
	if err != nil {
		return err
	}
	if c.Kind == conv.Kind_KIND_TICKET && d.env.ClusterVersion < 3 {
		return entity.ErrClusterVersion
	}
	messaging := channel.Of(c.Message.Via).Messaging
	started, answered := d.startedEvent(c, inbox, messaging)
	by, key := event.Customer(contact), idOf(c.Key)
	if c.Created != nil {
		by, started.Origin = d.env.Config.Author(idOf(c.Created.Agent)), c.Created.Origin
		started.Authority = RecordAuthority(d.env, by.ID)
	}
	if c.Created.GetForSide() {
		by = event.System
	}
	d.emitAs(&conv.Event{Body: &conv.Event_Started{Started: started}}, by, id.ID{})
	if !c.Created.GetForSide() {
		d.emitAs(d.fromCustomer(c.Message), by, key)
	}
	// A customer who answers an agent expects a person (T5).
	if bot := d.inboxBot(); bot != nil && len(started.ProactiveAgent) == 0 && !d.asksForAgent(c.Message) {
		d.giveToBot(bot, &conv.BotAssigned{From: d.seq, LastAgent: c.LastAgent})
		d.examinedStatus = d.status // the first status is no change
	}
	d.noteForward(c.Message)
	d.recordForm(c.Attributes, c.Form, by)
	d.copyCustomerAttributes(c.CustomerAttributes, c.CustomerLabels)
	if !answered.IsZero() {
		d.emitAs(&conv.Event{Body: &conv.Event_RuleActed{RuleActed: &conv.RuleActed{Rule: answered.Bytes()}}}, event.Rule(answered), id.ID{})
	}
	d.starting = started
	d.automate()
	d.starting = nil
	// Only the chat shows the greeting. A bot greets by itself, but a chat without a form has shown the greeting before.
	if !d.ticket() && !messaging && (!d.withBot() || inbox.NoForm) {
		started.Greeting = d.render(centre.CustomerReader, cmp.Or(d.env.Config.Queue(d.queue).GetGreeting(), inbox.GetGreeting()))
	}
	d.requireAtStart(inbox)
	switch assignee := idOf(c.Created.GetAssignee()); {
	case d.ended(), d.withBot():
	case !assignee.IsZero():
		d.endSeek("taken")
		d.leaveWith(assignee, by)
	case d.ticket() && !d.search.r.IsZero(): // the agent whom a rule has chosen gets it, whatever the answer is
	default:
		if messaging && d.inboxBot() != nil && d.asksForAgent(c.Message) { // the first message has passed the bot
			d.announceHandover()
		}
		d.keepArrival(c.Arrived)
		// Nobody is asked before the agent whom a rule has chosen.
		d.enqueue(enqueueOptions{prefer: d.search.agent, lastAgent: idOf(c.LastAgent)})
	}
	d.out.Reply = d.startReply()
	return nil
}

// startedEvent returns the first event, without its origin and greeting, and the rule of the proactive message that the customer answers.
func (d *draft) startedEvent(c *conv.Start, inbox *centre.Inbox, messaging bool) (started *conv.Started, answered id.ID) {
	style := c.Style
	if style == centre.Style_STYLE_UNSET {
		style = inbox.GetStyle()
	}
	if messaging {
		style = centre.Style_MESSAGING
	}
	session := c.Session
	if c.Kind == conv.Kind_KIND_TICKET {
		style, session = centre.Style_MESSAGING, nil
	}
	started = &conv.Started{
		Contact: c.Contact, Inbox: c.Inbox, Queue: c.Queue, Style: style, Name: c.Name, Email: c.Email, Page: c.Page,
		Previous: c.Previous, Number: d.env.Number(), Session: session, Key: c.Key, Language: c.Language,
		Topic: c.Topic, Priority: c.Priority, Consent: c.Consent,
		Kind: c.Kind, Subject: c.Subject,
	}
	answered = d.keepProactive(started, c.Proactive, inbox)
	if c.Kind == conv.Kind_KIND_TICKET { // it counts as an answer, but has no greeting of any kind
		started.Proactive, started.ProactiveAgent = "", nil
	}
	if d.env.ClusterVersion >= 4 {
		started.Channel = channel.Of(c.Message.Via).ID
	}
	started.Verified = c.Verified && channel.SignsIn(started.Channel)
	started.RatingState = d.firstRatingState(c)
	started.AskEmail = c.Kind == conv.Kind_KIND_LIVE && inbox.GetAskEmail() && c.Email == "" && started.Proactive == "" && !messaging
	return started, answered
}

// keepProactive puts the proactive message that the customer answers into the start, and returns its rule, if it has one (F13). A text that
// is not in the configuration is left out: it was changed after it was shown, or was never shown.
func (d *draft) keepProactive(started *conv.Started, text string, inbox *centre.Inbox) (rule id.ID) {
	if text == "" {
		return id.ID{}
	}
	visit := centre.Visit{Inbox: inbox, Page: started.Page, Language: started.Language, Open: d.env.Hours(idOf(inbox.Queue)).OpenAt(d.env.Now)}
	if m, ok := d.env.Config.AnsweredMessage(visit, text); ok && d.env.ClusterVersion >= 4 {
		started.Proactive, started.ProactiveAgent = text, m.Author.GetId()
		return m.Rule.ID
	}
	if text == d.env.Config.ProactiveText(inbox) {
		started.Proactive, started.ProactiveAgent = text, inbox.ProactiveAgent
	}
	return id.ID{}
}

// recordForm sets the attributes that a form has asked for, and keeps its answers with the labels under which they were given.
func (d *draft) recordForm(attributes, form []*centre.Value, by event.Author) {
	if d.env.ClusterVersion < 4 {
		form = nil
	}
	if len(attributes)+len(form) > 0 {
		d.emitAs(&conv.Event{Body: &conv.Event_AttributesSet{AttributesSet: &centre.ValueChange{Values: attributes, Form: form}}}, by, id.ID{})
	}
}

// arrivalKept is how long a customer may read suggested articles without losing the place in the line.
const arrivalKept = 30 * time.Minute

// keepArrival puts a customer who has read suggested articles ahead of those who came meanwhile (F11). The wait begins only now, because no
// agent could have answered before. The event Queued stores the rank.
func (d *draft) keepArrival(arrived int64) {
	if ahead := d.now() - arrived; arrived > 0 && ahead > 0 && ahead <= arrivalKept.Milliseconds() && d.env.ClusterVersion >= 3 {
		d.rank = d.reranked(func(r *conv.Rank) { r.AheadMs = ahead })
	}
}

func (d *draft) checkStart(c *conv.Start) (*centre.Inbox, error) {
	if d.in.By.IsCustomer() || d.in.By.IsStaff() {
		return nil, entity.ErrForbidden
	}
	if err := CheckPost(c.Message); err != nil && !c.Created.GetForSide() {
		return nil, err
	}
	if idOf(c.Contact).IsZero() || c.Message.GetNote() != (c.Created != nil) || !short(c.Page, maxPage) {
		return nil, entity.ErrInvalid
	}
	inbox := d.env.Config.Inbox(idOf(c.Inbox))
	if inbox == nil || d.env.Config.Queue(idOf(c.Queue)) == nil {
		return nil, ErrUnknownInbox
	}
	return inbox, nil
}

// startReply returns the answer to a start and to each repeat: the first message is always the second event.
func (d *draft) startReply() *conv.Reply {
	return &conv.Reply{Conversation: d.env.Self.ID.Bytes(), Number: d.number, Seq: 2, Pub: 2, At: d.startedAt}
}

func posted(p *conv.Post) *conv.Event {
	return &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{
		Text: p.GetText(), Attachments: p.GetAttachments(), Note: p.GetNote(), Via: p.GetVia(), Quoted: p.GetQuoted(), Doubt: p.GetDoubt(), MailId: p.GetMailId(), To: p.GetTo(),
		MergedFrom: p.GetMergedFrom(),
	}}}
}
