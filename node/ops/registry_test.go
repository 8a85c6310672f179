package ops_test

import (
	"reflect"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"parley/node/ops"
)

func TestFamiliesIncludeThoseWithoutSeries(t *testing.T) {
	first, second := ops.NewRegistry("1.2.3"), ops.NewEmptyRegistry()
	f := promauto.With(second)
	f.NewHistogramVec(prometheus.HistogramOpts{Name: "parley_a_seconds", Help: `Has "quotes", {}.`}, []string{"x", "y"})
	f.NewCounterVec(prometheus.CounterOpts{Name: "parley_c_total", Help: "C."}, []string{"x"})
	for _, kind := range []string{"one", "two"} {
		f.NewGauge(prometheus.GaugeOpts{Name: "parley_d", Help: "D.", ConstLabels: prometheus.Labels{"kind": kind}})
	}
	got, err := ops.Families(first, second)
	want := []ops.Family{
		{Name: "parley_a_seconds", Help: `Has "quotes", {}.`, Type: "histogram", Labels: []string{"x", "y"}},
		{Name: "parley_build_info", Help: "Always 1; the version is a label.", Type: "gauge", Labels: []string{"version"}},
		{Name: "parley_c_total", Help: "C.", Type: "counter", Labels: []string{"x"}},
		{Name: "parley_d", Help: "D.", Type: "gauge", Labels: []string{"kind"}},
	}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v and %v, want %+v", got, err, want)
	}
}
