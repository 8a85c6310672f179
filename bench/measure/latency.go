// Package measure has the instruments of the benchmarks: histograms, counters, and the CPU time, memory and profiles of
// processes.
package measure

import (
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
)

// Quantiles are in milliseconds.
type Quantiles struct {
	P50  float64 `json:"p50"`
	P99  float64 `json:"p99"`
	P999 float64 `json:"p999"`
}

// Write prints a line, unless nothing was measured.
func (q *Quantiles) Write(w io.Writer, name string) {
	if q != nil && q.P50 > 0 {
		fmt.Fprintf(w, "  %-15s p50 %.2f  p99 %.2f  p99.9 %.2f ms\n", name, q.P50, q.P99, q.P999)
	}
}

// Latencies collects latencies from many goroutines, 1 us to an hour with three digits.
type Latencies struct {
	mu struct {
		sync.Mutex
		h      *hdrhistogram.Histogram
		recent *hdrhistogram.Histogram // since the last lap; nil before the first
	}
}

// NewLatencies returns an empty collection.
func NewLatencies() *Latencies {
	c := &Latencies{}
	c.mu.h = newHistogram()
	return c
}

const longestLatency = time.Hour

func newHistogram() *hdrhistogram.Histogram {
	return hdrhistogram.New(1, longestLatency.Microseconds(), 3)
}

// Add records a latency.
func (l *Latencies) Add(d time.Duration) {
	value := max(1, min(d, longestLatency).Microseconds()) // so that recording cannot fail
	l.mu.Lock()
	defer l.mu.Unlock()
	_ = l.mu.h.RecordValue(value)
	if l.mu.recent != nil {
		_ = l.mu.recent.RecordValue(value)
	}
}

// Lap returns the quantiles since its previous call.
func (l *Latencies) Lap() Quantiles {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.mu.recent == nil {
		l.mu.recent = newHistogram()
	}
	defer l.mu.recent.Reset()
	return quantilesOf(l.mu.recent)
}

// Reset forgets all latencies.
func (l *Latencies) Reset() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.mu.h.Reset()
}

// Quantiles returns those of all latencies.
func (l *Latencies) Quantiles() Quantiles {
	l.mu.Lock()
	defer l.mu.Unlock()
	return quantilesOf(l.mu.h)
}

func quantilesOf(h *hdrhistogram.Histogram) Quantiles {
	ms := func(q float64) float64 { return float64(h.ValueAtQuantile(q)) / 1000 }
	return Quantiles{P50: ms(50), P99: ms(99), P999: ms(99.9)}
}

// IfAny returns the quantiles, or nil if nothing was added.
func (l *Latencies) IfAny() *Quantiles {
	if q := l.Quantiles(); q.P50 > 0 {
		return &q
	}
	return nil
}

// At returns the latency at a percentile, in milliseconds.
func (l *Latencies) At(percentile float64) float64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return float64(l.mu.h.ValueAtQuantile(percentile)) / 1000
}

// Count returns the number of latencies.
func (l *Latencies) Count() int64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.mu.h.TotalCount()
}

// Merge adds the latencies of a collection that does not change any more.
func (l *Latencies) Merge(other *Latencies) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.mu.h.Merge(other.mu.h)
}

// MarshalText returns the histogram in the compressed form of HdrHistogram, in base64.
func (l *Latencies) MarshalText() ([]byte, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.mu.h.Encode(hdrhistogram.V2CompressedEncodingCookieBase)
}

// UnmarshalText reads what MarshalText has written.
func (l *Latencies) UnmarshalText(text []byte) (err error) {
	defer func() {
		if recover() != nil { // the library trusts the lengths in the text
			err = errors.New("a histogram is damaged")
		}
	}()
	l.mu.h, err = hdrhistogram.Decode(text)
	return err
}

// The delays that a load must keep, in milliseconds at the 99th percentile.
const (
	AckLimit   = 100
	OfferLimit = 250
)
