package conversation

import (
	"cmp"
	"slices"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// ticket reports whether the conversation is answered by e-mail.
func (c *core) ticket() bool { return c.kind == conv.Kind_KIND_TICKET }

// becomeTicket turns a waiting conversation into a ticket (F35). It keeps its messages and its number, and loses its place in the queue.
// A form that is sent twice changes nothing the second time.
//
// Errors: entity.ErrForbidden, entity.ErrClusterVersion, ErrEnded, ErrAnswered, what CheckPost returns.
func (d *draft) becomeTicket(c *conv.Ticket) error {
	said := c.Message.GetText() != ""
	switch {
	case d.in.By.Kind != event.Actor_ENTITY || d.in.By.ID != d.contact:
		return entity.ErrForbidden
	case d.env.ClusterVersion < 3:
		return entity.ErrClusterVersion
	case d.ended():
		return ErrEnded
	case !d.ticket() && d.status != conv.Status_NEW && !d.withBot():
		return ErrAnswered
	}
	if said {
		if err := CheckPost(c.Message); err != nil {
			return err
		}
	}
	by := event.Customer(d.contact)
	if d.withBot() {
		d.leaveBot(conv.Handover_HANDOVER_CUSTOMER, by)
	}
	switch {
	case !d.ticket():
		if said {
			d.emitAs(d.fromCustomer(c.Message), by, idOf(c.Key))
		}
		d.recordForm(c.Attributes, c.Form, by)
		d.turn(&conv.KindSet{Subject: c.Subject, Email: c.Email, Name: c.Name}, by)
	case said && !(d.lastByCustomer && d.last.text == Shorten(c.Message.Text)):
		d.actor = by
		if err := d.customerPost(c.Message); err != nil {
			return err
		}
	}
	d.out.Reply = &conv.Reply{Conversation: d.env.Self.ID.Bytes(), Number: d.number, Seq: d.seq, Pub: d.pub, At: d.now()}
	return nil
}

// createTicket begins a ticket for the customer of this conversation, which may have ended, and links the two (F32). The text of the agent
// is a note in it. The answer waits until the ticket has begun.
//
// Errors: entity.ErrClusterVersion, ErrNotMember, ErrCannotReply, ErrUnknownAgent, what CheckPost returns, entity.ErrInvalid for a queue that does not
// exist or that nobody serves.
func (d *draft) createTicket(who *centre.Agent, c *conv.CreateTicket) error {
	switch {
	case d.env.ClusterVersion < 3:
		return entity.ErrClusterVersion
	case !d.mayHandle(who):
		return ErrNotMember
	}
	created, note, err := NewTicket(c, d.in.By.ID, d.home(), d.env.Config)
	if err != nil {
		return err
	}
	created.Origin = d.asLink()
	start := &ctc.Start{
		Inbox: d.inbox.Bytes(), Email: c.Email, Message: note, Key: d.in.Key.Bytes(), Language: d.language, Topic: d.topic,
		Kind: conv.Kind_KIND_TICKET, Subject: c.Subject, Created: created,
	}
	if c.CardAccess == conv.CardAccess_CARD_ACCESS_NONE {
		start.Name, start.Email = d.name, cmp.Or(c.Email, d.email)
	}
	d.out.Await = d.send(id.Contact, d.contact, &ctc.Command{Body: &ctc.Command_Start{Start: start}})
	return nil
}

// NewTicket returns what an agent has decided about a ticket, and the first note in it. The ticket waits in the given queue unless the
// agent has chosen another one. A program can use a queue that nobody serves, because it may answer the ticket itself.
//
// Errors: ErrNotMember, ErrUnknownAgent, what CheckPost returns, entity.ErrInvalid for a queue that does not exist or that nobody serves.
func NewTicket(c *conv.CreateTicket, by, queue id.ID, config *centre.Config) (*conv.Creation, *conv.Post, error) {
	assignee := idOf(c.Assignee)
	if len(c.Queue) > 0 {
		queue = idOf(c.Queue)
	}
	key := config.APIKeys[by]
	if key != nil && !key.Covers(queue) {
		return nil, nil, ErrNotMember
	}
	if serving := config.Serving(queue); !serving.IsZero() || key == nil || config.Queue(queue) == nil {
		queue = serving
	}
	note := &conv.Post{Text: c.Text, Note: true}
	if !assignee.IsZero() && assignee != by {
		note.Text = "@" + id.Format(id.Agent, assignee) + " " + c.Text // tells the agent
	}
	a := config.Agent(assignee)
	switch {
	case queue.IsZero() || queue.OfLoadTest():
		return nil, nil, entity.Invalid("queue")
	case !assignee.IsZero() && (a == nil || a.Deactivated):
		return nil, nil, ErrUnknownAgent
	case !config.CustomRoleOf(a).Replies():
		return nil, nil, ErrCannotReply
	}
	if _, member := config.Serves(assignee, queue); !member && !assignee.IsZero() {
		return nil, nil, ErrNotMember
	}
	if err := checkStaffPost(note, config); err != nil {
		return nil, nil, err
	}
	return &conv.Creation{Agent: by.Bytes(), Queue: queue.Bytes(), Assignee: assignee.Bytes(), CardAccess: c.CardAccess}, note, nil
}

// created handles the verdict on createTicket.
func (d *draft) created(a *entity.Answered, c *conv.Creation) error {
	var r ctc.Reply
	if a.Code != "" || r.UnmarshalVT(a.Reply) != nil {
		return nil
	}
	if c.ForSide {
		d.linkSideTicket(&r)
	} else if d.linkTo(idOf(r.Conversation)) < 0 { // the ticket may have told its status before
		status := conv.Status_NEW
		if len(c.Assignee) > 0 {
			status = conv.Status_ON_HOLD
		}
		d.emitAs(&conv.Event{Body: &conv.Event_Linked{Linked: &conv.Link{
			Conversation: r.Conversation, Number: r.Number, Kind: conv.Kind_KIND_TICKET, Status: status,
		}}}, d.env.Config.Author(idOf(c.Agent)), id.ID{})
	}
	d.out.Reply = &conv.Reply{Conversation: r.Conversation, Number: r.Number, Seq: r.Seq, At: r.At}
	return nil
}

// leaveWith leaves a ticket that is in no queue with an agent, who may be absent. It uses none of their capacity until they open it. They are told as
// somebody whom a note mentions.
func (d *draft) leaveWith(agent id.ID, by event.Author) {
	d.emitAs(&conv.Event{Body: &conv.Event_StatusSet{StatusSet: &conv.StatusSet{Status: conv.Status_ON_HOLD}}}, by, id.ID{})
	d.emitAs(&conv.Event{Body: &conv.Event_Assigned{Assigned: &conv.Assigned{Agent: agent.Bytes(), How: conv.How_BY_HAND, By: by.ID.Bytes()}}}, by, id.ID{})
}

// link records the status of a linked conversation.
//
// Errors: entity.ErrForbidden.
func (d *draft) link(to *conv.Link) error {
	if d.in.By.Kind != event.Actor_ENTITY || d.in.By.ID != idOf(to.Conversation) {
		return entity.ErrForbidden
	}
	if i := d.linkTo(d.in.By.ID); i < 0 || d.links[i].Status != to.Status || d.links[i].Kind != to.Kind {
		d.emit(&conv.Event{Body: &conv.Event_Linked{Linked: to}})
	}
	return nil
}

// linkTo returns the index of a linked conversation, or -1.
func (c *core) linkTo(other id.ID) int {
	return slices.IndexFunc(c.links, func(l *conv.Link) bool { return idOf(l.Conversation) == other })
}

// maxLinks is how many linked conversations the state has; older ones are in the timeline.
const maxLinks = 20

func (c *core) applyLinked(b *conv.Link) {
	if b.ForSide {
		c.sideTicket = idOf(b.Conversation)
	}
	if i := c.linkTo(idOf(b.Conversation)); i >= 0 {
		c.links = slices.Clone(c.links)
		c.links[i] = b
		return
	}
	c.links = append(slices.Clone(c.links[max(0, len(c.links)+1-maxLinks):]), b)
}

// tellLinked tells the linked conversations a status that this decision has changed. Neither affects the other.
func (d *draft) tellLinked(before conv.Status) {
	if before == conv.Status_STATUS_UNSET || d.status == before {
		return
	}
	for _, l := range d.links {
		d.send(id.Conversation, idOf(l.Conversation), &conv.Command{Body: &conv.Command_Link{Link: d.asLink()}})
	}
}

// asLink returns what linked conversations show of this one.
func (d *draft) asLink() *conv.Link {
	return &conv.Link{
		Conversation: d.env.Self.ID.Bytes(), Number: d.number, Kind: d.kind, Status: d.status,
		MergedInto: d.mergedInto.Bytes(),
	}
}

// turn makes a waiting conversation a ticket and has it wait behind all live ones.
func (d *draft) turn(to *conv.KindSet, by event.Author) {
	d.endOffer(conv.OfferEnd_SUPERSEDED)
	d.endSeek("ticket")
	to.Kind = conv.Kind_KIND_TICKET
	d.emitAs(&conv.Event{Body: &conv.Event_KindSet{KindSet: to}}, by, id.ID{})
	d.enqueue(enqueueOptions{})
}

// keepsAsTicket makes a waiting conversation a ticket instead of ending it, if the customer has written something and can be answered by
// e-mail (T11).
func (d *draft) keepsAsTicket() bool {
	if d.env.ClusterVersion < 3 || d.ticket() || d.email == "" || d.last.text == "" && len(d.last.attachments) == 0 {
		return false
	}
	d.turn(&conv.KindSet{Subject: d.subject}, event.Author{}) // it may have been a ticket before
	return true
}

// offersTickets reports whether the queue is set to take tickets while nobody is available.
func (d *draft) offersTickets() bool { return d.env.Config.Queue(d.queue).GetNobody() == centre.Ticket }

// becomeLive turns a waiting ticket into a live conversation, because its customer is there and wants to chat. It waits behind those who
// wait already.
//
// Errors: ErrEnded, ErrAnswered.
func (d *draft) becomeLive(c *conv.Live) error {
	switch {
	case d.ended():
		return ErrEnded
	case !d.ticket():
		return nil // a repeat
	case d.status != conv.Status_NEW:
		return ErrAnswered
	}
	d.endOffer(conv.OfferEnd_SUPERSEDED)
	d.endSeek("live")
	d.emit(&conv.Event{Body: &conv.Event_KindSet{KindSet: &conv.KindSet{Kind: conv.Kind_KIND_LIVE, Style: d.env.Config.Style(d.inbox, d.topic)}}})
	if len(c.Session) > 0 {
		d.emit(&conv.Event{Body: &conv.Event_CustomerConnected{CustomerConnected: &conv.CustomerConnected{Session: c.Session}}})
	}
	d.enqueue(enqueueOptions{})
	return nil
}

func (c *core) applyKindSet(b *conv.KindSet, at int64) {
	c.rank = c.reranked(func(r *conv.Rank) { r.SinceMs, r.AheadMs, r.Head = at, 0, false })
	if b.Kind == conv.Kind_KIND_LIVE {
		c.kind, c.style = b.Kind, b.Style
		return
	}
	c.kind, c.subject, c.style = b.Kind, b.Subject, centre.Style_MESSAGING
	c.email, c.name = cmp.Or(b.Email, c.email), cmp.Or(b.Name, c.name)
	c.activity, c.graceUntil, c.sessions = conv.Activity_ACTIVE, 0, nil
	c.staysOpen()
	c.waitUntil, c.returnUntil = 0, 0
}
