package session

import (
	"bytes"
	"crypto/subtle"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/ctc"
	"parley/gateway/frame"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/wire"
)

// meEvery is the shortest time between two pushes of the agent's state (me). leaveAfter is how long a conversation is still
// followed after it has stopped being the agent's own work, so that its last events arrive. leaveEvery is the shortest time between
// two refreshes that only end such follows.
const (
	meEvery    = 250 * time.Millisecond
	leaveAfter = 10 * time.Second
	leaveEvery = time.Second
)

// personState is what a session knows about its own agent or contact. It is guarded by the lock of followState, except for
// refresh, which has its own lock.
type personState struct {
	refresh       refresher
	told          []byte // the last push of me
	toldAt        time.Time
	hasOffers     bool           // the last push of me had offers
	postponed     bool           // a refresh is scheduled to push a state that came too early
	parked        map[id.ID]bool // may be parked with the agent, but their views have not arrived yet
	mentions      []*agt.Mention // already checked for parked conversations; used only by the refresh
	pendingStarts int            // unanswered commands of a customer that may start a conversation
	waiting       bool           // a refresh was postponed until these commands are answered

	config         *centre.Config // with which all follows of an agent were checked
	leaving        []leaving      // oldest first
	leaveScheduled bool           // a refresh is scheduled for the first of them
}

// leaving is the time at which the follow of ended work is closed, unless the work has begun again.
type leaving struct {
	conversation id.ID
	at           time.Time
}

// listen subscribes to the session's own agent, for the agent's work, or to its own contact, for the conversations that the
// contact starts in other windows.
func (s *Session) listen(ref id.Ref, card *ctc.View) {
	s.state.Lock()
	if s.state.ended {
		s.state.Unlock()
		return
	}
	s.state.started = map[id.ID]bool{}
	for _, line := range card.GetConversations() {
		s.state.started[id.FromBytes(line.Conversation)] = true
	}
	s.state.listener = s.server.Hub.Listen(ref, s.wake)
	s.updateVisitors()
	s.state.Unlock()
	s.wake()
}

// followStartedElsewhere follows conversations that were started in another window or by an agent. It waits
// while a start of this window is unanswered, because only the answer identifies this window's conversation, and it must be sent
// before the events of that conversation.
func (s *Session) followStartedElsewhere(started []id.ID) {
	s.state.Lock()
	wait := s.state.self.pendingStarts > 0
	s.state.self.waiting = wait
	s.state.Unlock()
	if wait {
		return
	}
	for _, c := range started {
		s.state.Lock()
		known := s.state.started[c]
		s.state.started[c] = true
		s.state.Unlock()
		if !known {
			s.followSilently(c)
		}
	}
}

// followSilently follows a conversation of the customer, and sends nothing until showPublic has seen that it is no internal ticket.
func (s *Session) followSilently(c id.ID) {
	s.state.Lock()
	defer s.state.Unlock()
	if !s.state.ended && s.state.follows[c] == nil {
		s.state.follows[c] = &followed{follow: s.server.Hub.Follow(c, false, hub.Cursor{Held: true}, s), silent: true}
		s.mark(c)
	}
}

// showPublic sends those of the marked conversations that are followed silently and that the customer may read by now, from their first event.
// Those of other inboxes stay silent.
func (s *Session) showPublic(marked []id.ID) {
	var shown []*hub.Follow
	s.state.Lock()
	for _, c := range marked {
		p := s.state.follows[c]
		if p == nil || !p.silent {
			continue
		}
		v := p.follow.View()
		if v.GetMessages() > 0 && v.DeletedAt == 0 && id.FromBytes(v.Inbox) == s.caller.Load().Inbox {
			p.silent, shown = false, append(shown, p.follow)
		}
	}
	s.state.Unlock()
	for _, f := range shown {
		if s.free(f) {
			f.Show()
		}
		s.connect(id.Ref{Kind: id.Conversation, ID: f.Conv})
	}
}

