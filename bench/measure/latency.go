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
func (c *Latencies) Add(d time.Duration) {
	value := max(1, min(d, longestLatency).Microseconds()) // so that recording cannot fail
	c.mu.Lock()
	defer c.mu.Unlock()
	_ = c.mu.h.RecordValue(value)
	if c.mu.recent != nil {
		_ = c.mu.recent.RecordValue(value)
	}
}

// Lap returns the quantiles since its previous call.
func (c *Latencies) Lap() Quantiles {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.mu.recent == nil {
		c.mu.recent = newHistogram()
	}
	defer c.mu.recent.Reset()
	return quantilesOf(c.mu.recent)
}

// Reset forgets all latencies.
func (c *Latencies) Reset() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.mu.h.Reset()
}

// Quantiles returns those of all latencies.
func (c *Latencies) Quantiles() Quantiles {
	c.mu.Lock()
	defer c.mu.Unlock()
	return quantilesOf(c.mu.h)
}

func quantilesOf(h *hdrhistogram.Histogram) Quantiles {
	ms := func(q float64) float64 { return float64(h.ValueAtQuantile(q)) / 1000 }
	return Quantiles{P50: ms(50), P99: ms(99), P999: ms(99.9)}
}

// IfAny returns the quantiles, or nil if nothing was added.
func (c *Latencies) IfAny() *Quantiles {
	if q := c.Quantiles(); q.P50 > 0 {
		return &q
	}
	return nil
}

// At returns the latency at a percentile, in milliseconds.
func (c *Latencies) At(percentile float64) float64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return float64(c.mu.h.ValueAtQuantile(percentile)) / 1000
}

// Count returns the number of latencies.
func (c *Latencies) Count() int64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.mu.h.TotalCount()
}

// Merge adds the latencies of a collection that does not change any more.
func (c *Latencies) Merge(other *Latencies) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.mu.h.Merge(other.mu.h)
}

// MarshalText returns the histogram in the compressed form of HdrHistogram, in base64.
func (c *Latencies) MarshalText() ([]byte, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.mu.h.Encode(hdrhistogram.V2CompressedEncodingCookieBase)
}

// UnmarshalText reads what MarshalText has written.
func (c *Latencies) UnmarshalText(text []byte) (err error) {
	defer func() {
		if recover() != nil { // the library trusts the lengths in the text
			err = errors.New("a histogram is damaged")
		}
	}()
	c.mu.h, err = hdrhistogram.Decode(text)
	return err
}

// The delays that a load must keep, in milliseconds at the 99th percentile.
const (
	AckLimit   = 100
	OfferLimit = 250
)
