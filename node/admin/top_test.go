package admin

import (
	"context"
	"fmt"
	"reflect"
	"testing"

	"parley/cluster/link"
	"parley/cluster/member"
)

func TestGatherTop(t *testing.T) {
	node := func(name string, alive bool) member.Member {
		return member.Member{Name: name, State: member.Serving, Alive: alive}
	}
	replaced := node("replaced", false)
	replaced.Replaced = true
	nodes := []member.Member{
		node("a", true), node("b", true), node("old", true), node("hung", true), node("down", false), replaced,
	}
	got := gatherTop(nodes, 2, func(m member.Member) (Top, error) {
		switch m.Name {
		case "a":
			return Top{Busiest: []ActorLoad{{Rate: 5}, {Rate: 1}}, Delayed: []ActorLoad{{WaitSeconds: 1}}}, nil
		case "b":
			return Top{Busiest: []ActorLoad{{Rate: 9}}, Delayed: []ActorLoad{{WaitSeconds: 2}}}, nil
		case "old":
			return Top{}, fmt.Errorf("%w: member: unknown request: entity-top", link.ErrRemote) // as 0.5.0 answers
		}
		return Top{}, context.DeadlineExceeded
	})
	want := Top{
		Busiest: []ActorLoad{{Node: "b", Rate: 9}, {Node: "a", Rate: 5}},
		Delayed: []ActorLoad{{Node: "b", WaitSeconds: 2}, {Node: "a", WaitSeconds: 1}},
		Missing: []MissingNode{{"down", reasonGone}, {"hung", reasonSilent}, {"old", reasonOlder}},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
