package main

import (
	"io"
	"strings"
	"testing"

	"parley/bench/loadgen"
	"parley/bench/measure"
)

func TestOnlyAPartThatHasPassedExitsWith0(t *testing.T) {
	for _, tt := range []struct {
		abandoned int64
		verdict   string
		want      int
	}{{0, "PASSED", 0}, {3, "UNDECIDED", 5}, {50, "FAILED", 3}} {
		part := &loadgen.Result{
			Parts: []int{1}, Of: 2, Arrivals: 100, Abandoned: tt.abandoned,
			Thresholds: []loadgen.Threshold{{Figure: "abandoned", Limit: 1}},
			Histograms: map[string]*measure.Latencies{},
		}
		for _, figure := range []string{"acknowledgement", "delivery", "routing", "wait", "generator"} {
			part.Histograms[figure] = measure.NewLatencies()
		}
		var out strings.Builder
		code := exitCode(new(verdictFlags).tell(streams{Out: &out, Err: io.Discard}, part), io.Discard)
		if code != tt.want || !strings.Contains(out.String(), tt.verdict) {
			t.Errorf("the exit code is %d, want %d and %s:\n%s", code, tt.want, tt.verdict, &out)
		}
	}
}
