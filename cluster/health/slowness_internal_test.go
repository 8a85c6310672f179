package health

import (
	"testing"
	"time"
)

func TestTheRunQueueMakesADiskNeitherSlowNorFast(t *testing.T) {
	const write = 100 * time.Millisecond
	var w slowness
	for range 20 {
		if w.add(sample{Delays: Delays{Disk: write}, queued: write, wrote: true, length: time.Second}) {
			t.Fatal("the node is suspected")
		}
	}
	if got := w.disk.mean(); got != write {
		t.Errorf("other nodes are told %v, want %v", got, write)
	}
}
