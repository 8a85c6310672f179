package conversation_test

import (
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// model is a simple description of a conversation: its phase and its agent. It knows no events and predicts the answer to each
// command.
type model struct {
	style    centre.Style
	at       string // queued, offered, open, parked, away (a customer returns, and the last agent is asked), resolved, closed
	owner    id.ID
	asked    id.ID // the agent with the offer
	r        id.ID // of offer or assignment
	last     id.ID // the last agent, to whom a customer returns
	served   bool  // an agent has had it
	attempt  uint64
	highest  uint64
	seek     id.ID // requested reservation
	seeker   id.ID // the agent from whom it is requested
	named    bool  // requested for an assignment by hand, not for a return
	resolver id.ID // the agent who resolved it and can undo that; zero = nobody
	waited   bool  // this return has waited for a break
	head     bool  // without this wait it is at the head of the queue
	disowned map[id.ID]bool

	awaitsReply bool
	lost        bool
	answered    bool
	muted       bool
	ticket      bool

	inQueue    id.ID
	colleagues []colleague // who were asked or take part, oldest first
	transfers  []id.ID     // who got it by a transfer since the customer last came
	deleted    []uint64
}

const (
	yes       = ""
	void      = "offer_void"
	lapsed    = "offer_lapsed"
	taken     = "taken"
	notOwner  = "not_owner"
	hasEnded  = "conversation_ended"
	assigning = "assigning"
	loop      = "transfer_loop"
)

func (m *model) waits() bool { return m.at == "queued" || m.at == "offered" || m.at == "away" }

func (m *model) hasEnded() bool { return m.at == "resolved" || m.at == "closed" }

func (m *model) queue() {
	m.at, m.highest, m.waited = "queued", m.highest+1, false
	m.attempt = m.highest
}

func (m *model) drop() {
	if m.at == "open" || m.at == "parked" {
		m.resolver = id.ID{}
	}
	m.owner, m.asked, m.r, m.lost, m.attempt = id.ID{}, id.ID{}, id.ID{}, false, 0
}

func (m *model) stopSeeking() { m.seek, m.seeker, m.named = id.ID{}, id.ID{}, false }

func (m *model) give(agent, r id.ID) {
	if m.at == "resolved" {
		m.reopened()
	}
	if m.byR(r) != nil {
		m.transfers = append(m.transfers, agent)
	}
	m.dismiss(func(c colleague) bool { return c.transfer || c.agent == agent })
	m.drop()
	m.at, m.owner, m.last, m.r, m.waited, m.head, m.resolver = "open", agent, agent, r, false, false, id.ID{}
	m.served = true
}

func (m *model) finish(closed bool) {
	m.drop()
	m.stopSeeking()
	m.head, m.resolver, m.colleagues = false, id.ID{}, nil
	if m.at = "resolved"; closed || m.style == centre.Style_LIVE && !m.muted {
		m.at, m.muted = "closed", false
	}
}

func (m *model) reopened() { m.muted, m.transfers = false, nil }

func (m *model) offer(r, agent id.ID, n uint64) string {
	switch {
	case m.disowned[r]:
		return void
	case r == m.r:
		return yes
	case r == m.seek:
		m.give(m.seeker, m.seek)
		m.stopSeeking()
		return yes
	case m.at != "queued" || n != m.attempt:
		return void
	}
	m.at, m.asked, m.r = "offered", agent, r
	return yes
}

func (m *model) accept(agent, r id.ID) string {
	if c := m.byR(r); c != nil && c.agent == agent {
		m.joins(c)
		return yes
	}
	switch {
	case m.at == "open" && m.owner == agent && m.r == r:
		return yes
	case m.at == "offered" && m.asked == agent && m.r == r:
		m.stopSeeking()
		m.give(agent, r)
		return yes
	}
	return m.late(agent)
}

func (m *model) late(agent id.ID) string {
	if m.at == "open" && m.owner != agent {
		return taken
	}
	return lapsed
}

func (m *model) backToQueue() {
	if m.at == "open" || m.at == "parked" {
		m.unassigned()
	}
	m.drop()
	m.queue()
}

func (m *model) toTheHead() { m.backToQueue(); m.head = true }

func (m *model) decline(agent, r id.ID) string {
	if c := m.byR(r); c != nil && c.asked && c.agent == agent {
		return m.leave(agent, agent)
	}
	if m.at != "offered" || m.asked != agent || m.r != r {
		return m.late(agent)
	}
	m.backToQueue()
	return yes
}

// disown is the report of an agent that it does not have the conversation's reservation.
func (m *model) disown(r id.ID) {
	if m.at == "closed" || m.disowned[r] {
		return
	}
	m.disowned[r] = true
	if r == m.seek {
		m.seekFailed(false)
	}
}

func (m *model) withdraw(r id.ID) {
	switch {
	case m.r != r:
		m.disown(r)
	case m.at == "offered":
		m.backToQueue()
	}
}

// gone is the report that an agent is lost. away: the customer has left, too.
func (m *model) gone(r id.ID, away bool) {
	switch {
	case m.byR(r) != nil:
		m.dismiss(func(c colleague) bool { return c.r == r })
	case m.r != r:
		m.disown(r)
	case m.at == "offered":
		m.backToQueue()
	case m.at == "open" && !m.resolver.IsZero():
		m.finish(false)
	case m.at == "open" && m.awaitsReply && !m.lost && !away:
		m.toTheHead()
	case m.at == "open":
		m.lost = true
	}
}

func (m *model) seekFailed(onBreak bool) {
	back := !m.named
	m.stopSeeking()
	if m.at != "away" {
		return
	}
	if onBreak && back && !m.waited {
		m.waited = true
		return
	}
	m.backToQueue()
	m.head = back || m.served || !m.last.IsZero() // without an earlier agent it has not returned
}

// roomAt is an agent's answer to a request for r. code "" = granted.
func (m *model) roomAt(r id.ID, code entity.Code, onBreak bool) string {
	switch {
	case r == m.seek && code == "":
		m.give(m.seeker, m.seek)
		m.stopSeeking()
	case r == m.seek:
		m.seekFailed(onBreak)
	case r == m.r:
	case m.at == "resolved" || m.at == "closed":
		return "conversation_ended"
	case m.at == "open":
		return taken
	case code == "":
		return lapsed
	}
	return yes
}

func (m *model) customerSays() string {
	if m.at == "closed" {
		return yes // the conversation has moved on, so nothing changes
	}
	m.resolver = id.ID{}
	m.awaitsReply = m.awaitsReply || !m.muted
	if (m.at == "resolved" || m.at == "parked" || m.lost) && !m.muted {
		m.comesBack()
	}
	return yes
}

// customerComes connects another session of the customer.
func (m *model) customerComes() {
	if m.lost && m.awaitsReply {
		m.comesBack()
	}
}

func (m *model) comesBack() {
	if m.at == "open" {
		m.unassigned()
	} else {
		m.reopened()
	}
	moves := m.at == "resolved" && m.last.IsZero() && m.inQueue != support
	m.drop()
	m.at, m.waited = "away", false
	if moves { // to the queue of its inbox, also while an agent is being asked
		m.inQueue = support
		m.backToQueue()
		m.head = m.served
		return
	}
	m.look()
}

// look requests a reservation from the agent of a return, or queues the conversation if there is none.
func (m *model) look() {
	switch {
	case !m.seek.IsZero():
	case m.last.IsZero() && m.served:
		m.toTheHead()
	case m.last.IsZero():
		m.backToQueue()
	default:
		m.highest++
		m.seek, m.seeker = pending, m.last
	}
}

// back is the report that the last agent is back.
func (m *model) back(agent id.ID) string {
	waits := m.at == "away" && m.seek.IsZero()
	switch {
	case m.last != agent, !waits && (!m.head || m.at != "queued" && m.at != "offered"):
		return void
	case m.seeker == agent:
		return yes
	case !m.seek.IsZero():
		return assigning // also while the owner is being asked: the agent chosen by hand may get it
	case m.asked == agent:
		return yes
	}
	m.highest++
	m.seek, m.seeker = pending, agent
	return yes
}

// assignee is who may answer: also of a parked conversation, which has no owner.
func (m *model) assignee() id.ID {
	if m.at == "parked" {
		return m.last
	}
	return m.owner
}

func (m *model) park(agent id.ID) string {
	switch {
	case m.at == "resolved" || m.at == "closed":
		return hasEnded
	case m.at != "open" && m.at != "parked" || m.assignee() != agent && agent != sue:
		return notOwner
	}
	m.drop()
	m.at, m.resolver = "parked", id.ID{}
	return yes
}

// prioritise changes the priority, which gives a conversation that waits a new attempt.
func (m *model) prioritise() string {
	if m.at == "closed" {
		return hasEnded
	}
	if m.at == "queued" {
		m.queue()
	}
	return yes
}

// pending stands for a reservation whose id the conversation chooses.
var pending = name("pending")

func (m *model) agentSays(agent id.ID) string {
	if !m.takesPart(agent) && (m.at != "open" && m.at != "parked" || m.assignee() != agent) {
		return notOwner
	}
	m.awaitsReply, m.answered, m.lost = false, true, m.lost && m.owner != agent
	return yes
}

func (m *model) resolve(agent id.ID, undoable bool) string {
	leads := agent == sue
	switch {
	case m.at == "closed":
		return hasEnded
	case m.at == "resolved" && (leads || m.last == agent):
		return yes
	case m.assignee() != agent && !leads:
		return notOwner
	case undoable && m.resolver.IsZero():
		m.resolver = agent
	case !undoable:
		m.finish(false)
	}
	return yes
}

func (m *model) end() string {
	if m.at != "resolved" && m.at != "closed" {
		m.finish(m.at != "open" && m.at != "parked" && !m.ticket)
	}
	return yes
}

// becomesTicket is a form of the customer who waits. Sent again, it is another message.
func (m *model) becomesTicket() string {
	switch {
	case m.hasEnded():
		return hasEnded
	case m.ticket:
		return m.customerSays()
	case !m.waits():
		return "agent_answers"
	}
	m.stopSeeking()
	m.drop()
	m.queue()
	m.ticket, m.awaitsReply, m.head, m.style, m.resolver = true, true, false, centre.Style_MESSAGING, id.ID{}
	return yes
}

func (m *model) unassign(agent id.ID) string {
	switch {
	case m.at == "resolved" || m.at == "closed":
		return hasEnded
	case m.at != "open" && m.at != "parked":
		return yes
	case m.assignee() != agent && agent != sue:
		return notOwner
	}
	m.last, m.resolver = id.ID{}, id.ID{}
	m.backToQueue()
	return yes
}

// hand assigns the conversation by hand to an agent, who may be the sender.
func (m *model) hand(by, to id.ID, open bool) string {
	switch {
	case m.at == "closed":
		return hasEnded
	case open && !m.resolver.IsZero() && (m.resolver == by || m.assignee() == by):
		m.resolver = id.ID{}
		return yes
	case open && m.owner == by:
		return yes
	case m.owner != by && by != sue && (!m.owner.IsZero() || (m.at == "resolved" || m.at == "parked") && !m.last.IsZero() && m.last != by):
		return notOwner
	case m.named && !open:
		return assigning
	case m.assignee() == to && !open:
		m.resolver = id.ID{}
		return yes
	case (m.at == "resolved" || m.at == "parked") && !open:
		m.last = to
		return yes
	case m.at == "offered" && m.asked == to:
		r := m.r
		m.stopSeeking()
		m.give(to, r)
		return yes
	case !m.seek.IsZero():
		return assigning
	}
	m.highest++
	m.seek, m.seeker, m.named = pending, to, true
	return yes
}

func (m *model) agrees(v *conv.View) bool {
	want := map[string]struct {
		status conv.Status
		route  conv.Route
	}{
		"queued": {conv.Status_NEW, conv.Route_QUEUED}, "offered": {conv.Status_NEW, conv.Route_OFFERED},
		"open": {conv.Status_OPEN, conv.Route_ASSIGNED}, "away": {conv.Status_NEW, conv.Route_IDLE},
		"resolved": {conv.Status_RESOLVED, conv.Route_IDLE}, "closed": {conv.Status_CLOSED, conv.Route_IDLE},
		"parked": {v.Status, conv.Route_IDLE},
	}[m.at]
	if conversation.Parked(v) != (m.at == "parked") {
		return false
	}
	if id.FromBytes(v.Queue) != m.inQueue || v.Muted != m.muted || len(v.Transfers) != len(m.transfers) || !m.agreesOnColleagues(v) {
		return false
	}
	return (v.ResolveAt != 0) == !m.resolver.IsZero() && v.Status == want.status && v.Route == want.route && id.FromBytes(v.Agent) == m.owner &&
		id.FromBytes(v.OfferedTo) == m.asked && v.Rank.GetHead() == m.head && id.FromBytes(v.R) == m.r && v.N == m.highest
}
