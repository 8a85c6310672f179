// Package stage hosts one state machine in a test: events are encoded and decoded, rows are collected, and a machine that
// was loaded from rows can be compared with one that replayed every event. It makes and checks events with the
// code of an entity's actor.
package stage

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"maps"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// Stage is one entity with its log and rows.
type Stage struct {
	Type    entity.Type
	Self    id.Ref
	Machine entity.Machine
	Now     time.Time
	Config  *centre.Config
	Version uint32 // of the cluster
	Log     []event.Event
	Rows    map[string][]byte
	Head    []byte

	pub     uint64 // number of the last public event
	effects uint64
	ids     uint64
}

// Whole is a machine that can return all its rows: TouchAll makes Dirty return every one. Tests add it.
type Whole interface {
	entity.Machine
	TouchAll()
}

// New begins an entity at a fixed time.
func New(t entity.Type, self id.Ref, c *centre.Config) *Stage {
	return &Stage{Type: t, Self: self, Machine: t.New(), Config: c, Rows: map[string][]byte{},
		Version: entity.Version, Now: time.Date(2026, 1, 5, 9, 0, 0, 0, time.UTC)}
}

// ID makes an identifier from a small number.
func ID(n uint64) id.ID {
	var i id.ID
	binary.BigEndian.PutUint64(i[8:], n)
	return i
}

// Env is what the next decision knows.
func (s *Stage) Env() *entity.Env {
	return &entity.Env{
		Self: s.Self, Now: s.Now, Config: s.Config, ClusterVersion: s.Version, Seq: uint64(len(s.Log)), NextEffect: s.effects + 1,
		NewID:  func() id.ID { s.ids++; return ID(1<<32 + s.ids) },
		Number: func() uint64 { s.ids++; return s.ids },
		Derive: derive,
	}
}

func derive(purpose string, value []byte) id.ID {
	sum := sha256.Sum256(append([]byte(purpose), value...))
	return id.FromBytes(sum[:len(id.ID{})])
}

// Do decides an input and applies what comes of it.
func (s *Stage) Do(in entity.Input) (entity.Outcome, error) {
	env := s.Env()
	out, err := s.Machine.Decide(in, env)
	if err != nil {
		return out, err
	}
	s.effects += uint64(len(out.Effects))
	end := entity.Position{Seq: env.Seq, Pub: s.pub}
	for _, e := range Record(&s.Type, &end, in, env, out) {
		s.Log = append(s.Log, e)
		s.Machine.Evolve(&e)
	}
	s.pub = end.Pub
	if len(out.Events) > 0 {
		for _, r := range s.Machine.Dirty() {
			if r.Value == nil {
				delete(s.Rows, string(r.Rest))
			} else {
				s.Rows[string(r.Rest)] = bytes.Clone(r.Value)
			}
		}
		s.Head = bytes.Clone(s.Machine.Head())
	}
	return out, nil
}

// Record returns the events of an outcome as they are read from the log, and moves end past them.
// It panics for an event that an entity's actor would not write, such as one that is newer than
// env.ClusterVersion. Tests that host a machine without a Stage use it too.
func Record(
	t *entity.Type, end *entity.Position, in entity.Input, env *entity.Env, out entity.Outcome,
) []event.Event {
	events := make([]event.Event, len(out.Events))
	for i := range events {
		e := &events[i]
		end.Next(e, &out.Events[i], &in, env.Now)
		data, err := t.Encode(e, env.ClusterVersion)
		if err == nil {
			*e, err = event.Decode(data, t.Event)
		}
		if err != nil {
			panic(err)
		}
	}
	return events
}

// Command decides a command.
func (s *Stage) Command(by event.Author, body event.Message) (entity.Outcome, error) {
	return s.Do(entity.Input{By: by, Body: body})
}

// Wake handles the deadlines that have passed. It panics on a refusal.
func (s *Stage) Wake() entity.Outcome {
	out, err := s.Do(entity.Input{By: event.System, Wake: true})
	if err != nil {
		panic(err)
	}
	return out
}

// Advance moves the clock.
func (s *Stage) Advance(d time.Duration) { s.Now = s.Now.Add(d) }

// Load makes a machine from head and rows alone.
func (s *Stage) Load() (entity.Machine, error) {
	m := s.Type.New()
	if s.Head != nil {
		if err := m.LoadHead(s.Head); err != nil {
			return nil, err
		}
	}
	for _, k := range slices.Sorted(maps.Keys(s.Rows)) {
		if err := m.LoadRow([]byte(k), s.Rows[k], k[0] == 's'); err != nil {
			return nil, err
		}
	}
	return m, nil
}

// Replay makes a machine from all events.
func (s *Stage) Replay() entity.Machine {
	m := s.Type.New()
	for _, e := range s.Log {
		data, err := event.Encode(&e)
		if err != nil {
			panic(err)
		}
		if e, err = event.Decode(data, s.Type.Event); err != nil {
			panic(err)
		}
		m.Evolve(&e)
	}
	return m
}

// Check compares the running machine with one that was loaded from rows and one that replayed all events.
func (s *Stage) Check() error {
	loaded, err := s.Load()
	if err != nil {
		return err
	}
	replayed := s.Replay()
	want := dump(s.Machine)
	for name, m := range map[string]entity.Machine{"loaded from rows": loaded, "replayed from events": replayed} {
		if got := dump(m); got != want {
			return fmt.Errorf("%s:\n%s\nrunning:\n%s", name, got, want)
		}
		if !m.Wake().Equal(s.Machine.Wake()) {
			return fmt.Errorf("%s wakes at %s, running at %s", name, m.Wake(), s.Machine.Wake())
		}
	}
	return nil
}

// dump writes all of a state as text.
func dump(m entity.Machine) string {
	var b bytes.Buffer
	fmt.Fprintf(&b, "head %x\n", m.Head())
	if w, is := m.(Whole); is { // else all that events touched since the beginning
		w.TouchAll()
	}
	for _, r := range m.Dirty() {
		if r.Value != nil {
			fmt.Fprintf(&b, "%x %x\n", r.Rest, r.Value)
		}
	}
	return b.String()
}
