package hub

import (
	"context"
	"errors"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/service/backend"
	"parley/service/wire"
)

// Subscriber is a session. The hub's workers call it, so its methods must not block.
type Subscriber interface {
	// Event sends a live event with its number in the follow's audience. The session drops events up to the follow's cursor, and all
	// events while the follow is catching up.
	Event(f *Follow, n uint64, frame []byte)
	// Push sends a frame that may be dropped. f is the follow that the frame is about, or nil for queues and agents.
	Push(f *Follow, frame []byte)
	// Behind reports that the follow has to catch up: the session calls Fill from a goroutine that may block.
	Behind(f *Follow)
	// Changed reports a change of an offer, of the owner, of who may read the conversation or of whether it is parked (agents only), or
	// that it was deleted or restored, or has got its first message. It is also called with each view that opens the subscription, for
	// customers only if the follow is held or the conversation is deleted.
	Changed(f *Follow)
	// Gone reports that nothing more will be sent about the conversation.
	Gone(f *Follow)
	// Author returns the person who uses the session.
	Author() event.Author
	// Lock and Unlock guard the cursors of all follows of the session. Event is called without the lock.
	Lock()
	Unlock()
}

// Follow is one session that follows one conversation. Cursor and Live are guarded by the session's lock.
type Follow struct {
	Conv id.ID
	Cursor
	topic   *topic
	sub     Subscriber
	agent   bool
	viewing viewing // guarded by the lock of the topic
}

// Cursor is a session's position in a conversation.
type Cursor struct {
	Last uint64 // number of the last event that was sent or skipped, in the numbering of the audience
	Live bool   // events are sent as they happen; otherwise they are read from the log first
	fill bool   // Fill is running; only Fill may make the follow live
	// Held: nothing is sent until the session releases the follow. Missed: pushes were dropped while it was held.
	Held, Missed bool
	// Opening: the subscription has no view. The follow becomes live or Behind is called when it has one.
	Opening bool
	// Stale: the client does not know the state as of Last, because later events were read from the log or skipped. It receives the
	// complete object when the follow becomes live.
	Stale bool
	work  ownWork
}

// Own returns the cursor for an agent's own work. The follow is held until the agent has the conversation; then StartOwnWork sets its
// position.
func Own() Cursor { return Cursor{Held: true, work: ownWork{on: true}} }

// Resumed returns the cursor for a conversation from an agent's hello that is or was the agent's own work.
func Resumed(from Cursor) Cursor {
	from.work = ownWork{on: true, resumed: true}
	return from
}

// fillPage is the number of events that a catch-up reads at a time.
const fillPage = 200

// Fill reads the missing events from the log, page by page, and then makes the follow live. There is no gap, because the
// follow becomes live under the lock under which events are sent. There are no duplicates, because live events up to the
// cursor are dropped. write may block. Errors: those of write and of the backend.
func (f *Follow) Fill(ctx context.Context, write func(frame []byte) error) error {
	defer f.filled()
	var marks *positions
	var view *conv.View // read from the entity while the subscription has not opened
	for first := true; ; {
		after, state := f.catchUp(marks)
		switch state {
		case isLive:
			return nil
		case needsMarks:
			p := f.positions(ctx)
			marks = &p
			continue
		}
		if first {
			first = false
			if err := f.endIfTransferred(ctx, after); err != nil {
				return err
			}
		}
		events, err := f.topic.feed.hub.Backend.History(ctx, actors.History{
			Target: f.topic.feed.ref, Public: !f.agent, After: after, Limit: fillPage,
		})
		if h := f.topic.feed.hub; err == nil && f.agent && h.Access != nil {
			access := h.Access(f.sub.Author().ID)
			events, err = backend.FillReferences(ctx, h.Backend, f.topic.feed.ref.ID, events, access)
		}
		if err != nil {
			return err
		}
		if len(events) == 0 {
			return f.topic.notYet()
		}
		scope, err := f.scope(ctx, &view)
		if err != nil {
			return err
		}
		if err := f.write(scope, events, after, write); err != nil {
			return err
		}
		marks = nil
	}
}

// write sends the events of the log that are after a cursor.
func (f *Follow) write(scope *wire.Scope, events []event.Event, after uint64, write func(frame []byte) error) error {
	for i := range events {
		e := &events[i]
		n, encode := e.Seq, f.topic.encodeForAgents
		if !f.agent {
			n, encode = e.Pub, f.topic.encodeForCustomers
		}
		if n <= after || f.skips(e, n) {
			continue
		}
		scope.Reader, _ = f.reader(f.topic.feed.hub.Backend.Config()) // the role may change while write blocks
		if err := write(encode(scope, e, nil)); err != nil {
			return err
		}
		f.sub.Lock()
		f.Last, f.Stale = n, true
		f.sub.Unlock()
	}
	return nil
}

