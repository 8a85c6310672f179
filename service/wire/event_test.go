package wire_test

import (
	"reflect"
	"testing"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/msg/conv"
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
	for i := range kinds.Len() {
		m := &conv.Event{}
		m.ProtoReflect().Set(kinds.Get(i), m.ProtoReflect().NewField(kinds.Get(i)))
		e := wire.Event(&wire.Scope{Config: &centre.Config{}}, &event.Event{Body: m})
		if got := reflect.TypeOf(e.Body); got != bodies[e.Ev] {
			t.Errorf("%s: %s has a body of type %v, the table says %v", kinds.Get(i).Name(), e.Ev, got, bodies[e.Ev])
		}
		written[e.Ev] = true
	}
	for ev := range bodies {
		if !written[ev] {
			t.Errorf("nothing writes %s", ev)
		}
	}
}
