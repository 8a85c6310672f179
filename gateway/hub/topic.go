package hub

import (
	"bytes"
	"slices"
	"sync"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/frame"
	"parley/gateway/protocol"
	"parley/service/wire"
)

// topic is a conversation on this node, with its one subscription, its state and the sessions that follow it.
type topic struct {
	feed *feed
	mu   struct {
		sync.Mutex
		view    *conv.View // as of the last event sent; nil while the subscription is being opened
		waiting waiting
		pairs   pairs
		marks   map[string]marks // by participant
		visits  []protocol.VisitedPage
		read    *conv.Mark // the customer's own mark; nil if there is none
		merged  bool       // whether the last known view was closed by a merge
		follows []*Follow

		shared    bool // an agent beside the owner has followed, on any node
		announced bool // this node has told the others so
	}
}

// end returns the number of the last event that was sent to the given audience. The lock must be held.
func (t *topic) end(agent bool) uint64 {
	if agent {
		return t.mu.view.GetSeq()
	}
	return t.mu.view.GetPub()
}

// current returns the conversation as of the last event that was sent, or nil while the subscription is being opened. It must not
// be changed.
func (t *topic) current() *conv.View {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.mu.view
}

// scope returns the context for translating events into the protocol.
func (t *topic) scope(r centre.Reader, v *conv.View) *wire.Scope {
	return &wire.Scope{
		Reader: r, Config: t.feed.hub.Backend.Config(), View: v,
		Conv: t.feed.ref.ID, Contact: id.FromBytes(v.GetContact()), Customer: v.GetName(),
	}
}

func (t *topic) peek() bool {
	return t.feed.hub.Backend.Config().Inbox(id.FromBytes(t.current().GetInbox())).GetPeek()
}

// add adds a follow. It becomes live immediately if it already has all events.
func (t *topic) add(f *Follow) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.mu.follows = append(t.mu.follows, f)
	if t.mu.view == nil {
		f.Opening = true // the session does not have the follow yet
		return
	}
	t.settle(f)
	t.showPositionTo(f)
	t.showVisits(f)
	t.watch()
	t.announceColleague()
}

// settle makes a follow live, or informs its session that it has to catch up. The lock must be held.
func (t *topic) settle(f *Follow) {
	f.sub.Lock()
	f.Opening = t.mu.view == nil
	f.Live = !f.fill && !f.Stale && t.mu.view != nil && f.Last >= t.end(f.agent)
	live := f.Live
	if live && !f.Held {
		t.endIfHeldByOther(f)
	}
	f.sub.Unlock()
	if !live {
		f.sub.Behind(f)
	}
}

func (t *topic) drop(f *Follow) {
	t.mu.Lock()
	if i := slices.Index(t.mu.follows, f); i >= 0 {
		t.mu.follows = slices.Delete(t.mu.follows, i, i+1)
	}
	empty := len(t.mu.follows) == 0
	t.mu.Unlock()
	if empty {
		t.feed.hub.leave(t)
	}
}

// opened stores the current state of the conversation. It is called again after a change of the leader. Events may have been
// missed in between; follows that lack them read them from the log.
func (t *topic) opened(m event.Message) {
	v, ok := m.(*conv.View)
	if !ok {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if v.Seq < t.mu.view.GetSeq() { // the new leader has not applied all events yet
		v = t.mu.view
	}
	if v.Pub > t.mu.view.GetPub() {
		t.mu.pairs = nil
	}
	missed := t.missedMarks(v)
	if t.mu.view != nil && conversation.AwaitsApproval(t.mu.view) != conversation.AwaitsApproval(v) {
		missed = true // customers get no event for it
	}
	t.mu.view = v
	t.customerRead(v.Marks.GetOf()[wire.CustomerMark])
	t.mu.waiting.update(v)
	t.watch()
	t.reportMerge()
	t.announceColleague()
	for _, f := range t.mu.follows {
		f.sub.Lock()
		f.Stale = f.Stale || missed
		held := f.Held
		fresh := !f.agent && !held && f.Opening && !f.Stale && !f.fill && f.Last == 0
		f.sub.Unlock()
		if fresh {
			t.sendFirstEvents(f)
		}
		t.settle(f)
		if f.agent || held || v.DeletedAt != 0 {
			f.sub.Changed(f)
		}
	}
}

// events applies events and sends them. Each event is encoded once for each reader who follows.
func (t *topic) events(events []event.Event) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for i := range events {
		e, before := &events[i], t.mu.view
		if before == nil || e.Seq <= before.Seq {
			continue
		}
		t.mu.view = conversation.ApplyTo(before, e)
		if e.Pub > 0 {
			t.mu.pairs.add(e.Seq, e.Pub)
		}
		t.broadcast(e, before)
		t.changed(before)
	}
}

// broadcast sends an event to all follows. before is the view without the event. The lock must be held.
func (t *topic) broadcast(e *event.Event, before *conv.View) {
	var frames, withoutNote [centre.Readers][]byte
	s := t.scope(centre.CustomerReader, t.mu.view)
	isReference := e.Pub == 0 && conversation.Referenced(e) != nil
	for _, f := range t.mu.follows {
		s.Reader, s.Viewer = f.reader(s.Config)
		encoded := &frames[s.Reader]
		switch {
		case f.agent && f.skipsLive(e):
		case f.agent && isReference: // its content depends on the reader, and reading it may block
			f.readFromLog()
		case f.agent:
			if !conversation.ReadsNote(e, t.mu.view, s.Viewer, s.Config) {
				encoded = &withoutNote[s.Reader]
			}
			if wire.HasOwnChanges(s, before) {
				encoded = new([]byte)
			}
			if *encoded == nil {
				*encoded = t.encodeForAgents(s, e, before)
			}
			f.sub.Event(f, e.Seq, *encoded)
		case e.Pub == 0:
			t.leak(e, f)
		default:
			if *encoded == nil {
				*encoded = t.encodeForCustomers(s, e, before)
			}
			f.sub.Event(f, e.Pub, *encoded)
		}
	}
}

