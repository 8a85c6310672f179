package history

import (
	"slices"
	"testing"
)

func TestTheTimesOfDuckDBAreAddedUpByRound(t *testing.T) {
	const out = `Run Time (s): real 0.250 user 0.125000 sys 0.062500
Run Time (s): real 0.500 user 0.500000 sys 0.000000
Run Time (s): real 0.125 user 0.125000 sys 0.000000
Run Time (s): real 1.000 user 0.250000 sys 0.500000
`
	times, err := duckDBTimes(out, 2, 2)
	if want := []Elapsed{{750, 687.5}, {1125, 875}}; err != nil || !slices.Equal(times, want) {
		t.Errorf("%v, %v", times, err)
	}
	if _, err := duckDBTimes(out, 3, 2); err == nil {
		t.Error("missing times were accepted")
	}
}