// scope returns the context for translating events of the log. The log is often read before the subscription has opened, for
// example after a start. In that case scope reads the view from the entity, because the customer's name is taken from it, and
// stores it in view for the next page.
func (f *Follow) scope(ctx context.Context, view **conv.View) (*wire.Scope, error) {
	if v := f.topic.current(); v != nil {
		return f.scopeOf(v), nil
	}
	if *view == nil {
		m, err := f.topic.feed.hub.Backend.View(ctx, f.topic.feed.ref)
		if err != nil {
			return nil, err
		}
		*view, _ = m.(*conv.View)
	}
	return f.scopeOf(*view), nil
}

// scopeOf is the topic's scope for the reader of this follow, who may get the text of deleted messages.
func (f *Follow) scopeOf(v *conv.View) *wire.Scope {
	s := f.topic.scope(centre.CustomerReader, v)
	s.Reader, s.Viewer = f.reader(s.Config)
	s.Original = f.agent && s.Config.Agent(s.Viewer).Leads()
	return s
}

// reader returns for whom the follow's frames are rendered. agent is zero for a customer.
func (f *Follow) reader(c *centre.Config) (_ centre.Reader, agent id.ID) {
	if !f.agent {
		return centre.CustomerReader, id.ID{}
	}
	agent = f.sub.Author().ID
	return c.StaffReader(agent), agent
}

// readFromLog has the session read the events after its cursor from the log.
func (f *Follow) readFromLog() {
	f.sub.Lock()
	f.Live = false
	f.sub.Unlock()
	f.sub.Behind(f)
}

func (f *Follow) filled() {
	f.sub.Lock()
	defer f.sub.Unlock()
	f.fill = false
}

// ErrNotYet is returned by Fill when the log does not contain events yet that were already sent live. The caller may try again a
// little later.
var ErrNotYet = errors.New("hub: the log is behind what was told")

// notYet returns the result for an empty read. While the subscription is being opened, the result is nil, because its first view
// will show whether events are missing. After that, the log must contain more events.
func (t *topic) notYet() error {
	if t.current() != nil {
		return ErrNotYet
	}
	return nil
}

// progress is the result of catchUp.
type progress int

const (
	isBehind   progress = iota // events are missing
	needsMarks                 // only the complete object is missing; the marks for it have to be read from the log
	isLive
)

// catchUp makes the follow live if it has all events that were sent so far. Otherwise it returns the position from which to
// read. A client that needs the complete object receives it at the same moment, for which marks are required.
func (f *Follow) catchUp(marks *positions) (after uint64, _ progress) {
	t := f.topic
	t.mu.Lock()
	defer t.mu.Unlock()
	f.sub.Lock()
	after, stale := f.Last, f.Stale
	if f.work.on && f.work.invited == nil {
		f.work.invited = t.invited(f)
	}
	complete := t.mu.view != nil && f.Last >= t.end(f.agent)
	f.Live = complete && (!stale || marks != nil)
	f.fill = !f.Live
	if f.Live {
		f.Stale = false
		t.endIfHeldByOther(f)
	}
	live, lost := f.Live, f.work.takenAt > 0
	f.sub.Unlock()
	if live && lost {
		defer f.sub.Changed(f) // the agent may have the conversation again
	}
	switch {
	case live && stale:
		t.sendObject(f, *marks)
		return after, isLive
	case live:
		return after, isLive
	case complete:
		return after, needsMarks
	}
	return after, isBehind
}

// Show sends the current marks again, and the customer's position in the queue, or whether the customer is connected and the pages visited last.
func (f *Follow) Show() {
	t := f.topic
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.mu.view == nil {
		return
	}
	t.showMarks(f)
	t.showChatAvailabilityTo(f)
	switch {
	case f.agent:
		t.pushTo(f, t.onlinePush())
		t.showVisits(f)
	case !t.mu.waiting.shownAt.IsZero() || t.mu.waiting.back != 0: // also position 0
		t.pushTo(f, t.positionPush(t.mu.waiting.shown))
	}
}

// Close ends the follow.
func (f *Follow) Close() {
	f.Viewing(false, id.ID{})
	f.topic.drop(f)
}

// Peek reports whether the inbox allows agents to see text while it is typed.
func (f *Follow) Peek() bool { return f.topic.peek() }

// Inbox returns the inbox of the conversation, or zero while the subscription is being opened.
func (f *Follow) Inbox() id.ID { return id.FromBytes(f.topic.current().GetInbox()) }

// Seq translates a public number into the seq of its event. It returns false if the event is older than those that are
// remembered, or if the subscription is not open yet. Then the number has to be looked up in the log.
func (f *Follow) Seq(pub uint64) (uint64, bool) { return f.topic.seqOf(pub) }

// Pub translates a seq into the last public number up to it. It returns false in the same cases as Seq.
func (f *Follow) Pub(seq uint64) (uint64, bool) { return f.topic.pubOf(seq) }

// View returns the conversation as of the last event sent, or nil while the subscription is being opened. It must not be changed.
func (f *Follow) View() *conv.View { return f.topic.current() }

// Offer returns the open offer of the conversation, or the question of a colleague to this agent.
func (f *Follow) Offer() Offer { return offerTo(f.topic.current(), f.sub.Author().ID) }
