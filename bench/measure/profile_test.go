package measure

import (
	"testing"

	"github.com/google/pprof/profile"
)

func TestAreaOfASample(t *testing.T) {
	var (
		clock   = &profile.Function{Name: "time.Now"}
		counter = &profile.Function{Name: "github.com/prometheus/client_golang/prometheus.(*counter).Inc"}
		metrics = &profile.Function{Name: "parley/cluster/replica.(*metrics).observe", Filename: "parley/cluster/replica/metrics.go"}
		service = &profile.Function{Name: "parley/service.Run", Filename: "parley/service/command.go"}
		replica = &profile.Function{Name: "parley/cluster/replica.(*Host).run", Filename: "parley/cluster/replica/host.go"}
	)
	tests := []struct {
		stack []*profile.Function // the innermost first
		want  string
	}{
		{[]*profile.Function{counter, replica}, "metrics"},
		{[]*profile.Function{clock, metrics, replica}, "metrics"},
		{[]*profile.Function{replica, metrics}, "replica"},
		{[]*profile.Function{clock, service}, "sessions"},
	}
	for _, tt := range tests {
		var s profile.Sample
		for _, f := range tt.stack {
			s.Location = append(s.Location, &profile.Location{Line: []profile.Line{{Function: f}}})
		}
		if got := areaOf(&s); got != tt.want {
			t.Errorf("%s: %s, want %s", tt.stack[0].Name, got, tt.want)
		}
	}
}

func TestTheFeedsShareIncludesWhatItCalls(t *testing.T) {
	sample := func(used int64, stack ...string) *profile.Sample {
		s := &profile.Sample{Value: []int64{used}}
		for _, name := range stack {
			s.Location = append(s.Location, &profile.Location{Line: []profile.Line{{Function: &profile.Function{Name: name}}}})
		}
		return s
	}
	const commit = "github.com/cockroachdb/pebble/v2.(*Batch).Commit"
	p := &profile.Profile{Sample: []*profile.Sample{sample(1, commit, "parley/index/search.(*Index).Apply"), sample(3, commit, "parley/cluster/journal.(*Store).Write")}}
	if got := feedShare(p); got != 25 {
		t.Errorf("%v %%, want 25", got)
	}
}
