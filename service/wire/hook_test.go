package wire_test

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/service/wire"
)

// Each event that has a type is described with the data that it has, and each described type occurs.
func TestHooksAreDescribed(t *testing.T) {
	seen := map[string]bool{}
	for _, source := range []struct{ empty, view event.Message }{{&conv.Event{}, &conv.View{}}, {&ctc.Event{}, &ctc.View{}}, {&agt.Event{}, nil}} {
		empty := source.empty.(proto.Message).ProtoReflect()
		for fields, i := empty.Descriptor().Fields(), 0; i < fields.Len(); i++ {
			body := empty.New()
			switch b := body.Mutable(fields.Get(i)).Message().Interface().(type) {
			case *conv.TargetsSet:
				b.Results = []*conv.Clock{{Target: conv.Target_FIRST_REPLY, Result: conv.Result_MISSED}}
			case *conv.Queued:
				b.Overflow = &conv.Overflow{When: "closed"}
			case *conv.UnreadChecked:
				b.Unread = true
			case *ctc.Follow: // contact.merged follows from the event joined
				b.Asked = true
			}
			h := wire.Hook(id.Ref{}, &event.Event{Seq: 1, Body: body.Interface().(event.Message)}, source.view, &centre.Config{})
			if h == nil {
				continue
			}
			seen[h.Type] = true
			at := slices.IndexFunc(protocol.Hooks, func(d protocol.HookType) bool { return d.Type == h.Type })
			if data, err := json.Marshal(h); at < 0 || shape(protocol.Hooks[at].Data) != shape(h.Data) || err != nil {
				t.Errorf("%s is not described as %s: %s, %v", h.Type, shape(h.Data), data, err)
			}
		}
	}
	for _, d := range protocol.Hooks {
		if !seen[d.Type] {
			t.Errorf("no event has the type %s", d.Type)
		}
		data, ok := d.Data.(protocol.ConvData)
		if !ok {
			continue
		}
		for _, f := range reflect.VisibleFields(reflect.TypeOf(data.Body)) {
			if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); slices.Contains([]string{"conv", "seq", "actor", "row"}, name) {
				t.Errorf("the body of %s has the field %s, which all events have", d.Type, name)
			}
		}
	}
}

func shape(data any) reflect.Type {
	if d, ok := data.(protocol.ConvData); ok {
		data = d.Body
	}
	return reflect.TypeOf(data)
}
