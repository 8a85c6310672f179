package bench

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"strconv"
	"strings"
)

// Memory is what the server keeps after a garbage collection.
type Memory struct {
	Heap       float64 `json:"heap_bytes"`
	Stacks     float64 `json:"stack_bytes"`
	Goroutines float64 `json:"goroutines"`
}

// write prints a line, unless nothing was measured.
func (m *Memory) write(w io.Writer, of string) {
	if m != nil {
		fmt.Fprintf(w, "  %-15s %.1f KB: heap %.1f, stacks %.1f; %.2f goroutines\n", of, (m.Heap+m.Stacks)/1024, m.Heap/1024, m.Stacks/1024, m.Goroutines)
	}
}

// memoryOfEach calls create, and returns how much the memory of some servers has grown for each of n things. ops are the addresses of their
// operations ports; without any, or without things, the result is nil.
func memoryOfEach(ctx context.Context, ops []string, n int, create func() error) (*Memory, error) {
	if len(ops) == 0 || n == 0 {
		return nil, create()
	}
	before, err := readMemory(ctx, ops)
	if err == nil {
		err = create()
	}
	if err != nil {
		return nil, err
	}
	m, err := readMemory(ctx, ops)
	return &Memory{(m.Heap - before.Heap) / float64(n), (m.Stacks - before.Stacks) / float64(n), (m.Goroutines - before.Goroutines) / float64(n)}, err
}

// readMemory has each server collect its garbage, twice because of its pools, and adds up what remains.
func readMemory(ctx context.Context, ops []string) (Memory, error) {
	for _, at := range ops {
		for range 2 {
			if err := get(ctx, at+"/debug/pprof/heap?gc=1", io.Discard); err != nil {
				return Memory{}, fmt.Errorf("read the server's memory: %w", err)
			}
		}
	}
	m, err := readMetrics(ctx, ops)
	return Memory{m["go_memstats_heap_alloc_bytes"], m["go_memstats_stack_inuse_bytes"], m["go_goroutines"]}, err
}

// readMetrics returns the metrics of some servers by name, added up over servers and labels.
func readMetrics(ctx context.Context, ops []string) (map[string]float64, error) {
	sums := map[string]float64{}
	for _, at := range ops {
		var text bytes.Buffer
		if err := get(ctx, at+"/metrics", &text); err != nil {
			return nil, fmt.Errorf("read the server's metrics: %w", err)
		}
		for line := range strings.Lines(text.String()) {
			if end := strings.IndexAny(line, "{ "); end > 0 && line[0] != '#' {
				value, _ := strconv.ParseFloat(strings.TrimSpace(line[strings.LastIndexByte(line, ' '):]), 64)
				sums[line[:end]] += value
			}
		}
	}
	return sums, nil
}