// beginStart counts a command that may start a conversation. endStart is called when the command is answered.
func (s *Session) beginStart() {
	s.state.Lock()
	s.state.self.pendingStarts++
	if len(s.state.notified) == 0 { // a visitor who writes is the last to be evicted
		s.server.visitors.set(s, false)
		s.updateVisitors()
	}
	s.state.Unlock()
}

func (s *Session) endStart() {
	s.state.Lock()
	s.state.self.pendingStarts--
	again := s.state.self.pendingStarts == 0 && s.state.self.waiting
	s.state.Unlock()
	if again {
		s.wake()
	}
}

// followWork follows the agent's own conversations and pushes the agent's state.
func (s *Session) followWork(v *agt.View) {
	if !s.signedIn(v) {
		b := protocol.Bye{Why: "signed_out"}
		if v.Presence == agt.Presence_OFFLINE {
			b.By, b.Say = wire.SetBy(v, s.server.Env.Backend.Config())
		}
		s.byeWith(b, protocol.CloseSignIn)
		return
	}
	now := s.now()
	s.updateRole()
	s.markAllIfReconfigured()
	s.markLeaving(now)
	s.findParkedInMentions(v.Mentions)
	marked := s.state.self.refresh.takeMarked()
	mine := s.parked(marked)
	for _, r := range v.Reservations {
		mine = append(mine, id.FromBytes(r.Conversation))
	}
	mine = distinct(mine)
	s.mark(mine...) // the next refresh notices if the work has ended
	var fresh []*followed
	for _, c := range mine {
		if p := s.followReserved(c); p != nil && p.silent && p.follow.IsOwnWork() { // otherwise the hub calls Changed later
			fresh = append(fresh, p)
		}
	}
	inParallel(len(fresh), func(i int) { s.showWork(fresh[i]) })
	marked = distinct(append(marked, mine...))
	s.dropEndedWork(marked, mine, now)
	s.dropHidden(marked)
	s.me(v)
}

// signedIn reports whether the session's token is still valid, and stores its new expiry time if it was renewed.
func (s *Session) signedIn(v *agt.View) bool {
	caller := s.caller.Load()
	if caller.Revoked(s.server.Env.Backend.Config()) {
		return false
	}
	if v.Version < caller.Version { // the view is older than the token
		return true
	}
	for _, t := range v.Tokens {
		if subtle.ConstantTimeCompare(t.TokenHash, caller.TokenHash) == 1 {
			if t.Until > caller.Until {
				s.updateCaller(func(c *service.Caller) { c.Until = t.Until })
			}
			return t.Until > s.now().UnixMilli()
		}
	}
	return false
}

// showWork sends the row of a conversation that has become the agent's own work, and the events after it. A reservation is not
// sufficient: the offer may never be made, and the agent would receive the messages of another agent's conversation.
func (s *Session) showWork(p *followed) {
	ctx, cancel := s.ctx()
	defer cancel()
	row, ok := p.follow.StartOwnWork(ctx)
	if !ok {
		return
	}
	s.push(protocol.Push{Ev: "row", Conv: row.Conv, Body: protocol.RowOK{Row: row}})
	s.state.Lock()
	p.silent = false
	s.state.Unlock()
	if s.free(p.follow) {
		p.follow.Show()
	}
}

// followReserved returns the follow of a conversation for which the agent has a reservation. If there is none, it starts a silent
// one. It replaces a follow that has ended because the conversation was taken away.
func (s *Session) followReserved(c id.ID) *followed {
	s.state.Lock()
	defer s.state.Unlock()
	p := s.state.follows[c]
	if s.state.ended || p != nil && (p.silent || !p.follow.Ended()) {
		return p
	}
	n := &followed{follow: s.server.Hub.Follow(c, true, hub.Own(), s), silent: true}
	s.state.follows[c] = n
	if p != nil {
		p.follow.Close()
	}
	return n
}

