package ops

import (
	"fmt"
	"strings"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/testutil/promlint"
)

// NewRegistry returns a registry with the metrics of the Go runtime and the process, and parley_build_info. There is no
// global registry, so two nodes in one process have separate ones.
func NewRegistry(version string) *Registry {
	r := NewEmptyRegistry()
	build := prometheus.NewGauge(prometheus.GaugeOpts{
		Name:        "parley_build_info",
		Help:        "Always 1; the version is a label.",
		ConstLabels: prometheus.Labels{"version": version},
	})
	build.Set(1)
	r.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}), build)
	return r
}

// tester is the part of *testing.T that LintMetrics needs, so that the program does not include the testing package.
type tester interface {
	Helper()
	Errorf(format string, args ...any)
}

// ownPrefixes are the allowed prefixes of a metric's name.
var ownPrefixes = []string{"parley_", "go_", "process_"}

// idLabels are names of labels that would cause one time series per entity.
var idLabels = []string{"id", "conv", "conversation", "agent", "contact", "session", "address"}

// LintMetrics fails the test for every metric that promlint reports, that is not named parley_…, or that has an id as a
// label. A metric is checked only when it has a value, so the test must set the vectors first.
func LintMetrics(t tester, g prometheus.Gatherer) {
	t.Helper()
	families, err := g.Gather()
	if err != nil {
		t.Errorf("gather: %v", err)
	}
	problems, err := promlint.NewWithMetricFamilies(families).Lint()
	if err != nil {
		t.Errorf("lint: %v", err)
	}
	for _, p := range problems {
		t.Errorf("metric %s: %s", p.Metric, p.Text)
	}
	for _, family := range families {
		name := family.GetName()
		if !hasPrefix(name, ownPrefixes) {
			t.Errorf("metric %s: begins with none of %v", name, ownPrefixes)
		}
		if family.GetHelp() == "" { // promlint takes an empty text for one
			t.Errorf("metric %s: no help text", name)
		}
		for _, metric := range family.GetMetric() {
			for _, pair := range metric.GetLabel() {
				if problem := labelProblem(pair.GetName()); problem != "" {
					t.Errorf("metric %s: %s", name, problem)
				}
			}
		}
	}
}

func hasPrefix(name string, prefixes []string) bool {
	for _, p := range prefixes {
		if strings.HasPrefix(name, p) {
			return true
		}
	}
	return false
}

func labelProblem(label string) string {
	for _, id := range idLabels {
		if label == id || strings.HasSuffix(label, "_id") {
			return fmt.Sprintf("label %s is an id", label)
		}
	}
	return ""
}
