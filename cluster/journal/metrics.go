package journal

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

type metrics struct {
	reg     prometheus.Registerer
	all     []prometheus.Collector
	fsync   prometheus.Histogram
	entries prometheus.Histogram
	applied prometheus.Counter
	refused prometheus.Counter
}

var secondBuckets = prometheus.ExponentialBuckets(0.0001, 2, 16) // 0.1 ms to 3.3 s

func newMetrics(s *Store) *metrics {
	reg, disk := s.opts.Registerer, &s.disk
	m := &metrics{
		reg: reg,
		fsync: prometheus.NewHistogram(prometheus.HistogramOpts{
			Name: "parley_journal_fsync_seconds", Help: "Time of one synced commit of the log, all shards together.", Buckets: secondBuckets}),
		entries: prometheus.NewHistogram(prometheus.HistogramOpts{
			Name: "parley_journal_batch_entries", Help: "Log entries per synced commit.", Buckets: prometheus.ExponentialBuckets(1, 2, 13)}),
		applied: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "parley_journal_applied_total", Help: "Batches applied."}),
		refused: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "parley_journal_refused_total", Help: "Batches refused by a fence when applied."}),
	}
	free := prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "parley_journal_disk_free_bytes", Help: "Free space of the data folder's disk."}, func() float64 { return float64(disk.bytes()) })
	reserve := prometheus.NewGauge(prometheus.GaugeOpts{
		Name: "parley_journal_disk_reserve_bytes", Help: "Free space below which commands are refused."})
	reserve.Set(float64(max(0, disk.reserve)))
	m.all = []prometheus.Collector{
		m.fsync, m.entries, m.applied, m.refused, free, reserve, s.stalls.count, s.stalls.seconds, &pebbleMetrics{store: s},
	}
	if reg != nil {
		reg.MustRegister(m.all...)
	}
	return m
}

func (m *metrics) unregister() {
	if m == nil || m.reg == nil {
		return
	}
	for _, c := range m.all {
		m.reg.Unregister(c)
	}
}

func (m *metrics) wrote(began, ended time.Time, ws []LogWrite) {
	m.fsync.Observe(ended.Sub(began).Seconds())
	n := 0
	for i := range ws {
		n += len(ws[i].Entries)
	}
	m.entries.Observe(float64(n))
}

func (m *metrics) ended(items []Committed, outcomes []Outcome) {
	var applied, refused float64
	for n, out := range outcomes {
		switch {
		case items[n].Entry.Type != Normal || len(items[n].Entry.Payload) == 0: // no batch
		case out == Applied:
			applied++
		case out == Refused:
			refused++
		}
	}
	m.applied.Add(applied)
	m.refused.Add(refused)
}
