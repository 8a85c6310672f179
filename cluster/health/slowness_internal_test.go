package health

import (
	"testing"
	"time"
)

func TestTheRunQueueMakesADiskNeitherSlowNorFast(t *testing.T) {
	const write = 100 * time.Millisecond
	var w slowness
	for range 20 {
		if w.add(sample{Disk: write, queued: write, wrote: true, length: time.Second}) {
			t.Fatal("the node is suspected")
		}
	}
	if got := w.disk.mean(); got != write {
		t.Errorf("other nodes are told %v, want %v", got, write)
	}
}

// A node that has just started must not look faster than the others while all links are slow.
func TestUnknownRoundTripsDoNotLowerTheMean(t *testing.T) {
	var link signal
	link.add(0, time.Second, false)
	link.add(200*time.Millisecond, time.Second, true)
	if got := link.knownMean(); got != 200*time.Millisecond {
		t.Errorf("the mean is %v", got)
	}
}

func TestADistantNodeCanBeAllowed(t *testing.T) {
	for limit, want := range map[time.Duration]bool{50 * time.Millisecond: true, 250 * time.Millisecond: false} {
		w, suspected := slowness{slowLink: limit}, false
		for range 10 {
			suspected = w.add(sample{Link: 180 * time.Millisecond, length: time.Second})
		}
		if suspected != want {
			t.Errorf("with a limit of %v, suspected is %v", limit, suspected)
		}
	}
}
