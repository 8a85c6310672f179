package history_test

import (
	"crypto/sha256"
	"testing"
	"time"

	"parley/demo"
	"parley/demo/history"
	"parley/engine/agent"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/report"
)

func derive(purpose string, value []byte) id.ID {
	sum := sha256.Sum256(append([]byte(purpose), value...))
	return id.FromBytes(sum[:16])
}

// The history looks like that of a real centre, and leaves no work behind, at whatever time the demo starts.
func TestHistory(t *testing.T) {
	for _, start := range []string{"2027-01-04T10:40:00Z", "2027-01-09T00:05:00Z", "2025-06-11T19:17:31.5+02:00"} {
		t.Run(start, func(t *testing.T) {
			until, _ := time.Parse(time.RFC3339, start)
			h, err := history.Make(history.Options{Until: until, Shards: 10, Derive: derive})
			if err != nil {
				t.Fatal(err)
			}
			counts, agents := map[report.Kind]int{}, 0
			for _, l := range h.Logs {
				if last := l.Events[len(l.Events)-1].At; last.After(until) {
					t.Fatalf("%v has an event at %v", l.Ref, last)
				}
				switch l.Ref.Kind {
				case id.Agent:
					agents++
					m := agent.New()
					for i := range l.Events {
						m.Evolve(&l.Events[i])
					}
					if v := m.View(l.Ref.ID, demo.HistoryConfig()); v.Presence != agt.Presence_OFFLINE || v.Workload != 0 {
						t.Errorf("an agent is %v with %d conversations", v.Presence, v.Workload)
					}
				case id.Conversation:
					p := &report.Progress{}
					for i := range l.Events {
						measured, _ := p.Apply(&l.Events[i])
						for _, m := range measured {
							counts[m.Kind]++
						}
					}
				}
			}
			t.Log(counts)
			started, abandoned := counts[report.Kind_STARTED], counts[report.Kind_ABANDONED]
			if agents != 8 || started < 3000 || counts[report.Kind_ENDED]+abandoned != started || counts[report.Kind_RATED] < started/4 {
				t.Errorf("%d agents, and %v", agents, counts)
			}
			if abandoned < started/50 || abandoned > started/8 {
				t.Errorf("%d of %d customers have left", abandoned, started)
			}
		})
	}
}
