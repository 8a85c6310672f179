package conversation

import (
	"cmp"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/hook"
	"parley/engine/msg/que"
)

// seekWait is how long the conversation waits for the answer of an agent that it asks itself. An answer takes milliseconds,
// or a few seconds when a shard has no leader. A customer who comes back must not wait for longer.
const seekWait = 10 * time.Second

// seekAgent asks one agent for a reservation and returns the number of the effect. The owner, and the position in the queue,
// stay until the agent has granted it. A customer who has just written returns even beyond the agent's limits (T14). One who
// had to wait returns only when the agent has capacity, so that an agent who signs in does not get all customers of the
// night at once (T15).
func (d *draft) seekAgent(agent, by id.ID, how conv.How, forced bool) uint64 {
	r := d.env.NewID()
	n := d.n + 1
	d.emit(&conv.Event{Body: &conv.Event_Seeking{Seeking: &conv.Seeking{
		R: r.Bytes(), Agent: agent.Bytes(), N: n, By: by.Bytes(), Forced: forced, How: how, Until: d.after(seekWait), Action: d.acting,
	}}})
	queue := d.queueOf(agent)
	lease := d.env.Config.Queue(queue).OfferLease()
	return d.send(id.Agent, agent, &agt.Command{Body: &agt.Command_Reserve{Reserve: &agt.Reserve{
		R: r.Bytes(), Conversation: d.env.Self.ID.Bytes(), N: n, Queue: queue.Bytes(), Weight: 1,
		LeaseMs: lease.Milliseconds(), Forced: forced, Returning: how == conv.How_RETURNED,
		WithinLimits: how == conv.How_RETURNED && !d.returns && !d.in.By.IsCustomer(), Ticket: d.ticket(),
	}}})
}

// found turns the reservation into the assignment; the agent does not have to accept.
func (d *draft) found() {
	s, queue := d.search, d.queueOf(d.search.agent)
	if !d.owner.IsZero() { // an assigned conversation keeps its queue until it waits again
		queue = d.queue
	}
	d.assignTo(&conv.Assigned{R: s.r.Bytes(), Agent: s.agent.Bytes(), How: s.how, By: s.by.Bytes()}, queue)
}

// assignTo assigns the conversation, wherever it is, to an agent who has reserved capacity. It belongs to the queue from then on.
func (d *draft) assignTo(a *conv.Assigned, queue id.ID) {
	queued, oldOwner, oldR, had := d.queuedN, d.owner, d.r, d.assignee()
	if d.route == conv.Route_OFFERED {
		d.endOffer(conv.OfferEnd_SUPERSEDED)
	}
	if d.withBot() {
		d.takeFromBot(idOf(a.By))
	}
	if d.status == conv.Status_RESOLVED {
		d.emit(&conv.Event{Body: &conv.Event_Reopened{Reopened: &conv.Reopened{Resolved: d.env.ClusterVersion >= 3}}})
	}
	if queue != d.queue {
		d.leaveQueue(queued, que.LeftWhy_MOVED)
		queued = 0
		d.dropSkillsMissingIn(queue)
		if d.status == conv.Status_NEW {
			d.belongTo(queue)
		}
		if d.status != conv.Status_NEW || d.env.ClusterVersion >= 3 { // reports change the queue here, after the wait has ended
			a.Queue = queue.Bytes()
		}
	}
	d.emitAssigned(a)
	d.confirm(idOf(a.Agent), idOf(a.R))
	if !oldOwner.IsZero() {
		d.release(oldOwner, oldR, agt.ReleaseWhy_MOVED)
	}
	d.noteAssigned(idOf(a.By), idOf(a.Agent), had)
	d.leaveQueue(queued, que.LeftWhy_MOVED)
}

// seekReturn asks the agent who had the conversation to take it again (T14). When there is none, the conversation goes to the
// head of the queue (T15). A search that is under way continues.
func (d *draft) seekReturn() {
	if !d.search.r.IsZero() {
		return
	}
	if !d.mayReturn() {
		d.enqueue(enqueueOptions{head: d.wasServed()})
		return
	}
	d.seekAgent(d.lastAgent, id.ID{}, conv.How_RETURNED, false)
}

// ownerBack handles the message that the last agent is back. Unless another agent has accepted the conversation, they get it
// again without an offer, as in a return (T15). An open offer to another agent stays until the last agent has reserved
// capacity: whichever comes first gets the conversation.
//
// Errors: ErrVoid if there is no conversation to return, ErrAssigning while it is being assigned to another agent by hand.
func (d *draft) ownerBack(agent id.ID) error {
	switch {
	case agent != d.lastAgent || !d.mayReturn():
		return ErrVoid
	case d.returnUntil != 0:
		d.seekReturn()
		return nil
	case !d.rank.Head || d.route != conv.Route_QUEUED && d.route != conv.Route_OFFERED:
		return ErrVoid
	case !d.search.r.IsZero() && d.search.agent == agent:
		return nil
	case !d.search.r.IsZero():
		return ErrAssigning
	case d.offeredTo == agent:
		return nil // they have an open offer
	}
	d.seekAgent(agent, id.ID{}, conv.How_RETURNED, false)
	return nil
}

