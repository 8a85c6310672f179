package core_test

import (
	"testing"
	"testing/synctest"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/index/list"
)

func TestTheListKnowsWhoHasAnOpenConversation(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := gatewaytest.Start(t, gatewaytest.Options{Lists: true})
		talking, former, visitor := id.ID{15: 1}, id.ID{15: 2}, id.ID{15: 3}
		n.Begin(talking, "Tia", "Hello")
		ended := n.Begin(former, "Fay", "Hello")
		n.Converse(event.Customer(former), ended, &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
		n.Feed.CatchUp(t.Context(), list.Name)
		synctest.Wait()
		for contact, want := range map[id.ID]bool{talking: true, former: false, visitor: false} {
			if got := n.ListsOpen(contact); got != want {
				t.Errorf("ListsOpen(%s) = %v, want %v", contact, got, want)
			}
		}
	})
}
