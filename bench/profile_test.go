package bench

import (
	"testing"

	"github.com/google/pprof/profile"
)

func TestWhatCountsAsMetrics(t *testing.T) {
	var (
		clock   = &profile.Function{Name: "time.Now"}
		counter = &profile.Function{Name: "github.com/prometheus/client_golang/prometheus.(*counter).Inc"}
		metrics = &profile.Function{Name: "parley/cluster/replica.(*metrics).observe", Filename: "parley/cluster/replica/metrics.go"}
		replica = &profile.Function{Name: "parley/cluster/replica.(*Host).run", Filename: "parley/cluster/replica/host.go"}
	)
	tests := []struct {
		stack []*profile.Function // the innermost first
		want  string
	}{
		{[]*profile.Function{counter, replica}, "metrics"},
		{[]*profile.Function{clock, metrics, replica}, "metrics"},
		{[]*profile.Function{replica, metrics}, "replica"},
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
