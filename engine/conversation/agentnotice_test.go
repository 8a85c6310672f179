package conversation_test

import (
	"slices"
	"testing"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

func TestF78NoticesEndWithTheirConversation(t *testing.T) {
	merge := func(k *talk) { k.takesSource(&conv.MergeSource{Number: 8}) }
	ask := func(k *talk) { k.do(event.Agent(sue), askCarrier("Where is it?")) }
	resolve := &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}}
	for _, tc := range []struct {
		name   string
		before func(*talk)
		last   *conv.Command
		want   []id.ID
	}{
		{"no notice", func(*talk) {}, resolve, nil},
		{"a merge", merge, resolve, []id.ID{ana}},
		{"a side conversation", ask, resolve, []id.ID{ana, sue}},
		{"the conversation goes on", merge, say("Hello"), nil},
	} {
		t.Run(tc.name, func(t *testing.T) {
			k := opened(t, centre.Style_MESSAGING)
			k.cfg.Mailboxes = sending
			tc.before(k)
			k.do(event.Agent(ana), tc.last)
			var told []id.ID
			for _, effect := range k.last {
				if c, _ := effect.Body.(*agt.Command); c.GetEndNotice() != nil {
					told = append(told, effect.Target.ID)
				}
			}
			if !slices.Equal(told, tc.want) {
				t.Errorf("the notices of %v end, want %v", told, tc.want)
			}
		})
	}
}
