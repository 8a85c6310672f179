package demo_test

import (
	"errors"
	"testing"
	"time"

	"parley/actors"
	"parley/demo"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

// fakeCentre is a centre with one queue and one agent whose events the test sends.
type fakeCentre struct {
	config *centre.Config
	sinks  map[id.Ref]actors.Sink
	left   int
}

func ref(kind id.Kind, n byte) id.Ref { return id.Ref{Kind: kind, ID: id.ID{15: n}} }

func newPlace() *fakeCentre {
	return &fakeCentre{
		config: &centre.Config{Queues: map[id.ID]*centre.Queue{{15: 1}: {}}, Agents: map[id.ID]*centre.Agent{{15: 2}: {}}},
		sinks:  map[id.Ref]actors.Sink{},
	}
}

func (p *fakeCentre) Config() *centre.Config { return p.config }

func (p *fakeCentre) Subscribe(r id.Ref, s actors.Sink) func() {
	p.sinks[r] = s
	return func() { p.left++; delete(p.sinks, r) }
}

// waits adds a conversation to the queue and shows it to its followers.
func (p *fakeCentre) waits(t *testing.T, n byte, email string, at time.Time) actors.Sink {
	t.Helper()
	c := ref(id.Conversation, n)
	p.sinks[ref(id.Queue, 1)].View(&que.Digest{First: []*que.Entry{{Conversation: c.ID.Bytes()}}})
	s := p.sinks[c]
	if s == nil {
		t.Fatal("nobody looks into a conversation that waits")
	}
	s.Opened(&conv.View{Email: email, QueuedAt: at.UnixMilli(), Messages: 1, LastByCustomer: true})
	return s
}

func happened(at time.Time, by event.Author, e *conv.Event) []event.Event {
	return []event.Event{{At: at, By: by, Body: e}}
}

func posted(note bool) *conv.Event {
	return &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "x", Note: note}}}
}

// Each step is completed by its own event, and by no other.
func TestTour(t *testing.T) {
	began := time.Date(2026, 1, 5, 9, 0, 0, 0, time.UTC)
	agent := event.Agent(id.ID{15: 2})
	ended := func(why conv.OfferEnd) *conv.Event {
		return &conv.Event{Body: &conv.Event_OfferEnded{OfferEnded: &conv.OfferEnded{Why: why}}}
	}
	for _, tc := range []struct {
		name  string
		email string
		by    event.Author
		does  *conv.Event
		want  demo.Steps
	}{
		{"a person writes", "anna@posteo.example", event.Author{}, nil, demo.Steps{Wrote: true}},
		{"a simulated customer writes", "visitor1@nordlicht.example", event.Author{}, nil, demo.Steps{}},
		{"the customer again is no answer", "", event.Customer(id.ID{15: 9}), posted(false), demo.Steps{Wrote: true}},
		{"an answer", "", agent, posted(false), demo.Steps{Wrote: true, Answered: true}},
		{"a simulated answer", "visitor1@nordlicht.example", event.Agent(demo.Colleagues[0].ID), posted(false), demo.Steps{}},
		{"a note is no answer", "", agent, posted(true), demo.Steps{Wrote: true, Noted: true}},
		{"assigned", "", agent, &conv.Event{Body: &conv.Event_Assigned{Assigned: &conv.Assigned{}}}, demo.Steps{Wrote: true, WaitedMS: 9000}},
		{"a decline is no lapse", "", event.System, ended(conv.OfferEnd_DECLINED), demo.Steps{Wrote: true}},
		{"a lapse", "visitor1@nordlicht.example", event.System, ended(conv.OfferEnd_LAPSED), demo.Steps{Lapsed: true}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			p := newPlace()
			tour := demo.NewTour(p, false)
			s := p.waits(t, 3, tc.email, began)
			if tc.does != nil {
				s.Events(happened(began.Add(9*time.Second), tc.by, tc.does))
			}
			if got := tour.Steps(); got != tc.want {
				t.Fatalf("got %+v, want %+v", got, tc.want)
			}
		})
	}
}

// The tour also follows a conversation that was assigned without waiting. It stops following conversations that have ended,
// and all of them at the end.
func TestTourFollowsAndLeaves(t *testing.T) {
	p := newPlace()
	tour := demo.NewTour(p, true)
	c := ref(id.Conversation, 4)
	p.sinks[ref(id.Agent, 2)].View(&agt.View{Reservations: []*agt.Reservation{{Conversation: c.ID.Bytes()}}})
	s := p.sinks[c]
	s.Opened(&conv.View{Agent: id.ID{15: 2}.Bytes(), Messages: 2})
	if got := tour.Steps(); got != (demo.Steps{Wrote: true, Answered: true, Resumed: true}) {
		t.Fatalf("got %+v", got)
	}
	s.Events(happened(time.Time{}, event.System, &conv.Event{Body: &conv.Event_Closed{Closed: &conv.Closed{}}}))
	if p.sinks[c] != nil {
		t.Fatal("a closed conversation is still followed")
	}
	for n := byte(10); n < 200; n++ {
		p.sinks[ref(id.Queue, 1)].View(&que.Digest{First: []*que.Entry{{Conversation: ref(id.Conversation, n).ID.Bytes()}}})
	}
	if len(p.sinks) != 2+64 {
		t.Fatalf("follows %d", len(p.sinks))
	}
	p.sinks[ref(id.Conversation, 10)].Lost(errors.New("moved"))
	if len(p.sinks) != 2+63 {
		t.Fatalf("follows %d", len(p.sinks))
	}
	tour.Close()
	if len(p.sinks) != 0 {
		t.Fatalf("%d are still told", len(p.sinks))
	}
}
