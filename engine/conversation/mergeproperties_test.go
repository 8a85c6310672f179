package conversation_test

import (
	"maps"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

func TestTargetInheritsLabelsAndMissingAttributes(t *testing.T) {
	order, plan, serial := numberOf("order", 2), textOf("plan", "gold"), textOf("serial", "A-7")
	for _, tt := range []struct {
		name         string
		otherContact bool
		want         []*centre.Value
	}{
		{"one contact", false, []*centre.Value{order, plan, serial}},
		{"two contacts", true, []*centre.Value{order, plan}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			config := centreConfig()
			config.Attributes = maps.Clone(attributes)
			config.Attributes[name("serial")] = &centre.Attribute{
				Key: "serial", Type: centre.AttributeType_TEXT, Subject: centre.Subject_CONVERSATION,
			}
			w, agent := &duplicates{t: t}, event.Agent(sue)
			w.add(config)
			w.add(config)
			w.do(0, agent, relabel([]id.ID{vip, refund}, nil))
			w.do(0, agent, describe(numberOf("order", 1), plan, serial))
			w.do(1, agent, relabel([]id.ID{refund}, nil))
			w.do(1, agent, describe(order))
			w.merge(0, 1)
			if tt.otherContact {
				w.pending[0].send.Body.(*conv.Command).GetAddSource().Audience.Contact = id.ID{9}.Bytes()
			}
			w.settle()
			v := w.view(1)
			equal := func(a, b *centre.Value) bool { return proto.Equal(a, b) }
			if !slices.Equal(id.ListFromBytes(v.Labels), []id.ID{refund, vip}) ||
				!slices.EqualFunc(v.Attributes, tt.want, equal) {
				t.Errorf("labels %x, attributes %v", v.Labels, v.Attributes)
			}
		})
	}
}
