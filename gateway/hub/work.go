package hub

import (
	"context"
	"slices"
	"time"

	"parley/actors"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

// ownWork limits a follow to an agent's own work: the agent receives a conversation from the offer until another agent gets it,
// and no messages after that (docs/internals/rules.md 2.5). An agent who has opened a conversation receives all of it. The fields are
// guarded by the session's lock. The event that took the conversation away is determined from the events themselves, so a follow
// that catches up stops at the same event as a live one.
type ownWork struct {
	on        bool
	resumed   bool      // resumed by a client that may have opened it: it still receives events while the conversation waits in a queue
	takenAt   uint64    // the event that took the conversation away; 0 = none
	takenTime time.Time // time of that event; events of the same decision are sent with it

	invited *conv.Invitation // a colleague has asked the agent, or the agent takes part beside the owner
}

// receives reports whether an event is for the follow. The session's lock must be held. It may be called twice for the same
// event.
func (f *Follow) receives(e *event.Event) bool {
	o := &f.work
	m, _ := e.Body.(*conv.Event)
	switch {
	case !o.on:
		return true
	case o.takenAt > 0 && e.Seq > o.takenAt:
		return e.At.Equal(o.takenTime) && m.GetPosted() == nil
	case o.takesAway(m, f.sub.Author().ID):
		o.takenAt, o.takenTime = e.Seq, e.At
	}
	return true
}

// takesAway reports whether an event takes a conversation away from an agent: the offer or the assignment ends, or another
// agent gets it.
func (o *ownWork) takesAway(m *conv.Event, agent id.ID) bool {
	switch b := m.GetBody().(type) {
	case *conv.Event_Invited:
		if id.FromBytes(b.Invited.Agent) == agent {
			o.invited = b.Invited
		}
		return false
	case *conv.Event_InvitationEnded:
		return o.uninvited(id.FromBytes(b.InvitationEnded.Agent) == agent)
	case *conv.Event_Left:
		return o.uninvited(id.FromBytes(b.Left.Agent) == agent)
	case *conv.Event_Unassigned:
		if o.invited.GetTransfer() {
			return o.uninvited(true) // the question ends with the assignment
		}
	case *conv.Event_Resolved, *conv.Event_Closed:
		o.invited = nil // from here on the agent is like anybody who had the conversation
	case *conv.Event_Assigned:
		o.uninvited(id.FromBytes(b.Assigned.Agent) == agent)
	}
	if o.invited != nil && !(o.invited.Transfer && m.GetAssigned() != nil) {
		return false // until the agent leaves or is no longer asked
	}
	switch b := m.GetBody().(type) {
	case *conv.Event_Offered:
		return id.FromBytes(b.Offered.Agent) != agent
	case *conv.Event_Assigned:
		return id.FromBytes(b.Assigned.Agent) != agent
	case *conv.Event_OfferEnded:
		return id.FromBytes(b.OfferEnded.Agent) == agent
	case *conv.Event_Unassigned:
		return id.FromBytes(b.Unassigned.Agent) == agent
	case *conv.Event_Queued:
		return !o.resumed
	}
	return false
}

// uninvited forgets the invitation if it has ended, and returns whether it has.
func (o *ownWork) uninvited(ended bool) bool {
	if ended {
		o.invited = nil
	}
	return ended
}

// skips reports whether the follow does not receive an event. If so, it moves the cursor past the event.
func (f *Follow) skips(e *event.Event, n uint64) bool {
	f.sub.Lock()
	defer f.sub.Unlock()
	if f.receives(e) {
		return false
	}
	f.Last = max(f.Last, n)
	return true
}

// skipsLive is skips for a live event. A held follow starts later, and a follow that catches up reads the event from the log.
func (f *Follow) skipsLive(e *event.Event) bool {
	f.sub.Lock()
	defer f.sub.Unlock()
	if f.Held || f.receives(e) {
		return false
	}
	if f.Live {
		f.Last = max(f.Last, e.Seq)
	}
	return true
}

// endIfTransferred ends a resumed follow if another agent had the conversation at its cursor. It reads the log before the
// cursor, because an assignment after it names the new owner but not the previous one.
func (f *Follow) endIfTransferred(ctx context.Context, cursor uint64) error {
	f.sub.Lock()
	ask := f.work.on && f.work.resumed && (f.work.takenAt == 0 || f.work.takenAt > cursor) // taken away by a live event while the follow is catching up
	f.sub.Unlock()
	if !ask || f.IsOwnWork() {
		return nil
	}
	for before := cursor + 1; before > 1; {
		events, err := f.topic.feed.hub.Backend.History(ctx, actors.History{Target: f.topic.feed.ref, Before: before, Limit: fillPage})
		if err != nil || len(events) == 0 {
			return err
		}
		for _, e := range slices.Backward(events) {
			if agent, known := holderAfter(&e); known {
				f.sub.Lock()
				defer f.sub.Unlock()
				if f.work.on && !agent.IsZero() && agent != f.sub.Author().ID {
					f.work.takenAt, f.work.takenTime = max(1, cursor), time.Time{}
				}
				return nil
			}
		}
		before = events[0].Seq
	}
	return nil
}

// holderAfter returns the agent who owns the conversation or has its offer after an event, or zero if there is none. known is
// false if the event does not change the holder.
func holderAfter(e *event.Event) (agent id.ID, known bool) {
	m, _ := e.Body.(*conv.Event)
	switch b := m.GetBody().(type) {
	case *conv.Event_Offered:
		return id.FromBytes(b.Offered.Agent), true
	case *conv.Event_Assigned:
		return id.FromBytes(b.Assigned.Agent), true
	case *conv.Event_OfferEnded, *conv.Event_Unassigned, *conv.Event_Queued:
		return id.ID{}, true
	}
	return id.ID{}, false
}

// StartOwnWork starts a held follow after the last event that was sent, and returns the row as of that event. It returns false and does
// nothing unless the agent has the conversation at this point. It may block.
func (f *Follow) StartOwnWork(ctx context.Context) (protocol.Row, bool) {
	p, t := f.positions(ctx), f.topic
	t.mu.Lock()
	defer t.mu.Unlock()
	v, invited := t.mu.view, t.invited(f)
	if v == nil || !t.isOwnWork(f) || v.DeletedAt != 0 || v.EndedAt != 0 && invited == nil {
		return protocol.Row{}, false
	}
	f.sub.Lock()
	f.Last, f.Live, f.work = v.Seq, true, ownWork{on: true, invited: invited}
	f.sub.Unlock()
	return t.row(f, p), true
}

// FollowEverything removes the limit to the agent's own work. It returns false if events were already skipped; then a new follow
// is needed, and this one sends no further events.
func (f *Follow) FollowEverything() bool {
	f.sub.Lock()
	defer f.sub.Unlock()
	if f.work.takenAt > 0 {
		f.work.takenAt, f.work.takenTime = min(f.work.takenAt, max(1, f.Last)), time.Time{}
		return false
	}
	f.work.on = false
	return true
}

// LimitToOwnWork limits the follow to the time in which its agent has the conversation.
func (f *Follow) LimitToOwnWork() {
	t := f.topic
	t.mu.Lock()
	defer t.mu.Unlock()
	f.sub.Lock()
	defer f.sub.Unlock()
	if f.work = (ownWork{on: true, invited: t.invited(f)}); !t.isOwnWork(f) {
		f.work.takenAt = max(1, t.end(true))
	}
}

// Ended reports whether the agent has lost the conversation, and both the client and the topic have the events up to that. Until then, a
// new follow would overtake those that this one reads from the log, or start at an older view and repeat them.
func (f *Follow) Ended() bool {
	sent := f.topic.current().GetSeq()
	f.sub.Lock()
	defer f.sub.Unlock()
	return f.Live && f.work.takenAt > 0 && f.work.takenAt <= sent
}

// takenAwayTime returns the time at which the agent lost the conversation, or false if that has not happened.
func (f *Follow) takenAwayTime() (at time.Time, lost bool) {
	f.sub.Lock()
	defer f.sub.Unlock()
	return f.work.takenTime, f.work.takenAt > 0
}

// IsOwnWork reports whether the follow's agent owns the conversation, takes part, is asked to, or owned it when it ended.
func (f *Follow) IsOwnWork() bool {
	f.topic.mu.Lock()
	defer f.topic.mu.Unlock()
	return f.topic.isOwnWork(f)
}

// isOwnWork does the work of IsOwnWork. The topic's lock must be held.
func (t *topic) isOwnWork(f *Follow) bool {
	who := f.sub.Author().ID
	return who == owner(t.mu.view) || who == offerOf(t.mu.view).Agent || t.invited(f) != nil
}

// invited returns the invitation of the follow's agent, or the agent's part beside the owner; nil = none. The topic's lock must be held.
func (t *topic) invited(f *Follow) *conv.Invitation {
	return conversation.Invited(t.mu.view, f.sub.Author().ID)
}

// isOwner reports whether w is the agent who owns the conversation. The lock must be held.
func (t *topic) isOwner(w event.Author) bool { return w.IsAgent() && w.ID == owner(t.mu.view) }

// answers reports whether w is an agent who writes to the customer: the owner, or one who takes part. The lock must be held.
func (t *topic) answers(w event.Author) bool {
	return t.isOwner(w) || w.IsAgent() && conversation.TakesPart(t.mu.view, w.ID)
}

// isHeldByOther reports whether another agent owns the conversation or has its offer. The lock must be held.
func (t *topic) isHeldByOther(f *Follow) bool {
	return !t.isOwnWork(f) && (!owner(t.mu.view).IsZero() || !offerOf(t.mu.view).Agent.IsZero())
}

// endIfHeldByOther ends a follow of own work if another agent already has the conversation. Both locks must be held.
func (t *topic) endIfHeldByOther(f *Follow) {
	if f.work.on && f.work.takenAt == 0 && t.isHeldByOther(f) {
		f.work.takenAt = max(1, t.end(true))
	}
}

// isMuted reports whether the follow receives no pushes because its agent has lost the conversation.
func (f *Follow) isMuted() bool {
	if !f.agent {
		return false
	}
	_, lost := f.takenAwayTime()
	return lost
}

// answersOrLeads reports whether an agent may see the text that the customer is typing and the pages that the customer visits: only those
// who answer and supervisors may. The topic's lock must be held.
func (t *topic) answersOrLeads(f *Follow) bool {
	if !f.agent {
		return false
	}
	who := f.sub.Author()
	return t.answers(who) || t.feed.hub.Backend.Config().Agent(who.ID).Leads()
}

// owner returns the agent to whom the conversation is assigned, or was assigned when it ended; zero if there is none.
func owner(v *conv.View) id.ID { return id.FromBytes(listing.Owner(v)) }

// Offer is an open offer. The zero value means that there is none.
type Offer struct {
	R, Agent id.ID
	Until    int64
}

// offerTo returns the open offer of a conversation to an agent, or the question of a colleague.
func offerTo(v *conv.View, agent id.ID) Offer {
	if i := conversation.Invited(v, agent); i.GetUntil() != 0 {
		return Offer{R: id.FromBytes(i.R), Agent: agent, Until: i.Until}
	}
	return offerOf(v)
}

func offerOf(v *conv.View) Offer {
	if v.GetRoute() != conv.Route_OFFERED {
		return Offer{}
	}
	return Offer{R: id.FromBytes(v.R), Agent: id.FromBytes(v.OfferedTo), Until: v.OfferUntil}
}
