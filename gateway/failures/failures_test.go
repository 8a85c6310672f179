package failures_test

import (
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"parley/gateway/failures"
	"parley/gateway/protocol"
)

func TestOnlyFailuresOfTheServerCount(t *testing.T) {
	registry := prometheus.NewRegistry()
	counter := failures.NewCounter(registry, "rest")
	for _, result := range []string{"ok", protocol.Forbidden, protocol.Busy, protocol.Unknown} {
		counter.Count(result)
	}
	families, err := registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	series, sum := families[0].GetMetric(), 0.0
	for _, m := range series {
		sum += m.GetCounter().GetValue()
	}
	if len(series) != len(failures.Codes) || sum != 2 {
		t.Errorf("%d series have counted %v failures, want %d and 2", len(series), sum, len(failures.Codes))
	}
}
