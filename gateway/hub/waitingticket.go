package hub

import (
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/que"
	"parley/engine/queue"
	"parley/gateway/protocol"
	"parley/internal/zone"
)

// waitingTicket is a ticket that its customer may turn into a chat. The availability of the inbox
// does not say whether that works, because a topic, a rule or a transfer can choose another queue.
type waitingTicket struct {
	queue   id.ID // zero if the conversation is no ticket or does not wait
	watched bool  // a customer of this node followed the waiting ticket at the last check
	noChat  bool  // the customer was told that the queue takes no chats
	told    bool  // noChat has ever changed
}

// watchTicket is called before the topic subscribes to the queue want. The lock must be held.
func (t *topic) watchTicket(want id.ID) {
	p, hub := &t.mu.waiting, t.feed.hub
	watched := !want.IsZero() && want == p.ticket.queue
	changed := watched != p.ticket.watched
	p.ticket.watched = watched
	if watched && p.subscribed != want {
		hub.availability.check() // it sets the timer for the opening hours of the queue
	}
	if !changed || p.subscribed != want {
		return
	}
	// A ticket has become a chat in the same queue, or the reverse. No further digest may come.
	if d := hub.queueStates.digestOf(want); d != nil {
		t.showPosition(d, hub.Now())
	}
}

// showChatAvailability tells the customer when the queue of the digest stops or begins to take
// chats, by the rule of the command live. The lock must be held.
func (t *topic) showChatAvailability(d *que.Digest, now time.Time) {
	ticket, hub := &t.mu.waiting.ticket, t.feed.hub
	c := hub.Backend.Config()
	conditionOf := func(q id.ID) centre.Condition {
		digest := d
		if q != ticket.queue {
			digest = hub.queueStates.keptDigestOf(q)
		}
		return queue.Condition(c.Queue(q), c.Hours(q, zone.OrUTC), digest, now)
	}
	to, _ := queue.Destination(c, ticket.queue, conditionOf)
	noChat := conditionOf(to) != 0
	if noChat != ticket.noChat {
		ticket.noChat, ticket.told = noChat, true
		t.push(t.chatAvailabilityPush(), func(f *Follow) bool { return !f.agent })
	}
}

// showChatAvailabilityTo tells a session that follows later, or has missed pushes. The lock must be held.
func (t *topic) showChatAvailabilityTo(one *Follow) {
	if !one.agent && t.mu.waiting.ticket.told {
		t.pushTo(one, t.chatAvailabilityPush())
	}
}

func (t *topic) chatAvailabilityPush() protocol.Push {
	body := protocol.ChatAvailabilityPush{Available: !t.mu.waiting.ticket.noChat}
	return protocol.Push{Ev: "chat_availability", Conv: t.name(), Body: body}
}

// keptDigestOf returns the newest digest of a queue, or nil, and subscribes to later ones.
func (ls *queueStates) keptDigestOf(q id.ID) *que.Digest {
	ls.keep(q)
	return ls.digestOf(q)
}