// comeBack reopens a conversation for its customer, or at the end of a snooze. It returns to its last agent, or, when another
// queue serves it by now, to the head of that queue. One that has ended with a bot returns to the bot when its customer writes.
func (d *draft) comeBack(why *conv.Reopened) {
	home, message := d.home(), d.seq
	toBot := why.ByCustomer && !why.ForMerge && d.endedWithBot() && d.search.r.IsZero()
	why.Resolved = d.status == conv.Status_RESOLVED && d.env.ClusterVersion >= 3
	d.emit(&conv.Event{Body: &conv.Event_Reopened{Reopened: why}})
	if bot := d.inboxBot(); toBot && bot != nil {
		d.giveToBot(bot, &conv.BotAssigned{From: message})
		return
	}
	d.returns = true
	if home != d.queue {
		d.enqueue(enqueueOptions{head: d.wasServed(), queue: home})
		return
	}
	d.seekReturn()
}

// wasServed reports whether an agent has had the conversation. Otherwise a return is no reason to go ahead of others, for example after a rule
// has resolved it at night.
func (d *draft) wasServed() bool { return d.had || !d.lastAgent.IsZero() }

// mayReturn reports whether the last agent exists and could get the conversation again.
func (d *draft) mayReturn() bool {
	a := d.env.Config.Agent(d.lastAgent)
	return a != nil && !a.Deactivated && d.serves(d.lastAgent) && d.env.Config.MayReply(d.lastAgent)
}

// expectFor is how long an agent remembers a waiting conversation that they had.
const expectFor = 24 * time.Hour

// awaitOwnerReturn asks the last agent to inform the conversation when they are back.
func (d *draft) awaitOwnerReturn() {
	if !d.mayReturn() {
		return
	}
	d.send(id.Agent, d.lastAgent, &agt.Command{Body: &agt.Command_Expect{Expect: &agt.Expect{
		Conversation: d.env.Self.ID.Bytes(), ForMs: expectFor.Milliseconds(), Queue: d.queueOf(d.lastAgent).Bytes(), Ticket: d.ticket(),
	}}})
}

// ignoresDone implements entity.Type.IgnoresDone for the effects that every routed conversation sends.
func ignoresDone(s entity.Send) bool {
	switch c := s.Body.(type) {
	case *que.Command:
		return c.GetEnqueue() != nil && c.GetEnqueue().Check == nil || c.GetOffered() != nil || c.GetRemove() != nil
	case *agt.Command:
		return c.GetConfirm() != nil || c.GetRelease() != nil || c.GetEndNotice() != nil
	case *ctc.Command:
		return c.GetEnded() != nil || c.GetNoteRating() != nil
	case *hook.Delivery:
		return c.ToolCall == 0
	}
	return false
}

// verdict handles the answer to an effect of this conversation.
func (d *draft) verdict(a *entity.Answered) error {
	switch body := a.Effect.Body.(type) {
	case *agt.Command:
		if c := body.GetReserve(); c != nil {
			if c.Ask != agt.Ask_ASK_UNSET {
				return d.asked(a, c)
			}
			return d.reserveVerdict(a, idOf(c.R))
		} else if c := body.GetConfirm(); c != nil {
			d.confirmVerdict(a, idOf(c.R))
		}
	case *que.Command:
		if c := body.GetAbandon(); c != nil {
			d.abandonVerdict(a, c)
		} else if c := cmp.Or(body.GetCheck(), body.GetEnqueue().GetCheck()); c != nil {
			d.overflowVerdict(a, c)
		}
	case *hook.Delivery:
		d.botVerdict(a, body)
	case *conv.Command:
		d.mergeCommandVerdict(a, body)
	case *conv.Delivery:
		d.deliveryVerdict(a, body)
	case *conv.Mail:
		if d.erasedAt == 0 { // it contains the address
			d.mailVerdict(a, body)
		}
	case *ctc.Command:
		if body.GetClaimRating() != nil {
			d.ratingClaimed(a)
		}
		if c := body.GetStart(); c.GetCreated() != nil {
			return d.created(a, c.Created)
		} else if c != nil {
			return d.moved(a)
		}
	}
	return nil
}