// dropEndedWork ends those of the marked follows whose conversations stopped being the agent's own work at least leaveAfter ago.
func (s *Session) dropEndedWork(marked, mine []id.ID, now time.Time) {
	var gone []id.ID
	s.state.Lock()
	for _, c := range marked {
		switch p := s.state.follows[c]; {
		case p == nil:
		case slices.Contains(mine, c):
			p.leave = time.Time{}
			if p.cursor { // it was the agent's own work: its follow ends with the work
				p.opened, p.cursor = false, false
			}
		case p.silent:
			gone = append(gone, c)
		case p.opened:
		case p.leave.IsZero():
			p.leave = now.Add(leaveAfter)
			s.state.self.leaving = append(s.state.self.leaving, leaving{c, p.leave})
		case !now.Before(p.leave):
			gone = append(gone, c)
		}
	}
	s.scheduleLeave(now)
	s.state.Unlock()
	for _, c := range gone {
		s.unfollow(c)
	}
}

// markLeaving marks the follows of ended work whose time has come.
func (s *Session) markLeaving(now time.Time) {
	s.state.Lock()
	defer s.state.Unlock()
	d := &s.state.self
	for len(d.leaving) > 0 && !now.Before(d.leaving[0].at) {
		s.mark(d.leaving[0].conversation)
		d.leaving = d.leaving[1:]
	}
}

// scheduleLeave schedules a refresh for the next follow of ended work, unless there is one. The lock must be held.
func (s *Session) scheduleLeave(now time.Time) {
	d := &s.state.self
	if len(d.leaving) == 0 || d.leaveScheduled {
		return
	}
	d.leaveScheduled = true
	time.AfterFunc(max(leaveEvery, d.leaving[0].at.Sub(now)), func() {
		s.state.Lock()
		d.leaveScheduled = false
		s.state.Unlock()
		s.wake()
	})
}

// me pushes the agent's state if it has changed, at most four times a second.
func (s *Session) me(v *agt.View) {
	if s.postponeMe() {
		return
	}
	config := s.server.Env.Backend.Config()
	me := wire.Me(v, config)
	for _, r := range v.Reservations {
		if o, ok := s.offered(r); ok {
			me.Offers = append(me.Offers, o)
		}
	}
	me = wire.Project(s.caller.Load().Reader(), config, me)
	b, err := frame.Of(me.AppendPush)
	if err != nil {
		s.server.Logger.Error("me not encoded", "err", err)
		return
	}
	s.state.Lock()
	d := &s.state.self
	same := bytes.Equal(b, d.told)
	if !same {
		d.told, d.toldAt = b, s.now()
		d.hasOffers = len(me.Offers) > 0
	}
	s.state.Unlock()
	if !same {
		s.send(item{data: b})
	}
}

// postponeMe reports whether it is too early for the next push of the agent's state. In that case a refresh follows when it is time.
func (s *Session) postponeMe() bool {
	s.state.Lock()
	defer s.state.Unlock()
	d := &s.state.self
	left := meEvery - s.now().Sub(d.toldAt)
	if left <= 0 || left > meEvery { // the clock may have been set back
		return false
	}
	if !d.postponed {
		d.postponed = true
		time.AfterFunc(left, func() {
			s.state.Lock()
			d.postponed = false
			s.state.Unlock()
			s.wake()
		})
	}
	return true
}

// offered returns the offer that belongs to a reservation, with the deadline from the conversation. It returns false until the
// conversation has made the offer.
func (s *Session) offered(r *agt.Reservation) (protocol.Offer, bool) {
	if r.Confirmed {
		return protocol.Offer{}, false
	}
	c := id.FromBytes(r.Conversation)
	s.state.Lock()
	p := s.state.follows[c]
	silent := p == nil || p.silent
	s.state.Unlock()
	if silent {
		return protocol.Offer{}, false
	}
	o := p.follow.Offer()
	if o.R != id.FromBytes(r.R) || o.Agent != s.caller.Load().ID {
		return protocol.Offer{}, false
	}
	out := protocol.Offer{Conv: id.Format(id.Conversation, c), Offer: protocol.FormatOffer(o.R), Until: o.Until}
	if r.Ask == agt.Ask_ASK_UNSET {
		out.MissLimit = s.server.Env.Backend.Config().Queue(id.FromBytes(r.Queue)).MissesAllowed()
	}
	return out, true
}
