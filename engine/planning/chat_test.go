package planning_test

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"parley/engine/audit"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/planning"
	"parley/engine/simulation"
	"parley/internal/seedtest"
)

// One agent has two customers. The period ends after a minute, when its logs are read, and the second one still waits.
func TestCustomersStillWaitAtTheEndOfAPeriodThatEndsNow(t *testing.T) {
	const second = time.Second
	for name, arrivals := range map[string][]simulation.Arrival{
		"for a busy agent":  {{Handle: time.Hour}, {At: 50 * second}},
		"for an open offer": {{Handle: second}, {At: 50 * second, AcceptAfter: 15 * second}},
	} {
		sc := simulation.Uniform(1, 1, 1)
		sc.Config.Inboxes[sc.Inbox].Queue = sales.Bytes()
		logs := make([][]event.Event, len(arrivals))
		for n := range arrivals {
			arrivals[n].Queue = sales
			arrivals[n].Observe = func(e *event.Event) { logs[n] = append(logs[n], *e) }
		}
		sc.Begin, sc.Until, sc.Cut, sc.Arrivals = since, time.Minute, true, slices.Values(arrivals)
		if _, err := simulation.Run(sc); err != nil {
			t.Fatal(err)
		}
		p := &planning.Period{Since: since, Until: since.Add(sc.Until), States: map[id.ID][]*audit.State{
			simulation.ID(1): {{At: since.UnixMilli(), Presence: agt.Presence_ACCEPTING}}}}
		for _, log := range logs {
			p.Chats = append(p.Chats, planning.Record(log, all, p.Until, p.Until))
		}
		p.Prepare(rand.New(rand.NewPCG(seedtest.First(), 0)))
		if f := replay(t, p, sc.Config).Total; f.Answered != 1 || f.Waiting != 1 {
			t.Errorf("%s: %v", name, describe(f))
		}
	}
}
