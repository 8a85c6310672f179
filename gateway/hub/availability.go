package hub

import (
	"bytes"
	"context"
	"reflect"
	"sync"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/que"
	"parley/engine/queue"
	"parley/gateway/frame"
	"parley/gateway/protocol"
	"parley/internal/backoff"
	"parley/internal/zone"
	"parley/service/wire"
)

const (
	firstDigest    = 500 * time.Millisecond // how long customers wait for the first digest of a queue, from the subscription on
	availableEvery = 450 * time.Millisecond // changes within this time are sent together; digests are up to 1.5 s old, and F16 allows 2 s
	availableLast  = time.Minute            // the availability is checked at least this often, in case the clock was changed
)

// availability tells the customers of this node whether somebody answers them, also before they have a conversation (F16), and sends them
// the changes of their inbox. The node has one subscription to each queue in which its customers could wait.
// A change is encoded once for all customers of an inbox.
type availability struct {
	hub     *Hub
	changed chan struct{} // holds one element if a queue or the configuration has changed
	done    sync.WaitGroup
	mu      struct {
		sync.Mutex
		running bool
		inboxes map[id.ID]*audience
	}
}

// audience are the customers of one inbox.
type audience struct {
	sessions map[Subscriber]struct{}
	told     []byte // the frame with the availability that was sent last

	config     *centre.Config // from which inbox was made
	inbox      *protocol.Inbox
	inboxFrame []byte
}

func (all *audience) push(f []byte) {
	for s := range all.sessions {
		s.Push(nil, f)
	}
}

// sendInbox sends the inbox if the configuration has changed what customers see of it.
func (all *audience) sendInbox(c *centre.Config, inbox id.ID) {
	if c == all.config || c.Inbox(inbox) == nil {
		return
	}
	all.config = c
	if now := wire.Inbox(c.Inbox(inbox), c); !reflect.DeepEqual(now, all.inbox) {
		all.inbox, all.inboxFrame = now, audienceFrame(c, "inbox", now)
		all.push(all.inboxFrame)
	}
}

func newAvailability(h *Hub) *availability {
	a := &availability{hub: h, changed: make(chan struct{}, 1)}
	a.mu.inboxes = map[id.ID]*audience{}
	return a
}

func (a *availability) check() {
	select {
	case a.changed <- struct{}{}:
	default:
	}
}

func (a *availability) run() {
	stop := a.hub.Backend.OnConfig(func(*centre.Config) { a.check() })
	defer stop()
	next := time.NewTimer(availableLast)
	defer next.Stop()
	for {
		select {
		case <-a.changed:
		case <-next.C:
		case <-a.hub.ctx.Done():
			return
		}
		next.Reset(min(a.send(), a.hub.queueStates.showOverrides()))
		if !backoff.Sleep(a.hub.ctx, availableEvery) {
			return
		}
	}
}

// send sends what has changed, and returns the time until a queue opens or closes.
func (a *availability) send() time.Duration {
	a.mu.Lock()
	defer a.mu.Unlock()
	c, now := a.hub.Backend.Config(), a.hub.Now() // under the lock, so that no older inbox follows a newer one
	wait := availableLast
	for inbox, all := range a.mu.inboxes {
		for _, q := range c.Entries(inbox) {
			a.hub.queueStates.keep(q) // the inbox may have got another queue
			if at := c.Hours(q, zone.OrUTC).NextChange(now); !at.IsZero() {
				wait = min(wait, at.Sub(now))
			}
		}
		all.sendInbox(c, inbox)
		if f := audienceFrame(c, "availability", a.of(c, inbox, now)); !bytes.Equal(f, all.told) {
			all.told = f
			all.push(f)
		}
	}
	return wait
}

func audienceFrame(c *centre.Config, ev string, body any) []byte {
	f, err := frame.JSON(centre.CustomerReader, c, protocol.Push{Ev: ev, Body: body})
	if err != nil {
		panic(err) // it consists of texts and numbers
	}
	return f
}

// of returns the availability of an inbox. If the inbox has topics, it is the best of them. A bot answers at once, at any time.
func (a *availability) of(c *centre.Config, inbox id.ID, now time.Time) protocol.Availability {
	var out protocol.Availability
	best := queue.Availability(-1)
	for _, t := range c.Inbox(inbox).GetTopics() {
		one, state := a.ofQueue(c, c.Entry(inbox, t.Name), now)
		out.Topics = append(out.Topics, protocol.TopicAvailability{Topic: t.Name, State: one.State, OpensAt: one.OpensAt, Ticket: one.Ticket})
		sooner := one.OpensAt != 0 && (out.OpensAt == 0 || one.OpensAt < out.OpensAt) // 0: the queue never opens, or is open without agents
		if state > best || state == best && sooner {
			best, out.State, out.OpensAt, out.Ticket = state, one.State, one.OpensAt, one.Ticket
		}
	}
	if out.Topics == nil {
		out, _ = a.ofQueue(c, c.Entry(inbox, ""), now)
	}
	if c.InboxBot(c.Inbox(inbox)) != nil {
		agents := &protocol.AgentAvailability{State: out.State, OpensAt: out.OpensAt, Ticket: out.Ticket, Topics: out.Topics}
		return protocol.Availability{State: availabilities[queue.Chat], Agents: agents}
	}
	return out
}