// leak sends a note to a customer. It is a deliberate fault that a test must detect.
func (t *topic) leak(e *event.Event, f *Follow) {
	if !t.feed.hub.Faults.NotesToCustomers {
		return
	}
	s := t.scope(centre.AgentReader, t.mu.view)
	if b, err := frame.JSON(s.Reader, s.Config, wire.Event(s, e)); err == nil {
		f.sub.Push(f, b)
	}
}

// encodeForAgents encodes an event for agents. before is the view without the event. It is nil for an event from the log,
// whose frame has no changed fields.
func (t *topic) encodeForAgents(s *wire.Scope, e *event.Event, before *conv.View) []byte {
	v := wire.Project(s.Reader, s.Config, wire.Event(s, e))
	if before != nil {
		d := differs.Get().(*wire.Differ)
		defer differs.Put(d)
		v.Set = d.RowFor(s, before)
	}
	return t.encode(e, v.AppendJSON)
}

// encodeForCustomers is encodeForAgents for customers. It returns nil if they may not see the event.
func (t *topic) encodeForCustomers(s *wire.Scope, e *event.Event, before *conv.View) []byte {
	v, ok := wire.Public(s, e)
	if !ok {
		return nil
	}
	if before != nil {
		d := differs.Get().(*wire.Differ)
		defer differs.Put(d)
		v.Set = d.Conv(before, t.mu.view, s.Config, t.mu.read)
	}
	return t.encode(e, v.AppendJSON)
}

var differs = sync.Pool{New: func() any { return new(wire.Differ) }}

func (t *topic) encode(e *event.Event, appendJSON func([]byte) ([]byte, error)) []byte {
	t.feed.hub.metrics.encoded.Inc()
	b, err := frame.Of(appendJSON)
	if err != nil {
		t.feed.hub.Logger.Error("event not encoded", "conv", t.feed.ref.ID, "seq", e.Seq, "err", err)
	}
	return b
}

// changed sends everything that follows from an event, in addition to the event itself. before is the view without the event. The
// lock must be held, and the event must have been sent.
func (t *topic) changed(before *conv.View) {
	v := t.mu.view
	t.mu.waiting.update(v)
	t.watch()
	t.reportMerge()
	moved := owner(before) != owner(v) || offerOf(before) != offerOf(v) || !bytes.Equal(before.Queue, v.Queue) || !slices.Equal(before.Invitations, v.Invitations)
	if moved || !conversation.SameReaders(before, v) {
		for _, f := range t.mu.follows {
			if f.agent {
				f.sub.Changed(f)
			}
		}
	}
	if moved {
		t.showVisits(nil)
		t.announceColleague()
	}
	if before.DeletedAt != v.DeletedAt || before.ErasedAt != v.ErasedAt || before.Messages == 0 && v.Messages > 0 {
		for _, f := range t.mu.follows {
			f.sub.Changed(f)
		}
	}
	if conversation.AwaitsApproval(before) != conversation.AwaitsApproval(v) {
		t.resendToCustomers()
	}
	if before.CustomerConnected != v.CustomerConnected {
		t.push(t.onlinePush(), func(f *Follow) bool { return f.agent })
	}
}

// reportMerge tells the sessions when the conversation is closed by a merge, and when it continues
// after an undo. The lock must be held.
func (t *topic) reportMerge() {
	v := t.mu.view
	merged := v.Status == conv.Status_CLOSED && (t.mu.merged || v.CloseReason == conv.CloseReason_MERGED)
	if merged == t.mu.merged {
		return
	}
	t.mu.merged = merged
	for _, f := range t.mu.follows {
		f.sub.Changed(f)
	}
}

// skipped is called when events were dropped because too many were queued. The subscription is opened again, and every follow
// reads the missing events from the log.
func (t *topic) skipped() {
	t.mu.Lock()
	t.mu.view, t.mu.pairs = nil, nil
	for _, f := range t.mu.follows {
		t.settle(f)
	}
	t.mu.Unlock()
	t.feed.open()
}

// view does nothing, because a conversation sends events and no views.
func (t *topic) view(event.Message) {}

// lost informs all sessions that follow the conversation. This topic receives nothing more, so later follows get a new topic.
func (t *topic) lost(error) {
	h := t.feed.hub
	h.mu.Lock()
	t.mu.Lock()
	follows := slices.Clone(t.mu.follows)
	if h.mu.topics[t.feed.ref.ID] == t {
		delete(h.mu.topics, t.feed.ref.ID)
		h.metrics.topics.Dec()
		t.mu.waiting.leave()
		t.watch()
	}
	t.mu.Unlock()
	h.mu.Unlock()
	for _, f := range follows {
		f.sub.Gone(f)
	}
}

func (t *topic) volatile(v actors.Volatile) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.relay(t.scope(centre.AgentReader, t.mu.view), v)
}
