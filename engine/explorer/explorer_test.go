package explorer_test

import (
	"flag"
	"math/rand/v2"
	"testing"

	"parley/engine/centre"
	"parley/engine/explorer"
	"parley/internal/testlevel"
)

var (
	states = flag.Int("states", testlevel.RaceSize(24_000, testlevel.Size(120_000, 3_000_000)), "distinct states to explore, at least")
	seed   = flag.Uint64("seed", 0, "another order of the walk")
)

// scenarios allow few kinds of faults each, so that each is explored deeply. One allows all.
var scenarios = []struct {
	name     string
	budget   explorer.Budget
	ticket   bool                // instead of the second live conversation
	queues   func(*centre.Queue) // changes the settings; may be nil
	overflow bool
}{
	{name: "letters doubled and late", budget: explorer.Budget{Reserve: 3, Double: 1, Late: 1, Lapse: 1, Ask: 1, Close: 1}},
	{name: "given up and retried", budget: explorer.Budget{Reserve: 3, Park: 2, Decline: 1, Ask: 1, Close: 1}},
	{name: "assigned by hand", budget: explorer.Budget{Reserve: 2, Late: 1, Park: 1, Assign: 1, Unassign: 1, Lapse: 1, Ask: 1}},
	{name: "signed out and on a break", budget: explorer.Budget{Reserve: 3, Late: 1, Break: 1, SignOut: 1, Ask: 2, Close: 1}},
	{name: "restart", budget: explorer.Budget{Reserve: 3, Restart: 2, Double: 1, Decline: 1, Ask: 1, Close: 1}},
	{name: "customers come back", budget: explorer.Budget{Reserve: 3, Late: 1, Park: 1, Lapse: 1, Ask: 1, Close: 1, Post: 2, SignOut: 1, Break: 1}},
	{name: "a ticket beside a live conversation", ticket: true, budget: explorer.Budget{Reserve: 4, Late: 1, Park: 1, Decline: 1, Lapse: 1, Ask: 1, Close: 1, Post: 1, SignOut: 1}},
	{name: "accepted automatically", queues: func(q *centre.Queue) { q.AutoAccept = true },
		budget: explorer.Budget{Reserve: 4, Double: 1, Late: 1, Park: 1, Restart: 1, Ask: 1, Close: 1, Assign: 1, Unassign: 1, Break: 1}},
	{name: "wrap-up", queues: func(q *centre.Queue) { q.WrapUpMs = 60_000 },
		budget: explorer.Budget{Reserve: 3, Late: 1, Park: 1, Ask: 2, Close: 2, Assign: 1}},
	{name: "silent customers, auto-accept and wrap-up", queues: func(q *centre.Queue) {
		q.AutoAccept, q.WrapUpMs, q.InactiveMs, q.Reminder = true, 60_000, 60_000, "Hello?"
	},
		budget: explorer.Budget{Reserve: 3, Late: 1, Park: 1, Lapse: 2, Ask: 1, Close: 2, Post: 3, SignOut: 1}},
	{name: "overflow and dropped skills", overflow: true, budget: explorer.Budget{Reserve: 3, Double: 1, Late: 1, Park: 1, Decline: 1, Lapse: 3, Ask: 1, Assign: 1, Close: 1}},
	{name: "everything", budget: explorer.Budget{Reserve: 4, Double: 1, Late: 2, Park: 1, Restart: 1, Decline: 1, Lapse: 2, Ask: 2, Close: 2, Assign: 1, Unassign: 1, Break: 1, SignOut: 1, Post: 1}},
}

func dice(seed uint64) func(int) int { return rand.New(rand.NewPCG(seed, 1)).IntN }

// Each scenario reaches its minimum number of states.
func TestExplorer(t *testing.T) {
	testlevel.Slow(t)
	share := (*states + len(scenarios) - 1) / len(scenarios)
	for i, s := range scenarios {
		t.Run(s.name, func(t *testing.T) {
			x := explorer.New(explorer.None)
			x.Ticket, x.Overflow = s.ticket, s.overflow
			if s.queues != nil {
				x.ChangeQueues(s.queues)
			}
			n, err := x.Explore(s.budget, share, dice(*seed+uint64(i)))
			if err != nil {
				t.Fatalf("after %d states: %v", n, err)
			}
			if n < share {
				t.Fatalf("only %d states", n)
			}
			if s.overflow && x.Overflowed == 0 {
				t.Fatal("no conversation has overflowed")
			}
			t.Logf("%d states, %d quiet", n, x.Quiet)
		})
	}
}

func TestExplorerFindsPlantedFaults(t *testing.T) {
	testlevel.Slow(t)
	for name, f := range map[string]explorer.Fault{
		"old release frees the newer":  explorer.ReleaseFreesNewer,
		"confirm takes an unknown one": explorer.ConfirmTakesUnknown,
		"offers of any attempt":        explorer.AttemptFenceOff,
		"whoever is back is not heard": explorer.OwnerBackUnheard,
	} {
		t.Run(name, func(t *testing.T) {
			for i, s := range scenarios {
				n, err := explorer.New(f).Explore(s.budget, 10_000, dice(uint64(i)))
				if err != nil {
					t.Logf("%s, after %d states: %v", s.name, n, err)
					return
				}
			}
			t.Fatal("not found")
		})
	}
}
