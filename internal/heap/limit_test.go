package heap_test

import (
	"math"
	"testing"
	"testing/fstest"

	"parley/internal/heap"
)

func TestLimit(t *testing.T) {
	for _, tt := range []struct {
		name, groups, file, value string
		want                      int64
	}{
		{"container", "0::/", "memory.max", "1000", 900},
		{"container without a limit", "0::/", "memory.max", "max", 9216},
		{"service", "0::/system.slice/parley.service", "system.slice/parley.service/memory.max", "1000", 900},
		{"parent group", "0::/system.slice/parley.service", "system.slice/memory.max", "1000", 900},
		{"version 1", "5:cpu:/\n4:memory:/docker/1\n0::/", "memory/memory.limit_in_bytes", "1000", 900},
		{"version 1 without a limit", "4:memory:/", "memory/memory.limit_in_bytes", "9223372036854771712", 9216},
	} {
		got := heap.Limit(fstest.MapFS{
			"proc/meminfo":             {Data: []byte("MemTotal:       10 kB\nMemFree:         1 kB\n")},
			"proc/self/cgroup":         {Data: []byte(tt.groups + "\n")},
			"sys/fs/cgroup/" + tt.file: {Data: []byte(tt.value + "\n")},
		})
		if got != tt.want {
			t.Errorf("%s: %d, want %d", tt.name, got, tt.want)
		}
	}
	if got := heap.Limit(fstest.MapFS{}); got != math.MaxInt64 {
		t.Errorf("another system has the limit %d", got)
	}
}
