package conversation

import (
	"cmp"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/que"
	"parley/engine/rules"
)

// draft is a decision in progress: a copy of the state to which its own events are applied as they are emitted. A rule is a
// sequence of steps, each of which sees the result of the earlier ones.
type draft struct {
	core
	had     bool // an agent had the conversation before this decision
	overdue bool // its wait for the first agent is longer than the threshold of the service level
	returns bool // this decision reopened the conversation for its last agent
	acting  bool // an action is running
	in      entity.Input
	env     *entity.Env
	out     entity.Outcome
	readTo  uint64       // public number up to which the customer has read
	actor   event.Author // of the events; zero = the sender of the input

	finished bool // this decision resolved the conversation
	wasWoken bool // wokenBy was set before this decision

	sender         event.Author  // of the input; in.By is the rule while one acts
	starting       *conv.Started // the first event, while rules can still change it
	examined       int           // how many events the rules have seen
	examinedStatus conv.Status   // the status that they saw last

	examinedAttributes []*centre.Value // the customer's attributes that they saw last
	examinedLabels     [][]byte        // and the customer's labels

	budget rules.Budget // for the patterns of rules
}

func (s *State) draft(in entity.Input, env *entity.Env) draft {
	d := draft{core: s.core, had: s.assignedAt != 0, readTo: s.marks["c"].seen, in: in, env: env, sender: in.By, examinedStatus: cmp.Or(s.status, conv.Status_NEW)}
	d.examinedAttributes, d.examinedLabels = s.ruleState.GetCustomerAttributes(), s.ruleState.GetCustomerLabels()
	d.wasWoken = s.wokenBy != conv.WokenBy_WOKEN_BY_UNSET
	if d.queuedN != 0 && !d.had && !d.ticket() && env.ClusterVersion >= 3 {
		d.overdue = d.now()-d.rank.GetSinceMs() > env.Config.Queue(d.queue).ServiceLevelThreshold().Milliseconds()
	}
	return d
}

func (d *draft) now() int64 { return d.env.Now.UnixMilli() }

// after is a deadline on the conversation's own clock.
func (d *draft) after(length time.Duration) int64 { return d.now() + length.Milliseconds() }

// emit adds an event of the draft's actor.
func (d *draft) emit(body *conv.Event) { d.emitAs(body, event.Author{}, id.ID{}) }

// emitAs adds an event with another actor; zero = that of the draft. The agents whom a note mentions are told.
func (d *draft) emitAs(body *conv.Event, by event.Author, key id.ID) {
	d.recordTeamMembers(body.GetPosted())
	var e event.Event
	d.add(&e, entity.New{Body: body, Pub: public(body), By: cmp.Or(by, d.actor), Key: key})
	d.timeUnread(body.GetPosted(), e.By)
	notified := d.noticeRecipients()
	d.apply(&e)
	d.endNotices(notified, body)
	d.notifyMentioned(body.GetPosted(), e.By.ID)
}

// add adds an event to the outcome, and sets e to what the host will make of it.
func (d *draft) add(e *event.Event, n entity.New) {
	d.out.Events = append(d.out.Events, n)
	end := entity.Position{Seq: d.seq, Pub: d.pub}
	end.Next(e, &n, &d.in, d.env.Now)
}

// answer replies with the last event.
func (d *draft) answer() {
	last := d.out.Events[len(d.out.Events)-1]
	r := &conv.Reply{Seq: d.seq, At: d.now()}
	if last.Pub {
		r.Pub = d.pub
	}
	d.out.Reply = r
}

// send adds an effect and returns its number. The subject is always the conversation, so that effects to one target keep
// their order.
func (d *draft) send(kind id.Kind, target id.ID, body event.Message) uint64 {
	d.out.Effects = append(d.out.Effects, entity.Send{Target: id.Ref{Kind: kind, ID: target}, Subject: d.env.Self.ID, Body: body})
	return d.env.NextEffect + uint64(len(d.out.Effects)) - 1
}

func (d *draft) release(agent, r id.ID, why agt.ReleaseWhy) {
	d.send(id.Agent, agent, &agt.Command{Body: &agt.Command_Release{Release: &agt.Release{R: r.Bytes(), Why: why}}})
}

func (d *draft) confirm(agent, r id.ID) {
	d.send(id.Agent, agent, &agt.Command{Body: &agt.Command_Confirm{Confirm: &agt.Confirm{R: r.Bytes()}}})
}

// leaveQueue removes the conversation from the queue, if it was added.
func (d *draft) leaveQueue(queued uint64, why que.LeftWhy) {
	if queued == 0 {
		return
	}
	d.send(id.Queue, d.queue, &que.Command{Body: &que.Command_Remove{Remove: &que.Remove{
		Conversation: d.env.Self.ID.Bytes(), N: d.n, Why: why, Again: d.had, Late: d.overdue,
	}}})
}

func (d *draft) contactEnded() {
	ended := &ctc.Ended{Conversation: d.env.Self.ID.Bytes(), Merged: d.isMerged()}
	d.send(id.Contact, d.contact, &ctc.Command{Body: &ctc.Command_Ended{Ended: ended}})
}

