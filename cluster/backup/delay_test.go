package backup_test

import (
	"bytes"
	"context"
	"sync"
	"testing"
	"time"

	"parley/cluster/journal"
	"parley/cluster/memnet"
	"parley/internal/backoff"
	"parley/internal/testlevel"
)

const slowRoundTrip = 500 * time.Millisecond

// slowNetwork has the delay from one node to another, by their indexes. The first node leads shard 0.
type slowNetwork struct {
	name  string
	delay func(from, to int) time.Duration
}

func delayIf(slow bool, delay time.Duration) time.Duration {
	if slow {
		return delay
	}
	return time.Millisecond
}

var slowNetworks = []slowNetwork{
	{"a leader", func(from, to int) time.Duration { return delayIf(from == 1 || to == 1, slowRoundTrip/2) }},
	{"the leader of shard 0", func(from, to int) time.Duration { return delayIf(from == 0 || to == 0, slowRoundTrip/2) }},
	{"one direction", func(from, _ int) time.Duration { return delayIf(from == 1, slowRoundTrip) }},
	{"all links", func(_, _ int) time.Duration { return slowRoundTrip / 2 }},
}

func (d *testCluster) setDelay(delay func(from, to int) time.Duration) {
	for i, from := range d.nodes {
		for j, to := range d.nodes {
			d.net.Set(from.host.NodeID(), to.host.NodeID(), memnet.Shape{Delay: delay(i, j)})
		}
	}
}

// slowDown lets the second node lead a replicated shard, and raises the delays in steps that cause no election.
func (d *testCluster) slowDown(net slowNetwork) {
	d.t.Helper()
	for range 10 { // a transfer does nothing while the node is still a learner
		for _, n := range d.nodes {
			_ = n.host.Transfer(all, d.nodes[1].host.NodeID()) // only the leader can
		}
		time.Sleep(200 * time.Millisecond)
	}
	if d.nodes[1].host.Term(all) == 0 {
		d.t.Fatal("the second node has not taken over the shard")
	}
	for step := range time.Duration(5) {
		time.Sleep(time.Second)
		d.setDelay(func(from, to int) time.Duration { return net.delay(from, to) * (step + 1) / 5 })
	}
	if d.nodes[1].host.Term(all) == 0 {
		d.t.Fatal("the second node does not lead the shard")
	}
}

// load writes to shards on all nodes, and records when each event was acknowledged.
type load struct {
	stop func()
	mu   sync.Mutex
	at   map[uint16][]time.Time
}

func (d *testCluster) startLoad() *load {
	ctx, cancel := context.WithCancel(d.t.Context())
	var writing sync.WaitGroup
	l := &load{at: map[uint16][]time.Time{}, stop: func() { cancel(); writing.Wait() }}
	for _, shard := range []uint16{second, third, all, 2} {
		writing.Go(func() {
			for version := uint64(0); backoff.Sleep(ctx, 170*time.Millisecond); version++ {
				d.write(shard, version)
				l.mu.Lock()
				l.at[shard] = append(l.at[shard], time.Now())
				l.mu.Unlock()
			}
		})
	}
	return l
}

// loss returns how long ago the oldest event was acknowledged that the stored log lacks.
func (s *shipping) loss(l *load) (longest time.Duration) {
	stored := map[uint16]int{}
	for _, run := range s.logs(1)[0].Runs {
		must(s.t, run.Batches(func(b *journal.Batch) { stored[b.Shard] += len(b.Events) }))
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	for shard, acknowledged := range l.at {
		if stored[shard] < len(acknowledged) {
			longest = max(longest, time.Since(acknowledged[stored[shard]]))
		}
	}
	return longest
}

// watchLoss checks for some time that the loss of all nodes would cost five seconds at most.
func (s *shipping) watchLoss(l *load, d time.Duration) {
	s.t.Helper()
	var longest time.Duration
	for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(370 * time.Millisecond) {
		longest = max(longest, s.loss(l))
	}
	s.t.Logf("the longest loss was %v", longest)
	if longest > 5*time.Second {
		s.t.Error("more than five seconds would be lost")
	}
}

func TestShipperLosesFiveSecondsAtMostOnSlowLinks(t *testing.T) {
	for _, net := range slowNetworks {
		t.Run(net.name, func(t *testing.T) {
			withShippers(t, func(t *testing.T, s *shipping) {
				s.backUp()
				s.slowDown(net)
				l := s.startLoad()
				defer l.stop()
				s.watchLoss(l, 15*time.Second)
				s.wantAge(0, 5*time.Second)
			})
		})
	}
}

func TestShipperWithLinksThatAreSlowEveryOtherMinute(t *testing.T) {
	testlevel.Slow(t)
	withShippers(t, func(t *testing.T, s *shipping) {
		s.backUp()
		s.slowDown(slowNetworks[0])
		l := s.startLoad()
		defer l.stop()
		for _, delay := range []func(from, to int) time.Duration{
			func(_, _ int) time.Duration { return time.Millisecond },
			slowNetworks[0].delay,
		} {
			time.Sleep(52 * time.Second)
			s.setDelay(delay) // at once, which may cause elections
			s.watchLoss(l, 8*time.Second)
		}
	})
}

func TestAnyNodeBacksUpAllOnSlowLinks(t *testing.T) {
	for _, net := range slowNetworks {
		t.Run(net.name, func(t *testing.T) {
			withDesks(t, func(t *testing.T, d *testCluster) {
				d.slowDown(net)
				defer d.startLoad().stop()
				for n, node := range d.nodes {
					time.Sleep(2 * time.Second)
					token := uint64(100 * (n + 1))
					places, err := node.coordinator.Begin(t.Context(), token)
					if err != nil {
						t.Fatalf("node %d: %v", n, err)
					}
					for _, shard := range []uint16{second, third, all, 2} {
						var b bytes.Buffer
						must(t, node.coordinator.WriteTo(t.Context(), token, shard, &b))
						c, err := journal.CheckSnapshot(shard, &b)
						if err != nil || c.Index != places[shard].Index {
							t.Errorf("node %d: entry %d, pinned at %+v: %v", n, c.Index, places[shard], err)
						}
					}
					node.coordinator.End(t.Context(), token)
				}
			})
		})
	}
}
