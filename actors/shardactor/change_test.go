package shardactor

import (
	"maps"
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"parley/actors/centretest"
	"parley/engine/agent"
	"parley/engine/centre"
	"parley/engine/event"
)

func TestAChangeNamesEachAgentWhoseStateDiffers(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		old, m := centretest.Centre(t), agent.New()
		for range 20 {
			now := centretest.Change(t, old)
			x := Compare(old, now)
			for a := range now.Agents {
				same := reflect.DeepEqual(m.Candidate(a, old), m.Candidate(a, now)) && reflect.DeepEqual(m.View(a, old), m.View(a, now))
				if !same && !slices.Contains(x.agents, a) {
					t.Fatalf("%v is missing in %v", a, x.agents)
				}
			}
			old = now
		}
	})
}

func TestNamesOfQueuesAndOfTheCentreConcernNoAgent(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		old, q := centretest.Centre(t), centretest.Queues[0]
		now := &centre.Config{Agents: old.Agents, Roles: old.Roles, Queues: maps.Clone(old.Queues), Settings: event.Clone(old.Settings)}
		now.Queues[q] = event.Clone(old.Queues[q])
		now.Queues[q].Name, now.Settings.Name = "Returns", "Shop"
		if x := Compare(old, now.IndexAfter(old)); x.agents != nil {
			t.Fatal(x.agents)
		}
	})
}
