package replica

import (
	"testing"

	"parley/cluster/internal/sim"
	"parley/cluster/journal"
	"parley/internal/testlevel"
)

// The checker proves itself: each planted bug is found within 200 rounds.
func TestSimFindsPlantedBugs(t *testing.T) {
	testlevel.Slow(t)
	const rounds = 200
	for _, bug := range []struct {
		name  string
		store journal.Faults
		host  Faults
	}{
		{"acknowledged before the sync", journal.Faults{AckBeforeSync: true}, Faults{}},
		{"commit not raised to what is applied", journal.Faults{NoCommitClamp: true}, Faults{}},
		{"no epoch fence", journal.Faults{NoEpochFence: true}, Faults{}},
		{"no version fence", journal.Faults{NoVersionFence: true}, Faults{}},
		{"log cut too early", journal.Faults{CutTooEarly: true}, Faults{}},
		{"snapshot without keys", journal.Faults{SnapshotWithoutKeys: true}, Faults{}},
		{"vote not synced", journal.Faults{}, Faults{VoteNotSynced: true}},
		{"stale read", journal.Faults{}, Faults{StaleRead: true}},
	} {
		if testlevel.Race && !bug.store.NoVersionFence {
			continue // one that is found early is enough
		}
		t.Run(bug.name, func(t *testing.T) {
			for i := range uint64(rounds) {
				seed := sim.Seed() + i
				p := planOf(seed)
				p.store, p.host = bug.store, bug.host
				if w := play(t, seed, p, false); len(w.wrong) > 0 {
					t.Logf("round %d, seed %d: %s", i+1, seed, w.wrong[0])
					return
				}
			}
			t.Errorf("not found in %d rounds", rounds)
		})
	}
}
