package report_test

import (
	"iter"
	"math/rand/v2"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/report"
	"parley/internal/seedtest"
)

// sortedFacts is a shard with the facts of one kind.
type sortedFacts struct {
	report.Shard
	facts []report.Fact
	fail  error // of loading a column
}

func (s sortedFacts) Blocks(report.Kind, int64, int64) iter.Seq2[*report.Block, error] {
	return func(yield func(*report.Block, error) bool) {
		for part := range slices.Chunk(s.facts, 2000) {
			head, columns := report.EncodeBlock(part)
			block := &report.Block{}
			block.ReadHead(head, func(col int) ([]byte, error) { return columns[col], s.fail })
			if !yield(block, nil) {
				return
			}
		}
	}
}

func handlingTimes(count int) (all []*report.Measurement) {
	dice := rand.New(rand.NewPCG(seedtest.First(), 1))
	for n := range count {
		all = append(all, &report.Measurement{
			Kind: report.Kind_HELD, At: int64(n), Value: dice.Int64N(1<<dice.IntN(36)) - 1,
			Queue: id.ID{1, byte(dice.IntN(3))}.Bytes(), Agent: id.ID{2, byte(dice.IntN(250))}.Bytes(),
		})
	}
	return all
}

func encode(all []*report.Measurement) (shard sortedFacts, _ *report.Dictionary) {
	encoder := report.NewEncoder()
	for _, m := range all {
		shard.facts = append(shard.facts, encoder.Fact(1, m))
	}
	return shard, &encoder.Dictionary
}

// Long intervals get dense histograms, also while the table gives up precision, and with durations of over a month.
func TestScannerCountsAsTheTable(t *testing.T) {
	all := handlingTimes(400_000)
	shard, dictionary := encode(all)
	scope := report.Scope{Config: &centre.Config{}}
	for _, by := range []report.By{report.By_NOTHING, report.By_QUEUE, report.By_AGENT} {
		q := &report.Query{
			Metric: "handling", By: by, Bounds: []int64{10, 390_001, 399_000},
			ExtraBits: report.MaxExtraBits, Packed: true,
		}
		got, want := report.NewTable(q, scope), report.NewTable(q, scope)
		scanner := got.NewScanner(dictionary, &report.Buffers{})
		if err := scanner.Scan(shard); err != nil {
			t.Fatal(err)
		}
		scanner.Flush()
		for _, m := range all {
			want.Add(id.ID{}, m)
		}
		if !proto.Equal(got.Answer(), want.Answer()) {
			t.Errorf("by %v, the scanner has another answer than the table", by)
		}
	}
}

func TestScannerReturnsTheErrorOfAColumn(t *testing.T) {
	shard, dictionary := encode(handlingTimes(100))
	shard.fail = report.ErrBlock
	q := &report.Query{Metric: "handling", By: report.By_AGENT, Bounds: []int64{10, 50, 90}}
	scanner := report.NewTable(q, report.Scope{Config: &centre.Config{}}).NewScanner(dictionary, &report.Buffers{})
	if err := scanner.Scan(shard); err != shard.fail {
		t.Fatalf("the error is %v", err)
	}
}
