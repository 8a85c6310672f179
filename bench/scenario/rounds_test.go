package scenario

import (
	"context"
	"regexp"
	"slices"
	"testing"

	"parley/bench/measure"
)

func TestMedianKeepsTheFaultsOfAllRounds(t *testing.T) {
	got := measure.Median([]*Report{
		{Rate: 9, Messages: 90, Ack: measure.Quantiles{P99: 1}},
		{Rate: 1, Messages: 10, Ack: measure.Quantiles{P99: 7},
			Lost: 1, FirstFault: "gone", Freed: &measure.Quantiles{P50: 4}},
		{Rate: 2, Messages: 20, Ack: measure.Quantiles{P99: 8}},
	})
	if got.Rate != 2 || got.Messages != 20 || got.Ack.P99 != 7 || got.Lost != 1 || got.FirstFault != "gone" || got.Freed.P50 != 4 || got.Watched != nil {
		t.Errorf("%+v", got)
	}
}

func TestMedianOfEachNode(t *testing.T) {
	round := func(first, second float64) *Report {
		return &Report{Nodes: []NodeReport{{Name: "a", CPUPercent: first}, {Name: "b", CPUPercent: second}}}
	}
	rounds := []*Report{round(2, 10), round(3, 20), round(1, 30)}
	got := measure.Median(rounds)
	if !slices.Equal(got.Nodes, round(2, 20).Nodes) || !slices.Equal(rounds[2].Nodes, round(1, 30).Nodes) {
		t.Errorf("medians %+v, last round %+v", got.Nodes, rounds[2].Nodes)
	}
}

// rates returns reports with the given rates, one at each call.
func rates(all ...float64) func() (*Report, error) {
	return func() (*Report, error) {
		r := &Report{Rate: all[0]}
		all = all[1:]
		return r, nil
	}
}

func TestEachRoundIsComparedWithTheFloorBesideIt(t *testing.T) {
	got, err := measure.Interleave(3, rates(100, 150, 900), rates(100, 300, 700, 1300))
	if err != nil {
		t.Fatal(err)
	}
	var each []float64
	for _, r := range got.Rounds {
		each = append(each, r.RateOfFloor)
	}
	if !slices.Equal(each, []float64{0.5, 0.3, 0.9}) || got.RateOfFloor != 0.5 || got.Rate != 150 || got.Floor.Rate != 500 {
		t.Errorf("rounds %v, %+v", each, got)
	}
}

func TestCompareShufflesAndPairsRounds(t *testing.T) {
	order := ""
	server := func(name string, next func() (*Report, error)) Contender {
		return Contender{Name: name, Measure: func(context.Context) (*Report, error) {
			order += name
			return next()
		}}
	}
	got, err := Compare(t.Context(), 3, func(string, int, int) {}, server("e", rates(10, 20, 30)), server("f", rates(40, 40, 40)), server("p", rates(1, 10, 5)))
	if err != nil {
		t.Fatal(err)
	}
	if peer := got.Servers[2]; peer.EngineToServer.Rate != 6 || peer.OfFloor.Rate != 0.125 {
		t.Errorf("%+v", peer)
	}
	// A rotation would never have e after f, f after p or p after e within a round.
	if rounds := order[:3] + " " + order[3:6] + " " + order[6:]; !regexp.MustCompile("fe|pf|ep").MatchString(rounds) {
		t.Errorf("order %s", rounds)
	}
}

func TestStartsAreNotComparedWithTheFloorUnlessThereIsNothingElse(t *testing.T) {
	r := &Report{Ack: measure.Quantiles{P99: 90}, MessageAck: measure.Quantiles{P99: 4}}
	if r.Compare(&Report{Ack: measure.Quantiles{P99: 3}, MessageAck: measure.Quantiles{P99: 2}}); r.AckOfFloor != 2 {
		t.Errorf("with messages: %v", r.AckOfFloor)
	}
	r = &Report{Ack: measure.Quantiles{P99: 90}}
	if r.Compare(&Report{Ack: measure.Quantiles{P99: 3}}); r.AckOfFloor != 30 {
		t.Errorf("with starts only: %v", r.AckOfFloor)
	}
}
