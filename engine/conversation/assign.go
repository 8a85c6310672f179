package conversation

import (
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

// assign assigns the conversation to an agent by hand: to the sender (T10) or to another agent (T29). The answer waits for
// the agent's verdict. A resolved or parked conversation only gets the agent to whom it will return, and takes none of their
// capacity.
// When no queue that could serve the conversation has members, a supervisor of its queue may assign it to any agent.
//
// Errors: ErrEnded, ErrUnknownAgent, ErrNotMember, ErrCannotReply, ErrNotOwner, ErrAssigning, and the agent's refusal.
func (d *draft) assign(who *centre.Agent, c *conv.Assign) error {
	me, target := d.in.By.ID, idOf(c.Agent)
	a := d.env.Config.Agent(target)
	switch {
	case d.status == conv.Status_CLOSED:
		return ErrEnded
	case a == nil || a.Deactivated || d.foreign(target):
		return ErrUnknownAgent
	case !d.serves(target) && !d.assignsToAnybody(who):
		return ErrNotMember
	case !d.env.Config.MayReply(target):
		return ErrCannotReply
	}
	if err := d.mayAssign(who); err != nil {
		return err
	}
	switch {
	case !d.search.by.IsZero(): // any answer to this one could be false a moment later
		return ErrAssigning.With(&conv.Reply{Agent: d.search.agent.Bytes()})
	case target == d.assignee() && d.resolveAt != 0:
		d.emit(&conv.Event{Body: &conv.Event_ResolveCancelled{ResolveCancelled: &conv.ResolveCancelled{}}})
		d.answer()
		return nil
	case target == d.assignee():
		d.out.Reply = &conv.Reply{Agent: target.Bytes()}
		return nil
	case d.status == conv.Status_RESOLVED || d.parked():
		had, own := d.assignee(), d.lastAgent == me
		a := &conv.Assigned{Agent: c.Agent, How: conv.How_BY_HAND, By: me.Bytes()}
		d.emit(&conv.Event{Body: &conv.Event_Assigned{Assigned: a}})
		if !own {
			d.noteAssigned(me, target, had)
		}
		d.answer()
		return nil
	}
	how, by := conv.How_BY_HAND, me
	if target == me {
		how = conv.How_PICKED
	}
	if d.route == conv.Route_OFFERED && d.offeredTo == target && d.now() < d.offerUntil {
		d.take(&conv.Assigned{How: how, By: by.Bytes()}) // the agent has an open offer, so the capacity is reserved
		d.answer()
		d.noteAssigned(by, target, id.ID{})
		return nil
	}
	if d.in.By.IsRule() {
		d.endSeek("transferred") // of the last agent, to whom the customer would return
	}
	return d.ask(target, by, how, d.mayForce(who, c.Forced) || !d.serves(target))
}

// checkOwner refuses a command with a condition if an agent has the conversation whom the sender does not expect. One that nobody has
// passes, because the command takes it from nobody.
//
// Errors: ErrOwnerChanged with who has it.
func (d *draft) checkOwner(expected *conv.ExpectOwner) error {
	if expected == nil {
		return nil
	}
	if owner := d.assignee(); !owner.IsZero() && owner != idOf(expected.Agent) {
		return ErrOwnerChanged.With(&conv.Reply{Agent: owner.Bytes()})
	}
	return nil
}

// mayAssign allows the owner and supervisors to assign a conversation that has an owner, and every member one that has none.
func (d *draft) mayAssign(who *centre.Agent) error {
	owner := d.assignee()
	switch {
	case d.leads(who) || owner == d.in.By.ID:
		return nil
	case !owner.IsZero():
		return ErrNotOwner.With(&conv.Reply{Agent: owner.Bytes()})
	case !d.senderServes():
		return ErrNotMember
	case d.status == conv.Status_RESOLVED && !d.lastAgent.IsZero() && d.lastAgent != d.in.By.ID:
		return ErrNotOwner.With(&conv.Reply{Agent: d.lastAgent.Bytes()})
	}
	return nil
}

// mayForce allows an agent to exceed the limit: supervisors always, others when the queue allows it for picking by hand.
func (d *draft) mayForce(who *centre.Agent, asked bool) bool {
	return asked && d.supervises(who) || d.env.Config.Queue(d.home()).GetPullBeyondLimit()
}

// reopen assigns a resolved, parked or waiting conversation, or that of a bot, to the sender (T19). Only a supervisor may take it from another agent. It
// undoes a resolution that has not taken effect; the owner stays. A program has no conversations, so one that it reopens is routed as
// when the customer writes again.
//
// Errors: ErrEnded when closed, ErrNotMember, ErrCannotReply, ErrNotOwner, ErrAssigning, and the agent's refusal.
func (d *draft) reopen(who *centre.Agent) error {
	me, program := d.in.By.ID, d.in.By.IsProgram()
	switch {
	case d.status == conv.Status_CLOSED:
		return ErrEnded
	case program && !d.leads(who):
		return ErrNotMember
	case d.resolveAt != 0 && (d.resolver == me || d.assignee() == me || program):
		d.emit(&conv.Event{Body: &conv.Event_ResolveCancelled{ResolveCancelled: &conv.ResolveCancelled{}}})
		d.answer()
		return nil
	case program && d.withBot():
		return d.handOverWithSummary(&conv.HandOver{})
	case program:
		if d.status == conv.Status_RESOLVED || d.parked() {
			d.comeBack(&conv.Reopened{})
		}
		return nil
	case !d.senderServes() && !d.assignsToAnybody(who):
		return ErrNotMember
	case !d.env.Config.MayReply(me):
		return ErrCannotReply
	case d.owner == me:
		d.out.Reply = &conv.Reply{Agent: me.Bytes()}
		return nil
	}
	if err := d.mayAssign(who); err != nil {
		return err
	}
	if d.offeredToMe(d.r) && d.now() < d.offerUntil {
		d.take(&conv.Assigned{How: conv.How_REOPENED, By: me.Bytes()})
		d.answer()
		return nil
	}
	own := d.parked() && d.assignee() == me // it comes back beyond the limit, as when the customer writes
	return d.ask(me, me, conv.How_REOPENED, own || d.mayForce(who, d.leads(who)))
}

// ask asks an agent for a reservation and awaits the verdict before it answers.
func (d *draft) ask(agent, by id.ID, how conv.How, forced bool) error {
	if !d.search.r.IsZero() {
		return ErrAssigning.With(&conv.Reply{Agent: d.search.agent.Bytes()})
	}
	d.out.Await = d.seekAgent(agent, by, how, forced)
	return nil
}

// unassign returns the conversation to the queue, where it keeps its age (T30). An owner who does so is excluded for a
// while; otherwise the conversation would be offered to them again at once.
//
// Errors: ErrEnded, ErrNotOwner, ErrNotMember.
func (d *draft) unassign(who *centre.Agent) error {
	owner := d.assignee()
	switch {
	case d.ended():
		return ErrEnded
	case owner.IsZero() && !d.senderServes() && !d.leads(who):
		return ErrNotMember
	case d.status == conv.Status_NEW:
		return nil // it is in the queue, or is being added to it
	case d.withBot():
		return d.handOverWithSummary(&conv.HandOver{})
	case !owner.IsZero() && owner != d.in.By.ID && !d.leads(who):
		return ErrNotOwner.With(&conv.Reply{Agent: owner.Bytes()})
	}
	d.giveTo(id.ID{})
	return nil
}

// giveTo takes the conversation from its assignee and adds it to a queue; zero = the one that serves it.
func (d *draft) giveTo(queue id.ID) {
	owner, r := d.assignee(), d.r
	d.emit(&conv.Event{Body: &conv.Event_Unassigned{Unassigned: &conv.Unassigned{Agent: owner.Bytes(), R: r.Bytes()}}})
	d.answer()
	if !r.IsZero() {
		d.release(owner, r, agt.ReleaseWhy_UNASSIGNED)
	}
	w := enqueueOptions{queue: queue}
	if owner == d.in.By.ID {
		w.exclude = owner
	}
	d.enqueue(w)
	d.noteTransferred(owner)
}

// mayTransfer checks whether the sender may transfer the conversation: whoever may handle it while it waits, otherwise the assignee and
// supervisors.
func (d *draft) mayTransfer(who *centre.Agent) error {
	waits := d.status == conv.Status_NEW || d.withBot()
	switch {
	case d.ended():
		return ErrEnded
	case waits && !d.mayHandle(who):
		return ErrNotMember
	case !waits && d.assignee() != d.in.By.ID && !d.leads(who):
		return ErrNotOwner.With(&conv.Reply{Agent: d.assignee().Bytes()})
	}
	return nil
}

// foreign reports whether an agent or a queue belongs to a load test and the conversation does not, or the reverse.
func (d *draft) foreign(target id.ID) bool { return target.OfLoadTest() != d.inbox.OfLoadTest() }

// transfer moves the conversation to another queue, where it keeps its age, so that the customer does not wait again from the end
// (T22), or asks an agent to take it over (transferTo). The sender's note goes with it. A conversation that waits can be transferred too.
//
// Errors: ErrEnded, ErrNotOwner, ErrNotMember, ErrLoop, what CheckPost returns for the note, entity.ErrInvalid for a queue that does not
// exist or that nobody serves, and those of transferTo.
func (d *draft) transfer(who *centre.Agent, c *conv.Transfer) error {
	if err := d.mayTransfer(who); err != nil {
		return err
	}
	if len(c.Agent) > 0 {
		return d.transferTo(c)
	}
	queue := d.env.Config.Serving(idOf(c.Queue))
	waits := d.status == conv.Status_NEW
	switch {
	case queue.IsZero() || d.foreign(queue):
		return entity.Invalid("queue")
	case d.withBot():
		return d.handOverWithSummary(&conv.HandOver{Summary: c.Note, Queue: c.Queue})
	case !c.Anyway && queue != d.queue && contains(d.transfers, queue):
		return ErrLoop
	}
	if c.Note != "" {
		note := &conv.Post{Text: c.Note, Note: true}
		if err := checkStaffPost(note, d.env.Config); err != nil {
			return err
		}
		d.emit(posted(note))
	}
	if queue != d.queue && d.env.ClusterVersion >= 3 {
		d.emit(&conv.Event{Body: &conv.Event_Transferred{Transferred: &conv.Transferred{Queue: queue.Bytes()}}})
	}
	if !waits {
		d.giveTo(queue)
		return nil
	}
	if queue != d.queue {
		d.endOffer(conv.OfferEnd_SUPERSEDED)
		d.endSeek("transferred")
		d.enqueue(enqueueOptions{again: true, queue: queue})
		d.noteTransferred(id.ID{})
	}
	return nil
}