var availabilities = [...]string{queue.Message: "message", queue.Wait: "wait", queue.Chat: "chat"}

func (a *availability) ofQueue(c *centre.Config, q id.ID, now time.Time) (protocol.Availability, queue.Availability) {
	q, later := queue.Destination(c, q, func(q id.ID) centre.Condition {
		return queue.Condition(c.Queue(q), c.Hours(q, zone.OrUTC), a.hub.queueStates.digestOf(q), now)
	})
	hours := c.Hours(q, zone.OrUTC)
	state := queue.Available(c.Queue(q), hours, a.hub.queueStates.digestOf(q), now)
	if later {
		state = min(state, queue.Wait)
	}
	out := protocol.Availability{State: availabilities[state], Ticket: state == queue.Message && c.Queue(q).GetNobody() == centre.Ticket}
	out.OpensAt = opensAt(hours, now)
	return out, state
}

// opensAt returns when a closed queue opens, in Unix milliseconds. It is 0 if the queue is open or never opens.
func opensAt(hours centre.Hours, now time.Time) int64 {
	if at := hours.NextOpen(now); at.After(now) {
		return at.UnixMilli()
	}
	return 0
}

// Availability returns the availability of an inbox. It may block for a moment if no customer of this node has used a queue of the inbox
// before.
func (h *Hub) Availability(ctx context.Context, inbox id.ID) protocol.Availability {
	c := h.Backend.Config()
	var known []<-chan struct{}
	for _, q := range c.Entries(inbox) {
		known = append(known, h.queueStates.keep(q))
	}
	for _, k := range known {
		select {
		case <-k:
		case <-ctx.Done():
		}
	}
	return h.availability.of(c, inbox, h.Now())
}

// FollowAvailability sends each later change of an inbox and of its availability to a session. hello is what the session knows.
func (h *Hub) FollowAvailability(inbox id.ID, s Subscriber, hello *protocol.HelloOK) {
	c := h.Backend.Config()
	a, f := h.availability, audienceFrame(c, "availability", hello.Availability)
	a.mu.Lock()
	defer a.mu.Unlock()
	if !a.mu.running && h.ctx.Err() == nil {
		a.mu.running = true
		a.done.Go(a.run)
	}
	all := a.mu.inboxes[inbox]
	if all == nil {
		all = &audience{sessions: map[Subscriber]struct{}{}, told: f, inbox: hello.Inbox, inboxFrame: audienceFrame(c, "inbox", hello.Inbox)}
		a.mu.inboxes[inbox] = all
		a.check() // it may have changed since, and has to be sent when a queue opens or closes
	}
	all.sendInbox(h.Backend.Config(), inbox)
	all.sessions[s] = struct{}{}
	if !reflect.DeepEqual(hello.Inbox, all.inbox) {
		s.Push(nil, all.inboxFrame)
	}
	if !bytes.Equal(f, all.told) {
		s.Push(nil, all.told)
	}
}

// ShowAvailability sends the inbox and its availability again.
func (h *Hub) ShowAvailability(inbox id.ID, s Subscriber) {
	a := h.availability
	a.mu.Lock()
	defer a.mu.Unlock()
	if all := a.mu.inboxes[inbox]; all != nil {
		s.Push(nil, all.inboxFrame)
		s.Push(nil, all.told)
	}
}

// UnfollowAvailability ends FollowAvailability.
func (h *Hub) UnfollowAvailability(inbox id.ID, s Subscriber) {
	a := h.availability
	a.mu.Lock()
	defer a.mu.Unlock()
	all := a.mu.inboxes[inbox]
	if all == nil {
		return
	}
	delete(all.sessions, s)
	if len(all.sessions) == 0 {
		delete(a.mu.inboxes, inbox)
	}
}

// keep subscribes to a queue until the hub is closed, and returns a channel that is closed when there is nothing to wait for: its first
// digest has arrived, or is late.
func (ls *queueStates) keep(q id.ID) <-chan struct{} {
	return ls.get(q, func(l *queueState) { l.mu.kept = true }).known.Done()
}

func (ls *queueStates) digestOf(q id.ID) *que.Digest {
	ls.mu.Lock()
	l := ls.mu.of[q]
	ls.mu.Unlock()
	if l == nil {
		return nil
	}
	return l.newest()
}
