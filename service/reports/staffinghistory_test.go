package reports

import (
	"fmt"
	"maps"
	"math"
	"strings"
	"testing"

	"parley/engine/report"
)

func TestSampledAgentsStandForTheWholeTeam(t *testing.T) {
	var rows []*report.Row
	for n := range 1000 {
		rows = append(rows, &report.Row{Key: fmt.Sprint("usual ", n), Sum: 30})
	}
	for n := range 100 {
		rows = append(rows, &report.Row{Key: fmt.Sprint("busy ", n), Sum: 100})
	}
	var all, busy float64
	sample := maps.Collect(sampleAgents(rows))
	for key, share := range sample {
		if all += share; strings.HasPrefix(key, "busy") {
			busy += share
		}
	}
	if len(sample) > sampledAgents || math.Abs(all-1) > 1e-9 || math.Abs(busy-0.25) > 0.01 {
		t.Errorf("the busy agents have a quarter of the time, but the sample is %v", sample)
	}
}
