package entityactor

import (
	"encoding/binary"
	"fmt"
	"runtime/debug"
	"slices"
	"time"

	"parley/actors"
	"parley/cluster/journal"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/webhook"
)

// flight returns a new batch that is based on the current state.
func (e *entityActor) flight() *flight {
	return &flight{batch: &journal.Batch{Shard: e.lease.Shard, Entity: e.ref, Epoch: e.lease.Term, Version: e.log.seq}}
}

// write applies an outcome to the state and adds everything that results from it to the flight. After a panic the state is
// incomplete: it is read again, and the call is refused.
func (e *entityActor) write(c *Call, out entity.Outcome, f *flight, env *entity.Env) (ok bool) {
	defer func() {
		if r := recover(); r != nil {
			e.discardState(c, fmt.Errorf("panic: %v\n%s", r, debug.Stack()))
			e.panicked(c)
			ok = false
		}
	}()
	b, events := f.batch, make([]event.Event, len(out.Events))
	b.Essential, f.config = essential(&c.Input), env.Config
	for i := range events {
		if err := e.event(c, &out.Events[i], &events[i], b, env); err != nil {
			e.discardState(c, err)
			return false
		}
	}
	switch e.ref.Kind {
	case id.Conversation, id.Agent, id.Queue, id.Contact: // other kinds may change messages that their state shares with an event
		b.Decoded = events
	}
	if deliveries := webhook.Effects(e.lease.host.Node.Config(), events); deliveries != nil && !e.hiddenFromPrograms() {
		out.Effects = slices.Concat(out.Effects, deliveries)
	}
	for i := range out.Effects {
		if err := e.effect(&out.Effects[i], b); err != nil {
			e.discardState(c, err)
			return false
		}
	}
	e.rows(b)
	e.updateDormant()
	if a, ok := e.machine.(candidateSource); ok && e.kind().Routing == entity.ServesQueue && len(events) > 0 {
		f.candidate = new(a.Candidate(e.ref.ID, e.lease.host.Node.Config()))
	}
	return true
}

// hiddenFromPrograms reports whether the entity belongs to a load test whose events no webhook gets.
func (e *entityActor) hiddenFromPrograms() bool {
	c, hasInbox := e.machine.(interface{ Inbox() id.ID })
	return e.ref.ID.HiddenFromPrograms() || hasInbox && c.Inbox().HiddenFromPrograms()
}

// discardState discards a state to which only a part of a decision was applied.
func (e *entityActor) discardState(c *Call, err error) {
	e.lease.host.Log.Error("an entity's state was discarded", "kind", e.ref.Kind, "entity", e.ref, "err", err)
	c.Fail(actors.ErrInternal)
	e.broken = true
	e.afterFlight()
}

// event sets ev to the next event of the entity, applies it, and adds it to the batch.
func (e *entityActor) event(c *Call, n *entity.New, ev *event.Event, b *journal.Batch, env *entity.Env) error {
	end := entity.Position{Seq: e.log.seq, Pub: e.log.pub}
	end.Next(ev, n, &c.Input, env.Now)
	data, err := e.kind().Encode(ev, env.ClusterVersion)
	if err != nil {
		return err
	}
	e.machine.Evolve(ev)
	e.log.seq, e.log.pub = end.Seq, end.Pub
	e.log.at, e.log.newest = env.Now.UnixMilli(), max(e.log.newest, ev.Version)
	e.grown += int32(len(data))
	if x, ok := n.Body.(textEraser); ok && x.ErasesText() {
		e.grown = headBytes // the last head row contains the text
	}
	b.Events = append(b.Events, journal.Event{Seq: ev.Seq, Pub: ev.Pub, Data: data})
	b.Files = append(b.Files, fileMarks(n.Body)...)
	return nil
}

func (e *entityActor) effect(s *entity.Send, b *journal.Batch) error {
	body, err := s.Body.MarshalVT()
	if err != nil {
		return fmt.Errorf("effect on %s: %w", s.Target, err)
	}
	data, err := (&entity.Effect{Kind: uint32(s.Target.Kind), Id: s.Target.ID[:], Subject: s.Subject.Bytes(), Body: body}).MarshalVT()
	if err != nil {
		return fmt.Errorf("effect on %s: %w", s.Target, err)
	}
	e.log.effect++
	b.Effects = append(b.Effects, journal.Effect{Seq: e.log.effect, Data: data})
	return nil
}

// rows adds the rows that the events have changed, a head row if one is due, and the wake-up.
func (e *entityActor) rows(b *journal.Batch) {
	changedRows(e.machine, b)
	e.loose = false
	every := max(1, e.kind().HeadEvery)
	if len(b.Events) > 0 && (e.log.seq-e.headSeq >= uint64(every) || e.grown >= headBytes) {
		b.Rows = append(b.Rows, journal.Row{Sub: journal.SubRows, Value: encodeHead(e.log, e.machine.Head())})
		e.headSeq, e.grown = e.log.seq, 0
	}
	if due := e.machine.Wake(); millis(due) != e.wake {
		b.Wake = journal.Wake{Set: true, Due: due}
		e.wake = millis(due)
	}
}

// changedRows adds the rows that the events of a batch have changed, without the head row.
func changedRows(m entity.Machine, b *journal.Batch) {
	for _, r := range m.Dirty() {
		row := journal.Row{Sub: journal.SubRows, Rest: r.Rest, Value: r.Value, Delete: r.Value == nil}
		if r.Session {
			row.Sub = journal.SubSessions
		}
		b.Rows = append(b.Rows, row)
	}
	numbered(m, b)
}

// millis returns a deadline in Unix milliseconds, 0 = none. Idle entities store it in this form.
func millis(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.UnixMilli()
}

// The first byte of a head row. In the first format it is followed by the seq, public number and time of the last event that the
// row covers, and then by the state machine's own data. The second format also contains, before that data, the cluster version of
// the newest kind of these events, because an older build must not continue from such a state. Rows without such events use the
// first format.
const (
	headFormat       = 1
	headFormatNewest = 2
)

func encodeHead(p position, head []byte) []byte {
	out := make([]byte, 0, len(head)+24)
	format := byte(headFormat)
	if p.newest > 1 {
		format = headFormatNewest
	}
	out = append(out, format)
	out = binary.AppendUvarint(out, p.seq)
	out = binary.AppendUvarint(out, p.pub)
	out = binary.AppendUvarint(out, uint64(p.at))
	if format == headFormatNewest {
		out = binary.AppendUvarint(out, uint64(p.newest))
	}
	return append(out, head...)
}

func decodeHead(data []byte) (p position, head []byte, err error) {
	if len(data) == 0 || data[0] == 0 {
		return p, nil, fmt.Errorf("head row of an unknown format: %w", event.ErrBroken)
	}
	format := data[0]
	if format > headFormatNewest {
		return p, nil, &unsupportedError{what: fmt.Sprintf("a head row of format %d", format)}
	}
	data = data[1:]
	var v [4]uint64
	v[3] = 1
	for i := range int(format) + 2 {
		u, n := binary.Uvarint(data)
		if n <= 0 {
			return p, nil, fmt.Errorf("head row: %w", event.ErrBroken)
		}
		v[i], data = u, data[n:]
	}
	return position{seq: v[0], pub: v[1], at: int64(v[2]), newest: uint32(v[3])}, data, nil
}
