package ops

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/prometheus/client_golang/prometheus"
)

// Registry is a registry that can describe its metrics, also those that have no series yet and are therefore
// missing from a scrape.
type Registry struct {
	*prometheus.Registry

	mu struct {
		sync.Mutex
		histograms []prometheus.Collector // a description does not tell the type of its metric
	}
}

// NewEmptyRegistry returns a registry without metrics.
func NewEmptyRegistry() *Registry { return &Registry{Registry: prometheus.NewRegistry()} }

// Register implements prometheus.Registerer.
func (r *Registry) Register(c prometheus.Collector) error {
	if err := r.Registry.Register(c); err != nil {
		return err
	}
	switch c.(type) {
	case prometheus.Histogram, *prometheus.HistogramVec:
		r.mu.Lock()
		defer r.mu.Unlock()
		r.mu.histograms = append(r.mu.histograms, c)
	}
	return nil
}

// MustRegister implements prometheus.Registerer.
func (r *Registry) MustRegister(all ...prometheus.Collector) {
	for _, c := range all {
		if err := r.Register(c); err != nil {
			panic(err)
		}
	}
}

// Family describes the series of one name.
type Family struct {
	Name, Help string
	Type       string // counter, gauge or histogram
	Labels     []string
}

// Families returns the metrics of parley in the registries, sorted by name. It leaves out those of the Go runtime
// and the process.
func Families(registries ...*Registry) ([]Family, error) {
	var all []Family
	for _, r := range registries {
		histograms := r.histograms()
		for _, desc := range describe(r.Registry) {
			f, err := parseDesc(desc)
			if err != nil {
				return nil, err
			}
			switch {
			case !strings.HasPrefix(f.Name, "parley_"):
				continue
			case slices.Contains(histograms, desc):
				f.Type = "histogram"
			case strings.HasSuffix(f.Name, "_total"): // promlint requires this suffix of counters, and only of them
				f.Type = "counter"
			default:
				f.Type = "gauge"
			}
			all = append(all, f)
		}
	}
	slices.SortFunc(all, func(a, b Family) int { return cmp.Compare(a.Name, b.Name) })
	// Several collectors may share a name, with different values of a constant label.
	return slices.CompactFunc(all, func(a, b Family) bool { return a.Name == b.Name }), nil
}

func (r *Registry) histograms() []*prometheus.Desc {
	r.mu.Lock()
	defer r.mu.Unlock()
	return describe(r.mu.histograms...)
}

func describe(collectors ...prometheus.Collector) (all []*prometheus.Desc) {
	descs := make(chan *prometheus.Desc)
	go func() {
		defer close(descs)
		for _, c := range collectors {
			c.Describe(descs)
		}
	}()
	for desc := range descs {
		all = append(all, desc)
	}
	return all
}

const quoted = `"(?:[^"\\]|\\.)*"`

var (
	descText = regexp.MustCompile(
		`^Desc\{fqName: "(\w+)", help: (` + quoted + `), .*constLabels: \{(.*)\}, variableLabels: \{(.*)\}\}$`)
	constLabel = regexp.MustCompile(`(\w+)=` + quoted)
)

// parseDesc reads the text of a description, which has no other accessor. It leaves the type empty.
func parseDesc(desc *prometheus.Desc) (Family, error) {
	m := descText.FindStringSubmatch(desc.String())
	if m == nil {
		return Family{}, fmt.Errorf("ops: unknown format of %s", desc)
	}
	help, err := strconv.Unquote(m[2])
	f := Family{Name: m[1], Help: help}
	for _, label := range constLabel.FindAllStringSubmatch(m[3], -1) {
		f.Labels = append(f.Labels, label[1])
	}
	if m[4] != "" {
		f.Labels = append(f.Labels, strings.Split(m[4], ",")...)
	}
	return f, err
}
