package webpush

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"time"

	"parley/actors"
	"parley/engine/contactmask"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// maxUnread is the maximum number of unread messages that are remembered. If there are more, the oldest are dropped.
const maxUnread = 100

// heldConversation is a conversation that is assigned or offered to the agent, with the messages that the agent has not read.
type heldConversation struct {
	w      *watcher
	conv   id.ID
	cancel func()
	mu     struct {
		sync.Mutex
		view     *conv.View // nil before the first view
		lost     bool
		behind   bool // earlier messages still have to be read from the log
		offer    offer
		seen     uint64    // seq up to which the agent has read the conversation
		unread   []message // messages of the customer that were neither read nor answered, oldest first
		notified bool      // a notification about these messages was sent
	}
}

type offer struct {
	r        id.ID
	from     time.Time // time at which the notification is due
	until    time.Time
	notified bool
}

type message struct {
	seq  uint64
	at   time.Time
	note bool // a merged conversation has passed it on, and it is not the view's last message
}

func (w *watcher) follow(conversation id.ID) *heldConversation {
	c := &heldConversation{w: w, conv: conversation}
	c.cancel = w.n.Backend.Subscribe(id.Ref{Kind: id.Conversation, ID: conversation}, c)
	return c
}

func (c *heldConversation) lost() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.mu.lost
}

// offered returns the notification of an open offer, once per offer, and the time until the next one may be due.
func (c *heldConversation) offered(now time.Time) (*notification, time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	o := &c.mu.offer
	if o.r.IsZero() || o.notified || !now.Before(o.until) {
		return nil, rest
	}
	if wait := o.from.Sub(now); wait > 0 {
		return nil, wait
	}
	o.notified = true
	return ofOffer(o, sourceOf(c.mu.view, c.w.n.Backend.Config()), c.customerName(), c.mu.view.Last.GetText(), now), rest
}

// unseen returns a notification if messages have been unread for longer than patience, and the time until the next one may be
// due. There is only one notification until the messages are read or answered.
func (c *heldConversation) unseen(now time.Time, patience time.Duration) (*notification, time.Duration) {
	if !c.readBefore() {
		return nil, lookEvery
	}
	if wait := c.unreadDelay(now, patience); wait > 0 {
		return nil, wait
	}
	c.refresh()
	if wait := c.unreadDelay(now, patience); wait > 0 {
		return nil, wait
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.mu.notified = true
	return ofMessage(c.conv, c.mu.view.Number, c.customerName(), c.unreadText(), now), rest
}

// unreadText returns the newest unread message. A note is not quoted, as in mentions.
// The lock must be held.
func (c *heldConversation) unreadText() string {
	if n := len(c.mu.unread); n > 0 && c.mu.unread[n-1].note {
		return fmt.Sprintf("#%d", c.mu.view.Number)
	}
	return c.mu.view.Last.GetText()
}

// refresh reads the position up to which the agent has read from the conversation, because pushed marks may be lost between
// nodes.
func (c *heldConversation) refresh() {
	m, err := c.w.n.Backend.View(c.w.ctx, id.Ref{Kind: id.Conversation, ID: c.conv})
	if v, ok := m.(*conv.View); err == nil && ok {
		c.mu.Lock()
		c.read(v.Marks.GetOf()[c.w.agent.String()].GetSeen())
		c.mu.Unlock()
	}
}

// unreadDelay returns the time until messages will have been unread for longer than patience. It is zero or negative if this is
// already the case.
func (c *heldConversation) unreadDelay(now time.Time, patience time.Duration) time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.mu.notified || !c.isOwned() || patience < 0 || len(c.mu.unread) == 0 {
		return rest
	}
	first := c.mu.unread[0].at
	if since := time.UnixMilli(c.mu.view.AssignedAt); first.Before(since) { // do not count the time that the customer waited in a queue
		first = since
	}
	return first.Add(patience).Sub(now)
}

// isOwned reports whether the conversation is assigned to the agent. The lock must be held.
func (c *heldConversation) isOwned() bool { return id.FromBytes(c.mu.view.GetAgent()) == c.w.agent }

