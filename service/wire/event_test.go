package wire_test

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/msg/conv"
	"parley/engine/rules"
	"parley/gateway/protocol"
	"parley/service/wire"
)

// Clients are generated from protocol.Events, so the kind and the body of each encoded event must be in that table.
func TestEventsAreInTheTable(t *testing.T) {
	bodies := map[string]reflect.Type{}
	for _, k := range protocol.Events {
		bodies[k.Ev] = reflect.TypeOf(k.Body)
	}
	kinds := (&conv.Event{}).ProtoReflect().Descriptor().Oneofs().Get(0).Fields()
	written := map[string]bool{}
	all := []*conv.Event{{Body: &conv.Event_ActionRefused{ActionRefused: &conv.ActionRefused{Code: rules.SkippedCode}}}}
	for i := range kinds.Len() {
		m := &conv.Event{}
		m.ProtoReflect().Set(kinds.Get(i), m.ProtoReflect().NewField(kinds.Get(i)))
		all = append(all, m)
	}
	for _, m := range all {
		e := wire.Event(&wire.Scope{Reader: centre.AgentReader, Config: &centre.Config{}}, &event.Event{Body: m})
		if got := reflect.TypeOf(e.Body); got != bodies[e.Ev] {
			t.Errorf("%T: %s has a body of type %v, the table says %v", m.Body, e.Ev, got, bodies[e.Ev])
		}
		written[e.Ev] = true
		p, _ := wire.Public(&wire.Scope{Config: &centre.Config{}}, &event.Event{Pub: 1, Body: m})
		if got, want := reflect.TypeOf(p.Body), reflect.TypeOf(protocol.PublicEvents[p.Ev]); got != want {
			t.Errorf("%T: %s has a body of type %v for customers, the table says %v", m.Body, p.Ev, got, want)
		}
		if protocol.PublicEvents[e.Ev] != nil && p.Ev != e.Ev {
			t.Errorf("customers get %s as %s, but the table lists it", e.Ev, p.Ev)
		}
	}
	for ev := range bodies {
		if !written[ev] {
			t.Errorf("nothing writes %s", ev)
		}
	}
}

func TestADeletedEmailKeepsItsQuoteAndRecipientsFromAgents(t *testing.T) {
	e := &event.Event{Seq: 2, Body: &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{
		Text: "secret", Quoted: "secret", OriginalText: "secret", People: &conv.MailPeople{
			From: "ben@example.org", InCopy: true, To: []string{"secret"}, Cc: []string{"secret"}, ReplyTo: "secret",
		},
	}}}}
	for supervisor, want := range map[bool]int{false: 0, true: 6} {
		got, _ := json.Marshal(wire.Event(&wire.Scope{Reader: centre.AgentReader, Config: &centre.Config{}, View: &conv.View{Deleted: []uint64{2}}, Original: supervisor}, e).Body)
		if strings.Count(string(got), "secret") != want || !strings.Contains(string(got), "ben@") {
			t.Errorf("supervisor = %v: %s", supervisor, got)
		}
	}
}
