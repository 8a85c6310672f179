package measure

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"parley/node/ops/probe"
)

// Memory is what the server keeps after a garbage collection.
type Memory struct {
	Heap       float64 `json:"heap_bytes"`
	Stacks     float64 `json:"stack_bytes"`
	Goroutines float64 `json:"goroutines"`
}

// Write prints a line, unless nothing was measured.
func (m *Memory) Write(w io.Writer, of string) {
	if m != nil {
		fmt.Fprintf(w, "  %-15s %.1f KB: heap %.1f, stacks %.1f; %.2f goroutines\n", of, (m.Heap+m.Stacks)/1024, m.Heap/1024, m.Stacks/1024, m.Goroutines)
	}
}

// MemoryOfEach calls create, and returns how much the memory of some servers has grown for each of n things. ops are the addresses of their
// operations ports; without any, or without things, the result is nil.
func MemoryOfEach(ctx context.Context, ops []string, n int, create func() error) (*Memory, error) {
	if len(ops) == 0 || n == 0 {
		return nil, create()
	}
	before, err := ReadMemory(ctx, ops)
	if err == nil {
		err = create()
	}
	if err != nil {
		return nil, err
	}
	m, err := ReadMemory(ctx, ops)
	return &Memory{(m.Heap - before.Heap) / float64(n), (m.Stacks - before.Stacks) / float64(n), (m.Goroutines - before.Goroutines) / float64(n)}, err
}

// ReadMemory has each server collect its garbage, twice because of its pools, and adds up what remains.
func ReadMemory(ctx context.Context, ops []string) (Memory, error) {
	for _, at := range ops {
		for range 2 {
			if err := Get(ctx, at+"/debug/pprof/heap?gc=1", io.Discard); err != nil {
				return Memory{}, fmt.Errorf("read the server's memory: %w", err)
			}
		}
	}
	m, err := ReadMetrics(ctx, ops)
	return Memory{m["go_memstats_heap_alloc_bytes"], m["go_memstats_stack_inuse_bytes"], m["go_goroutines"]}, err
}

// ReadMetrics returns the metrics of some servers by name, added up over servers and labels. The name of a bucket is followed by a space
// and its upper bound.
func ReadMetrics(ctx context.Context, ops []string) (map[string]float64, error) {
	sums := map[string]float64{}
	for _, at := range ops {
		var text bytes.Buffer
		if err := Get(ctx, at+"/metrics", &text); err != nil {
			return nil, fmt.Errorf("read the server's metrics: %w", err)
		}
		for line := range strings.Lines(text.String()) {
			if end := strings.IndexAny(line, "{ "); end > 0 && line[0] != '#' {
				value, _ := strconv.ParseFloat(strings.TrimSpace(line[strings.LastIndexByte(line, ' '):]), 64)
				name := line[:end]
				if _, bound, ok := strings.Cut(line, `le="`); ok && strings.HasSuffix(name, "_bucket") {
					bound, _, _ = strings.Cut(bound, `"`)
					name += " " + bound
				}
				sums[name] += value
			}
		}
	}
	return sums, nil
}

// SyncBucket begins the names of the buckets that count the syncs of the log by their seconds.
const SyncBucket = "parley_journal_fsync_seconds_bucket "

// SlowSyncSeconds returns the least time that the syncs of more than 50 ms have taken together.
func SlowSyncSeconds(metrics map[string]float64) (sum float64) {
	upTo := map[float64]float64{}
	for name, count := range metrics {
		if text, ok := strings.CutPrefix(name, SyncBucket); ok {
			bound, _ := strconv.ParseFloat(text, 64)
			upTo[bound] = count
		}
	}
	lower := 0.0
	for _, upper := range slices.Sorted(maps.Keys(upTo)) {
		if lower >= 0.05 {
			sum += lower * (upTo[upper] - upTo[lower])
		}
		lower = upper
	}
	return sum
}

// ProbeDisk measures how long the disk of a folder takes to sync a small write.
func ProbeDisk(dir string) (Quantiles, error) {
	r, err := probe.Sync(dir, 200, time.Now)
	if err != nil {
		return Quantiles{}, err
	}
	ms := func(q float64) float64 { return float64(r.Quantile(q).Microseconds()) / 1000 }
	return Quantiles{P50: ms(0.5), P99: ms(0.99), P999: ms(0.999)}, nil
}
