//go:build linux

package chatfaults_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"parley/bench/people"
	"parley/bench/scenario"
)

// pairFor is how long people chat in each half of a pair.
var pairFor = time.Duration(size(20, 5, 3)) * time.Second

// TestChatsReplicas compares the time of an acknowledgement with three replicas and with one on the same machine. It measures
// in pairs, so that other load on the machine affects both.
func TestChatsReplicas(t *testing.T) {
	rounds := roundsOr(t, 1)
	var one, three, ratio []float64
	for i := range rounds {
		p50 := map[int]float64{}
		counts := []int{1, 3}
		if i%2 == 1 {
			slices.Reverse(counts)
		}
		for _, count := range counts {
			t.Run(fmt.Sprintf("%d of %d", count, i), func(t *testing.T) { p50[count] = ackOf(t, count) })
		}
		if t.Failed() {
			return
		}
		one, three, ratio = append(one, p50[1]), append(three, p50[3]), append(ratio, p50[3]/p50[1])
	}
	t.Logf("ack p50, medians of %d pairs: one replica %.1f ms, three %.1f ms, three to one %.2f", rounds, median(one), median(three), median(ratio))
}

// ackOf returns the median time of acknowledgements with this many nodes, in ms.
func ackOf(t *testing.T, count int) float64 {
	c := newNodes(t, count, nil, calm...)
	corpus, err := people.Corpus("")
	must(t, err)
	run := scenario.Chats{
		Preset: presetOn(c.gateways(), c.token()), Conversations: *talksFlag, Duration: pairFor, Corpus: corpus,
		Pace: *paceFlag,
	}
	run.People.Patience = patience
	r, err := run.Run(t.Context())
	must(t, err)
	if !r.OK() || r.Failed > 0 {
		t.Fatalf("%d lost, %d doubled, %d out of order, %d failed: %s", r.Lost, r.Duplicated, r.OutOfOrder, r.Failed, r.FirstFault)
	}
	t.Logf("%d nodes, load %s: %.0f lines/s, ack p50 %.1f, p99 %.1f ms", count, load(), r.Rate, r.Ack.P50, r.Ack.P99)
	return r.Ack.P50
}

func median(of []float64) float64 {
	of = slices.Sorted(slices.Values(of))
	return of[len(of)/2]
}
