package journal

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/prometheus/client_golang/prometheus"
)

// pebbleMetricsWithin is how long a scrape waits for Pebble before it takes the previous values.
const pebbleMetricsWithin = 200 * time.Millisecond

var (
	compactionDebtDesc = prometheus.NewDesc("parley_journal_compaction_debt_bytes",
		"Bytes that Pebble estimates it still has to compact.", nil, nil)
	level0FilesDesc = prometheus.NewDesc("parley_journal_level0_files",
		"Files in level 0 of Pebble.", nil, nil)
	level0SublevelsDesc = prometheus.NewDesc("parley_journal_level0_sublevels",
		"Sublevels in level 0 of Pebble. Writes stall at 24.", nil, nil)
)

// pebbleMetrics exports the state of the database's compactions.
type pebbleMetrics struct {
	store   *Store
	reading atomic.Bool
	last    atomic.Pointer[pebble.Metrics]
}

// Describe implements prometheus.Collector.
func (*pebbleMetrics) Describe(to chan<- *prometheus.Desc) {
	to <- compactionDebtDesc
	to <- level0FilesDesc
	to <- level0SublevelsDesc
}

// Collect implements prometheus.Collector.
func (p *pebbleMetrics) Collect(to chan<- prometheus.Metric) {
	p.refresh()
	m := p.last.Load()
	if m == nil {
		return
	}
	to <- prometheus.MustNewConstMetric(compactionDebtDesc, prometheus.GaugeValue, float64(m.Compact.EstimatedDebt))
	to <- prometheus.MustNewConstMetric(level0FilesDesc, prometheus.GaugeValue, float64(m.Levels[0].TablesCount))
	to <- prometheus.MustNewConstMetric(level0SublevelsDesc, prometheus.GaugeValue, float64(m.Levels[0].Sublevels))
}

// refresh reads on another goroutine, because Pebble waits for a sync of its manifest that is under way.
// A disk that hangs would otherwise take all metrics of the node with it.
func (p *pebbleMetrics) refresh() {
	release, err := p.store.read()
	if err != nil {
		return
	}
	if p.reading.Swap(true) {
		release()
		return
	}
	done := make(chan struct{})
	go func() {
		defer release()
		p.last.Store(p.store.db.Metrics())
		p.reading.Store(false)
		close(done)
	}()
	select {
	case <-done:
	case <-time.After(pebbleMetricsWithin):
	}
}

// writeStalls counts how often and for how long Pebble has stopped writes.
type writeStalls struct {
	count   prometheus.Counter
	seconds prometheus.CounterFunc
	now     func() time.Time
	mu      struct {
		sync.Mutex
		began time.Time // of the present stall; zero: there is none
		ended time.Duration
	}
}

// watchWriteStalls sets the functions of the listener that report stalls. Pebble has one stall at a time.
func watchWriteStalls(l *pebble.EventListener, now func() time.Time) *writeStalls {
	w := &writeStalls{now: now}
	w.count = prometheus.NewCounter(prometheus.CounterOpts{
		Name: "parley_journal_write_stalls_total",
		Help: "Times that Pebble has stopped writes, because flushes or compactions were behind.",
	})
	w.seconds = prometheus.NewCounterFunc(prometheus.CounterOpts{
		Name: "parley_journal_write_stall_seconds_total",
		Help: "Duration of the write stalls, including the present one.",
	}, func() float64 {
		w.mu.Lock()
		defer w.mu.Unlock()
		return w.total().Seconds()
	})
	l.WriteStallBegin = func(pebble.WriteStallBeginInfo) {
		w.count.Inc()
		w.mu.Lock()
		defer w.mu.Unlock()
		w.mu.began = now()
	}
	l.WriteStallEnd = func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.mu.ended, w.mu.began = w.total(), time.Time{}
	}
	return w
}

// total returns the duration of all stalls. The caller holds the lock.
func (w *writeStalls) total() time.Duration {
	if w.mu.began.IsZero() {
		return w.mu.ended
	}
	return w.mu.ended + max(0, w.now().Sub(w.mu.began))
}
