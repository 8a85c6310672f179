package selfcheck

import (
	"strings"
	"time"

	dto "github.com/prometheus/client_model/go"
)

// sample is one reading of the metrics that the rules use.
type sample struct {
	at     time.Time
	series map[string][]*dto.Metric // by the name of the metric; nil once the sample is older than keepFor
	counts [objectives]count
}

// history has at least two samples, the oldest first.
type history []sample

func newSample(at time.Time, families []*dto.MetricFamily) sample {
	s := sample{at: at, series: map[string][]*dto.Metric{}}
	for _, family := range families {
		if inputs[family.GetName()] {
			s.series[family.GetName()] = family.GetMetric()
		}
	}
	s.counts = [objectives]count{success: countFailures(families), promptness: countLateAcks(s)}
	return s
}

// values returns the values of a gauge or a counter, by their label values joined with spaces.
func (s sample) values(name metric) map[string]float64 {
	all := map[string]float64{}
	for _, m := range s.series[string(name)] {
		var labels []string
		for _, pair := range m.GetLabel() {
			labels = append(labels, pair.GetValue())
		}
		all[strings.Join(labels, " ")] = valueOf(m)
	}
	return all
}

// valueOf returns the value of a gauge or a counter.
func valueOf(m *dto.Metric) float64 { return m.GetGauge().GetValue() + m.GetCounter().GetValue() }

// sum adds up the series of a gauge or a counter. It is 0 for a metric that the node does not have.
func (s sample) sum(name metric) (sum float64) {
	for _, value := range s.values(name) {
		sum += value
	}
	return sum
}

// above returns how many observations of a histogram exceed a limit, and how many there are. Like
// Prometheus, it assumes that those in a bucket are evenly spread.
func (s sample) above(name metric, limit time.Duration) (above, all float64) {
	for _, m := range s.series[string(name)] {
		h := m.GetHistogram()
		var bound, within float64
		for _, b := range h.GetBucket() {
			share := min(1, (limit.Seconds()-bound)/(b.GetUpperBound()-bound))
			within += share * (float64(b.GetCumulativeCount()) - within)
			bound = b.GetUpperBound()
			if bound >= limit.Seconds() {
				break
			}
		}
		all += float64(h.GetSampleCount())
		above += float64(h.GetSampleCount()) - within
	}
	return above, all
}

func (h history) newest() sample { return h[len(h)-1] }

// before returns the sample that is about d older than the newest one, or else the oldest.
func (h history) before(d time.Duration) sample {
	return h[max(0, len(h)-1-int(d/sampleEvery))]
}

// rate returns by how much a counter has grown in a second, between the last two samples.
func (h history) rate(name metric) float64 {
	from, to := h.before(sampleEvery), h.newest()
	return (to.sum(name) - from.sum(name)) / max(1, to.at.Sub(from.at).Seconds())
}

// slow reports whether more than one of 100 observations between two samples exceeds a limit.
func slow(from, to sample, name metric, limit time.Duration) bool {
	aboveBefore, allBefore := from.above(name, limit)
	above, all := to.above(name, limit)
	return all > allBefore && above-aboveBefore > (all-allBefore)/100
}

// slowNow is slow for the last two samples.
func (h history) slowNow(name metric, limit time.Duration) bool {
	return slow(h.before(sampleEvery), h.newest(), name, limit)
}

// slowNowOrOften also covers a quiet node, which has no observation between some samples.
func (h history) slowNowOrOften(name metric, limit time.Duration) bool {
	return h.slowNow(name, limit) ||
		slow(h.before(5*time.Minute), h.newest(), name, limit) &&
			slow(h.before(11*time.Minute), h.before(6*time.Minute), name, limit)
}
