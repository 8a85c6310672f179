package shardactor

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"parley/actors"
	"parley/cluster/journal"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// lastEvents is the number of events in an EntityStatus.
const lastEvents = 10

// Status combines the actor's knowledge of an entity with the contents of the log. Errors: ErrNotHere, ErrInternal,
// entity.ErrUnknownEntity.
func (l *Shard) Status(r id.Ref, done func(actors.EntityStatus, error)) {
	l.ask(func(s *shardActor) {
		t := actors.EntityStatus{Entity: r.String(), Kind: r.Kind.String(), Shard: l.Shard, Term: l.Term}
		_, t.Awake = s.children[r]
		t.Effects = s.outbox.pending(r)
		l.host.Loaders.Do(func() {
			err := l.stored(r, &t)
			done(t, err)
		})
	}, func(err error) { done(actors.EntityStatus{}, err) })
}

func (l *Shard) stored(r id.Ref, t *actors.EntityStatus) error {
	h := l.host
	loaded, err := l.loadRows(r)
	if err != nil {
		return actors.ErrInternal
	}
	if loaded.Version == 0 && len(loaded.Rows) == 0 && len(loaded.Effects) == 0 {
		return entity.ErrUnknownEntity
	}
	t.Version, t.Wake, t.Rows, t.Keys = loaded.Version, loaded.Wake, len(loaded.Rows), len(loaded.Keys)
	for _, e := range loaded.Effects {
		send, err := h.decodeEffect(e.Data)
		i := slices.IndexFunc(t.Effects, func(p actors.PendingEffect) bool { return p.Seq == e.Seq })
		if i < 0 { // on its way to the outbox, outside of its window, or merged into an earlier one
			i, t.Effects = len(t.Effects), append(t.Effects, actors.PendingEffect{Seq: e.Seq, Target: send.Target.String(), State: "waiting"})
		}
		if err == nil {
			body, _ := send.Body.MarshalVT()
			t.Effects[i].Kind = kindNames(send.Body)(event.KindOf(body))
		}
	}
	if b, barred := h.Quarantine.Why(r); barred {
		t.Quarantine = &b
	}
	t.Closed = h.Unsupported.Why(r)
	raw, err := h.ShardJournal.EventsBefore(l.Shard, r, 0, lastEvents)
	if err != nil {
		return actors.ErrInternal
	}
	names := kindNames(h.Types[r.Kind].Event())
	for _, e := range raw {
		t.Events = append(t.Events, happened(e, names))
	}
	return nil
}

// happened decodes only the envelope of an event, which is possible even if the body cannot be decoded.
func happened(e journal.Event, names func(uint32) string) actors.EventSummary {
	h := actors.EventSummary{Seq: e.Seq, Pub: e.Pub, Kind: "unreadable"}
	var env event.Envelope
	if env.UnmarshalVT(e.Data) != nil {
		return h
	}
	h.At, h.Kind, h.Erased = time.UnixMilli(env.At).UTC(), names(env.Kind), env.Erased
	if env.Actor != nil {
		h.By = env.Actor.Kind.String()
	}
	return h
}

// kindNames returns a function that returns the names of the fields of a oneof message. The name of an unknown field is its
// number.
func kindNames(m event.Message) func(uint32) string {
	p, tells := m.(proto.Message)
	return func(kind uint32) string {
		if tells && kind > 0 {
			if f := p.ProtoReflect().Descriptor().Fields().ByNumber(protoreflect.FieldNumber(kind)); f != nil {
				return string(f.Name())
			}
		}
		return fmt.Sprintf("kind %d", kind)
	}
}

// pending returns the unfinished effects of an entity. It does not read their bodies, which a running handler may change.
func (o *outbox) pending(r id.Ref) (all []actors.PendingEffect) {
	for ref, x := range o.effects {
		if ref.Entity != r {
			continue
		}
		p := actors.PendingEffect{Seq: ref.Seq, Target: x.send.Target.String(), Tries: x.tries, State: "sent", Why: x.why}
		switch {
		case x.parked:
			p.State = "parked"
		case x.answered:
			p.State = "answered"
		case len(o.lanes[x.lane]) > 0 && o.lanes[x.lane][0] != x:
			p.State = "waiting"
		}
		all = append(all, p)
	}
	for _, q := range o.packed {
		if p := q.bySource[r]; p != nil {
			state := "sent"
			for _, x := range q.unpack(p) {
				all = append(all, actors.PendingEffect{Seq: x.ref.Seq, Target: q.target.String(), Tries: x.tries, State: state, Why: x.why})
				state = "waiting"
			}
		}
	}
	slices.SortFunc(all, func(a, b actors.PendingEffect) int { return cmp.Compare(a.Seq, b.Seq) })
	return all
}