// readBefore reads the messages that were written before the conversation was followed, because the node that led the agent at
// that time may not have sent a notification for them. It reads nothing while the conversation is only offered. It reports
// whether nothing is left to read.
func (c *heldConversation) readBefore() bool {
	c.mu.Lock()
	behind, end := c.mu.behind && c.isOwned(), c.mu.view.GetSeq()
	c.mu.Unlock()
	if !behind {
		return true
	}
	target := id.Ref{Kind: id.Conversation, ID: c.conv}
	events, err := c.w.n.Backend.History(c.w.ctx, actors.History{Target: target, Before: end + 1, Limit: maxUnread})
	c.mu.Lock()
	defer c.mu.Unlock()
	if err != nil {
		return false
	}
	live := slices.DeleteFunc(c.mu.unread, func(l message) bool { return l.seq <= end })
	c.mu.behind, c.mu.unread = false, nil
	for i := range events {
		c.posted(&events[i])
	}
	c.mu.unread = append(c.mu.unread, live...)
	c.read(0)
	return true
}

// posted processes a message that waits for the agent, or a reply.
// If an agent has written it, all messages before it count as read. The lock must be held.
func (c *heldConversation) posted(e *event.Event) {
	m, _ := e.Body.(*conv.Event)
	switch p := m.GetPosted(); {
	case !p.Permits(conv.Notifying):
	case e.By.IsCustomer():
		c.mu.unread = append(c.mu.unread, message{seq: e.Seq, at: e.At, note: p.Note})
		c.mu.unread = c.mu.unread[max(0, len(c.mu.unread)-maxUnread):]
	case e.By.IsAgent():
		c.read(e.Seq)
	}
}

// read removes the messages that the agent has read. The lock must be held.
func (c *heldConversation) read(seen uint64) {
	c.mu.seen = max(c.mu.seen, seen)
	c.mu.unread = slices.DeleteFunc(c.mu.unread, func(l message) bool { return l.seq <= c.mu.seen })
	if len(c.mu.unread) == 0 {
		c.mu.notified = false
	}
}

// Opened implements actors.Sink.
func (c *heldConversation) Opened(view event.Message) {
	v, ok := view.(*conv.View)
	if !ok {
		return
	}
	c.mu.Lock()
	c.mu.view, c.mu.unread = v, nil
	c.offers()
	c.read(v.Marks.GetOf()[c.w.agent.String()].GetSeen())
	mayHaveNote := len(v.Merged) > 0 && v.UnansweredSince != 0
	c.mu.behind = (v.LastByCustomer || mayHaveNote) && c.mu.seen < v.Seq
	c.mu.Unlock()
	c.w.wake()
}

// Events implements actors.Sink.
func (c *heldConversation) Events(events []event.Event) {
	c.mu.Lock()
	for i := range events {
		if e := &events[i]; e.Seq > c.mu.view.GetSeq() {
			c.mu.view = conversation.ApplyTo(c.mu.view, e)
			c.posted(e)
		}
	}
	c.offers()
	c.mu.Unlock()
	c.w.wake()
}

// offers stores the open offer to the agent, if there is one. The lock must be held.
func (c *heldConversation) offers() {
	v := c.mu.view
	if v.Route != conv.Route_OFFERED || id.FromBytes(v.OfferedTo) != c.w.agent {
		c.mu.offer = offer{}
		return
	}
	if r := id.FromBytes(v.R); r != c.mu.offer.r {
		now, end := c.w.n.Now(), time.UnixMilli(v.OfferUntil)
		c.mu.offer = offer{r: r, from: now.Add(end.Sub(now) / offerShare), until: end}
	}
}

// View implements actors.Sink. Conversations publish events, not views.
func (c *heldConversation) View(event.Message) {}

// Volatile implements actors.Sink.
func (c *heldConversation) Volatile(v actors.Volatile) {
	if v.By != event.Agent(c.w.agent) || v.Seen == 0 {
		return
	}
	c.mu.Lock()
	c.read(v.Seen)
	c.mu.Unlock()
}

// Lost implements actors.Sink. The watcher subscribes to the conversation again while its agent has it.
func (c *heldConversation) Lost(error) {
	c.mu.Lock()
	c.mu.lost = true
	c.mu.Unlock()
	time.AfterFunc(lookEvery, c.w.wake)
}

// customerName returns the name of the customer, or else their e-mail address: the form of a ticket may ask only for that.
// The lock must be held.
func (c *heldConversation) customerName() string {
	who := conversation.Customer(c.mu.view)
	if c.w.n.Backend.Config().MasksContacts(c.w.agent) {
		return contactmask.Text(who.Name)
	}
	return cmp.Or(who.Name, who.Email)
}
