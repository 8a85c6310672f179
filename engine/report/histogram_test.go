package report_test

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"parley/engine/id"
	"parley/engine/report"
)

func waits(extraBits uint32, values ...int64) *report.Answer {
	table := report.NewTable(&report.Query{Metric: "waiting", Bounds: []int64{0, 10}, ExtraBits: extraBits}, report.Scope{})
	for _, v := range values {
		table.Add(id.ID{}, &report.Measurement{Kind: report.Kind_ANSWERED, Value: v})
	}
	return table.Answer()
}

// A histogram keeps each value within 1/32, and within 1/1024 with all extra bits.
func TestPercentiles(t *testing.T) {
	for extraBits, parts := range map[uint32]int64{0: 32, report.MaxExtraBits: 1024} {
		for _, value := range []int64{0, 1, 31, 32, 1000, 2048, 59_999, 409_000, 1 << 40} {
			if got := waits(extraBits, value, 2*value+1).Rows[0].Percentile(40); max(got-value, value-got)*parts > value {
				t.Errorf("with %d extra bits, %d is kept as %d", extraBits, value, got)
			}
		}
	}
	if got := waits(0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10).Rows[0].Percentile(90); got != 9 {
		t.Errorf("nine in ten are at most %d", got)
	}
}

func TestMedian(t *testing.T) {
	for want, values := range map[int64][]int64{0: {0}, 16_000: {16_000}, 47_000: {16_000, 78_000}, 20_000: {1, 20_000, 90_000}, 3: {1, 2, 3, 30}} {
		if got := waits(report.MaxExtraBits, values...).Rows[0].Median(); max(got-want, want-got)*1024 > want {
			t.Errorf("the median of %v is %d, want %d", values, got, want)
		}
	}
}

func TestTheHistogramOfAnOlderNodeIsMerged(t *testing.T) {
	q := &report.Query{ExtraBits: report.MaxExtraBits}
	newer, older, want := waits(report.MaxExtraBits, 5, 400_000, 900_000), waits(0, 401_000, 77), waits(0, 5, 400_000, 900_000, 401_000, 77)
	for _, got := range []*report.Answer{report.Merge(q, newer, older), report.Merge(q, older, newer)} {
		if !proto.Equal(got, want) {
			t.Errorf("%v, want %v", got, want)
		}
	}
}

// A report of 300 agents with 1,000 values each has a bounded size and close medians, however its values are spread over nodes.
func TestALargeReportGivesUpPrecision(t *testing.T) {
	q := &report.Query{Metric: "handling", By: report.By_AGENT, Bounds: []int64{0, 10}, ExtraBits: report.MaxExtraBits}
	whole, nodes := report.NewTable(q, report.Scope{}), []*report.Table{report.NewTable(q, report.Scope{}), report.NewTable(q, report.Scope{})}
	random, exact := rand.New(rand.NewPCG(1, 2)), map[string]int64{}
	for n := range 300 {
		agent, values := id.ID{1, byte(n >> 8), byte(n)}, make([]int64, 1001)
		for i := range values {
			values[i] = int64(400_000 * math.Exp(random.NormFloat64()))
			m := &report.Measurement{Kind: report.Kind_HELD, Agent: agent.Bytes(), Value: values[i]}
			whole.Add(id.ID{}, m)
			nodes[i%2].Add(id.ID{}, m)
		}
		slices.Sort(values)
		exact[id.Format(id.Agent, agent)] = values[500]
	}
	want, buckets := whole.Answer(), 0
	if !proto.Equal(report.Merge(q, nodes[0].Answer(), nodes[1].Answer()), want) {
		t.Error("two nodes have another answer than one")
	}
	for _, r := range want.Rows {
		if buckets += len(r.Histogram); math.Abs(float64(r.Median())/float64(exact[r.Key])-1) > 0.005 {
			t.Errorf("a median of %d is reported as %d", exact[r.Key], r.Median())
		}
	}
	if buckets > 200_000 {
		t.Errorf("%d buckets", buckets)
	}
}

func TestRankingTellsApartMediansInOneBucket(t *testing.T) {
	withCounts := func(below, in, above uint64) *report.Row {
		buckets := []*report.Bucket{{N: 199, Count: below}, {N: 200, Count: in}, {N: 201, Count: above}}
		return &report.Row{Count: below + in + above, Longest: 1 << 30, Histogram: buckets}
	}
	faster, slower := withCounts(45, 20, 35), withCounts(35, 20, 45)
	if faster.Median() != slower.Median() || faster.RankingMedian() >= slower.RankingMedian() {
		t.Errorf("the medians for ranking are %d and %d", faster.RankingMedian(), slower.RankingMedian())
	}
}
