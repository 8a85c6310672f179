package session

import (
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"parley/actors/centretest"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/service/wire"
)

// An agent whose account stays the same is checked whenever permissions differ, and refreshed for the push me exactly if that differs.
func TestChangesOfOtherObjectsReachTheAgentsWhomTheyConcern(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		old := centretest.Centre(t)
		draw := func(ids []id.ID) []byte { return centretest.OneOf(t, ids[:len(ids)-1]...).Bytes() }
		for range 40 {
			now := centretest.Change(t, old)
			x := compareConfigs(old, now, centre.Diff(old, now))
			c := &conv.View{Inbox: centretest.Inbox.Bytes(), Queue: draw(centretest.Queues), LastAgent: draw(centretest.Agents),
				Status: centretest.OneOf(t, conv.Status_RESOLVED, conv.Status_OPEN)}
			v := &agt.View{By: draw(centretest.Agents), Mentions: []*agt.Mention{{By: draw(centretest.Agents)}}}
			for _, a := range centretest.Agents {
				if old.Agent(a) != now.Agent(a) {
					continue
				}
				if !x.access && conversation.SeenBy(c, old, a) != conversation.SeenBy(c, now, a) {
					t.Fatalf("the access of %v is not checked", a)
				}
				v.Id = a.Bytes()
				if got := x.me && x.changesMe(v); got == reflect.DeepEqual(wire.Me(v, old), wire.Me(v, now)) {
					t.Fatalf("%v is refreshed: %v", a, got)
				}
			}
			old = now
		}
	})
}