func (d *draft) contactResumed() {
	resumed := &ctc.Resumed{Conversation: d.env.Self.ID.Bytes()}
	d.send(id.Contact, d.contact, &ctc.Command{Body: &ctc.Command_Resumed{Resumed: resumed}})
}

// renewedWait bounds how often a conversation asks its queue whether somebody serves it, which may not be the case all night.
const renewedWait = 10 * time.Minute

// enqueueOptions says how a conversation enters a queue.
type enqueueOptions struct {
	exclude id.ID // an agent who is excluded for the time that the queue sets; zero = none
	missed  bool  // exclude the agent for missedExclude at most, because they did not decline
	head    bool  // at the head of the queue (T15, T21)
	again   bool  // the same wait continues (T9): its longest wait ends at the same time, unless the queue changes
	renewed bool  // the longest wait begins anew, and lasts renewedWait at least
	outage  bool  // it is renewed because of an interruption, and lasts as entity.WaitAfterOutage says
	queue   id.ID // zero = the queue that serves the conversation
	prefer  id.ID // is asked before all others; zero = at the head of the queue an agent who takes part or the last agent, otherwise nobody

	lastAgent id.ID          // of the customer's previous conversation (F64)
	overflow  *conv.Overflow // why it moves to queue
	stays     bool           // no queue of its overflow has taken it, so it asks again later
}

// enqueue begins the next attempt and tells the queue. The conversation keeps its age.
func (d *draft) enqueue(w enqueueOptions) {
	if w.queue.IsZero() {
		w.queue = d.home()
		w.overflow = d.overflowHome(w.queue)
	}
	moves := w.queue != d.queue
	if moves {
		d.leaveQueue(d.queuedN, que.LeftWhy_TRANSFERRED)
		d.dropSkillsMissingIn(w.queue)
	}
	q := d.env.Config.Queue(w.queue)
	rank := d.reranked(func(r *conv.Rank) {
		r.QueuePriority = q.Rank()
		r.Head = w.head || w.again && r.Head
		r.Again = d.had && d.env.ClusterVersion >= 3
		r.Away = d.customerGone() && d.env.ClusterVersion >= 3
		r.PullOnly = d.env.Config.Inbox(d.inbox).GetPullOnly() && d.env.ClusterVersion >= 3
		r.Ticket = d.ticket()
		r.AheadMs = d.aheadIn(q)
		if d.env.TooFar(r.SinceMs, 0) {
			r.SinceMs = d.now()
		}
	})
	wait, check := d.planWait(w, rank.SinceMs)
	rank.Wait = wait
	queued := &conv.Queued{N: d.n + 1, Queue: w.queue.Bytes(), Rank: rank, Overflow: w.overflow}
	goesOn := w.again && !w.renewed && !moves // each queue has its own longest wait
	if goesOn {
		queued.WaitUntil = d.waitUntil
	}
	m := q.MaxWait()
	if d.ticket() || d.messaging != nil { // the customer would not learn that the wait is over
		m = 0
	}
	if d.wokenBy == conv.WokenBy_WOKEN_BY_SIDE_REPLY || d.replyFailed { // an agent has to pass the answer on
		m = 0
	}
	if m > 0 && w.outage {
		m = entity.WaitAfterOutage(m)
	} else if m > 0 && w.renewed {
		m = max(m, renewedWait)
	}
	if m > 0 && (!goesOn || d.env.TooFar(d.waitUntil, max(m, renewedWait))) {
		queued.WaitUntil = d.after(m)
	}
	var excluded time.Duration
	if !w.exclude.IsZero() {
		if excluded = q.ExcludeFor(); w.missed {
			excluded = min(excluded, missedExclude)
		}
		queued.Exclude, queued.ExcludeUntil = w.exclude.Bytes(), d.after(excluded)
	}
	prefer := w.prefer
	if prefer.IsZero() && (w.head || moves && rank.Head) {
		// Without an agent who takes part, the last agent gets it back if they return before another one has accepted it.
		prefer = cmp.Or(d.coAgent(), d.lastAgent)
	}
	d.emit(&conv.Event{Body: &conv.Event_Queued{Queued: queued}})
	d.send(id.Queue, d.queue, &que.Command{Body: &que.Command_Enqueue{Enqueue: &que.Enqueue{
		Conversation: d.env.Self.ID.Bytes(), N: queued.N, Rank: rank,
		Exclude: queued.Exclude, ExcludeMs: excluded.Milliseconds(), Prefer: prefer.Bytes(), Check: check,
	}}})
	if w.head {
		d.awaitOwnerReturn()
	}
}

// agentInput returns the agent or the program that sent the input. Errors: entity.ErrForbidden.
func (d *draft) agentInput() (*centre.Agent, error) {
	a := d.env.Config.Staff(d.in.By)
	if a == nil {
		return nil, entity.ErrForbidden
	}
	return a, nil
}
