package actors

import (
	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
)

// Pushes exchanges events with the nodes that lead other shards. It is implemented by pushes.Pushes. No method blocks.
type Pushes interface {
	// Subscribe follows an entity that any node may lead. Lost is called only if the subscription has ended permanently: after a
	// change of the leader or an interrupted link, the missing events are read from the log.
	Subscribe(target id.Ref, sink Sink) (cancel func())
	// Follow is like Subscribe for a follower that has its own state and continues from a cursor.
	Follow(target id.Ref, after uint64, to Listener) Following
	// Volatile, Mark and Beat send to the leader of the shard on another node. If there is no leader, the information is lost, which
	// is acceptable because newer information follows.
	Volatile(conv id.ID, v Volatile)
	Mark(conv id.ID, v Volatile)
	Beat(shard uint16, live []SessionPair)
	// Lead reports that this node has started to lead a shard. Term 0 means that it has stopped.
	Lead(shard uint16, term uint64)
}

// Following is a subscription that continues from a cursor.
type Following interface {
	Cancel()
	// Renew requests the current position of the entity from the leader. The answer is the same as for a new subscription.
	Renew()
}

// Listener follows an entity from a cursor, which is the seq of the last event that it has received. The methods are called in
// order on a publisher's goroutine, so they must not block. They must not change their arguments.
type Listener interface {
	// Opened delivers the committed view and its seq. It is called at the beginning, and again if there are too many events after the
	// cursor.
	Opened(term, seq uint64, view event.Message)
	// Resumed continues from the cursor with all events up to seq. view is nil for kinds of entities that have only events.
	Resumed(term, seq uint64, behind EventBatch, view event.Message)
	// Events delivers the events after seq, each of them once and without gaps.
	Events(EventBatch)
	View(view event.Message)
	Volatile(v Volatile)
	// Lost has the same meaning as in Sink. It is the last call.
	Lost(err error)
}

// SinkListener passes the calls of a Listener to a Sink and decodes the events. Fail is called if they cannot be decoded.
type SinkListener struct {
	Sink Sink
	Fail func(error)
}

var _ Listener = (*SinkListener)(nil)

// Opened implements Listener.
func (l *SinkListener) Opened(_, _ uint64, view event.Message) { l.Sink.Opened(view) }

// Resumed implements Listener.
func (l *SinkListener) Resumed(_, _ uint64, behind EventBatch, view event.Message) {
	l.Events(behind)
	if view != nil {
		l.Sink.View(view)
	}
}

// Events implements Listener.
func (l *SinkListener) Events(b EventBatch) {
	list, err := b.Decoded()
	switch {
	case err != nil:
		l.Fail(ErrInternal)
	case len(list) > 0:
		l.Sink.Events(list)
	}
}

// View implements Listener.
func (l *SinkListener) View(view event.Message) { l.Sink.View(view) }

// Volatile implements Listener.
func (l *SinkListener) Volatile(v Volatile) { l.Sink.Volatile(v) }

// Lost implements Listener.
func (l *SinkListener) Lost(err error) { l.Sink.Lost(err) }

// EventBatch contains consecutive events of one entity as stored in the log. They are decoded once, on first use.
type EventBatch struct {
	raw  []journal.Event
	from int
	in   *decoding
}

type decoding struct {
	body func() event.Message
	done bool
	list []event.Event
	err  error
}

func NewEventBatch(raw []journal.Event, body func() event.Message) EventBatch {
	return EventBatch{raw: raw, in: &decoding{body: body}}
}

// EventsOf returns the events of an applied batch.
func EventsOf(b *journal.Batch, body func() event.Message) EventBatch {
	return EventBatch{raw: b.Events, in: &decoding{body: body, done: b.Decoded != nil, list: b.Decoded}}
}

// DecodeEventBatch returns a batch of encoded events that were received from another node. Errors: event.ErrBroken.
func DecodeEventBatch(data [][]byte, body func() event.Message) (EventBatch, error) {
	raw := make([]journal.Event, len(data))
	for i, d := range data {
		raw[i] = journal.Event{Data: d}
	}
	list, err := DecodeEvents(raw, body)
	if err != nil {
		return EventBatch{}, err
	}
	for i := range list {
		raw[i].Seq, raw[i].Pub = list[i].Seq, list[i].Pub
	}
	return EventBatch{raw: raw, in: &decoding{body: body, done: true, list: list}}, nil
}

// Raw returns the events as stored in the log.
func (t EventBatch) Raw() []journal.Event { return t.raw[t.from:] }

// Decoded returns the decoded events. Errors: event.ErrBroken.
func (t EventBatch) Decoded() ([]event.Event, error) {
	if t.in == nil {
		return nil, nil
	}
	d := t.in
	if !d.done {
		d.done = true
		d.list, d.err = DecodeEvents(t.raw, d.body)
	}
	if d.err != nil {
		return nil, d.err
	}
	return d.list[t.from:], nil
}

// Err returns the error that occurred during decoding, or nil if Decoded was not called yet.
func (t EventBatch) Err() error { return t.in.err }

// Last returns the seq of the last event, or 0 for an empty batch.
func (t EventBatch) Last() uint64 {
	if len(t.raw) == t.from {
		return 0
	}
	return t.raw[len(t.raw)-1].Seq
}

// First returns the seq of the first event, or 0 for an empty batch.
func (t EventBatch) First() uint64 {
	if len(t.raw) == t.from {
		return 0
	}
	return t.raw[t.from].Seq
}

// After returns the events after the given seq.
func (t EventBatch) After(seq uint64) EventBatch {
	for t.from < len(t.raw) && t.raw[t.from].Seq <= seq {
		t.from++
	}
	return t
}

func DecodeEvents(raw []journal.Event, body func() event.Message) ([]event.Event, error) {
	list := make([]event.Event, 0, len(raw))
	for _, r := range raw {
		e, err := event.Decode(r.Data, body)
		if err != nil {
			return nil, err
		}
		list = append(list, e)
	}
	return list, nil
}
