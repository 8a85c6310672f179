package replica_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/cluster/replica"
)

// A node with an older folder forms a majority with a node that was away, while the third node is down. The third node
// has the only copy of some changes. It ends when it is back, and keeps these changes unmixed.
func TestANodeWithLostChangesDoesNotFollow(t *testing.T) {
	const lost = 5 // events that only the third node has
	for _, tc := range []struct {
		name     string
		sameTerm bool   // both sides of the fork elect a leader for the same term
		later    uint64 // events of the new majority
		handOver bool   // the new majority changes its leader before the third node is back
	}{
		{name: "idle"},
		{name: "shorter log", later: 2},
		{name: "longer log", later: 10},
		{name: "longer log and a second leader", later: 10, handOver: true},
		{name: "same term and idle", sameTerm: true},
		{name: "same term and a shorter log", sameTerm: true, later: 2},
		{name: "same term and a longer log", sameTerm: true, later: 10},
		{name: "same term and a second leader", sameTerm: true, later: 10, handOver: true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			oneShard := func(m *member, _ *journal.Options, _ *replica.Options) { m.c.shards = []uint16{1} }
			liveTuned(t, 3, oneShard, func(t *testing.T, c *cluster) {
				c.want(c.nodes...)
				c.write(1, 0)
				c.pass(time.Second)
				first := c.leader(1).n
				good, rolledBack, away := c.nodes[first], c.nodes[(first+1)%3], c.nodes[(first+2)%3]
				if tc.sameTerm {
					good, away = away, good
				}
				rolledBack.stop()
				older := vfs.NewMem()
				if _, err := vfs.Clone(rolledBack.fs, older, journaltest.Dir, journaltest.Dir); err != nil {
					t.Fatal(err)
				}
				rolledBack.start()
				away.stop()
				for version := range uint64(lost) {
					c.write(1, 1+version)
				}
				c.pass(time.Second)
				lostTerm := c.leader(1).opened(1)
				good.stop()
				rolledBack.stop()

				rolledBack.fs = older
				rolledBack.start()
				away.start()
				c.until("led", 10*time.Second, func() bool { return c.leader(1) != nil })
				if term := c.leader(1).opened(1); tc.sameTerm != (term == lostTerm) {
					t.Logf("the terms are %d and %d after a split vote", lostTerm, term)
				}
				for version := range tc.later {
					c.propose(1, func(b *journal.Batch) {
						b.Version = 1 + version
						b.Events[0] = journal.Event{Seq: 2 + version, Pub: 2 + version, Data: fmt.Append(nil, "other ", version)}
					})
				}
				if from := c.leader(1); tc.handOver {
					to := map[*member]*member{away: rolledBack, rolledBack: away}[from]
					if err := from.host.Transfer(1, to.id); err != nil {
						t.Fatal(err)
					}
					c.until("handed over", 5*time.Second, func() bool { return c.leader(1) == to })
				}

				good.start()
				var ended *member
				c.until("ended", 10*time.Second, func() bool {
					for _, m := range c.nodes {
						if m.ended.Load() != nil {
							ended = m
						}
					}
					return ended != nil
				})
				if err := *ended.ended.Load(); !errors.Is(err, replica.ErrForked) {
					t.Errorf("ended with %v", err)
				}
				c.stop()
				options := journaltest.Options(ended.fs)
				if _, err := journal.OpenStore(options); !errors.Is(err, journal.ErrBlocked) {
					t.Fatalf("the folder opens with %v", err)
				}
				options = journaltest.Options(good.fs)
				options.ForRecovery = true
				s, err := journal.OpenStore(options)
				if err != nil {
					t.Fatal(err)
				}
				defer s.Close()
				if l, err := s.Load(1, conv(1), none); err != nil || l.Version != 1+lost {
					t.Errorf("the third node has version %d, want %d: %v", l.Version, 1+lost, err)
				}
			})
		})
	}
}
