package scenario

import "testing"

func TestScaleMeasuresOrDerivesTheCapacity(t *testing.T) {
	run := &Report{Rate: 9000, ServerCPU: 450, Nodes: []NodeReport{{ServerCPU: 100}, {ServerCPU: 200}, {ServerCPU: 150}}}
	for _, c := range []struct {
		name     string
		ownCores int
		capacity float64
		derived  bool
	}{
		{"shared cores", 0, 5000, true},
		{"the busiest node is saturated", 2, 9000, false},
		{"something else was the limit", 4, 20000, true},
	} {
		got := NewScaleReport(Scale{Sizes: []int{3}}, c.ownCores, [][]*Report{{run}}).Clusters[0]
		if got.Capacity != c.capacity || got.Derived != c.derived {
			t.Errorf("%s: %+v", c.name, got)
		}
	}
}

func TestAnInterruptedScaleKeepsItsFinishedSizes(t *testing.T) {
	got := NewScaleReport(Scale{Sizes: []int{1, 3, 6}}, 0, [][]*Report{{{ServerCPU: 100}}}).Clusters
	if len(got) != 1 || got[0].Capacity != 10_000 {
		t.Errorf("%+v", got)
	}
}