// reserveVerdict handles the answer to a search. A granted reservation becomes the assignment, as does the agent's offer of
// r, whichever arrives first. A refusal ends the search. If the search has already ended, the answer is the current state of the
// conversation.
//
// Errors: ErrEnded, ErrTaken with who has it, ErrLapsed if the agent answered too late.
func (d *draft) reserveVerdict(a *entity.Answered, r id.ID) error {
	switch {
	case d.search.r == r && a.Code == "":
		d.found()
	case d.search.r == r:
		var reply agt.Reply
		if reply.UnmarshalVT(a.Reply) != nil {
			reply.Presence = agt.Presence_OFFLINE
		}
		d.seekFailed(string(a.Code), reply.Presence)
		return nil
	case d.r == r:
	case d.ended():
		return ErrEnded
	case !d.owner.IsZero():
		return ErrTaken.With(&conv.Reply{Agent: d.owner.Bytes()})
	case a.Code != "":
		return nil // the agent's refusal is the answer
	default:
		return ErrLapsed
	}
	d.out.Reply = &conv.Reply{Agent: d.owner.Bytes()}
	return nil
}

// confirmVerdict handles an agent that does not know the reservation of its assignment. The agent would not serve the
// customer, so the conversation goes to the head of the queue.
func (d *draft) confirmVerdict(a *entity.Answered, r id.ID) {
	if a.Code == "" || a.Code == entity.CodeParked || d.route != conv.Route_ASSIGNED || d.r != r {
		return
	}
	d.giveUpOwner()
	d.enqueue(enqueueOptions{head: true})
}

// seekFailed ends a search. A conversation that waits in no queue goes to the head of one (T15); before that, it may wait
// for its last agent (returnWait). A waiting ticket is left with the agent whom a rule has chosen.
func (d *draft) seekFailed(code string, presence agt.Presence) {
	how := d.search.how
	if d.leaveWithChosen(code) {
		return
	}
	d.endSeek(code)
	if d.status != conv.Status_NEW {
		return
	}
	if d.route != conv.Route_IDLE {
		if d.rank.Head {
			d.awaitOwnerReturn() // if they came back meanwhile, they were refused because of the search, or have left again
		}
		return
	}
	if until := d.returnWait(presence); how == conv.How_RETURNED && until > 0 {
		d.emit(&conv.Event{Body: &conv.Event_ReturnWaits{ReturnWaits: &conv.ReturnWaits{Until: until}}})
		d.awaitOwnerReturn()
		return
	}
	d.enqueue(enqueueOptions{head: how == conv.How_RETURNED || d.wasServed()})
}

// returnWait returns until when a conversation that was reopened waits for its last agent alone, or 0 if others are asked now: once for
// the end of a break, and while the queue is closed for its opening time, unless it has an overflow for that (T15).
func (d *draft) returnWait(presence agt.Presence) int64 {
	switch closed := d.closedFor(); {
	case closed > 0 && !d.mayOverflow(centre.Closed):
		return d.after(closed)
	case presence == agt.Presence_BREAK && !d.returnWaited:
		return d.after(d.env.Config.Queue(d.queue).BreakReturn())
	}
	return 0
}

// closedFor returns the time until the queue opens. It is 0 if the queue is open or never opens.
func (d *draft) closedFor() time.Duration {
	return max(0, d.env.Hours(d.queue).NextOpen(d.env.Now).Sub(d.env.Now))
}

// leaveWithChosen leaves a waiting ticket with the agent whom a rule has chosen and who cannot take it now, and reports whether it has done
// so. A note tells the agent. A node of cluster version 4 would not notice that the ticket has left its queue.
func (d *draft) leaveWithChosen(code string) bool {
	s, by := d.search, d.env.Config.Author(d.search.by)
	if !by.IsRule() || !d.ticket() || d.status != conv.Status_NEW || !d.serves(s.agent) || d.route != conv.Route_IDLE && d.env.ClusterVersion < 5 {
		return false
	}
	d.emit(&conv.Event{Body: &conv.Event_SeekEnded{SeekEnded: &conv.SeekEnded{R: s.r.Bytes(), Code: code}}})
	d.endOffer(conv.OfferEnd_SUPERSEDED)
	d.leaveQueue(d.queuedN, que.LeftWhy_MOVED)
	d.emitAs(posted(&conv.Post{Text: "@" + id.Format(id.Agent, s.agent), Note: true}), by, id.ID{})
	d.leaveWith(s.agent, by)
	return true
}

func (d *draft) endSeek(code string) {
	if d.search.r.IsZero() {
		return
	}
	s := d.search
	d.emit(&conv.Event{Body: &conv.Event_SeekEnded{SeekEnded: &conv.SeekEnded{R: s.r.Bytes(), Code: code}}})
	if s.action && (code != "taken" || s.agent != d.offeredTo) { // the agent may have accepted an offer instead
		d.actionRefused(&act.Action{Do: act.Do_ASSIGN, Id: s.agent.Bytes()}, entity.Code(code))
	}
}
