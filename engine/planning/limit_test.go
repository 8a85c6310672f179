package planning_test

import (
	"testing"
	"time"

	"parley/internal/callcentretest"
)

// One agent has 100 calls of 100 seconds, and works for 15 seconds after each. Some contain a second call.
func TestRareOverlapsAreNoise(t *testing.T) {
	for _, test := range []struct {
		name      string
		overlaps  int
		wait      int64 // of each caller, in seconds
		limit     int
		afterWork time.Duration // mean; 0 = not checked
	}{
		{"none", 0, 60, 1, 15 * time.Second},
		{"a few, while other callers waited", 6, 60, 1, 15 * time.Second},
		{"many", 20, 60, 2, 0},
		{"a few in a quiet centre", 6, 0, 2, 0},
		{"one in a quiet centre", 1, 0, 1, 0},
	} {
		t.Run(test.name, func(t *testing.T) {
			var log []callcentretest.Call
			for n := range 100 {
				at := int64(3600 + 115*n)
				log = append(log, callcentretest.Call{Arrived: at - test.wait, Answered: at, Ended: at + 100})
				if n < test.overlaps {
					log = append(log, callcentretest.Call{Arrived: at + 10, Answered: at + 10, Ended: at + 40})
				}
			}
			g := callcentretest.Centre{Queues: []callcentretest.Queue{{}}, Agents: callcentretest.Team(1, 0, 0, 1, 0)}
			p := prepared(log, 1)
			afterWork, _ := estimateAgents(t, p, configOf(g)).Mean()
			if _, limit := p.PastLimits(); limit != test.limit {
				t.Errorf("limit %d, want %d", limit, test.limit)
			}
			if test.afterWork > 0 && afterWork != test.afterWork {
				t.Errorf("work after a call %v, want %v", afterWork, test.afterWork)
			}
		})
	}
}
